// Derives the lifetime costs, compliance and break-even prices of designs from their estimates.
#pragma once

#include "studies/purchase/purchase.hpp"

namespace nines {

/// Returns the estimates of `purchase.service`, or of the first service if it is missing.
const ServiceEstimates& reported_service(const PurchaseAnalysis& purchase,
                                         const Estimates& estimates);

/// Sets the downtime, lifetime costs and compliance of `design` from its estimates.
void compute_costs_and_compliance(const PurchaseAnalysis& purchase, CandidateDesign& design);

/// Sets each design's break-even price and, unless `is_in_comparison`, its differences from the
/// best design. Also finds the rivals and, if all years are alike, fills in the yearly costs.
void compare_with_best(PurchaseAnalysis& purchase);

/// True if the design's downtime is significantly above the budget plus its tolerance.
bool exceeds_downtime_budget(const PurchaseAnalysis& purchase, const CandidateDesign& design);

}  // namespace nines
