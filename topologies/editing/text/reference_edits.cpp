#include "topologies/editing/text/reference_edits.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "topologies/document/document.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/editing/references.hpp"
#include "topologies/editing/text/element_entries.hpp"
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
std::vector<KeyPath> remove_names(EditableYamlText& edit, const IsRemovedName& is_removed) {
  std::vector<std::pair<ReferenceChange, std::string>> changes;  // each with the text it changes
  for (const References& references : references_by_entry(edit.root())) {
    for (const ReferenceChange& change :
         changes_for_removed_names(references, is_removed, Dependants::keep))
      changes.emplace_back(change, edit.find(change.path)->text);
  }
  std::vector<KeyPath> removed_entries;
  for (auto it = changes.rbegin(); it != changes.rend(); ++it) {
    const auto& [change, old_text] = *it;
    const YamlValue* const node = edit.find(change.path);
    if (node == nullptr || node->text != old_text) continue;  // already changed through an alias
    if (!change.new_text.empty()) {
      const SourceSpan span = edit.value_span(*node);
      edit.replace_text_range(span.begin, span.end, yaml_scalar(change.new_text, true));
    } else if (edit.erase_also_from_aliases(change.path) && change.removes_entry()) {
      removed_entries.push_back(change.path);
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

/// Text replacements: begin offset -> (end offset, new text). An alias has its anchor's offset.
using Replacements = std::map<std::size_t, std::pair<std::size_t, std::string>>;

bool apply_replacements(EditableYamlText& edit, const Replacements& replacements) {
  std::string text = edit.text();
  for (auto it = replacements.rbegin(); it != replacements.rend(); ++it) {
    text.replace(it->first, it->second.first - it->first, it->second.second);
  }
  return replacements.empty() || edit.replace_text_range(0, edit.text().size(), text);
}

/// Calls `visit` for each scalar under `value`, and tells it whether the scalar is a list item.
void for_each_scalar(const YamlValue& value, bool is_item,
                     const std::function<void(const YamlValue&, bool)>& visit) {
  if (value.kind == YamlValue::Kind::scalar) visit(value, is_item);
  for (const YamlValue& item : value.items) for_each_scalar(item, true, visit);
  for (const MapEntry& entry : value.entries) for_each_scalar(entry.value, false, visit);
}

/// Returns the text that selects the component `new_name` as well as the matches of `wildcard`. To
/// keep the order, it lists all matches if `new_name` is declared between them.
std::string wildcard_with_name(const EditableYamlText& edit, const YamlValue& wildcard,
                               bool in_list, const std::string& new_name) {
  std::vector<std::string> names =
      components_matching_wildcard(edit.root(), wildcard.text, new_name);
  if (names.size() > 1 && names.front() == new_name) names = {new_name, wildcard.text};
  if (names.size() > 1 && names.back() == new_name) names = {wildcard.text, new_name};
  if (!in_list) return yaml_list(names);
  std::string separator = ", ";
  const std::size_t dash = edit.text().find_last_not_of(' ', wildcard.span.begin - 1);
  if (dash != std::string::npos && edit.text()[dash] == '-') {  // a YAML block list ("- item")
    const auto column = edit.source().position(static_cast<std::uint32_t>(dash)).column;
    separator = "\n" + std::string(column - 1, ' ') + "- ";
  }
  return join(names, separator, [](const std::string& name) { return yaml_scalar(name, true); });
}

}  // namespace

bool contains_name(const YamlValue& node, const std::string& name) {
  if (node.kind == YamlValue::Kind::scalar) return node.text == name;
  return std::any_of(node.items.begin(), node.items.end(), [&](const YamlValue& item) {
    return item.kind == YamlValue::Kind::scalar && item.text == name;
  });
}

void remove_references(EditableYamlText& edit, const std::string& section,
                       const std::string& name) {
  for (const KeyPath& entry : remove_names(edit, is_reference_to(edit.root(), section, name))) {
    // Faults and maintenance may name a link or a stream, unless another element has its name.
    if (allows_name_ranges(entry[0]) && !locate_entry(edit.root(), entry[1]))
      remove_references(edit, entry[0], entry[1]);
  }
}

void remove_dangling_references(EditableYamlText& edit, const YamlValue& target_root) {
  remove_names(edit, [&](const std::string& name, const Reference& reference) {
    const Parameter& p = *reference.parameter;
    if (refers_to_crews(reference)) return find_node(target_root, {"crews", name}) == nullptr;
    if (p.refers_to(NameKind::type)) return find_node(target_root, {"types", name}) == nullptr;
    // A pasted group always brings its members.
    if (p.refers_to(NameKind::part) || reference.path.front() == "groups") return false;
    const std::string element = (p.refers_only_to(NameKind::domain) ? "domain:" : "") + name;
    return !name_matches_any_element(edit.root(), element) &&
           !name_matches_any_element(target_root, element);
  });
}

std::vector<KeyPath> find_per_member_number_lists(const EditableYamlText& edit) {
  std::vector<KeyPath> lists;
  for (const References& references : references_by_entry(edit.root())) {
    for (const Reference& reference : references) {
      if (reference.is_per_member_list()) lists.push_back(reference.path);
    }
  }
  return lists;
}

void remove_numbers_of_removed_members(
    EditableYamlText& edit, const std::map<std::string, std::vector<std::string>>& former_members) {
  const Parameter& groups = *find_parameter(document_schema(), "groups");
  for (const auto& [name, members] : former_members) {
    const YamlValue* const group = edit.find({"groups", name});
    if (group == nullptr) continue;
    const References references = references_of_entry(groups, name, *group);
    if (std::ranges::none_of(references, &Reference::is_per_member_list)) continue;
    std::vector<bool> is_kept;
    for (const std::string& member : members)
      is_kept.push_back(locate_entry(edit.root(), member).has_value());
    const ReferenceChanges changes = changes_for_removed_members(references, is_kept);
    for (auto it = changes.rbegin(); it != changes.rend(); ++it) edit.erase(it->path);
  }
}

bool rename_references(EditableYamlText& edit, const std::string& section,
                       const std::string& old_name, const std::string& new_name) {
  const IsRemovedName is_old_name = is_reference_to(edit.root(), section, old_name);
  Replacements replacements;
  const auto rename_in = [&](const Reference& reference) {
    if (is_old_name(reference.crew(), reference)) {
      const std::size_t call = edit.text().find("by(", reference.value->span.begin);
      const std::size_t begin = edit.text().find(old_name, call + 3);
      replacements[begin] = {begin + old_name.size(), new_name};
    }
    const bool selects_by_wildcard = section == "components" &&
                                     reference.path.back() != "between" &&
                                     may_name_element(reference, section);
    for_each_scalar(*reference.value, false, [&](const YamlValue& name, bool in_list) {
      if (is_old_name(name.text, reference)) {
        const std::string prefix = name.text == old_name ? "" : "domain:";
        replacements[name.span.begin] = {name.span.end, yaml_scalar(prefix + new_name, true)};
      } else if (selects_by_wildcard && matches_glob(name.text, old_name) &&
                 !matches_glob(name.text, new_name)) {
        replacements[name.span.begin] = {name.span.end,
                                         wildcard_with_name(edit, name, in_list, new_name)};
      }
    });
  };
  for (const References& references : references_by_entry(edit.root()))
    std::ranges::for_each(references, rename_in);
  if (!apply_replacements(edit, replacements)) return false;
  if (section == "domains" || section == "crews") return true;
  if (edit.find({"layout", old_name}) != nullptr) edit.rename_key({"layout", old_name}, new_name);
  return true;
}

}  // namespace nines
