#include "studies/records/messages.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace nines {

void ProblemCellTally::add(SourceSpan span, const SourceText& source) {
  constexpr std::size_t kMaxListedLines = 3;
  if (count++ == 0) first_span = span;
  if (first_line_numbers.size() < kMaxListedLines)
    first_line_numbers.push_back(source.position(span.begin).line);
}

void TableDiagnostics::add_error(SourceSpan span, const std::string& message,
                                 const std::string& hint) {
  errors_.add_error(span, verbatim(message), verbatim(hint));
}

void TableDiagnostics::add_warning(SourceSpan span, const std::string& message,
                                   const std::string& hint) {
  warnings_.add_warning(span, verbatim(message), verbatim(hint));
}

void TableDiagnostics::add_warning(const ProblemCellTally& cells, const std::string& message,
                                   const std::string& hint) {
  if (cells.count == 0) return;
  std::string line_list = fmt::format("line{} {}", cells.count == 1 ? "" : "s",
                                      fmt::join(cells.first_line_numbers, ", "));
  if (cells.count > cells.first_line_numbers.size()) {
    line_list += fmt::format(" and {} more", cells.count - cells.first_line_numbers.size());
  }
  add_warning(cells.first_span, fmt::format("{}: {}", message, line_list), hint);
}

void TableDiagnostics::add_error(const ProblemCellTally& cells, const std::string& message,
                                 const std::string& hint) {
  if (cells.count == 0) return;
  const std::string suffix =
      cells.count > 1 ? fmt::format(" ({} more like this)", cells.count - 1) : "";
  add_error(cells.first_span,
            fmt::format("'{}' {}{}", source_.text_at(cells.first_span), message, suffix), hint);
}

void TableDiagnostics::add_all(const Diagnostics& others) {
  for (const Diagnostic& diagnostic : others.sorted()) {
    if (diagnostic.is_warning) {
      warnings_.add_warning(diagnostic.span, diagnostic.message, diagnostic.hint);
    } else {
      errors_.add_error(diagnostic.span, diagnostic.message, diagnostic.hint);
    }
  }
}

std::vector<Diagnostic> TableDiagnostics::sorted() const {
  return errors_.empty() ? warnings_.sorted() : errors_.sorted();
}

}  // namespace nines
