// Lists the inputs that a purchase depends on, and classifies them for sensitivity analysis.
#pragma once

#include "studies/planning/purchase/purchase.hpp"

namespace nines {

/// Whether the inputs of web-1 and web-2 count as one; see `path_of_series`.
enum class InputScope : unsigned char { entry, series };

/// Appends the inputs that `topology` uses, except those that `assumptions` already contains.
void add_input_assumptions(const Topology& topology, std::vector<InputAssumption>& assumptions,
                           InputScope scope = InputScope::entry);

}  // namespace nines
