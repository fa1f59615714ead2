// One-at-a-time sensitivity analysis: how downtime changes when one input is lower or higher.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <vector>

#include "studies/simulation/estimate/estimates.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

struct InputSensitivity {
  NumericModelInput input;
  bool has_uncertainty_range = false;
  /// Total downtime relative to the baseline, with the input at the low
  /// and high end of its range or, without a range, halved and doubled (for a probability, its
  /// odds). 1: no significant difference. Nullopt: not tested, or the topology becomes invalid.
  std::array<std::optional<double>, 2> low_and_high_downtime_ratios = {};

  /// Returns the larger |log ratio| of the two downtime ratios.
  double magnitude() const;
};

struct InputSensitivityResults {
  Estimates baseline;  ///< with the inputs as written; empty if nothing was simulated
  std::vector<InputSensitivity> effects;  ///< by decreasing `magnitude()`
};

/// Returns the inputs that the topology uses, in file order, with no effects measured yet.
InputSensitivityResults list_inputs_to_vary(const Topology& topology);

/// Simulates the topology, and finds the influence of its first 60 inputs; see influence.hpp. After
/// an interrupt they are untested.
InputSensitivityResults measure_input_effects(
    const LoadResult& loaded, const Campaign& campaign,
    const std::function<void(double share)>& progress = {});

}  // namespace nines
