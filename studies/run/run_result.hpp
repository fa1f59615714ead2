// The result of a campaign, with the convergence history that charts need.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "studies/estimate/estimates.hpp"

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
  Estimates estimates;
  std::vector<std::string> group_names;  ///< parallel to `outcome.summary.groups`
  /// For each charted service, the history of its estimate.
  std::vector<std::vector<ConvergencePoint>> convergence;
};

/// Serialises the data for the charts of the first service, for the program that draws them.
std::string serialize_chart_data(const CampaignResult& result);
/// Returns a result with only the chart data. Throws std::runtime_error if `bytes` is corrupt.
CampaignResult deserialize_chart_data(std::string_view bytes);

}  // namespace nines
