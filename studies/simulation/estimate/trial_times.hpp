// Finds the moments at which a single failure would do the most harm, from one healthy run.
#pragma once

#include <set>
#include <vector>

#include "topologies/compiling/compile.hpp"

namespace nines {

struct TrialTimes {
  std::set<double> times_s = {0.0};
  bool serves_all_load = true;  ///< if nothing fails; otherwise the times lack the true peak
};

/// Returns the times at which failures are to be tried: those of the first week, then those of each
/// year that begins before `end_s`. They are time 0, the peak of each service and of all together,
/// and the peaks at the smallest sizes of scaled groups. Only load that lasts as long as an outage
/// counts, and after the first week only load that the healthy system serves.
std::vector<TrialTimes> trial_times_by_year(const System& system, double end_s);

}  // namespace nines
