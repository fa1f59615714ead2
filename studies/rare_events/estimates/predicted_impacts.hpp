// Predicts the rate and size of the events that a few runs of a large model may have missed: each
// failure mode from its trial in single_failures.hpp, and each cut set from its probability. If the
// result is small beside what the runs saw, it widens their intervals and nothing is forced.
//
// A cut set counts as a full outage until its first repair. The largest events, up to an expected
// two in all runs together, raise the upper confidence limit, and the next 28 add to its variance.
// If no run had an outage, the limit also allows for outages as long as the slowest recovery from a
// single failure.
#pragma once

#include <vector>

#include "studies/estimate/campaign.hpp"
#include "studies/estimate/single_failures.hpp"

namespace nines {

/// True if a run has a thousand failures of many components, so that its totals are nearly normally
/// distributed, and if single failures and cut sets are its only rare causes: the topology has no
/// links, capacities, crews, common causes, data losses, or random disruptions such as human error.
bool can_predict_impacts(const Topology& topology, const System& system, const Campaign& campaign);

/// Returns one entry for each service, or none if a service has outages that cut sets do not show.
std::vector<PredictedImpacts> predict_impacts(
    const Topology& topology, const System& system, const Campaign& campaign,
    const std::vector<SingleFailureEffects>& single_failures);

}  // namespace nines
