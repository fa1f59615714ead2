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

}  // namespace
}  // namespace nines::contract_test
