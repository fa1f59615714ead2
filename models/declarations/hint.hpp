// The kind of a diagnostic and its hint. Code decides by `DiagnosticKind` and `Fix`, so that every
// message can be reworded.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "engine/base/message.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

enum class DiagnosticKind : unsigned char {
  other,
  unknown_key,
  missing_section,
  unused_entry,     ///< nothing refers to the marked entry
  ineffective_key,  ///< the marked key or value has no effect
  host_capacity,    ///< the hosts are too small for their components
  list_length,      ///< a list does not have one number for each member
  too_few_members,
  missing_link,
  shared_host,  ///< members of the marked group start on one host
};

/// The edit that a hint describes.
struct Fix {
  enum class Kind : unsigned char {
    replace,  ///< `yaml` replaces the marked text
    example,  ///< the same, but `yaml` is only the first of several examples
    set_key,  ///< `yaml` is "key: value"
    manual,   ///< the hint shows YAML that the user must adapt or place
  };
  Kind kind = Kind::manual;
  std::string yaml = {};
  /// The map that gets the key; empty: the innermost one around the marked text that accepts it.
  std::vector<std::string> map_path = {};

  std::string key() const { return yaml.substr(0, yaml.find(": ")); }
  std::string value() const { return yaml.substr(key().size() + 2); }
};
/// Returns the fix that writes `yaml`, which is a value or a key with its value.
Fix fix_by_writing(std::string_view yaml, std::vector<std::string> map_path = {});

struct Hint {
  Hint() = default;
  Hint(const char* words) : text(words) {}
  Hint(Message words, std::optional<Fix> edit = {})
      : text(std::move(words)), fix(std::move(edit)) {}
  bool empty() const { return text.empty(); }

  Message text;
  std::optional<Fix> fix;
};

/// Returns a hint whose first argument is the YAML to write.
template <class... Rest>
Hint hint_to_write(Message::Pattern<std::string_view, Rest...> pattern, std::string_view yaml,
                   const Rest&... rest) {
  return {Message(pattern, yaml, rest...), fix_by_writing(yaml)};
}

/// Returns "write `yaml`". The YAML is an argument, so it needs no translation of its own.
inline Hint write_hint(std::string_view yaml) { return hint_to_write("write {}", yaml); }

template <class First, class... Rest>
Hint write_hint(fmt::format_string<First, Rest...> yaml, First&& first, Rest&&... rest) {
  return write_hint(fmt::format(yaml, std::forward<First>(first), std::forward<Rest>(rest)...));
}

/// Returns "write `yaml` in group 'db'". `kind` is a component, group, service or crew.
Hint write_hint_in(NameKind kind, const std::string& name, std::string_view yaml);
Hint hint_to_add_link(const std::string& link, const std::string& from, const std::string& to);
/// Returns "write 30s, 4h or 90d".
Hint examples_hint(const std::vector<std::string>& examples);
Hint did_you_mean_hint(const std::string& name);
inline Hint manual_hint(Message text) { return {std::move(text), Fix{}}; }

}  // namespace nines
