#include "topologies/importing/common/grouped_warnings.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxListedNames = 4;

/// Formats names as "'a'", "'a' and 'b'" or "'a', 'b', 'c' and 15 more".
Message format_name_list(const std::vector<std::string>& names) {
  if (names.size() < 2) return {"'{}'", join(names, "")};
  const std::size_t first_count = std::min(names.size(), kMaxListedNames) - 1;
  const std::string first = "'" + join(first_n(names, first_count), "', '") + "'";
  return names.size() > kMaxListedNames
             ? Message("{} and {} more", first, names.size() - first_count)
             : Message("{} and '{}'", first, names.back());
}

Message substitute_names(const Message& text, const std::vector<std::string>& names) {
  return text.replacing("{}", format_name_list(names));
}

}  // namespace

void GroupedWarnings::add(SourceSpan span, const Message& message, const std::string& name,
                          const Hint& hint) {
  add_in_file(0, span, message, name, hint);
}

void GroupedWarnings::add_in_file(std::size_t file, SourceSpan span, const Message& message,
                                  const std::string& name, const Hint& hint) {
  const std::string english = message.english();
  auto found = std::ranges::find(warnings_, english, &Warning::english);
  if (found == warnings_.end())
    found = warnings_.insert(found, {file, span, message, english, {}, {}, {}});
  if (std::pair(file, span.begin) < std::pair(found->file, found->span.begin)) {
    found->file = file;
    found->span = span;
  }
  add_unique(found->names, name);
  if (found->hint.empty()) found->hint = hint.text;
  if (found->hint == hint.text) add_unique(found->hinted_names, name);
}

void GroupedWarnings::report_to(Diagnostics& diagnostics) const {
  for (const Warning& warning : warnings_) {
    diagnostics.add_warning(warning.span, substitute_names(warning.message, warning.names),
                            substitute_names(warning.hint, warning.hinted_names));
  }
}

std::vector<ImportDiagnostic> GroupedWarnings::to_import_diagnostics() const {
  std::vector<ImportDiagnostic> diagnostics;
  diagnostics.reserve(warnings_.size());
  for (const Warning& warning : warnings_) {
    diagnostics.push_back({{warning.span, substitute_names(warning.message, warning.names),
                            substitute_names(warning.hint, warning.hinted_names), true},
                           warning.file});
  }
  std::ranges::stable_sort(diagnostics, {}, [](const ImportDiagnostic& diagnostic) {
    return std::pair(diagnostic.file, diagnostic.span.begin);
  });
  return diagnostics;
}

}  // namespace nines
