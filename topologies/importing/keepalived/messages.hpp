// Collects the errors, warnings and "Not read" items of a keepalived import.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "topologies/importing/common/grouped_warnings.hpp"
#include "topologies/importing/common/import_result.hpp"

namespace nines::keepalived {

struct FilePosition {
  std::size_t file = 0;  ///< index into `ImportResult::sources`
  std::uint32_t offset = 0;
};

class Messages {
 public:
  /// Records the first error of each file only, since later ones often follow from it.
  void error(FilePosition at, Message message, Message hint = {});
  /// A "{}" in `message` or `hint` becomes the list of all names given with that message.
  void warn(FilePosition at, const Message& message, const std::string& name = {},
            const Message& hint = {});
  void note_unread(const Message& item);

  bool has_errors() const { return !errors_.empty(); }
  /// Appends the errors to `result` or, if there are none, the warnings and the unread items.
  void report_to(ImportResult& result) const;

 private:
  std::vector<ImportDiagnostic> errors_;
  GroupedWarnings warnings_;
  std::map<std::string, int> count_by_warning_;
  std::vector<Message> unread_;
};

/// Returns a name from the input in a form that is safe in a topology, a message or Markdown.
std::string printable_name(const std::string& name);

}  // namespace nines::keepalived
