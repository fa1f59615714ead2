// Finds how long a run must last before it is in the steady state.
#pragma once

#include <optional>
#include <vector>

#include "studies/simulation/estimate/campaign.hpp"

namespace nines {

WarmUp find_warm_up(const System& system, const Campaign& campaign);

/// Returns how many leading values of `series` belong to the initial transient: a multiple of 5, or
/// nullopt if the transient fills half of the series. Uses MSER-5 (White, Cobb, Spratt, "A
/// comparison of five steady-state truncation heuristics for simulation", WSC 2000).
std::optional<std::size_t> mser5_truncation_point(const std::vector<double>& series);

}  // namespace nines
