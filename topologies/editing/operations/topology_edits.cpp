#include "topologies/editing/operations/topology_edits.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
#include "topologies/editing/operations/default_settings.hpp"
#include "topologies/editing/operations/reference_edits.hpp"
#include "topologies/language/names.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

Topology parse_topology(const EditableDocument& edit) {
  LoadResult loaded = edit.load_tree();
  if (loaded.topology) return *std::move(loaded.topology);
  return loaded.partial_topology ? *std::move(loaded.partial_topology) : Topology{};
}

std::optional<ComponentOrGroupRef> find_element(const Topology& topology, const std::string& name) {
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (topology.components[c].name == name) return ComponentOrGroupRef{false, c};
  }
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    if (topology.groups[g].declared_name() == name) return ComponentOrGroupRef{true, g};
  }
  return std::nullopt;
}

std::vector<std::size_t> components_of(const Topology& topology, const ElementNames& elements) {
  std::vector<std::size_t> components;
  for (const std::string& name : elements) {
    const std::optional<ComponentOrGroupRef> ref = find_element(topology, name);
    if (!ref) continue;
    for (const ComponentOrGroupRef member :
         ref->is_group ? topology.groups[ref->index].members_across_shards() : std::vector{*ref})
      append(components, topology.leaf_components(member));
  }
  return components;
}

ElementNames names_of(const Topology& topology, const std::vector<std::size_t>& components) {
  ElementNames names;
  for (const std::size_t c : components) names.push_back(topology.components[c].name);
  return names;
}

const TopologyGroup* group_containing(const Topology& topology, std::size_t component) {
  const auto group = std::ranges::find_if(topology.groups, [&](const TopologyGroup& candidate) {
    return contains(candidate.members, ComponentOrGroupRef{false, component});
  });
  return group == topology.groups.end() ? nullptr : &*group;
}

std::string name_for_group_of(const YamlValue& root, const std::string& member) {
  const std::string stem = name_without_numbering(member);
  return locate_entry(root, stem) ? unused_name(root, stem + "-group") : stem;
}

std::string unused_name(const YamlValue& root, const std::string& stem) {
  for (std::size_t i = 1;; ++i) {
    std::string name = fmt::format("{}-{}", stem, i);
    if (!locate_entry(root, name)) return name;
  }
}

Message validation_error_for_new_name(const YamlValue& root, const std::string& name) {
  if (name.empty()) return "the name must not be empty";
  if (name.find_first_of(" \t\n/\\:*?[]{},#'\"") != std::string::npos) {
    return "a name must not contain spaces, quotes or any of / \\ : * ? [ ] { } , #";
  }
  if (locate_entry(root, name)) return Message("the name '{}' is already in use", name);
  return {};
}

bool add_component(EditableDocument& edit, const std::string& name, const std::string& value,
                   const Position& position) {
  if (edit.root().entries.empty() && !edit.set({"nines"}, "1")) return false;
  return edit.set({"components", name}, value) &&
         (read_layout_positions(edit.root()).empty() || set_positions(edit, {{name, position}}));
}

bool set_positions(EditableDocument& edit, const std::map<std::string, Position>& positions) {
  return std::ranges::all_of(positions, [&](const auto& named) {
    return edit.set({"layout", named.first}, format_position(named.second));
  });
}

bool add_link(EditableDocument& edit, const std::string& a, const std::string& b) {
  std::string name = a + "--" + b;
  if (locate_entry(edit.root(), name)) name = unused_name(edit.root(), name);
  return edit.set({"links", name}, "{between: " + yaml_list({a, b}) + "}");
}

bool add_links(EditableDocument& edit, const std::vector<std::string>& from,
               const std::vector<std::string>& to) {
  std::set<std::pair<std::string, std::string>> linked;
  const auto insert_pair = [&](const std::string& a, const std::string& b) {
    return linked.emplace(std::min(a, b), std::max(a, b)).second;
  };
  const Topology topology = parse_topology(edit);
  for (const TopologyComponent& c : topology.components) {
    if (c.link_end_components.size() != 2) continue;
    insert_pair(topology.components[c.link_end_components[0]].name,
                topology.components[c.link_end_components[1]].name);
  }
  for (const std::string& a : from) {
    for (const std::string& b : to) {
      if (a != b && insert_pair(a, b) && !add_link(edit, a, b)) return false;
    }
  }
  return true;
}

namespace {

/// Returns the required keys of `schema` with example values: ", replication: {conflicts: 1 %}".
std::string required_keys_yaml(const MapSchema& schema) {
  static const std::map<std::string, std::string> kExampleValues{
      {"conflicts", "1 %"}, {"hit_ratio", "90 %"}, {"drains", "100/s"}, {"rebuild", "8h"},
      {"restore", "1d"},    {"level", "1"},        {"replicas", "2"}};
  std::string text;
  const auto add_key = [&](const Parameter& p) {
    const auto example = kExampleValues.find(p.key);
    if (example != kExampleValues.end()) text += ", " + p.key + ": " + example->second;
    if (p.type != ValueType::map) return;
    const std::string nested = required_keys_yaml(*p.nested_schema);
    text += ", " + p.key + ": {" + (nested.empty() ? "" : nested.substr(2)) + "}";
  };
  for (const Parameter& p : schema.parameters) {
    // A RAID group needs `restore` unless it has backups, which a new one has not.
    if (p.is_required || p.key == "restore") add_key(p);
  }
  for (const auto& keys : schema.exactly_one_of_keys)
    add_key(*find_parameter(schema, keys.front()));
  return text;
}

}  // namespace

bool add_group(EditableDocument& edit, const std::string& name, const std::string& policy,
               const std::vector<std::string>& members) {
  std::string extra_keys;
  for (const Policy& candidate : all_policies()) {
    if (candidate.schema.name == policy) extra_keys = required_keys_yaml(candidate.schema);
  }
  return edit.set({"groups", name},
                  "{policy: " + policy + ", members: " + yaml_list(members) + extra_keys + "}") &&
         add_default_failover_settings(edit, name);
}

bool add_domain(EditableDocument& edit, const std::string& name,
                const std::vector<std::string>& members) {
  if (!locate_entry(edit.root(), "domain:" + name) && !edit.set({"domains", name}, "{}"))
    return false;
  for (const std::string& member : members) {
    if (!split_from_name_range(edit, member)) return false;
    const std::optional<YamlEntryLocation> location = locate_entry(edit.root(), member);
    if (!location) return false;
    const YamlValue* current_domains = edit.find({location->section, location->key, "domain"});
    if (current_domains != nullptr && contains_name(*current_domains, name)) continue;
    if (!edit.append({location->section, location->key, "domain"}, yaml_scalar(name, true)))
      return false;
    const YamlValue* domain_list = edit.find({location->section, location->key, "domain"});
    // Write a single domain as a scalar, without brackets.
    if (domain_list != nullptr && domain_list->items.size() == 1 &&
        !edit.set({location->section, location->key, "domain"}, yaml_scalar(name, true))) {
      return false;
    }
  }
  return true;
}

bool add_service(EditableDocument& edit, const std::string& name, const std::string& from,
                 const std::vector<std::string>& through) {
  return edit.set({"services", name},
                  "{from: " + yaml_scalar(from, true) + ", through: " + yaml_list(through) + "}");
}

bool add_replication_stream(EditableDocument& edit, const std::string& from,
                            const std::string& to) {
  const auto is_same_stream = [&](const MapEntry& stream) {
    const YamlValue* const stream_from = stream.value.find("from");
    const YamlValue* const stream_to = stream.value.find("to");
    return stream_from != nullptr && stream_to != nullptr && stream_from->text == from &&
           stream_to->text == to;
  };
  const YamlValue* const streams = edit.find({"streams"});
  if (streams != nullptr &&
      std::any_of(streams->entries.begin(), streams->entries.end(), is_same_stream)) {
    return true;
  }
  const std::string name = unused_name(edit.root(), "stream-" + to);
  return edit.set({"streams", name}, fmt::format("{{from: {}, to: {}}}", yaml_scalar(from, true),
                                                 yaml_scalar(to, true)));
}

std::map<std::string, std::vector<std::string>> members_by_group(const Topology& topology) {
  std::map<std::string, std::vector<std::string>> by_group;
  for (const TopologyGroup& group : topology.groups) {
    if (group.shard && group.shard->index > 0) continue;
    std::vector<std::string>& members = by_group[group.declared_name()];
    for (const ComponentOrGroupRef member : group.members_across_shards()) {
      members.push_back(member.is_group ? topology.groups[member.index].declared_name()
                                        : topology.name_of(member));
    }
  }
  return by_group;
}

bool remove_elements(EditableDocument& edit, const std::vector<std::string>& names) {
  const auto former_members = members_by_group(
      find_per_member_number_lists(edit.root()).empty() ? Topology{} : parse_topology(edit));
  // One-to-many links are removed last, because most disappear along with their endpoints.
  std::vector<std::string> ordered = names;
  std::ranges::stable_partition(ordered, [&](const std::string& name) {
    const std::optional<YamlEntryLocation> location = locate_entry(edit.root(), name);
    return !location || !is_one_to_many_link(*location);
  });
  bool removed_any = false;
  for (const std::string& name : ordered) {
    if (!split_from_name_range(edit, name)) continue;
    const YamlEntryLocation location = *locate_entry(edit.root(), name);
    const bool is_erased = edit.erase({location.section, location.key});
    CHECK(is_erased, "{} has no entry of its own after the split", name);
    remove_references(edit.root_to_edit(), location.section, strip_domain_prefix(name));
    if (location.section != "domains") edit.erase({"layout", name});
    removed_any = true;
  }
  remove_numbers_of_removed_members(edit.root_to_edit(), former_members);
  return removed_any;
}

bool rename_element(EditableDocument& edit, const std::string& name, const std::string& new_name) {
  const std::string bare_name = strip_domain_prefix(name);
  if (bare_name == new_name) return true;
  if (!validation_error_for_new_name(edit.root(), new_name).empty() ||
      !split_from_name_range(edit, name))
    return false;
  const YamlEntryLocation location = *locate_entry(edit.root(), name);
  const bool is_renamed =
      rename_key(edit.root_to_edit(), {location.section, location.key}, new_name);
  CHECK(is_renamed, "{} has no entry of its own, or {} is taken", name, new_name);
  rename_references(edit.root_to_edit(), location.section, bare_name, new_name);
  return true;
}

KeyPath key_path_at(const YamlValue& root, std::uint32_t offset) {
  KeyPath path;
  const YamlValue* node = &root;
  for (bool descended = true; descended;) {
    descended = false;
    for (std::size_t i = 0; i < node->entries.size(); ++i) {
      const MapEntry& entry = node->entries[i];
      const std::uint32_t end = std::max(entry.key.span.end, entry.value.span.end);
      if (offset < entry.key.span.begin || offset > end) continue;
      // An offset on the boundary of two map entries belongs to the later entry.
      if (i + 1 < node->entries.size() && offset >= node->entries[i + 1].key.span.begin) continue;
      path.push_back(entry.key.text);
      node = &entry.value;
      descended = true;
      break;
    }
    for (std::size_t i = 0; !descended && i < node->items.size(); ++i) {
      const YamlValue& item = node->items[i];
      if (offset < item.span.begin || offset > item.span.end) continue;
      path.push_back(std::to_string(i));
      node = &item;
      descended = true;
    }
  }
  return path;
}

}  // namespace nines
