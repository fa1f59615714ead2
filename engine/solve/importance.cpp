// The decision diagram behind `compute_importance`.
#include <unordered_map>

#include "engine/base/interrupted.hpp"
#include "engine/solve/partial_evaluator.hpp"

namespace nines {
namespace {

/// A binary decision diagram of a signal over independent leaves, with one level for each leaf.
class DecisionDiagram {
 public:
  DecisionDiagram(const Model& model, SignalId signal, std::size_t max_states,
                  const std::atomic<bool>* interrupted)
      : evaluator_(model, {.signal = signal}), max_states_(max_states), interrupted_(interrupted) {}

  const std::vector<SignalId>& leaf_signals() const { return evaluator_.leaf_signals(); }

  /// Forward pass: creates the nodes level by level and computes the probability of reaching each.
  void build(const std::vector<double>& p_false) {
    const PartialState begin = evaluator_.initial_state();
    root_ = find_or_add_node(begin, next_level_nodes_);
    reach_probability_ = {{1.0}};
    // By node: P(reached) plus, for each earlier leaf, P(reached | that leaf's value). A node is
    // pruned only if this sum is negligible, because Birnbaum importance uses those conditionals.
    std::vector<double> relevance{1.0};
    std::size_t node_count = 0;
    for (std::size_t level = 0; level < p_false.size(); ++level) {
      throw_if_interrupted(interrupted_);
      const std::unordered_map<PartialState, std::uint32_t> level_nodes =
          std::move(next_level_nodes_);
      next_level_nodes_.clear();
      std::vector<Children>& children = children_.emplace_back(level_nodes.size());
      std::vector<double> next_reach;
      std::vector<double> next_relevance;
      check_state_limit(node_count += level_nodes.size(), max_states_);
      for (const auto& [state, node] : level_nodes) {
        constexpr double kNegligible = 1e-300;  // contributions below this would underflow
        if (relevance[node] < kNegligible) continue;
        for (const bool value : {false, true}) {
          PartialState next_state = state;
          evaluator_.assign_signal(next_state, evaluator_.leaf_signals()[level], value);
          evaluator_.drop_irrelevant_nodes(next_state);
          const std::uint32_t child = find_or_add_node(next_state, next_level_nodes_);
          (value ? children[node].if_true : children[node].if_false) = child;
          if (child >= kTrueTerminal) continue;
          if (next_reach.size() <= child) {
            next_reach.resize(child + 1, 0.0);
            next_relevance.resize(child + 1, 0.0);
          }
          const double p = value ? 1.0 - p_false[level] : p_false[level];
          next_reach[child] += reach_probability_[level][node] * p;
          next_relevance[child] += relevance[node] * p + reach_probability_[level][node];
        }
      }
      reach_probability_.push_back(std::move(next_reach));
      relevance = std::move(next_relevance);
    }
  }

  /// Backward pass: returns the importance measures, indexed by level.
  LeafImportance evaluate(const std::vector<double>& p_false) const {
    const std::size_t levels = p_false.size();
    LeafImportance result;
    result.birnbaum_importance.assign(levels, 0.0);
    result.p_false_given_leaf_false.assign(levels, 0.0);
    result.p_false_given_leaf_true.assign(levels, 0.0);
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
          false_before[level + 1] += reach_probability_[level][i] * q;
        if (children_[level][i].if_true == kFalseTerminal)
          false_before[level + 1] += reach_probability_[level][i] * (1 - q);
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
        given_false += reach_probability_[level][i] * a;
        given_true += reach_probability_[level][i] * b;
        result.birnbaum_importance[level] += reach_probability_[level][i] * (a - b);
      }
      result.p_false_given_leaf_false[level] = given_false;
      result.p_false_given_leaf_true[level] = given_true;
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
    if (target_value(state) == TargetTruthValue::no) return kFalseTerminal;
    if (target_value(state) == TargetTruthValue::yes) return kTrueTerminal;
    return nodes.emplace(state, static_cast<std::uint32_t>(nodes.size())).first->second;
  }

  PartialSignalEvaluator evaluator_;
  std::size_t max_states_;
  const std::atomic<bool>* interrupted_;
  std::unordered_map<PartialState, std::uint32_t> next_level_nodes_;
  std::uint32_t root_ = 0;
  std::vector<std::vector<Children>> children_;         ///< by level, then node
  std::vector<std::vector<double>> reach_probability_;  ///< by level, then node
};

}  // namespace

LeafImportance compute_importance(const Model& model, SignalId signal,
                                  const std::vector<SignalId>& leaves,
                                  const std::vector<double>& p_false, std::size_t max_states,
                                  const std::atomic<bool>* interrupted) {
  DecisionDiagram diagram(model, signal, max_states, interrupted);
  std::unordered_map<SignalId, std::size_t> leaf_index;
  for (std::size_t i = 0; i < leaves.size(); ++i) leaf_index.emplace(leaves[i], i);
  std::vector<double> p_by_level;
  for (const SignalId leaf : diagram.leaf_signals())
    p_by_level.push_back(p_false[leaf_index.at(leaf)]);
  diagram.build(p_by_level);
  const LeafImportance by_level = diagram.evaluate(p_by_level);
  // The signal does not depend on leaves that are absent from the diagram.
  LeafImportance result{
      by_level.p_false, std::vector<double>(leaves.size(), by_level.p_false), {}, {}};
  result.p_false_given_leaf_true = result.p_false_given_leaf_false;
  result.birnbaum_importance.assign(leaves.size(), 0.0);
  for (std::size_t level = 0; level < p_by_level.size(); ++level) {
    const std::size_t i = leaf_index.at(diagram.leaf_signals()[level]);
    result.p_false_given_leaf_false[i] = by_level.p_false_given_leaf_false[level];
    result.p_false_given_leaf_true[i] = by_level.p_false_given_leaf_true[level];
    result.birnbaum_importance[i] = by_level.birnbaum_importance[level];
  }
  return result;
}

}  // namespace nines
