#include "topologies/layout/connections.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

/// Returns the groups that name a group under `calls`, by the name of the called group.
std::map<std::string, std::vector<ComponentOrGroupRef>> declared_callers(const Topology& topology) {
  std::map<std::string, std::vector<ComponentOrGroupRef>> callers;
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    if (group.shard && group.shard->index > 0) continue;
    for (const LocatedName& called : group.spec.calls) callers[called.name].push_back({true, g});
  }
  return callers;
}

}  // namespace

std::vector<DrawnRelation> list_dependencies(const Topology& topology) {
  using Kind = DrawnRelation::Kind;
  std::vector<DrawnRelation> all;
  const auto add = [&](Kind kind, ComponentOrGroupRef from,
                       const std::vector<ComponentOrGroupRef>& targets) {
    for (const ComponentOrGroupRef to : targets) all.push_back({kind, from, to});
  };
  const auto add_clauses = [&](ComponentOrGroupRef from,
                               const std::vector<AnyOfDependency>& clauses) {
    for (const AnyOfDependency& clause : clauses)
      add(clause.size() == 1 ? Kind::needs : Kind::needs_one_of, from, clause);
  };
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    if (component.has_network_role(NetworkRole::link)) continue;  // its line shows its ends
    // A standby that rides through the loss of a peer only runs on a reserve in its absence.
    const auto is_peer = [&](const TopologyGroup& group) {
      return contains(group.members, ComponentOrGroupRef{false, c}) &&
             contains(group.members, component.dependencies[0][0]);
    };
    if (component.dependencies.size() == 1 && component.dependencies[0].size() == 1 &&
        component.spec->dependencies.reserve && std::ranges::any_of(topology.groups, is_peer)) {
      add(Kind::bridges, {false, c}, component.dependencies[0]);
    } else {
      std::vector<AnyOfDependency> needs = component.dependencies;
      if (component.storage) {
        all.push_back({Kind::data, {false, c}, *component.storage});
        std::erase(needs, AnyOfDependency{*component.storage});
      }
      add_clauses({false, c}, needs);
    }
    for (std::size_t d = 1; d < component.failure_domains.size(); ++d)
      all.push_back({Kind::fails_with, {false, c}, {false, component.failure_domains[d]}});
  }
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    for (std::size_t m = 0; m < std::min(group.fencing_levels.size(), group.members.size()); ++m) {
      for (const auto& level : group.fencing_levels[m])
        add(Kind::fenced_by, group.members[m], level);
    }
    if (group.shard && group.shard->index > 0) continue;
    add_clauses({true, g}, group.dependencies);
    add(Kind::failover_needs, {true, g}, group.failover_dependencies);
    for (const AnyOfDependency& clause : group.check_dependencies)
      add(Kind::check_needs, {true, g}, clause);
    if (group.quorum_witness)
      all.push_back({Kind::witness, {true, g}, {false, *group.quorum_witness}});
    if (group.session_store_group)
      all.push_back({Kind::sessions, {true, g}, {true, *group.session_store_group}});
    for (const std::optional<ComponentOrGroupRef>& keeper : group.backup_keepers) {
      if (keeper) all.push_back({Kind::backup, {true, g}, *keeper});
    }
  }
  for (const TopologyService& service : topology.services) {
    std::vector<AnyOfDependency> needs = service.dependencies;
    // The cables already show that requests need these devices.
    std::erase_if(needs, [&](const AnyOfDependency& clause) {
      return clause.size() == 1 && clause[0].is_group && topology.has_links() &&
             is_device_group(topology, topology.groups[clause[0].index]);
    });
    if (service.client_component < topology.components.size())
      add_clauses({false, service.client_component}, needs);
  }
  return all;
}

bool is_device_group(const Topology& topology, const TopologyGroup& group) {
  return !group.members.empty() && std::ranges::all_of(group.members, [&](ComponentOrGroupRef m) {
    return !m.is_group && topology.components[m.index].has_network_role(NetworkRole::forwarder);
  });
}

bool has_hosts_on_network(const Topology& topology) {
  return topology.has_links() && std::ranges::any_of(topology.components, [](const auto& c) {
           return !c.candidate_hosts.empty();
         });
}

std::map<std::size_t, std::vector<std::size_t>> neighbours_by_component(const Topology& topology) {
  std::map<std::size_t, std::vector<std::size_t>> neighbours;
  for (const TopologyComponent& link : topology.components) {
    if (link.link_end_components.size() != 2) continue;
    neighbours[link.link_end_components[0]].push_back(link.link_end_components[1]);
    neighbours[link.link_end_components[1]].push_back(link.link_end_components[0]);
  }
  return neighbours;
}

std::vector<DiagramConnection> list_connections(const Topology& topology) {
  const std::vector<TopologyComponent>& components = topology.components;
  std::vector<DiagramConnection> connections;
  const auto add = [&](DiagramConnection::Kind kind, const std::string& name, std::size_t from,
                       std::size_t to) {
    if (from != to && components[from].is_network_node() && components[to].is_network_node())
      connections.push_back({kind, name, from, to});
  };
  for (const TopologyComponent& c : components) {
    if (c.link_end_components.size() == 2) {
      add(DiagramConnection::Kind::link, c.name, c.link_end_components[0],
          c.link_end_components[1]);
    }
  }
  for (const DrawnRelation& relation : list_dependencies(topology)) {
    for (const std::size_t from : topology.leaf_components(relation.from)) {
      for (const std::size_t to : topology.leaf_components(relation.to)) {
        add(DiagramConnection::Kind::dependency, "needs:" + topology.name_of(relation.from), from,
            to);
      }
    }
  }
  return connections;
}

std::vector<RequestHop> list_request_hops(const Topology& topology, std::size_t max_between_steps) {
  std::vector<RequestHop> hops;
  const auto callers = declared_callers(topology);
  std::set<std::tuple<ComponentOrGroupRef, std::size_t>> seen;
  for (std::size_t s = 0; s < topology.services.size(); ++s) {
    const TopologyService& service = topology.services[s];
    // The client may be missing in a topology that is still being edited.
    if (service.client_component >= topology.components.size()) continue;
    for (const RequestPath& path : service.paths) {
      std::vector<ComponentOrGroupRef> previous{{false, service.client_component}};
      const auto add_hops_to = [&](std::size_t group, std::size_t max_sources = SIZE_MAX) {
        const auto declared = callers.find(topology.groups[group].declared_name());
        std::vector<ComponentOrGroupRef> sources;
        if (declared != callers.end()) sources = declared->second;
        if (sources.empty() || (!previous.empty() && !previous.front().is_group))
          append(sources, first_n(previous, max_sources));
        for (const ComponentOrGroupRef from : sources) {
          if (seen.emplace(from, group).second) hops.push_back({s, from, group});
        }
      };
      std::vector<RequestStep> steps = path.steps;
      if (path.queue) append(steps, path.queue->downstream_steps);
      for (std::size_t i = 0; i < steps.size(); ++i) {
        if (path.cache && path.cache->steps_before_cache == i) add_hops_to(path.cache->group);
        const std::vector<std::size_t>& groups = steps[i].groups;
        const bool is_thinned = previous.size() * groups.size() > max_between_steps;
        for (const std::size_t group : groups)
          add_hops_to(group, is_thinned && group != groups.front() ? 1 : SIZE_MAX);
        previous.clear();
        for (const std::size_t group : steps[i].groups) previous.push_back({true, group});
      }
    }
  }
  return hops;
}

std::vector<DiagramConnection> list_request_connections(const Topology& topology) {
  std::vector<DiagramConnection> connections;
  std::set<std::pair<std::size_t, std::size_t>> seen;
  for (const RequestHop& hop : list_request_hops(topology, kMaxDrawnHopsBetweenSteps)) {
    const std::string name = "service:" + topology.services[hop.service].name;
    const std::vector<std::size_t> targets = topology.leaf_components({true, hop.to_group});
    for (const std::size_t from : topology.leaf_components(hop.from)) {
      for (const std::size_t to : targets) {
        if (from != to && seen.emplace(from, to).second)
          connections.push_back({DiagramConnection::Kind::request, name, from, to});
      }
    }
  }
  return connections;
}

}  // namespace nines
