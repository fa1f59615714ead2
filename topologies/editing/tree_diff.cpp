#include "topologies/editing/tree_diff.hpp"

#include <algorithm>
#include <span>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"

namespace nines {
namespace {

using Entries = std::span<const MapEntry>;

KeyPath path_below(KeyPath path, const std::string& key) {
  path.push_back(key);
  return path;
}

/// Returns the keys of `map` that `other` has too.
std::vector<std::string> shared_keys(const YamlValue& map, const YamlValue& other) {
  std::vector<std::string> keys;
  for (const MapEntry& entry : map.entries) {
    if (other.find(entry.key.text) != nullptr) keys.push_back(entry.key.text);
  }
  return keys;
}

/// Removes the entries before `key` from `entries`, or all if `key` is "", and returns them.
Entries take_entries_before(const std::string& key, Entries& entries) {
  const auto end =
      std::ranges::find_if(entries, [&](const MapEntry& entry) { return entry.key.text == key; });
  const Entries taken(entries.begin(), end);
  entries = entries.subspan(taken.size());
  return taken;
}

/// True for web-[1..4] and a name such as web-[1..6] or web-1.
bool is_piece_of_range(const std::string& range, const std::string& name) {
  const std::size_t open = range.find('[');
  return open != std::string::npos && name.starts_with(range.substr(0, open));
}

void add_differences(const KeyPath& path, const YamlValue& from, const YamlValue& to,
                     TreeEdits& edits);

/// `removed` and `added` are the entries that stand between two shared keys.
void add_exchanged_entries(const KeyPath& path, Entries removed, Entries added,
                           const std::string& next_key, TreeEdits& edits) {
  if (!removed.empty() && !added.empty() &&
      is_piece_of_range(removed.front().key.text, added.front().key.text)) {
    const std::string& name = added.front().key.text;
    edits.push_back({TreeEdit::Kind::rename, path_below(path, removed.front().key.text), {}, name});
    add_differences(path_below(path, name), removed.front().value, added.front().value, edits);
    removed = removed.subspan(1);
    added = added.subspan(1);
  }
  for (const auto& [key, value] : added)
    edits.push_back({TreeEdit::Kind::insert, path_below(path, key.text), value, next_key});
  for (const MapEntry& entry : removed)
    edits.push_back({TreeEdit::Kind::erase, path_below(path, entry.key.text)});
}

void add_differences(const KeyPath& path, const YamlValue& from, const YamlValue& to,
                     TreeEdits& edits) {
  if (are_equal_trees(from, to)) return;
  const auto has_keys = [](const YamlValue& value) { return !value.entries.empty(); };
  if (!from.items.empty() && from.items.size() == to.items.size() &&
      std::ranges::all_of(from.items, has_keys) && std::ranges::all_of(to.items, has_keys)) {
    for (std::size_t i = 0; i < from.items.size(); ++i)
      add_differences(path_below(path, std::to_string(i)), from.items[i], to.items[i], edits);
    return;
  }
  const std::vector<std::string> shared = shared_keys(from, to);
  if (!has_keys(from) || !has_keys(to) || shared != shared_keys(to, from))
    return edits.push_back({TreeEdit::Kind::replace, path, to});
  Entries old_entries = from.entries;
  Entries new_entries = to.entries;
  for (const std::string& key : shared) {
    const Entries removed = take_entries_before(key, old_entries);
    add_exchanged_entries(path, removed, take_entries_before(key, new_entries), key, edits);
    add_differences(path_below(path, key), old_entries.front().value, new_entries.front().value,
                    edits);
    old_entries = old_entries.subspan(1);
    new_entries = new_entries.subspan(1);
  }
  add_exchanged_entries(path, old_entries, new_entries, "", edits);
}

YamlValue& node_to_edit(YamlValue& root, const KeyPath& path) {
  const YamlValue* const node = find_node(root, path);
  CHECK(node != nullptr, "an edit of {}, which does not exist", join(path, "."));
  return const_cast<YamlValue&>(*node);
}

}  // namespace

bool are_equal_trees(const YamlValue& a, const YamlValue& b) {
  return a.kind == b.kind && a.text == b.text &&
         std::ranges::equal(a.items, b.items, are_equal_trees) &&
         std::ranges::equal(a.entries, b.entries, [](const MapEntry& x, const MapEntry& y) {
           return x.key.text == y.key.text && are_equal_trees(x.value, y.value);
         });
}

TreeEdits diff_trees(const YamlValue& from, const YamlValue& to) {
  TreeEdits edits;
  add_differences({}, from, to, edits);
  return edits;
}

void apply_edits(const TreeEdits& edits, YamlValue& root) {
  for (const auto& [kind, path, value, other_key] : edits) {
    if (kind == TreeEdit::Kind::replace) {
      node_to_edit(root, path) = value;
      continue;
    }
    std::vector<MapEntry>& entries = node_to_edit(root, {path.begin(), path.end() - 1}).entries;
    const auto entry =
        std::ranges::find(entries, kind == TreeEdit::Kind::insert ? other_key : path.back(),
                          [](const MapEntry& e) { return e.key.text; });
    CHECK(entry != entries.end() || kind == TreeEdit::Kind::insert, "no key {}", join(path, "."));
    if (kind == TreeEdit::Kind::insert) {
      entries.insert(entry, {{YamlValue::Kind::scalar, path.back()}, value});
    } else if (kind == TreeEdit::Kind::rename) {
      entry->key.text = other_key;
    } else {
      entries.erase(entry);
    }
    CHECK(!entries.empty(), "erasing {} leaves an empty map", join(path, "."));
  }
}

}  // namespace nines
