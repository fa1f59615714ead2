// Computes the exact unavailability of a service with a binary decision diagram (BDD).
#pragma once

#include <atomic>
#include <functional>
#include <optional>

#include "topologies/structure/structure_function.hpp"

namespace nines {

/// The result of `evaluate_bdd`. Each vector has one entry per item of its `elements` argument.
struct BddResult {
  /// Lower bound on the unavailability; equals the upper one unless the BDD was truncated.
  double unavailability_low = 0.0;
  double unavailability_high = 0.0;
  bool is_exact() const { return unavailability_low == unavailability_high; }
  /// Birnbaum importance: P(service down | element down) - P(service down | element up). In a
  /// truncated BDD it covers only the nodes that were kept.
  std::vector<double> birnbaum;
  std::vector<double> unavailability_if_up;    ///< P(service down | element up)
  std::vector<double> unavailability_if_down;  ///< P(service down | element down)
  std::size_t node_count = 0;
};

struct BddLimits {
  std::size_t max_nodes = 20'000'000;
  std::size_t min_pool_members = 0;  ///< smaller groups take the general method
  /// Known minimum of the result, or 0. BDD states of negligible probability next to it are pruned.
  double unavailability_lower_bound = 0.0;
  const std::atomic<bool>* interrupted = nullptr;  ///< if it becomes true, `Interrupted` is thrown
};

/// Builds the BDD level by level, in breadth-first order from the client, and merges equivalent
/// states. In a network, a state records which frontier forwarders and terminals are connected (the
/// frontier method: Hardy, Lucet, Limnios, "K-terminal network reliability measures with binary
/// decision diagrams", IEEE Transactions on Reliability 56, 2007). Without links, a state holds the
/// member counts of the undecided groups.
///
/// A large pool (pool.hpp) has a diagram of its own, which grows only linearly.
///
/// `down_probability` is indexed by component. In a network, a level keeps at most eight times its
/// share of `max_nodes`; the least probable states are dropped, and the result is a pair of bounds.
BddResult evaluate_bdd(const StructureFunction& function, const std::vector<std::size_t>& elements,
                       const std::vector<double>& down_probability, const BddLimits& limits = {},
                       const std::function<void(double fraction_done)>& progress = {});

}  // namespace nines
