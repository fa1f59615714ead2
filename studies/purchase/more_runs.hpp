// More runs: how the steps that defend a purchase size their campaigns.
#pragma once

#include "studies/purchase/purchase.hpp"

namespace nines {

inline bool is_stopped(const PurchaseWork& work) {
  return work.interrupted != nullptr && *work.interrupted;
}

/// The campaign of a design with so many runs, and no rule that ends them sooner.
Campaign fixed_campaign(const CompiledDesign& design, std::uint64_t runs, const PurchaseWork& work);

/// Effort of one plain run of a design, by one block of runs.
double effort_of_a_run_s(const CompiledDesign& design, const PurchaseWork& work);

/// Whole blocks of runs that take about so much effort: at least four blocks, and at most `most`
/// runs.
std::uint64_t runs_within(double effort_s, double of_a_run_s, double most);

}  // namespace nines
