// Derives the lifetime costs and break-even prices of designs from their estimates.
#pragma once

#include "studies/planning/purchase/purchase.hpp"

namespace nines {

/// Returns the estimates of the service that the report is about, or else of the first service.
const ServiceEstimates& reported_service_estimates(const PurchaseAnalysis& purchase,
                                                   const Estimates& estimates);

/// Sets the downtime and lifetime costs of `design` from its estimates.
void compute_lifetime_figures(const PurchaseAnalysis& purchase, CandidateDesign& design);

/// Sets each design's break-even downtime price and, unless `is_leading`, its differences from
/// the best design. Also finds the closest alternatives and, if years are alike, the yearly costs.
void compare_designs_with_best(PurchaseAnalysis& purchase);

}  // namespace nines
