#include "topologies/editing/operations/kept_short_forms.hpp"

#include <algorithm>
#include <set>

#include "topologies/editing/tree_edits.hpp"
#include "topologies/loading/short_forms.hpp"

namespace nines {
namespace {

/// Three versions of one value.
struct Versions {
  const YamlValue& written;
  const YamlValue& expanded;  ///< the long form of `written`
  const YamlValue& edited;    ///< made from `expanded`
};
using EntryPaths = std::set<KeyPath>;

YamlValue long_form_of(YamlValue root) {
  expand_short_forms(root);
  return root;
}

/// Finds a key, such as `mttf`, that the expansion has moved further down, where `--set` may have
/// replaced it.
const YamlValue* find_moved_value(const YamlValue& map, const YamlValue& key) {
  for (const MapEntry& entry : map.entries) {
    const bool may_be_moved =
        have_same_origin(entry.key, key) || entry.value.is_set_by_option_or_sweep;
    if (entry.key.text == key.text && may_be_moved) return &entry.value;
    if (const YamlValue* const value = find_moved_value(entry.value, key)) return value;
  }
  return nullptr;
}

/// Returns the written keys with their edited values, and the keys that the edit has added.
YamlValue shortened_entry(const Versions& entry) {
  if (are_equal_trees(entry.written, entry.expanded) || entry.edited.entries.empty())
    return entry.edited;
  YamlValue shortened{.kind = YamlValue::Kind::map, .span = entry.edited.span};
  for (const auto& [key, written] : entry.written.entries) {
    const YamlValue* const before = entry.expanded.find(key.text);
    const YamlValue* after = entry.edited.find(key.text);
    if (before == nullptr && after == nullptr) after = find_moved_value(entry.edited, key);
    if (after == nullptr) continue;
    const bool is_unchanged = before != nullptr && are_equal_trees(*before, *after);
    shortened.entries.push_back({key, is_unchanged ? written : *after});
  }
  for (const MapEntry& added : entry.edited.entries) {
    if (entry.expanded.find(added.key.text) == nullptr && shortened.find(added.key.text) == nullptr)
      shortened.entries.push_back(added);
  }
  return shortened;
}

/// Returns the entry that has `key`, or that `key` was renamed or copied from; null if it is new.
const MapEntry* find_entry_before_edit(const YamlValue& section, const YamlValue& key) {
  if (const MapEntry* const entry = find_entry_with_key(section, key.text)) return entry;
  const auto origin = std::ranges::find_if(
      section.entries, [&](const MapEntry& entry) { return have_same_origin(entry.key, key); });
  return origin == section.entries.end() ? nullptr : &*origin;
}

/// Leaves out the entries that the expansion has added, unless they are among `long_entries`.
YamlValue shortened_section(const std::string& name, const Versions& section,
                            const EntryPaths& long_entries) {
  YamlValue shortened = section.edited;
  // The items of a list expand one by one, whatever the rest of the document says.
  for (YamlValue& item : shortened.items) {
    for (std::size_t i = 0; i < section.expanded.items.size(); ++i) {
      const YamlValue& before = section.expanded.items[i];
      if (have_same_origin(item, before) && are_equal_trees(item, before))
        item = section.written.items[i];
    }
  }
  shortened.entries.clear();
  for (const auto& [key, value] : section.edited.entries) {
    const MapEntry* const before = find_entry_before_edit(section.expanded, key);
    if (before == nullptr || long_entries.contains({name, key.text})) {
      shortened.entries.push_back({key, value});
    } else if (const YamlValue* const written = section.written.find(before->key.text)) {
      shortened.entries.push_back({key, shortened_entry({*written, before->value, value})});
    }
  }
  return shortened;
}

YamlValue shortened_document(const Versions& root, const EntryPaths& long_entries) {
  static const YamlValue kAbsent;
  YamlValue shortened{.kind = YamlValue::Kind::map, .span = root.edited.span};
  for (const auto& [key, edited] : root.edited.entries) {
    const YamlValue* const written = root.written.find(key.text);
    const YamlValue* const expanded = root.expanded.find(key.text);
    YamlValue section = shortened_section(
        key.text, {written ? *written : kAbsent, expanded ? *expanded : kAbsent, edited},
        long_entries);
    const bool is_all_implied = section.entries.empty() && !edited.entries.empty();
    if (is_all_implied && (written == nullptr || !written->entries.empty())) continue;
    if (is_all_implied) section = *written;
    shortened.entries.push_back({key, std::move(section)});
  }
  return shortened;
}

bool are_equal_in_any_order(const YamlValue& a, const YamlValue& b) {
  if (a.entries.empty() || a.entries.size() != b.entries.size()) return are_equal_trees(a, b);
  return std::ranges::all_of(a.entries, [&](const MapEntry& entry) {
    const YamlValue* const other = b.find(entry.key.text);
    return other != nullptr && are_equal_trees(entry.value, *other);
  });
}

/// Adds the entries of the document `a` that `b` lacks, or has with other values.
void add_differing_entries(const YamlValue& a, const YamlValue& b, EntryPaths& differing) {
  for (const auto& [name, section] : a.entries) {
    for (const auto& [key, value] : section.entries) {
      const KeyPath path{name.text, key.text};
      const YamlValue* const other = find_node(b, path);
      if (other == nullptr || !are_equal_in_any_order(value, *other)) differing.insert(path);
    }
  }
}

}  // namespace

YamlValue with_short_forms_of(const YamlValue& written, const YamlValue& edited) {
  const YamlValue expanded = long_form_of(written);
  const YamlValue wanted = long_form_of(edited);
  // Writing out one entry can change what others imply, so repeat until all agree.
  for (EntryPaths long_entries;;) {
    YamlValue shortened = shortened_document({written, expanded, edited}, long_entries);
    const YamlValue meaning = long_form_of(shortened);
    EntryPaths differing;
    add_differing_entries(wanted, meaning, differing);
    add_differing_entries(meaning, wanted, differing);
    if (differing.empty()) return shortened;
    const std::size_t count_before = long_entries.size();
    long_entries.merge(differing);
    if (long_entries.size() == count_before) return edited;
  }
}

}  // namespace nines
