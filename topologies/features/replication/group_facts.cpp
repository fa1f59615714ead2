#include "topologies/features/replication/group_facts.hpp"

#include <algorithm>
#include <map>

#include "topologies/features/replication/data_loss.hpp"
#include "topologies/features/replication/storage.hpp"

namespace nines {
namespace {

/// Returns the sum of the members' capacities, or nullopt if a member has no `capacity`.
std::optional<double> total_capacity_per_s(const Topology& topology, const TopologyGroup& group) {
  double sum = 0.0;
  for (const ComponentOrGroupRef member : group.members) {
    if (member.is_group || !topology.components[member.index].spec->capacity_per_s) {
      return std::nullopt;
    }
    sum += *topology.components[member.index].spec->capacity_per_s;
  }
  return sum;
}

/// True if one of `dependencies` must be reached over the network. Storage without a link is
/// directly attached.
bool needs_network_route(const Topology& topology, const std::set<std::size_t>& linked,
                         const std::vector<AnyOfDependency>& dependencies) {
  const auto is_remote = [&](std::size_t c) {
    const TopologyComponent& component = topology.components[c];
    return component.is_network_node() &&
           (!component.has_network_role(NetworkRole::storage) || linked.contains(c));
  };
  return !linked.empty() && std::ranges::any_of(dependencies, [&](const AnyOfDependency& clause) {
    return std::ranges::any_of(clause, [&](ComponentOrGroupRef ref) {
      return std::ranges::any_of(with_storage(topology, ref), is_remote);
    });
  });
}

std::vector<ServiceTrafficFacts::DownstreamGroup> queue_consumers(
    const Topology& topology, const RequestPath::QueueStep& queue) {
  std::vector<ServiceTrafficFacts::DownstreamGroup> groups;
  for (const RequestStep& step : queue.downstream_steps) {
    const bool is_alternative = step.kind == RequestStep::Kind::any && step.groups.size() > 1;
    for (const std::size_t g : step.groups) {
      const TopologyGroup& group = topology.groups[g];
      groups.push_back({group.name, total_capacity_per_s(topology, group), is_alternative});
    }
  }
  return groups;
}

void add_traffic_facts(const Topology& topology, std::vector<GroupFacts>& group_facts) {
  for (const TopologyService& service : topology.services) {
    for (const RequestPath& path : service.paths) {
      for (const WrittenDependency& written : written_dependencies(topology, service, path))
        group_facts[written.group].gets_writes_as_dependency = true;
      for (const std::size_t g : path.groups()) {
        ServiceTrafficFacts traffic{service.name, service.span, &service.spec.profile,
                                    path.requests_per_s, path.request_class != RequestClass::reads};
        traffic.has_surges_or_growth =
            !service.spec.surges.empty() || service.spec.growth.value_or(0.0) > 0;
        traffic.arrives_without_queue = std::ranges::any_of(
            path.steps,
            [&](const RequestStep& step) { return std::ranges::count(step.groups, g) > 0; });
        if (path.queue && path.queue->group == g)
          traffic.queue_consumers = queue_consumers(topology, *path.queue);
        group_facts[g].traffic.push_back(std::move(traffic));
      }
    }
  }
}

}  // namespace

std::vector<GroupFacts> collect_group_facts(const Topology& topology) {
  std::map<std::size_t, const TopologyComponent*> stream_to;
  for (const TopologyComponent& stream : topology.components) {
    if (stream.replication_target) stream_to.emplace(*stream.replication_target, &stream);
  }
  const std::set<std::size_t> linked = topology.link_endpoints();
  const auto member_facts_of = [&](std::size_t c) {
    const TopologyComponent& component = topology.components[c];
    MemberFacts fact{component.name, component.kind, component.spec.get()};
    fact.has_network_dependency = needs_network_route(topology, linked, component.dependencies);
    fact.can_lose_data = can_be_erased(topology, {false, c});
    const auto stream = stream_to.find(c);
    if (stream == stream_to.end()) return fact;
    fact.stream = stream->second->spec.get();
    fact.is_cascading_replica = stream->second->replication_source.has_value();
    return fact;
  };
  std::map<std::pair<const Policy*, std::size_t>, const TopologyGroup*> first_group_of;
  std::vector<GroupFacts> group_facts(topology.groups.size());
  const bool networked = topology.has_links();
  for (std::size_t g = 0; g < group_facts.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    GroupFacts& facts = group_facts[g];
    facts.name = group.name;
    facts.location = group.span;
    facts.spec = &group.spec;
    facts.pool_layout = group.pool_layout;
    facts.is_networked = networked;
    facts.has_network_dependency = needs_network_route(topology, linked, group.dependencies);
    facts.has_dedicated_heartbeat_links = !group.heartbeat_switches.empty();
    if (group.quorum_witness) facts.witness = member_facts_of(*group.quorum_witness);
    for (const ComponentOrGroupRef member : group.members) {
      if (member.is_group) {
        facts.members.push_back({topology.groups[member.index].name});
        group_facts[member.index].parent_groups.push_back(group.name);
        continue;
      }
      facts.members.push_back(member_facts_of(member.index));
      if (group.policy->stores_data) {
        const StorageByComponent presumed = presumed_storage(topology, group, member.index);
        if (presumed.contains(member.index))
          facts.members.back().presumed_storage = topology.name_of(presumed.at(member.index));
      }
      const auto [first, is_new] = first_group_of.try_emplace({group.policy, member.index}, &group);
      if (!is_new) facts.members.back().earlier_group_with_same_policy = first->second->name;
    }
  }
  add_traffic_facts(topology, group_facts);
  return group_facts;
}

}  // namespace nines
