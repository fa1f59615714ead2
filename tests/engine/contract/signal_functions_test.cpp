// Tests signal functions: pure functions of many signals, whose results the simulator caches.
#include <cmath>

#include "tests/engine/contract/contract_fixtures.hpp"

namespace nines::contract_test {
namespace {

/// Builds a model of 70 components (two words of input bits) with a signal function that counts the
/// ones that are up, a gate over its outputs, and a second signal function over both.
std::shared_ptr<const Model> model_with_signal_functions() {
  ModelBuilder b;
  std::vector<SignalId> up;
  for (int i = 0; i < 70; ++i) {
    const ComponentId c =
        b.add_component("c" + std::to_string(i), {{"f", exponential(50.0 + i), exponential(20)}});
    up.push_back(b.up_signal(c));
  }
  const auto count = [](const std::uint64_t* input_bits) {
    return __builtin_popcountll(input_bits[0]) + __builtin_popcountll(input_bits[1]);
  };
  const auto outputs = b.add_signal_function(
      {"counts",
       up,
       {"most", "even"},
       1,
       [count](const std::uint64_t* input_bits, std::uint8_t* out, double* numbers) {
         const int n = count(input_bits);
         out[0] = n >= 54;
         out[1] = n % 2 == 0;
         numbers[0] = std::floor(n / 10.0);
       }});
  const SignalId either = b.add_gate("either", 1, outputs);
  const auto last =
      b.add_signal_function({"both",
                             {either, outputs[0], up[3]},
                             {"xor"},
                             0,
                             [](const std::uint64_t* input_bits, std::uint8_t* out, double*) {
                               out[0] = __builtin_popcountll(input_bits[0]) % 2 != 0;
                             }});
  for (const SignalId signal : {outputs[0], outputs[1], either, last[0]}) b.mark_observed(signal);
  // A reaction copies the last output to a variable, so that the state depends on the functions.
  const VariableId mirror = b.add_variable({"seen", 0, 1, 0});
  b.add_reaction("watcher", make_reaction([=](ReactionContext& context, WakeReason) {
                   context.set(mirror, context.value(last[0]) ? 1 : 0);
                 }),
                 {{last[0]}, {}});
  b.mark_observed(b.nonzero_signal(mirror));
  return b.build();
}

TEST(SignalFunction, BothSimulatorsAgree) {
  const auto model = model_with_signal_functions();
  for (std::uint32_t run = 0; run < 20; ++run) {
    const RunLog log = run_both_simulators(*model, 300, run);
    EXPECT_GT(log.outputs.signal_changes.size(), 300u);
    EXPECT_GT(log.outputs.numeric_output_0_history.size(), 10u);
  }
}

TEST(SignalFunction, ContinuesIdenticallyFromACopiedState) {
  const auto model = model_with_signal_functions();
  EventLog original, resumed;
  ObserverCallLog original_outputs, resumed_outputs;
  Simulator simulator(*model, {1}, {&original_outputs}, &original);
  simulator.begin_run(3);
  simulator.advance(100);
  const State copy = simulator.current_state();
  original.events.clear();
  original_outputs.signal_changes.clear();
  simulator.advance(300);
  Simulator other(*model, {1}, {&resumed_outputs}, &resumed);
  other.load(copy);
  other.advance(300);
  EXPECT_EQ(original.events, resumed.events);
  EXPECT_EQ(original_outputs.signal_changes, resumed_outputs.signal_changes);
  EXPECT_EQ(simulator.current_state().signal_values, other.current_state().signal_values);
}

TEST(SignalFunction, FastPathReachesTheSameStates) {
  // Without an event observer, the simulator's fast path reads the function cache directly.
  const auto model = model_with_signal_functions();
  EventLog trace;
  Simulator unobserved(*model, {1});
  Simulator observed(*model, {1}, {}, &trace);
  for (std::uint32_t run = 0; run < 5; ++run) {
    unobserved.begin_run(run);
    observed.begin_run(run);
    for (int t = 10; t <= 300; t += 10) {
      unobserved.advance(t);
      observed.advance(t);
      ASSERT_EQ(unobserved.current_state().signal_values, observed.current_state().signal_values);
      ASSERT_EQ(unobserved.current_state().variables, observed.current_state().variables);
    }
  }
}

/// Outputs each input as a number and as a signal, and counts the inputs that it was given.
class CopyingEvaluator final : public IncrementalEvaluator {
 public:
  explicit CopyingEvaluator(std::size_t& work) : work_(work) {}
  void update(const std::uint64_t* input_bits, std::span<const std::uint32_t> changed_inputs,
              FunctionOutputs& outputs) override {
    work_ += changed_inputs.size();
    for (const std::uint32_t i : changed_inputs) {
      const bool value = ((input_bits[i / 64] >> (i % 64)) & 1U) != 0;
      outputs.set_signal(i, value);
      outputs.set_number(i, value ? 1.0 : 0.0);
    }
  }

 private:
  std::size_t& work_;
};

TEST(SignalFunction, IncrementalEvaluationWakesOnlyTheWatchersOfChangedNumbers) {
  constexpr std::size_t kCount = 70;
  std::size_t work = 0;
  ModelBuilder b;
  SignalFunctionSpec spec{"copy", {}, {}, kCount, {}};
  for (std::size_t i = 0; i < kCount; ++i) {
    const std::string name = "c" + std::to_string(i);
    spec.inputs.push_back(
        b.up_signal(b.add_component(name, {{"f", exponential(50), exponential(20)}})));
    spec.output_names.push_back(name + "/copy");
  }
  spec.compute = [](const std::uint64_t* input_bits, std::uint8_t* out, double* numbers) {
    for (std::size_t i = 0; i < kCount; ++i)
      numbers[i] = out[i] = (input_bits[i / 64] >> (i % 64)) & 1U;
  };
  spec.make_incremental_evaluator = [&work] { return std::make_unique<CopyingEvaluator>(work); };
  b.mark_observed(b.add_signal_function(std::move(spec))[66]);
  const NumericOutput watched{b.last_added_signal_function(), 66};
  const MeasureId wakes = b.add_measure("wakes");
  WatchList watches;
  watches.numeric_outputs = {watched};
  b.add_reaction("watcher", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::run_start) return;
                   context.add_reward(wakes, {context.numeric_output(watched.function, 66)});
                 }),
                 std::move(watches));
  const RunLog log = run_both_simulators(*b.build(), 300);
  ASSERT_GT(log.outputs.signal_changes.size(), 2u);
  ASSERT_EQ(log.outputs.rewards.size(), log.outputs.signal_changes.size());
  for (std::size_t i = 0; i < log.outputs.rewards.size(); ++i)
    EXPECT_EQ(log.outputs.rewards[i].amount, log.outputs.signal_changes[i].value ? 1.0 : 0.0);
  EXPECT_EQ(work, kCount + log.trace.events.size());
}

TEST(SignalFunction, IsNotEvaluatedBetweenVariablesThatAreSetTogether) {
  ModelBuilder b;
  const VariableId first = b.add_variable({"first"});
  const VariableId second = b.add_variable({"second"});
  std::vector<std::uint64_t> evaluated;
  const std::vector<SignalId> flags{b.nonzero_signal(first), b.equals_signal(second, 1)};
  const SignalId count = b.add_gate("count", 1, flags);
  b.add_signal_function(
      {"log", flags, {}, 0, [&](const std::uint64_t* bits, std::uint8_t*, double*) {
         evaluated.push_back(bits[0]);
       }});
  b.add_reaction("setter", make_reaction([=](ReactionContext& context, WakeReason) {
                   const ReactionContext::Assignment both[] = {{first, 1}, {second, 1}};
                   context.set_together(both);
                 }),
                 {});
  const auto model = b.build();
  Simulator simulator(*model, {1});
  simulator.begin_run(0);
  EXPECT_EQ(evaluated, (std::vector<std::uint64_t>{0, 3}));
  EXPECT_EQ(simulator.gate_sum(count), 2);
}

/// Failures and repairs that the fast path processes in one step leave the same state and count.
TEST(FastPath, SkipsAbsorbedFailuresWithoutChangingTheRun) {
  ModelBuilder b;
  std::vector<SignalId> up;
  for (int i = 0; i < 6; ++i) {
    up.push_back(b.up_signal(
        b.add_component("c" + std::to_string(i), {{"f", exponential(100), exponential(4)}})));
  }
  const SignalId pair = b.any_of("pair", {up[0], up[1]});
  b.mark_observed(b.add_gate("most", 2, {pair, up[2], up[3]}));
  b.mark_observed(b.add_signal_function(
      {"either",
       {up[4], up[5]},
       {"any"},
       0,
       [](const std::uint64_t* bits, std::uint8_t* out, double*) { out[0] = bits[0] != 0; }})[0]);
  const auto model = b.build();
  EventLog trace;
  ObserverCallLog fast_log, slow_log;
  Simulator fast(*model, {1}, {&fast_log});
  Simulator slow(*model, {1}, {&slow_log}, &trace);
  fast.begin_run(0);
  slow.begin_run(0);
  for (int t = 100; t <= 100'000; t += 100) {
    fast.advance(t);
    slow.advance(t);
    ASSERT_EQ(fast.current_state(), slow.current_state()) << t;
  }
  EXPECT_EQ(fast.event_count(), slow.event_count());
  EXPECT_GT(slow_log.signal_changes.size(), 100u);
  EXPECT_EQ(fast_log.signal_changes, slow_log.signal_changes);
}

}  // namespace
}  // namespace nines::contract_test
