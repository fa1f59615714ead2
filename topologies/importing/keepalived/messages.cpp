#include "topologies/importing/keepalived/messages.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/importing/common/draft.hpp"

namespace nines::keepalived {

void Messages::error(FilePosition at, Message message, Message hint) {
  if (std::ranges::count(errors_, at.file, &ImportDiagnostic::file) > 0) return;
  errors_.push_back({{{at.offset, at.offset}, std::move(message), std::move(hint)}, at.file});
}

void Messages::warn(FilePosition at, const Message& message, const std::string& name,
                    const Message& hint) {
  constexpr int kMaxRepeats = 500;  // keeps the time linear for a file of junk
  if (++count_by_warning_[message.english()] > kMaxRepeats) return;
  warnings_.add_in_file(at.file, {at.offset, at.offset}, message, printable_name(name), hint);
}

void Messages::note_unread(const Message& item) { add_unique(unread_, item); }

void Messages::report_to(ImportResult& result) const {
  if (has_errors()) {
    std::erase_if(result.diagnostics, [](const Diagnostic& it) { return it.is_warning; });
    append(result.diagnostics, errors_);
    return;
  }
  append(result.diagnostics, warnings_.to_import_diagnostics());
  append(result.summary.not_read, unread_);
}

std::string printable_name(const std::string& name) {
  constexpr std::size_t kMaxBytes = 64;
  return sanitize_name(name.substr(0, kMaxBytes));
}

}  // namespace nines::keepalived
