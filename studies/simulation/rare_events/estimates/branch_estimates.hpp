// Computes estimates from the branches of rare-event sampling, to replace those of the plain runs.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// Returns `plain` with the downtime, outages, failed requests, losses and their causes replaced by
/// estimates from rare-event sampling. A metric that it never observed has no upper limit.
Estimates estimate_from_branches(const System& system, const Campaign& campaign,
                                 const CampaignOutcome& outcome, const Estimates& plain,
                                 EstimateDetail detail);

/// Replaces the probability of meeting `objective` if rare-event sampling estimates it better.
void refine_objective_probability(const System& system, const Campaign& campaign,
                                  const CampaignOutcome& outcome, ObjectiveEstimate& objective);

/// These two setters also update the derived metrics, such as availability and nines.
void set_unavailability(const Estimate& unavailability, ServiceEstimates& service);
void set_failed_requests(const Estimate& failed_per_year, double offered_per_year,
                         ServiceEstimates& service);

}  // namespace nines
