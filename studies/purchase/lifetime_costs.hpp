// Derives the lifetime costs, compliance and break-even prices of designs from their estimates.
#pragma once

#include "studies/purchase/purchase.hpp"

namespace nines {

/// Returns the estimates of the service that the report is about, or else of the first service.
const ServiceEstimates& reported_service_estimates(const PurchaseAnalysis& purchase,
                                                   const Estimates& estimates);

/// Sets the downtime, lifetime costs and compliance of `design` from its estimates.
void compute_costs_and_compliance(const PurchaseAnalysis& purchase, CandidateDesign& design);

/// Sets each design's break-even downtime price and, unless `was_resimulated`, its differences from
/// the best design. Also finds the closest alternatives and, if years are alike, the yearly costs.
void compare_designs_with_best(PurchaseAnalysis& purchase);

/// True if the design's downtime is significantly above the budget plus its tolerance.
bool exceeds_downtime_budget(const PurchaseAnalysis& purchase, const CandidateDesign& design);

}  // namespace nines
