// Minimal edits of YAML text. Comments, key order and formatting outside the edit are preserved.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "topologies/language/yaml_value.hpp"

namespace nines {

/// Keys, each with the YAML text of its value.
using KeyValues = std::vector<std::pair<std::string, std::string>>;

/// YAML text under a sequence of edits; it is parsed again after each. An edit returns false and
/// changes nothing if it would affect other values (through an anchor with aliases), or if it does
/// not support the YAML style at that place.
class EditableYamlText {
 public:
  explicit EditableYamlText(std::string text);

  const std::string& text() const { return source_.text(); }
  const SourceText& source() const { return source_; }
  const YamlValue& root() const { return root_; }
  /// Returns false if the text is not a YAML map or empty. All edits by key path then fail.
  bool is_valid_yaml() const { return is_valid_yaml_; }

  /// Returns the value at `path`, or null.
  const YamlValue* find(const KeyPath& path) const;
  /// Returns the span of `value` in the text, excluding a leading anchor (`&name`).
  SourceSpan value_span(const YamlValue& value) const;
  /// Returns true if `node` is written as {…} or […].
  bool is_flow_style(const YamlValue& node) const;

  /// Sets the key at `path` to `value`, which is YAML text, and creates any missing parent maps.
  /// Fails if a parent is not a map or is an alias.
  bool set(const KeyPath& path, const std::string& value);
  /// Adds the key at `path` before its sibling `next_key`, and before the comments above that.
  bool insert_before(const KeyPath& path, const std::string& value, const std::string& next_key);
  /// Sets several keys of the map at `map_path`, in order.
  bool set_map_entries(const KeyPath& map_path, const KeyValues& values);
  /// Removes a key and its value, and any top-level section or nested map that becomes empty.
  bool erase(const KeyPath& path);
  /// Like `erase`, but also inside an anchor, whose aliases then lose the value too.
  bool erase_also_from_aliases(const KeyPath& path);
  bool rename_key(const KeyPath& path, const std::string& new_key);
  /// Appends an item to a list. A scalar becomes a list of two items.
  bool append(const KeyPath& path, const std::string& value);
  /// Removes the first list item equal to `item`, and the key if no item is left. An item inside an
  /// anchor also disappears from its aliases.
  bool remove_list_item(const KeyPath& path, const std::string& item);

  bool replace_text_range(std::size_t begin, std::size_t end, const std::string& replacement);

 private:
  bool path_has_no_alias(const KeyPath& path) const;
  bool apply_if_confined_to_path(const KeyPath& path, const std::function<bool()>& edit);
  bool set_map_entries_unchecked(const KeyPath& map_path, const KeyValues& values);
  bool replace_values(const YamlValue& map, const KeyValues& values);
  bool append_to_map(const KeyPath& map_path, const KeyValues& values);
  bool create_map(const KeyPath& map_path, const KeyValues& values);
  bool erase_unchecked(const KeyPath& path);
  KeyPath outermost_path_emptied_by_erase(KeyPath path) const;
  bool append_unchecked(const KeyPath& path, const std::string& value);
  std::size_t colon_offset_after_key(const MapEntry& entry) const;
  std::size_t line_end(std::size_t offset) const;
  std::size_t line_begin(std::size_t offset) const;
  std::size_t begin_of_comments_above(std::size_t offset) const;

  SourceText source_;
  YamlValue root_;
  bool is_valid_yaml_ = false;
};

/// Returns `text` as a YAML scalar, quoted if necessary. Set `in_flow` inside {…} or […].
std::string yaml_scalar(std::string_view text, bool in_flow);
/// Returns a one-line YAML list, such as [web-1, "web-[2..4]"].
std::string yaml_list(const std::vector<std::string>& items);
std::string to_flow_yaml(const YamlValue& node);

}  // namespace nines
