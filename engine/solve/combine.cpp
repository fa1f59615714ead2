#include "engine/solve/combine.hpp"

#include <algorithm>
#include <cstring>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/base/interrupted.hpp"
#include "engine/run/evaluation_cache.hpp"

namespace nines {
namespace {

enum class GoalValue : char { unknown = 0, no = 1, yes = 2 };

/// The packed state after some leaves have been assigned. Byte 0 is the `GoalValue`. Each gate then
/// has the weights of its true and of its undecided inputs; each evaluation has the number of its
/// undecided inputs and a bit for each true one. A decided or irrelevant gate holds (kDecided, 0),
/// and such an evaluation holds zeros, so that equivalent states compare equal.
using PartialState = std::string;
constexpr std::int32_t kDecided = -1;

/// Propagates leaf values through the gates and evaluations on which one goal depends.
class GoalEvaluator {
 public:
  struct Goal {
    SignalId signal = kNone<SignalId>;              ///< kNone if the goal is an evaluation
    EvaluationId evaluation = kNone<EvaluationId>;  ///< kNone if the goal is a signal
  };

  GoalEvaluator(const Model& model, Goal goal) : model_(model), goal_(goal) {
    gate_offset_.assign(model.gates.size(), kNoOffset);
    evaluation_offset_.assign(model.evaluations.size(), kNoOffset);
    is_leaf_.assign(model.signals.size(), 0);
    is_relevant_.assign(model.signals.size(), 0);
    if (goal.signal != kNone<SignalId>) {
      collect_inputs(goal.signal);
    } else {
      collect_evaluation(index(goal.evaluation));
    }
    state_bytes_ = 1;
    for (const std::size_t g : gates_) {
      gate_offset_[g] = state_bytes_;
      state_bytes_ += 2 * sizeof(std::int32_t);
    }
    for (const std::size_t e : evaluations_) {
      evaluation_offset_[e] = state_bytes_;
      state_bytes_ +=
          sizeof(std::int32_t) + model.evaluations[e].pattern_words() * sizeof(std::uint64_t);
      memos_.emplace(e, EvaluationCache(model.evaluations[e]));
    }
    top_down_nodes_ = sort_nodes_top_down();
  }

  const std::vector<SignalId>& leaves() const { return leaves_; }
  bool has_evaluations() const { return !evaluations_.empty(); }

  PartialState initial_state() {
    PartialState state(state_bytes_, 0);
    for (const std::size_t g : gates_) {
      std::int32_t undecided_weight = 0;
      for (const Gate::Input& input : model_.gates[g].inputs) undecided_weight += input.weight;
      store(state, gate_offset_[g] + sizeof undecided_weight, undecided_weight);
    }
    for (const std::size_t e : evaluations_) {
      store(state, evaluation_offset_[e],
            static_cast<std::int32_t>(model_.evaluations[e].inputs.size()));
    }
    // Decide the gates whose threshold is 0 or exceeds their total input weight.
    for (const std::size_t g : gates_) try_decide_gate(state, g);
    for (const std::size_t e : evaluations_) {
      if (model_.evaluations[e].inputs.empty()) decide_evaluation(state, e);
    }
    return state;
  }

  static GoalValue goal_value(const PartialState& state) {
    return static_cast<GoalValue>(state[0]);
  }

  void assign_signal(PartialState& state, SignalId signal, bool value) {
    if (goal_.signal == signal)
      state[0] = static_cast<char>(value ? GoalValue::yes : GoalValue::no);
    for (const Signal::GateLink parent : model_.gate_links[index(signal)]) {
      const std::size_t offset = gate_offset_[parent.gate];
      if (offset == kNoOffset) continue;
      const auto undecided = load<std::int32_t>(state, offset + sizeof(std::int32_t));
      if (undecided == 0) continue;  // the gate is decided or irrelevant
      store(state, offset + sizeof(std::int32_t), undecided - parent.weight);
      if (value) store(state, offset, load<std::int32_t>(state, offset) + parent.weight);
      try_decide_gate(state, parent.gate);
    }
    for (const Signal::PatternBit bit : model_.pattern_bits[index(signal)]) {
      const std::size_t offset = evaluation_offset_[bit.evaluation];
      if (offset == kNoOffset) continue;
      const auto missing = load<std::int32_t>(state, offset);
      if (missing == 0) continue;
      if (value) {
        const std::size_t word = offset + sizeof missing + bit.bit / 64 * sizeof(std::uint64_t);
        store(state, word, load<std::uint64_t>(state, word) | std::uint64_t{1} << (bit.bit % 64));
      }
      store(state, offset, missing - 1);
      if (missing == 1) decide_evaluation(state, bit.evaluation);
    }
  }

  /// Clears the gates and evaluations that can no longer affect the goal.
  void drop_irrelevant(PartialState& state) {
    for (const SignalId signal : relevant_signals_) is_relevant_[index(signal)] = 0;
    relevant_signals_.clear();
    const auto mark = [&](SignalId signal) {
      is_relevant_[index(signal)] = 1;
      relevant_signals_.push_back(signal);
    };
    if (goal_.signal != kNone<SignalId> && goal_value(state) == GoalValue::unknown)
      mark(goal_.signal);
    for (const LogicNode& node : top_down_nodes_) {
      if (node.is_gate) {
        const std::size_t offset = gate_offset_[node.table_index];
        if (load<std::int32_t>(state, offset + sizeof(std::int32_t)) == 0) continue;
        if (is_relevant_[index(model_.gates[node.table_index].signal)] == 0) {
          store(state, offset, kDecided);
          store(state, offset + sizeof(std::int32_t), std::int32_t{0});
          continue;
        }
        for (const SignalId input : node.derived_inputs) mark(input);
      } else {
        const Evaluation& evaluation = model_.evaluations[node.table_index];
        const std::size_t offset = evaluation_offset_[node.table_index];
        if (load<std::int32_t>(state, offset) == 0) continue;
        const bool is_needed = index(goal_.evaluation) == node.table_index ||
                               std::any_of(evaluation.outputs.begin(), evaluation.outputs.end(),
                                           [&](SignalId s) { return is_relevant_[index(s)] != 0; });
        if (is_needed) {
          for (const SignalId input : node.derived_inputs) mark(input);
          continue;
        }
        std::fill(state.begin() + static_cast<std::ptrdiff_t>(offset),
                  state.begin() + static_cast<std::ptrdiff_t>(offset + sizeof(std::int32_t) +
                                                              evaluation.pattern_words() *
                                                                  sizeof(std::uint64_t)),
                  char{0});
      }
    }
  }

  /// Returns true if `leaf` is a direct input of an undecided evaluation, which stores its value.
  bool stores_leaf(const PartialState& state, SignalId leaf) const {
    const auto& bits = model_.pattern_bits[index(leaf)];
    return std::any_of(bits.begin(), bits.end(), [&](const Signal::PatternBit& bit) {
      const std::size_t offset = evaluation_offset_[bit.evaluation];
      return offset != kNoOffset && load<std::int32_t>(state, offset) > 0;
    });
  }

  /// Returns the numeric outputs of the goal evaluation if it was decided since the last call.
  std::optional<std::span<const double>> take_outcome() {
    if (!has_outcome_) return std::nullopt;
    has_outcome_ = false;
    return std::span<const double>(outcome_numbers_);
  }

 private:
  static constexpr std::size_t kNoOffset = static_cast<std::size_t>(-1);
  struct LogicNode {
    bool is_gate;
    std::size_t table_index;
    std::size_t signal_index;                   ///< greater than the signal index of any input
    std::vector<SignalId> derived_inputs = {};  ///< inputs that are not leaves
  };

  template <class T>
  static T load(const PartialState& state, std::size_t offset) {
    T value;
    std::memcpy(&value, state.data() + offset, sizeof value);
    return value;
  }
  template <class T>
  static void store(PartialState& state, std::size_t offset, T value) {
    std::memcpy(state.data() + offset, &value, sizeof value);
  }

  void collect_inputs(SignalId id) {
    std::vector<SignalId> stack{id};
    while (!stack.empty()) {
      const SignalId current = stack.back();
      stack.pop_back();
      const Signal& signal = model_.signals[index(current)];
      if (signal.kind == Signal::Kind::gate) {
        if (gate_offset_[signal.source_index] != kNoOffset) continue;
        gate_offset_[signal.source_index] = 0;
        gates_.push_back(signal.source_index);
        const auto& inputs = model_.gates[signal.source_index].inputs;
        for (auto input = inputs.rbegin(); input != inputs.rend(); ++input) {
          stack.push_back(input->signal);
        }
      } else if (signal.kind == Signal::Kind::evaluation) {
        collect_evaluation(signal.source_index);
      } else if (is_leaf_[index(current)]++ == 0) {
        leaves_.push_back(current);
      }
    }
  }

  void collect_evaluation(std::size_t table_index) {
    if (evaluation_offset_[table_index] != kNoOffset) return;
    evaluation_offset_[table_index] = 0;
    evaluations_.push_back(table_index);
    for (const SignalId input : model_.evaluations[table_index].inputs) collect_inputs(input);
  }

  std::vector<LogicNode> sort_nodes_top_down() const {
    std::vector<LogicNode> nodes;
    for (const std::size_t g : gates_) nodes.push_back({true, g, index(model_.gates[g].signal)});
    for (const std::size_t e : evaluations_) {
      const auto& outputs = model_.evaluations[e].outputs;
      nodes.push_back({false, e, outputs.empty() ? model_.signals.size() : index(outputs.front())});
    }
    std::sort(nodes.begin(), nodes.end(), [](const LogicNode& a, const LogicNode& b) {
      return a.signal_index > b.signal_index;
    });
    for (LogicNode& node : nodes) {
      const auto add = [&](SignalId input) {
        const Signal::Kind kind = model_.signals[index(input)].kind;
        if (kind == Signal::Kind::gate || kind == Signal::Kind::evaluation) {
          node.derived_inputs.push_back(input);
        }
      };
      if (node.is_gate) {
        for (const Gate::Input& input : model_.gates[node.table_index].inputs) add(input.signal);
      } else {
        for (const SignalId input : model_.evaluations[node.table_index].inputs) add(input);
      }
    }
    return nodes;
  }

  void try_decide_gate(PartialState& state, std::size_t g) {
    const std::size_t offset = gate_offset_[g];
    const auto true_weight = load<std::int32_t>(state, offset);
    const auto undecided_weight = load<std::int32_t>(state, offset + sizeof true_weight);
    if (true_weight == kDecided) return;
    const std::int32_t threshold = model_.gates[g].threshold;
    const bool is_met = true_weight >= threshold;
    if (!is_met && true_weight + undecided_weight >= threshold) return;
    store(state, offset, kDecided);
    store(state, offset + sizeof true_weight, std::int32_t{0});
    assign_signal(state, model_.gates[g].signal, is_met);
  }

  void decide_evaluation(PartialState& state, std::size_t e) {
    const Evaluation& evaluation = model_.evaluations[e];
    const std::size_t offset = evaluation_offset_[e] + sizeof(std::int32_t);
    EvaluationCache& memo = memos_.at(e);
    for (std::size_t w = 0; w < evaluation.pattern_words(); ++w) {
      memo.pattern()[w] = load<std::uint64_t>(state, offset + w * sizeof(std::uint64_t));
      store(state, offset + w * sizeof(std::uint64_t), std::uint64_t{0});
    }
    const EvaluationCache::Result outcome = memo.look_up();
    if (index(goal_.evaluation) == e) {
      has_outcome_ = true;
      outcome_numbers_.assign(outcome.numbers, outcome.numbers + evaluation.number_count);
      return;
    }
    const std::vector<std::uint64_t> bits(outcome.output_bits,
                                          outcome.output_bits + evaluation.outputs.size() / 64 + 1);
    for (std::size_t i = 0; i < evaluation.outputs.size(); ++i) {
      assign_signal(state, evaluation.outputs[i], ((bits[i / 64] >> (i % 64)) & 1U) != 0);
    }
  }

  const Model& model_;
  Goal goal_;
  std::vector<std::size_t> gates_, evaluations_;
  /// Byte offsets in a `PartialState`; kNoOffset if the goal does not depend on the node.
  std::vector<std::size_t> gate_offset_, evaluation_offset_;
  std::vector<SignalId> leaves_;  ///< in depth-first order from the goal
  std::vector<std::uint8_t> is_leaf_;
  std::vector<LogicNode> top_down_nodes_;
  std::map<std::size_t, EvaluationCache> memos_;
  std::size_t state_bytes_ = 0;
  std::vector<std::uint8_t> is_relevant_;   ///< by signal: can still affect the goal
  std::vector<SignalId> relevant_signals_;  ///< the signals flagged in `is_relevant_`
  bool has_outcome_ = false;
  std::vector<double> outcome_numbers_;
};

/// A module's marginal, restricted to the leaves on which one goal depends.
struct Projection {
  std::vector<SignalId> leaves;
  std::vector<ModuleMarginal::LeafPattern> patterns;
  std::vector<ModuleMarginal::Transition> transitions;
};

/// Drops the leaves that the goal does not depend on, and merges patterns that become equal.
Projection project(const GoalEvaluator& evaluator, const ModuleMarginal& marginal,
                   const std::vector<std::size_t>& rank) {
  Projection projected;
  std::vector<std::size_t> columns;
  for (std::size_t i = 0; i < marginal.leaves.size(); ++i) {
    if (rank[index(marginal.leaves[i])] < evaluator.leaves().size()) columns.push_back(i);
  }
  for (const std::size_t i : columns) projected.leaves.push_back(marginal.leaves[i]);
  std::map<std::string, std::uint32_t> index_of;
  std::vector<std::uint32_t> new_index;
  for (const ModuleMarginal::LeafPattern& pattern : marginal.patterns) {
    std::vector<std::uint8_t> values;
    for (const std::size_t i : columns) values.push_back(pattern.values[i]);
    const auto [it, inserted] = index_of.emplace(std::string(values.begin(), values.end()),
                                                 static_cast<std::uint32_t>(index_of.size()));
    if (inserted) projected.patterns.push_back({values, 0.0});
    projected.patterns[it->second].probability += pattern.probability;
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

/// Projects the marginals and orders them by their first leaf in a depth-first walk from the goal.
/// Leaves that are in no module form one extra module, fixed at their initial values.
std::vector<Projection> project_in_walk_order(const Model& model, const GoalEvaluator& evaluator,
                                              const MarginalIndex& marginals) {
  std::vector<std::size_t> rank(model.signals.size(), evaluator.leaves().size());
  for (std::size_t i = 0; i < evaluator.leaves().size(); ++i) {
    rank[index(evaluator.leaves()[i])] = i;
  }
  std::vector<Projection> result;
  std::set<const ModuleMarginal*> visited;
  Projection constants;
  constants.patterns.push_back({{}, 1.0});
  std::size_t constants_at = 0;
  for (const SignalId leaf : evaluator.leaves()) {
    if (const ModuleMarginal* const marginal = marginals.find_by_leaf(leaf)) {
      if (visited.insert(marginal).second) result.push_back(project(evaluator, *marginal, rank));
      continue;
    }
    if (constants.leaves.empty()) constants_at = result.size();
    constants.leaves.push_back(leaf);
    constants.patterns[0].values.push_back(model.initial_state.signal_values[index(leaf)]);
  }
  if (!constants.leaves.empty()) {
    result.insert(result.begin() + static_cast<std::ptrdiff_t>(constants_at), std::move(constants));
  }
  return result;
}

[[noreturn]] void throw_too_many(std::size_t max_states) {
  throw TooManyCombinations(
      fmt::format("more combinations of independent parts than are looked at ({})", max_states));
}

void check_size(std::size_t size, std::size_t max_states) {
  if (size > max_states) throw_too_many(max_states);
}

/// Returns `state` after assigning the leaves of `module` the values of one of its patterns.
PartialState apply_pattern(GoalEvaluator& evaluator, PartialState state, const Projection& module,
                           std::size_t pattern) {
  const std::vector<std::uint8_t>& values = module.patterns[pattern].values;
  for (std::size_t i = 0; i < module.leaves.size(); ++i) {
    evaluator.assign_signal(state, module.leaves[i], values[i] != 0);
  }
  evaluator.drop_irrelevant(state);
  return state;
}

/// Returns the patterns with the fewest and the most true leaves, among those with probability > 0.
std::pair<std::size_t, std::size_t> worst_and_best_patterns(const Projection& module) {
  std::size_t worst = module.patterns.size();
  std::size_t best = worst;
  const auto count_true = [&](std::size_t k) {
    const std::vector<std::uint8_t>& values = module.patterns[k].values;
    return std::count_if(values.begin(), values.end(), [](std::uint8_t v) { return v != 0; });
  };
  for (std::size_t k = 0; k < module.patterns.size(); ++k) {
    if (!(module.patterns[k].probability > 0)) continue;
    if (worst == module.patterns.size() || count_true(k) < count_true(worst)) worst = k;
    if (best == module.patterns.size() || count_true(k) > count_true(best)) best = k;
  }
  return {worst, best};
}

/// Throws early if `max_states` is sure to be exceeded. Counts the modules whose values an
/// undecided evaluation stores while the goal is undecided with all of them at their worst and at
/// their best. Gates are monotone, so it is undecided for any mixture too: k such modules give 2^k
/// states.
void check_size_in_advance(GoalEvaluator& evaluator, const PartialState& initial,
                           const std::vector<Projection>& modules, std::size_t max_states) {
  if (!evaluator.has_evaluations()) return;
  PartialState worst_state = initial;
  PartialState best_state = initial;
  std::size_t min_states = 1;
  for (const Projection& module : modules) {
    const auto [worst, best] = worst_and_best_patterns(module);
    if (best == module.patterns.size()) return;
    PartialState next_worst = apply_pattern(evaluator, worst_state, module, worst);
    PartialState next_best = apply_pattern(evaluator, best_state, module, best);
    bool is_stored = GoalEvaluator::goal_value(next_worst) == GoalValue::unknown &&
                     GoalEvaluator::goal_value(next_best) == GoalValue::unknown;
    bool differs = false;
    for (std::size_t i = 0; is_stored && i < module.leaves.size(); ++i) {
      const bool best_value = module.patterns[best].values[i] != 0;
      const bool worst_value = module.patterns[worst].values[i] != 0;
      if (worst_value && !best_value) is_stored = false;  // worst and best patterns are not ordered
      differs = differs ||
                (best_value != worst_value && evaluator.stores_leaf(next_worst, module.leaves[i]) &&
                 evaluator.stores_leaf(next_best, module.leaves[i]));
    }
    if (is_stored && differs) {
      min_states *= 2;
      check_size(min_states, max_states);
    } else {  // the module adds no states: fix it at its best pattern
      next_worst = apply_pattern(evaluator, worst_state, module, best);
      next_best = apply_pattern(evaluator, best_state, module, best);
      if (GoalEvaluator::goal_value(next_worst) != GoalValue::unknown ||
          GoalEvaluator::goal_value(next_best) != GoalValue::unknown)
        return;
    }
    worst_state = std::move(next_worst);
    best_state = std::move(next_best);
  }
}

}  // namespace

MarginalIndex::MarginalIndex(const std::vector<const ModuleMarginal*>& marginals) {
  for (const ModuleMarginal* const marginal : marginals) {
    for (const SignalId leaf : marginal->leaves) marginal_by_leaf_.emplace(leaf, marginal);
  }
}

const ModuleMarginal* MarginalIndex::find_by_leaf(SignalId leaf) const {
  const auto it = marginal_by_leaf_.find(leaf);
  return it == marginal_by_leaf_.end() ? nullptr : it->second;
}

std::vector<SignalId> leaves_of(const Model& model, SignalId signal) {
  return GoalEvaluator(model, {.signal = signal}).leaves();
}

SignalMetrics combine_marginals(const Model& model, const MarginalIndex& marginals, SignalId signal,
                                std::size_t max_states) {
  GoalEvaluator evaluator(model, {.signal = signal});
  const std::vector<Projection> modules = project_in_walk_order(model, evaluator, marginals);
  SignalMetrics result;
  std::size_t work = 0;
  const auto check_work = [&](std::size_t steps) { check_size(steps, 16 * max_states); };
  std::unordered_map<PartialState, double> states;
  struct PairHash {
    std::size_t operator()(const std::pair<PartialState, PartialState>& pair) const {
      return std::hash<PartialState>()(pair.first) * 31 + std::hash<PartialState>()(pair.second);
    }
  };
  std::unordered_map<std::pair<PartialState, PartialState>, double, PairHash> pairs;
  const auto add_pair = [&](auto& pair_map, PartialState before, PartialState after, double per_s) {
    if (before == after || GoalEvaluator::goal_value(before) == GoalValue::no ||
        GoalEvaluator::goal_value(after) == GoalValue::yes) {
      return;  // this pair can no longer take the signal from true to false
    }
    if (GoalEvaluator::goal_value(before) == GoalValue::yes &&
        GoalEvaluator::goal_value(after) == GoalValue::no) {
      result.failures_per_s += per_s;
      return;
    }
    pair_map[{std::move(before), std::move(after)}] += per_s;
  };
  const PartialState initial = evaluator.initial_state();
  if (GoalEvaluator::goal_value(initial) == GoalValue::no) result.p_false = 1.0;
  if (GoalEvaluator::goal_value(initial) != GoalValue::unknown) return result;
  check_size_in_advance(evaluator, initial, modules, max_states);
  states[initial] = 1.0;
  for (const Projection& module : modules) {
    decltype(pairs) next_pairs;
    for (const auto& [pair, per_s] : pairs) {
      for (std::size_t k = 0; k < module.patterns.size(); ++k) {
        const double probability = module.patterns[k].probability;
        if (probability == 0) continue;
        add_pair(next_pairs, apply_pattern(evaluator, pair.first, module, k),
                 apply_pattern(evaluator, pair.second, module, k), per_s * probability);
        check_size(next_pairs.size(), max_states);
        check_work(++work);
      }
    }
    decltype(states) next;
    for (const auto& [state, probability] : states) {
      std::vector<PartialState> successors;
      for (std::size_t k = 0; k < module.patterns.size(); ++k) {
        successors.push_back(apply_pattern(evaluator, state, module, k));
        check_work(++work);
      }
      for (const ModuleMarginal::Transition& t : module.transitions) {
        check_work(++work);
        add_pair(next_pairs, successors[t.from], successors[t.to], probability * t.frequency_per_s);
      }
      for (std::size_t k = 0; k < successors.size(); ++k) {
        const double p = probability * module.patterns[k].probability;
        if (GoalEvaluator::goal_value(successors[k]) == GoalValue::no) {
          result.p_false += p;
        } else if (GoalEvaluator::goal_value(successors[k]) == GoalValue::unknown && p > 0) {
          next[std::move(successors[k])] += p;
        }
      }
      check_size(next.size() + next_pairs.size(), max_states);
    }
    states = std::move(next);
    pairs = std::move(next_pairs);
  }
  return result;
}

void for_each_outcome(const Model& model, const MarginalIndex& marginals, EvaluationId evaluation,
                      const std::function<void(double, std::span<const double>)>& callback,
                      std::size_t max_states) {
  GoalEvaluator evaluator(model, {.evaluation = evaluation});
  const std::vector<Projection> modules = project_in_walk_order(model, evaluator, marginals);
  std::unordered_map<PartialState, double> states;
  std::size_t work = 0;
  const PartialState initial = evaluator.initial_state();
  if (const auto numbers = evaluator.take_outcome()) callback(1.0, *numbers);
  check_size_in_advance(evaluator, initial, modules, max_states);
  evaluator.take_outcome();  // discard any outcome left by `check_size_in_advance`
  states[initial] = 1.0;
  for (const Projection& module : modules) {
    decltype(states) next;
    for (const auto& [state, probability] : states) {
      for (std::size_t k = 0; k < module.patterns.size(); ++k) {
        const double p = probability * module.patterns[k].probability;
        if (p == 0) continue;
        check_size(++work, 16 * max_states);
        PartialState next_state = apply_pattern(evaluator, state, module, k);
        if (const auto numbers = evaluator.take_outcome()) {
          callback(p, *numbers);
        } else {
          next[std::move(next_state)] += p;
        }
      }
      check_size(next.size(), max_states);
    }
    states = std::move(next);
  }
}

namespace {

/// A binary decision diagram of a signal over independent leaves, with one level for each leaf.
class LeafDiagram {
 public:
  LeafDiagram(const Model& model, SignalId signal, std::size_t max_states,
              const std::atomic<bool>* interrupted)
      : evaluator_(model, {.signal = signal}), max_states_(max_states), interrupted_(interrupted) {}

  const std::vector<SignalId>& leaves() const { return evaluator_.leaves(); }

  /// Forward pass: creates the nodes level by level and computes the probability of reaching each.
  void build(const std::vector<double>& p_false) {
    const PartialState begin = evaluator_.initial_state();
    root_ = find_or_add_node(begin, next_level_);
    p_reach_ = {{1.0}};
    // Reach probability plus its values with one earlier leaf fixed, which `birnbaum` needs.
    std::vector<double> relevance{1.0};
    std::size_t node_count = 0;
    for (std::size_t level = 0; level < p_false.size(); ++level) {
      throw_if_interrupted(interrupted_);
      const std::unordered_map<PartialState, std::uint32_t> level_nodes = std::move(next_level_);
      next_level_.clear();
      std::vector<Children>& children = children_.emplace_back(level_nodes.size());
      std::vector<double> next_reach;
      std::vector<double> next_relevance;
      check_size(node_count += level_nodes.size(), max_states_);
      for (const auto& [state, node] : level_nodes) {
        constexpr double kNegligible = 1e-300;  // contributions below this would underflow
        if (relevance[node] < kNegligible) continue;
        for (const bool value : {false, true}) {
          PartialState next_state = state;
          evaluator_.assign_signal(next_state, evaluator_.leaves()[level], value);
          evaluator_.drop_irrelevant(next_state);
          const std::uint32_t child = find_or_add_node(next_state, next_level_);
          (value ? children[node].if_true : children[node].if_false) = child;
          if (child >= kTrueTerminal) continue;
          if (next_reach.size() <= child) {
            next_reach.resize(child + 1, 0.0);
            next_relevance.resize(child + 1, 0.0);
          }
          const double p = value ? 1.0 - p_false[level] : p_false[level];
          next_reach[child] += p_reach_[level][node] * p;
          next_relevance[child] += relevance[node] * p + p_reach_[level][node];
        }
      }
      p_reach_.push_back(std::move(next_reach));
      relevance = std::move(next_relevance);
    }
  }

  /// Backward pass: returns the importance measures, indexed by level.
  LeafImportance evaluate(const std::vector<double>& p_false) const {
    const std::size_t levels = p_false.size();
    LeafImportance result;
    result.birnbaum.assign(levels, 0.0);
    result.given_false.assign(levels, 0.0);
    result.given_true.assign(levels, 0.0);
    std::vector<double> child_probability;
    std::vector<double> false_before(levels + 1, 0.0);  // P(the signal is false before each level)
    const auto false_probability_of = [&](std::uint32_t node) {
      return node == kFalseTerminal ? 1.0 : node == kTrueTerminal ? 0.0 : child_probability[node];
    };
    for (std::size_t level = 0; level < levels; ++level) {
      false_before[level + 1] = false_before[level];
      for (std::size_t i = 0; i < children_[level].size(); ++i) {
        const double q = p_false[level];
        if (children_[level][i].if_false == kFalseTerminal)
          false_before[level + 1] += p_reach_[level][i] * q;
        if (children_[level][i].if_true == kFalseTerminal)
          false_before[level + 1] += p_reach_[level][i] * (1 - q);
      }
    }
    for (std::size_t level = levels; level-- > 0;) {
      const double q = p_false[level];
      std::vector<double> level_probability(children_[level].size());
      double given_false = false_before[level];
      double given_true = false_before[level];
      for (std::size_t i = 0; i < level_probability.size(); ++i) {
        const double a = false_probability_of(children_[level][i].if_false);
        const double b = false_probability_of(children_[level][i].if_true);
        level_probability[i] = q * a + (1.0 - q) * b;
        given_false += p_reach_[level][i] * a;
        given_true += p_reach_[level][i] * b;
        result.birnbaum[level] += p_reach_[level][i] * (a - b);
      }
      result.given_false[level] = given_false;
      result.given_true[level] = given_true;
      child_probability = std::move(level_probability);
    }
    result.p_false = false_probability_of(root_);
    return result;
  }

 private:
  static constexpr std::uint32_t kFalseTerminal = 0xFFFFFFFFU;
  static constexpr std::uint32_t kTrueTerminal = 0xFFFFFFFEU;
  struct Children {
    std::uint32_t if_false = kTrueTerminal;
    std::uint32_t if_true = kTrueTerminal;
  };
  static std::uint32_t find_or_add_node(const PartialState& state,
                                        std::unordered_map<PartialState, std::uint32_t>& nodes) {
    if (GoalEvaluator::goal_value(state) == GoalValue::no) return kFalseTerminal;
    if (GoalEvaluator::goal_value(state) == GoalValue::yes) return kTrueTerminal;
    return nodes.emplace(state, static_cast<std::uint32_t>(nodes.size())).first->second;
  }

  GoalEvaluator evaluator_;
  std::size_t max_states_;
  const std::atomic<bool>* interrupted_;
  std::unordered_map<PartialState, std::uint32_t> next_level_;
  std::uint32_t root_ = 0;
  std::vector<std::vector<Children>> children_;  ///< by level, then node
  std::vector<std::vector<double>> p_reach_;     ///< probability of reaching each node, by level
};

}  // namespace

LeafImportance compute_importance(const Model& model, SignalId signal,
                                  const std::vector<SignalId>& leaves,
                                  const std::vector<double>& p_false, std::size_t max_states,
                                  const std::atomic<bool>* interrupted) {
  LeafDiagram diagram(model, signal, max_states, interrupted);
  std::unordered_map<SignalId, std::size_t> leaf_index;
  for (std::size_t i = 0; i < leaves.size(); ++i) leaf_index.emplace(leaves[i], i);
  std::vector<double> p_by_level;
  for (const SignalId leaf : diagram.leaves()) p_by_level.push_back(p_false[leaf_index.at(leaf)]);
  diagram.build(p_by_level);
  const LeafImportance by_level = diagram.evaluate(p_by_level);
  // The signal does not depend on leaves that are absent from the diagram.
  LeafImportance result{
      by_level.p_false, std::vector<double>(leaves.size(), by_level.p_false), {}, {}};
  result.given_true = result.given_false;
  result.birnbaum.assign(leaves.size(), 0.0);
  for (std::size_t level = 0; level < p_by_level.size(); ++level) {
    const std::size_t i = leaf_index.at(diagram.leaves()[level]);
    result.given_false[i] = by_level.given_false[level];
    result.given_true[i] = by_level.given_true[level];
    result.birnbaum[i] = by_level.birnbaum[level];
  }
  return result;
}

}  // namespace nines
