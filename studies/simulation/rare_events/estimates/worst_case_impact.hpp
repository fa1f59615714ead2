// Bounds the downtime and loss from random sources that were neither sampled often enough nor
// forced. It assumes the worst case: each event takes the service down for as long as it lasts.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "studies/simulation/rare_events/sources.hpp"

namespace nines {

/// Events of one class of similar random sources that the runs may have missed.
struct UnsampledSourceWorstCase {
  Cause cause;
  /// Expected events per run. Of a long tail, only the longest times, which all runs may miss.
  double events_per_run = 0.0;
  double outage_per_event_s = 0.0;
  bool destroys_data = false;
};

/// Returns the random sources that estimates may miss: all if rare-event sampling stopped early,
/// else the rare failures that cannot be forced. Adds rare overlaps of one disruption with itself.
std::vector<UnsampledSourceWorstCase> worst_cases_of_unsampled_sources(
    const System& system, const Campaign& campaign, const CampaignOutcome& outcome);

struct ImpactUpperBound {
  double impact_per_run = 0.0;
  Cause worst_source;  ///< the random source that adds the most downtime or loss
  double worst_source_events_per_run = 0.0;
};

/// Returns the most downtime or loss that `sources` can add in at most `max_events_per_run` events.
/// Events no larger than `largest_observed_impact` count as already sampled.
ImpactUpperBound compute_impact_upper_bound(
    std::vector<UnsampledSourceWorstCase> sources,
    const std::function<double(const UnsampledSourceWorstCase&)>& impact_per_event,
    double largest_observed_impact, double max_events_per_run);

}  // namespace nines
