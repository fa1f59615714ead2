// Input doubt: how far the answer may be off because its inputs are.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "studies/estimate/campaign.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/loading/trimmed.hpp"

namespace nines {

/// Of one measure: what comes from chance within the runs, and what from not knowing the inputs.
struct DoubtSpread {
  double mean = 0.0;
  double mean_error = 0.0;     ///< standard error of that mean, of chance and of the draws
  double simulation_sd = 0.0;  ///< within one draw
  double input_sd = 0.0;       ///< of the true value, over the inputs
  double p05 = 0.0, p50 = 0.0, p95 = 0.0;  ///< of the true value, over the inputs
};

struct ServiceDoubt {
  std::string service;
  DoubtSpread unavailability;
  DoubtSpread outages_per_year;
  /// Up to three inputs that make most of the spread of the downtime, the weightiest first: by the
  /// beginning of their places.
  std::vector<std::uint32_t> matter_most = {};
};

struct InputDoubt {
  std::size_t samples = 0;
  std::uint64_t runs_each = 0;
  std::vector<ServiceDoubt> services;  ///< whole ones
  std::vector<double> objectives_met =
      {};  ///< by objective of a result: share of the runs of all draws
};

/// Draws all doubtful inputs so many times, each from a triangular law on the logarithms (of
/// shares, on those of the odds) with its value at the top and its range for bounds, and simulates
/// each draw with luck of its own. The draws are a Latin hypercube (McKay, Beckman, Conover,
/// Technometrics 21, 1979). The two variances are told apart by those between and within draws
/// (Sun, Apley, Staum, "Efficient nested simulation for estimating the variance of a conditional
/// expectation", Operations Research 59, 2011); quantiles are those of the draws, drawn together by
/// the share that chance has in their spread. `runs` of the campaign are shared out among the
/// draws, in whole blocks; each draw has its `branch_blocks`. Throws std::invalid_argument, with
/// the draw, where an input within its range makes no valid topology. `trim`: what of each draw is
/// simulated.
InputDoubt run_with_doubt(const Loaded& loaded, const Campaign& campaign, std::size_t samples,
                          const std::function<void(std::size_t sample)>& progress = {},
                          const Trim& trim = {});

/// The same for a result that is there, with some seconds of work. None: no input has a range of
/// doubt, the draws would take long, one makes no valid topology, or they were interrupted.
std::optional<InputDoubt> doubt_about(const Loaded& loaded, const Campaign& campaign,
                                      const Outcome& outcome,
                                      const std::function<void(double share)>& progress = {},
                                      const Trim& trim = {});

/// The document with its doubtful inputs drawn: number `sample` of the `samples` draws of a seed.
Loaded with_drawn_inputs(const Loaded& loaded, std::uint64_t seed, std::size_t sample,
                         std::size_t samples);

}  // namespace nines
