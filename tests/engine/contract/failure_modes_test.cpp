// Tests how components age, fail, are repaired and restart.
#include <cmath>

#include "tests/engine/contract/contract_fixtures.hpp"

namespace nines::contract_test {
namespace {

TEST(FailureModes, AgeOnlyWhileTheComponentIsUp) {
  ModelBuilder b;
  b.add_component("c", {{"a", deterministic(100), deterministic(10)},
                        {"b", deterministic(150), deterministic(5)}});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 300);
  // Mode a fails at 100, when b has age 100. Ageing resumes at 110, and b fails at 160, when a has
  // age 50. Ageing resumes at 165, and a fails at 215.
  EXPECT_EQ(log.trace.firing_times_of(EventSourceId{0}), (Times{100, 110, 215, 225}));
  EXPECT_EQ(log.trace.firing_times_of(EventSourceId{1}), (Times{160, 165}));
}

TEST(FailureModes, KeepAgeingWhileTheComponentIsDegraded) {
  ModelBuilder b;
  b.add_component("c", {{"a", deterministic(100), deterministic(10)},
                        {"b", deterministic(60), deterministic(30), FailureEffect::degraded}});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 300);
  EXPECT_EQ(log.trace.firing_times_of(EventSourceId{0}), (Times{100, 110, 210, 220}));
  // Mode b is repaired at 90. Its ageing pauses while a is down: 100 to 110, and 210 to 220.
  EXPECT_EQ(log.trace.firing_times_of(EventSourceId{1}), (Times{60, 90, 160, 190, 260, 290}));
}

TEST(Restart, FollowsTheRepairAndPausesAgeing) {
  ModelBuilder b;
  const ComponentId c =
      b.add_component("c", {{"a", deterministic(100), deterministic(10)}}, deterministic(7));
  b.mark_observed(b.up_signal(c));
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 250);
  EXPECT_EQ(log.trace.firing_times_of(EventSourceId{0}), (Times{100, 110, 217, 227}));
  EXPECT_EQ(log.trace.firing_times_of(EventSourceId{1}), (Times{117, 234}));
  ASSERT_EQ(log.outputs.signal_changes.size(), 4u);
  EXPECT_EQ(log.outputs.signal_changes[1].t_s, 117);
}

TEST(FailureModes, FailAfterTheRemainingLifetimeGivenAnInitialAge) {
  ModelBuilder b;
  b.add_component("c", {{"a", deterministic(100), deterministic(10), FailureEffect::down,
                         RepairStart::immediate, 30.0}});
  const auto model = b.build();
  EXPECT_EQ(run_both_simulators(*model, 200).trace.firing_times_of(EventSourceId{0}),
            (Times{70, 80, 180, 190}));
}

TEST(AgingSpeed, ScalesAgeing) {
  ModelBuilder b;
  const ComponentId c = b.add_component("c", {{"a", deterministic(100), deterministic(10)}});
  b.allow_reaction_control(c);
  const TimerId timer = b.add_timer("later");
  const DistributionId fifty = b.add_distribution(deterministic(50));
  b.add_reaction("governor", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::run_start) {
                     context.set_aging_speed(c, 0.5);
                     context.start(timer, fifty);
                   } else {
                     context.set_aging_speed(c, 2.0);
                   }
                 }),
                 {});
  const auto model = b.build();
  // At half speed the age is 25 at t = 50. The remaining 75 take 37.5 s at double speed.
  EXPECT_EQ(run_both_simulators(*model, 90).trace.firing_times_of(EventSourceId{0}).front(), 87.5);
}

TEST(Repair, StartedByAReactionCanBePreempted) {
  ModelBuilder b;
  const ComponentId c = b.add_component("c", {{"a", deterministic(100), deterministic(10),
                                               FailureEffect::down, RepairStart::by_reaction}});
  const FailureModeId mode = b.failure_mode(c, 0);
  const TimerId timer = b.add_timer("t");
  const DistributionId four = b.add_distribution(deterministic(4));
  const VariableId stage = b.add_variable({"stage", 0, 3, 0});
  b.add_reaction("crew", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.is(mode) && context.has_failed(mode)) {
                     context.start_repair(mode);
                     context.start(timer, four);
                   } else if (why.is(timer)) {
                     const int now = context.variable(stage);
                     context.set(stage, now + 1);
                     context.set_repair_speed(mode,
                                              now == 0 ? 0.0 : 1.0);  // paused from 104 to 108
                     if (now == 0) context.start(timer, four);
                   }
                 }),
                 {{}, {mode}});
  const auto model = b.build();
  EXPECT_EQ(run_both_simulators(*model, 150).trace.firing_times_of(EventSourceId{0}),
            (Times{100, 114}));
}

TEST(FailureModes, EachHaveTheirOwnSignal) {
  ModelBuilder b;
  const ComponentId c =
      b.add_component("c", {{"slow", deterministic(10), deterministic(5), FailureEffect::degraded},
                            {"dead", deterministic(12), deterministic(3)}});
  const SignalId slow = b.not_failed_signal(b.failure_mode(c, 0));
  const SignalId dead = b.not_failed_signal(b.failure_mode(c, 1));
  b.mark_observed(slow);
  b.mark_observed(dead);
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 20);
  std::vector<std::pair<double, bool>> slow_at, dead_at;
  for (const ObserverCallLog::SignalChange& change : log.outputs.signal_changes) {
    (change.signal == slow ? slow_at : dead_at).emplace_back(change.t_s, change.value);
  }
  EXPECT_EQ(slow_at, (std::vector<std::pair<double, bool>>{{10, false}, {15, true}}));
  EXPECT_EQ(dead_at, (std::vector<std::pair<double, bool>>{{12, false}, {15, true}}));
}

TEST(Restart, RequestedByAReactionTakesARunningComponentDown) {
  // Restarts are requested at t = 40 (while up), 43 (while restarting) and 112 (while failed).
  ModelBuilder b;
  const ComponentId c =
      b.add_component("c", {{"f", deterministic(100), deterministic(10)}}, deterministic(7));
  b.mark_observed(b.up_signal(c));
  const TimerId timer = b.add_timer("t");
  const DistributionId first = b.add_distribution(deterministic(40));
  const DistributionId second = b.add_distribution(deterministic(3));
  const DistributionId third = b.add_distribution(deterministic(69));
  const VariableId step = b.add_variable({"step", 0, 3, 0});
  b.add_reaction("r", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::timer) {
                     context.restart(c);
                     context.set(step, context.variable(step) + 1);
                   }
                   const DistributionId delays[] = {first, second, third};
                   if (context.variable(step) < 3)
                     context.start(timer, delays[context.variable(step)]);
                 }),
                 {});
  const auto model = b.build();
  const RunLog log = run_both_simulators(*model, 140);
  std::vector<std::pair<double, bool>> changes;
  for (const ObserverCallLog::SignalChange& change : log.outputs.signal_changes) {
    changes.emplace_back(change.t_s, change.value);
  }
  // Down from 40 to 50, which delays the failure to 110. The request at 112 has no effect.
  EXPECT_EQ(changes, (std::vector<std::pair<double, bool>>{
                         {40, false}, {50, true}, {110, false}, {127, true}}));
}

TEST(EquilibriumStart, MatchesTheReferenceAndTheSteadyStateUnavailability) {
  ModelBuilder b;
  const ComponentId c = b.add_component("c", {{"f", weibull(0.7, 1000), lognormal(300, 1.0)}});
  b.mark_observed(b.up_signal(c));
  const auto model = b.build();
  int down = 0;
  const std::uint32_t runs = 20'000;
  EventLog fast, slow;
  Simulator simulator(*model, {8, StartCondition::equilibrium}, {}, &fast);
  ReferenceSimulator reference(*model, 8, StartCondition::equilibrium, {}, &slow);
  for (std::uint32_t run = 0; run < runs; ++run) {
    simulator.begin_run(run);
    down += simulator.is_up(c) ? 0 : 1;
    if (run >= 200) continue;
    simulator.advance(5000);
    reference.run(run, 5000);
  }
  EXPECT_GT(fast.events.size(), 200u);
  EXPECT_EQ(fast.events, slow.events);
  const double up_s = model->distributions[0]->mean();
  const double down_s = model->distributions[1]->mean();
  const double unavailability = down_s / (up_s + down_s);
  EXPECT_NEAR(down / static_cast<double>(runs), unavailability,
              5 * std::sqrt(unavailability * (1 - unavailability) / runs));
}

}  // namespace
}  // namespace nines::contract_test
