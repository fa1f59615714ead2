// Planned maintenance and deployments.
//
// No result gives the duration of a rollout, or the fewest and most members during it; `nines
// trace` shows single rollouts. After `abort_after` a host accepts pods again, whereas `kubectl
// drain` leaves it cordoned.
#pragma once

#include <optional>
#include <vector>

#include "engine/base/ids.hpp"
#include "models/mechanisms/maintenance/maintenance.hpp"
#include "topologies/features/name_resolver.hpp"
#include "topologies/features/system.hpp"

namespace nines {

void read_maintenance(Topology& topology, NameResolver& names, Diagnostics& diagnostics);
void warn_about_max_surge_on_stateful_group(const Topology& topology, const PlannedWork& work,
                                            Diagnostics& diagnostics);
/// Adds the state variables and signals that `component` needs for its maintenance `entries`. Call
/// this before building its `usable` gate: it appends inputs for that gate to `usable`.
void prepare_maintenance(CompiledComponent& component,
                         const std::vector<const PlannedWork*>& entries,
                         std::vector<SignalId>& usable, ModelBuilder& model);
/// Prepares the components whose requests in flight a maintenance task cuts off. Call this after
/// wiring the components and groups, and before compiling the services.
void prepare_requests_in_flight(const Topology& topology, System& system, ModelBuilder& model);
/// Compiles one maintenance or deployment. Returns its rollback timers if it may be a bad release.
std::optional<NoticeAndRollbackTimers> compile_maintenance(const PlannedWork& work,
                                                           const Topology& topology, System& system,
                                                           ModelBuilder& model);

}  // namespace nines
