#include "topologies/compiling/service_parts.hpp"

#include <set>

namespace nines {
namespace {

/// Returns the groups on the paths of a service, and those that it needs at any depth.
std::vector<std::size_t> groups_used_by(const Topology& topology, const TopologyService& service) {
  std::vector<Ref> open;
  const auto add = [&](const std::vector<Clause>& clauses) {
    for (const Clause& clause : clauses) open.insert(open.end(), clause.begin(), clause.end());
  };
  for (const std::size_t g : service.groups()) open.push_back({true, g});
  add(service.needs);
  std::set<Ref> seen;
  while (!open.empty()) {
    const Ref ref = open.back();
    open.pop_back();
    if (!seen.insert(ref).second) continue;
    if (ref.group) {
      const TopologyGroup& group = topology.groups[ref.index];
      open.insert(open.end(), group.members.begin(), group.members.end());
      add(group.needs);
      if (group.shard && group.shard->number + 1 < group.shard->of)
        open.push_back({true, ref.index + 1});
    } else {
      const TopologyComponent& component = topology.components[ref.index];
      for (const std::size_t host : component.hosts) open.push_back({false, host});
      add(component.needs);
    }
  }
  std::vector<std::size_t> groups;
  for (const Ref ref : seen) {
    if (ref.group) groups.push_back(ref.index);
  }
  return groups;
}

}  // namespace

void describe_services(const Topology& topology, System& system) {
  auto movable = std::make_shared<std::vector<const CompiledComponent*>>();
  for (const CompiledComponent& component : system.components) {
    if (!component.placed_on.empty() || component.there != kNone<SignalId>)
      movable->push_back(&component);
  }
  const bool any_is_measured = std::ranges::any_of(system.groups, &CompiledGroup::tells);
  auto written = topology.services.begin();
  for (CompiledService& service : system.services) {
    service.movable = movable;
    if (service.part_of) continue;
    if (any_is_measured) service.groups = groups_used_by(topology, *written);
    ++written;
  }
}

}  // namespace nines
