// Finds interchangeable components, so that the Markov solver can lump symmetric states.
#pragma once

#include <vector>

#include "engine/solve/explore.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// Returns sets of components in which any two, with their links, can be swapped: an automorphism
/// of the topology as a coloured graph. They have equal kind, settings, domains and dependencies,
/// belong to the same groups (which must ignore member order), and link to the same neighbours.
///
/// Cells, timers and fluids belong to the component whose name appears in theirs. A set is omitted
/// if these do not correspond one to one, or if a component owns a fluid (such as sessions with a
/// length), because fluid levels are not part of a Markov state.
std::vector<InterchangeableSet> find_interchangeable(const Topology& topology,
                                                     const System& system);

}  // namespace nines
