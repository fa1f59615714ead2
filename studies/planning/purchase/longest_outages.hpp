// Finds the long outages that cause most of a service's downtime. Quantiles of the outage length
// hide them: nineteen outages of a minute and one of a day are "nearly all over within a minute".
#pragma once

#include <optional>

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// The outages of a service that last at least `min_length_s`.
struct LongestOutages {
  double min_length_s = 0.0;
  double mean_length_s = 0.0;
  double downtime_share = 0.0;
  Estimate per_year = {};
};

/// Returns the longest outages that together cause half of the downtime, or less than half if all
/// other outages are much shorter. Returns nullopt if the plain runs of `summary` saw too few of
/// them, or missed much of the downtime in `estimates`, which rare-event sampling may have found.
std::optional<LongestOutages> find_longest_outages(const RunsSummary& summary,
                                                   const Estimates& estimates, std::size_t service);

}  // namespace nines
