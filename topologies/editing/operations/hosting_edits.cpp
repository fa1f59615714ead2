#include "topologies/editing/operations/hosting_edits.hpp"

#include <algorithm>
#include <map>

#include "engine/base/lists.hpp"
#include "topologies/document/parts.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/default_settings.hpp"
#include "topologies/features/replication/storage.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

constexpr const char* kDataLossMode = "data-loss";

/// Returns the `runs_on` of a guest that can already move among `hosts`, or else the default.
std::string hosting_yaml(const EditableDocument& edit, const Topology& topology,
                         const ElementNames& hosts) {
  if (hosts.size() == 1) return kDefaultSingleHost;
  for (const TopologyComponent& guest : topology.components) {
    const ElementNames own_hosts = names_of(topology, guest.candidate_hosts);
    if (!std::ranges::is_permutation(own_hosts, hosts) || !guest.spec->runs_on->moves.is(true) ||
        guest.spec->runs_on->has_placement_rules())
      continue;
    const std::optional<YamlEntryLocation> at = locate_entry(edit.root(), guest.name);
    if (const YamlValue* const written =
            at ? edit.find({at->section, at->key, "runs_on"}) : nullptr)
      return to_flow_yaml(*written);
  }
  return kDefaultHostCluster;
}

/// Removes what only a physical server has, other than its links.
bool make_virtual(EditableDocument& edit, const TopologyComponent& server) {
  const auto path = [&](const char* key) { return KeyPath{"components", server.name, key}; };
  if (edit.find(path("domain")) != nullptr && !edit.erase(path("domain"))) return false;
  const std::vector<FailureSpec>& modes = server.failure_modes();
  const auto is_hardware = [](const FailureSpec& mode) {
    return mode.name.name == "hardware" && !mode.destroys_data.is(true);
  };
  if (std::ranges::none_of(modes, is_hardware)) return true;
  const KeyPath hardware{"components", server.name, "failures", "hardware"};
  const YamlValue* const part = edit.find(path("part"));
  const bool has_server_part = part != nullptr && part->text == typical_part_of_kind("node")->name;
  if (edit.find(path("type")) != nullptr || (part != nullptr && !has_server_part))
    return modes.size() == 1 || edit.set(hardware, "none");
  if (!erase_value_and_citation(edit, hardware)) return false;
  if (modes.size() == 1) return edit.set(path("part"), "virtual-machine");
  return !has_server_part || edit.erase(path("part"));
}

/// Gives what holds the data of `group` a failure that destroys it, unless there is one.
bool let_data_be_lost(EditableDocument& edit, const std::string& group) {
  const Topology topology = parse_topology(edit);
  const std::optional<ComponentOrGroupRef> ref = find_element(topology, group);
  if (!ref || can_be_erased(topology, *ref)) return true;
  ElementNames holders;
  for (const std::size_t c : with_storage(topology, *ref)) {
    if (!topology.components[c].storage) add_unique(holders, topology.components[c].name);
  }
  return edit_entries_of(edit, holders, [&](const KeyPath& entry) {
    return edit.set({entry[0], entry[1], "failures", kDataLossMode}, kDefaultDataLoss);
  });
}

bool keeps_replicas(const TopologyGroup* group) {
  return group != nullptr && group->policy != nullptr && group->policy->uses_replication_streams;
}

/// Returns the groups that a backup of `source` covers. A server or storage that is in no such
/// group becomes one, as a primary without replicas. Returns none on failure.
ElementNames groups_to_back_up(EditableDocument& edit, const std::string& source) {
  const Topology topology = parse_topology(edit);
  const std::optional<ComponentOrGroupRef> ref = find_element(topology, source);
  if (!ref) return {};
  const TopologyGroup* const own =
      ref->is_group ? &topology.groups[ref->index] : group_containing(topology, ref->index);
  if (own != nullptr) {
    const std::string& name = own->declared_name();
    if (own->policy != nullptr && own->policy->stores_data) return {name};
    const bool is_converted = own->members.size() == 1 &&
                              edit.set({"groups", name, "policy"}, "primary_replica") &&
                              edit.set({"groups", name, "replication"}, "{}");
    return is_converted ? ElementNames{name} : ElementNames{};
  }
  ElementNames groups, servers;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (topology.components[c].storage != ref) continue;
    servers.push_back(topology.components[c].name);
    const TopologyGroup* const group = group_containing(topology, c);
    if (group != nullptr && group->policy != nullptr && group->policy->stores_data)
      add_unique(groups, group->declared_name());
  }
  if (!groups.empty() || servers.empty()) return groups;
  const std::string name = unused_name(edit.root(), source + "-data");
  const bool is_added =
      edit.set({"groups", name}, "{policy: primary_replica, members: " + yaml_list({source}) +
                                     ", replication: {}}") &&
      keep_data_on(edit, servers, name);
  return is_added ? ElementNames{name} : ElementNames{};
}

}  // namespace

bool is_host(const Topology& topology, std::size_t component) {
  const TopologyComponent& node = topology.components[component];
  return node.has_network_role(NetworkRole::end_point) &&
         (name_without_numbering(node.name) == "host" ||
          std::ranges::any_of(topology.components, [&](const TopologyComponent& guest) {
            return contains(guest.candidate_hosts, component);
          }));
}

std::vector<std::size_t> cluster_of(const Topology& topology, std::size_t host) {
  std::vector<std::size_t> cluster{host};
  for (const TopologyComponent& guest : topology.components) {
    if (guest.candidate_hosts.size() < 2 || !contains(guest.candidate_hosts, host)) continue;
    for (const std::size_t other : guest.candidate_hosts) add_unique(cluster, other);
    return cluster;
  }
  const TopologyComponent& first = topology.components[host];
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& other = topology.components[c];
    const auto moves_to_it = [c](const TopologyComponent& guest) {
      return guest.candidate_hosts.size() > 1 && contains(guest.candidate_hosts, c);
    };
    if (other.kind == first.kind && other.candidate_hosts.empty() &&
        name_without_numbering(other.name) == name_without_numbering(first.name) &&
        group_containing(topology, c) == nullptr &&
        std::ranges::none_of(topology.components, moves_to_it))
      add_unique(cluster, c);
  }
  return cluster;
}

bool run_on_hosts(EditableDocument& edit, const ElementNames& guests, const ElementNames& hosts) {
  const Topology topology = parse_topology(edit);
  const std::vector<std::size_t> machines = components_of(topology, guests);
  ElementNames links;
  for (const TopologyComponent& link : topology.components) {
    if (std::ranges::find_first_of(link.link_end_components, machines) !=
        link.link_end_components.end())
      links.push_back(link.name);
  }
  if (!links.empty() && !remove_elements(edit, links)) return false;
  const std::string hosting = hosting_yaml(edit, topology, hosts);
  std::vector<std::size_t> in_file_order = components_of(topology, hosts);
  std::ranges::sort(in_file_order);
  for (const std::size_t c : machines) {
    const TopologyComponent& guest = topology.components[c];
    const KeyPath path{"components", guest.name, "runs_on"};
    if (!split_from_name_range(edit, guest.name) ||
        (guest.candidate_hosts.empty() && !make_virtual(edit, guest)))
      return false;
    if (!std::ranges::is_permutation(guest.candidate_hosts, in_file_order) &&
        !(edit.set(path, hosting) && edit.set({path[0], path[1], path[2], "hosts"},
                                              yaml_list(names_of(topology, in_file_order)))))
      return false;
    if (hosts.size() > 1 &&
        !edit.set({path[0], path[1], path[2], "first_host"}, yaml_scalar(hosts.front(), true)))
      return false;
  }
  return machines.size() == 1 || spread_over_hosts(edit, guests);
}

std::vector<std::size_t> other_hosts_for(const Topology& topology, const TopologyComponent& guest) {
  const std::string stem =
      name_without_numbering(topology.components[guest.candidate_hosts.front()].name);
  std::vector<std::size_t> hosts;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (name_without_numbering(topology.components[c].name) == stem && is_host(topology, c) &&
        !contains(guest.candidate_hosts, c))
      hosts.push_back(c);
  }
  return hosts;
}

bool restart_guests_elsewhere(EditableDocument& edit, const std::string& host) {
  const Topology topology = parse_topology(edit);
  bool is_changed = false;
  for (const TopologyComponent& guest : topology.components) {
    if (names_of(topology, guest.candidate_hosts) != ElementNames{host} ||
        guest.spec->runs_on->moves.is(false) || other_hosts_for(topology, guest).empty())
      continue;
    ElementNames hosts{host};
    append(hosts, names_of(topology, other_hosts_for(topology, guest)));
    const auto path_of = [&](const char* key) {
      return KeyPath{"components", guest.name, "runs_on", key};
    };
    if (!split_from_name_range(edit, guest.name) || !edit.set(path_of("hosts"), yaml_list(hosts)) ||
        (!guest.is_fleet() && !edit.set(path_of("first_host"), yaml_scalar(host, true))) ||
        (!guest.spec->runs_on->evicted_after.is_explicit() &&
         !set_round_estimate(edit, path_of("evicted_after"), "2min")))
      return false;
    is_changed = true;
  }
  return is_changed;
}

bool make_physical(EditableDocument& edit, const TopologyComponent& guest) {
  const YamlValue* const entry = edit.find({"components", guest.name});
  if (entry == nullptr || !guest.has_network_role(NetworkRole::end_point) || guest.is_fleet() ||
      entry->find("type") != nullptr || find_node(*entry, {"failures", "hardware"}) != nullptr)
    return true;
  const YamlValue* const part = entry->find("part");
  return (part != nullptr && part->text != "virtual-machine") ||
         edit.set({"components", guest.name, "part"},
                  typical_part_of_kind(guest.kind->schema.name)->name);
}

bool spread_over_hosts(EditableDocument& edit, const ElementNames& guests) {
  const Topology topology = parse_topology(edit);
  const std::vector<std::size_t> moved = components_of(topology, guests);
  std::map<std::size_t, int> guest_counts;
  std::map<std::pair<const TopologyGroup*, std::size_t>, int> member_counts;
  const auto count_on = [&](std::size_t guest, std::size_t host) {
    ++guest_counts[host];
    ++member_counts[{group_containing(topology, guest), host}];
  };
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& guest = topology.components[c];
    if (!guest.candidate_hosts.empty() && !contains(moved, c))
      count_on(c, guest.candidate_hosts[guest.initial_host_index]);
  }
  return std::ranges::all_of(moved, [&](std::size_t c) {
    const TopologyComponent& guest = topology.components[c];
    if (guest.candidate_hosts.size() < 2) return true;
    const std::size_t host = std::ranges::min(guest.candidate_hosts, {}, [&](std::size_t h) {
      return std::pair(member_counts[{group_containing(topology, c), h}], guest_counts[h]);
    });
    count_on(c, host);
    return split_from_name_range(edit, guest.name) &&
           edit.set({"components", guest.name, "runs_on", "first_host"},
                    yaml_scalar(topology.components[host].name, true));
  });
}

bool keep_data_on(EditableDocument& edit, const ElementNames& servers, const std::string& storage) {
  const Topology topology = parse_topology(edit);
  const std::vector<std::size_t> machines = components_of(topology, servers);
  const auto set_storage = [&](const KeyPath& entry) {
    return edit.set({entry[0], entry[1], "data_on"}, yaml_scalar(storage, true)) &&
           erase_value_and_citation(edit, {entry[0], entry[1], "failures", kDataLossMode});
  };
  return edit_entries_of(edit, names_of(topology, machines), set_storage) &&
         std::ranges::all_of(machines, [&](std::size_t c) {
           const TopologyGroup* const group = group_containing(topology, c);
           return !keeps_replicas(group) || let_data_be_lost(edit, group->declared_name());
         });
}

bool mirror_storage(EditableDocument& edit, const std::string& storage, const std::string& mirror) {
  const Topology topology = parse_topology(edit);
  const std::optional<ComponentOrGroupRef> ref = find_element(topology, storage);
  ElementNames servers;
  for (const TopologyComponent& component : topology.components) {
    if (ref && component.storage == ref) servers.push_back(component.name);
  }
  if (servers.empty() || ref->is_group || group_containing(topology, ref->index) != nullptr)
    return true;
  const std::string pair = unused_name(edit.root(), name_without_numbering(storage) + "-pair");
  return edit.set({"groups", pair},
                  "{policy: primary_replica, members: " + yaml_list({storage, mirror}) + ", " +
                      kDefaultMirrorSettings + "}") &&
         set_detection_method(edit, pair, "heartbeat") && keep_data_on(edit, servers, pair);
}

bool back_up_to(EditableDocument& edit, const std::string& source, const std::string& keeper) {
  const ElementNames groups = groups_to_back_up(edit, source);
  return !groups.empty() && std::ranges::all_of(groups, [&](const std::string& group) {
    KeyPath path{"groups", group, "backup"};
    if (edit.find(path) != nullptr) path = {"groups", group, "backups", keeper};
    if (!split_from_name_range(edit, group) || edit.find(path) != nullptr ||
        !edit.set(path, kDefaultBackup))
      return false;
    path.emplace_back("by");
    return edit.set(path, yaml_scalar(keeper, true)) && let_data_be_lost(edit, group);
  });
}

}  // namespace nines
