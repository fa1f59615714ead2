// The basic operations on a parsed document, from which all other edits are built.
//
// Invariant: a key keeps its source span when it is renamed or copied, and when its value changes.
// text/splice.hpp finds the text of an entry, with its comments, by that span.
#pragma once

#include <string>

#include "topologies/language/yaml_value.hpp"

namespace nines {

/// True if both have the same keys, in the same order, and the same values, wherever they stand.
bool are_equal_trees(const YamlValue& a, const YamlValue& b);
/// True if both were parsed from the same place of a text. False for values that an edit made.
bool have_same_origin(const YamlValue& a, const YamlValue& b);

/// Returns the value at `path`, or null.
YamlValue* node_to_edit(YamlValue& root, const KeyPath& path);
/// Returns the entry of `map` that has `key`, or null.
const MapEntry* find_entry_with_key(const YamlValue& map, const std::string& key);

/// What becomes of a map or list that loses its last value.
enum class EmptyParents : unsigned char { keep, erase };

/// Erases the key or list item at `path` below `root`, which itself stays. Returns false if there
/// is none.
bool erase_node(YamlValue& root, const KeyPath& path, EmptyParents empty_parents);
/// Erases like `erase_node`, with the parents that become empty. An entry of a section stays even
/// without keys, because it still declares its name.
bool erase_from_document(YamlValue& root, const KeyPath& path);

/// Renames the last key of `path` in place. Returns false if it is missing or `new_key` is taken.
bool rename_key(YamlValue& root, const KeyPath& path, const std::string& new_key);

}  // namespace nines
