// Tests on-call response: how alerts reach the crew, and how a crew handles one task at a time.
#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"

namespace nines::test::on_call_test {
namespace {

/// Returns the YAML of an active-active service on `nodes`, with a crew named ops.
std::string crew_topology_yaml(const std::string& nodes, const std::string& crew,
                               const std::string& extra_yaml = {}) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  " + nodes +
         "\ngroups: {g: {policy: active_active, members: n*}}\n"
         "services: {s: {from: users, through: g}}\n"
         "crews: {ops: {" +
         crew + "}}\n" + extra_yaml;
}

SimulatedTopology run_for_years(const std::string& yaml, double years, std::uint64_t runs) {
  return run_topology(yaml, fixed_runs(years * kYear_s, runs));
}

double incident_phase_downtime_share(const ServiceEstimates& service, const std::string& phase) {
  for (const IncidentPhaseShare& share : service.downtime_by_crew_phase) {
    if (phase_name(share.phase) == phase) return share.share.value;
  }
  return 0.0;
}

/// The MTTF is 100 h. An outage is 5 min of response, 10 min of diagnosis and 15 min of repair.
TEST(OnCall, SplitsDowntimeByIncidentPhase) {
  const SimulatedTopology result = run_for_years(
      crew_topology_yaml(
          "n: {kind: node, failures: {f: {mttf: 100h, time_to_repair: by(ops 15min)}}}",
          "size: 1, response: 5min, diagnosis: 10min"),
      1.0, 400);
  const ServiceEstimates& service = result.service();
  expect_agrees(service.unavailability, 0.5 / 100.5, "answer, diagnosis and repair");
  EXPECT_NEAR(incident_phase_downtime_share(service, "unanswered"), 1.0 / 6, 1e-3);
  EXPECT_NEAR(incident_phase_downtime_share(service, "diagnosis"), 1.0 / 3, 1e-3);
  EXPECT_NEAR(incident_phase_downtime_share(service, "repair"), 1.0 / 2, 1e-3);
  EXPECT_EQ(incident_phase_downtime_share(service, "unnoticed"), 0.0);
}

/// The primary fails at 1 h. One operator diagnoses it (10 min), fails over (5 min) and repairs it
/// (1 h). The diagnosis happens only once, no matter when the failover is requested.
TEST(OnCall, DiagnosesOnceForBothFailoverAndRepair) {
  for (const char* detection_delay : {"0s", "3min", "12min"}) {
    const std::string yaml =
        "nines: 1\ncomponents:\n  users: {kind: client}\n  db-[1..2]: {kind: node, failures: {f: "
        "{time_to_failure: never, time_to_repair: by(ops 1h)}}}\ngroups: {db: {policy: "
        "active_standby, members: db-*, detection: {delay: {down: " +
        std::string(detection_delay) +
        "}}, automatic: 0 %, otherwise: by(ops 5min)}}\nservices: {s: {from: users, through: "
        "db}}\ncrews: {ops: {size: 1, diagnosis: 10min}}\nfaults: [{at: 1h, component: db-1, mode: "
        "f}]\n";
    const auto system = compile(topology_from_yaml(yaml));
    const auto is_up_at = [&](std::size_t service_or_component, double time_min) {
      Simulator simulator(*system->model, {}, {});
      simulator.begin_run(0);
      simulator.advance(60.0 * time_min);
      return simulator.value(service_or_component == 0
                                 ? system->services[0].available
                                 : system->components[service_or_component].usable);
    };
    const double failover_start_min =
        60.0 + (detection_delay == std::string("12min") ? 12.0 : 10.0);
    EXPECT_FALSE(is_up_at(0, failover_start_min + 4.9)) << detection_delay;
    EXPECT_TRUE(is_up_at(0, failover_start_min + 5.1)) << detection_delay;
    EXPECT_FALSE(is_up_at(1, 60.0 + 74.9)) << detection_delay;
    EXPECT_TRUE(is_up_at(1, 60.0 + 75.1)) << detection_delay;
  }
}

/// Markov chain of two machines and one operator, who is paged once and then repairs both without a
/// second page. States: no machine down; one or two down, with the operator paged or working.
TEST(OnCall, PagesTheOperatorOnceForOverlappingFailures) {
  const double failures_per_h = 1.0 / 50;
  const double responses_per_h = 2.0;
  const double repairs_per_h = 0.5;
  // Solves the balance equations, with the weight of the state "no machine down" set to 1.
  const double one_paged = 2 * failures_per_h / (responses_per_h + failures_per_h);
  const double two_paged = failures_per_h * one_paged / responses_per_h;
  // State "no machine down" is left at 2 * failures_per_h, and entered from one_working by a
  // repair. two_working is entered by a response or by a second failure, and left by a repair.
  const double one_working = 2 * failures_per_h / repairs_per_h;
  const double two_working =
      (responses_per_h * two_paged + failures_per_h * one_working) / repairs_per_h;
  const double total_weight = 1 + one_paged + two_paged + one_working + two_working;
  const std::string yaml = crew_topology_yaml(
      "n-[1..2]: {kind: node, failures: {f: {mttf: 50h, time_to_repair: by(ops "
      "exponential(mean=2h))}}}",
      "size: 1, response: exponential(mean=30min)");
  const auto system = compile(topology_from_yaml(yaml));
  const ExactSolution exact = solve_exact(*system, {});
  EXPECT_NEAR(exact.services[0].unavailability, (two_paged + two_working) / total_weight, 1e-12);
  expect_agrees(run_for_years(yaml, 1.0, 400).service().unavailability,
                (two_paged + two_working) / total_weight, "two machines and one person");
}

TEST(Alerts, WildcardMatchesDomainsOnlyIfItMatchesNoComponent) {
  const auto watched_names = [](const std::string& name) {
    const Topology topology = topology_from_yaml(
        "nines: 1\ndomains: {rack-a: {failures: {f: {mttf: 9h, mttr: 1h}}}, rack-b: {}}\n"
        "components:\n  users: {kind: client}\n"
        "  web-1: {kind: node, domain: rack-a, failures: {f: {mttf: 9h, time_to_repair: by(ops "
        "1h)}}}\n  web-2: {kind: node, domain: rack-b}\n"
        "groups: {web: {policy: active_active, members: web-*}}\n"
        "services: {s: {from: users, through: web}}\ncrews: {ops: {size: 1}}\n"
        "alerts: {down: {watches: \"" +
        name + "\", calls: ops}}\n");
    std::vector<std::string> names;
    for (const ComponentOrGroupRef ref : topology.alerts[0].watched_components_and_groups) {
      names.push_back(topology.components[ref.index].name);
    }
    return names;
  };
  EXPECT_EQ(watched_names("rack-*"), (std::vector<std::string>{"domain:rack-a", "domain:rack-b"}));
  EXPECT_EQ(watched_names("*"), (std::vector<std::string>{"users", "web-1", "web-2"}));
}

/// With Prometheus and Alertmanager defaults and `for: 5min`, the notification takes 5.5 to
/// 7.5 min, 6.5 min on average. No notification is sent while monitoring is down.
TEST(Alerts, NotifyTheCrewOnlyWhileMonitoringIsUp) {
  const std::string node =
      "n: {kind: node, failures: {f: {mttf: 100h, time_to_repair: by(ops 10min)}}}";
  const std::string alert = "alerts: {down: {watches: n, for: 5min, calls: ops";
  const SimulatedTopology result =
      run_for_years(crew_topology_yaml(node, "size: 1", alert + "}}\n"), 1.0, 400);
  const double down_h = (6.5 + 10) / 60;
  expect_agrees(result.service().unavailability, down_h / (100 + down_h), "noticed by an alert");
  EXPECT_NEAR(incident_phase_downtime_share(result.service(), "unnoticed"), 6.5 / 16.5, 5e-3);

  // Monitoring is down half of the time, which delays the alert by 48 h on average. It was up at
  // the last repair, so it is down at the next failure with probability slightly below 0.5.
  const std::string monitored = node + "\n  m: {kind: node, failures: {f: {mttf: 2d, mttr: 2d}}}";
  const Estimate without_fallback =
      run_for_years(crew_topology_yaml(monitored, "size: 1", alert + ", needs: m}}\n"), 1.0, 1600)
          .service()
          .unavailability;
  const double monitor_rate_sum_per_h = 2.0 / 48;
  const double outage_h =
      0.5 * monitor_rate_sum_per_h / (monitor_rate_sum_per_h + 0.01) * 48 + down_h;
  EXPECT_NEAR(without_fallback.value, outage_h / (100 + outage_h), 0.01);
  const Estimate with_fallback =
      run_for_years(
          crew_topology_yaml(monitored, "size: 1, notices_after: 1h", alert + ", needs: m}}\n"),
          1.0, 1600)
          .service()
          .unavailability;
  const double fallback_outage_h = (0.5 * 60 + 0.5 * 6.5 + 10) / 60;
  EXPECT_NEAR(with_fallback.value, fallback_outage_h / (100 + fallback_outage_h), 5e-4);
}

/// A notification is ignored with probability q and repeats after t: mean extra delay t q/(1 - q).
TEST(Alerts, RepeatWhenIgnored) {
  const Estimate simulated =
      run_for_years(
          crew_topology_yaml(
              "n: {kind: node, failures: {f: {mttf: 1000h, time_to_repair: by(ops 10min)}}}",
              "size: 1",
              "alerts: {down: {watches: n, calls: ops, ignored: 20 %, group_interval: 10min, "
              "repeat_interval: 1h}}\n"),
          10.0, 800)
          .service()
          .unavailability;
  const double down_h = (1.5 + 60 * 0.2 / 0.8 + 10) / 60;
  expect_agrees(simulated, down_h / (1000 + down_h), "one notice in five is ignored");
}

/// False alarms come a = 3 h apart and take b = 2 h to diagnose. A real failure finds the operator
/// busy with probability b / (a + b), and then waits b on average.
TEST(Alerts, FalseAlarmsDelayRealRepairs) {
  const Estimate simulated =
      run_for_years(
          crew_topology_yaml(
              "n: {kind: node, failures: {f: {mttf: 500h, time_to_repair: by(ops 10min)}}}",
              "size: 1, diagnosis: exponential(mean=2h)",
              "alerts: {down: {watches: n, calls: ops, group_wait: 0s, scrape: 1s, timeout: "
              "500ms, evaluation: 1s, false_alarms: exponential(mean=3h)}}\n"),
          10.0, 192)
          .service()
          .unavailability;
  const double down_h = 2 * 0.4 + 2 + 10 / 60.0;
  // False alarms must raise the unavailability above that from diagnosis and repair alone.
  EXPECT_GT(simulated.value, (2 + 10 / 60.0) / 502.2);
  expect_agrees(simulated, down_h / (500 + down_h), "false alarms");
}

/// Two of three members (MTTF 30 d) can carry the load. If an alert detects the first failure, it
/// is repaired before the second. Otherwise requests fail for an hour or more every 25 d.
TEST(Alerts, FireOnUtilisationLatencyAndErrorRate) {
  const auto failed_and_unavailability = [](const std::string& rule) {
    const SimulatedTopology result = run_topology(
        "nines: 1\ncomponents:\n  users: {kind: client}\n"
        "  n-[1..3]: {kind: node, capacity: 100/s, failures: {f: {mttf: 30d, time_to_repair: "
        "by(ops "
        "1h)}}}\n"
        "groups: {g: {policy: active_active, members: n*}}\n"
        "services: {s: {from: users, through: g, workload: {reads: 150/s}}}\n"
        "crews: {ops: {size: 1}}\nalerts: {a: {calls: ops, " +
            rule + "}}\n",
        fixed_runs(kYear_s, 200));
    return std::pair(result.service().failed_requests_per_year->value,
                     result.service().full_outage_per_year_s->value / kYear_s);
  };
  const double failed_requests_per_h = 50 * 3600;  // with only one member up
  const double failed_per_year_if_undetected = 365.25 / 25 * failed_requests_per_h;
  // Utilisation is 75 % with two members up, and 50 % with three.
  EXPECT_LT(failed_and_unavailability("watches: g, utilisation_above: 60 %").first,
            0.05 * failed_per_year_if_undetected);
  EXPECT_GT(failed_and_unavailability("watches: g, utilisation_above: 80 %").first,
            failed_per_year_if_undetected);
  // M/M/1: 20 ms at 50/s of 100/s, 40 ms at 75/s.
  EXPECT_LT(failed_and_unavailability("watches: s, latency_above: 30ms").first,
            0.05 * failed_per_year_if_undetected);
  EXPECT_GT(failed_and_unavailability("watches: s, latency_above: 50ms").first,
            failed_per_year_if_undetected);
  // One member alone fails a third of requests. The 40 % alert needs all three down (every 55 d).
  EXPECT_LT(failed_and_unavailability("watches: s, failing_above: 30 %").second, 5e-5);
  EXPECT_NEAR(failed_and_unavailability("watches: s, failing_above: 40 %").second, 1.0 / (24 * 55),
              2e-4);
}

/// The lag of a disconnected replica keeps growing, and the alert fires once it exceeds the limit.
TEST(Alerts, FireOnReplicationLag) {
  const auto yearly_lost_writes = [](const std::string& extra_yaml) {
    return run_topology(
               "nines: 1\ncomponents:\n  users: {kind: client}\n"
               "  db-[1..2]: {kind: node, failures: {crash: {mttf: 20d, mttr: 2h}}}\n"
               "links: {cable: {between: [db-1, db-2], failures: {cut: {mttf: 10d, time_to_repair: "
               "by(ops 1h)}}}, to-db: {between: [users, 'db-*']}}\n"
               "groups: {db: {policy: primary_replica, members: db-*, replication: {lag: 100ms}, "
               "detection: perfect}}\n"
               "services: {s: {from: users, through: db, workload: {writes: 10/s}}}\n"
               "crews: {ops: {size: 1" +
                   extra_yaml,
               fixed_runs(kYear_s, 400))
        .estimates.groups[0]
        .losses->lost_writes_per_year.value;
  };
  // The replica stays disconnected for the alert delay plus the 1 h repair.
  const double without_alert = yearly_lost_writes("}}\n");
  const double with_lag_alert =
      yearly_lost_writes("}}\nalerts: {lag: {watches: db, lag_above: 1h, calls: ops}}\n");
  EXPECT_GT(without_alert, 0);
  // A disconnection twice as long doubles both the chance of a failover and the writes it loses.
  EXPECT_NEAR(with_lag_alert / without_alert, 4.0, 0.8);
}

/// The only operator performs the manual failover before starting the 8 h repair.
TEST(OnCall, FailsOverBeforeRepairing) {
  const SimulatedTopology result = run_for_years(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  db-[1..2]: {kind: node, failures: {disk: {mttf: 60d, time_to_repair: by(ops 8h)}}}\n"
      "groups: {db: {policy: active_standby, members: db-*, detection: {delay: {down: 0s}}, "
      "automatic: 0 %, otherwise: by(ops 30min)}}\n"
      "services: {s: {from: users, through: db}}\ncrews: {ops: {size: 1}}\n",
      1.0, 1600);
  EXPECT_NEAR(result.service().downtime_by_crew_phase.front().share.value, 1.0, 0.06);
  EXPECT_LT(result.service().downtime_by_crew_phase.size(), 3U);
  const double failovers_per_year = 365.25 / 60;  // ignoring overlapping failures
  EXPECT_NEAR(result.service().downtime_per_year_s.value, failovers_per_year * 1800,
              0.15 * failovers_per_year * 1800);
}

/// The standby can fail on demand during a failover, at the same instant at which a repair ends.
TEST(OnCall, HandlesAFailureAtTheInstantARepairEnds) {
  for (const char* discipline : {"fcfs", "random", "shared"}) {
    const auto unavailability_with = [&](const std::string& repair) {
      return run_topology(
                 "nines: 1\ncomponents:\n  users: {kind: client}\n"
                 "  db-[1..2]: {kind: node, failures: {disk: {mttf: 3d, time_to_repair: 20min" +
                     repair +
                     "}}}\ngroups: {data: {policy: active_standby, members: db-*, "
                     "fails_on_demand: 10 %}}\nservices: {s: {from: users, through: data}}\n" +
                     (repair.empty() ? std::string()
                                     : fmt::format("crews: {{ops: {{size: 2, discipline: {}}}}}\n",
                                                   discipline)),
                 fixed_runs(kYear_s, 400))
          .service()
          .unavailability.value;
    };
    const double without_crew = unavailability_with("");
    EXPECT_NEAR(unavailability_with(", repair: {crew: ops}"), without_crew, 0.05 * without_crew)
        << discipline;
  }
}

/// A restore from backup is a crew task too: 10 h of response time, then 2 h of work.
TEST(OnCall, RestoreFromBackupWaitsForTheCrew) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  db-[1..2]: {kind: node, failures: {disk: {mttf: 1000y, mttr: 30min, destroys_data: "
      "true}}}\n"
      "groups: {db: {policy: primary_replica, members: db-*, replication: {mode: asynchronous}, "
      "backup: {every: 1d, restore: by(ops 2h)}}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 10/s}}}\n"
      "crews: {ops: {size: 1, response: 10h}}\nfaults:\n"
      "  - {at: 30h, component: db-1, mode: disk, for: 1h}\n"
      "  - {at: 30h, component: db-2, mode: disk, for: 1h}\n",
      fixed_runs(kYear_s, 64));
  EXPECT_NEAR(result.service().downtime_per_year_s.value, 13 * kHour_s, 60);
}

}  // namespace
}  // namespace nines::test::on_call_test
