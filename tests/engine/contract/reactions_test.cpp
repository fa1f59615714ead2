// Tests what reactions can do and what wakes them: timers, choices, rewards, variables and signals.
#include <cmath>

#include "tests/engine/contract/contract_fixtures.hpp"

namespace nines::contract_test {
namespace {

TEST(Timer, CanBePausedSlowedAndCancelled) {
  ModelBuilder b;
  const TimerId slow = b.add_timer("slow");
  const TimerId cancelled = b.add_timer("gone");
  const TimerId clock = b.add_timer("clock");
  const DistributionId ten = b.add_distribution(deterministic(10));
  b.add_reaction("r", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::run_start) {
                     context.start(slow, ten);
                     context.set_speed(slow, 0.0);
                     context.start(cancelled, ten);
                     context.start(clock, ten);
                     context.cancel(cancelled);
                   } else if (why.is(clock)) {
                     EXPECT_TRUE(context.is_pending(slow));
                     EXPECT_FALSE(context.is_pending(cancelled));
                     context.set_speed(slow, 0.25);
                   }
                 }),
                 {});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 1000);
  EXPECT_EQ(log.trace.firing_times_of(model->event_source(slow)), Times{50});
  EXPECT_TRUE(log.trace.firing_times_of(model->event_source(cancelled)).empty());
}

TEST(Choice, FollowsItsWeights) {
  ModelBuilder b;
  const ComponentId c = b.add_component("c", {{"a", deterministic(1), deterministic(1)}});
  const FailureModeId mode = b.failure_mode(c, 0);
  const MeasureId choice = b.add_measure("which");
  b.add_reaction("r", make_reaction([=](ReactionContext& context, WakeReason) {
                   if (!context.has_failed(mode)) return;
                   const double weights[] = {1.0, 0.0, 3.0};
                   context.add_reward(choice, {static_cast<double>(context.choose(weights))});
                 }),
                 {{}, {mode}});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 80'001);
  double twos = 0;
  for (const auto& e : log.outputs.rewards) {
    EXPECT_NE(e.amount, 1.0);
    twos += e.amount == 2.0;
  }
  const auto n = static_cast<double>(log.outputs.rewards.size());
  EXPECT_EQ(n, 40'000);
  EXPECT_NEAR(twos / n, 0.75, 5 * std::sqrt(0.75 * 0.25 / n));
}

TEST(Reward, IsAConstantARandomDrawOrAFluidLevel) {
  ModelBuilder b;
  const ComponentId c = b.add_component("c", {{"a", deterministic(10), deterministic(10)}});
  const FailureModeId mode = b.failure_mode(c, 0);
  const FluidId fluid = b.add_fluid({"backlog", 0.0, 1e9, 0.0});
  const MeasureId constant = b.add_measure("constant");
  const MeasureId drawn = b.add_measure("drawn");
  const MeasureId level = b.add_measure("level");
  const DistributionId distribution = b.add_distribution(exponential(8));
  b.add_reaction("r", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::run_start) context.set_flow_rate(fluid, 3.0);
                   if (!why.is(mode) || !context.has_failed(mode)) return;
                   context.add_reward(constant, {2.5});
                   context.add_reward(drawn, {0.5, distribution});
                   context.add_reward(level, {2.0, kNone<DistributionId>, fluid});
                   context.set_level(fluid, 0.0);
                 }),
                 {{}, {mode}});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 400'000);
  double sum = 0, n = 0;
  std::vector<double> levels;
  for (const auto& e : log.outputs.rewards) {
    if (e.measure == constant) {
      EXPECT_EQ(e.amount, 2.5);
    }
    if (e.measure == drawn) sum += e.amount, ++n;
    if (e.measure == level) levels.push_back(e.amount);
  }
  EXPECT_NEAR(sum / n, 4.0, 5 * 4.0 / std::sqrt(n));
  EXPECT_EQ(levels[0], 60.0);   // factor 2 × 3/s × 10 s
  EXPECT_EQ(levels[1], 120.0);  // factor 2 × 3/s × 20 s
}

TEST(SimultaneousEvents, CauseNoOutageOfZeroLength) {
  // Component b is repaired at the instant at which a fails, so the pair is never seen down.
  ModelBuilder b;
  const ComponentId a = b.add_component("a", {{"f", deterministic(100), deterministic(50)}});
  const ComponentId c = b.add_component("b", {{"f", deterministic(90), deterministic(10)}});
  const SignalId pair = b.add_gate("pair", 1, {b.up_signal(a), b.up_signal(c)});
  b.mark_observed(pair);
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 149);
  EXPECT_TRUE(log.outputs.signal_changes.empty());
}

TEST(EndlessEventLoop, ErrorNamesTheReaction) {
  ModelBuilder b;
  const VariableId variable = b.add_variable({"tick", 0, 1, 0});
  const SignalId flag = b.nonzero_signal(variable);
  b.add_reaction("restless", make_reaction([=](ReactionContext& context, WakeReason) {
                   context.set(variable, 1 - context.variable(variable));
                 }),
                 {{flag}, {}});
  const auto model = b.build();
  Simulator simulator(*model, {});
  try {
    simulator.begin_run(0);
    FAIL() << "an endless loop ended";
  } catch (const EndlessEventLoop& loop) {
    EXPECT_NE(std::string(loop.what()).find("restless"), std::string::npos) << loop.what();
  }
}

TEST(EndlessEventLoop, OfInstantFailuresAndRepairsIsDetected) {
  ModelBuilder b;
  b.add_component("mayfly", {{"f", deterministic(0), deterministic(0)}});
  const auto model = b.build();
  Simulator simulator(*model, {});
  simulator.begin_run(0);
  EXPECT_THROW(simulator.advance(1.0), EndlessEventLoop);
}

TEST(Timer, DrawsANewDurationAtEachStart) {
  // The timer starts when x fails, when y fails and when x is repaired. All three durations must
  // differ, although the first and the last start share a root cause.
  ModelBuilder b;
  const ComponentId x = b.add_component("x", {{"f", deterministic(100), deterministic(50)}});
  const ComponentId y = b.add_component("y", {{"f", deterministic(120), deterministic(1e6)}});
  const TimerId timer = b.add_timer("t");
  const DistributionId wait = b.add_distribution(exponential(1e-3));
  b.add_reaction("r", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::signal) context.start(timer, wait);
                 }),
                 {{b.up_signal(x), b.up_signal(y)}, {}});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 160);
  const Times fired = log.trace.firing_times_of(model->event_source(timer));
  ASSERT_EQ(fired.size(), 3u);
  EXPECT_NE(fired[0] - 100, fired[2] - 150);
  EXPECT_NE(fired[0] - 100, fired[1] - 120);
}

TEST(StateVariable, ChangeBetweenNonzeroValuesWakesWatchers) {
  ModelBuilder b;
  const VariableId role = b.add_variable({"role", 0, 2, 1});
  const TimerId timer = b.add_timer("t");
  const DistributionId ten = b.add_distribution(deterministic(10));
  b.add_reaction("changer", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::run_start) {
                     context.start(timer, ten);
                   } else {
                     context.set(role, 2);
                   }
                 }),
                 {});
  const MeasureId seen_role = b.add_measure("seen");
  b.add_reaction("watcher", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.is(role))
                     context.add_reward(seen_role, {static_cast<double>(context.variable(role))});
                 }),
                 {{}, {}, {role}});
  b.add_signal_function({"doubled",
                         {b.equals_signal(role, 2)},
                         {},
                         1,
                         [](const std::uint64_t* input_bits, std::uint8_t*, double* numbers) {
                           numbers[0] = (input_bits[0] & 1U) != 0 ? 4.0 : 2.0;
                         }});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 20);
  ASSERT_EQ(log.outputs.rewards.size(), 1u);
  EXPECT_EQ(log.outputs.rewards[0].amount, 2.0);
  EXPECT_EQ(log.outputs.numeric_output_0_history, (std::vector<double>{2.0, 4.0}));
}

TEST(Signal, GlitchWithinOneChangeWakesNoReaction) {
  // When the variable goes from 1 to 2, one signal falls and the other rises: their OR stays true.
  ModelBuilder b;
  const VariableId variable = b.add_variable({"cell", 0, 2, 1});
  const SignalId one = b.equals_signal(variable, 1);
  const SignalId two = b.equals_signal(variable, 2);
  const SignalId any = b.add_gate("any", 1, std::vector<SignalId>{one, two});
  const MeasureId woken = b.add_measure("woken");
  b.add_reaction("watcher", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.is(any)) context.add_reward(woken, {});
                 }),
                 {{any}, {}});
  const TimerId timer = b.add_timer("t");
  const DistributionId ten = b.add_distribution(deterministic(10));
  b.add_reaction("changer", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::timer)
                     context.set(variable, (context.variable(variable) + 1) % 3);
                   context.start(timer, ten);
                 }),
                 {});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 35);
  // The gate is unchanged at t = 10 (variable = 2), falls at 20 (0) and rises at 30 (1).
  ASSERT_EQ(log.outputs.rewards.size(), 2u);
  EXPECT_EQ(log.outputs.rewards[0].t_s, 20.0);
  EXPECT_EQ(log.outputs.rewards[1].t_s, 30.0);
}

}  // namespace
}  // namespace nines::contract_test
