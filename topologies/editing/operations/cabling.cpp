#include "topologies/editing/operations/cabling.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "engine/base/lists.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/reference_edits.hpp"
#include "topologies/features/services/parts_in_use.hpp"
#include "topologies/layout/connections.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

using Neighbours = std::map<std::size_t, ComponentIndices>;

bool is_server_or_storage(const TopologyComponent& component) {
  return component.has_network_role(NetworkRole::end_point) ||
         component.has_network_role(NetworkRole::storage);
}

/// Returns the machines of `entry` that need a link. Power sources and disks need none, and other
/// storage only if it serves requests or there is a switch to attach it to.
class LinkedMachines {
 public:
  LinkedMachines(const Topology& topology, bool includes_storage) : topology_(topology) {
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      const TopologyComponent& component = topology.components[c];
      if (component.has_network_role(NetworkRole::domain)) {
        for (const AnyOfDependency& clause : component.dependencies) {
          for (const ComponentOrGroupRef source : clause)
            append(exempt_, topology.leaf_components(source));
        }
      } else if (component.has_network_role(NetworkRole::storage)
                     ? !includes_storage || component.kind->schema.name == "volume"
                     : component.has_network_role(NetworkRole::forwarder)) {
        exempt_.push_back(c);
      }
    }
    for (const TopologyService& service : topology.services) {
      for (const std::size_t g : service.groups()) {
        for (const std::size_t c : machines_of(topology, {true, g})) std::erase(exempt_, c);
      }
    }
  }

  ComponentIndices of(ComponentOrGroupRef entry) const {
    ComponentIndices machines = machines_of(topology_, entry);
    std::erase_if(machines, [&](std::size_t c) { return contains(exempt_, c); });
    return machines;
  }

 private:
  const Topology& topology_;
  ComponentIndices exempt_;
};

/// Links both ends of each flow. The requests of a client arrive at `entry`, if it is not empty.
bool link_directly(EditableDocument& edit, const Topology& topology,
                   const ComponentIndices& entry) {
  const LinkedMachines machines(topology, false);
  std::set<std::pair<ComponentIndices, ComponentIndices>> done;
  for (const TrafficFlow& flow : list_traffic_flows(topology)) {
    ComponentIndices from = machines.of(flow.from);
    const ComponentIndices to = machines.of(flow.to);
    if (!entry.empty() && from.size() == 1 &&
        topology.components[from.front()].has_network_role(NetworkRole::client))
      from = entry;
    if (done.emplace(from, to).second &&
        !add_links(edit, names_of(topology, from), names_of(topology, to)))
      return false;
  }
  return true;
}

/// Returns the one layer in the rack of `server`, or else the only layer; null if there is a
/// choice.
const ComponentIndices* evident_layer(const Topology& topology, std::size_t server,
                                      const std::vector<ComponentIndices>& layers) {
  const ComponentIndices& domains = topology.components[server].failure_domains;
  const auto is_in_same_rack = [&](const ComponentIndices& layer) {
    return !domains.empty() && std::ranges::all_of(layer, [&](std::size_t device) {
      return contains(topology.components[device].failure_domains, domains.front());
    });
  };
  if (std::ranges::count_if(layers, is_in_same_rack) == 1)
    return &*std::ranges::find_if(layers, is_in_same_rack);
  return layers.size() == 1 ? &layers.front() : nullptr;
}

/// Returns each service with each group of devices that its requests cannot avoid, by name.
std::set<std::pair<std::string, std::string>> find_needed_device_groups(const Topology& topology) {
  std::set<std::pair<std::string, std::string>> needed;
  const LinkGraph links(topology);
  for (const TopologyGroup& group : topology.groups) {
    if (links.is_empty() || !is_device_group(topology, group)) continue;
    const auto needs_group = [&](const TrafficFlow& flow) {
      return links.must_cross(flow, group.component_members());
    };
    for (const TopologyService& service : topology.services) {
      if (std::ranges::any_of(list_request_flows(service), needs_group))
        needed.emplace(service.name, group.declared_name());
    }
  }
  return needed;
}

/// Removes the plain links from `a` to `b`. One with settings, such as failure modes, gets
/// `new_end` in place of its end in `a`; without a `new_end` it stays.
bool detach_links(EditableDocument& edit, const ElementNames& a, const ElementNames& b,
                  const std::string& new_end) {
  const Topology topology = parse_topology(edit);
  ElementNames plain;
  for (const TopologyComponent& link : topology.components) {
    ElementNames ends = names_of(topology, link.link_end_components);
    if (ends.size() != 2) continue;
    if (!contains(a, ends[0]) || !contains(b, ends[1])) std::swap(ends[0], ends[1]);
    if (!contains(a, ends[0]) || !contains(b, ends[1])) continue;
    const std::optional<YamlEntryLocation> at = locate_entry(edit.root(), link.name);
    if (!at) return false;
    if (edit.find({at->section, at->key})->entries.size() == 1) {
      plain.push_back(link.name);
    } else if (!new_end.empty() &&
               !(split_from_name_range(edit, link.name) &&
                 edit.set({"links", link.name, "between"}, yaml_list({new_end, ends[1]})))) {
      return false;
    }
  }
  return plain.empty() || remove_elements(edit, plain);
}

/// Links the members of a VRRP pair if no switch carries their advertisements.
bool link_pairs_without_switch(EditableDocument& edit) {
  const Topology topology = parse_topology(edit);
  Neighbours neighbours = neighbours_by_component(topology);
  const auto is_switch = [&](std::size_t c) {
    return topology.components[c].kind != nullptr &&
           topology.components[c].kind->schema.name == "switch";
  };
  return std::ranges::all_of(topology.groups, [&](const TopologyGroup& group) {
    if (group.policy == nullptr || group.members.empty() ||
        !group.spec.detects_by(DetectionMethod::vrrp))
      return true;
    const ComponentIndices machines =
        machines_of(topology, *find_element(topology, group.declared_name()));
    if (machines.empty()) return true;
    const ComponentIndices& around = neighbours[machines.front()];
    const ElementNames members = names_of(topology, machines);
    return around.empty() || std::ranges::any_of(around, is_switch) ||
           add_links(edit, members, members);
  });
}

}  // namespace

std::vector<ComponentIndices> find_device_layers(const Topology& topology) {
  std::vector<ComponentIndices> layers;
  Neighbours neighbours = neighbours_by_component(topology);
  for (const TopologyGroup& group : topology.groups) {
    if (!is_device_group(topology, group) || !neighbours.contains(group.members[0].index)) continue;
    layers.push_back(group.component_members());
    for (const std::size_t member : layers.back()) neighbours.erase(member);
  }
  std::map<std::pair<const ComponentKind*, std::set<std::size_t>>, std::size_t> layer_by_likeness;
  for (const auto& [c, around] : neighbours) {
    const TopologyComponent& device = topology.components[c];
    if (!device.has_network_role(NetworkRole::forwarder)) continue;
    std::set<std::size_t> others;  // two peers may be linked to each other
    for (const std::size_t other : around) {
      if (topology.components[other].kind != device.kind) others.insert(other);
    }
    const auto [entry, is_new] =
        layer_by_likeness.try_emplace({device.kind, others}, layers.size());
    if (is_new) layers.emplace_back();
    layers[entry->second].push_back(c);
  }
  return layers;
}

ComponentIndices find_servers_with_traffic(const Topology& topology) {
  const LinkedMachines machines(topology, true);
  std::set<ComponentOrGroupRef> entries;
  for (const TrafficFlow& flow : list_traffic_flows(topology)) entries.insert({flow.from, flow.to});
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (!topology.components[c].candidate_hosts.empty()) entries.insert({false, c});
  }
  std::set<std::size_t> servers;
  for (const ComponentOrGroupRef entry : entries) {
    for (const std::size_t c : machines.of(entry)) {
      if (is_server_or_storage(topology.components[c])) servers.insert(c);
    }
  }
  return {servers.begin(), servers.end()};
}

bool add_missing_links(EditableDocument& edit) {
  const Topology topology = parse_topology(edit);
  const std::vector<ComponentIndices> layers = find_device_layers(topology);
  if (layers.empty()) return link_directly(edit, topology, {});
  Neighbours neighbours = neighbours_by_component(topology);
  std::vector<ComponentIndices> with_servers = layers;
  std::erase_if(with_servers, [&](const ComponentIndices& layer) {
    return std::ranges::none_of(neighbours[layer.front()], [&](std::size_t c) {
      return is_server_or_storage(topology.components[c]);
    });
  });
  const auto is_carrier = [&](const ComponentIndices& layer) {
    return is_carrier_network(topology.components[layer.front()]);
  };
  if (with_servers.empty() && layers.size() == 1) with_servers = layers;
  for (const TopologyService& service : topology.services) {
    const std::size_t client = service.client_component;
    if (layers.size() == 1 && client < topology.components.size() && neighbours[client].empty() &&
        !add_links(edit, {topology.components[client].name}, names_of(topology, layers.front())))
      return false;
  }
  if (with_servers.size() == 1 && is_carrier(with_servers.front()))
    return link_directly(edit, topology, with_servers.front());
  std::erase_if(with_servers, is_carrier);
  for (const std::size_t server : find_servers_with_traffic(topology)) {
    const ComponentIndices* const layer = evident_layer(topology, server, with_servers);
    if (neighbours[server].empty() && layer != nullptr &&
        !add_links(edit, names_of(topology, *layer), {topology.components[server].name}))
      return false;
  }
  return link_pairs_without_switch(edit);
}

bool put_devices_between(EditableDocument& edit, const ElementNames& devices,
                         const ElementNames& before, const ElementNames& after) {
  if (!parse_topology(edit).has_links() && !add_missing_links(edit)) return false;
  const Topology topology = parse_topology(edit);
  const auto all_are = [&](const ElementNames& names, const auto& predicate) {
    return std::ranges::all_of(components_of(topology, names),
                               [&](std::size_t c) { return predicate(topology.components[c]); });
  };
  const bool joins_servers =
      all_are(after, is_server_or_storage) && !all_are(devices, is_carrier_network);
  return detach_links(edit, before, after, devices.front()) &&
         (!joins_servers || detach_links(edit, after, after, {})) &&
         add_links(edit, before, devices) && add_links(edit, devices, after) &&
         link_pairs_without_switch(edit);
}

bool put_devices_beside(EditableDocument& edit, const ElementNames& devices,
                        const ElementNames& peers) {
  const Topology topology = parse_topology(edit);
  Neighbours neighbours = neighbours_by_component(topology);
  const ComponentIndices layer = components_of(topology, peers);
  ElementNames all = peers;
  append(all, devices);
  const TopologyGroup* const group = group_containing(topology, layer.front());
  return add_links(edit, devices, names_of(topology, neighbours[layer.front()])) &&
         (group == nullptr ? pair_devices(edit, all)
                           : move_to_group(edit, devices.front(), group->declared_name()));
}

bool pair_devices(EditableDocument& edit, const ElementNames& devices) {
  const Topology topology = parse_topology(edit);
  for (const std::size_t c : components_of(topology, devices)) {
    const TopologyComponent& device = topology.components[c];
    // Stacked or bonded switches all forward at once.
    if (!topology.has_links() || !device.has_network_role(NetworkRole::forwarder) ||
        device.kind->schema.name == "switch" || group_containing(topology, c) != nullptr)
      return true;
  }
  return add_group(edit, name_for_group_of(edit.root(), devices.front()), "active_standby",
                   devices) &&
         link_pairs_without_switch(edit) && depend_on_device_groups(edit, {});
}

bool depend_on_device_groups(EditableDocument& edit, const Topology& before) {
  const Topology topology = parse_topology(edit);
  const std::set<std::pair<std::string, std::string>> needed = find_needed_device_groups(topology);
  for (const auto& need : find_needed_device_groups(before)) {
    const KeyPath path{"services", need.first, "depends_on"};
    if (!needed.contains(need) && edit.find(path) != nullptr &&
        contains_name(*edit.find(path), need.second) && !edit.remove_list_item(path, need.second))
      return false;
  }
  const std::set<ComponentOrGroupRef> used = topology.depended_on_components_and_groups();
  return std::ranges::all_of(needed, [&](const auto& need) {
    const ComponentOrGroupRef group = *find_element(topology, need.second);
    const auto depends_on_it = [&](const TopologyService& service) {
      return contains(service.dependencies, AnyOfDependency{group});
    };
    const TopologyService& service =
        *std::ranges::find(topology.services, need.first, &TopologyService::name);
    const bool is_modelled_elsewhere =
        used.contains(group) && std::ranges::none_of(topology.services, depends_on_it);
    return is_modelled_elsewhere || depends_on_it(service) ||
           contains(service.groups(), group.index) ||
           edit.append({"services", need.first, "depends_on"}, yaml_scalar(need.second, true));
  });
}

}  // namespace nines
