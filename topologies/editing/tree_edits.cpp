#include "topologies/editing/tree_edits.hpp"

#include <algorithm>

#include "engine/base/check.hpp"

namespace nines {

bool are_equal_trees(const YamlValue& a, const YamlValue& b) {
  return a.kind == b.kind && a.text == b.text &&
         std::ranges::equal(a.items, b.items, are_equal_trees) &&
         std::ranges::equal(a.entries, b.entries, [](const MapEntry& x, const MapEntry& y) {
           return x.key.text == y.key.text && are_equal_trees(x.value, y.value);
         });
}

bool have_same_origin(const YamlValue& a, const YamlValue& b) {
  return a.span.end > 0 && a.span.begin == b.span.begin && a.span.end == b.span.end;
}

YamlValue* node_to_edit(YamlValue& root, const KeyPath& path) {
  return const_cast<YamlValue*>(find_node(root, path));  // safe, because `root` is not const
}

const MapEntry* find_entry_with_key(const YamlValue& map, const std::string& key) {
  const auto it =
      std::ranges::find_if(map.entries, [&](const MapEntry& e) { return e.key.text == key; });
  return it == map.entries.end() ? nullptr : &*it;
}

bool erase_node(YamlValue& root, const KeyPath& path, EmptyParents empty_parents) {
  CHECK(!path.empty(), "the root cannot be erased");
  const YamlValue* const node = find_node(root, path);
  if (node == nullptr) return false;
  const KeyPath parent_path(path.begin(), path.end() - 1);
  YamlValue& parent = *node_to_edit(root, parent_path);
  if (parent.kind == YamlValue::Kind::sequence) {
    parent.items.erase(parent.items.begin() + (node - parent.items.data()));
  } else {
    std::erase_if(parent.entries, [&](const MapEntry& e) { return e.key.text == path.back(); });
  }
  const bool is_empty = parent.items.empty() && parent.entries.empty();
  if (is_empty && empty_parents == EmptyParents::erase && !parent_path.empty())
    erase_node(root, parent_path, empty_parents);
  return true;
}

bool erase_from_document(YamlValue& root, const KeyPath& path) {
  if (path.empty()) return false;
  if (path.size() <= 2) return erase_node(root, path, EmptyParents::erase);
  YamlValue* const entry = node_to_edit(root, {path[0], path[1]});
  return entry != nullptr &&
         erase_node(*entry, {path.begin() + 2, path.end()}, EmptyParents::erase);
}

bool rename_key(YamlValue& root, const KeyPath& path, const std::string& new_key) {
  YamlValue* const map = node_to_edit(root, {path.begin(), path.end() - 1});
  if (map == nullptr || map->find(new_key) != nullptr) return false;
  for (MapEntry& entry : map->entries) {
    if (entry.key.text != path.back()) continue;
    entry.key.text = new_key;
    return true;
  }
  return false;
}

}  // namespace nines
