#include "topologies/features/services/link_groups.hpp"

#include <algorithm>
#include <vector>

namespace nines {
namespace {

/// True if every link of `group` ends at component `end`.
bool is_end_of_all_links(const Topology& topology, const TopologyGroup& group, std::size_t end) {
  return std::ranges::all_of(group.members, [&](ComponentOrGroupRef link) {
    return std::ranges::count(topology.components[link.index].link_end_components, end) > 0;
  });
}

/// True if the links of `group` have an end in common, or if the ends of a link are invalid.
bool links_share_an_end(const Topology& topology, const TopologyGroup& group) {
  const auto ends_of = [&](ComponentOrGroupRef link) -> const std::vector<std::size_t>& {
    return topology.components[link.index].link_end_components;
  };
  return std::ranges::any_of(group.members, [&](auto link) { return ends_of(link).empty(); }) ||
         std::ranges::any_of(ends_of(group.members.front()), [&](std::size_t c) {
           return is_end_of_all_links(topology, group, c);
         });
}

/// True if a request path or another group would send requests to the members of `group`.
bool is_sent_requests(const Topology& topology, std::size_t group) {
  const auto has_it_on_a_path = [&](const TopologyService& service) {
    return std::ranges::count(service.groups(), group) > 0;
  };
  const auto has_it_as_a_member = [&](const TopologyGroup& outer) {
    return std::ranges::count(outer.members, ComponentOrGroupRef{true, group}) > 0;
  };
  return std::ranges::any_of(topology.services, has_it_on_a_path) ||
         std::ranges::any_of(topology.groups, has_it_as_a_member);
}

}  // namespace

bool is_link_group(const Topology& topology, const TopologyGroup& group) {
  return !group.members.empty() && std::ranges::all_of(group.members, [&](ComponentOrGroupRef m) {
    return !m.is_group && topology.components[m.index].has_network_role(NetworkRole::link);
  });
}

void add_far_end_dependencies(Topology& topology) {
  for (const TopologyGroup& group : topology.groups) {
    if (!is_link_group(topology, group) || !links_share_an_end(topology, group)) continue;
    for (const ComponentOrGroupRef member : group.members) {
      TopologyComponent& link = topology.components[member.index];
      for (const std::size_t end : link.link_end_components) {
        if (is_end_of_all_links(topology, group, end) ||
            topology.components[end].has_network_role(NetworkRole::client)) {
          continue;
        }
        link.dependencies.push_back({ComponentOrGroupRef{false, end}});
      }
    }
  }
}

void check_link_group(const Topology& topology, std::size_t group_index, Diagnostics& diagnostics) {
  const TopologyGroup& group = topology.groups[group_index];
  if (!is_link_group(topology, group)) return;
  const GroupSpec& spec = group.spec;
  if (group.policy->schema.name != "active_standby") {
    return diagnostics.add_error(
        spec.policy.value_span,
        Message("the members of group '{}' are links, so its policy must be active_standby; "
                "links that are in no group are all active",
                group.name));
  }
  if (!links_share_an_end(topology, group)) {
    diagnostics.add_error(
        spec.members.value_span,
        Message("the links of group '{}' have no end in common; list the uplinks of one device",
                group.name));
  }
  if (is_sent_requests(topology, group_index)) {
    diagnostics.add_error(
        group.span, Message("the links of group '{}' serve no requests; name the group only in the "
                            "'depends_on' of a service or device",
                            group.name));
  }
  if (spec.detection && group.policy->has_peer_traffic(spec)) {
    diagnostics.add_error(
        spec.detection.value_span,
        Message("the links of group '{}' cannot send heartbeats to each other", group.name),
        write_hint("perfect"));
  }
}

}  // namespace nines
