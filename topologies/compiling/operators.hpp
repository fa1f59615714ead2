// Compiles operator actions: human error, chaos experiments, and preconditions of repairs.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "topologies/compiling/compile.hpp"

namespace nines {

/// Returns the named failure modes that human error and experiments add, by component index.
std::map<std::size_t, std::vector<std::pair<std::string, Settings>>> operator_failure_modes(
    const Topology& topology);
/// Returns the longest mean delay before any repair starts: a crew's response plus diagnosis time,
/// or an unconditional `or_after`.
double longest_operator_wait_s(const Topology& topology);

/// Compiles human error (`mistakes`) and chaos experiments.
void compile_operator_faults(const Topology& topology, System& system, ModelBuilder& model);

/// Compiles `repair_starts`. `availability_of` returns the signal of a component or group.
void compile_repair_starts(const Topology& topology,
                           const std::function<SignalId(EntityRef)>& availability_of,
                           const System& system, ModelBuilder& model);

}  // namespace nines
