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
/// A variable or timer belongs to the component that its name mentions. A set is omitted unless all
/// its components have matching variables and timers. It is also omitted if a component has a fluid
/// (a continuous level, such as sessions with a length), which a Markov state cannot represent.
std::vector<InterchangeableUnitSet> find_interchangeable_components(const Topology& topology,
                                                                    const System& system);

}  // namespace nines
