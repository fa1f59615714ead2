// Error messages for a topology that the exact solver rejects because it is not Markovian.
#pragma once

#include "engine/solve/explore.hpp"
#include "studies/interfaces/cli/input.hpp"

namespace nines::cli {

/// Prints each reason, such as a non-exponential distribution, with its source location, and
/// suggests alternatives. Returns `kBadInput`.
int report_not_markovian(const NotMarkovian& error, const LoadedInput& input);

}  // namespace nines::cli
