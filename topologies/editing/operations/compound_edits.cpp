#include "topologies/editing/operations/compound_edits.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/editing/operations/cabling.hpp"
#include "topologies/editing/operations/clipboard.hpp"
#include "topologies/editing/operations/default_settings.hpp"
#include "topologies/editing/operations/reference_edits.hpp"
#include "topologies/features/services/parts_in_use.hpp"
#include "topologies/language/names.hpp"
#include "topologies/layout/connections.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

using Names = std::vector<std::string>;

/// Writes a group's `members`, unless its wildcards already match `new_members`. Also updates
/// per-member lists such as `weights`, where a new member copies the last member's value.
bool set_group_members(EditableDocument& edit, const std::string& group, const Names& old_members,
                       const Names& new_members) {
  if (new_members.empty()) return false;
  Names written_members = members_by_group(parse_topology(edit))[group];
  if (!std::ranges::is_permutation(written_members, new_members)) {
    written_members = new_members;
    if (!split_from_name_range(edit, group) ||
        !edit.set({"groups", group, "members"}, yaml_list(written_members)))
      return false;
  }
  for (const KeyPath& list_path : find_per_member_number_lists(edit.root())) {
    const std::vector<YamlValue> old_numbers = edit.find(list_path)->items;
    if (list_path[1] != group || old_numbers.size() != old_members.size()) continue;
    Names numbers;
    for (const std::string& member : written_members) {
      const auto old_index =
          static_cast<std::size_t>(std::ranges::find(old_members, member) - old_members.begin());
      numbers.push_back(old_numbers[std::min(old_index, old_numbers.size() - 1)].text);
      // VRRP priorities must decrease along the list.
      if (list_path.back() == "priorities" && old_index == old_members.size() &&
          numbers.size() > 1) {
        numbers.back() =
            std::to_string(std::llround(std::strtod(numbers.end()[-2].c_str(), nullptr)) - 1);
      }
    }
    if (!edit.set(list_path, "[" + join(numbers, ", ") + "]")) return false;
  }
  return true;
}

bool is_in_rack(const Topology& topology, const TopologyComponent& component) {
  return !component.failure_domains.empty() &&
         is_rack(topology.components[component.failure_domains[0]]);
}

/// Returns the share of each row's components that one more domain should get, taken from the
/// fullest of the `domain_count` domains that hold them now.
std::vector<std::size_t> equal_share_of_each_row(const Topology& topology,
                                                 std::size_t domain_count) {
  std::vector<std::size_t> chosen;
  for (const DiagramRowContents& row : assign_rows(topology)) {
    std::map<std::size_t, std::vector<std::size_t>> by_domain;
    std::size_t count = 0;
    for (const std::size_t c : row.components()) {
      if (!is_rackable(topology.components[c])) continue;
      by_domain[topology.components[c].failure_domains.front()].push_back(c);
      ++count;
    }
    for (std::size_t moved = 0; moved < count / (domain_count + 1); ++moved) {
      auto& fullest = std::ranges::max_element(by_domain, {}, [](const auto& d) {
                        return d.second.size();
                      })->second;
      chosen.push_back(fullest.back());
      fullest.pop_back();
    }
  }
  return chosen;
}

/// Returns the domains that `component` still belongs to after it leaves its rack.
Names domains_other_than_rack(const Topology& topology, const TopologyComponent& component) {
  std::vector<std::size_t> domains = component.failure_domains;
  if (is_in_rack(topology, component)) {
    domains.erase(domains.begin());
    append(domains, topology.components[component.failure_domains[0]].failure_domains);
  }
  Names names;
  for (const std::size_t d : domains) add_unique(names, topology.components[d].declared_name());
  return names;
}

bool set_domains(EditableDocument& edit, const std::string& component, const Names& domains) {
  const std::string name = strip_domain_prefix(component);
  const KeyPath path =
      name == component ? KeyPath{"components", name, "domain"} : KeyPath{"domains", name, "in"};
  if (!split_from_name_range(edit, component)) return false;
  if (domains.empty())
    return edit.find(path) != nullptr ? edit.erase(path) : edit.set(path, "none");
  return edit.set(path, domains.size() == 1 ? yaml_scalar(domains[0], true) : yaml_list(domains));
}

/// Gives `clone` the links and incoming replication streams of `original` that it does not have.
bool copy_connections(EditableDocument& edit, const Topology& old_topology,
                      const std::string& original, const std::string& clone) {
  const Topology new_topology = parse_topology(edit);
  std::set<Names> existing_links;
  for (const TopologyComponent& c : new_topology.components)
    existing_links.insert(names_of(new_topology, c.link_end_components));
  for (const TopologyComponent& c : old_topology.components) {
    const bool is_incoming_stream =
        c.replication_target && old_topology.components[*c.replication_target].name == original;
    Names ends = names_of(old_topology, c.link_end_components);
    if (!is_incoming_stream && !contains(ends, original)) continue;
    std::ranges::replace(ends, original, clone);
    if (!is_incoming_stream &&
        (existing_links.contains(ends) || existing_links.contains({ends[1], ends[0]})))
      continue;
    const std::optional<YamlEntryLocation> location = locate_entry(edit.root(), c.name);
    if (!location) return false;
    const std::string name =
        unused_name(edit.root(), is_incoming_stream ? "stream-" + clone : join(ends, "--"));
    if (!edit.set({location->section, name},
                  to_flow_yaml(*edit.find({location->section, location->key}))) ||
        !edit.set({location->section, name, is_incoming_stream ? "to" : "between"},
                  is_incoming_stream ? clone : yaml_list(ends)))
      return false;
  }
  return true;
}

/// Returns the first unused name with the stem of `original` and a number from 2, e.g. "web-3".
std::string next_clone_name(const EditableDocument& edit, const std::string& original) {
  // In "t0-1" or "dc2-web-1", only the last number counts the peers.
  const std::size_t dash = original.find_last_not_of("0123456789");
  const bool ends_with_count =
      dash != std::string::npos && dash > 0 && original[dash] == '-' && dash + 1 < original.size();
  const std::string stem =
      ends_with_count ? original.substr(0, dash) : name_without_numbering(original);
  std::string clone;
  for (int number = 2; clone.empty() || locate_entry(edit.root(), clone); ++number)
    clone = stem + "-" + std::to_string(number);
  return clone;
}

/// Lets each entry that depends on `original` depend on either it or `clone`, through
/// `depends_on_any`. Skips an entry that has `original` in `depends_on` and already uses its single
/// `depends_on_any` key.
bool add_clone_as_alternative_dependency(EditableDocument& edit, const std::string& original,
                                         const std::string& clone) {
  const auto find_reference = [&](const YamlValue* list_path) {
    const auto is_original = [&](const YamlValue& name) {
      return name.text == original || "domain:" + name.text == original;
    };
    const std::vector<YamlValue> items = list_path == nullptr       ? std::vector<YamlValue>{}
                                         : list_path->items.empty() ? std::vector{*list_path}
                                                                    : list_path->items;
    const auto it = std::ranges::find_if(items, is_original);
    return it == items.end() ? "" : it->text;
  };
  const YamlValue root = edit.root();
  for (const auto& [section, entries] : root.entries) {
    if (section.text != "components" && section.text != "domains" && section.text != "types")
      continue;
    for (const auto& [key, entry] : entries.entries) {
      const KeyPath needs_any_path{section.text, key.text, "depends_on_any"};
      const std::string needs_reference = find_reference(entry.find("depends_on"));
      const std::string reference =
          needs_reference.empty() ? find_reference(entry.find("depends_on_any")) : needs_reference;
      const std::string clone_reference =
          reference == original ? clone : clone.substr(clone.find(':') + 1);
      if (reference.empty() ||
          (!needs_reference.empty() && entry.find("depends_on_any") != nullptr))
        continue;
      if (needs_reference.empty()
              ? !edit.append(needs_any_path, yaml_scalar(clone_reference, true))
              : !edit.set(needs_any_path, yaml_list({reference, clone_reference})) ||
                    !edit.remove_list_item({section.text, key.text, "depends_on"}, reference))
        return false;
    }
  }
  return true;
}

/// True if `name` is alone in a group, and another group has a lone member with the same stem, as
/// "db1" and "db2" of two services. "db-2" would not say which of them it copies.
bool has_lone_namesake(const Topology& topology, const std::string& name) {
  std::set<std::string> namesakes;
  for (const auto& [group, members] : members_by_group(topology)) {
    if (members.size() == 1 && name_without_numbering(members[0]) == name_without_numbering(name))
      namesakes.insert(members[0]);
  }
  return namesakes.size() > 1 && namesakes.contains(name);
}

std::string clone_component(EditableDocument& edit, const std::string& original) {
  const Topology topology = parse_topology(edit);
  std::string clone =
      next_clone_name(edit, has_lone_namesake(topology, original) ? original + "-1" : original);
  const std::map<std::string, Position> positions =
      compute_free_layout_positions(topology, edit.root());
  const Position position = positions.contains(original) ? positions.at(original) : Position{};
  YamlValue fragment = copy_components(edit, {original}, {{original, position}});
  if (!rename_key(fragment, {"components", original}, clone) ||
      !rename_key(fragment, {"layout", original}, clone))
    return {};
  EditableDocument trial = edit;
  if (paste_components(trial, std::move(fragment), {0.0, 80.0}).empty()) return {};
  for (const auto& [group, old_members] : members_by_group(topology)) {
    Names new_members = old_members;
    if (contains(old_members, original)) new_members.push_back(clone);
    if (new_members != old_members && !set_group_members(trial, group, old_members, new_members))
      return {};
  }
  if (!copy_connections(trial, topology, original, clone) ||
      !add_clone_as_alternative_dependency(trial, original, clone))
    return {};
  edit = trial;
  return clone;
}

std::map<std::string, std::string> clone_domain(EditableDocument& edit, const Topology& topology,
                                                std::size_t domain) {
  const std::vector<TopologyComponent>& components = topology.components;
  std::vector<std::size_t> contents{domain};
  for (std::size_t next = 0; next < contents.size(); ++next) {
    for (std::size_t c = 0; c < components.size(); ++c) {
      if (contains(components[c].failure_domains, contents[next]) && can_be_cloned(components[c]))
        add_unique(contents, c);
    }
  }
  EditableDocument trial = edit;
  std::map<std::size_t, std::string> clone_names;
  for (const std::size_t c : contents) {
    EditableDocument split_edit = trial;
    if (!components[c].has_network_role(NetworkRole::domain)) {
      clone_names[c] = clone_component(trial, components[c].name);
    } else if (split_from_name_range(split_edit, components[c].name)) {
      const std::string name = next_clone_name(trial, components[c].declared_name());
      const YamlValue& value = *split_edit.find({"domains", components[c].declared_name()});
      if (trial.set({"domains", name}, value.entries.empty() ? "{}" : to_flow_yaml(value)))
        clone_names[c] = name;
    }
    if (clone_names[c].empty()) return {};
  }
  for (const std::size_t c : std::span(contents).subspan(1)) {
    Names clone_domains;
    for (const std::size_t d : components[c].failure_domains) {
      clone_domains.push_back(clone_names.contains(d) ? clone_names[d]
                                                      : components[d].declared_name());
    }
    if (components[c].has_network_role(NetworkRole::domain)
            ? !trial.set({"domains", clone_names[c], "in"}, yaml_list(clone_domains))
            : !set_domains(trial, clone_names[c], clone_domains))
      return {};
  }
  if (!add_clone_as_alternative_dependency(trial, components[domain].name,
                                           "domain:" + clone_names[domain]))
    return {};
  edit = trial;
  std::map<std::string, std::string> clones;
  for (const auto& [c, name] : clone_names) {
    clones[components[c].name] =
        (components[c].has_network_role(NetworkRole::domain) ? "domain:" : "") + name;
  }
  return clones;
}

}  // namespace

bool is_rackable(const TopologyComponent& c) {
  return c.is_network_node() && !c.has_network_role(NetworkRole::client) &&
         c.candidate_hosts.empty() && c.kind != nullptr && !is_carrier_network(c);
}

ElementNames request_steps_as_written(const EditableDocument& edit, const std::string& service) {
  const YamlValue* const through = edit.find({"services", service, "through"});
  if (through == nullptr || through->kind == YamlValue::Kind::map) return {};
  ElementNames steps;
  for (const YamlValue& step :
       through->kind == YamlValue::Kind::sequence ? through->items : std::vector{*through}) {
    steps.push_back(step.kind == YamlValue::Kind::scalar ? yaml_scalar(step.text, true)
                                                         : to_flow_yaml(step));
  }
  return steps;
}

bool insert_request_step(EditableDocument& edit, const std::string& service, std::size_t index,
                         const std::string& group) {
  ElementNames steps = request_steps_as_written(edit, service);
  steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(index), yaml_scalar(group, true));
  return edit.set({"services", service, "through"}, "[" + join(steps, ", ") + "]");
}

bool add_to_request_path(EditableDocument& edit, const std::string& group,
                         const std::string& next_group) {
  const Topology topology = parse_topology(edit);
  if (topology.services.empty()) {
    const auto client = std::ranges::find_if(
        topology.components, [](const auto& c) { return c.has_network_role(NetworkRole::client); });
    const bool needs_client = client == topology.components.end();
    const std::string from = !needs_client ? client->name
                             : locate_entry(edit.root(), "users")
                                 ? unused_name(edit.root(), "users")
                                 : "users";
    if (needs_client && !add_component(edit, from, "{kind: client}", {})) return false;
    if (!add_service(edit,
                     locate_entry(edit.root(), "site") ? unused_name(edit.root(), "site") : "site",
                     from, {group}))
      return false;
  } else {
    const ElementNames steps = request_steps_as_written(edit, topology.services.front().name);
    if (steps.empty()) return true;  // the user must add the group by hand
    const auto next = std::ranges::find(steps, yaml_scalar(next_group, true));
    // The diagram has one arrow for all services that share a step, so all of them get the group.
    const bool is_first = next == steps.begin();
    for (const TopologyService& service : topology.services) {
      const ElementNames own = request_steps_as_written(edit, service.name);
      const auto anchor = std::ranges::find(own, is_first ? *next : next[-1]);
      const auto index = static_cast<std::size_t>(anchor - own.begin()) + (is_first ? 0 : 1);
      if (anchor != own.end() && !insert_request_step(edit, service.name, index, group))
        return false;
    }
  }
  return !topology.has_links() || add_missing_links(edit);
}

bool add_rack(EditableDocument& edit, const std::string& name,
              const std::vector<std::string>& members) {
  if (edit.find({"nines"}) == nullptr && !edit.set({"nines"}, "1")) return false;
  const Topology topology = parse_topology(edit);
  std::vector<Names> outer_domains;
  for (const TopologyComponent& c : topology.components) {
    if (contains(members, c.name)) outer_domains.push_back(domains_other_than_rack(topology, c));
  }
  // If all members share one zone, nest the rack in it. Otherwise each member lists its own zones.
  const bool shares_one_zone =
      !outer_domains.empty() && outer_domains[0].size() == 1 &&
      std::ranges::count(outer_domains, outer_domains[0]) == std::ssize(outer_domains);
  const std::string in_clause =
      shares_one_zone ? "in: " + yaml_scalar(outer_domains[0][0], true) + ", " : "";
  if (!edit.set({"domains", name}, "{" + in_clause + "failures: " + kDefaultRackFailures + "}"))
    return false;
  return std::ranges::all_of(topology.components, [&](const TopologyComponent& c) {
    Names domains{name};
    if (!shares_one_zone) append(domains, domains_other_than_rack(topology, c));
    return !contains(members, c.name) || set_domains(edit, c.name, domains);
  });
}

std::vector<std::string> choose_components_for_new_rack(const Topology& topology) {
  const std::vector<TopologyComponent>& components = topology.components;
  std::vector<std::size_t> unracked;
  std::set<std::size_t> racks;
  for (std::size_t c = 0; c < components.size(); ++c) {
    if (!is_rackable(components[c])) continue;
    if (is_in_rack(topology, components[c])) {
      racks.insert(components[c].failure_domains.front());
    } else if (unracked.empty() ||
               components[unracked[0]].failure_domains == components[c].failure_domains) {
      unracked.push_back(c);
    }
  }
  if (!unracked.empty()) return names_of(topology, unracked);
  std::vector<std::size_t> chosen = equal_share_of_each_row(topology, racks.size());
  if (chosen.empty()) return {};
  // A rack belongs to one site, so leave out the components of other sites.
  const Names site = domains_other_than_rack(topology, components[chosen.front()]);
  std::erase_if(chosen, [&](std::size_t c) {
    return domains_other_than_rack(topology, components[c]) != site;
  });
  return names_of(topology, chosen);
}

std::string add_ups(EditableDocument& edit) {
  const std::string name =
      locate_entry(edit.root(), "ups") ? unused_name(edit.root(), "ups") : "ups";
  const bool is_added =
      (edit.find({"nines"}) != nullptr || edit.set({"nines"}, "1")) &&
      (locate_entry(edit.root(), "mains") || edit.set({"domains", "mains"}, kDefaultMains)) &&
      edit.set({"domains", name}, kDefaultUps);
  return is_added ? "domain:" + name : "";
}

bool is_rack(const TopologyComponent& domain) {
  return domain.has_network_role(NetworkRole::domain) && domain.declared_name().starts_with("rack");
}

bool add_data_centre(EditableDocument& edit, const std::string& name,
                     const std::vector<std::string>& contents) {
  if (edit.find({"nines"}) == nullptr && !edit.set({"nines"}, "1")) return false;
  const Topology before = parse_topology(edit);
  if (!edit.set({"domains", name}, kDefaultDataCentre)) return false;
  for (const std::string& element : contents) {
    if (!move_to_domain(edit, element, name)) return false;
  }
  // A component that leaves its rack also leaves the links to "domain:rack-a". It keeps its
  // neighbours through links of its own.
  const Topology after = parse_topology(edit);
  const std::set<std::size_t> linked = after.link_endpoints();
  const auto is_cut_off = [&](const std::string& component) {
    const std::optional<ComponentOrGroupRef> ref = find_element(after, component);
    return ref && !linked.contains(ref->index);
  };
  return std::ranges::all_of(before.components, [&](const TopologyComponent& link) {
    const Names ends =
        names_of(before, {link.link_end_components.begin(), link.link_end_components.end()});
    return std::ranges::none_of(ends, is_cut_off) || add_link(edit, ends.front(), ends.back());
  });
}

std::vector<std::string> choose_contents_for_new_data_centre(const Topology& topology) {
  std::vector<std::size_t> homeless;
  std::map<std::size_t, std::vector<std::size_t>> racks_by_site;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& element = topology.components[c];
    if (!is_rack(element) && (!is_rackable(element) || is_in_rack(topology, element))) continue;
    if (element.failure_domains.empty()) {
      homeless.push_back(c);
      continue;
    }
    std::vector<std::size_t>& racks = racks_by_site[element.failure_domains.front()];
    if (is_rack(element)) racks.push_back(c);
  }
  if (!homeless.empty() || racks_by_site.empty()) return names_of(topology, homeless);
  std::vector<std::size_t> racks =
      std::ranges::max_element(racks_by_site, {}, [](const auto& site) {
        return site.second.size();
      })->second;
  racks.erase(racks.begin(), racks.end() - std::ssize(racks) / 2);
  return names_of(topology,
                  racks.empty() ? equal_share_of_each_row(topology, racks_by_site.size()) : racks);
}

bool move_to_domain(EditableDocument& edit, const std::string& component,
                    const std::string& domain) {
  const Topology topology = parse_topology(edit);
  const auto it = std::ranges::find(topology.components, component, &TopologyComponent::name);
  if (it == topology.components.end()) return false;
  Names domains;
  if (!domain.empty()) domains.push_back(domain);
  for (std::size_t i = 1; i < it->failure_domains.size(); ++i)
    add_unique(domains, topology.components[it->failure_domains[i]].declared_name());
  return (domains.empty() && it->failure_domains.empty()) || set_domains(edit, component, domains);
}

bool move_to_group(EditableDocument& edit, const std::string& component, const std::string& group) {
  const Topology topology = parse_topology(edit);
  const std::vector<DiagramRowContents> rows = assign_rows(topology);
  std::string old_group;
  for (const DiagramRowContents& row : rows) {
    for (const DiagramRowContents::MemberSection& section : row.member_sections) {
      if (row.group && contains(names_of(topology, section.components), component))
        old_group = topology.groups[section.nested_group.value_or(*row.group)].declared_name();
    }
  }
  for (const auto& [name, old_members] : members_by_group(topology)) {
    Names new_members = old_members;
    if (name == old_group && name != group) std::erase(new_members, component);
    if (name == group) add_unique(new_members, component);
    if (new_members == old_members) continue;
    const bool becomes_redundant = old_members.size() == 1;
    if (!set_group_members(edit, name, old_members, new_members) ||
        (becomes_redundant && !add_default_failover_settings(edit, name)))
      return false;
  }
  return true;
}

std::map<std::string, std::string> clone_with_contents(EditableDocument& edit,
                                                       const std::string& original) {
  if (original == strip_domain_prefix(original)) {
    const std::string clone = clone_component(edit, original);
    if (clone.empty()) return {};
    return {{original, clone}};
  }
  const Topology topology = parse_topology(edit);
  const auto domain = std::ranges::find(topology.components, original, &TopologyComponent::name);
  if (domain == topology.components.end()) return {};
  return clone_domain(edit, topology,
                      static_cast<std::size_t>(domain - topology.components.begin()));
}

std::string clone_element(EditableDocument& edit, const std::string& original) {
  return clone_with_contents(edit, original)[original];
}

}  // namespace nines
