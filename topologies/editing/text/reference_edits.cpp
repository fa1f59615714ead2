#include "topologies/editing/text/reference_edits.hpp"

#include <algorithm>
#include <map>

#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
#include "topologies/editing/text/topology_edits.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

/// The YAML keys whose values refer to elements (`members`, `between`, `domain`), per the schemas.
struct ElementReferenceYamlKeys {
  std::set<std::string> keys_referring_to_domains;  ///< keys that can refer only to domains
  std::set<std::string> keys_referring_to_non_domains;
  std::set<std::string>
      per_member_number_list_keys;  ///< keys with one number per member, e.g. `weights`
};

void collect_reference_keys(const MapSchema& schema, std::set<const MapSchema*>& visited,
                            ElementReferenceYamlKeys& keys) {
  for (const Parameter& p : schema.parameters) {
    if ((p.type == ValueType::names || p.type == ValueType::tagged_names) &&
        !p.refers_to(NameKind::type) && !p.refers_to(NameKind::part)) {
      auto& key_set = p.refers_only_to(NameKind::domain) ? keys.keys_referring_to_domains
                                                         : keys.keys_referring_to_non_domains;
      key_set.insert(p.key);
      key_set.insert(p.allowed_keywords.begin(), p.allowed_keywords.end());
    }
    if (p.type == ValueType::numbers) keys.per_member_number_list_keys.insert(p.key);
    if (p.nested_schema && visited.insert(p.nested_schema.get()).second)
      collect_reference_keys(*p.nested_schema, visited, keys);
  }
}

ElementReferenceYamlKeys reference_keys() {
  ElementReferenceYamlKeys keys;
  std::set<const MapSchema*> visited;
  collect_reference_keys(document_schema(), visited, keys);
  for (const ComponentKind& kind : all_component_kinds())
    collect_reference_keys(kind.schema, visited, keys);
  for (const Policy& policy : all_policies()) collect_reference_keys(policy.schema, visited, keys);
  for (const std::string& key : keys.keys_referring_to_non_domains)
    keys.keys_referring_to_domains.erase(key);
  return keys;
}

/// Appends to `out` the path of each scalar or list under `node` whose key is in `keys`.
void collect_reference_paths(const YamlValue& node, const std::set<std::string>& keys,
                             KeyPath& path, std::vector<KeyPath>& out) {
  for (std::size_t i = 0; i < node.items.size(); ++i) {
    path.push_back(std::to_string(i));
    collect_reference_paths(node.items[i], keys, path, out);
    path.pop_back();
  }
  for (const auto& [key, value] : node.entries) {
    path.push_back(key.text);
    const bool is_scalar_or_list =
        value.kind == YamlValue::Kind::scalar || value.kind == YamlValue::Kind::sequence;
    if (is_scalar_or_list && keys.count(key.text) != 0) out.push_back(path);
    collect_reference_paths(value, keys, path, out);
    path.pop_back();
  }
}

std::vector<KeyPath> find_reference_paths(const EditableYamlText& edit,
                                          const std::set<std::string>& keys) {
  std::vector<KeyPath> out;
  KeyPath path;
  collect_reference_paths(edit.root(), keys, path, out);
  return out;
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

/// Returns the replacements that change `old_name` to `new_name` in the values of `keys`.
Replacements replacements_for_rename(const EditableYamlText& edit,
                                     const std::set<std::string>& keys, const std::string& old_name,
                                     const std::string& new_name) {
  Replacements replacements;
  const auto visit = [&](const YamlValue& node) {
    if (node.kind != YamlValue::Kind::scalar || node.text != old_name) return;
    replacements[node.span.begin] = {node.span.end, yaml_scalar(new_name, true)};
  };
  for (const KeyPath& path : find_reference_paths(edit, keys)) {
    const YamlValue* const node = edit.find(path);
    if (node == nullptr) continue;
    visit(*node);
    for (const YamlValue& item : node->items) visit(item);
  }
  return replacements;
}

/// Adds replacements that rename `crew` in distributions such as `by(ops 20min)`.
void collect_crew_rename_replacements(const YamlValue& node, const std::string& crew,
                                      const std::string& new_name, const std::string& text,
                                      Replacements& replacements) {
  for (const YamlValue& item : node.items)
    collect_crew_rename_replacements(item, crew, new_name, text, replacements);
  for (const auto& [key, value] : node.entries)
    collect_crew_rename_replacements(value, crew, new_name, text, replacements);
  if (node.kind != YamlValue::Kind::scalar || !node.text.starts_with("by(" + crew + " ")) return;
  const std::size_t name_begin = text.find("by(", node.span.begin) + 3;
  replacements[name_begin] = {name_begin + crew.size(), new_name};
}

/// Returns the components that match `wildcard` or are called `extra_name`, in document order.
std::vector<std::string> components_matching_wildcard(const YamlValue& root,
                                                      const std::string& wildcard,
                                                      const std::string& extra_name) {
  std::vector<std::string> names;
  const YamlValue* const components = root.find("components");
  if (components == nullptr) return names;
  for (const auto& [key, value] : components->entries) {
    std::string range_error;
    for (const std::string& name : expand_name_range(key.text, range_error)) {
      if (name == extra_name || matches_glob(wildcard, name)) names.push_back(name);
    }
  }
  return names;
}

/// Returns replacements that add `new_name` beside each wildcard that matched only `old_name`. To
/// keep the order, a wildcard is expanded if `new_name` is declared between its other matches.
Replacements wildcard_replacements_for_rename(const EditableYamlText& edit,
                                              const std::set<std::string>& keys,
                                              const std::string& old_name,
                                              const std::string& new_name) {
  Replacements replacements;
  const auto visit = [&](const YamlValue& node, bool in_list) {
    const bool no_longer_matches =
        node.kind == YamlValue::Kind::scalar && node.text.find('*') != std::string::npos &&
        matches_glob(node.text, old_name) && !matches_glob(node.text, new_name);
    if (!no_longer_matches) return;
    std::vector<std::string> names = components_matching_wildcard(edit.root(), node.text, new_name);
    if (names.size() > 1 && names.front() == new_name) names = {new_name, node.text};
    if (names.size() > 1 && names.back() == new_name) names = {node.text, new_name};
    std::string separator = ", ";
    const std::size_t dash =
        in_list ? edit.text().find_last_not_of(' ', node.span.begin - 1) : std::string::npos;
    if (dash != std::string::npos && edit.text()[dash] == '-') {  // a YAML block list ("- item")
      const auto column = edit.source().position(static_cast<std::uint32_t>(dash)).column;
      separator = "\n" + std::string(column - 1, ' ') + "- ";
    }
    std::string text;
    for (const std::string& name : names) {
      text += (text.empty() ? "" : separator) + yaml_scalar(name, true);
    }
    replacements[node.span.begin] = {node.span.end, in_list ? text : "[" + text + "]"};
  };
  for (const KeyPath& path : find_reference_paths(edit, keys)) {
    const YamlValue* const node = edit.find(path);
    if (node == nullptr || path.back() == "between") continue;
    visit(*node, false);
    for (const YamlValue& item : node->items) visit(item, true);
  }
  return replacements;
}

/// Returns true if a name, range or wildcard pattern matches any element of `root`.
bool name_matches_any_element(const YamlValue& root, const std::string& name) {
  if (name.find('*') != std::string::npos)
    return !components_matching_wildcard(root, name, "").empty();
  std::string range_error;
  const std::vector<std::string> names = expand_name_range(name, range_error);
  return std::any_of(names.begin(), names.end(), [&](const std::string& expanded) {
    return locate_entry(root, expanded).has_value();
  });
}

/// Adds replacements that turn `by(ops 2h)` into `2h` if `target_root` has no such crew.
void collect_edits_removing_unknown_crews(const YamlValue& node, const YamlValue& target_root,
                                          Replacements& replacements) {
  for (const YamlValue& item : node.items)
    collect_edits_removing_unknown_crews(item, target_root, replacements);
  for (const auto& [key, value] : node.entries)
    collect_edits_removing_unknown_crews(value, target_root, replacements);
  const std::size_t space = node.text.find(' ');
  if (!node.text.starts_with("by(") || !node.text.ends_with(')') || space == std::string::npos ||
      find_node(target_root, {"crews", node.text.substr(3, space - 3)}) != nullptr) {
    return;
  }
  const std::string distribution = node.text.substr(space + 1, node.text.size() - space - 2);
  replacements[node.span.begin] = {node.span.end, yaml_scalar(distribution, true)};
}

}  // namespace

std::set<std::string> keys_that_may_refer_to(const YamlValue& root, bool is_domain,
                                             const std::string& name) {
  const ElementReferenceYamlKeys keys = reference_keys();
  const std::optional<YamlEntryLocation> location = locate_entry(root, name);
  const YamlValue* domains = root.find("domains");
  const bool is_name_shared = (location && location->section != "domains") && domains != nullptr &&
                              domains->find(name) != nullptr;
  std::set<std::string> out =
      is_domain || !is_name_shared ? keys.keys_referring_to_domains : std::set<std::string>();
  if (!is_domain || !is_name_shared) {
    out.insert(keys.keys_referring_to_non_domains.begin(),
               keys.keys_referring_to_non_domains.end());
  }
  return out;
}

std::set<std::string> non_domain_reference_keys() {
  return reference_keys().keys_referring_to_non_domains;
}

bool contains_name(const YamlValue& node, const std::string& name) {
  if (node.kind == YamlValue::Kind::scalar) return node.text == name;
  return std::any_of(node.items.begin(), node.items.end(), [&](const YamlValue& item) {
    return item.kind == YamlValue::Kind::scalar && item.text == name;
  });
}

void remove_references(EditableYamlText& edit, const std::string& name,
                       const std::set<std::string>& keys) {
  for (bool changed = true; changed;) {
    changed = false;
    for (const KeyPath& path : find_reference_paths(edit, keys)) {
      const YamlValue* node = edit.find(path);
      if (node == nullptr || !contains_name(*node, name)) continue;
      const bool is_connection_end =
          (path.front() == "links" || path.front() == "streams") && path.size() == 3 &&
          (path.back() == "between" || path.back() == "to" || path.back() == "from");
      const bool is_fault_target = path.front() == "faults" && path.size() == 3;
      const bool is_maintenance_target =
          (path.front() == "maintenance" || path.front() == "experiments") && path.size() == 3 &&
          path.back() == "of";
      const bool is_required_by_alert =
          path.front() == "alerts" && path.size() == 3 &&
          (path.back() == "calls" || (path.back() == "watches" && node->items.size() < 2));
      const std::string before = edit.text();
      const bool succeeded =
          is_connection_end || is_fault_target || is_maintenance_target || is_required_by_alert
              ? edit.erase({path[0], path[1]})
              : edit.remove_list_item(path, name);
      changed = succeeded && edit.text() != before;
      if (changed) break;
    }
  }
}

void remove_dangling_references(EditableYamlText& edit, const YamlValue& target_root) {
  const ElementReferenceYamlKeys keys = reference_keys();
  std::set<std::string> all_keys = keys.keys_referring_to_non_domains;
  all_keys.insert(keys.keys_referring_to_domains.begin(), keys.keys_referring_to_domains.end());
  std::vector<KeyPath> paths = find_reference_paths(edit, all_keys);
  std::reverse(paths.begin(), paths.end());  // backwards keeps list indices valid
  for (KeyPath& path : paths) {
    if (path.front() == "groups") continue;  // a pasted group always brings its members
    const std::string prefix =
        keys.keys_referring_to_domains.count(path.back()) > 0 ? "domain:" : "";
    const YamlValue* const node = edit.find(path);
    if (node == nullptr) continue;  // already erased with its parent
    std::vector<YamlValue> names = node->items;
    if (node->kind == YamlValue::Kind::scalar) names.push_back(*node);
    const auto name_count = names.size();
    std::erase_if(names, [&](const YamlValue& name) {
      return name.kind != YamlValue::Kind::scalar ||
             name_matches_any_element(edit.root(), prefix + name.text) ||
             name_matches_any_element(target_root, prefix + name.text);
    });
    // If no name in `hosts` or `crew` resolves, the enclosing map is meaningless: erase it.
    if (names.size() == name_count && (path.back() == "hosts" || path.back() == "crew")) {
      path.pop_back();
      edit.erase(path);
      continue;
    }
    for (const YamlValue& name : names) edit.remove_list_item(path, name.text);
  }
  for (const KeyPath& path : find_reference_paths(edit, {"type"})) {
    if (find_node(target_root, {"types", edit.find(path)->text}) == nullptr) edit.erase(path);
  }
  Replacements replacements;
  collect_edits_removing_unknown_crews(edit.root(), target_root, replacements);
  apply_replacements(edit, replacements);
}

std::vector<KeyPath> find_per_member_number_lists(const EditableYamlText& edit) {
  std::vector<KeyPath> lists =
      find_reference_paths(edit, reference_keys().per_member_number_list_keys);
  std::erase_if(lists, [](const KeyPath& path) { return path.front() != "groups"; });
  return lists;
}

bool rename_references(EditableYamlText& edit, const std::string& section,
                       const std::string& old_name, const std::string& new_name,
                       const std::set<std::string>& keys) {
  if (!apply_replacements(edit, replacements_for_rename(edit, keys, old_name, new_name)))
    return false;
  if (section == "domains") {
    const std::set<std::string> non_domain_keys = reference_keys().keys_referring_to_non_domains;
    return apply_replacements(
        edit,
        replacements_for_rename(edit, non_domain_keys, "domain:" + old_name, "domain:" + new_name));
  }
  if (section == "crews") {
    Replacements replacements;
    collect_crew_rename_replacements(edit.root(), old_name, new_name, edit.text(), replacements);
    return apply_replacements(edit, replacements);
  }
  if (edit.find({"layout", old_name}) != nullptr) edit.rename_key({"layout", old_name}, new_name);
  return section != "components" ||
         apply_replacements(edit, wildcard_replacements_for_rename(edit, keys, old_name, new_name));
}

}  // namespace nines
