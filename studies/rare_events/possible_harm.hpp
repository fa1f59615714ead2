// Bounds the harm that can come from random sources that were neither sampled often enough nor
// forced. It assumes the worst case: each event takes the service down for as long as it lasts.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "studies/rare_events/sources.hpp"

namespace nines {

/// Events of one peer group of sources that the runs may have missed.
struct PossibleHarm {
  std::string name;
  double events_per_run = 0.0;  ///< their rate, or the highest rate that all runs could miss
  double duration_s = 0.0;
  bool destroys_data = false;
};

/// Returns the sources whose harm is not accounted for: all of them if the rare-event check has not
/// finished, else the rare arrivals that cannot be forced. Empty if no check was required.
std::vector<PossibleHarm> unchecked_sources(const System& system, const Campaign& campaign,
                                            const CampaignOutcome& outcome);

struct HarmBound {
  double harm_per_run = 0.0;
  std::string worst_source_name;      ///< the source that adds the most harm
  double worst_source_per_run = 0.0;  ///< events of that source per run
};

/// Returns the most harm that `sources` can add together in at most `max_events_per_run` events.
/// Events no larger than `largest_seen` count as already sampled.
HarmBound compute_harm_bound(std::vector<PossibleHarm> sources,
                             const std::function<double(const PossibleHarm&)>& harm_per_event,
                             double largest_seen, double max_events_per_run);

}  // namespace nines
