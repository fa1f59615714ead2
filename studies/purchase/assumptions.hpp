// Assumptions: the inputs of a purchase, sorted by how they are doubted.
#pragma once

#include "studies/purchase/purchase.hpp"

namespace nines {

/// Adds the inputs that a topology uses, unless an input with the same shared path is listed.
void add_assumptions(const Topology& topology, std::vector<Assumption>& assumptions);

}  // namespace nines
