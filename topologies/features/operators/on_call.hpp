// Wires alerts to the on-call crews that they page, and to the jobs of those crews.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include "engine/base/ids.hpp"
#include "models/mechanisms/maintenance/release.hpp"
#include "topologies/features/operators/alert_coverage.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// Each deployment that may be a bad release, with the timers for detecting and rolling it back.
using ReleaseRollbacks = std::vector<std::pair<const PlannedWork*, NoticeAndRollbackTimers>>;

/// Marks the groups whose utilisation an alert watches. Call this before compiling the services.
void mark_groups_with_utilisation_alerts(const Topology& topology, System& system);
/// Compiles the alerts, and the crews that are paged or also do failovers and rollbacks.
/// `availability_of` returns the signal that a component is usable or that a group is available.
void compile_on_call(const Topology& topology,
                     const std::function<SignalId(ComponentOrGroupRef)>& availability_of,
                     const std::vector<CrewJob>& repairs, const ReleaseRollbacks& rollbacks,
                     CompileTopology compile_topology, System& system, ModelBuilder& model);

}  // namespace nines
