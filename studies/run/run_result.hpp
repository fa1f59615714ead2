// The result of a campaign with how its estimates came in: what charts are drawn from.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "studies/estimate/estimates.hpp"

namespace nines {

/// How the estimate of one service went, while the runs came in.
struct ConvergencePoint {
  double runs = 0.0;
  Estimate availability;
};

/// One run of a campaign, or as much of it as there is, with what charts are made of.
struct RunResult {
  std::string topology;
  Campaign campaign;
  Outcome outcome;
  Estimates estimates;
  std::vector<std::string> groups;  ///< names, by group of the outcome
  /// By service, as the runs came in.
  std::vector<std::vector<ConvergencePoint>> convergence;
};

/// What the charts of the first service need of a result, on its way to the program that draws
/// them.
std::string charted_bytes(const RunResult& result);
/// A result that has no more than that. Throws std::runtime_error if the bytes are damaged.
RunResult from_charted_bytes(std::string_view bytes);

}  // namespace nines
