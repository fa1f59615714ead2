// Runs the exact solver for the GUI, and says in a plain sentence why it does not apply.
#pragma once

#include <atomic>
#include <memory>
#include <string>

#include <QString>

#include "studies/simulation/exact/exact.hpp"
#include "topologies/loading/lazily_compiled.hpp"

namespace nines::gui {

/// The solution of a topology's Markov chain, or the reason why there is none.
struct ExactOutcome {
  enum class Obstacle : unsigned char {
    none,
    no_steady_state,  ///< scripted faults, one-off events or load growth
    calendar,         ///< a delay depends on the time of day or week
    not_exponential,
    continuous_quantity,
    too_large,
    fleet,
  };
  std::shared_ptr<const ExactSolution> solution = {};
  ExactSolverOptions request = {};  ///< that gave the solution
  Obstacle obstacle = Obstacle::none;
  std::string source_name = {};  ///< the failure mode, timer or quantity that is the obstacle

  /// True if replacing all times by exponential ones removes the obstacle.
  bool can_approximate() const {
    return obstacle == Obstacle::calendar || obstacle == Obstacle::not_exponential;
  }
};

/// Throws if the solver is cancelled, or fails for a reason that is not an `Obstacle`.
ExactOutcome try_exact_solver(const LazilyCompiledTopology& topology, DistributionForm form,
                              const std::atomic<bool>& cancelled);
QString describe_obstacle(const ExactOutcome& outcome);

}  // namespace nines::gui
