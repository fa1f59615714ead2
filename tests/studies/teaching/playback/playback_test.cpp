// Tests playback: it reproduces a simulated run, steps in both directions, and injects failures.
#include <gtest/gtest.h>

#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/teaching/playback/incident_replay.hpp"
#include "tests/support/support.hpp"

namespace nines::playback_test {
namespace {

constexpr double kDay_s = 86400.0;

Topology load_library_topology(const std::string& name) {
  LoadResult loaded = load_topology_file(library_topology_path(name));
  if (!loaded.topology)
    throw std::invalid_argument(format_diagnostics(loaded.errors, loaded.source));
  return *loaded.topology;
}

std::size_t component_index(const Topology& topology, const std::string& name) {
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (topology.components[c].name == name) return c;
  }
  ADD_FAILURE() << "no component is called " << name;
  return 0;
}

bool is_available(const Playback& playback) {
  return playback.history(0).at(playback.now_s()).is_available;
}

struct TraceEntry {
  double t_s;
  std::string event, subject, detail;
  bool operator==(const TraceEntry&) const = default;
};

std::vector<TraceEntry> to_trace_entries(const std::vector<TraceLine>& trace) {
  std::vector<TraceEntry> out;
  for (const TraceLine& line : trace)
    out.push_back({line.t_s, line.event_type, line.subject, line.detail});
  return out;
}

TEST(Playback, MatchesTheTraceOfTheSameRun) {
  for (const char* name : {"web-shop", "postgresql-patroni", "etcd-three", "split-brain"}) {
    const Topology topology = load_library_topology(name);
    const auto system = compile(topology);
    std::vector<TraceLine> trace;
    Tracer tracer(*system, [&](const TraceLine& line) { trace.push_back(line); });
    Simulator simulator(*system->model, {7}, {&tracer}, &tracer);
    simulator.begin_run(3);
    while (simulator.process_next_instant(730 * kDay_s)) {
    }
    Playback playback(topology, 7, 3, 730 * kDay_s);
    while (playback.step()) {
    }
    EXPECT_FALSE(trace.empty()) << name;
    EXPECT_EQ(to_trace_entries(playback.trace()), to_trace_entries(trace)) << name;
  }
}

TEST(Playback, SteppingBackRestoresTheExactState) {
  for (const std::string& name : library_topology_names()) {
    Playback playback(load_library_topology(name), 1, 0, 30 * kDay_s);
    std::vector<State> states{playback.state()};
    std::vector<std::size_t> trace_sizes{playback.trace().size()};
    while (states.size() < 150 && playback.step()) {
      states.push_back(playback.state());
      trace_sizes.push_back(playback.trace().size());
    }
    const std::vector<TraceEntry> full_trace = to_trace_entries(playback.trace());
    if (playback.now_s() == playback.horizon_s()) playback.step_back();
    for (std::size_t i = states.size() - 1; i-- > 0;) {
      ASSERT_TRUE(playback.step_back());
      ASSERT_EQ(playback.performed_action_count(), i);
      ASSERT_TRUE(playback.state() == states[i]) << name << ", event " << i;
      ASSERT_EQ(playback.trace().size(), trace_sizes[i]) << name << ", event " << i;
    }
    EXPECT_FALSE(playback.step_back());
    for (std::size_t i = 1; i < states.size(); ++i) {
      ASSERT_TRUE(playback.step());
      ASSERT_TRUE(playback.state() == states[i]) << name << ", event " << i;
    }
    EXPECT_EQ(to_trace_entries(playback.trace()), full_trace) << name;
  }
}

const char* const kStandbyPairYaml = R"(
nines: 1
components:
  users: {kind: client}
  a: {kind: node, failures: {crash: {mttf: 30d, mttr: 1h}}}
  b: {kind: node, failures: {crash: {mttf: 30d, mttr: 1h}}}
groups:
  pair:
    policy: active_standby
    members: [a, b]
    detection: {heartbeat: {interval: 1s, misses: 3}}
    takeover: 10s
services:
  app: {from: users, through: [pair]}
)";

TEST(Playback, ShowsDetectionAndFailoverAfterAnInjectedFailure) {
  const Topology topology = test::topology_from_yaml(kStandbyPairYaml);
  Playback playback(topology, 1, 0, 365 * kDay_s);
  playback.seek(3600.0);
  ASSERT_TRUE(playback.fail_component(component_index(topology, "a")));
  EXPECT_EQ(playback.view().components[component_index(topology, "a")], ComponentStatus::failed);
  EXPECT_FALSE(is_available(playback));
  EXPECT_FALSE(playback.view().groups[0].members[1].is_serving);
  while (!is_available(playback)) ASSERT_TRUE(playback.step());
  EXPECT_TRUE(playback.view().groups[0].members[1].is_serving);
  EXPECT_GT(playback.now_s(), 3600.0 + 10.0);
  EXPECT_LT(playback.now_s(), 3600.0 + 10.0 + 4.0);
  // An injected failure lasts until the user repairs it.
  EXPECT_EQ(playback.view().components[component_index(topology, "a")], ComponentStatus::failed);
  ASSERT_TRUE(playback.repair_component(component_index(topology, "a")));
  EXPECT_EQ(playback.view().components[component_index(topology, "a")], ComponentStatus::up);
}

TEST(Playback, LookingAheadDoesNotChangeTheState) {
  const Topology topology = test::topology_from_yaml(kStandbyPairYaml);
  Playback playback(topology, 1, 0, 365 * kDay_s);
  playback.seek(3600.0);
  ASSERT_TRUE(playback.fail_component(component_index(topology, "a")));
  const State before = playback.state();
  const std::optional<double> next_s = playback.forecast().next_event_s;
  ASSERT_TRUE(next_s);
  EXPECT_EQ(playback.now_s(), 3600.0);
  EXPECT_TRUE(playback.state() == before);
  while (playback.now_s() <= 3600.0) ASSERT_TRUE(playback.step_to_notable_event());
  EXPECT_EQ(playback.now_s(), *next_s);
}

TEST(Playback, InjectedFailureLeavesOtherFailureTimesUnchanged) {
  const Topology topology = test::topology_from_yaml(kStandbyPairYaml);
  const auto failures_of_b = [&](bool fail_a) {
    Playback playback(topology, 5, 2, 365 * kDay_s);
    playback.seek(kDay_s);
    if (fail_a) {
      playback.fail_component(component_index(topology, "a"));
      playback.seek(kDay_s + 7200);
      playback.repair_component(component_index(topology, "a"));
    }
    playback.seek(365 * kDay_s);
    std::vector<double> times;
    for (const TraceLine& line : playback.trace()) {
      if (line.event_type == "fails" && line.subject == "b") times.push_back(line.t_s);
    }
    return times;
  };
  EXPECT_FALSE(failures_of_b(false).empty());
  EXPECT_EQ(failures_of_b(true), failures_of_b(false));
}

TEST(Playback, InjectingAnEarlierFailureDiscardsLaterInjections) {
  const Topology topology = test::topology_from_yaml(kStandbyPairYaml);
  const std::size_t a = component_index(topology, "a");
  Playback playback(topology, 1, 0, 365 * kDay_s);
  playback.seek(1000.0);
  playback.fail_component(a);
  playback.seek(2000.0);
  const State state_at_2000_s = playback.state();
  playback.seek(500.0);
  EXPECT_EQ(playback.view().components[a], ComponentStatus::up);
  playback.seek(2000.0);
  EXPECT_TRUE(playback.state() == state_at_2000_s);
  playback.seek(500.0);
  playback.fail_component(component_index(topology, "b"));
  playback.seek(2000.0);
  EXPECT_EQ(playback.view().components[a], ComponentStatus::up);
}

/// A node that is repaired during a power cut restarts only when the power returns.
TEST(Playback, ComponentDoesNotRestartWithoutPower) {
  const Topology topology = nines::test::topology_from_yaml(
      "nines: 1\ndomains: {feed: {}}\ncomponents:\n  users: {kind: client}\n"
      "  n: {kind: node, domain: feed, restart: 30s}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g}}\nfaults:\n"
      "  - {at: 100s, component: 'domain:feed', for: 1000s}\n"
      "  - {at: 200s, component: n, for: 100s}\n");
  Playback playback(topology, 1, 0, 3600);
  playback.seek(310.0);
  EXPECT_EQ(playback.view().components[component_index(topology, "n")],
            ComponentStatus::host_or_domain_down);
  while (playback.step()) {
  }
  std::vector<double> restarted_s;
  for (const TraceLine& line : playback.trace()) {
    EXPECT_NE(line.sentence.pattern(), "{} is repaired ({}) and restarts");
    if (line.event_type == "restarted") restarted_s.push_back(line.t_s);
  }
  EXPECT_EQ(restarted_s, std::vector<double>{1130.0});
}

/// The trace times a failover from the failure of the last leader, not from an older failure.
/// Without fencing, it never says that a member was switched off.
TEST(Playback, TraceTimesFailoverFromLatestFailureAndOmitsUnusedFencing) {
  const auto trace_of = [](const std::string& text, double until_s) {
    Playback playback(nines::test::topology_from_yaml(text), 1, 0, until_s);
    while (playback.step()) {
    }
    return playback.trace();
  };
  const std::string group = "groups: {g: {policy: quorum, members: n-*}}\n";
  const auto quorum_trace = trace_of(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..3]: {kind: node}\n" + group +
          "services: {s: {from: users, through: g}}\nfaults:\n"
          "  - {at: 1min, component: n-1, for: 300d}\n  - {at: 100d, component: n-2, for: 1min}\n"
          "  - {at: 110d, component: n-3, for: 1min}\n",
      120 * kDay_s);
  std::size_t durations_checked = 0;
  for (const TraceLine& line : quorum_trace) {
    if (line.sentence.pattern().find("failed") == std::string::npos || line.event_type == "fails")
      continue;
    const auto check_duration = [&](Message::Figure figure) {
      if (figure.unit != Message::Figure::Unit::seconds) return std::string();
      ++durations_checked;
      EXPECT_LT(figure.value, 70.0) << line.sentence.pattern();
      return std::string();
    };
    line.sentence.format({.format_figure = check_duration});
  }
  EXPECT_GE(durations_checked, 1U);
  const auto partition_trace = trace_of(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  sw-[1..2]: {kind: switch}\n"
      "  n-[1..2]: {kind: node}\nlinks:\n  u-1: {between: [users, sw-1]}\n"
      "  u-2: {between: [users, sw-2]}\n  trunk: {between: [sw-1, sw-2]}\n"
      "  l-1: {between: [sw-1, n-1]}\n  l-2: {between: [sw-2, n-2]}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: heartbeat, takeover: 15s}}\n"
      "services: {s: {from: users, through: g}}\nfaults:\n"
      "  - {at: 1min, component: trunk, for: 1d}\n"
      "  - {at: 1h, component: n-2, effect: silent, for: 1h}\n"
      "  - {at: 3h, component: n-1, effect: silent, for: 1h}\n",
      2 * kDay_s);
  EXPECT_GT(partition_trace.size(), 8U);
  for (const TraceLine& line : partition_trace)
    EXPECT_NE(line.sentence.pattern(), "{} is switched off by {}");
}

TEST(Playback, RequestsFailAtTheServerUntilItsFailureIsDetected) {
  const Topology topology = test::topology_from_yaml(R"(
nines: 1
components: {users: {kind: client}, "web-[1..4]": {kind: node}}
groups:
  web: {policy: active_active, members: web-*, detection: {health_check: {interval: 2s}}}
services: {app: {from: users, through: [web], workload: {reads: 8/s}}}
)");
  Playback playback(topology, 1, 0, kDay_s, RandomFailures::off);
  const auto part = [&](const char* name) {
    return playback.traffic(0).parts[component_index(topology, name)];
  };
  ASSERT_TRUE(playback.inject({Cause::Kind::component, "web-1"}));
  EXPECT_EQ(playback.history(0).at(0.0).phase, DowntimePhase::detection);
  EXPECT_DOUBLE_EQ(part("web-1").failed, 0.25);
  EXPECT_DOUBLE_EQ(part("web-2").received, 0.25);
  playback.settle();
  EXPECT_EQ(part("web-1").received, 0.0);
  EXPECT_DOUBLE_EQ(part("web-2").received, 1.0 / 3.0);
  EXPECT_EQ(part("web-2").failed, 0.0);
}

/// The backup at midnight and the injection happen in the same instant.
TEST(Playback, InjectionAtTheTimeOfAnEventIsKept) {
  Playback playback(load_library_topology("backup-never-tried"), 1, 0, kYear_s,
                    RandomFailures::off);
  playback.seek(kDay_s);
  ASSERT_TRUE(playback.inject({Cause::Kind::event, "domain:cluster", "removal"}));
  playback.seek(0.0);
  playback.settle();
  EXPECT_GT(playback.history(0).harm_between(0.0, playback.now_s()).outage_s, 3600.0);
}

TEST(Playback, PlaysAFalseAlarmAboutTheStandbyOnceThatIsActive) {
  Playback playback(load_library_topology("checks-hasty"), 1, 0, kYear_s, RandomFailures::off);
  ASSERT_TRUE(
      start_incident({.events = {{{Cause::Kind::event, "web", "web-2/false alarm"}}}}, playback));
  const double start_s = playback.now_s();
  playback.settle();
  EXPECT_NEAR(playback.history(0).harm_between(start_s, playback.now_s()).outage_s, 10.0, 1e-6);
  EXPECT_EQ(playback.view().groups[0].primary, 0U);
}

TEST(Playback, SLOW_PlaysEveryIncidentOfEveryExample) {
  std::size_t played_count = 0;
  for (const std::string& name : library_topology_names()) {
    const LazilyCompiledTopologyPtr topology =
        load_topology_file(library_topology_path(name)).topology;
    Campaign campaign = default_campaign(*topology);
    campaign.effort = Effort::standard;
    campaign.checks_assumptions = true;
    const CampaignResult result = simulate(*topology, campaign);
    for (const ServiceEstimates& service : result.estimates.services) {
      for (const Incident& incident : service.incidents.value_or(IncidentTable{}).rows) {
        Playback playback(*topology, 1, 0, Playback::kUsualHorizon_s, RandomFailures::off);
        EXPECT_TRUE(start_incident(incident, playback))
            << name << ": " << incident.events.front().cause.subject;
        ++played_count;
      }
    }
  }
  std::cout << played_count << " incidents\n";
  EXPECT_GT(played_count, 100U);
}

TEST(Playback, ShowsTheReplicationBacklog) {
  // 20 writes/s with a lag of 300 ms leave 6 writes in flight, even long after the last event.
  Playback playback(load_library_topology("two-sites-asynchronous"), 1, 0, 30 * kDay_s);
  const auto backlog = [&] { return playback.view().groups[0].members[1].missing_writes; };
  playback.seek(600.0);
  EXPECT_NEAR(backlog(), 6.0, 1e-6);
  const Topology& topology = playback.topology();
  ASSERT_TRUE(playback.fail_component(component_index(topology, "db-2")));
  playback.seek(660.0);
  EXPECT_GT(backlog(), 1000.0);  // about 60 s of writes, missed while db-2 was down
  EXPECT_LT(backlog(), 20.0 * 60.0 + 7.0);
}

TEST(Playback, ShowsWritesSinceTheLastSnapshot) {
  const Topology topology = test::topology_from_yaml(R"(nines: 1
components: {users: {kind: client}, "db-[1..2]": {kind: node, failures: {f: {mttf: 9y, mttr: 1h}}}}
groups: {db: {policy: primary_replica, members: db-*, replication: {mode: periodic, every: 1h}}}
services: {app: {from: users, through: db, workload: {writes: 2/s}}}
)");
  Playback playback(topology, 1, 0, kDay_s);
  const auto backlog_at = [&](double t_s) {
    playback.seek(t_s);
    return playback.view().groups[0].members[1].missing_writes;
  };
  EXPECT_NEAR(backlog_at(600.0), 1200.0, 1e-6);
  EXPECT_NEAR(backlog_at(3600.0 + 60.0), 120.0, 1e-6);
}

TEST(Playback, RepairsOneFailureModeWhileAnotherIsBlocked) {
  const Topology topology = test::topology_from_yaml(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a: {kind: node, failures: {first: {mttf: 900y, mttr: 1h, repair_starts: {needs: b}}, "
      "second: {mttf: 900y, mttr: 1h}}}\n"
      "  b: {kind: node, failures: {crash: {mttf: 900y, mttr: 1h}}}\n"
      "groups: {pair: {policy: active_active, members: [a, b]}}\n"
      "services: {app: {from: users, through: pair}}\n");
  const std::size_t a = component_index(topology, "a");
  Playback playback(topology, 1, 0, 365 * kDay_s);
  playback.seek(1000.0);
  ASSERT_TRUE(playback.fail_component(component_index(topology, "b")));
  ASSERT_TRUE(playback.inject_failure(a, 0));  // the repair of this mode waits for `b`
  ASSERT_TRUE(playback.inject_failure(a, 1));
  EXPECT_FALSE(playback.repair_component(a));
  EXPECT_TRUE(playback.inject_failure(a, 1));  // mode 1 was repaired, so it can fail again
}

/// One event may report two write losses. The test imitates that by registering the tracer twice.
TEST(Tracer, SumsTheWritesThatAGroupLosesInOneEvent) {
  const Topology topology = test::topology_from_yaml(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  db-[1..2]: {kind: node}\n"
      "groups:\n  data: {policy: primary_replica, members: db-*, replication: {lag: 9s}, "
      "detection: perfect, takeover: 0s}\n"
      "services: {s: {from: users, through: data, workload: {writes: 10/s}}}\n"
      "faults: [{at: 1d, component: db-1, for: 1h}]\n");
  const auto system = compile(topology);
  std::vector<TraceLine> loss_lines;
  Tracer tracer(*system, [&](const TraceLine& line) {
    if (line.event_type == "writes_lost") loss_lines.push_back(line);
  });
  Simulator simulator(*system->model, {1}, {&tracer, &tracer}, &tracer);
  simulator.begin_run(0);
  while (simulator.process_next_instant(2 * kDay_s)) {
  }
  EXPECT_EQ(to_trace_entries(loss_lines),
            (std::vector<TraceEntry>{{kDay_s, "writes_lost", "data", "180"}}));
}

}  // namespace
}  // namespace nines::playback_test
