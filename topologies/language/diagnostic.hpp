// Collects the errors and warnings of a document with their locations, and formats them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/declarations/write_hint.hpp"
#include "models/specs/field.hpp"
#include "topologies/language/yaml_value.hpp"

namespace nines {

struct Diagnostic {
  SourceSpan span;
  Message message;  ///< what is wrong, and what was expected
  Message hint;     ///< suggested fix; may be empty
  bool is_warning = false;
  bool is_unused_entry = false;         ///< nothing refers to the entry at `span`
  bool is_missing_section = false;      ///< a required section, such as `groups`, is absent
  bool is_host_capacity_error = false;  ///< hosts are too small for their workloads
  bool is_ineffective_key = false;      ///< see `Diagnostics::add_ineffective_key_error`
};

class Diagnostics {
 public:
  void add_error(SourceSpan span, Message message, Message hint = {});
  void add_warning(SourceSpan span, Message message, Message hint);
  void add_missing_section_error(SourceSpan span, Message message);
  /// Reports that `key` has no effect, but only if the document sets it.
  void add_ineffective_key_error(const SpecKey& key, const Message& reason, Message hint = {});
  /// The same for studies and lessons, whose keys have no specs.
  void add_ineffective_key_error(const Settings& settings, const char* key, const Message& reason,
                                 Message hint = {});
  void add_unused_entry_error(SourceSpan span, Message message, Message hint = {});
  void add_host_capacity_error(SourceSpan span, Message message, Message hint);
  bool empty() const { return diagnostics_.empty(); }
  std::size_t size() const { return diagnostics_.size(); }
  /// Returns the diagnostics in text order, without duplicates.
  std::vector<Diagnostic> sorted() const;

 private:
  std::vector<Diagnostic> diagnostics_;
};

/// Formats file:line:column, the message, the source line with the span underlined, and the hint.
std::string format_diagnostic(const Diagnostic& diagnostic, const SourceText& source);
/// Formats up to 100 diagnostics, followed by the total if there are several.
std::string format_diagnostics(const std::vector<Diagnostic>& diagnostics,
                               const SourceText& source);

/// Returns the name closest to `word` by edit distance, or "" if none is a plausible typo.
std::string closest_name(std::string_view word, const std::vector<std::string>& names);
/// Returns the hint "did you mean 'x'?" or, if no name is close to `word`, a list of `names`.
Message suggestion_for(std::string_view word, const std::vector<std::string>& names);
/// Returns the hint "one of: a, b", or "" if there are no names.
Message list_of_choices(const std::vector<std::string>& names);

}  // namespace nines
