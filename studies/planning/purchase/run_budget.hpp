// Sizes the additional simulations of a purchase analysis by their estimated CPU time.
#pragma once

#include "studies/planning/purchase/purchase.hpp"

namespace nines {

/// Returns the design's campaign with exactly `runs` plain Monte Carlo runs and no stopping rule.
Campaign make_fixed_run_count_campaign(const CompiledDesign& design, std::uint64_t runs,
                                       const PurchaseAnalysisOptions& options);

/// Returns how many runs fit in the CPU budget, capped at `max_runs` and then rounded up to whole
/// blocks, of which there are at least four.
std::uint64_t runs_within_cpu_budget(double cpu_budget_s, double cpu_time_per_run_s,
                                     double max_runs);

}  // namespace nines
