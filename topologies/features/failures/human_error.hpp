// Human error: the `mistakes` of a group.
#pragma once

#include <map>
#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// Appends the failure modes that `mistakes` adds, by component.
void add_human_error_modes(const Topology& topology,
                           std::map<std::size_t, std::vector<FailureSpec>>& modes);
/// Rejects human error (`mistakes`) in a group of groups, or with `strikes: all` and a repair crew.
void check_human_error(const Topology& topology, Diagnostics& diagnostics);
void compile_human_errors(const Topology& topology, System& system, ModelBuilder& model);

}  // namespace nines
