// Combines the two estimators, plain Monte Carlo and rare-event sampling, into one result.
//
// Related metrics come from one estimator: the downtime, outages, failed requests and causes of a
// service and its request classes; or the losses of a group. The estimator with the narrower
// confidence intervals is used, after the plain intervals are widened for undersampled events. If
// the two disagree significantly, the higher one is used, its interval spans both, and a warning is
// added. If they agree, frequent and rare impact are spliced where that is more precise
// (tail_splice.hpp).
#pragma once

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// Returns the estimates of the plain runs, combined with those of rare-event sampling, if any.
Estimates estimate(const System& system, const Campaign& campaign, const CampaignOutcome& outcome,
                   EstimateDetail detail = EstimateDetail::all);

struct PlainAndRareEventEstimates {
  Estimates plain;  ///< plain Monte Carlo, with upper limits widened for undersampled events
  Estimates from_rare_events;
};

/// Returns both estimators' results without combining them. Requires rare-event sampling.
PlainAndRareEventEstimates estimate_separately(const System& system, const Campaign& campaign,
                                               const CampaignOutcome& outcome,
                                               EstimateDetail detail);

/// Adds a warning for each metric of `plain` whose confidence interval is too narrow according to
/// rare-event sampling. The estimates and their intervals do not change.
void warn_of_undersampled_causes(const System& system, const Campaign& campaign,
                                 const CampaignOutcome& outcome, Estimates& plain);

}  // namespace nines
