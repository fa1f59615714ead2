// The figures that the branches estimate, in place of those of the plain runs.
#pragma once

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Returns `plain` with the downtime, outages, failed requests, losses and their causes replaced by
/// those of the branches. Where the branches have seen none of a harm, its upper limit is infinite.
Estimates estimate_from_branches(const System& system, const Campaign& campaign,
                                 const Outcome& outcome, const Estimates& plain, Detail detail);

/// Narrows the probability that a run meets an objective, where the branches know it better.
void narrow_objective(const System& system, const Campaign& campaign, const Outcome& outcome,
                      ObjectiveEstimate& objective);

/// Set a figure, and the figures that follow from it.
void set_unavailability(const Estimate& unavailability, ServiceEstimates& service);
void set_failed_requests(const Estimate& per_year, double offered_per_year,
                         ServiceEstimates& service);

}  // namespace nines
