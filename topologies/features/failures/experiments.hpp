// Chaos experiments.
#pragma once

#include <map>
#include <vector>

#include "topologies/features/name_resolver.hpp"
#include "topologies/features/system.hpp"

namespace nines {

void read_experiments(Topology& topology, NameResolver& names, Diagnostics& diagnostics);
/// Appends the failure modes that experiments add, by component.
void add_experiment_modes(const Topology& topology,
                          std::map<std::size_t, std::vector<FailureSpec>>& modes);
void compile_experiments(const Topology& topology, System& system, ModelBuilder& model);

}  // namespace nines
