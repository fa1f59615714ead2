// Chooses the hosts on which components start where round-robin will not do, and validates the
// placement rules.
#pragma once

#include "topologies/document/topology.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// Replaces the round-robin `initial_host_index` of the components that have placement rules, and
/// of all components if round-robin breaks a rule or overfills a host. Honours `first_host`. Leaves
/// a cluster unchanged if it finds no valid placement.
void apply_placement_rules_to_initial_hosts(Topology& topology);

/// Reports invalid or ineffective placement keys, and an initial placement that breaks a rule.
void check_placement_rules(const Topology& topology, Diagnostics& diagnostics);

/// Warns if members of `group` start on one host, although another host has none of them.
void warn_about_shared_host(const Topology& topology, const TopologyGroup& group,
                            Diagnostics& diagnostics);

/// Warns if a host under maintenance has a component that `live_migration` cannot move anywhere.
void warn_about_blocked_live_migration(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
