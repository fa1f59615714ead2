#include "studies/records/table_diagnostics.hpp"

#include <fmt/format.h>

#include "engine/base/lists.hpp"

namespace nines {

void TableDiagnostics::add_error(SourceSpan span, const std::string& message,
                                 const std::string& hint) {
  errors_.add_error(span, verbatim(message), verbatim(hint));
}

void TableDiagnostics::add_warning(SourceSpan span, const std::string& message,
                                   const std::string& hint) {
  warnings_.add_warning(span, verbatim(message), verbatim(hint));
}

void TableDiagnostics::add_cell_error(SourceSpan cell, const std::string& problem,
                                      const std::string& hint) {
  cell_errors_.try_emplace(problem, hint).first->second.cells.push_back(cell);
}

void TableDiagnostics::add_row_warning(SourceSpan cell, const std::string& message,
                                       const std::string& hint) {
  row_warnings_.try_emplace(message, hint).first->second.cells.push_back(cell);
}

std::vector<Diagnostic> TableDiagnostics::sorted() const {
  constexpr std::size_t kMaxListedLines = 3;
  Diagnostics errors = errors_;
  for (const auto& [problem, found] : cell_errors_) {
    std::string message = fmt::format("'{}' {}", source_.text_at(found.cells.front()), problem);
    if (found.cells.size() > 1)
      message += fmt::format(" ({} more like this)", found.cells.size() - 1);
    errors.add_error(found.cells.front(), verbatim(message), verbatim(found.hint));
  }
  if (!errors.empty()) return errors.sorted();
  Diagnostics warnings = warnings_;
  const auto line_of = [&](SourceSpan cell) {
    return std::to_string(source_.position(cell.begin).line);
  };
  for (const auto& [subject, found] : row_warnings_) {
    std::string message = fmt::format("{}: line{} {}", subject, found.cells.size() > 1 ? "s" : "",
                                      join(first_n(found.cells, kMaxListedLines), ", ", line_of));
    if (found.cells.size() > kMaxListedLines)
      message += fmt::format(" and {} more", found.cells.size() - kMaxListedLines);
    warnings.add_warning(found.cells.front(), verbatim(message), verbatim(found.hint));
  }
  return warnings.sorted();
}

}  // namespace nines
