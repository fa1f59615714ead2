#include "topologies/editing/range_edits.hpp"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/topology.hpp"
#include "topologies/language/names.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/regex.hpp"

namespace nines {
namespace {

using MemberNames = std::set<std::string>;

bool is_range(const std::string& key) { return key.contains('['); }

MemberNames to_member_set(const std::vector<std::string>& names) {
  return {names.begin(), names.end()};
}

/// Returns the range of the consecutive names from `first` to `last`, which are members of `key`.
std::string subrange_of(const std::string& key, const std::string& first, const std::string& last) {
  if (first == last) return first;
  const std::size_t open = key.find('[');
  const std::string suffix = key.substr(key.find(']') + 1);
  const auto number = [&](const std::string& name) {
    return name.substr(open, name.size() - open - suffix.size());
  };
  return fmt::format("{}[{}..{}]{}", key.substr(0, open), number(first), number(last), suffix);
}

/// Returns the range from the first to the last of `names`, or "" if that has other members.
std::string range_with_members(const std::vector<std::string>& names) {
  const std::optional<NumberedName> first = split_at_last_number(names.front());
  const std::optional<NumberedName> last = split_at_last_number(names.back());
  if (!first || !last) return {};
  std::string range =
      fmt::format("{}[{}..{}]{}", first->prefix, first->number, last->number, first->suffix);
  return members_of(range) == names ? range : "";
}

/// Returns the new name of the range `key` that `size` asks for, or "" if `size` is invalid.
std::string resized_name(const std::string& key, const YamlValue& size) {
  static const std::regex brackets = make_regex("\\[[^\\]]*\\]");
  const auto without_numbers = [](const std::string& name) {
    return std::regex_replace(name, brackets, "[]");
  };
  if (size.text.size() > 2 * key.size() + 20 || members_of(key).empty()) return {};
  if (without_numbers(size.text) == without_numbers(key))
    return members_of(size.text).empty() ? "" : size.text;
  const std::optional<double> count = parse_count(size.text).value;
  if (!count || *count < 1 || *count > kMaxComponents || std::ranges::count(key, '[') > 1)
    return {};
  const std::int64_t first = std::stoll(key.substr(key.find('[') + 1));
  return fmt::format("{}{}{}", key.substr(0, key.find("..", key.find('[')) + 2),
                     first + static_cast<std::int64_t>(*count) - 1, key.substr(key.find(']')));
}

void rename_everywhere(YamlValue& node, const std::string& from, const std::string& to) {
  if (node.kind == YamlValue::Kind::scalar && node.text == from) node.text = to;
  for (YamlValue& item : node.items) rename_everywhere(item, from, to);
  for (MapEntry& entry : node.entries) {
    if (entry.key.text == from) entry.key.text = to;
    rename_everywhere(entry.value, from, to);
  }
}

/// Replaces the selections of the range `from`, except those that a change has just set.
void extend_selections(YamlValue& node, const std::string& from, const std::string& to) {
  if (node.text == from && !node.is_set_by_option_or_sweep) node.text = to;
  for (YamlValue& item : node.items) extend_selections(item, from, to);
  for (MapEntry& entry : node.entries) extend_selections(entry.value, from, to);
}

/// If the names `added` continue a series in `section`, adds them wherever `root` selects the whole
/// series by a range. A pattern needs no change.
void extend_selections_of_series(YamlValue& root, const YamlValue& section,
                                 const std::vector<std::string>& added) {
  std::vector<std::string> series;
  for (const MapEntry& entry : section.entries) {
    for (std::string& name : members_of(entry.key.text)) {
      if (is_same_series(name, added.front())) series.push_back(std::move(name));
    }
  }
  if (series.empty()) return;
  std::ranges::sort(series, {},
                    [](const std::string& name) { return std::pair(name.size(), name); });
  const std::string before = range_with_members(series);
  append(series, added);
  const std::string after = range_with_members(series);
  if (!before.empty() && !after.empty()) extend_selections(root, before, after);
}

/// True if `change` sets a whole entry to a map that only lists differences from another entry.
bool lists_only_differences(const DocumentChange& change) {
  if (change.path.size() != 2 || change.value.kind != YamlValue::Kind::map) return false;
  return change.value.find("like") != nullptr ||
         (change.path[0] == "components" && change.value.find("kind") == nullptr);
}

/// True if `change` lists differences even for an entry that exists under exactly that name.
bool copies_or_extends_entry(const DocumentChange& change) {
  return lists_only_differences(change) &&
         (change.value.find("like") != nullptr || is_range(change.path[1]));
}

/// True if the path of `change` leads to a valid name or range in a section that allows ranges.
bool names_members(const DocumentChange& change) {
  return change.path.size() >= 2 && allows_name_ranges(change.path[0]) &&
         change.rename_last_key_to.empty() && !members_of(change.path[1]).empty();
}

/// Returns the entry that the members of `change` are copied from: the one that `like` names, or
/// else the last one of the same series. Null if there is none.
const MapEntry* find_entry_to_copy(const YamlValue& section, const DocumentChange& change,
                                   const std::string& first_name) {
  const YamlValue* const like = change.value.find("like");
  if (like == nullptr) return find_entry_of_same_series(section, first_name);
  const MemberSelection selection = select_members(section, members_of(like->text));
  return selection.declared.empty() ? nullptr : selection.declared.back().entry;
}

/// Inserts a copy of `original` for each of `keys`. The copies continue its round-robin placement,
/// and are not among the components that it already owns.
void insert_copies(YamlValue& section, const MapEntry& original,
                   const std::vector<std::string>& keys) {
  std::vector<MapEntry> copies;
  MapEntry copy = original;
  for (const std::string& key : keys) {
    copy.key.offset_in_name_range += static_cast<std::uint32_t>(members_of(copy.key.text).size());
    copy.key.text = key;
    copies.push_back(copy);
  }
  const MapEntry* const last = find_entry_of_same_series(section, members_of(keys[0]).front());
  const auto position = (last != nullptr ? last : &original) - section.entries.data() + 1;
  section.entries.insert(section.entries.begin() + position, copies.begin(), copies.end());
}

/// Makes a `cost.owned` in `change` count from the first member of a piece at `offset`.
void count_owned_from(DocumentChange& change, std::uint32_t offset) {
  KeyPath path = change.path;
  YamlValue* value = &change.value;
  for (const char* key : {"cost", "owned"}) {
    const auto it = std::ranges::find_if(
        value->entries, [&](const MapEntry& entry) { return entry.key.text == key; });
    if (it == value->entries.end()) continue;
    path.emplace_back(key);
    value = &it->value;
  }
  if (offset == 0 || path.size() != 4 || path.back() != "owned") return;
  if (const std::optional<double> owned = parse_count(value->text).value; owned && *owned >= 1)
    value->text = fmt::format("{:.0f}", *owned + offset);
}

YamlValue& section_to_edit(YamlValue& root, const std::string& name) {
  for (MapEntry& entry : root.entries) {
    if (entry.key.text == name) return entry.value;
  }
  root.entries.push_back({{YamlValue::Kind::scalar, name, false, root.span},
                          {.kind = YamlValue::Kind::map, .span = root.span}});
  return root.entries.back().value;
}

const YamlValue& section_or_empty(const YamlValue& root, const std::string& name) {
  static const YamlValue kNoEntries;
  const YamlValue* const section = root.find(name);
  return section != nullptr ? *section : kNoEntries;
}

Diagnostic unknown_original_error(const YamlValue& root, const std::string& section,
                                  const YamlValue& like) {
  const std::string& noun = find_parameter(document_schema(), section)->nested_schema->name;
  return {like.span, Message("no {} is named '{}'", Message(noun), like.text),
          suggestion_for(like.text, names_in_section(root, section))};
}

std::optional<Diagnostic> find_resize_error(const DocumentChange& change,
                                            const YamlValue& section) {
  const std::string& key = change.path[1];
  const MapEntry* const declared = find_entry_of_same_series(section, members_of(key).front());
  if (section.find(key) == nullptr && declared != nullptr) {
    return Diagnostic{
        change.value.span,
        Message("'{}' cannot be resized, because the topology has no range of that name", key),
        did_you_mean_hint(declared->key.text)};
  }
  if (!resized_name(key, change.value).empty()) return std::nullopt;
  const std::string larger =
      resized_name(key, {YamlValue::Kind::scalar, std::to_string(members_of(key).size() + 1)});
  return Diagnostic{change.value.span,
                    Message("'{}' is {}; expected a number of members, the same name with "
                            "another range, a map or none",
                            key, change.value.describe()),
                    write_hint(larger.empty() ? key : larger)};
}

}  // namespace

std::vector<std::string> members_of(const std::string& key) {
  Message ignored;
  return expand_name_range(key, ignored);
}

std::vector<std::string> names_in_section(const YamlValue& root, const std::string& section) {
  std::vector<std::string> names;
  for (const MapEntry& entry : section_or_empty(root, section).entries)
    append(names, members_of(entry.key.text));
  return names;
}

std::vector<RangePiece> cut_range(const std::string& key, const MemberNames& selected) {
  const std::vector<std::string> names = members_of(key);
  const auto is_selected = [&](const std::string& name) { return selected.contains(name); };
  if (std::ranges::none_of(names, is_selected)) return {{key, 0, false}};
  if (std::ranges::all_of(names, is_selected)) return {{key, 0, true}};
  // A part of a name with several ranges may not be a range itself, so it is cut into single names.
  const bool can_join = std::ranges::count(key, '[') == 1;
  std::vector<RangePiece> pieces;
  for (std::size_t begin = 0, end = 0; begin < names.size(); begin = end) {
    const bool is_in = is_selected(names[begin]);
    for (end = begin + 1; can_join && end < names.size() && is_selected(names[end]) == is_in;)
      ++end;
    pieces.push_back(
        {subrange_of(key, names[begin], names[end - 1]), static_cast<std::uint32_t>(begin), is_in});
  }
  return pieces;
}

std::vector<std::string> split_ranges(YamlValue& section, const MemberNames& selected) {
  std::vector<MapEntry> entries;
  std::vector<std::string> selected_keys;
  for (const MapEntry& entry : section.entries) {
    for (const RangePiece& piece : cut_range(entry.key.text, selected)) {
      entries.push_back(entry);
      entries.back().key.text = piece.key;
      entries.back().key.offset_in_name_range += piece.offset;
      if (piece.is_selected) selected_keys.push_back(piece.key);
    }
  }
  section.entries = std::move(entries);
  return selected_keys;
}

bool allows_name_ranges(const std::string& section) {
  return section == "components" || section == "links" || section == "domains" ||
         section == "streams";
}

MemberSelection select_members(const YamlValue& section, const std::vector<std::string>& names) {
  const MemberNames selected = to_member_set(names);
  MemberNames found;
  MemberSelection selection;
  for (const MapEntry& entry : section.entries) {
    for (const RangePiece& piece : cut_range(entry.key.text, selected)) {
      if (!piece.is_selected) continue;
      selection.declared.push_back({&entry, piece.key});
      found.merge(to_member_set(members_of(piece.key)));
    }
  }
  for (const std::string& name : names) {
    if (!found.contains(name)) selection.undeclared.push_back(name);
  }
  return selection;
}

const MapEntry* find_entry_of_same_series(const YamlValue& section, const std::string& name) {
  for (auto entry = section.entries.rbegin(); entry != section.entries.rend(); ++entry) {
    if (std::ranges::any_of(members_of(entry->key.text),
                            [&](const std::string& other) { return is_same_series(name, other); }))
      return &*entry;
  }
  return nullptr;
}

bool resizes_range(const DocumentChange& change) {
  return change.path.size() == 2 && allows_name_ranges(change.path[0]) &&
         is_range(change.path[1]) && change.value.kind == YamlValue::Kind::scalar &&
         !removes_entry(change);
}

std::vector<DocumentChange> take_range_edits(std::vector<DocumentChange>& changes,
                                             const YamlValue& root) {
  std::set<std::pair<std::string_view, std::string_view>> written;
  for (const auto& [section, node] : root.entries) {
    for (const MapEntry& entry : node.entries) written.emplace(section.text, entry.key.text);
  }
  const auto is_plain = [&](const DocumentChange& change) {
    if (!names_members(change)) return true;
    return written.contains({change.path[0], change.path[1]}) && !resizes_range(change) &&
           !copies_or_extends_entry(change);
  };
  const auto first_edit = std::stable_partition(changes.begin(), changes.end(), is_plain);
  std::vector<DocumentChange> taken(first_edit, changes.end());
  changes.erase(first_edit, changes.end());
  // Resize first, because the other edits may split a range.
  std::stable_partition(taken.begin(), taken.end(), resizes_range);
  return taken;
}

std::optional<Diagnostic> find_range_edit_error(const DocumentChange& change,
                                                const YamlValue& root) {
  if (change.path.size() != 2 || !names_members(change)) return std::nullopt;
  const YamlValue& section = section_or_empty(root, change.path[0]);
  if (resizes_range(change)) return find_resize_error(change, section);
  if (!lists_only_differences(change)) return std::nullopt;
  const std::string& key = change.path[1];
  const std::vector<std::string> names = members_of(key);
  const MapEntry* const original = find_entry_to_copy(section, change, names.front());
  if (const YamlValue* const like = change.value.find("like"); like != nullptr && !original)
    return unknown_original_error(root, change.path[0], *like);
  if (!change.value.entries.empty() || original == nullptr ||
      !select_members(section, names).undeclared.empty())
    return std::nullopt;
  return Diagnostic{change.value.span,
                    Message("'{}' already exists, so an empty map changes nothing", key),
                    is_range(original->key.text)
                        ? Message("to resize the range, set '{}' to a number", original->key.text)
                        : ""};
}

std::vector<DocumentChange> prepare_range_edit(const DocumentChange& change,
                                               const YamlValue& unchanged, YamlValue& root) {
  const std::string& key = change.path[1];
  YamlValue& section = section_to_edit(root, change.path[0]);
  const bool needs_valid_value = resizes_range(change) || change.value.find("like") != nullptr;
  if (needs_valid_value && find_range_edit_error(change, root)) return {change};  // fails to load
  if (resizes_range(change)) {
    resize_range(root, key, resized_name(key, change.value));
    return {};
  }
  const std::vector<std::string> names = members_of(key);
  std::vector<std::string> keys = split_ranges(section, to_member_set(names));
  std::vector<std::string> added = select_members(section, names).undeclared;
  // Overriding keys of a member must not bring it back if another change has dropped it.
  if (lists_only_differences(change))
    added = select_members(section_or_empty(unchanged, change.path[0]), added).undeclared;
  const bool is_whole_entry = change.path.size() == 2;
  const MapEntry* const original =
      lists_only_differences(change) ? find_entry_to_copy(section, change, names[0]) : nullptr;
  if (original != nullptr && change.value.find("like") != nullptr) {
    for (MapEntry& entry : section.entries) {
      if (contains(keys, entry.key.text)) entry.value = YamlValue(original->value);
    }
  }
  // A key of a member that another change has dropped is skipped: only a whole entry adds members.
  if (is_whole_entry && !added.empty()) {
    std::vector<std::string> new_keys;
    for (const RangePiece& piece : cut_range(key, to_member_set(added))) {
      if (piece.is_selected) new_keys.push_back(piece.key);
    }
    extend_selections_of_series(root, section, added);
    if (original != nullptr) insert_copies(section, *original, new_keys);
    append(keys, new_keys);
  }
  std::vector<DocumentChange> changes;
  for (const std::string& piece : keys) {
    DocumentChange& next = changes.emplace_back(change);
    next.path[1] = piece;
    next.merges_with_existing = lists_only_differences(change) && (original || section.find(piece));
    for (const MapEntry& entry : section.entries) {
      if (entry.key.text == piece) count_owned_from(next, entry.key.offset_in_name_range);
    }
  }
  return changes;
}

std::string resized_range(const std::string& key, std::size_t count) {
  if (!key.contains("..")) return {};
  YamlValue size;
  size.text = std::to_string(count);
  return resized_name(key, size);
}

void resize_range(YamlValue& root, const std::string& from, const std::string& to) {
  rename_everywhere(root, from, to);
  if (root.find("layout") == nullptr) return;
  MemberNames dropped = to_member_set(members_of(from));
  for (const std::string& name : members_of(to)) dropped.erase(name);
  std::erase_if(section_to_edit(root, "layout").entries,
                [&](const MapEntry& position) { return dropped.contains(position.key.text); });
}

}  // namespace nines
