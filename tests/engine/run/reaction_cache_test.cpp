// Tests that repeating recorded actions saves calls of reactions, and changes no run.
#include <cstddef>
#include <memory>
#include <string>

#include "engine/run/reaction_cache.hpp"
#include "tests/engine/contract/contract_fixtures.hpp"

namespace nines::contract_test {
namespace {

/// Adds a component whose reaction reads each kind of discrete state, and counts its calls.
void add_watched_component(ModelBuilder& b, const std::string& name, std::size_t& calls) {
  const ComponentId id =
      b.add_component(name, {{"f", exponential(50), exponential(5)}}, exponential(1));
  const FailureModeId mode = b.failure_mode(id, 0);
  const VariableId seen = b.add_variable({name + "/seen", 0, 2, 1});
  const FluidId backlog = b.add_fluid({name + "/backlog", 0.0, 1e9});
  const MeasureId loss = b.add_measure(name + "/loss");
  const DistributionId delay = b.add_distribution(exponential(3));
  const TimerId timer = b.add_timer(name + "/timer");
  b.mark_observed(b.equals_signal(seen, 2));
  const auto wake = [=, &calls](ReactionContext& context, WakeReason why) {
    ++calls;
    if (why.is(timer)) {
      context.add_reward(loss, {1.0 + context.inflow_per_s(backlog), delay, backlog});
      context.set_flow_rate(backlog, context.inflow_per_s(backlog) > 0 ? 0.0 : 2.0);
      context.set(seen, context.is_restarting(id) ? 2 : context.variable(seen) % 2);
    } else if (context.is_pending(timer)) {
      if (context.is_up(id)) context.cancel(timer);
    } else if (context.has_failed(mode)) {
      context.start(timer, delay);
    }
  };
  b.add_reaction(name + "#watcher", make_reaction(wake), {{b.up_signal(id)}, {mode}});
}

std::shared_ptr<const Model> model_of_watched_components(int count, std::size_t& calls) {
  ModelBuilder b;
  for (int i = 0; i < count; ++i) add_watched_component(b, "c" + std::to_string(i), calls);
  return b.build();
}

TEST(ReactionCache, CallsReactionsOnlyInNewStates) {
  std::size_t calls = 0;
  const auto model = model_of_watched_components(1, calls);
  Simulator simulator(*model, {1});
  simulator.begin_run(0);
  simulator.advance(1e5);
  EXPECT_GT(simulator.event_and_wake_count() - simulator.event_count(), 5000u);
  EXPECT_LT(calls, 100u);
}

/// The model with 30 components has too many states for most of them to recur.
TEST(ReactionCache, ChangesNoRun) {
  std::size_t calls = 0;
  EXPECT_GT(run_both_simulators(*model_of_watched_components(2, calls), 2e4).outputs.rewards.size(),
            400u);
  EXPECT_GT(run_both_simulators(*model_of_watched_components(30, calls), 4e3).trace.events.size(),
            6000u);
}

TEST(ReactionCache, StaysValidInLoadedAndForkedStates) {
  std::size_t calls = 0;
  const auto model = model_of_watched_components(2, calls);
  Simulator trunk(*model, {1});
  Simulator loaded(*model, {1});
  Simulator forked(*model, {1});
  trunk.begin_run(0);
  for (int t = 20; t < 20'000; t += 20) {
    loaded.load(trunk.current_state());
    forked.fork_from(trunk, 0);
    for (Simulator* simulator : {&trunk, &loaded, &forked}) simulator->advance(t);
    ASSERT_EQ(loaded.current_state(), trunk.current_state()) << t;
    ASSERT_EQ(forked.current_state(), trunk.current_state()) << t;
  }
}

TEST(ReactionCache, DoesNotRepeatARandomChoice) {
  ModelBuilder b;
  const SignalId up = b.up_signal(b.add_component("c", {{"f", exponential(5), exponential(5)}}));
  const MeasureId outcome = b.add_measure("outcome");
  b.add_reaction("chooser", make_reaction([=](ReactionContext& context, WakeReason) {
                   const double weights[] = {1.0, 1.0};
                   context.add_reward(outcome, {static_cast<double>(context.choose(weights))});
                 }),
                 {{up}, {}});
  EXPECT_GT(run_both_simulators(*b.build(), 1000).outputs.rewards.size(), 100u);
}

}  // namespace
}  // namespace nines::contract_test
