// Fixtures for solver tests: any Markov chain as a model, and a published benchmark chain.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "engine/contract/builder.hpp"
#include "engine/solve/explore.hpp"
#include "engine/solve/steady_state.hpp"

namespace nines::solve_test {

using StateMask = std::vector<std::uint8_t>;

// ---- A Markov chain as a reaction

struct ChainTransition {
  double rate_per_s;
  std::vector<int> target_state;
};
using TransitionFunction = std::function<std::vector<ChainTransition>(const std::vector<int>&)>;

/// Runs a Markov chain on state variables: a timer gives the holding time, a choice the next state.
class MarkovChainReaction final : public Reaction {
 public:
  MarkovChainReaction(std::vector<VariableId> variables, TimerId timer,
                      DistributionId unit_exponential, MeasureId jump_count,
                      TransitionFunction transitions_from)
      : variables_(std::move(variables)),
        timer_(timer),
        unit_exponential_(unit_exponential),
        jump_count_measure_(jump_count),
        transitions_from_(std::move(transitions_from)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    std::vector<ChainTransition> outgoing = transitions_from_(variable_values(context));
    if (why.is(timer_)) {
      std::vector<double> weights;
      for (const ChainTransition& transition : outgoing) weights.push_back(transition.rate_per_s);
      const std::vector<int> target = outgoing[context.choose(weights)].target_state;
      for (std::size_t i = 0; i < target.size(); ++i) context.set(variables_[i], target[i]);
      context.add_reward(jump_count_measure_, {});
      outgoing = transitions_from_(target);
    }
    double total = 0.0;
    for (const ChainTransition& transition : outgoing) total += transition.rate_per_s;
    if (total == 0.0) return;
    context.start(timer_, unit_exponential_);
    context.set_speed(timer_, total);
  }

 private:
  std::vector<int> variable_values(const ReactionContext& context) const {
    std::vector<int> values;
    for (const VariableId variable : variables_) values.push_back(context.variable(variable));
    return values;
  }
  std::vector<VariableId> variables_;
  TimerId timer_;
  DistributionId unit_exponential_;
  MeasureId jump_count_measure_;
  TransitionFunction transitions_from_;
};

inline std::shared_ptr<const Model> build_chain_model(const std::vector<VariableSpec>& specs,
                                                      TransitionFunction transitions_from) {
  ModelBuilder model;
  std::vector<VariableId> variables;
  WatchList watches;
  for (const VariableSpec& spec : specs) variables.push_back(model.add_variable(spec));
  const TimerId timer = model.add_timer("jump");
  const DistributionId unit_exponential = model.add_distribution(exponential(1.0));
  const MeasureId jump_count = model.add_measure("jumps");
  model.add_reaction("jumping",
                     std::make_unique<MarkovChainReaction>(variables, timer, unit_exponential,
                                                           jump_count, std::move(transitions_from)),
                     watches);
  return model.build();
}

/// Records for each visited state whether it satisfies a predicate.
class PredicateMaskVisitor final : public StateVisitor {
 public:
  explicit PredicateMaskVisitor(std::function<bool(const StateView&)> predicate)
      : predicate_(std::move(predicate)) {}
  void visit(StateId, const StateView& state,
             const std::function<std::span<const double>(SignalFunctionId)>&) override {
    mask.push_back(predicate_(state) ? 1 : 0);
  }
  StateMask mask;

 private:
  std::function<bool(const StateView&)> predicate_;
};

inline StateSpace explore_as_one_module(const Model& model, StateVisitor& visitor,
                                        const ExploreOptions& options = {}) {
  ModulePartition modules(model);
  modules.merge_all();
  auto space =
      explore_module(model, modules, modules.modules_with_events().front(), options, visitor);
  EXPECT_TRUE(space.has_value());
  return *space;
}

inline double sum_over_mask(const Vector& probability, const StateMask& mask) {
  double sum = 0.0;
  for (std::size_t i = 0; i < mask.size(); ++i) sum += mask[i] != 0 ? probability[i] : 0.0;
  return sum;
}

inline StateMask complement(StateMask mask) {
  for (std::uint8_t& bit : mask) bit = bit == 0 ? 1 : 0;
  return mask;
}

/// An explored state space, with a mask of the states that satisfy a predicate.
struct ChainWithStateMask {
  StateSpace space;
  StateMask mask;
};
inline ChainWithStateMask explore_chain(
    const std::vector<VariableSpec>& specs, const TransitionFunction& transitions_from,
    const std::function<bool(const std::vector<int>&)>& predicate) {
  const auto model = build_chain_model(specs, transitions_from);
  PredicateMaskVisitor marker([&](const StateView& state) {
    std::vector<int> values;
    for (std::uint32_t i = 0; i < specs.size(); ++i)
      values.push_back(state.variable(VariableId(i)));
    return predicate(values);
  });
  StateSpace space = explore_as_one_module(*model, marker);
  return {std::move(space), std::move(marker.mask)};
}

// ---- Published models

/// Workstation cluster with n workstations on each side and rates per hour. Haverkort, Hermanns and
/// Katoen, "On the use of model checking techniques for dependability evaluation", SRDS 2000.
namespace cluster {

enum VariableIndex {
  kLeftWorkstations,
  kRightWorkstations,
  kSwitchLeft,
  kSwitchRight,
  kBackbone,
  kRepairUnit
};

inline std::vector<VariableSpec> workstation_cluster_variables(int n) {
  // The repair "unit" is 0 when idle, else 1 + the index of the variable under repair.
  return {{"left", 0, n, n},         {"right", 0, n, n},    {"switch-left", 0, 1, 1},
          {"switch-right", 0, 1, 1}, {"backbone", 0, 1, 1}, {"unit", 0, 5, 0}};
}

inline TransitionFunction transitions(int n) {
  return [n](const std::vector<int>& s) {
    std::vector<ChainTransition> outgoing;
    const double failure_rates[] = {1.0 / 500, 1.0 / 500, 1.0 / 4000, 1.0 / 4000, 1.0 / 5000};
    const double repair_rates[] = {2.0, 2.0, 0.25, 0.25, 0.125};
    for (std::size_t c = 0; c < 5; ++c) {
      const int total_count = c < 2 ? n : 1;
      if (s[c] > 0) {
        outgoing.push_back({failure_rates[c] * s[c], s});
        --outgoing.back().target_state[c];
      }
      if (s[kRepairUnit] == 0 && s[c] < total_count) {
        outgoing.push_back({10.0, s});
        outgoing.back().target_state[kRepairUnit] = static_cast<int>(c) + 1;
      }
      if (s[kRepairUnit] == static_cast<int>(c) + 1) {
        outgoing.push_back({repair_rates[c], s});
        ++outgoing.back().target_state[c];
        outgoing.back().target_state[kRepairUnit] = 0;
      }
    }
    return outgoing;
  };
}

inline bool meets_service_level(const std::vector<int>& s, int k) {
  return (s[kLeftWorkstations] >= k && s[kSwitchLeft] != 0) ||
         (s[kRightWorkstations] >= k && s[kSwitchRight] != 0) ||
         (s[kLeftWorkstations] + s[kRightWorkstations] >= k && s[kSwitchLeft] != 0 &&
          s[kSwitchRight] != 0 && s[kBackbone] != 0);
}

}  // namespace cluster

}  // namespace nines::solve_test
