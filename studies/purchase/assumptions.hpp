// Lists the inputs that a purchase depends on, and classifies them for sensitivity analysis.
#pragma once

#include "studies/purchase/purchase.hpp"

namespace nines {

/// Appends the inputs that `topology` uses, except those whose `design_independent_path` is listed.
void add_assumptions(const Topology& topology, std::vector<InputAssumption>& assumptions);

}  // namespace nines
