#include "topologies/layout/connections.hpp"

#include <set>
#include <tuple>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

/// The first member of the group in which a component is a copy.
std::optional<std::size_t> primary_of(const Topology& topology, std::size_t copy) {
  for (const TopologyGroup& group : topology.groups) {
    if (!contains(group.members, Ref{false, copy})) continue;
    const Ref first = group.members.front();
    if (!first.group && first.index != copy) return first.index;
  }
  return std::nullopt;
}

}  // namespace

std::vector<Connection> connections_of(const Topology& topology) {
  const std::vector<TopologyComponent>& all = topology.components;
  std::vector<Connection> found;
  const auto add = [&](Connection::Kind kind, const std::string& name, std::size_t from,
                       std::size_t to) {
    if (from != to && all[from].in_graph() && all[to].in_graph())
      found.push_back({kind, name, from, to});
  };
  std::set<std::size_t> fed;
  for (const TopologyComponent& c : all) {
    if (c.between.size() == 2) add(Connection::Kind::link, c.name, c.between[0], c.between[1]);
    if (!c.feeds) continue;
    fed.insert(*c.feeds);
    if (const auto from = c.fed_from ? c.fed_from : primary_of(topology, *c.feeds))
      add(Connection::Kind::stream, c.name, *from, *c.feeds);
  }
  for (const TopologyGroup& group : topology.groups) {
    const Policy* const policy = group.policy;
    if (policy == nullptr || !policy->has_roles || !policy->fed_by_streams) continue;
    if (group.members.empty() || group.members.front().group) continue;
    for (const std::size_t copy : group.components()) {
      if (fed.contains(copy)) continue;
      add(Connection::Kind::stream, implied_stream(group.name, all[copy].name),
          group.members[0].index, copy);
    }
  }
  for (std::size_t c = 0; c < all.size(); ++c) {
    for (const Clause& clause : all[c].needs) {
      for (const Ref ref : clause) {
        if (!ref.group) add(Connection::Kind::needs, "needs:" + all[c].name, c, ref.index);
      }
    }
  }
  return found;
}

std::vector<Hop> hops_of(const Topology& topology) {
  std::vector<Hop> hops;
  std::set<std::tuple<Ref, std::size_t>> known;
  for (std::size_t s = 0; s < topology.services.size(); ++s) {
    const TopologyService& service = topology.services[s];
    if (service.from >= topology.components.size()) continue;  // of a draft
    for (const TopologyPath& path : service.paths) {
      std::vector<Ref> before{{false, service.from}};
      const auto reach = [&](std::size_t group) {
        for (const Ref from : before) {
          if (known.emplace(from, group).second) hops.push_back({s, from, group});
        }
      };
      std::vector<TopologyStep> steps = path.steps;
      if (path.queue) append(steps, path.queue->behind);
      for (std::size_t i = 0; i < steps.size(); ++i) {
        if (path.cache && path.cache->steps_before == i) reach(path.cache->group);
        for (const std::size_t group : steps[i].groups) reach(group);
        before.clear();
        for (const std::size_t group : steps[i].groups) before.push_back({true, group});
      }
    }
  }
  return hops;
}

std::vector<Connection> chains_of(const Topology& topology) {
  std::vector<Connection> found;
  std::set<std::pair<std::size_t, std::size_t>> known;
  for (const Hop& hop : hops_of(topology)) {
    const std::string name = "service:" + topology.services[hop.service].name;
    const std::vector<std::size_t> targets = topology.leaves_of({true, hop.to});
    for (const std::size_t from : topology.leaves_of(hop.from)) {
      for (const std::size_t to : targets) {
        if (from != to && known.emplace(from, to).second)
          found.push_back({Connection::Kind::chain, name, from, to});
      }
    }
  }
  return found;
}

}  // namespace nines
