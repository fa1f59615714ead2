// A document under a sequence of edits. The edits change its parsed tree, and `text` splices the
// result into the original text.
//
// This folder has the edits that the GUI, the search and `review` are made of. Start here;
// topology_edits.hpp adds, renames and removes elements, and compound_edits.hpp builds on that.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "topologies/editing/text/yaml_text.hpp"
#include "topologies/editing/text/yaml_writing.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

/// Keys, each with the YAML text of its value.
using KeyValues = std::vector<std::pair<std::string, std::string>>;

/// An edit that returns false has changed nothing. Any edit invalidates pointers into the tree.
class EditableDocument {
 public:
  explicit EditableDocument(std::string text);

  /// Returns false if the text is neither a YAML map nor empty. All edits then fail.
  bool is_valid_yaml() const { return original_->is_valid(); }
  /// Like the root of a `LoadResult`, the tree has its short forms written out.
  const YamlValue& root() const { return root_; }
  YamlValue& root_to_edit() { return root_; }
  /// Returns the value at `path`, or null.
  const YamlValue* find(const KeyPath& path) const { return find_node(root_, path); }

  /// Sets the key at `path` to `value`, which is YAML text, and creates any missing parent maps.
  /// Fails if `value` is not valid YAML, or if a parent is not a map.
  bool set(const KeyPath& path, const std::string& value);
  /// Like `set`, with an entry that keeps the style and comments of the text that it came from.
  bool set_entry(const KeyPath& map_path, MapEntry entry);
  /// Removes a key and its value, and any top-level section or nested map that becomes empty.
  bool erase(const KeyPath& path);
  /// Appends an item to a list. A scalar becomes a list of two items.
  bool append(const KeyPath& path, const std::string& value);
  /// Removes the first list item equal to `item`, and the key if no item is left.
  bool remove_list_item(const KeyPath& path, const std::string& item);

  /// Returns the tree of another document, whose entries are to be given to `set_entry`.
  YamlValue parse_for_pasting(const std::string& yaml);
  /// Returns a document of its own for `fragment`, which is made of values of this document.
  std::string text_of_fragment(const YamlValue& fragment) const;

  /// Returns the original text with the edits, and with the short forms that still apply. Returns
  /// nullopt if the text cannot express them, as when an anchor changes without its aliases.
  std::optional<std::string> text() const;
  /// Loads the tree, without writing or parsing a text. The spans of the result refer to no text,
  /// only to `numbered_root`.
  LoadResult load_tree(const ReferencedDataFiles& files = {}) const;
  /// Returns the tree with a span of its own for each value, because the loader tells values apart
  /// by their spans. New values have none, and copies share theirs.
  YamlValue numbered_root() const;

 private:
  std::shared_ptr<const YamlText> original_;  ///< shared, because edits are tried on copies
  bool has_short_forms_ = false;
  YamlValue root_;
  std::string pasted_text_;
};

/// Loads the text of `edit`, with the path and data files of `design`. The result has neither a
/// topology nor errors if there is no such text.
LoadResult load_edited_design(const LoadResult& design, const EditableDocument& edit,
                              ComputeHash hashing = ComputeHash::yes);

}  // namespace nines
