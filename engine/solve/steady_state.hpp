// Solves for the steady state of a CTMC without subtraction, so tiny probabilities stay accurate.
#pragma once

#include <atomic>
#include <functional>
#include <string>

#include "engine/solve/chain.hpp"

namespace nines {

struct SteadyStateOptions {
  /// Chains up to this size use GTH elimination; larger ones use the multilevel iteration.
  std::size_t max_direct_solve_states = 2'000;
  double tolerance = 1e-12;  ///< target for the relative residual of the monitored states
  int max_iterations = 10'000;
  std::function<void(int cycle, double residual)> on_progress = {};
  const std::atomic<bool>* interrupted = nullptr;
};

struct SteadyState {
  Vector probability;  ///< by state; sums to 1
  std::string method;  ///< "elimination" or "multilevel"
  /// The largest |inflow - outflow| / outflow of a monitored state or, if greater, the relative
  /// change of their total probability in the last iteration. 0 after elimination.
  double residual = 0.0;
  int iteration_count = 0;
};

/// Returns the long-run distribution from the chain's initial states. If there are several closed
/// classes, each is weighted by the probability of ending in it.
///
/// Up to `max_direct_solve_states`, uses GTH elimination (Grassmann, Taksar and Heyman,
/// "Regenerative analysis and steady state distributions for Markov chains", Operations Research
/// 33, 1985). Its relative error in each probability is about n machine epsilons (O'Cinneide,
/// Numerische Mathematik 65, 1993). Larger chains use multilevel aggregation with Gauss-Seidel
/// sweeps (Horton and Leutenegger, "A multi-level solution algorithm for steady-state Markov
/// chains", SIGMETRICS 1994), until the residual of the `monitored` states is within `tolerance`,
/// or for `max_iterations`.
SteadyState solve_steady_state(const MarkovChain& chain, const std::vector<std::uint8_t>& monitored,
                               const SteadyStateOptions& options = {});

/// Returns the sum of probability * rate over transitions from states flagged in `from` to `to`.
double probability_flux(const MarkovChain& chain, const Vector& probability,
                        const std::vector<std::uint8_t>& from, const std::vector<std::uint8_t>& to);

/// Returns the expected time to reach a state flagged in `targets`: 0 if any initial state is
/// flagged, infinity if the chain may never reach one.
/// Solves for the steady state of a modified chain that restarts whenever it reaches a target.
double mean_first_passage_s(const MarkovChain& chain, const std::vector<std::uint8_t>& targets,
                            const SteadyStateOptions& options = {});

}  // namespace nines
