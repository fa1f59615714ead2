// Tests the public API and campaigns: reproducibility, stopping rules, agreement with closed forms.
#include "studies/simulation/estimate/campaign.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include <gtest/gtest.h>

#include "engine/base/hash.hpp"
#include "engine/run/fluids.hpp"
#include "studies/nines.hpp"
#include "studies/report/json/run_json.hpp"
#include "studies/report/run/report.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/rows.hpp"
#include "studies/simulation/estimate/warm_up.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/engine/run/reference_simulator.hpp"
#include "tests/support/files.hpp"
#include "tests/support/program.hpp"
#include "tests/support/support.hpp"
#include "tests/support/test_size.hpp"
#include "topologies/loading/trim.hpp"

namespace nines::test::campaign_test {
namespace {

/// The API of nines.hpp finds topologies and simulates them in the same way as `nines run`.
TEST(PublicApi, MatchesADirectCampaign) {
  const LoadResult loaded = load_topology_file(resolve_topology_path("web-shop"));
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.runs = 640;
  const auto system = compile(*loaded.topology);
  const Estimates expected = estimate(*system, campaign, run_campaign(*system, campaign));
  const Results results = Simulation("web-shop").run({.runs = 640});
  EXPECT_EQ(results.runs, 640U);
  EXPECT_EQ(results.at("shop", "unavailability").value, expected.services[0].unavailability.value);
  EXPECT_EQ(results.at("shop", "unavailability").high, expected.services[0].unavailability.high);
  EXPECT_THROW(results.at("shop", "nothing"), std::out_of_range);
  EXPECT_THROW(Simulation("web-shpo"), std::runtime_error);
  EXPECT_THROW(Simulation::from_text("nines: 1\n"), std::runtime_error);
}

TEST(PublicApi, GivesTheVerdictAndItsReason) {
  const Results results = Simulation::from_text(
                              "nines: 1\n"
                              "components: {db: {mttf: 25y, time_to_repair: 2h}}\n"
                              "services: {shop: {through: db}}\n"
                              "objectives: {availability: 99.9 %, rto: 1h}\n")
                              .run();
  using Words = std::map<std::string, std::string>;
  EXPECT_EQ(results.verdicts, (Words{{"availability", "met"}, {"rto_s", "missed"}}));
  EXPECT_EQ(results.reasons, (Words{{"rto_s", "event"}}));
}

/// Covers an ordinary design, and one with ten nines in which plain runs see no outage.
TEST(PublicApi, AsNeededSamplingMatchesTheCliCsvOutput) {
  for (const std::string name : {"etcd-three", "three-of-everything"}) {
    const Results results = Simulation(name).run();
    const std::string rows = run_nines_cli("run " + name + " --csv --quiet").stdout_text;
    std::size_t count = 0;
    for (const auto& [subject, metrics] : results.figures) {
      for (const auto& [measure, range] : metrics) {
        const std::string row =
            fmt::format("\n{},{},{},{},{}\r", subject, measure, format_csv_number(range.value),
                        format_csv_number(range.low), format_csv_number(range.high));
        EXPECT_NE(rows.find(row), std::string::npos) << name << row;
        ++count;
      }
    }
    EXPECT_EQ(std::ranges::count(rows, '\n'), count + 1) << name;
    const auto has_downtime = [](const auto& subject) {
      return subject.second.contains("unavailability") &&
             subject.second.at("unavailability").value > 0;
    };
    EXPECT_TRUE(std::ranges::any_of(results.figures, has_downtime)) << name;
  }
}

/// The error for an unknown service lists the services; for an unknown metric, the metrics.
TEST(PublicApi, LookupErrorsListTheValidNames) {
  Results results;
  results.figures["shop"]["downtime_per_year_s"] = {};
  results.figures["shop"]["unavailability"] = {};
  results.figures["till"]["outages_per_year"] = {};
  const auto lookup_error = [&](const std::string& subject,
                                const std::string& metric) -> std::string {
    try {
      results.at(subject, metric);
    } catch (const std::out_of_range& error) {
      return error.what();
    }
    return "";
  };
  EXPECT_EQ(lookup_error("shop", "nines"),
            "'shop' has no measure 'nines'; available: downtime_per_year_s, unavailability");
  EXPECT_EQ(lookup_error("shpo", "nines"),
            "there is no service or group named 'shpo'; available: shop, till");
}

/// New components that wear out rarely fail in their first 20 days. In steady state they do fail.
TEST(PublicApi, StartsInSteadyStateOnRequest) {
  const Simulation simulation = Simulation::from_text(
      "nines: 1\n"
      "components: {users: {kind: client}, a: {kind: node, failures: {worn: {time_to_failure: "
      "weibull(shape=5 mean=100d), mttr: 1d}}}}\n"
      "groups: {g: {policy: active_active, members: a}}\n"
      "services: {s: {from: users, through: g}}\n");
  const double day_s = 86400.0;
  const auto outages = [&](bool steady_state) {
    return simulation.run({.runs = 1280, .horizon_s = 20 * day_s, .steady_state = steady_state})
        .at("s", "outages_per_year")
        .value;
  };
  EXPECT_LT(outages(false), 0.5);
  EXPECT_GT(outages(true), 2.5);  // expected: 365 / 101 = 3.6 outages a year
}

/// Every option gets a non-default value, so an option that is ignored changes the result.
TEST(PublicApi, PassesEveryOptionToTheCampaign) {
  const LoadResult loaded = load_topology_file(resolve_topology_path("one-server"));
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.runs = 640;
  campaign.horizon_s = 720.0 * kHour_s;
  campaign.seed = 7;
  campaign.confidence = 0.5;
  campaign.steady_state = true;
  const auto system = compile(*loaded.topology);
  const Estimates expected = estimate(*system, campaign, run_campaign(*system, campaign));
  const Results results = Simulation("one-server")
                              .run({.runs = 640,
                                    .horizon_s = 720.0 * kHour_s,
                                    .seed = 7,
                                    .confidence = 0.5,
                                    .threads = 1,
                                    .steady_state = true});
  const Estimate& unavailability = expected.services[0].unavailability;
  // A lower limit of 0 is the same at any confidence level, so it would hide an ignored option.
  EXPECT_GT(unavailability.low, 0.0);
  EXPECT_EQ(results.at("site", "unavailability").value, unavailability.value);
  EXPECT_EQ(results.at("site", "unavailability").low, unavailability.low);
  EXPECT_EQ(results.at("site", "unavailability").high, unavailability.high);
}

std::string library_yaml(const std::string& name) {
  return file_contents(library_topology_path(name));
}

std::string simulate_to_json(const std::string& text, const Campaign& campaign) {
  const Topology topology = topology_from_yaml(text);
  const auto system = compile(topology);
  Campaign with_objectives = campaign;
  with_objectives.measure_options.objectives.defaults.availability =
      topology.objectives.defaults.availability;
  with_objectives.measure_options.objectives.defaults.rto_s = topology.objectives.defaults.rto_s;
  const CampaignOutcome outcome = run_campaign(*system, with_objectives);
  const Assessment estimates = assess({&topology, *system, with_objectives, outcome});
  return report::report_json({topology, with_objectives, outcome, estimates, false});
}

/// Both nodes are down 1 h in 10 h, offset by 5 h, so they never overlap. A steady-state start
/// would treat them as independent, and must be rejected.
TEST(SteadyState, RejectsDeterministicFailureCycles) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a: {kind: node, failures: {u: {time_to_failure: 9h, time_to_repair: 1h}}}\n"
      "  b: {kind: node, age: 5h, failures: {u: {time_to_failure: 9h, time_to_repair: 1h}}}\n"
      "groups: {g: {policy: active_active, members: [a, b]}}\n"
      "services: {s: {from: users, through: g}}\n";
  Campaign campaign;
  campaign.runs = 64;
  EXPECT_TRUE(run_topology(text, campaign).service().no_downtime_seen);
  campaign.steady_state = true;
  EXPECT_THROW(run_topology(text, campaign), std::invalid_argument);
}

/// An event at a fixed time would fall into the discarded warm-up period, so it is rejected. An
/// experiment selected with `--experiment` is scheduled after the warm-up, and is counted.
TEST(SteadyState, RejectsOneOffEvents) {
  const std::string text =
      "nines: 1\ncomponents: {u: {kind: client}, \"w-[1..2]\": {kind: node, failures: {f: {mttf: "
      "30d, mttr: 1h}}}}\ngroups: {g: {policy: active_active, members: w-*}}\n"
      "services: {s: {from: u, through: g}}\n";
  Campaign campaign;
  campaign.steady_state = true;
  campaign.runs = 64;
  const std::string kill_experiment =
      "experiments: {k: {of: g, victims: all, when: {at: 1h}, for: 5min}}\n";
  for (const std::string& one_off :
       {kill_experiment, std::string("work: {k: {of: g, when: {at: 1h}, takes: 5min}}\n")}) {
    EXPECT_THROW(
        check_campaign_and_find_warm_up(*compile(topology_from_yaml(text + one_off)), campaign),
        std::invalid_argument);
  }
  const Topology topology = topology_from_yaml(text + kill_experiment);
  campaign.horizon_s = experiment_horizon_s(topology, "k");
  const auto system = compile(
      *filter_topology_events(std::make_shared<LazilyCompiledTopology>(topology), {false, "k"}));
  const CampaignOutcome outcome = run_campaign(*system, campaign);
  EXPECT_EQ(outcome.summary.services[0].runs_with_outage, 64u);
}

/// A run's first maintenance window comes sooner than later ones. That must not bias steady state.
TEST(SteadyState, MaintenanceDowntimeMatchesTheExactSolution) {
  const auto system = compile(
      topology_from_yaml("nines: 1\ncomponents:\n  users: {kind: client}\n  web: {kind: node}\n"
                         "groups: {g: {policy: active_active, members: web}}\n"
                         "services: {s: {from: users, through: g}}\n"
                         "work: {patch: {of: g, when: {every: 90d}, takes: 8h}}\n"),
      DistributionForm::memoryless);
  Campaign campaign;
  campaign.runs = quick_or_long<std::uint64_t>(20'000, 80'000);
  campaign.horizon_s = 90 * 86400.0;
  campaign.steady_state = true;
  const Estimates estimates = estimate(*system, campaign, run_campaign(*system, campaign));
  expect_agrees(estimates.services[0].unavailability,
                solve_exact(*system, {}).services[0].unavailability, "patches in the long run");
}

/// There is no manual failover, so a failed automatic failover (1 in 20) lasts until the grid
/// returns. The grid is down 1 h in 1001 h.
TEST(SteadyState, FailedFailoverEndsWhenThePrimaryReturns) {
  Campaign campaign;
  campaign.runs = quick_or_long<std::uint64_t>(2000, 8000);
  campaign.horizon_s = 10 * kYear_s;
  campaign.steady_state = true;
  expect_agrees(
      run_topology(
          "nines: 1\ncomponents:\n  users: {kind: client}\n"
          "  grid: {kind: node, failures: {f: {mttf: 1000h, mttr: 1h}}}\n"
          "  diesel: {kind: node}\n"
          "groups: {power: {policy: active_standby, members: [grid, diesel], automatic: 95 "
          "%, otherwise: never, failback: automatic}}\n"
          "services: {s: {from: users, through: power}}\n",
          campaign)
          .service()
          .unavailability,
      0.05 / 1001, "by return alone");
}

/// Returns the time, at most `longest_s`, in which a run reaches about `max_events` events. An
/// autoscaling group has hundreds of events a day.
double horizon_for_event_budget_s(const System& system, double longest_s, double max_events) {
  constexpr int kSteps = 480;
  Simulator simulator(*system.model, {4});
  simulator.begin_run(0);
  int steps = 0;
  while (steps < kSteps && static_cast<double>(simulator.event_count()) < max_events) {
    simulator.advance(longest_s * ++steps / kSteps);
  }
  return longest_s * steps / kSteps;
}

/// Returns a campaign with a one-year horizon, shortened if the topology has too many events.
Campaign short_campaign(const std::string& text) {
  Campaign campaign;
  campaign.horizon_s = horizon_for_event_budget_s(*compile(topology_from_yaml(text)),
                                                  campaign.horizon_s, quick_or_long(2e3, 1e9));
  return campaign;
}

class LibraryTopologySimulation : public testing::TestWithParam<std::string> {};

TEST_P(LibraryTopologySimulation, OutputIsIdenticalForAnyThreadCountAndSimdWidth) {
  const std::string text = library_yaml(GetParam());
  Campaign campaign = short_campaign(text);
  campaign.runs = quick_or_long<std::uint64_t>(170, 1500);  // several blocks; the last is partial
  campaign.measure_options.point_availability_times_s = {3600.0, 1e6};
  campaign.threads = 1;
  const std::string golden = simulate_to_json(text, campaign);
  for (const unsigned threads : quick_or_long<std::vector<unsigned>>({7}, {2, 7})) {
    campaign.threads = threads;
    EXPECT_EQ(simulate_to_json(text, campaign), golden) << threads << " threads";
  }
  for (const SimdWidth width : {SimdWidth::scalar, SimdWidth::avx2, SimdWidth::avx512}) {
    campaign.simd_width = width;
    EXPECT_EQ(simulate_to_json(text, campaign), golden) << simd_kernels(width).name;
  }
  campaign.seed = 2;
  EXPECT_NE(simulate_to_json(text, campaign), golden);
}

TEST_P(LibraryTopologySimulation, PrecisionStopIsIdenticalForAnyThreadCount) {
  const std::string text = library_yaml(GetParam());
  Campaign campaign = short_campaign(text);
  campaign.runs = quick_or_long<std::uint64_t>(450, 4000);
  campaign.precision = 0.2;
  campaign.threads = 1;
  const std::string golden = simulate_to_json(text, campaign);
  campaign.threads = 7;
  EXPECT_EQ(simulate_to_json(text, campaign), golden);
}

TEST_P(LibraryTopologySimulation, SteadyStateOutputIsIdenticalForAnyThreadCount) {
  const std::string text = library_yaml(GetParam());
  if (compile(topology_from_yaml(text))->has_scripted_faults_growth_or_one_offs)
    return;  // no steady state exists
  Campaign campaign = short_campaign(text);
  const bool has_many_events = campaign.horizon_s < kYear_s;
  campaign.runs =
      has_many_events ? 65 : quick_or_long<std::uint64_t>(130, 4000);  // more than one block
  campaign.steady_state = true;
  campaign.pilot_event_budget = has_many_events ? 300.0 : quick_or_long(2e4, 5e6);
  campaign.threads = 1;
  const std::string golden = simulate_to_json(text, campaign);
  campaign.threads = 7;
  EXPECT_EQ(simulate_to_json(text, campaign), golden);
}

struct EventRecorder final : EventObserver {
  std::vector<std::pair<double, std::uint32_t>> times_and_event_ids;
  void on_event(double t_s, EventSourceId event, const StateView&) override {
    times_and_event_ids.emplace_back(t_s, static_cast<std::uint32_t>(event));
  }
};

/// Records every change of a signal, and of the numeric outputs of a signal function.
struct SignalAndOutputChangeRecorder final : Observer {
  struct Change {
    double t_s;
    std::uint32_t signal_or_function_id;
    std::uint32_t root_cause;
    std::vector<double> values;
    bool operator==(const Change&) const = default;
  };
  std::vector<Change> changes;
  void on_signal_change(const ObserverRunView& m, SignalId signal, bool value,
                        EventSourceId root_cause) override {
    changes.push_back({m.time_s,
                       static_cast<std::uint32_t>(signal),
                       static_cast<std::uint32_t>(root_cause),
                       {value ? 1.0 : 0.0}});
  }
  void on_numeric_outputs_change(const ObserverRunView& m, SignalFunctionId id,
                                 std::span<const double> numbers) override {
    changes.push_back(
        {m.time_s, static_cast<std::uint32_t>(id), 0, {numbers.begin(), numbers.end()}});
  }
};

TEST_P(LibraryTopologySimulation, MatchesTheReferenceSimulator) {
  const auto system = compile(topology_from_yaml(library_yaml(GetParam())));
  OutageObserver outage_observer(*system->model, system->services, {});
  EventRecorder fast_events, reference_events;
  SignalAndOutputChangeRecorder fast_changes, reference_changes;
  Simulator simulator(*system->model, {4}, {&outage_observer, &fast_changes}, &fast_events);
  ReferenceSimulator reference(*system->model, 4, StartCondition::all_components_new,
                               {&reference_changes}, &reference_events);
  // The reference simulator recomputes everything at each event, so large models get shorter runs.
  const bool is_large = system->model->variables.size() > 300;
  const std::uint32_t runs = is_large ? quick_or_long(1U, 3U) : quick_or_long(5U, 30U);
  const double max_horizon_s = (is_large ? quick_or_long(3, 10) : 10) * kYear_s;
  const double signal_count = static_cast<double>(system->model->signals.size());
  const bool autoscales =
      std::any_of(system->groups.begin(), system->groups.end(),
                  [](const CompiledGroup& group) { return group.needs_utilisation; });
  const double max_events = std::max(300.0, quick_or_long(3e5, 1e8) / signal_count);
  const double horizon_s = autoscales || is_large
                               ? horizon_for_event_budget_s(*system, max_horizon_s, max_events)
                               : max_horizon_s;
  // A topology whose parts rarely fail needs more runs.
  const auto has_few_events = [&] { return fast_events.times_and_event_ids.size() <= 100; };
  for (std::uint32_t run = 0; run < runs || (has_few_events() && run < 4 * runs); ++run) {
    simulator.begin_run(run);
    outage_observer.start_counting(simulator.snapshot(), run);
    simulator.advance(horizon_s);
    simulator.end_run();
    reference.run(run, horizon_s);
  }
  EXPECT_GT(fast_events.times_and_event_ids.size(), 100u);
  EXPECT_EQ(fast_events.times_and_event_ids, reference_events.times_and_event_ids);
  EXPECT_TRUE(fast_changes.changes == reference_changes.changes);

  // Without an event observer the simulator uses a faster loop for plain failure modes. That loop
  // must reach the same states.
  Simulator unobserved(*system->model, {4});
  Simulator observed(*system->model, {4}, {}, &fast_events);
  for (std::uint32_t run = 0; run < quick_or_long(is_large ? 2U : 4U, 30U); ++run) {
    unobserved.begin_run(run);
    observed.begin_run(run);
    const double step_s = std::min(kYear_s, horizon_s);
    for (int step = 1; step <= 10; ++step) {
      unobserved.advance(step * step_s);
      observed.advance(step * step_s);
      const State& a = unobserved.current_state();
      const State& b = observed.current_state();
      ASSERT_EQ(a.mode_failed, b.mode_failed);
      ASSERT_EQ(a.variables, b.variables);
      ASSERT_EQ(a.signal_values, b.signal_values);
      ASSERT_EQ(a.gate_input_sums, b.gate_input_sums);
      for (std::size_t i = 0; i < a.scheduled_events.size(); ++i) {
        const std::string name =
            system->model->event_source_name(EventSourceId(static_cast<std::uint32_t>(i)));
        if (name.ends_with("/backup")) continue;  // computed without a timer, so compare the fluids
        ASSERT_EQ(a.scheduled_events[i].updated_at_s, b.scheduled_events[i].updated_at_s) << name;
        ASSERT_EQ(a.scheduled_events[i].remaining_s, b.scheduled_events[i].remaining_s);
        ASSERT_EQ(a.scheduled_events[i].draw_index, b.scheduled_events[i].draw_index);
      }
      for (std::size_t f = 0; f < a.fluids.size(); ++f) {
        const FluidDefinition& fluid = system->model->fluids[f];
        const double level = level_at(b.fluids[f], fluid, b.now_s);
        ASSERT_NEAR(level_at(a.fluids[f], fluid, a.now_s), level, 1e-6 * (1.0 + level))
            << fluid.name;
      }
    }
  }
}

TEST_P(LibraryTopologySimulation, AddingAComponentLeavesOtherEventTimesUnchanged) {
  const double horizon_s = horizon_for_event_budget_s(
      *compile(topology_from_yaml(library_yaml(GetParam()))), 5 * kYear_s, 1e4);
  const auto event_times = [&](const std::string& text) {
    const auto system = compile(topology_from_yaml(text));
    EventRecorder events;
    Simulator simulator(*system->model, {6}, {}, &events);
    std::vector<std::pair<double, std::string>> timeline;
    for (std::uint32_t run = 0; run < 20; ++run) {
      simulator.begin_run(run);
      simulator.advance(horizon_s);
    }
    for (const auto& [t, event] : events.times_and_event_ids) {
      const std::string name = system->model->event_source_name(EventSourceId(event));
      if (!name.starts_with("a-stranger")) timeline.emplace_back(t, name);
    }
    return timeline;
  };
  std::string text = library_yaml(GetParam());
  const auto original = event_times(text);
  text.insert(text.find("components:\n") + 12,
              "  a-stranger-[1..9]: {kind: node, failures: {f: {mttf: 9d, mttr: 1d}}}\n");
  EXPECT_GT(original.size(), 50u);
  EXPECT_EQ(event_times(text), original);
}

/// Returns every third library topology, offset to skip the slowest. Long test runs get them all.
std::vector<std::string> library_topology_name_subset() {
  const std::vector<std::string> all = library_topology_names();
  std::vector<std::string> sample;
  for (std::size_t i = quick_or_long<std::size_t>(2, 0); i < all.size();
       i += quick_or_long<std::size_t>(3, 1))
    sample.push_back(all[i]);
  return sample;
}

INSTANTIATE_TEST_SUITE_P(All, LibraryTopologySimulation,
                         testing::ValuesIn(library_topology_name_subset()),
                         sanitized_test_param_name);

TEST(Mser5, DropsOnlyTheTransient) {
  std::vector<double> series;
  for (int i = 0; i < 500; ++i) {
    const double noise =
        static_cast<double>(hash_mix(static_cast<std::uint64_t>(i)) % 1000) / 1000.0;
    series.push_back(i < 60 ? 10.0 * (60 - i) / 60.0 + noise : noise);
  }
  const auto truncation_point = mser5_truncation_point(series);
  ASSERT_TRUE(truncation_point);
  EXPECT_GE(*truncation_point, 40u);
  EXPECT_LE(*truncation_point, 120u);
  for (double& x : series) x = 1.0;
  EXPECT_EQ(mser5_truncation_point(series), 0u);
  for (std::size_t i = 0; i < series.size(); ++i) series[i] = static_cast<double>(i);
  EXPECT_FALSE(mser5_truncation_point(series)) << "a trend without end has no steady state";
}

const char* const kPairYaml =
    "nines: 1\n"
    "components:\n"
    "  users: {kind: client}\n"
    "  n-[1..2]: {kind: node, capacity: 60/s, failures: {f: {mttf: 1000h, mttr: 10h}}}\n"
    "groups: {g: {policy: active_active, members: n-*}}\n"
    "services: {s: {from: users, through: g, workload: {reads: 100/s}}}\n";

TEST(Capacity, MembersServeUpToTheirCapacity) {
  // Of 100 requests/s, two members serve 100, one serves 60 (degraded) and none serve 0 (down). In
  // steady state each member is down with probability u = 10/1010.
  Campaign campaign;
  campaign.runs = 40'000;
  campaign.steady_state = true;
  const SimulatedTopology a = run_topology(kPairYaml, campaign);
  const double u = 10.0 / 1010.0;
  const double degraded = 2 * u * (1 - u);
  expect_agrees(*a.service().degraded_per_year_s, degraded * kYear_s, "degraded time");
  Estimate unserved =
      map_decreasing(*a.service().request_availability, [](double r) { return 1.0 - r; });
  expect_agrees(unserved, u * u + degraded * 0.4, "requests not served");
}

TEST(Capacity, DegradedMemberKeepsAFractionOfItsCapacity) {
  // The node serves 100/s, or 50/s while degraded (10 h after every 1000 h). Demand is 80/s.
  Campaign campaign;
  campaign.runs = 20'000;
  campaign.steady_state = true;
  const SimulatedTopology a = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n: {kind: node, capacity: 100/s, failures: {slow: {mttf: 1000h, mttr: 10h, degraded: "
      "50 %}}}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g, workload: {writes: 80/s}}}\n",
      campaign);
  EXPECT_EQ(a.service().outages_per_year.value, 0.0) << "degraded is not down";
  const double share = 10.0 / 1010.0;
  expect_agrees(a.service().unavailability, share * 30 / 80, "partial downtime");
  expect_agrees(*a.service().degraded_per_year_s, share * kYear_s, "degraded time");
  expect_agrees(map_decreasing(*a.service().request_availability, [](double r) { return 1.0 - r; }),
                share * 30.0 / 80.0, "requests not served");
}

TEST(DowntimeAttribution, SharesAreProportionalToMttrOverMttf) {
  // For two modes in series, each share of downtime is its MTTR/MTTF divided by the sum of both.
  Campaign campaign;
  campaign.runs = 20'000;
  const SimulatedTopology a = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n: {kind: node, failures: {a: {mttf: 500h, mttr: 3h}, b: {mttf: 800h, mttr: 9h}}}\n"
      "groups: {g: {policy: active_active, members: n}}\nservices: {s: {from: users, through: "
      "g}}\n",
      campaign);
  const double a_ratio = 3.0 / 500, b_ratio = 9.0 / 800;
  for (const CauseShare& share : a.service().downtime_by_cause) {
    const double exact =
        (key_of(share.causes[0]) == "n/a" ? a_ratio : b_ratio) / (a_ratio + b_ratio);
    expect_agrees(share.share, exact, key_of(share.causes[0]), true);
  }
  // For competing modes that age only while the node is up, A = 1 / (1 + sum of MTTR / MTTF).
  expect_agrees(map_decreasing(a.service().availability, [](double x) { return 1.0 - x; }),
                1.0 - 1.0 / (1.0 + a_ratio + b_ratio), "unavailability");
}

TEST(Dormancy, WarmStandbyMatchesTheBirthDeathChain) {
  // A warm standby with independent repairs is a birth–death chain on the number of failed nodes.
  // Failure rates: (1 + d) l, l. Repair rates: m, 2 m. Unavailability is p2 (Trivedi, section 8).
  const double l = 1.0 / 500, m = 1.0 / 20, d = 0.5;
  const double p1 = (1 + d) * l / m, p2 = p1 * l / (2 * m);
  const double exact = p2 / (1 + p1 + p2);
  Campaign campaign;
  campaign.runs = quick_or_long<std::uint64_t>(6'000, 20'000);
  campaign.horizon_s = 10 * kYear_s;
  campaign.steady_state = true;
  const SimulatedTopology a = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..2]: {kind: node, failures: {f: {mttf: 500h, mttr: 20h}}}\n"
      "groups: {g: {policy: active_standby, members: n-*, dormancy: 50 %}}\n"
      "services: {s: {from: users, through: g}}\n",
      campaign);
  expect_agrees(a.service().unavailability, exact, "unavailability");
}

/// Three machines with an MTTF of 100 h share one repair crew.
TEST(RepairCrew, EveryDisciplineMatchesTheMachineRepairmanModel) {
  // With identical machines and exponential times, the number of failed machines follows the same
  // birth–death chain under every queueing discipline: p_i is proportional to n!/(n-i)! rho^i.
  const double rho = 0.1;
  const double p[] = {1.0, 3 * rho, 6 * rho * rho, 6 * rho * rho * rho};
  Campaign campaign;
  campaign.runs = quick_or_long<std::uint64_t>(1'500, 20'000);
  campaign.horizon_s = 2 * kYear_s;
  campaign.steady_state = true;
  for (const char* discipline : {"fcfs", "random", "shared", "priority", "preemptive"}) {
    const SimulatedTopology a =
        run_topology(std::string("nines: 1\ncrews: {ops: {discipline: ") + discipline +
                         "}}\n"
                         "components:\n  users: {kind: client}\n"
                         "  n-[1..3]: {kind: node, failures: {f: {mttf: 100h, mttr: 10h, "
                         "repair: {crew: ops}}}}\n"
                         "groups: {g: {policy: active_active, members: n-*}}\n"
                         "services: {s: {from: users, through: g}}\n",
                     campaign);
    expect_agrees(a.service().unavailability, p[3] / (p[0] + p[1] + p[2] + p[3]), discipline);
  }
}

/// With two machines at most one is waiting, so priority without preemption gives the same chain as
/// first come, first served (reference case B10).
TEST(RepairCrew, NonPreemptivePriorityFinishesTheCurrentRepair) {
  Campaign campaign;
  campaign.runs = 20'000;
  campaign.horizon_s = 2 * kYear_s;
  campaign.steady_state = true;
  const SimulatedTopology a = run_topology(
      "nines: 1\ncrews: {ops: {discipline: priority}}\ncomponents:\n  users: {kind: client}\n"
      "  a: {kind: node, failures: {f: {mttf: 1000h, mttr: 10h, repair: {crew: ops, priority: "
      "1}}}}\n"
      "  b: {kind: node, failures: {f: {mttf: 300h, mttr: 40h, repair: {crew: ops, priority: "
      "2}}}}\n"
      "groups: {g: {policy: active_active, members: [a, b]}}\n"
      "services: {s: {from: users, through: g}}\n",
      campaign);
  expect_agrees(a.service().unavailability, 0.004841390273863718, "priority");
}

TEST(Rto, CountsTheFullLengthOfOutagesThatCrossTheHorizon) {
  // A failure can occur at any time in the 20 h horizon, and lasts 10 h. The RTO is 5 h, so every
  // run with an outage misses it, even if the outage begins just before the horizon.
  Campaign campaign;
  campaign.runs = 4000;
  campaign.horizon_s = 20 * kHour_s;
  const SimulatedTopology a = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n: {kind: node, failures: {f: {mttf: 40h, time_to_repair: 10h}}}\n"
      "groups: {g: {policy: active_active, members: n}}\nservices: {s: {from: users, through: g}}\n"
      "objectives: {rto: 5h}\n",
      campaign);
  EXPECT_EQ(a.estimates.objectives.at(0).met_probability.value,
            a.service().no_outage_probability.value);
  EXPECT_LT(a.service().no_outage_probability.value, 0.9);
}

TEST(Precision, StopsOnceTheConfidenceIntervalIsNarrowEnough) {
  Campaign campaign;
  campaign.runs = 10'000'000;
  campaign.precision = 0.05;
  const SimulatedTopology a = run_topology(kPairYaml, campaign);
  EXPECT_EQ(a.outcome.stop_reason, StopReason::precision);
  const Estimate& u = a.service().unavailability;
  EXPECT_LE(0.5 * (u.high - u.low), 0.05 * u.value);
  EXPECT_GE(a.summary().downtime_and_outage_sums.runs_added, 100u);
  EXPECT_LT(a.outcome.summary.runs, 1'000'000u);
}

TEST(Precision, CanTargetAnyMeasure) {
  for (const char* const key : {"time_at_risk", "no_outage_probability"}) {
    Campaign campaign;
    campaign.runs = 10'000'000;
    campaign.precision = 0.1;
    campaign.precision_measure = key;
    const SimulatedTopology a = run_topology(kPairYaml, campaign);
    EXPECT_EQ(a.outcome.stop_reason, StopReason::precision) << key;
    const std::optional<Estimate> measured = estimates_for_measure(a.estimates, key).at(0);
    EXPECT_LE(0.5 * (measured->high - measured->low), 0.1 * measured->value) << key;
  }
}

TEST(NoOutageObserved, GivesAnUpperBoundOnUnavailability) {
  Campaign campaign;
  campaign.runs = 100;
  const SimulatedTopology a = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..4]: {kind: node, failures: {f: {mttf: 10y, mttr: 6h}}}\n"
      "groups: {g: {policy: active_active, members: n-*}}\nservices: {s: {from: users, "
      "through: g}}\n",
      campaign);
  const ServiceEstimates& s = a.service();
  EXPECT_TRUE(s.no_downtime_seen);
  // The upper confidence bound is -ln(0.025) / 100 outages a year, each lasting six hours.
  EXPECT_NEAR(s.unavailability.high, 3.688879 / 100 * 6 * kHour_s / kYear_s, 1e-9);
  EXPECT_LT(s.availability.low, 1.0);
  EXPECT_TRUE(std::isfinite(s.nines.low));
}

TEST(UntilFirstOutage, IsRejectedIfTheServiceCannotFail) {
  Campaign campaign;
  campaign.measure_options.until_first_outage = true;
  campaign.horizon_s = std::numeric_limits<double>::infinity();
  const auto system = compile(
      topology_from_yaml("nines: 1\ncomponents:\n  users: {kind: client}\n  n: {kind: node}\n"
                         "groups: {g: {policy: active_active, members: n}}\nservices: {s: {from: "
                         "users, through: g}}\n"));
  EXPECT_THROW(run_campaign(*system, campaign), std::invalid_argument);
}

TEST(Memory, DoesNotGrowWithTheHorizon) {
  // A horizon 100 times as long has 100 times as many events, but a state of the same size.
  const auto system = compile(topology_from_yaml(library_yaml("web-shop")));
  const auto state_bytes_after = [&](double years) {
    Simulator simulator(*system->model, {1});
    simulator.begin_run(0);
    simulator.advance(years * kYear_s);
    const State& s = simulator.current_state();
    return s.scheduled_events.capacity() * sizeof(ScheduledEvent) + s.variables.capacity() +
           s.signal_values.capacity() + s.mode_failed.capacity() +
           s.timers.capacity() * sizeof(TimerProvenance);
  };
  EXPECT_EQ(state_bytes_after(1), state_bytes_after(100));
}

}  // namespace
}  // namespace nines::test::campaign_test
