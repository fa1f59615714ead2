// Possible harm: a bound on what the sources of randomness can add that were neither sampled often
// enough nor forced. It assumes the worst, that each event takes the service down while it lasts.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "studies/rare_events/sources.hpp"

namespace nines {

/// Events of one source and its peers that the runs may have missed.
struct PossibleHarm {
  std::string name;
  double per_run = 0.0;  ///< their rate, or the highest rate at which all runs could miss them
  double lasts_s = 0.0;
  bool destroys_data = false;
};

/// Returns the sources of an outcome that are not accounted for: all if rare-event sampling was due
/// and has not checked them, else the rare arrivals that cannot be forced.
std::vector<PossibleHarm> unaccounted_sources(const System& system, const Campaign& campaign,
                                              const Outcome& outcome);

struct HarmBound {
  double per_run = 0.0;
  std::string name;             ///< of the source that adds most
  double events_per_run = 0.0;  ///< of that source
};

/// Returns the most harm that the sources can add together. `amount_of` gives the harm of one
/// event. Events no larger than `largest_seen` count as sampled.
HarmBound bound_of(std::vector<PossibleHarm> sources,
                   const std::function<double(const PossibleHarm&)>& amount_of, double largest_seen,
                   double most_events_per_run);

}  // namespace nines
