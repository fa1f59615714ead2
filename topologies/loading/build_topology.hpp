// Turns a `ResolvedDocument` (see resolve.hpp) into a validated `Topology`. It sets the order in
// which the features of topologies/features resolve their names and check their keys.
#pragma once

#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// Resolves all names and validates the topology.
Topology build_topology(ResolvedDocument resolved, Diagnostics& diagnostics);
/// Skips validation. Use it only on a validated document from which keys have since been removed.
Topology build_topology_unchecked(ResolvedDocument resolved);
/// Adds a diagnostic for each broken rule. `facts` has one entry per group.
void validate(const Topology& topology, const std::vector<GroupFacts>& facts,
              Diagnostics& diagnostics);

}  // namespace nines
