// Tests state-space exploration of a model that splits into independent modules.
#include <gtest/gtest.h>

#include "engine/contract/builder.hpp"
#include "engine/solve/explore.hpp"

namespace nines::explore_test {
namespace {

class NullVisitor final : public StateVisitor {
 public:
  void visit(StateId, const StateView&,
             const std::function<std::span<const double>(EvaluationId)>&) override {}
};

TEST(Explore, MergesModulesThatAReactionAccesses) {
  ModelBuilder model;
  const ComponentId a = model.add_component("a", {{"f", exponential(10.0), exponential(1.0)}});
  const ComponentId b = model.add_component("b", {{"f", exponential(10.0), exponential(1.0)}});
  const ComponentId c = model.add_component("c", {{"f", exponential(10.0), exponential(1.0)}});
  const CellId cell = model.add_cell({"seen", 0, 1, 0});
  // Watches component a, but reads component c without declaring it.
  class UndeclaredReader final : public Reaction {
   public:
    UndeclaredReader(ComponentId component, CellId cell) : component_(component), cell_(cell) {}
    void wake(Context& context, Wake why) const override {
      if (why.by == Wake::By::signal) context.set(cell_, context.is_up(component_) ? 1 : 0);
    }

   private:
    ComponentId component_;
    CellId cell_;
  };
  model.add_reaction("reads", std::make_unique<UndeclaredReader>(c, cell),
                     {{model.up_signal(a)}, {}});
  const auto built = model.build();
  ModulePartition modules(*built);
  EXPECT_TRUE(modules.are_separate(modules.atom_of(a), modules.atom_of(c)));
  NullVisitor visitor;
  const auto active = modules.active_modules();
  EXPECT_EQ(active.size(), 3U);
  EXPECT_FALSE(explore_module(*built, modules, active[0], {}, visitor).has_value());
  EXPECT_FALSE(modules.are_separate(modules.atom_of(a), modules.atom_of(c)));
  EXPECT_TRUE(modules.are_separate(modules.atom_of(a), modules.atom_of(b)));
}

/// Increments a cell modulo `modulus` each time its timer fires, and keeps the timer running.
class CyclicCounter final : public Reaction {
 public:
  CyclicCounter(TimerId timer, DistributionId distribution, CellId cell, int modulus)
      : timer_(timer), distribution_(distribution), cell_(cell), modulus_(modulus) {}
  void wake(Context& context, Wake why) const override {
    if (why.is(timer_)) context.set(cell_, (context.cell(cell_) + 1) % modulus_);
    if (!context.is_pending(timer_)) context.start(timer_, distribution_);
  }

 private:
  TimerId timer_;
  DistributionId distribution_;
  CellId cell_;
  int modulus_;
};

TEST(Explore, ReusedExplorerMatchesAFreshOne) {
  ModelBuilder model;
  std::vector<SignalId> up_signals;
  for (int i = 0; i < 4; ++i) {
    const std::string name = "c" + std::to_string(i);
    const ComponentId component =
        model.add_component(name, {{"f", exponential(10.0 + i), exponential(1.0)}});
    const CellId cell = model.add_cell({name + "/count", 0, 2 + i, 1});
    const TimerId timer = model.add_timer(name + "/next");
    const DistributionId distribution = model.add_distribution(exponential(1.0 + i));
    up_signals.push_back(model.up_signal(component));
    model.add_reaction(name + "/counts",
                       std::make_unique<CyclicCounter>(timer, distribution, cell, 2 + i),
                       {{up_signals.back()}, {}});
  }
  model.observe(model.add_gate("all", 4, up_signals));
  const auto built = model.build();
  ModulePartition modules(*built);
  const ExploreOptions options;
  NullVisitor visitor;
  ModuleExplorer explorer(*built, modules, options);
  int merges = 0;  // exploration aborts and merges modules when it finds an undeclared access
  for (std::size_t k = 0; k < modules.active_modules().size(); ++k) {
    while (!explorer.explore(modules.active_modules()[k], visitor)) ++merges;
  }
  EXPECT_GE(merges, 4);
  const auto active = modules.active_modules();
  ASSERT_EQ(active.size(), 4U);
  for (const std::size_t k : {0U, 1U, 2U, 3U, 1U, 0U}) {
    const auto reused = explorer.explore(active[k], visitor);
    const auto fresh = explore_module(*built, modules, active[k], options, visitor);
    ASSERT_TRUE(reused && fresh);
    EXPECT_EQ(reused->chain.size(), 2 * (2 + k)) << k;
    EXPECT_EQ(reused->chain.initial, fresh->chain.initial);
    EXPECT_EQ(reused->chain.outgoing.column, fresh->chain.outgoing.column);
    EXPECT_EQ(reused->chain.outgoing.rate, fresh->chain.outgoing.rate);
  }
}

}  // namespace
}  // namespace nines::explore_test
