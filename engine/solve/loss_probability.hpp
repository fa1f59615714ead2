// Computes the probability that the loss of a `LossProgram` exceeds its tolerance.
#pragma once

#include <atomic>
#include <cstddef>
#include <functional>
#include <vector>

#include "engine/solve/loss_diagram.hpp"

namespace nines {

struct LossProbability {
  /// Bounds on P(down). They are equal unless the diagram would have had too many nodes.
  double low = 0.0;
  double high = 0.0;
  /// By element; both are empty if the bounds differ. `birnbaum` is P(down | element down) minus
  /// P(down | element up), or 0 where that difference is lost in rounding errors.
  std::vector<double> birnbaum = {};
  std::vector<double> if_up = {};
  std::size_t node_count = 0;
};

struct LossProbabilityOptions {
  double known_lower_bound = 0.0;  ///< of the result, or 0. Saves attempts to find its magnitude.
  std::size_t max_nodes = 10'000'000;
  const std::atomic<bool>* interrupted = nullptr;  ///< if it becomes true, `Interrupted` is thrown
  std::function<void(double fraction_done)> progress = {};
};

/// Passes the distribution of the loss forwards through the diagram, and the probability of an
/// outage backwards. Elements are independent. States too improbable to affect a digit are dropped.
LossProbability compute_loss_probability(const LossProgram& program,
                                         const std::vector<double>& down_probability,
                                         const LossProbabilityOptions& options);

}  // namespace nines
