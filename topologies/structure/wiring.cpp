#include "topologies/structure/wiring.hpp"

#include <string>

#include <fmt/format.h>

#include "models/policies/policy_keys.hpp"

namespace nines {

std::string text_of(const std::vector<std::size_t>& components) {
  return fmt::format("{}", fmt::join(components, ","));
}

std::string text_of(const std::vector<Clause>& clauses) {
  std::string text;
  for (const Clause& clause : clauses) {
    for (const Ref ref : clause) text += fmt::format("{}{} ", ref.group ? 'g' : 'c', ref.index);
    text += ";";
  }
  return text;
}

namespace {

/// Those that something names alone.
std::vector<bool> named_alone(const Topology& topology) {
  std::vector<bool> named(topology.components.size(), false);
  const auto mark = [&](const std::vector<Clause>& clauses) {
    for (const Clause& clause : clauses) {
      for (const Ref ref : clause) {
        if (!ref.group) named[ref.index] = true;
      }
    }
  };
  for (const TopologyComponent& component : topology.components) {
    mark(component.needs);
    for (const std::size_t host : component.hosts) named[host] = true;
    if (component.feeds) named[*component.feeds] = true;
    if (component.fed_from) named[*component.fed_from] = true;
    if (component.is(Part::client) || component.is(Part::domain)) {
      named[static_cast<std::size_t>(&component - topology.components.data())] = true;
    }
  }
  for (const TopologyGroup& group : topology.groups) {
    mark(group.needs);
    if (group.witness) named[*group.witness] = true;
  }
  for (const TopologyService& service : topology.services) mark(service.needs);
  return named;
}

std::vector<std::size_t> roles_of(const Topology& topology) {
  const std::size_t n = topology.components.size();
  std::vector<std::string> memberships(n);
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    const bool mixed = group.shard && group.shard->mixed;
    if (mixed && group.shard->number > 0) continue;  // they are one
    const std::vector<Ref>& members = mixed ? group.shard->mixed->members : group.members;
    const std::vector<int> votes = votes_of(group.settings, members.size());
    const std::vector<int>& counts = group.structure.counts;
    if (group.witness) memberships[*group.witness] += fmt::format(" w{}", g);
    for (std::size_t m = 0; m < members.size(); ++m) {
      const Ref ref = members[m];
      if (!ref.group) memberships[ref.index] += fmt::format(" g{}x{}", g, votes[m]);
      if (!counts.empty() && counts[m] == 0) memberships[ref.index] += " not counted";
    }
  }
  const std::vector<bool> named = named_alone(topology);
  std::map<std::string, std::size_t> numbers;
  std::vector<std::size_t> roles;
  for (std::size_t c = 0; c < n; ++c) {
    const TopologyComponent& component = topology.components[c];
    std::string modes;  // a strike takes down those that have its mode
    for (const Entry& mode : component.failures()) modes += mode.name.name + ",";
    const std::string role =
        named[c] ? fmt::format("{}", c)
                 : fmt::format("{} {} d{} n{} h{} {}{} {}", static_cast<int>(component.kind->part),
                               component.settings->truth("forwards"), text_of(component.domains),
                               text_of(component.needs), text_of(component.hosts),
                               component.first_host, memberships[c], modes);
    roles.push_back(numbers.emplace(role, numbers.size()).first->second);
  }
  return roles;
}

std::set<std::size_t> failing_on_demand(const Topology& topology) {
  std::set<std::size_t> members;
  for (const TopologyGroup& group : topology.groups) {
    if (group.settings.number_or("fails_on_demand", 0.0) == 0.0) continue;
    for (const std::size_t c : group.components()) members.insert(c);
  }
  return members;
}

}  // namespace

Wiring::Wiring(const Topology& topology)
    : networked(topology.networked()),
      links_of(topology.components.size()),
      members_of(topology.members_by_domain()),
      roles(roles_of(topology)),
      fail_on_demand(failing_on_demand(topology)) {
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    for (const std::size_t end : component.between) links_of[end].push_back(c);
    if (component.is(Part::link) || component.forwards) carriers.push_back(c);
  }
}

}  // namespace nines
