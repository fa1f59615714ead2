// Combines the solutions of independent modules through the model's gates and signal functions.
#pragma once

#include <atomic>
#include <functional>
#include <stdexcept>
#include <unordered_map>
#include <vector>

#include "engine/contract/model.hpp"

namespace nines {

/// The marginal distribution of a module over its leaf signals (of components, modes, variables):
/// the probability of each assignment of values, and the frequency of transitions between them.
struct ModuleMarginal {
  std::vector<SignalId> leaf_signals;
  struct LeafAssignment {
    std::vector<std::uint8_t> values;  ///< 0 or 1 for each entry of `leaf_signals`
    double probability = 0.0;
  };
  std::vector<LeafAssignment> assignments;
  struct Transition {
    std::uint32_t from = 0;  ///< `from` and `to` index `assignments`
    std::uint32_t to = 0;
    double frequency_per_s = 0.0;
  };
  std::vector<Transition> transitions;
};

/// Maps each leaf signal to the marginal of the module that contains it.
class MarginalsByLeafSignal {
 public:
  // NOLINTNEXTLINE(google-explicit-constructor): callers pass a plain list of marginals
  MarginalsByLeafSignal(const std::vector<const ModuleMarginal*>& marginals);
  /// Returns null if no module contains `leaf`.
  const ModuleMarginal* find_by_leaf(SignalId leaf) const;

 private:
  std::unordered_map<SignalId, const ModuleMarginal*> marginal_by_leaf_;
};

/// Returns the component, mode and flag signals on which `signal` depends.
std::vector<SignalId> leaf_signals_of(const Model& model, SignalId signal);

/// Thrown when a combination holds more than `max_states` partial states, or takes more than 16
/// times that many steps.
class TooManyCombinations : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

struct SignalUnavailability {
  double p_false = 0.0;         ///< probability that the signal is false
  double failures_per_s = 0.0;  ///< frequency of changes from true to false
};

/// Returns the probability that `signal` is false and the frequency with which it becomes false.
/// Adds one module at a time and keeps only the state of undecided gates and signal functions, so a
/// k-out-of-n gate costs O(k n), not O(2^n). For the frequency, each transition of a module starts
/// a (before, after) pair of states, and both are extended with the same assignments of the later
/// modules. A leaf signal that is in no module keeps its initial value.
SignalUnavailability combine_marginals(const Model& model, const MarginalsByLeafSignal& marginals,
                                       SignalId signal, std::size_t max_states = 200'000);

/// The probability that a signal is false, and the importance of each of its independent leaves.
struct LeafImportance {
  double p_false = 0.0;
  std::vector<double> p_false_given_leaf_false;  ///< by leaf
  std::vector<double> p_false_given_leaf_true;   ///< by leaf
  /// By leaf: p_false_given_leaf_false - p_false_given_leaf_true, computed with less rounding.
  std::vector<double> birnbaum_importance;
};

/// Computes the importance of all `leaves` in one forward and one backward pass over a decision
/// diagram, in about twice the time of a single probability. Throws `TooManyCombinations` if the
/// diagram exceeds `max_states` nodes, and `Interrupted` if cancelled.
LeafImportance compute_importance(const Model& model, SignalId signal,
                                  const std::vector<SignalId>& leaves,
                                  const std::vector<double>& p_false, std::size_t max_states,
                                  const std::atomic<bool>* interrupted = nullptr);

/// Calls `callback` with the probability and numeric outputs of each outcome of `signal_function`.
/// Equal outcomes may be reported separately.
void for_each_function_outcome(
    const Model& model, const MarginalsByLeafSignal& marginals, SignalFunctionId signal_function,
    const std::function<void(double probability, std::span<const double> numeric_outputs)>&
        callback,
    std::size_t max_states = 200'000);

}  // namespace nines
