// Test helper: computes estimates from rare-event sampling alone, with no plain runs before it.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/run/runner.hpp"

namespace nines::test {

inline Estimates estimate_from_branches_only(const Topology& topology, const System& system,
                                             Campaign campaign) {
  campaign.effort = Effort::thorough;
  const auto design = std::make_shared<CompiledDesign>(compile_design(system, &topology, campaign));
  design->layout.planned_runs = 0;
  DesignDriver driver(design);
  driver.follow_stopping_rules();
  run_drivers({&driver}, workers_of(campaign));
  CampaignOutcome outcome = driver.outcome();
  outcome.summary = {};
  outcome.needs_rare_cause_check = false;
  return estimate(system, campaign, outcome);
}

}  // namespace nines::test
