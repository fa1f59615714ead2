#include "topologies/structure/wiring.hpp"

#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "topologies/structure/symmetry_classes.hpp"

namespace nines {

std::string signature_of(const std::vector<std::size_t>& components) {
  return fmt::format("{}", fmt::join(components, ","));
}

std::string signature_of(const std::vector<AnyOfDependency>& clauses) {
  std::string text;
  for (const AnyOfDependency& clause : clauses) {
    for (const ComponentOrGroupRef ref : clause)
      text += fmt::format("{}{} ", ref.is_group ? 'g' : 'c', ref.index);
    text += ";";
  }
  return text;
}

namespace {

std::set<std::size_t> find_members_failing_on_demand(const Topology& topology) {
  std::set<std::size_t> members;
  for (const TopologyGroup& group : topology.groups) {
    if (group.spec.fails_on_demand.value_or(0.0) == 0.0) continue;
    for (const std::size_t c : group.component_members()) members.insert(c);
  }
  return members;
}

}  // namespace

TopologyStructureIndex::TopologyStructureIndex(const Topology& topology)
    : has_links(topology.has_links()),
      links_by_component(topology.components.size()),
      members_by_domain(topology.members_by_domain()),
      symmetry_class_by_component(compute_symmetry_classes(topology, CompareDomains::yes)),
      components_failing_on_demand(find_members_failing_on_demand(topology)),
      host_list_by_component(topology.components.size()) {
  std::map<std::vector<std::size_t>, std::size_t> index_by_host_list;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    for (const std::size_t end : component.link_end_components)
      links_by_component[end].push_back(c);
    if (component.has_network_role(NetworkRole::link) || component.forwards_traffic)
      links_and_forwarders.push_back(c);
    if (component.candidate_hosts.empty()) continue;
    const std::vector<std::size_t> hosts =
        component.spec->runs_on->moves.is(true)
            ? component.candidate_hosts
            : std::vector{component.candidate_hosts[component.initial_host_index]};
    const auto [entry, is_new] = index_by_host_list.try_emplace(hosts, host_lists.size());
    if (is_new) host_lists.push_back(hosts);
    host_list_by_component[c] = entry->second;
  }
}

}  // namespace nines
