#include "topologies/editing/operations/reference_edits.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/document/document.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/editing/references.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

bool refers_to_crews(const Reference& reference) {
  return reference.parameter->refers_to(NameKind::crew) || !reference.crew().empty();
}

/// Returns true if a name without a prefix in `reference` may be an element of `section`. This is
/// more lenient than the declared kinds, so that a reference of the wrong kind is updated too.
bool may_name_element(const Reference& reference, const std::string& section) {
  const Parameter& p = *reference.parameter;
  if (refers_to_crews(reference)) return section == "crews";
  if (p.refers_only_to(NameKind::domain)) return section == "domains";
  return section != "crews" && !p.referenced_kinds.empty() && !p.refers_to(NameKind::type) &&
         !p.refers_to(NameKind::part) && !p.refers_to(NameKind::failure_mode) &&
         !p.refers_to(NameKind::backup);
}

/// Returns a test for the references to `name` of `section`, which `root` no longer declares.
IsRemovedName is_reference_to(const YamlValue& root, const std::string& section,
                              const std::string& name) {
  const bool is_domain = section == "domains";
  // A name that a domain shares with another element means the domain only where nothing else fits.
  const bool is_shadowed = is_domain && locate_entry(root, name);
  return [=](const std::string& text, const Reference& reference) {
    if (is_domain && text == "domain:" + name) return true;
    return text == name && may_name_element(reference, section) &&
           (!is_shadowed || reference.parameter->refers_only_to(NameKind::domain));
  };
}

/// Removes the names that satisfy `is_removed`. Returns the paths of the entries that went too.
std::vector<KeyPath> remove_names(YamlValue& root, const IsRemovedName& is_removed) {
  // Decide first, because the references point into the document.
  std::vector<ReferenceChanges> changes_by_entry;
  for (const References& references : references_by_entry(root))
    changes_by_entry.push_back(changes_for_removed_names(references, is_removed, Dependants::keep));
  std::vector<KeyPath> removed_entries;
  for (const ReferenceChanges& changes : std::views::reverse(changes_by_entry)) {
    if (changes.empty()) continue;
    const KeyPath entry{changes.front().path[0], changes.front().path[1]};
    if (changes.front().removes_entry()) {
      erase_from_document(root, entry);
      removed_entries.push_back(entry);
    } else {
      apply_reference_changes(changes, *node_to_edit(root, entry), EmptyParents::erase);
    }
  }
  return removed_entries;
}

/// Returns the components that match `wildcard` or are called `extra_name`, in document order.
std::vector<std::string> components_matching_wildcard(const YamlValue& root,
                                                      const std::string& wildcard,
                                                      const std::string& extra_name) {
  std::vector<std::string> names = names_in_section(root, "components");
  std::erase_if(names, [&](const std::string& name) {
    return name != extra_name && !matches_glob(wildcard, name);
  });
  return names;
}

/// Returns true if a name, range or wildcard pattern matches any element of `root`.
bool name_matches_any_element(const YamlValue& root, const std::string& name) {
  if (name.contains('*')) return !components_matching_wildcard(root, name, "").empty();
  return std::ranges::any_of(members_of(name), [&](const std::string& member) {
    return locate_entry(root, member).has_value();
  });
}

/// Returns what selects the component `new_name` as well as the matches of `wildcard`. To keep the
/// order, it lists all matches if `new_name` is declared between them.
std::vector<std::string> wildcard_with_name(const YamlValue& root, const std::string& wildcard,
                                            const std::string& new_name) {
  std::vector<std::string> names = components_matching_wildcard(root, wildcard, new_name);
  if (names.size() > 1 && names.front() == new_name) return {new_name, wildcard};
  if (names.size() > 1 && names.back() == new_name) return {wildcard, new_name};
  return names;
}

/// Returns the names that replace a name or pattern; just that one if it stays.
using NameReplacer = std::function<std::vector<std::string>(const std::string&)>;

/// Replaces the names under `value`. Several names that replace a list item become items.
void replace_names(YamlValue& value, const NameReplacer& replacer) {
  for (MapEntry& entry : value.entries) replace_names(entry.value, replacer);
  for (YamlValue& item : std::exchange(value.items, {})) {
    const bool was_name = item.kind == YamlValue::Kind::scalar;
    replace_names(item, replacer);
    append(value.items, was_name && !item.items.empty() ? item.items : std::vector{item});
  }
  if (value.kind != YamlValue::Kind::scalar) return;
  const std::vector<std::string> names = replacer(value.text);
  if (names.size() == 1) {
    value.text = names.front();
    return;
  }
  value = {.kind = YamlValue::Kind::sequence};
  for (const std::string& name : names) value.items.push_back({YamlValue::Kind::scalar, name});
}

}  // namespace

bool contains_name(const YamlValue& node, const std::string& name) {
  if (node.kind == YamlValue::Kind::scalar) return node.text == name;
  return std::any_of(node.items.begin(), node.items.end(), [&](const YamlValue& item) {
    return item.kind == YamlValue::Kind::scalar && item.text == name;
  });
}

void remove_references(YamlValue& root, const std::string& section, const std::string& name) {
  for (const KeyPath& entry : remove_names(root, is_reference_to(root, section, name))) {
    // Faults and maintenance may name a link or a stream, unless another element has its name.
    if (allows_name_ranges(entry[0]) && !locate_entry(root, entry[1]))
      remove_references(root, entry[0], entry[1]);
  }
}

void remove_dangling_references(YamlValue& root, const YamlValue& target_root) {
  remove_names(root, [&](const std::string& name, const Reference& reference) {
    const Parameter& p = *reference.parameter;
    if (refers_to_crews(reference)) return find_node(target_root, {"crews", name}) == nullptr;
    if (p.refers_to(NameKind::type)) return find_node(target_root, {"types", name}) == nullptr;
    // A pasted group always brings its members.
    if (p.refers_to(NameKind::part) || reference.path.front() == "groups") return false;
    const std::string element = (p.refers_only_to(NameKind::domain) ? "domain:" : "") + name;
    return !name_matches_any_element(root, element) &&
           !name_matches_any_element(target_root, element);
  });
}

std::vector<KeyPath> find_per_member_number_lists(const YamlValue& root) {
  std::vector<KeyPath> lists;
  for (const References& references : references_by_entry(root)) {
    for (const Reference& reference : references) {
      if (reference.is_per_member_list()) lists.push_back(reference.path);
    }
  }
  return lists;
}

void remove_numbers_of_removed_members(
    YamlValue& root, const std::map<std::string, std::vector<std::string>>& former_members) {
  const Parameter& groups = *find_parameter(document_schema(), "groups");
  for (const auto& [name, members] : former_members) {
    YamlValue* const group = node_to_edit(root, {"groups", name});
    if (group == nullptr) continue;
    const References references = references_of_entry(groups, name, *group);
    if (std::ranges::none_of(references, &Reference::is_per_member_list)) continue;
    std::vector<bool> is_kept;
    for (const std::string& member : members)
      is_kept.push_back(locate_entry(root, member).has_value());
    apply_reference_changes(changes_for_removed_members(references, is_kept), *group,
                            EmptyParents::erase);
  }
}

void rename_references(YamlValue& root, const std::string& section, const std::string& old_name,
                       const std::string& new_name) {
  const IsRemovedName is_old_name = is_reference_to(root, section, old_name);
  // No reference lies within another, so changing one leaves the others valid.
  const auto rename_in = [&](const Reference& reference) {
    YamlValue& value = *node_to_edit(root, reference.path);
    if (is_old_name(reference.crew(), reference)) {
      const std::size_t begin = value.text.find(old_name, value.text.find('('));
      value.text.replace(begin, old_name.size(), new_name);
    }
    const bool selects_by_wildcard = section == "components" &&
                                     reference.path.back() != "between" &&
                                     may_name_element(reference, section);
    replace_names(value, [&](const std::string& name) -> std::vector<std::string> {
      if (is_old_name(name, reference)) return {(name == old_name ? "" : "domain:") + new_name};
      if (selects_by_wildcard && matches_glob(name, old_name) && !matches_glob(name, new_name))
        return wildcard_with_name(root, name, new_name);
      return {name};
    });
  };
  for (const References& references : references_by_entry(root))
    std::ranges::for_each(references, rename_in);
  if (section != "domains" && section != "crews") rename_key(root, {"layout", old_name}, new_name);
}

}  // namespace nines
