#include "engine/solve/combine.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <unordered_map>

#include "engine/solve/partial_evaluator.hpp"

namespace nines {
namespace {

/// A module's marginal distribution, restricted to the leaf signals on which the target depends.
struct ProjectedMarginal {
  std::vector<SignalId> leaf_signals;
  std::vector<ModuleMarginal::LeafAssignment> assignments;
  std::vector<ModuleMarginal::Transition> transitions;
};

/// Drops the leaf signals that the target does not depend on, and merges equal assignments.
ProjectedMarginal restrict_to_relevant_leaves(const PartialSignalEvaluator& evaluator,
                                              const ModuleMarginal& marginal,
                                              const std::vector<std::size_t>& rank) {
  ProjectedMarginal projected;
  std::vector<std::size_t> columns;
  for (std::size_t i = 0; i < marginal.leaf_signals.size(); ++i) {
    if (rank[index(marginal.leaf_signals[i])] < evaluator.leaf_signals().size())
      columns.push_back(i);
  }
  for (const std::size_t i : columns) projected.leaf_signals.push_back(marginal.leaf_signals[i]);
  std::map<std::string, std::uint32_t> index_of;
  std::vector<std::uint32_t> new_index;
  for (const ModuleMarginal::LeafAssignment& assignment : marginal.assignments) {
    std::vector<std::uint8_t> values;
    for (const std::size_t i : columns) values.push_back(assignment.values[i]);
    const auto [it, inserted] = index_of.emplace(std::string(values.begin(), values.end()),
                                                 static_cast<std::uint32_t>(index_of.size()));
    if (inserted) projected.assignments.push_back({values, 0.0});
    projected.assignments[it->second].probability += assignment.probability;
    new_index.push_back(it->second);
  }
  std::map<std::pair<std::uint32_t, std::uint32_t>, double> flux;
  for (const ModuleMarginal::Transition& t : marginal.transitions) {
    if (new_index[t.from] != new_index[t.to])
      flux[{new_index[t.from], new_index[t.to]}] += t.frequency_per_s;
  }
  for (const auto& [ends, per_s] : flux)
    projected.transitions.push_back({ends.first, ends.second, per_s});
  return projected;
}

/// Projects the marginals and orders them by their first leaf, depth-first from the target. Leaves
/// that are in no module form one extra module, fixed at their initial values.
std::vector<ProjectedMarginal> project_marginals_depth_first(
    const Model& model, const PartialSignalEvaluator& evaluator,
    const MarginalsByLeafSignal& marginals) {
  std::vector<std::size_t> rank(model.signals.size(), evaluator.leaf_signals().size());
  for (std::size_t i = 0; i < evaluator.leaf_signals().size(); ++i) {
    rank[index(evaluator.leaf_signals()[i])] = i;
  }
  std::vector<ProjectedMarginal> result;
  std::set<const ModuleMarginal*> visited;
  ProjectedMarginal constants;
  constants.assignments.push_back({{}, 1.0});
  std::size_t constants_at = 0;
  for (const SignalId leaf : evaluator.leaf_signals()) {
    if (const ModuleMarginal* const marginal = marginals.find_by_leaf(leaf)) {
      if (visited.insert(marginal).second)
        result.push_back(restrict_to_relevant_leaves(evaluator, *marginal, rank));
      continue;
    }
    if (constants.leaf_signals.empty()) constants_at = result.size();
    constants.leaf_signals.push_back(leaf);
    constants.assignments[0].values.push_back(model.initial_state.signal_values[index(leaf)]);
  }
  if (!constants.leaf_signals.empty()) {
    result.insert(result.begin() + static_cast<std::ptrdiff_t>(constants_at), std::move(constants));
  }
  return result;
}

/// Returns `state` after setting the leaf signals of `module` to one of its assignments.
PartialState apply_assignment(PartialSignalEvaluator& evaluator, PartialState state,
                              const ProjectedMarginal& module, std::size_t assignment) {
  const std::vector<std::uint8_t>& values = module.assignments[assignment].values;
  for (std::size_t i = 0; i < module.leaf_signals.size(); ++i) {
    evaluator.assign_signal(state, module.leaf_signals[i], values[i] != 0);
  }
  evaluator.drop_irrelevant_nodes(state);
  return state;
}

/// Returns the assignments with the fewest and most true leaves, among those with probability > 0.
std::pair<std::size_t, std::size_t> fewest_and_most_true_assignments(
    const ProjectedMarginal& module) {
  std::size_t worst = module.assignments.size();
  std::size_t best = worst;
  const auto count_true = [&](std::size_t k) {
    const std::vector<std::uint8_t>& values = module.assignments[k].values;
    return std::count_if(values.begin(), values.end(), [](std::uint8_t v) { return v != 0; });
  };
  for (std::size_t k = 0; k < module.assignments.size(); ++k) {
    if (!(module.assignments[k].probability > 0)) continue;
    if (worst == module.assignments.size() || count_true(k) < count_true(worst)) worst = k;
    if (best == module.assignments.size() || count_true(k) > count_true(best)) best = k;
  }
  return {worst, best};
}

/// Throws early if `max_states` is sure to be exceeded. Finds k modules that feed an undecided
/// signal function and leave the target undecided, whether all have their fewest or all their most
/// leaves true. Gates are monotone, so each of the 2^k mixtures of these two extremes also leaves
/// the target undecided, and needs its own state.
void check_state_limit_in_advance(PartialSignalEvaluator& evaluator, const PartialState& initial,
                                  const std::vector<ProjectedMarginal>& modules,
                                  std::size_t max_states) {
  if (!evaluator.has_signal_functions()) return;
  PartialState worst_state = initial;
  PartialState best_state = initial;
  std::size_t min_states = 1;
  for (const ProjectedMarginal& module : modules) {
    const auto [worst, best] = fewest_and_most_true_assignments(module);
    if (best == module.assignments.size()) return;
    PartialState next_worst = apply_assignment(evaluator, worst_state, module, worst);
    PartialState next_best = apply_assignment(evaluator, best_state, module, best);
    bool is_stored = target_value(next_worst) == TargetTruthValue::unknown &&
                     target_value(next_best) == TargetTruthValue::unknown;
    bool differs = false;
    for (std::size_t i = 0; is_stored && i < module.leaf_signals.size(); ++i) {
      const bool best_value = module.assignments[best].values[i] != 0;
      const bool worst_value = module.assignments[worst].values[i] != 0;
      if (worst_value && !best_value) is_stored = false;  // `best` must include all of `worst`
      differs = differs ||
                (best_value != worst_value &&
                 evaluator.is_input_of_undecided_function(next_worst, module.leaf_signals[i]) &&
                 evaluator.is_input_of_undecided_function(next_best, module.leaf_signals[i]));
    }
    if (is_stored && differs) {
      min_states *= 2;
      check_state_limit(min_states, max_states);
    } else {  // the module adds no states: fix it at its best assignment
      next_worst = apply_assignment(evaluator, worst_state, module, best);
      next_best = apply_assignment(evaluator, best_state, module, best);
      if (target_value(next_worst) != TargetTruthValue::unknown ||
          target_value(next_best) != TargetTruthValue::unknown)
        return;
    }
    worst_state = std::move(next_worst);
    best_state = std::move(next_best);
  }
}

struct StatePairHash {
  std::size_t operator()(const std::pair<PartialState, PartialState>& pair) const {
    return std::hash<PartialState>()(pair.first) * 31 + std::hash<PartialState>()(pair.second);
  }
};
using FrequencyByStatePair =
    std::unordered_map<std::pair<PartialState, PartialState>, double, StatePairHash>;

/// Adds a transition to `result` if it takes the signal from true to false, and to `pairs` if it
/// still may.
void add_pair(FrequencyByStatePair& pairs, PartialState before, PartialState after, double per_s,
              SignalUnavailability& result) {
  using enum TargetTruthValue;
  if (before == after || target_value(before) == no || target_value(after) == yes) return;
  if (target_value(before) == yes && target_value(after) == no) {
    result.failures_per_s += per_s;
  } else {
    pairs[{std::move(before), std::move(after)}] += per_s;
  }
}

}  // namespace

MarginalsByLeafSignal::MarginalsByLeafSignal(const std::vector<const ModuleMarginal*>& marginals) {
  for (const ModuleMarginal* const marginal : marginals) {
    for (const SignalId leaf : marginal->leaf_signals) marginal_by_leaf_.emplace(leaf, marginal);
  }
}

const ModuleMarginal* MarginalsByLeafSignal::find_by_leaf(SignalId leaf) const {
  const auto it = marginal_by_leaf_.find(leaf);
  return it == marginal_by_leaf_.end() ? nullptr : it->second;
}

std::vector<SignalId> leaf_signals_of(const Model& model, SignalId signal) {
  return PartialSignalEvaluator(model, {.signal = signal}).leaf_signals();
}

SignalUnavailability combine_marginals(const Model& model, const MarginalsByLeafSignal& marginals,
                                       SignalId signal, std::size_t max_states) {
  PartialSignalEvaluator evaluator(model, {.signal = signal});
  const std::vector<ProjectedMarginal> modules =
      project_marginals_depth_first(model, evaluator, marginals);
  SignalUnavailability result;
  std::size_t work = 0;
  const auto check_work = [&](std::size_t steps) { check_state_limit(steps, 16 * max_states); };
  std::unordered_map<PartialState, double> states;
  FrequencyByStatePair pairs;
  const PartialState initial = evaluator.initial_state();
  if (target_value(initial) == TargetTruthValue::no) result.p_false = 1.0;
  if (target_value(initial) != TargetTruthValue::unknown) return result;
  check_state_limit_in_advance(evaluator, initial, modules, max_states);
  states[initial] = 1.0;
  for (const ProjectedMarginal& module : modules) {
    FrequencyByStatePair next_pairs;
    for (const auto& [pair, per_s] : pairs) {
      for (std::size_t k = 0; k < module.assignments.size(); ++k) {
        const double probability = module.assignments[k].probability;
        if (probability == 0) continue;
        add_pair(next_pairs, apply_assignment(evaluator, pair.first, module, k),
                 apply_assignment(evaluator, pair.second, module, k), per_s * probability, result);
        check_state_limit(next_pairs.size(), max_states);
        check_work(++work);
      }
    }
    decltype(states) next;
    for (const auto& [state, probability] : states) {
      std::vector<PartialState> successors;
      for (std::size_t k = 0; k < module.assignments.size(); ++k) {
        successors.push_back(apply_assignment(evaluator, state, module, k));
        check_work(++work);
      }
      for (const ModuleMarginal::Transition& t : module.transitions) {
        check_work(++work);
        add_pair(next_pairs, successors[t.from], successors[t.to], probability * t.frequency_per_s,
                 result);
      }
      for (std::size_t k = 0; k < successors.size(); ++k) {
        const double p = probability * module.assignments[k].probability;
        if (target_value(successors[k]) == TargetTruthValue::no) {
          result.p_false += p;
        } else if (target_value(successors[k]) == TargetTruthValue::unknown && p > 0) {
          next[std::move(successors[k])] += p;
        }
      }
      check_state_limit(next.size() + next_pairs.size(), max_states);
    }
    states = std::move(next);
    pairs = std::move(next_pairs);
  }
  return result;
}

void for_each_function_outcome(const Model& model, const MarginalsByLeafSignal& marginals,
                               SignalFunctionId signal_function,
                               const std::function<void(double, std::span<const double>)>& callback,
                               std::size_t max_states) {
  PartialSignalEvaluator evaluator(model, {.signal_function = signal_function});
  const std::vector<ProjectedMarginal> modules =
      project_marginals_depth_first(model, evaluator, marginals);
  std::unordered_map<PartialState, double> states;
  std::size_t work = 0;
  const PartialState initial = evaluator.initial_state();
  if (const auto numbers = evaluator.take_target_outputs()) callback(1.0, *numbers);
  check_state_limit_in_advance(evaluator, initial, modules, max_states);
  evaluator.take_target_outputs();  // discard any left by `check_state_limit_in_advance`
  states[initial] = 1.0;
  for (const ProjectedMarginal& module : modules) {
    decltype(states) next;
    for (const auto& [state, probability] : states) {
      for (std::size_t k = 0; k < module.assignments.size(); ++k) {
        const double p = probability * module.assignments[k].probability;
        if (p == 0) continue;
        check_state_limit(++work, 16 * max_states);
        PartialState next_state = apply_assignment(evaluator, state, module, k);
        if (const auto numbers = evaluator.take_target_outputs()) {
          callback(p, *numbers);
        } else {
          next[std::move(next_state)] += p;
        }
      }
      check_state_limit(next.size(), max_states);
    }
    states = std::move(next);
  }
}

}  // namespace nines
