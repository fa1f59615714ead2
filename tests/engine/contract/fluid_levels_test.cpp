// Tests fluids and the times at which they cross a level.
#include <cmath>

#include "tests/engine/contract/contract_fixtures.hpp"

namespace nines::contract_test {
namespace {

TEST(Fluid, FlowsLinearlyBetweenItsLimits) {
  ModelBuilder b;
  const FluidId fluid = b.add_fluid({"f", 0.0, 100.0, 20.0});
  const TimerId at_80 = b.add_timer("at 80");
  const TimerId at_zero = b.add_timer("at zero");
  const TimerId unreachable = b.add_timer("unreachable");
  const TimerId clock = b.add_timer("clock");
  const DistributionId wait = b.add_distribution(deterministic(60));
  const MeasureId level = b.add_measure("level");
  b.add_reaction("r", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::run_start) {
                     context.set_flow_rate(fluid, 2.0);
                     context.fire_timer_at_level(fluid, 80.0, at_80);
                     context.fire_timer_at_level(fluid, 101.0, unreachable);
                     context.start(clock, wait);
                   } else if (why.is(clock)) {
                     // the level has been at its maximum since t = 40
                     context.add_reward(level, {1.0, kNone<DistributionId>, fluid});
                     context.set_flow_rate(fluid, -4.0);
                     context.fire_timer_at_level(fluid, 0.0, at_zero);
                   } else if (why.is(at_zero)) {
                     context.add_reward(level, {1.0, kNone<DistributionId>, fluid});
                   }
                 }),
                 {});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 1000);
  EXPECT_EQ(log.trace.firing_times_of(model->event_source(at_80)), Times{30});
  EXPECT_EQ(log.trace.firing_times_of(model->event_source(at_zero)), Times{85});
  EXPECT_TRUE(log.trace.firing_times_of(model->event_source(unreachable)).empty());
  EXPECT_EQ(log.outputs.rewards[0].amount, 100.0);
  EXPECT_EQ(log.outputs.rewards[1].amount, 0.0);
}

TEST(Fluid, CrossingTimeFollowsAChangeOfRelaxationRate) {
  ModelBuilder b;
  const FluidId fluid = b.add_fluid({"f", 0.0, 1000.0, 100.0});
  const TimerId low = b.add_timer("low");
  const TimerId clock = b.add_timer("clock");
  const DistributionId wait = b.add_distribution(deterministic(5));
  b.add_reaction("r", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::run_start) {
                     context.relax_towards(fluid, 0.0, 0.1);
                     context.fire_timer_at_level(fluid, 10.0, low);
                     context.start(clock, wait);
                   } else if (why.is(clock)) {
                     context.relax_towards(fluid, 0.0, 0.4);
                   }
                 }),
                 {});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 1000);
  // The level is 100 exp(-0.5) after 5 s, and then decays as exp(-0.4 t) until it reaches 10.
  const double expected = 5.0 + std::log(100.0 * std::exp(-0.5) / 10.0) / 0.4;
  ASSERT_EQ(log.trace.firing_times_of(model->event_source(low)).size(), 1u);
  EXPECT_NEAR(log.trace.firing_times_of(model->event_source(low))[0], expected, 1e-12 * expected);
}

TEST(LevelCrossing, TimeIsBitIdenticalAfterReloadingTheState) {
  ModelBuilder b;
  const ComponentId c = b.add_component("c", {{"f", deterministic(7), deterministic(3)}});
  const FluidId fluid = b.add_fluid({"f", 0.0, 1e9, 0.0});
  const TimerId timer = b.add_timer("t");
  b.add_reaction("r", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::run_start) {
                     context.set_flow_rate(fluid, 0.1);
                     context.fire_timer_at_level(fluid, 1.7, timer);
                   }
                 }),
                 {{b.up_signal(c)}, {}});
  const auto model = b.build();
  EventLog uninterrupted, reloaded;
  Simulator first(*model, {1}, {}, &uninterrupted);
  first.begin_run(0);
  first.advance(100);
  Simulator second(*model, {1}, {}, &reloaded);
  second.begin_run(0);
  for (double t = 0.37; t < 100; t += 0.37) {
    second.advance(t);
    second.load(State(second.current_state()));
  }
  EXPECT_EQ(uninterrupted.firing_times_of(model->event_source(timer)),
            reloaded.firing_times_of(model->event_source(timer)));
}

}  // namespace
}  // namespace nines::contract_test
