#include "engine/solve/loss_cut_sets.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "engine/base/interrupted.hpp"
#include "engine/solve/key_table.hpp"

namespace nines {
namespace {

/// Families of sets of levels, in which no set contains another, as a zero-suppressed decision
/// diagram. Recursion follows only the `with` edges, so it is no deeper than the largest set.
class MinimalSetFamilies {
 public:
  using Id = std::uint32_t;
  static constexpr Id kNoSets = 0;
  static constexpr Id kOnlyEmptySet = 1;
  static constexpr std::size_t kMaxSetSize = 63;

  MinimalSetFamilies() {
    for (const Id id : {kNoSets, kOnlyEmptySet}) find_or_add(node_ids_, {kNoLevel, id, id});
  }

  std::size_t stored_count() const { return nodes_.size() + results_.size(); }

  /// Returns the minimal sets among those of `without`, and those of `with` with `level` added.
  Id branch(std::uint32_t level, Id with, Id without) {
    return make(level, apply(kRemoveSupersets, with, without), without);
  }
  /// Returns the minimal sets among those of `a` and `b`.
  Id unite(Id a, Id b) {
    if (a == kNoSets) return b;
    a = apply(kRemoveSupersets, a, b);
    return apply(kUnion, a, apply(kRemoveSupersets, b, a));
  }

  /// Returns each union of a set of `a` and a set of `b`. The levels of `a` must be the lower ones.
  Id concatenate(Id a, Id b) { return apply(kConcatenate, a, b); }

  /// Appends the sets of `family` with `size` more levels than `prefix`, up to `max_sets` in all.
  void list(Id family, std::size_t size, std::size_t max_sets, ElementSet& prefix,
            std::vector<ElementSet>& sets) const {
    for (; (nodes_[family].sizes >> size & 1U) != 0 && sets.size() < max_sets;
         family = nodes_[family].without) {
      if (size == 0) return sets.push_back(prefix);
      prefix.push_back(nodes_[family].level);
      list(nodes_[family].with, size - 1, max_sets, prefix, sets);
      prefix.pop_back();
    }
  }

 private:
  static constexpr std::uint32_t kNoLevel = 0xFFFFFFFFU;
  enum Operation : std::uint32_t { kUnion, kRemoveSupersets, kConcatenate };
  using Key = std::array<std::uint32_t, 3>;
  struct Node {
    std::uint32_t level = kNoLevel;
    Id with = kNoSets;
    Id without = kNoSets;
    std::uint64_t sizes = 0;  ///< bit i: the family has a set of size i
  };
  /// A result that still lacks its sets without `level`.
  struct PendingResult {
    std::uint32_t result_index = 0;
    std::uint32_t level = 0;
    Id with = kNoSets;
  };

  static std::uint32_t find_or_add(StateKeyInterner& table, const Key& key) {
    return table.find_or_add(reinterpret_cast<const std::uint8_t*>(key.data()));
  }

  Id make(std::uint32_t level, Id with, Id without) {
    if (with == kNoSets) return without;
    const Id id = find_or_add(node_ids_, {level, with, without});
    if (id == nodes_.size())
      nodes_.push_back({level, with, without, nodes_[with].sizes << 1 | nodes_[without].sizes});
    return id;
  }

  static std::optional<Id> trivial_result(Operation operation, Id a, Id b) {
    if (operation == kConcatenate) {
      if (a == kNoSets || b == kNoSets) return kNoSets;
      return a == kOnlyEmptySet ? std::optional(b) : std::nullopt;
    }
    if (b == kNoSets) return a;
    if (operation == kUnion) return a == kNoSets || a == b ? std::optional(b) : std::nullopt;
    if (a == kNoSets || a == b || b == kOnlyEmptySet) return kNoSets;
    return a == kOnlyEmptySet ? std::optional(a) : std::nullopt;
  }

  /// `kRemoveSupersets` returns the sets of `a` that contain no set of `b`.
  Id apply(Operation operation, Id a, Id b) {
    const std::size_t first_pending = pending_.size();
    std::optional<Id> result = trivial_result(operation, a, b);
    for (; !result; result = trivial_result(operation, a, b)) {
      const std::uint32_t index = find_or_add(result_indices_, {operation, a, b});
      if (index < results_.size()) {
        result = results_[index];
        break;
      }
      results_.push_back(kNoSets);
      const std::uint32_t level = std::min(nodes_[a].level, nodes_[b].level);
      const auto split = [&](Id& family) {
        if (nodes_[family].level != level) return kNoSets;
        return nodes_[std::exchange(family, nodes_[family].without)].with;
      };
      const Id a_with = split(a);
      const Id b_with = split(b);
      Id with = apply(operation, a_with, operation == kConcatenate ? b : b_with);
      if (operation == kRemoveSupersets) with = apply(operation, with, b);
      pending_.push_back({index, level, with});
    }
    Id family = *result;
    for (; pending_.size() > first_pending; pending_.pop_back()) {
      family = make(pending_.back().level, pending_.back().with, family);
      results_[pending_.back().result_index] = family;
    }
    return family;
  }

  std::vector<Node> nodes_{{.sizes = 0}, {.sizes = 1}};
  StateKeyInterner node_ids_{sizeof(Key)};
  std::vector<Id> results_;
  StateKeyInterner result_indices_{sizeof(Key)};
  std::vector<PendingResult> pending_;
};

/// What the searches in a diagram and in its modules have in common.
struct LossCutSetContext {
  /// By element: its position in the program, which is its level in `families`.
  std::vector<std::uint32_t> position_by_element;
  std::uint32_t outage_loss = 0;
  std::size_t max_nodes = 0;
  const std::atomic<bool>* interrupted = nullptr;
  MinimalSetFamilies families = {};
  bool exceeded_max_nodes = false;
};

class LossCutSetFinder {
 public:
  using Family = MinimalSetFamilies::Id;

  LossCutSetFinder(const LossDiagram& diagram, std::size_t max_failures, LossCutSetContext& context)
      : levels_(diagram.levels), budget_count_(max_failures + 1), context_(context) {
    for (const LossDiagram::Level& level : levels_) {
      std::vector<std::vector<Outcome>>& by_variant = module_outcomes_.emplace_back();
      for (const LossDiagram& variant : level.module_variants)
        by_variant.push_back(LossCutSetFinder(variant, max_failures, context).list_outcomes());
    }
  }

  /// Returns the minimal sets of failures that cause at least `loss`.
  Family find(std::uint32_t loss) {
    compute_greatest_losses();
    list_goals(loss);
    greatest_loss_.clear();
    std::vector<Family> later(goals_.back().size(), MinimalSetFamilies::kOnlyEmptySet);
    std::vector<Family> current;
    for (std::size_t i = levels_.size(); i-- > 0 && !context_.exceeded_max_nodes;) {
      throw_if_interrupted(context_.interrupted);
      current.clear();
      for (const Goal goal : goals_[i]) current.push_back(family_of(i, goal, later));
      later.swap(current);
      goals_.pop_back();
      if (context_.families.stored_count() > context_.max_nodes / 2)
        context_.exceeded_max_nodes = true;
    }
    return context_.exceeded_max_nodes ? MinimalSetFamilies::kNoSets : later[0];
  }

 private:
  /// To lose `missing_loss` more from a node, with a budget of failures.
  struct Goal {
    std::uint32_t node_and_budget = 0;  ///< node * budget_count_ + budget
    std::uint32_t missing_loss = 0;
    auto operator<=>(const Goal&) const = default;
  };
  /// A loss that a module can have after a number of failures.
  struct Outcome {
    std::size_t failures = 0;
    std::uint32_t loss = 0;
    std::optional<Family> family = {};  ///< the sets that cause it; found when first needed
  };
  static constexpr std::int32_t kDeadEnd = -1;

  /// Returns the outcome without failures, and all that have a greater loss.
  std::vector<Outcome> list_outcomes() {
    list_goals(context_.outage_loss);
    std::vector<Outcome> outcomes;
    std::ranges::reverse(goals_.back());  // fewest failures first
    for (const Goal goal : goals_.back()) {
      const std::uint32_t loss = context_.outage_loss - goal.missing_loss;
      if (outcomes.empty() || loss > outcomes.front().loss)
        outcomes.push_back({budget_count_ - 1 - goal.node_and_budget, loss});
    }
    return outcomes;
  }

  /// Calls `visit(next goal, failures, outcome)`; the outcome is null unless level `i` is a module.
  template <class Visit>
  void for_each_next_goal(std::size_t i, Goal goal, const Visit& visit) {
    const auto node = static_cast<std::uint32_t>(goal.node_and_budget / budget_count_);
    const std::size_t budget = goal.node_and_budget % budget_count_;
    const auto follow = [&](LossDiagram::Edge edge, std::size_t failures, Outcome* outcome) {
      if (failures > budget) return;
      visit(Goal{static_cast<std::uint32_t>(edge.child * budget_count_ + budget - failures),
                 goal.missing_loss - std::min(goal.missing_loss, edge.loss)},
            failures, outcome);
    };
    if (!levels_[i].module_variants.empty()) {
      for (Outcome& outcome : module_outcomes_[i][levels_[i].variant_by_node[node]])
        follow({node, outcome.loss}, outcome.failures, &outcome);
      return;
    }
    for (const std::size_t failures : {0U, 1U}) {
      for (const LossDiagram::Edge edge : levels_[i].edges(node, failures == 0))
        follow(edge, failures, nullptr);
    }
  }

  /// Returns the minimal sets that reach a goal of level `i`, given those of the next level.
  Family family_of(std::size_t i, Goal goal, const std::vector<Family>& later) {
    const LossDiagram::Level& level = levels_[i];
    MinimalSetFamilies& families = context_.families;
    Family with = MinimalSetFamilies::kNoSets;  // the sets with and without the level's element
    Family without = MinimalSetFamilies::kNoSets;
    for_each_next_goal(i, goal, [&](Goal next, std::size_t failures, Outcome* outcome) {
      const auto found = std::ranges::lower_bound(goals_[i + 1], next);
      if (found == goals_[i + 1].end() || *found != next) return;
      Family sets = later[static_cast<std::size_t>(found - goals_[i + 1].begin())];
      if (outcome != nullptr && failures > 0) {
        const LossDiagram& variant =
            level.module_variants[level.variant_by_node[goal.node_and_budget / budget_count_]];
        if (!outcome->family)
          outcome->family = LossCutSetFinder(variant, failures, context_).find(outcome->loss);
        sets = families.concatenate(*outcome->family, sets);
      }
      Family& united = outcome == nullptr && failures > 0 ? with : without;
      united = families.unite(united, sets);
    });
    if (with == MinimalSetFamilies::kNoSets) return without;
    return families.branch(context_.position_by_element[level.element], with, without);
  }

  void compute_greatest_losses() {
    constexpr std::uint32_t kMaxLoss = 1U << 30;
    greatest_loss_.resize(levels_.size() + 1);
    greatest_loss_.back().assign(levels_.back().child_count * budget_count_, 0);
    for (std::size_t i = levels_.size(); i-- > 0;) {
      std::vector<std::int32_t>& greatest = greatest_loss_[i];
      greatest.assign(levels_[i].node_count() * budget_count_, kDeadEnd);
      for (std::uint32_t k = 0; k < greatest.size(); ++k) {
        for_each_next_goal(i, {k, kMaxLoss}, [&](Goal next, std::size_t, Outcome*) {
          const std::int32_t later = greatest_loss_[i + 1][next.node_and_budget];
          if (later == kDeadEnd) return;
          const std::uint32_t loss =
              kMaxLoss - next.missing_loss + static_cast<std::uint32_t>(later);
          greatest[k] = std::max(greatest[k], static_cast<std::int32_t>(std::min(loss, kMaxLoss)));
        });
      }
    }
  }

  /// Lists the goals on the way to `loss`; all goals, unless `greatest_loss_` has been computed.
  void list_goals(std::uint32_t loss) {
    goals_ = {{{static_cast<std::uint32_t>(budget_count_ - 1), loss}}};
    std::vector<Goal> next_goals;
    std::size_t goal_count = 0;
    for (std::size_t i = 0; i < levels_.size() && !context_.exceeded_max_nodes; ++i) {
      throw_if_interrupted(context_.interrupted);
      next_goals.clear();
      for (const Goal goal : goals_[i]) {
        for_each_next_goal(i, goal, [&](Goal next, std::size_t, Outcome*) {
          if (greatest_loss_.empty() ||
              std::cmp_less_equal(next.missing_loss, greatest_loss_[i + 1][next.node_and_budget]))
            next_goals.push_back(next);
        });
      }
      std::sort(next_goals.begin(), next_goals.end());
      goals_.emplace_back(next_goals.begin(), std::unique(next_goals.begin(), next_goals.end()));
      goal_count += goals_.back().size();
      if (goal_count > context_.max_nodes) context_.exceeded_max_nodes = true;
    }
  }

  const std::vector<LossDiagram::Level>& levels_;
  std::size_t budget_count_;
  LossCutSetContext& context_;
  std::vector<std::vector<std::vector<Outcome>>> module_outcomes_;  ///< by level, then variant
  /// By level, then by `Goal::node_and_budget`: the greatest loss that can still be added.
  std::vector<std::vector<std::int32_t>> greatest_loss_;
  std::vector<std::vector<Goal>> goals_;  ///< by level, sorted
};

}  // namespace

std::optional<std::vector<ElementSet>> find_loss_cut_sets(const LossProgram& program,
                                                          std::size_t max_order,
                                                          std::size_t max_sets,
                                                          std::size_t max_nodes,
                                                          const std::atomic<bool>* interrupted) {
  if (max_order > MinimalSetFamilies::kMaxSetSize) return std::nullopt;
  const LossDiagram diagram =
      build_loss_diagram_for_failures(program, max_order, max_nodes / (max_order + 1), interrupted);
  if (diagram.exceeded_max_nodes) return std::nullopt;
  LossCutSetContext context{std::vector<std::uint32_t>(program.element_count),
                            program.tolerated_loss + 1, max_nodes, interrupted};
  std::vector<std::uint32_t> element_by_position;
  for (const LossProgram::Step& step : program.steps) {
    if (step.operation != LossProgram::Operation::read_element) continue;
    context.position_by_element[step.operand] =
        static_cast<std::uint32_t>(element_by_position.size());
    element_by_position.push_back(step.operand);
  }
  const MinimalSetFamilies::Id cuts =
      LossCutSetFinder(diagram, max_order, context).find(context.outage_loss);
  if (context.exceeded_max_nodes) return std::nullopt;
  std::vector<ElementSet> sets;
  ElementSet prefix;
  for (std::size_t size = 1; size <= max_order; ++size)
    context.families.list(cuts, size, size == 1 ? program.element_count : max_sets, prefix, sets);
  for (ElementSet& set : sets) {
    for (std::uint32_t& entry : set) entry = element_by_position[entry];
    std::sort(set.begin(), set.end());
  }
  std::sort(sets.begin(), sets.end(), is_smaller_set);
  return sets;
}

}  // namespace nines
