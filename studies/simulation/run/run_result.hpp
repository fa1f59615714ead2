// The result of a campaign, with the convergence history that charts need.
#pragma once

#include <string>
#include <vector>

#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/run/compare.hpp"

namespace nines {

struct ConvergencePoint {
  double runs = 0.0;
  Estimate availability;
};

/// The final or intermediate result of a campaign.
struct CampaignResult {
  std::string topology_name;
  Campaign campaign;
  CampaignOutcome outcome;
  Assessment estimates;
  std::vector<std::string> group_names;  ///< parallel to `outcome.summary.groups`
  /// For each charted service, the history of its estimate.
  std::vector<std::vector<ConvergencePoint>> convergence;
  BlockMeanSeries block_means = {};  ///< empty without `Campaign::keeps_block_means`
};

}  // namespace nines
