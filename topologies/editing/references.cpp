#include "topologies/editing/references.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include "engine/base/check.hpp"
#include "topologies/document/document.hpp"
#include "topologies/language/distribution_parser.hpp"
#include "topologies/language/standard_spellings.hpp"

namespace nines {
namespace {

constexpr std::size_t kEntryPathLength = 2;

bool has_entries(const Parameter& p) {
  return p.type == ValueType::table || p.type == ValueType::list;
}

/// Calls `visit` with the key and the value of each entry of a map, or each item of a list.
template <class Visit>
void for_each_child(const YamlValue& node, const Visit& visit) {
  for (const auto& [key, value] : node.entries) visit(key.text, value);
  for (std::size_t i = 0; i < node.items.size(); ++i) visit(std::to_string(i), node.items[i]);
}

void collect_references(const YamlValue& value, const Parameter& p, std::size_t dependent_length,
                        KeyPath& path, References& out);

/// Collects the references under `map`, which is at `path`. Its keys are those of `owner`.
void collect_references_in_map(const YamlValue& map, const Parameter& owner,
                               std::size_t dependent_length, KeyPath& path, References& out) {
  const MapSchema& schema = schema_for_entry(map, *owner.nested_schema);
  for (const auto& [key, value] : map.entries) {
    const Parameter* p = find_parameter(schema, key.text);
    if (p == nullptr) p = find_parameter(*owner.nested_schema, key.text);  // of another policy
    if (p == nullptr) continue;
    // Without its peers or domains, a placement rule would mean something else. A backup without
    // its keeper would become indestructible.
    const bool is_essential = p->is_required || owner.type == ValueType::choice ||
                              p->key == "peers" || p->key == "across" || p->key == "by";
    path.push_back(key.text);
    collect_references(value, *p, is_essential ? dependent_length : path.size(), path, out);
    path.pop_back();
  }
}

void collect_references(const YamlValue& value, const Parameter& p, std::size_t dependent_length,
                        KeyPath& path, References& out) {
  if (has_entries(p)) {
    for_each_child(value, [&](const std::string& name, const YamlValue& entry) {
      path.push_back(name);
      collect_references_in_map(entry, p, path.size(), path, out);
      path.pop_back();
    });
  } else if (p.nested_schema) {
    collect_references_in_map(value, p, dependent_length, path, out);
  } else if (!p.referenced_kinds.empty() || p.type == ValueType::numbers ||
             (p.type == ValueType::distribution && value.text.starts_with("by("))) {
    out.push_back({path, &p, &value, dependent_length});
  }
}

bool is_within(const KeyPath& path, const KeyPath& outer) {
  return path.size() >= outer.size() && std::equal(outer.begin(), outer.end(), path.begin());
}

/// Adds the erasure of `path`, which supersedes the changes inside it.
void add_erasure(ReferenceChanges& changes, KeyPath path) {
  while (!changes.empty() && is_within(changes.back().path, path)) changes.pop_back();
  changes.push_back({std::move(path)});
}

enum class LostNames : unsigned char { none, some, all };

/// Erases the removed names under `value`: a name, a list, or a map such as `{any: [a, b]}`. The
/// caller must erase `value` if it has lost all. A loss inside a list item does not count as some.
LostNames erase_removed_names(const YamlValue& value, KeyPath& path, const Reference& reference,
                              const IsRemovedName& is_removed, ReferenceChanges& changes) {
  if (value.kind == YamlValue::Kind::scalar)
    return is_removed(value.text, reference) ? LostNames::all : LostNames::none;
  std::size_t lost = 0;
  for_each_child(value, [&](const std::string& key, const YamlValue& child) {
    path.push_back(key);
    if (erase_removed_names(child, path, reference, is_removed, changes) == LostNames::all) {
      add_erasure(changes, path);
      ++lost;
    }
    path.pop_back();
  });
  if (lost == 0) return LostNames::none;
  return lost == value.items.size() + value.entries.size() ? LostNames::all : LostNames::some;
}

/// Returns the length of the prefix of the reference's path that must be erased; 0: none of it.
std::size_t length_to_erase(const Reference& reference, LostNames lost, Dependants dependants) {
  using Keys = std::set<std::string>;
  // An entry is a connection between the entries that these keys name.
  static const Keys ends{"between", "to", "from"};
  // An entry works only with all the entries that these keys name, or with at least one.
  static const Keys needs_all{"domain", "in", "depends_on", "data_on"};
  static const Keys needs_one{"depends_on_any", "hosts", "members", "through", "reads", "writes"};
  if (lost == LostNames::none) return 0;
  const KeyPath& path = reference.path;
  const bool is_key_of_entry = path.size() == kEntryPathLength + 1;
  std::size_t length = lost == LostNames::all ? reference.dependent_length : 0;
  if (is_key_of_entry && ends.contains(path.back())) length = kEntryPathLength;
  if (dependants == Dependants::keep) {
    const bool is_kept = path[0] == "groups" || path[0] == "services" || path[0] == "types";
    return is_kept && length == kEntryPathLength ? length + 1 : length;
  }
  const bool cannot_work = (is_key_of_entry && needs_all.contains(path.back())) ||
                           (lost == LostNames::all && needs_one.contains(path.back()));
  return cannot_work ? kEntryPathLength : length;
}

/// Erases each backup that is a copy of an erased backup.
void erase_orphaned_copies(const References& references, ReferenceChanges& changes) {
  const auto is_erased = [&](const KeyPath& path) {
    return std::ranges::any_of(changes, [&](const auto& c) { return is_within(path, c.path); });
  };
  for (const Reference& from : references) {
    if (!from.parameter->refers_to(NameKind::backup) || is_erased(from.path)) continue;
    KeyPath original{from.path[0], from.path[1], "backups", from.value->text};
    if (from.value->text == "backup") original.erase(original.begin() + 2);
    if (!is_erased(original)) continue;
    const KeyPath copy(from.path.begin(), from.path.end() - 1);
    std::erase_if(changes, [&](const auto& change) { return is_within(change.path, copy); });
    changes.push_back({copy});
    return erase_orphaned_copies(references, changes);
  }
}

}  // namespace

std::string Reference::crew() const {
  if (parameter->type != ValueType::distribution) return {};
  const std::string& text = value->text;
  const std::size_t begin = std::min(text.find_first_not_of(' ', 3), text.size());
  return text.substr(begin, text.find(' ', begin) - begin);
}

References references_of_entry(const Parameter& section, const std::string& name,
                               const YamlValue& entry) {
  References references;
  KeyPath path{section.key, name};
  collect_references_in_map(entry, section, kEntryPathLength, path, references);
  return references;
}

std::vector<References> references_by_entry(const YamlValue& root) {
  std::vector<References> by_entry;
  for (const auto& [key, node] : root.entries) {
    const Parameter* const section = find_parameter(document_schema(), key.text);
    if (section == nullptr || !has_entries(*section)) continue;
    for_each_child(node, [&](const std::string& name, const YamlValue& entry) {
      by_entry.push_back(references_of_entry(*section, name, entry));
    });
  }
  return by_entry;
}

ReferenceChanges changes_for_removed_names(const References& references,
                                           const IsRemovedName& is_removed, Dependants dependants) {
  ReferenceChanges changes;
  for (const Reference& reference : references) {
    if (!changes.empty() && is_within(reference.path, changes.back().path)) continue;
    if (const std::string crew = reference.crew(); !crew.empty() && is_removed(crew, reference))
      changes.push_back({reference.path, strip_crew_wrapper(reference.value->text)});
    if (reference.parameter->referenced_kinds.empty()) continue;
    KeyPath path = reference.path;
    const LostNames lost =
        erase_removed_names(*reference.value, path, reference, is_removed, changes);
    path.resize(length_to_erase(reference, lost, dependants));
    if (!path.empty()) add_erasure(changes, std::move(path));
  }
  erase_orphaned_copies(references, changes);
  return changes;
}

ReferenceChanges changes_for_removed_members(const References& references,
                                             const std::vector<bool>& is_member_kept) {
  ReferenceChanges changes;
  for (const Reference& list : references) {
    if (!list.is_per_member_list() || list.value->items.size() != is_member_kept.size()) continue;
    for (std::size_t m = 0; m < is_member_kept.size(); ++m) {
      if (is_member_kept[m]) continue;
      changes.push_back({list.path});
      changes.back().path.push_back(std::to_string(m));
    }
  }
  return changes;
}

void apply_reference_changes(const ReferenceChanges& changes, YamlValue& entry,
                             EmptyParents empty_parents) {
  // Going backwards keeps the indices of list items valid.
  for (const ReferenceChange& change : std::views::reverse(changes)) {
    CHECK(!change.removes_entry(), "the entry '{}' must be removed as a whole", change.path[1]);
    const KeyPath path(change.path.begin() + kEntryPathLength, change.path.end());
    if (change.new_text.empty()) {
      erase_node(entry, path, empty_parents);
    } else {
      node_to_edit(entry, path)->text = change.new_text;
    }
  }
}

}  // namespace nines
