// Tests evaluations: functions of many signals, whose results the simulator caches.
#include <cmath>

#include "tests/engine/contract/contract_fixtures.hpp"

namespace nines::contract_test {
namespace {

/// Builds a model of 70 components (two pattern words) with an evaluation that counts the ones that
/// are up, a gate over its outputs, and a second evaluation over both.
std::shared_ptr<const Model> evaluation_model() {
  ModelBuilder b;
  std::vector<SignalId> up;
  for (int i = 0; i < 70; ++i) {
    const ComponentId c =
        b.add_component("c" + std::to_string(i), {{"f", exponential(50.0 + i), exponential(20)}});
    up.push_back(b.up_signal(c));
  }
  const auto count = [](const std::uint64_t* pattern) {
    return __builtin_popcountll(pattern[0]) + __builtin_popcountll(pattern[1]);
  };
  const auto outputs =
      b.add_evaluation({"counts",
                        up,
                        {"most", "even"},
                        1,
                        [count](const std::uint64_t* pattern, std::uint8_t* out, double* numbers) {
                          const int n = count(pattern);
                          out[0] = n >= 54;
                          out[1] = n % 2 == 0;
                          numbers[0] = std::floor(n / 10.0);
                        }});
  const SignalId either = b.add_gate("either", 1, outputs);
  const auto last = b.add_evaluation({"both",
                                      {either, outputs[0], up[3]},
                                      {"xor"},
                                      0,
                                      [](const std::uint64_t* pattern, std::uint8_t* out, double*) {
                                        out[0] = __builtin_popcountll(pattern[0]) % 2 != 0;
                                      }});
  for (const SignalId signal : {outputs[0], outputs[1], either, last[0]}) b.observe(signal);
  // A reaction copies the last output into a cell, so that the state depends on the evaluations.
  const CellId mirror = b.add_cell({"seen", 0, 1, 0});
  b.add_reaction("watcher", make_reaction([=](Context& context, Wake) {
                   context.set(mirror, context.value(last[0]) ? 1 : 0);
                 }),
                 {{last[0]}, {}});
  b.observe(b.nonzero_signal(mirror));
  return b.build();
}

TEST(Evaluation, BothSimulatorsAgree) {
  const auto model = evaluation_model();
  for (std::uint32_t run = 0; run < 20; ++run) {
    const RunLog log = run_both(*model, 300, run);
    EXPECT_GT(log.outputs.changes.size(), 300u);
    EXPECT_GT(log.outputs.first_numbers.size(), 10u);
  }
}

TEST(Evaluation, ContinuesIdenticallyFromACopiedState) {
  const auto model = evaluation_model();
  EventLog original, resumed;
  OutputLog original_outputs, resumed_outputs;
  Simulator simulator(*model, {1}, {&original_outputs}, &original);
  simulator.begin_run(3);
  simulator.advance(100);
  const State copy = simulator.current_state();
  original.events.clear();
  original_outputs.changes.clear();
  simulator.advance(300);
  Simulator other(*model, {1}, {&resumed_outputs}, &resumed);
  other.load(copy);
  other.advance(300);
  EXPECT_EQ(original.events, resumed.events);
  EXPECT_EQ(original_outputs.changes, resumed_outputs.changes);
  EXPECT_EQ(simulator.current_state().signal_values, other.current_state().signal_values);
}

TEST(Evaluation, FastPathReachesTheSameStates) {
  // Without an event observer, the simulator's fast path reads the evaluation cache directly.
  const auto model = evaluation_model();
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
      ASSERT_EQ(unobserved.current_state().cells, observed.current_state().cells);
    }
  }
}

}  // namespace
}  // namespace nines::contract_test
