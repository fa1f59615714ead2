// Sorts components and groups into classes of equal members, whatever their names and order.
//
// Unlike symmetry.hpp, this ignores the order of members, so it is no exact symmetry. It only
// decides which states rare-event sampling takes for the same, and which causes share a label.
#pragma once

#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// Returns the class of each component, then of each group. Uses colour refinement (Weisfeiler and
/// Leman, 1968) on the graph of their relations. A difference shows `depth` relations away; four
/// lead from a member over its link and switch to a failure domain.
std::vector<MemberClass> classify_members(const Topology& topology, int depth = 4);

}  // namespace nines
