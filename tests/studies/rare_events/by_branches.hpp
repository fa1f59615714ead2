// The estimates of rare-event sampling alone, without plain runs before it.
#pragma once

#include "studies/estimate/estimates.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"

namespace nines::test {

inline Estimates by_branches(const Topology& topology, const System& system, Campaign campaign) {
  campaign.sampling = Sampling::with_rare_events;
  Outcome outcome;
  outcome.warm_up = prepare(system, campaign);
  add_branches(system, campaign, &topology, outcome);
  return estimate(system, campaign, outcome);
}

}  // namespace nines::test
