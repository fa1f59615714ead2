// What a group's failover needs: witness, heartbeat paths, targets, dependencies and fence devices.
//
// A fence device that recovers is used at once. With several active members, failovers are paired
// with failures in chronological order, whichever members are involved. A VRRP group has one
// tracking script with one weight.
#pragma once

#include <functional>

#include "engine/base/ids.hpp"
#include "topologies/features/name_resolver.hpp"
#include "topologies/features/system.hpp"

namespace nines {

void resolve_heartbeat_paths_and_witnesses(Topology& topology, NameResolver& names);
/// Needs the members of all groups.
void resolve_failover_names(Topology& topology, NameResolver& names, Diagnostics& diagnostics);
/// Fills `inputs.reaches_failover_dependencies` and `inputs.fencing_levels` for group `g`.
/// `availability` returns the signal that a component or group is available.
void add_failover_inputs(const Topology& topology, const System& system, std::size_t g,
                         const NetworkGraph& graph,
                         const std::function<SignalId(ComponentOrGroupRef)>& availability,
                         PolicyInputs& inputs, ModelBuilder& model);
/// Makes each backup of group `g` that takes time need a path to its keeper, if both have links.
void require_paths_for_backups(const Topology& topology, System& system, std::size_t g,
                               const NetworkGraph& graph,
                               const std::function<SignalId(ComponentOrGroupRef)>& availability,
                               ModelBuilder& model);
void warn_about_failover_votes(const TopologyGroup& group, Diagnostics& diagnostics);
/// Warns if `depends_on` with `ride_through` seems to stand for an arbiter.
void warn_about_missing_lease(const Topology& topology, const TopologyGroup& group,
                              Diagnostics& diagnostics);
/// A switchover takes the `failover` time, which a group that fails over manually may well omit.
void warn_about_instant_switchover(const Topology& topology, const TopologyGroup& group,
                                   Diagnostics& diagnostics);

}  // namespace nines
