#include "topologies/features/replication/storage.hpp"

#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "models/policies/quorum.hpp"

namespace nines {
namespace {

constexpr int kMaxLevelsOfHosts = 4;

bool can_keep_data(const Topology& topology, ComponentOrGroupRef ref) {
  if (!ref.is_group) {
    const TopologyComponent& component = topology.components[ref.index];
    return (component.has_network_role(NetworkRole::storage) ||
            component.has_network_role(NetworkRole::end_point)) &&
           !component.spec->loses_data_in_a_move();
  }
  const TopologyGroup& group = topology.groups[ref.index];
  if (!group.policy->stores_data) return storage_behind(topology, group).has_value();
  return !group.policy->buffers_writes && !group.shard;
}

/// True if `c` is in a group that could not start again after losing its data, for want of a
/// `recovery` time. Such a group declares its data as indestructible among its assumptions.
bool lacks_recovery(const Topology& topology, std::size_t c) {
  return std::ranges::any_of(topology.groups, [&](const TopologyGroup& group) {
    return (elects_leader(group.spec) || group.spec.dynamic_quorum) && !group.spec.recovery &&
           contains(group.members, ComponentOrGroupRef{false, c});
  });
}

/// `depth` limits the levels of hosts, whose cycles are reported later.
std::vector<std::size_t> domains_around_hosts(const Topology& topology, std::size_t c, int depth);

std::vector<std::size_t> with_domains(const Topology& topology, std::size_t c, int depth) {
  std::vector<std::size_t> found{c};
  append(found, domains_around_hosts(topology, c, depth));
  for (std::size_t i = 0; i < found.size(); ++i) {
    for (const std::size_t domain : topology.components[found[i]].failure_domains)
      add_unique(found, domain);
  }
  return found;
}

std::vector<std::size_t> domains_around_hosts(const Topology& topology, std::size_t c, int depth) {
  const TopologyComponent& guest = topology.components[c];
  if (guest.candidate_hosts.empty() || guest.storage || depth == 0) return {};
  std::vector<std::size_t> common =
      with_domains(topology, guest.candidate_hosts[guest.initial_host_index], depth - 1);
  std::erase_if(common, [&](std::size_t d) {
    const TopologyComponent& domain = topology.components[d];
    return !domain.has_network_role(NetworkRole::domain) ||
           std::ranges::none_of(domain.failure_modes(),
                                [](const FailureSpec& m) { return m.destroys_data.is(true); });
  });
  for (const std::size_t host : guest.candidate_hosts) {
    if (common.empty() || !*guest.spec->runs_on->moves) break;
    const std::vector<std::size_t> own = with_domains(topology, host, depth - 1);
    std::erase_if(common, [&](std::size_t d) { return !contains(own, d); });
  }
  if (!common.empty() && lacks_recovery(topology, c)) common.clear();
  return common;
}

/// False for other things that have data, such as a configuration store.
bool is_made_for_storage(const Topology& topology, ComponentOrGroupRef ref) {
  const auto is_storage = [&](std::size_t c) {
    return topology.components[c].has_network_role(NetworkRole::storage);
  };
  if (!ref.is_group) return is_storage(ref.index);
  const TopologyGroup& group = topology.groups[ref.index];
  return group.policy->is_disk_array || std::ranges::all_of(group.component_members(), is_storage);
}

bool acknowledges_early(const TopologyGroup& group) {
  if (!group.spec.replication) return false;
  const ReplicationSpec& replication = *group.spec.replication;
  return replication.has_lag() || replication.has_disk_lag() ||
         (group.members.size() > 1 && replication.stream.mode &&
          !replication.stream.is_synchronous());
}

StorageByComponent follow_storage(const Topology& topology, std::size_t c,
                                  std::vector<AnyOfDependency> needs,
                                  std::set<std::size_t>& visited) {
  const TopologyComponent& component = topology.components[c];
  if (!visited.insert(c).second || !can_keep_data(topology, {false, c})) return {};
  const auto below = [&](ComponentOrGroupRef ref) {
    return ref.is_group ? StorageByComponent() : follow_storage(topology, ref.index, {}, visited);
  };
  if (component.spec->data_on.is_stated())
    return component.storage ? below(*component.storage) : StorageByComponent();
  needs.insert(needs.begin(), component.dependencies.begin(), component.dependencies.end());
  if (!component.candidate_hosts.empty())
    append(needs, topology.components[component.candidate_hosts.front()].dependencies);
  for (const AnyOfDependency& need : needs) {
    if (need.size() != 1 || !can_keep_data(topology, need[0]) ||
        !is_made_for_storage(topology, need[0]) || contains(with_storage(topology, need[0]), c))
      continue;
    StorageByComponent found = below(need[0]);
    if (found.empty() && !can_be_erased(topology, need[0])) continue;
    found.emplace(c, need[0]);
    return found;
  }
  return {};
}

}  // namespace

void add_storage_dependencies(Topology& topology, NameResolver& names) {
  for (TopologyComponent& component : topology.components) {
    if (!component.spec->data_on) continue;
    component.storage =
        names.resolve_dependency(*component.spec->data_on, component.index_in_name_range == 0);
    if (component.storage) add_unique(component.dependencies, AnyOfDependency{*component.storage});
  }
}

void resolve_storage(Topology& topology, Diagnostics& diagnostics) {
  for (TopologyComponent& component : topology.components) {
    std::optional<ComponentOrGroupRef>& storage = component.storage;
    if (!storage) continue;
    if (can_keep_data(topology, *storage)) {
      if (storage->is_group && !topology.groups[storage->index].policy->stores_data)
        storage = storage_behind(topology, topology.groups[storage->index]);
      continue;
    }
    storage.reset();
    if (component.index_in_name_range > 0) continue;
    diagnostics.add_error(
        component.spec->data_on->span,
        Message(
            "'{}' cannot keep the data of other components; expected storage, a volume, a "
            "node that keeps its data when it moves, or an unsharded raid, pool, primary_replica, "
            "multi_primary or quorum group",
            component.spec->data_on->name));
  }
}

std::optional<ComponentOrGroupRef> storage_behind(const Topology& topology,
                                                  const TopologyGroup& group) {
  std::set<std::optional<ComponentOrGroupRef>> all;
  for (const ComponentOrGroupRef member : group.members)
    all.insert(member.is_group ? std::nullopt : topology.components[member.index].storage);
  return all.size() == 1 ? *all.begin() : std::nullopt;
}

bool is_only_needed_for_data(const Topology& topology, const TopologyComponent& component,
                             const AnyOfDependency& dependency) {
  const ComponentSpec& spec = *component.spec;
  return spec.data_on && dependency.size() == 1 &&
         topology.name_of(dependency[0]) == spec.data_on->name &&
         std::ranges::count(spec.dependencies.depends_on, spec.data_on->name, &LocatedName::name) ==
             0;
}

std::vector<std::size_t> with_storage(const Topology& topology, ComponentOrGroupRef holder) {
  std::vector<std::size_t> found;
  std::set<ComponentOrGroupRef> visited;  // cycles are reported later
  for (std::vector pending{holder}; !pending.empty();) {
    const ComponentOrGroupRef ref = pending.back();
    pending.pop_back();
    if (!visited.insert(ref).second) continue;
    if (ref.is_group) {
      append(pending, topology.groups[ref.index].members);
      continue;
    }
    found.push_back(ref.index);
    if (const auto& storage = topology.components[ref.index].storage) pending.push_back(*storage);
  }
  return found;
}

std::vector<std::size_t> with_enclosing_domains(const Topology& topology, std::size_t component) {
  return with_domains(topology, component, kMaxLevelsOfHosts);
}

std::vector<std::size_t> domains_that_erase_guest(const Topology& topology, std::size_t guest) {
  return domains_around_hosts(topology, guest, kMaxLevelsOfHosts);
}

bool can_be_erased(const Topology& topology, ComponentOrGroupRef holder) {
  const auto destroys_data = [&](std::size_t c) {
    const TopologyComponent& component = topology.components[c];
    return component.spec->loses_data_in_a_move() ||
           std::ranges::any_of(component.failure_modes(), [](const FailureSpec& mode) {
             return mode.destroys_data.is(true) && !mode.strike;
           });
  };
  return std::ranges::any_of(with_storage(topology, holder), [&](std::size_t c) {
    return std::ranges::any_of(with_enclosing_domains(topology, c), destroys_data);
  });
}

std::vector<std::size_t> holders_of(const TopologyGroup& group) {
  if (!group.policy->stores_data) return {};
  std::vector<std::size_t> holders = group.component_members();
  for (const std::optional<ComponentOrGroupRef>& keeper : group.backup_keepers) {
    if (keeper && !keeper->is_group) add_unique(holders, keeper->index);
  }
  return holders;
}

StorageByComponent presumed_storage(const Topology& topology, const TopologyGroup& group,
                                    std::size_t holder) {
  const bool is_member =
      !group.dependencies.empty() && contains(group.members, ComponentOrGroupRef{false, holder});
  std::set<std::size_t> visited;
  return follow_storage(topology, holder,
                        is_member ? group.dependencies : std::vector<AnyOfDependency>{}, visited);
}

void check_storage_keeps_all_writes(const Topology& topology, Diagnostics& diagnostics) {
  std::set<std::size_t> reported;
  for (const TopologyGroup& group : topology.groups) {
    if (!group.policy->stores_data) continue;
    for (const ComponentOrGroupRef member : group.members) {
      for (const std::size_t c : with_storage(topology, member)) {
        const std::optional<ComponentOrGroupRef>& storage = topology.components[c].storage;
        if (!storage || !storage->is_group ||
            !acknowledges_early(topology.groups[storage->index]) ||
            !reported.insert(storage->index).second)
          continue;
        diagnostics.add_error(
            topology.components[c].spec->data_on.value_span,
            Message("'{}' can lose its latest writes, which nines cannot pass on to the replicas "
                    "of '{}'; make the first synchronous, or the second an active_standby group",
                    topology.name_of(*storage), group.declared_name()));
      }
    }
  }
}

}  // namespace nines
