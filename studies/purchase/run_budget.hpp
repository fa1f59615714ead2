// Sizes the additional simulations of a purchase analysis by their estimated CPU time.
#pragma once

#include "studies/purchase/purchase.hpp"

namespace nines {

inline bool is_interrupted(const PurchaseOptions& options) {
  return options.interrupted != nullptr && *options.interrupted;
}

/// Returns the design's campaign with exactly `runs` plain runs and no stopping rule.
Campaign make_fixed_campaign(const CompiledDesign& design, std::uint64_t runs,
                             const PurchaseOptions& options);

/// Simulates one pilot block of the design, and returns the estimated CPU time of one plain run.
double measure_effort_per_run_s(const CompiledDesign& design, const PurchaseOptions& options);

/// Returns how many runs fit in `effort_s`, capped at `max_runs` and then rounded up to whole
/// blocks, of which there are at least four.
std::uint64_t runs_within_effort(double effort_s, double effort_per_run_s, double max_runs);

}  // namespace nines
