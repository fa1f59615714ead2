// Why a member that works can fail its health checks: a failure with `effect: mute`, or a target
// of `check_depends_on` that is down or unreachable.
//
// Real checks follow one schedule. The model draws the time until the next check separately for
// each failure.
#pragma once

#include <functional>

#include "engine/base/ids.hpp"
#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// Reports `effect: mute` (heartbeats stop) on components without heartbeats or health checks.
void check_muted_heartbeats_are_monitored(const Topology& topology, Diagnostics& diagnostics);
void warn_about_uncounted_probes(const TopologyGroup& group, Diagnostics& diagnostics);
/// Sets `answers_checks`, `check_dependencies_up` and `not_held_out` in the members of groups. Call
/// this after the groups are wired and before the services are compiled.
void compile_balancer_checks(const Topology& topology, const NetworkGraph& graph,
                             const std::function<SignalId(ComponentOrGroupRef)>& availability,
                             System& system, ModelBuilder& model);

}  // namespace nines
