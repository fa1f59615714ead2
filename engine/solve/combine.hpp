// Combines the solutions of independent modules through the model's gates and evaluations.
#pragma once

#include <atomic>
#include <functional>
#include <stdexcept>
#include <unordered_map>
#include <vector>

#include "engine/contract/model.hpp"

namespace nines {

/// The marginal distribution of a module over its leaves (signals of components, modes and flags):
/// the probability of each pattern of values, and the frequency of transitions between patterns.
struct ModuleMarginal {
  std::vector<SignalId> leaves;
  struct LeafPattern {
    std::vector<std::uint8_t> values;  ///< 0 or 1 for each entry of `leaves`
    double probability = 0.0;
  };
  std::vector<LeafPattern> patterns;
  struct Transition {
    std::uint32_t from = 0;  ///< `from` and `to` index `patterns`
    std::uint32_t to = 0;
    double frequency_per_s = 0.0;
  };
  std::vector<Transition> transitions;
};

/// Maps each leaf signal to the marginal of the module that contains it.
class MarginalIndex {
 public:
  // NOLINTNEXTLINE(google-explicit-constructor): it is a list of them
  MarginalIndex(const std::vector<const ModuleMarginal*>& marginals);
  /// Returns null if no module contains `leaf`.
  const ModuleMarginal* find_by_leaf(SignalId leaf) const;

 private:
  std::unordered_map<SignalId, const ModuleMarginal*> marginal_by_leaf_;
};

/// Returns the component, mode and flag signals on which `signal` depends.
std::vector<SignalId> leaves_of(const Model& model, SignalId signal);

/// Thrown when a combination holds more than `max_states` partial states, or takes more than 16
/// times that many steps.
class TooManyCombinations : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

struct SignalMetrics {
  double p_false = 0.0;         ///< probability that the signal is false
  double failures_per_s = 0.0;  ///< frequency of changes from true to false
};

/// Returns the probability that `signal` is false and the frequency with which it becomes false.
/// Adds one module at a time and keeps only the state of undecided gates and evaluations, so a
/// k-out-of-n gate costs O(k n), not O(2^n). For the frequency, each transition of a module starts
/// a (before, after) pair of states, and both are extended with the same patterns of the later
/// modules. A leaf that is in no module keeps its initial value.
SignalMetrics combine_marginals(const Model& model, const MarginalIndex& marginals, SignalId signal,
                                std::size_t max_states = 200'000);

/// The probability that a signal is false, and the importance of each of its independent leaves.
struct LeafImportance {
  /// Probability that the signal is false.
  double p_false = 0.0;
  std::vector<double> given_false;  ///< by leaf: P(signal false | leaf false)
  std::vector<double> given_true;   ///< by leaf: P(signal false | leaf true)
  std::vector<double> birnbaum;     ///< by leaf: given_false - given_true, with less rounding
};

/// Computes the importance of all `leaves` in one forward and one backward pass over a decision
/// diagram, in about twice the time of a single probability. Throws `TooManyCombinations` if the
/// diagram exceeds `max_states` nodes, and `Interrupted` if cancelled.
LeafImportance compute_importance(const Model& model, SignalId signal,
                                  const std::vector<SignalId>& leaves,
                                  const std::vector<double>& p_false, std::size_t max_states,
                                  const std::atomic<bool>* interrupted = nullptr);

/// Calls `callback` with the probability and numeric outputs of each outcome of `evaluation`. Equal
/// outcomes may be reported separately.
void for_each_outcome(
    const Model& model, const MarginalIndex& marginals, EvaluationId evaluation,
    const std::function<void(double probability, std::span<const double> numbers)>& callback,
    std::size_t max_states = 200'000);

}  // namespace nines
