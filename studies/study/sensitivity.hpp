// Effects of inputs: what becomes of the downtime if one figure is smaller, or larger.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <vector>

#include "studies/estimate/estimates.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

struct InputEffect {
  Input input;
  bool has_range = false;
  /// The downtime of all services as a multiple of that with the figure as written: at the low and
  /// the high end of its range or, without a range, at half and twice its value (of a share, its
  /// odds). 1: the runs show no difference. None: it was not tried, or makes no valid topology.
  std::array<std::optional<double>, 2> times = {};

  /// The larger of the two changes, as the size of its logarithm.
  double weight() const;
};

struct InputEffects {
  Estimates usual;                   ///< with the figures as written; empty: nothing was simulated
  std::vector<InputEffect> effects;  ///< the weightiest first
};

/// The inputs that a result rests on, in the order of the file, none of them tried.
InputEffects inputs_of(const Topology& topology);

/// Each input in turn, under common random numbers. The work is bounded: of very many inputs the
/// first are tried. An interruption leaves the rest untried.
InputEffects try_inputs(const Loaded& loaded, const Campaign& campaign,
                        const std::function<void(double share)>& progress = {});

}  // namespace nines
