// Combines the two estimators, plain Monte Carlo and rare-event sampling, into one result.
//
// Related metrics form a family and come from one estimator: the downtime, outages, failed requests
// and causes of a service and its request classes; or the losses of a group. The estimator with the
// narrower confidence intervals is used, after the plain intervals are widened for undersampled
// harm. If the two disagree significantly, the higher one is used, its interval spans both, and a
// warning is added.
#pragma once

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Returns the estimates of the plain runs, combined with those of the branches if there are any.
Estimates estimate(const System& system, const Campaign& campaign, const CampaignOutcome& outcome,
                   Detail detail = Detail::all);

struct SeparateEstimates {
  Estimates plain;  ///< upper limits are widened for undersampled harm
  Estimates from_branches;
};

/// Returns the results of both estimators without combining them. `outcome` must have branches.
SeparateEstimates estimate_separately(const System& system, const Campaign& campaign,
                                      const CampaignOutcome& outcome, Detail detail);

/// Adds a warning for each metric of `plain` whose confidence interval the branches show to be too
/// narrow. The estimates and their intervals do not change.
void warn_of_undersampled(const System& system, const Campaign& campaign,
                          const CampaignOutcome& outcome, Estimates& plain);

}  // namespace nines
