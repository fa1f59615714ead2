// Resolves the hosts of components (`runs_on`), and assigns the host of each at the start of a run.
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/document/host_clusters.hpp"
#include "topologies/language/diagnostic.hpp"
#include "topologies/reading/hosted_network.hpp"
#include "topologies/reading/initial_placement.hpp"
#include "topologies/reading/loader.hpp"

namespace nines {

std::vector<std::size_t> TopologyBuilder::find_hosts(const std::vector<LocatedName>& names) {
  const std::string key = join(names, "\n", &LocatedName::name);
  if (const auto known = hosts_by_names_.find(key); known != hosts_by_names_.end())
    return known->second;
  std::vector<std::size_t> hosts;
  std::set<std::size_t> added;
  bool are_all_found = true;
  for (const LocatedName& name : names) {
    const std::vector<std::size_t> found = in_name_order(topology_, find_components(name));
    are_all_found = are_all_found && !found.empty();
    for (const std::size_t c : found) {
      if (added.insert(c).second) hosts.push_back(c);
    }
  }
  // A wrong name must be reported wherever it is written.
  if (are_all_found && reported_unknown_names_.empty()) hosts_by_names_.emplace(key, hosts);
  return hosts;
}

void TopologyBuilder::resolve_hosts(TopologyComponent& component) {
  if (!component.settings->has("runs_on")) return;
  const Settings& s = component.settings->map("runs_on");
  const bool report_errors = component.index_in_name_range == 0;
  component.candidate_hosts = find_hosts(s.names("hosts"));
  if (!s.has("scheduler")) return;
  const LocatedName& name = s.name("scheduler");
  const auto group = group_by_name_.find(name.name);
  if (group != group_by_name_.end() && topology_.groups[group->second].shard) {
    report_sharded_group_not_allowed(name);
  } else if (group != group_by_name_.end()) {
    component.scheduler_group = group->second;
  } else if (report_errors && !is_group_name(name.name)) {
    diagnostics_.add_error(name.span, fmt::format("no group is named '{}'", name.name),
                           suggestion_for(name.name, document_.declared_group_names));
  }
}

/// Assigns the components of a name range round-robin to the hosts present when a run begins.
void TopologyBuilder::assign_initial_hosts() {
  const auto scaled = topology_.autoscaled_components();
  std::vector<std::size_t> hosts;
  std::vector<std::size_t> candidates;  // indices of the `hosts` that are present
  for (TopologyComponent& component : topology_.components) {
    if (component.candidate_hosts.empty()) continue;
    if (component.candidate_hosts != hosts) {
      hosts = component.candidate_hosts;
      candidates.clear();
      for (std::size_t h = 0; h < hosts.size(); ++h) {
        const auto host = scaled.find(hosts[h]);
        if (host == scaled.end() || host->second.initially_present) candidates.push_back(h);
      }
      if (candidates.empty()) candidates.push_back(0);
    }
    component.initial_host_index = candidates[component.position_in_name_range % candidates.size()];
    const Settings& runs_on = component.settings->map("runs_on");
    if (runs_on.has("first_host"))
      set_initial_host(component, runs_on.name("first_host"), candidates);
  }
  if (!diagnostics_.empty()) return;
  apply_placement_rules_to_initial_hosts(topology_);
  inherit_network_dependencies_of_hosts(topology_);
}

/// Applies the `first_host` key. `candidates` holds the allowed indices into `candidate_hosts`.
void TopologyBuilder::set_initial_host(TopologyComponent& component, const LocatedName& host,
                                       const std::vector<std::size_t>& candidates) {
  for (const std::size_t h : candidates) {
    if (topology_.components[component.candidate_hosts[h]].name != host.name) continue;
    component.initial_host_index = h;
    return;
  }
  if (component.index_in_name_range > 0) return;
  std::vector<std::string> names;
  for (const std::size_t h : candidates)
    names.push_back(topology_.components[component.candidate_hosts[h]].name);
  diagnostics_.add_error(
      host.span,
      fmt::format("'first_host' is '{}'; expected one of 'hosts' that exists at the start of a run",
                  host.name),
      suggestion_for(host.name, names));
}

}  // namespace nines
