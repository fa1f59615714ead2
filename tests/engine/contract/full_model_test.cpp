// Tests determinism, and copies and branches of the state, on a model with every feature.
#include <algorithm>
#include <cmath>

#include "tests/engine/contract/contract_fixtures.hpp"

namespace nines::contract_test {
namespace {

/// Builds a model that uses the whole contract with random times: nodes with several modes, a
/// detection timer, a random failover target, a backlog, an induced failure, and rewards.
std::shared_ptr<const Model> model_with_every_feature(int extra_components = 0) {
  ModelBuilder b;
  const auto node = [&](const std::string& name) {
    return b.add_component(name,
                           {{"software", exponential(500), lognormal(20, 1.0)},
                            {"hardware", weibull(1.5, 4000), gamma_distribution(2.0, 50)},
                            {"slow", exponential(900), uniform(5, 60), FailureEffect::degraded}},
                           deterministic(3));
  };
  const ComponentId first = node("first");
  const ComponentId second = node("second");
  b.allow_reaction_control(second);
  b.allow_reaction_control(first);
  const ComponentId link = b.add_component("line", {{"cut", exponential(300), exponential(30)}});
  for (int i = 0; i < extra_components; ++i) {
    b.add_component("extra-" + std::to_string(i), {{"f", exponential(100), exponential(10)}});
  }
  const VariableId active = b.add_variable({"active", 0, 2, 1});
  const VariableId is_full = b.add_variable({"full", 0, 1, 0});
  const FluidId backlog = b.add_fluid({"backlog", 0.0, 500.0, 0.0});
  const MeasureId lost = b.add_measure("lost");
  const MeasureId failover_cost = b.add_measure("toll");
  const TimerId detection_timer = b.add_timer("noticed");
  const DistributionId detection = b.add_distribution(uniform(1, 4));
  const DistributionId cost = b.add_distribution(lognormal(10, 0.5));
  const SignalId serving = b.nonzero_signal(active);
  const SignalId service_up = b.add_gate("whole", 3, {{serving, 2}, {b.up_signal(link), 1}});
  b.mark_observed(service_up);
  b.add_reaction("failover", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.kind == WakeReason::Kind::run_start) {
                     context.set_aging_speed(second, 0.3);
                   } else if (why.kind == WakeReason::Kind::signal) {
                     const int now = context.variable(active);
                     const bool active_is_up =
                         now == 1 ? context.is_up(first) : now == 2 && context.is_up(second);
                     if (!active_is_up && !context.is_pending(detection_timer))
                       context.start(detection_timer, detection);
                   } else if (why.is(detection_timer)) {
                     const double weights[] = {context.is_up(first) ? 2.0 : 0.0,
                                               context.is_up(second) ? 1.0 : 0.0, 0.2};
                     const int chosen = static_cast<int>(context.choose(weights)) + 1;
                     context.set(active, chosen == 3 ? 0 : chosen);
                     context.set_aging_speed(second, chosen == 2 ? 1.0 : 0.3);
                     context.add_reward(lost, {1.0, kNone<DistributionId>, backlog});
                     context.add_reward(failover_cost, {1.0, cost});
                     if (chosen == 3) context.start(detection_timer, detection);
                   }
                 }),
                 {{b.up_signal(first), b.up_signal(second)}, {}});
  const TimerId overflow = b.add_timer("overflow");
  b.add_reaction("stream", make_reaction([=](ReactionContext& context, WakeReason why) {
                   if (why.is(overflow)) {
                     context.set(is_full, 1);
                     context.fail(FailureModeId{0});
                   } else if (context.is_up(link)) {
                     context.set(is_full, 0);
                     context.cancel(overflow);
                     context.relax_towards(backlog, 0.0, 0.2);
                   } else {
                     context.set_flow_rate(backlog, 5.0);
                     if (!context.is_pending(overflow))
                       context.fire_timer_at_level(backlog, 200.0, overflow);
                   }
                 }),
                 {{b.up_signal(link)}, {}});
  return b.build();
}

TEST(FullModel, FastAndReferenceSimulatorsAgree) {
  const auto model = model_with_every_feature();
  std::size_t event_count = 0;
  for (std::uint32_t run = 0; run < 40; ++run) {
    const RunLog log = run_both_simulators(*model, 20'000, run, 77);
    event_count += log.trace.events.size();
    EXPECT_FALSE(log.outputs.rewards.empty());
    EXPECT_FALSE(log.outputs.signal_changes.empty());
  }
  EXPECT_GT(event_count, 20'000u);
}

EventLog record_events(const Model& model, SimdWidth width, std::vector<Observer*> observers = {}) {
  EventLog trace;
  Simulator simulator(model, {3, StartCondition::all_components_new, width, 20'000},
                      std::move(observers), &trace);
  for (std::uint32_t run = 0; run < 5; ++run) {
    simulator.begin_run(run);
    simulator.advance(20'000);
    simulator.end_run();
  }
  return trace;
}

TEST(FullModel, IsBitIdenticalAtEverySimdWidth) {
  const auto model = model_with_every_feature();
  const EventLog scalar = record_events(*model, SimdWidth::scalar);
  EXPECT_EQ(record_events(*model, SimdWidth::avx2).events, scalar.events);
  EXPECT_EQ(record_events(*model, SimdWidth::avx512).events, scalar.events);
}

TEST(FullModel, IsUnaffectedByObservers) {
  const auto model = model_with_every_feature();
  ObserverCallLog outputs;
  EXPECT_EQ(record_events(*model, SimdWidth::automatic, {&outputs}).events,
            record_events(*model, SimdWidth::automatic).events);
}

TEST(FullModel, IsUnaffectedByUnconnectedComponents) {
  const auto base = model_with_every_feature(0);
  const auto extended = model_with_every_feature(3);
  const std::size_t modes = base->failure_modes.size();
  const EventLog a = record_events(*base, SimdWidth::automatic);
  const EventLog b = record_events(*extended, SimdWidth::automatic);
  std::size_t extra = 0;
  std::vector<std::pair<double, std::string>> base_events, extended_events;
  for (const auto& event : a.events)
    base_events.emplace_back(event.t_s, base->event_source_name(event.source));
  for (const auto& event : b.events) {
    const std::string name = extended->event_source_name(event.source);
    name.starts_with("extra-") ? void(++extra)
                               : void(extended_events.emplace_back(event.t_s, name));
  }
  EXPECT_GT(extra, 100u);
  EXPECT_GT(modes, 0u);
  EXPECT_EQ(base_events, extended_events);
}

TEST(State, CopyProducesTheSameLaterEvents) {
  const auto model = model_with_every_feature();
  EventLog first;
  Simulator simulator(*model, {5}, {}, &first);
  simulator.begin_run(9);
  simulator.advance(3000);
  const State snapshot = simulator.current_state();
  first.events.clear();
  simulator.advance(20'000);

  EventLog second;
  Simulator other(*model, {5}, {}, &second);
  other.load(snapshot);
  other.advance(20'000);
  EXPECT_GT(first.events.size(), 100u);
  EXPECT_EQ(first.events, second.events);
}

TEST(Branch, DivergesFromTheOriginalRunReproducibly) {
  const auto model = model_with_every_feature();
  Simulator simulator(*model, {5});
  simulator.begin_run(9);
  simulator.advance(3000);
  const auto future = [&](const State& state) {
    EventLog trace;
    Simulator other(*model, {5}, {}, &trace);
    other.load(state);
    other.advance(20'000);
    return trace.events;
  };
  const auto trunk = future(simulator.current_state());
  const auto one = future(make_branch(*model, simulator.current_state(), 5, 1));
  const auto two = future(make_branch(*model, simulator.current_state(), 5, 2));
  EXPECT_NE(trunk, one);
  EXPECT_NE(trunk, two);
  EXPECT_NE(one, two);
  EXPECT_EQ(one, future(make_branch(*model, simulator.current_state(), 5, 1)));
}

TEST(Branch, DoesNotAffectLaterRunsOfTheSimulator) {
  const auto model = model_with_every_feature();
  const auto run_three = [&](Simulator& simulator, EventLog& trace) {
    trace.events.clear();
    simulator.begin_run(3);
    simulator.advance(5000);
    return trace.events;
  };
  EventLog fresh_trace, used_trace;
  Simulator fresh(*model, {5}, {}, &fresh_trace);
  Simulator used(*model, {5}, {}, &used_trace);
  used.begin_run(9);
  used.advance(1000);
  used.load(make_branch(*model, used.current_state(), 5, 1));
  used.advance(5000);
  EXPECT_EQ(run_three(used, used_trace), run_three(fresh, fresh_trace));
}

TEST(Branch, DrawsResidualLifetimesFromTheConditionalDistribution) {
  // Kolmogorov–Smirnov test of the residual lifetimes at age 700.
  ModelBuilder b;
  b.add_component("c", {{"f", weibull(2.0, 1000), deterministic(1e9)}});
  const auto model = b.build();
  const Distribution& distribution = *model->distributions[0];
  std::vector<double> ratios;
  Simulator simulator(*model, {11});
  for (std::uint32_t run = 0; run < 30'000; ++run) {
    simulator.begin_run(run);
    simulator.advance(700);
    if (simulator.current_state().mode_failed[0] != 0) continue;
    const State snapshot = make_branch(*model, simulator.current_state(), 11, 1);
    const double lifetime = 700 + snapshot.scheduled_events[0].remaining_s;
    // This ratio is uniform on (0, 1) if the draws are correct.
    ratios.push_back(distribution.survival(lifetime) / distribution.survival(700));
  }
  std::sort(ratios.begin(), ratios.end());
  const auto n = static_cast<double>(ratios.size());
  double ks_statistic = 0.0;
  for (std::size_t i = 0; i < ratios.size(); ++i) {
    ks_statistic =
        std::max(ks_statistic, std::fabs(ratios[i] - (static_cast<double>(i) + 0.5) / n));
  }
  EXPECT_GT(n, 10'000);
  EXPECT_LT(ks_statistic, 2.7 / std::sqrt(n));
}

TEST(InjectedFailure, DoesNotShiftTheDrawsOfOtherComponents) {
  const auto model = model_with_every_feature();
  const auto link_events = [&](bool inject) {
    EventLog trace;
    Simulator simulator(*model, {5}, {}, &trace);
    simulator.begin_run(2);
    simulator.advance(100);
    if (inject) simulator.inject_failure(FailureModeId{1});
    simulator.advance(20'000);
    // Return the failure and repair times of the component "line".
    return trace.firing_times_of(
        model->event_source(FailureModeId{model->components[2].first_mode}));
  };
  EXPECT_GT(link_events(true).size(), 50u);
  EXPECT_EQ(link_events(true), link_events(false));
}

}  // namespace
}  // namespace nines::contract_test
