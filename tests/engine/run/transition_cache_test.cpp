// Tests that repeating recorded transitions saves calls of reactions, and changes no run.
#include <cstddef>
#include <memory>
#include <string>

#include "engine/run/transition_cache.hpp"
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

TEST(TransitionCache, CallsReactionsOnlyInNewStates) {
  std::size_t calls = 0;
  const auto model = model_of_watched_components(1, calls);
  Simulator simulator(*model, {1});
  simulator.begin_run(0);
  simulator.advance(1e5);
  EXPECT_GT(simulator.event_and_wake_count() - simulator.event_count(), 5000u);
  EXPECT_LT(calls, 100u);
}

/// The model with 30 components has too many states for most of them to recur.
TEST(TransitionCache, ChangesNoRun) {
  std::size_t calls = 0;
  EXPECT_GT(run_both_simulators(*model_of_watched_components(2, calls), 2e4).outputs.rewards.size(),
            400u);
  EXPECT_GT(run_both_simulators(*model_of_watched_components(30, calls), 4e3).trace.events.size(),
            6000u);
}

TEST(TransitionCache, StaysValidInLoadedAndForkedStates) {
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

TEST(TransitionCache, StillDrawsRandomChoicesWithoutCallingTheReaction) {
  ModelBuilder b;
  const SignalId up = b.up_signal(b.add_component("c", {{"f", exponential(5), exponential(5)}}));
  const MeasureId outcome = b.add_measure("outcome");
  const DistributionId amount = b.add_distribution(exponential(1));
  std::size_t calls = 0;
  // Random rewards come before, between and after the choices, and use the same random stream.
  const auto wake = [=, &calls](ReactionContext& context, WakeReason) {
    ++calls;
    const double weights[] = {1.0, 3.0};
    for (int i = 0; i < 3 && context.choose(weights) == 1; ++i)
      context.add_reward(outcome, {1.0 + i, amount});
    context.add_reward(outcome, {10.0, amount});
  };
  b.add_reaction("chooser", make_reaction(wake), {{up}, {}});
  const auto model = b.build();
  EXPECT_GT(run_both_simulators(*model, 2000).outputs.rewards.size(), 600u);

  calls = 0;
  Simulator simulator(*model, {1});
  simulator.begin_run(0);
  simulator.advance(2000);
  EXPECT_EQ(calls, 1u + 2 * 4);  // the start, then four outcomes each of a failure and a repair
}

/// Outputs, as a signal and as a number, whether all inputs are true.
class AllUpEvaluator final : public IncrementalEvaluator {
 public:
  void update(const std::uint64_t* input_bits, std::span<const std::uint32_t>,
              FunctionOutputs& outputs) override {
    outputs.set_signal(0, input_bits[0] == 0x3F);
    outputs.set_number(0, input_bits[0] == 0x3F ? 1.0 : 0.0);
  }
};

/// The evaluator sees only the new states, so the simulator's outputs often differ from its own.
TEST(TransitionCache, KeepsIncrementalEvaluatorsInStep) {
  ModelBuilder b;
  SignalFunctionSpec spec{"all up", {}, {"all up"}, 1, {}};
  for (int i = 0; i < 6; ++i) {
    spec.inputs.push_back(b.up_signal(b.add_component(
        "c" + std::to_string(i), {{"f", exponential(50), exponential(5)}}, exponential(1))));
  }
  spec.compute = [](const std::uint64_t* input_bits, std::uint8_t* outputs, double* numbers) {
    numbers[0] = outputs[0] = input_bits[0] == 0x3F ? 1 : 0;
  };
  spec.make_incremental_evaluator = [] { return std::make_unique<AllUpEvaluator>(); };
  b.mark_observed(b.add_signal_function(std::move(spec))[0]);
  EXPECT_GT(run_both_simulators(*b.build(), 5000).outputs.signal_changes.size(), 400u);
}

TEST(TransitionCache, SwitchesItselfOffOnlyIfHitsAreRare) {
  for (const int hits_per_miss : {1, 3}) {
    TransitionCache cache;
    for (std::uint64_t state = 0; state < 10'000 && cache.is_enabled(); ++state) {
      cache.add(hash_mix(state), {});
      for (int i = 0; i < hits_per_miss; ++i) cache.count_hit();
    }
    EXPECT_EQ(cache.is_enabled(), hits_per_miss == 3);
  }
}

TEST(TransitionCache, StartsAgainWhenItIsFull) {
  TransitionRecord record;
  record.actions.resize(1000);
  TransitionCache cache;
  for (std::uint64_t state = 0; state < 500; ++state) {
    cache.add(hash_mix(state), record);
    for (int i = 0; i < 3; ++i) cache.count_hit();
  }
  ASSERT_TRUE(cache.is_enabled());
  EXPECT_EQ(cache.find(hash_mix(0)).kind, TransitionCache::Entry::Kind::empty);
  EXPECT_EQ(cache.actions_of(cache.find(hash_mix(499))).size(), 1000u);
}

}  // namespace
}  // namespace nines::contract_test
