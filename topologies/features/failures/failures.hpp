// Failure modes of components, and the conditions under which their repairs start.
#pragma once

#include <functional>
#include <set>

#include "engine/base/ids.hpp"
#include "topologies/features/name_resolver.hpp"
#include "topologies/features/system.hpp"

namespace nines {

void resolve_repair_preconditions(Topology& topology, NameResolver& names,
                                  Diagnostics& diagnostics);
/// Returns the components that scripted faults or fencing can stop, even without failure modes.
std::set<std::size_t> scripted_or_fenced_components(const Topology& topology);
/// Returns the longest mean delay before any repair starts: a crew's response plus diagnosis time,
/// or the plain delay of a `repair_starts` key that has only `or_after`.
double longest_mean_wait_before_repair_s(const Topology& topology);
void check_repairs(const Topology& topology, Diagnostics& diagnostics);
void check_failure_modes(const Topology& topology, Diagnostics& diagnostics);
/// Warns if two members of a group have the same fixed time to failure and the same age.
void warn_about_identical_fixed_lifetimes(const Topology& topology, Diagnostics& diagnostics);
/// Compiles the `repair_starts` keys. `availability_of` gives a component's or group's up signal.
void compile_repair_preconditions(
    const Topology& topology, const std::function<SignalId(ComponentOrGroupRef)>& availability_of,
    const System& system, ModelBuilder& model);

}  // namespace nines
