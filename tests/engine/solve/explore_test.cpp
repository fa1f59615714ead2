// Tests state-space exploration of a model that splits into independent modules.
#include <gtest/gtest.h>

#include "engine/contract/builder.hpp"
#include "engine/solve/explore.hpp"

namespace nines::explore_test {
namespace {

class NullVisitor final : public StateVisitor {
 public:
  void visit(StateId, const StateView&,
             const std::function<std::span<const double>(SignalFunctionId)>&) override {}
};

TEST(Explore, MergesModulesThatAReactionAccesses) {
  ModelBuilder model;
  const ComponentId a = model.add_component("a", {{"f", exponential(10.0), exponential(1.0)}});
  const ComponentId b = model.add_component("b", {{"f", exponential(10.0), exponential(1.0)}});
  const ComponentId c = model.add_component("c", {{"f", exponential(10.0), exponential(1.0)}});
  const VariableId variable = model.add_variable({"seen", 0, 1, 0});
  // Watches component a, but reads component c without declaring it.
  class ReactionWithUndeclaredRead final : public Reaction {
   public:
    ReactionWithUndeclaredRead(ComponentId component, VariableId variable)
        : component_(component), variable_(variable) {}
    void wake(ReactionContext& context, WakeReason why) const override {
      if (why.kind == WakeReason::Kind::signal)
        context.set(variable_, context.is_up(component_) ? 1 : 0);
    }

   private:
    ComponentId component_;
    VariableId variable_;
  };
  model.add_reaction("reads", std::make_unique<ReactionWithUndeclaredRead>(c, variable),
                     {{model.up_signal(a)}, {}});
  const auto built = model.build();
  ModulePartition modules(*built);
  EXPECT_TRUE(modules.are_separate(modules.element_of(a), modules.element_of(c)));
  NullVisitor visitor;
  const auto active = modules.modules_with_events();
  EXPECT_EQ(active.size(), 3U);
  EXPECT_FALSE(explore_module(*built, modules, active[0], {}, visitor).has_value());
  EXPECT_FALSE(modules.are_separate(modules.element_of(a), modules.element_of(c)));
  EXPECT_TRUE(modules.are_separate(modules.element_of(a), modules.element_of(b)));
}

/// Increments a variable modulo `modulus` each time its timer fires, and keeps the timer running.
class CyclicCounter final : public Reaction {
 public:
  CyclicCounter(TimerId timer, DistributionId distribution, VariableId variable, int modulus)
      : timer_(timer), distribution_(distribution), variable_(variable), modulus_(modulus) {}
  void wake(ReactionContext& context, WakeReason why) const override {
    if (why.is(timer_)) context.set(variable_, (context.variable(variable_) + 1) % modulus_);
    if (!context.is_pending(timer_)) context.start(timer_, distribution_);
  }

 private:
  TimerId timer_;
  DistributionId distribution_;
  VariableId variable_;
  int modulus_;
};

TEST(Explore, ReusedExplorerMatchesAFreshOne) {
  ModelBuilder model;
  std::vector<SignalId> up_signals;
  for (int i = 0; i < 4; ++i) {
    const std::string name = "c" + std::to_string(i);
    const ComponentId component =
        model.add_component(name, {{"f", exponential(10.0 + i), exponential(1.0)}});
    const VariableId variable = model.add_variable({name + "/count", 0, 2 + i, 1});
    const TimerId timer = model.add_timer(name + "/next");
    const DistributionId distribution = model.add_distribution(exponential(1.0 + i));
    up_signals.push_back(model.up_signal(component));
    model.add_reaction(name + "/counts",
                       std::make_unique<CyclicCounter>(timer, distribution, variable, 2 + i),
                       {{up_signals.back()}, {}});
  }
  model.mark_observed(model.add_gate("all", 4, up_signals));
  const auto built = model.build();
  ModulePartition modules(*built);
  const ExploreOptions options;
  NullVisitor visitor;
  ModuleExplorer explorer(*built, modules, options);
  int merges = 0;  // exploration aborts and merges modules when it finds an undeclared access
  for (std::size_t k = 0; k < modules.modules_with_events().size(); ++k) {
    while (!explorer.explore(modules.modules_with_events()[k], visitor)) ++merges;
  }
  EXPECT_GE(merges, 4);
  const auto active = modules.modules_with_events();
  ASSERT_EQ(active.size(), 4U);
  for (const std::size_t k : {0U, 1U, 2U, 3U, 1U, 0U}) {
    const auto reused = explorer.explore(active[k], visitor);
    const auto fresh = explore_module(*built, modules, active[k], options, visitor);
    ASSERT_TRUE(reused && fresh);
    EXPECT_EQ(reused->chain.size(), 2 * (2 + k)) << k;
    EXPECT_EQ(reused->chain.initial_probabilities, fresh->chain.initial_probabilities);
    EXPECT_EQ(reused->chain.outgoing_rates.column, fresh->chain.outgoing_rates.column);
    EXPECT_EQ(reused->chain.outgoing_rates.rate, fresh->chain.outgoing_rates.rate);
  }
}

}  // namespace
}  // namespace nines::explore_test
