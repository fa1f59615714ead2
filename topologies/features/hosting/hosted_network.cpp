#include "topologies/features/hosting/hosted_network.hpp"

#include <algorithm>
#include <cstdint>
#include <set>
#include <vector>

#include "engine/base/lists.hpp"

namespace nines {

std::vector<AnyOfDependency> dependencies_across_network(const TopologyComponent& host,
                                                         const std::set<std::size_t>& linked) {
  std::vector<AnyOfDependency> clauses = host.dependencies;
  std::erase_if(clauses, [&](const AnyOfDependency& clause) {
    return std::ranges::none_of(clause, [&](ComponentOrGroupRef ref) {
      return ref.is_group || linked.contains(ref.index);
    });
  });
  std::ranges::sort(clauses);
  return clauses;
}

void inherit_network_dependencies_of_hosts(Topology& topology) {
  if (!topology.has_links()) return;
  const std::set<std::size_t> linked = topology.link_endpoints();
  // Repeat, because a host can itself be hosted.
  for (bool has_changed = true; has_changed;) {
    has_changed = false;
    for (TopologyComponent& guest : topology.components) {
      if (guest.candidate_hosts.empty()) continue;
      const TopologyComponent& host =
          topology.components[guest.candidate_hosts[guest.initial_host_index]];
      for (const AnyOfDependency& clause : dependencies_across_network(host, linked)) {
        if (contains(guest.dependencies, clause)) continue;
        guest.dependencies.push_back(clause);
        has_changed = true;
      }
    }
  }
}

void check_links_of_hosts(const Topology& topology, Diagnostics& diagnostics) {
  if (!topology.has_links()) return;
  const std::set<std::size_t> linked = topology.link_endpoints();
  std::set<std::uint32_t> reported;  // source offsets, so that a name range is reported once
  const auto report = [&](SourceSpan span, Message message, DiagnosticKind kind = {}) {
    if (reported.insert(span.begin).second) diagnostics.add_error(kind, span, std::move(message));
  };
  for (const TopologyComponent& component : topology.components) {
    for (const std::size_t end : component.link_end_components) {
      const TopologyComponent& guest = topology.components[end];
      if (guest.candidate_hosts.empty()) continue;
      report(component.span,
             Message("'{}' cannot have a link: link its hosts, whose links it uses", guest.name));
    }
    if (component.candidate_hosts.empty() || component.index_in_name_range > 0) continue;
    diagnostics.add_ineffective_key_error(component.spec->forwards,
                                          Message("'{}' has no link", component.name));
    const HostingSpec& runs_on = *component.spec->runs_on;
    if (component.scheduler_group &&
        topology.groups[*component.scheduler_group].spec.dynamic_quorum) {
      report(runs_on.scheduler.value_span,
             "a 'scheduler' with 'dynamic_quorum' is not supported in a topology with links; use a "
             "fixed quorum");
    }
    const TopologyComponent& first = topology.components[component.candidate_hosts.front()];
    for (const std::size_t h : component.candidate_hosts) {
      const TopologyComponent& host = topology.components[h];
      if (!linked.contains(h)) {
        report(host.span,
               Message("'{}' has no link, but '{}' may run on it; every host needs a link",
                       host.name, component.name),
               DiagnosticKind::missing_link);
      }
      if (runs_on.moves.is(true) &&
          dependencies_across_network(host, linked) != dependencies_across_network(first, linked)) {
        report(runs_on.hosts.value_span,
               Message("the hosts '{}' and '{}' depend on different components across the "
                       "network; give all hosts the same dependencies",
                       first.name, host.name));
      }
    }
  }
}

}  // namespace nines
