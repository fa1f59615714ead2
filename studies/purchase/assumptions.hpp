// Lists the inputs that a purchase depends on, and classifies them for sensitivity analysis.
#pragma once

#include "studies/purchase/purchase.hpp"

namespace nines {

/// Appends the inputs that `topology` uses, except those that `assumptions` already contains.
void add_input_assumptions(const Topology& topology, std::vector<InputAssumption>& assumptions);

}  // namespace nines
