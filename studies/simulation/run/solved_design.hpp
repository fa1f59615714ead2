// Solves a design as a Markov chain, in place of simulating it.
#pragma once

#include <string_view>

#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "topologies/loading/lazily_compiled.hpp"

namespace nines {

/// Returns the steady-state figures of `nines solve`. Both limits of each equal its value. Throws
/// std::invalid_argument if there is no steady state, and otherwise as `solve_exact` does.
std::vector<NamedEstimate> solve_steady_state(const LazilyCompiledTopology& topology,
                                              DistributionForm form,
                                              const std::atomic<bool>& interrupted);

/// Returns the content of a design's only block: its figures, or why it cannot be solved.
std::string solve_into_block(const LazilyCompiledTopology& topology, DistributionForm form,
                             const std::atomic<bool>& interrupted);
/// Throws `InvalidDesignError` if the design could not be solved.
Assessment assess_solved_block(const LazilyCompiledTopology& topology, std::string_view block);

}  // namespace nines
