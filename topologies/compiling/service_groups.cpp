#include "topologies/compiling/service_groups.hpp"
#include "engine/base/lists.hpp"

#include <set>

namespace nines {
namespace {

/// Returns the groups on the paths of `service`, and the groups that it depends on transitively.
std::vector<std::size_t> groups_used_by(const Topology& topology, const TopologyService& service,
                                        const std::set<std::size_t>& skips_storage_of) {
  std::vector<ComponentOrGroupRef> pending;
  const auto add = [&](const std::vector<AnyOfDependency>& clauses) {
    for (const AnyOfDependency& clause : clauses)
      pending.insert(pending.end(), clause.begin(), clause.end());
  };
  for (const std::size_t g : service.groups()) pending.push_back({true, g});
  add(service.dependencies);
  std::set<ComponentOrGroupRef> visited;
  while (!pending.empty()) {
    const ComponentOrGroupRef ref = pending.back();
    pending.pop_back();
    if (!visited.insert(ref).second) continue;
    if (ref.is_group) {
      const TopologyGroup& group = topology.groups[ref.index];
      pending.insert(pending.end(), group.members.begin(), group.members.end());
      add(group.dependencies);
      add(group.check_dependencies);
      if (group.shard && group.shard->index + 1 < group.shard->shard_count)
        pending.push_back({true, ref.index + 1});
    } else {
      const TopologyComponent& component = topology.components[ref.index];
      for (const std::size_t host : component.candidate_hosts) pending.push_back({false, host});
      add(component.dependencies);
      if (component.storage && skips_storage_of.contains(ref.index)) {
        const auto storage = std::find(pending.rbegin(), pending.rend(), *component.storage);
        if (storage != pending.rend()) pending.erase(std::next(storage).base());
      }
    }
  }
  std::vector<std::size_t> groups;
  for (const ComponentOrGroupRef ref : visited) {
    if (ref.is_group) groups.push_back(ref.index);
  }
  return groups;
}

}  // namespace

void record_groups_used_by_services(const Topology& topology, System& system) {
  auto movable = std::make_shared<std::vector<const CompiledComponent*>>();
  for (const CompiledComponent& component : system.components) {
    if (!component.placed_on_host_signals.empty() || component.is_provisioned != kNone<SignalId>)
      movable->push_back(&component);
  }
  const bool any_group_has_measures =
      std::ranges::any_of(system.groups, &CompiledGroup::has_measures);
  std::set<std::size_t> replicas;
  for (const TopologyGroup& group : topology.groups) {
    if (!group.policy->stores_data) continue;
    for (const std::size_t member : group.component_members()) replicas.insert(member);
  }
  auto config = topology.services.begin();
  for (CompiledService& service : system.services) {
    service.hosted_or_scaled_components = movable;
    if (service.parent_service_index) continue;
    if (any_group_has_measures) service.group_indices = groups_used_by(topology, *config, {});
    const auto is_array = [&](std::size_t g) { return topology.groups[g].policy->is_disk_array; };
    // A database answers for its own losses, even on an array that holds other data too.
    const std::vector<std::size_t> direct = std::ranges::any_of(service.group_indices, is_array)
                                                ? groups_used_by(topology, *config, replicas)
                                                : service.group_indices;
    std::erase_if(service.group_indices, [&](auto g) {
      return system.groups[g].only_stores_copies || (is_array(g) && !contains(direct, g));
    });
    for (const std::size_t g : service.group_indices) {
      const auto& measures = system.groups[g].replication_measures;
      if (measures && measures->unrecoverable_losses != kNone<MeasureId>)
        service.permanent_losses.push_back(measures->unrecoverable_losses);
    }
    ++config;
  }
}

}  // namespace nines
