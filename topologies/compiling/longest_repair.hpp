// Finds the slowest recovery in a compiled system.
#pragma once

#include "topologies/compiling/compile.hpp"

namespace nines {

/// Returns the longest mean repair plus restart time, or the longest mean wait of any group.
double longest_mean_repair_s(const System& system);

}  // namespace nines
