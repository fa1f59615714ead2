// Finds the slowest recovery in a compiled system.
#pragma once

#include "topologies/compiling/compile.hpp"

namespace nines {

/// Returns the longest mean recovery: a repair plus restart, or a group's failover, resync, etc.
double longest_mean_recovery_s(const System& system);

}  // namespace nines
