// Tests chaos experiments, disaster recovery plans, backups, and models of published outages.
#include <cmath>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"

namespace nines::test::experiment_test {
namespace {

constexpr double kDay_s = 24 * kHour_s;

std::string ten_pods_yaml(const std::string& victims, int min_healthy) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  pod-[1..10]: {kind: node}\ngroups: "
         "{pods: {policy: active_active, members: pod-*, need: " +
         std::to_string(min_healthy) +
         "}}\nservices: {s: {from: users, through: pods}}\nexperiments: {kill: {of: pods, when: "
         "{every: 1d}, victims: " +
         victims + ", for: 1h}}\n";
}

double first_group_measure_value(const SimulatedTopology& result, const std::string& key) {
  for (const MeasureEstimate& entry : result.estimates.groups[0].extra_measures) {
    if (entry.measure->key == key) return entry.estimate.value;
  }
  return -1.0;
}

/// Chaos Mesh's `random-max-percent` of 50 draws a whole percentage from 0 to 50 uniformly, and
/// rounds the pod count up. Of 10 pods it kills 10 (1 + … + 5)/51 on average: none with probability
/// 1/51, and five with probability 10/51.
TEST(ChaosExperiment, KillsAsManyPodsAsChaosMesh) {
  const Campaign campaign = fixed_runs(1000 * kDay_s, 640);
  const SimulatedTopology needs_all = run_topology(ten_pods_yaml("up to 50 %", 10), campaign);
  EXPECT_NEAR(first_group_measure_value(needs_all, "victims_per_year") /
                  first_group_measure_value(needs_all, "experiments_per_year"),
              150.0 / 51.0, 0.01);
  // If all ten pods are needed, any victim causes an outage. If six are, it takes five victims.
  EXPECT_NEAR(first_group_measure_value(needs_all, "experiments_failed_per_year") /
                  first_group_measure_value(needs_all, "experiments_per_year"),
              50.0 / 51.0, 0.004);
  const SimulatedTopology needs_six = run_topology(ten_pods_yaml("up to 50 %", 6), campaign);
  EXPECT_NEAR(first_group_measure_value(needs_six, "experiments_failed_per_year") /
                  first_group_measure_value(needs_six, "experiments_per_year"),
              10.0 / 51.0, 0.004);
  // A fixed percentage is also rounded up: 1 % of ten pods is one pod.
  const SimulatedTopology one_victim = run_topology(ten_pods_yaml("1 %", 9), campaign);
  EXPECT_DOUBLE_EQ(first_group_measure_value(one_victim, "victims_per_year"),
                   first_group_measure_value(one_victim, "experiments_per_year"));
  EXPECT_EQ(first_group_measure_value(one_victim, "experiments_failed_per_year"), 0.0);
  EXPECT_EQ(one_victim.estimates.objectives.front().met_probability.value, 1.0);
}

/// The exact solver enumerates the sets of victims. 10/51 of the experiments kill five pods, which
/// causes an outage until the first of them returns: 1 h / 5 on average.
TEST(ChaosExperiment, ExactSolutionMatchesTheClosedForm) {
  std::string rare_experiments = ten_pods_yaml("up to 50 %", 6);
  // The long interval keeps the experiments from overlapping.
  rare_experiments.replace(rare_experiments.find("every: 1d"), 9, "every: 1e6d");
  const auto system = compile(topology_from_yaml(rare_experiments), DistributionForm::memoryless);
  const ExactSolution exact = solve_exact(*system, {});
  const double expected_per_s = 10.0 / 51.0 / (1e6 * kDay_s);
  EXPECT_NEAR(exact.services[0].outages_per_s, expected_per_s, 1e-6 * expected_per_s);
  EXPECT_NEAR(exact.services[0].unavailability, expected_per_s * kHour_s / 5.0,
              1e-6 * expected_per_s * kHour_s);
}

/// The recovery plan breaks silently 0.98 times a year and is tested every eight months, so it is
/// broken in 27 % of disasters (Symantec, Disaster Recovery Research, 2007: 48 % of tests fail).
/// The standby site is then unusable until the plan is fixed.
TEST(DisasterRecovery, ProbabilityOfABrokenRecoveryPlanFollowsFromTheDrillInterval) {
  const std::string text = R"(
nines: 1
components:
  users: {kind: client}
  main: {kind: node, failures: {disaster: {mttf: 100y, time_to_repair: 2d}}}
  standby: {kind: node, needs: plan}
  plan:
    kind: node
    failures:
      outdated:
        mttf: 372.7d
        time_to_repair: 1d
        repair_starts: {once_down: main, or_after: inspection(every=243.5d)}
groups:
  sites: {policy: active_standby, members: [main, standby]}
services: {s: {from: users, through: sites}}
)";
  const SimulatedTopology result = run_topology(text, fixed_runs(10'000 * kYear_s, 640));
  const double interval_over_mttf = 243.5 / 372.7;
  const double broken_probability =
      1.0 - (1.0 - std::exp(-interval_over_mttf)) / interval_over_mttf;
  EXPECT_NEAR(broken_probability, 0.27, 0.005);
  // An outage also occurs if the plan breaks during the two-day disaster, or is under repair.
  const double outages_per_disaster = result.service().outages_per_year.value * 100.0;
  EXPECT_NEAR(outages_per_disaster, broken_probability + 2.0 / 372.7 + 1.0 / 500.0, 0.005);
}

/// The backup server is down 25 % of the time, for 10 days on average. A data loss during such an
/// outage finds the newest backup an extra 10 days old on average (outages are exponential).
TEST(Backup, RecoveryPointGrowsWhileTheBackupServerIsDown) {
  const std::string text = R"(
nines: 1
components:
  users: {kind: client}
  maker: {kind: node, failures: {f: {mttf: 30d, mttr: 10d}}}
  db-[1..2]:
    kind: node
    domain: room
    failures: {burns: {time_to_failure: never, time_to_repair: 1h, destroys_data: true}}
domains: {room: {failures: {fire: {mttf: 200d, strike: {mode: burns}}}}}
groups:
  db:
    policy: primary_replica
    members: db-*
    replication: {lag: 0s}
    detection: perfect
    backup: {every: 12h, restore: 1h, by: maker}
services: {s: {from: users, through: db, workload: {writes: 1/s}}}
)";
  const SimulatedTopology result =
      run_topology(text, fixed_runs(100 * kYear_s, quick_or_long(64U, 256U)));
  const auto& recovery_point = result.estimates.groups[0].losses->recovery_point_s;
  ASSERT_TRUE(recovery_point);
  expect_agrees(recovery_point->mean_s, 6 * kHour_s + 0.25 * 10 * kDay_s,
                "age of the newest backup");
}

double downtime_minutes_per_run(const SimulatedTopology& result, double horizon_s) {
  return result.service().downtime_per_year_s.value / (kYear_s / horizon_s) / 60.0;
}

/// Bonsai: a three-node cluster configured for four nodes needs three votes. The mistake stays
/// hidden until one node fails. Each node has an unavailability of 0.001.
TEST(PublishedOutage, MisconfiguredQuorumSizeAtBonsai) {
  const auto unavailability_with = [](const std::string& misconfiguration_mode) {
    const std::string text =
        "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1..3]: {kind: node, failures: {f: "
        "{mttf: 999h, mttr: 1h}}}\n  votes: {kind: node, failures: {wrong: " +
        misconfiguration_mode +
        "}}\ngroups:\n  most: {policy: active_active, members: n-*, need: 2, needs: votes}\n"
        "  all: {policy: active_active, members: n-*, need: 3}\nservices: {s: {from: users, "
        "through: [{any: [most, all]}]}}\n";
    return run_topology(text, fixed_runs(200 * kYear_s, 64)).service().unavailability;
  };
  expect_agrees(unavailability_with("{time_to_failure: 0s, time_to_repair: never}"), 2.997e-3,
                "wrong quorum");
  expect_agrees(unavailability_with("{mttf: 10d, mttr: 10d}"), 0.5 * (2.997e-3 + 2.998e-6),
                "half of the time");
}

/// GitLab, 31 January 2017: data was deleted on all replicas, and the restore took 18 h. With daily
/// snapshots, the newest one is 12 h old on average.
TEST(PublishedOutage, DataDeletedOnAllReplicasAtGitLab) {
  const std::string text = R"(
nines: 1
components:
  users: {kind: client}
  db-[1..2]:
    kind: node
    domain: cluster
    failures: {removed: {time_to_failure: never, time_to_repair: 0s, destroys_data: true}}
domains: {cluster: {failures: {mistake: {mttf: 1y, strike: {mode: removed}}}}}
groups:
  db:
    policy: primary_replica
    members: db-*
    replication: {lag: 0s}
    detection: perfect
    backup: {every: 1d, restore: 18h}
services: {s: {from: users, through: db, workload: {writes: 1/s}}}
)";
  const SimulatedTopology result = run_topology(text, fixed_runs(100 * kYear_s, 64));
  expect_agrees(result.estimates.groups[0].losses->recovery_point_s->mean_s, 12 * kHour_s,
                "recovery point");
  EXPECT_NEAR(result.service().outage_duration_s->value, 18 * kHour_s, 0.03 * 18 * kHour_s);
}

/// Buildkite, 22 August 2016: the pager stayed silent, so the team responded only after 219 min.
/// The repair took another 130 min.
TEST(PublishedOutage, SilentPagerAtBuildkite) {
  const auto downtime_min = [](const std::string& pager_fault) {
    const std::string text =
        "nines: 1\ncomponents:\n  users: {kind: client}\n  pager: {kind: node}\n  db: {kind: node, "
        "failures: {full: {mttf: 1e6d, time_to_repair: 130min, repair_starts: {needs: pager, "
        "or_after: 219min}}}}\ngroups: {g: {policy: active_active, members: db}}\nservices: {s: "
        "{from: users, through: g}}\nfaults: [{at: 1h, component: db, mode: full}" +
        pager_fault + "]\n";
    return downtime_minutes_per_run(run_topology(text, fixed_runs(kDay_s, 64)), kDay_s);
  };
  EXPECT_NEAR(downtime_min(", {at: 1min, component: pager, for: 2d}"), 349, 1e-6);
  EXPECT_NEAR(downtime_min(""), 130, 1e-6);
}

/// DFDS, 31 March 2021: a certificate expired. It took 5 + 10 + 4 min to reach the right team, 24 +
/// 13 min to find the cause and 16 + 12 min to replace it: 84 min. A runbook saves 37 min.
TEST(PublishedOutage, ExpiredCertificateAtDfds) {
  const auto downtime_min = [](const std::string& step_durations) {
    const std::string text =
        "nines: 1\ncomponents:\n  users: {kind: client}\n  certificate: {kind: node}\n  "
        "web-[1..4]: "
        "{kind: node, needs: certificate}\ngroups: {web: {policy: active_active, members: web-*}}\n"
        "services: {s: {from: users, through: web}}\nfaults: [{at: 90d, component: certificate, "
        "for: sum(" +
        step_durations + ")}]\n";
    return downtime_minutes_per_run(run_topology(text, fixed_runs(100 * kDay_s, 64)), 100 * kDay_s);
  };
  EXPECT_NEAR(downtime_min("5min 10min 4min 24min 13min 16min 12min"), 84, 0.1);
  EXPECT_NEAR(downtime_min("5min 10min 4min 16min 12min"), 47, 0.1);
}

}  // namespace
}  // namespace nines::test::experiment_test
