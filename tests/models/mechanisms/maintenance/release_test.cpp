// Tests rolling updates, and the cost of a bad release until it is rolled back. The expected values
// come from the Kubernetes documentation, the arithmetic of the DORA metrics, and published outage
// reports.
#include <cmath>

#include <fmt/format.h>

#include "models/mechanisms/maintenance/maintenance.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"
#include "tests/models/usable.hpp"

namespace nines::test::release_test {
namespace {

constexpr double kMinute_s = 60.0;

/// Returns the YAML of a group of pods with a release, which by default starts at time 0.
std::string deployment_yaml(int members, const std::string& release_keys,
                            const std::string& group_keys = "",
                            const std::string& when = "every: 10d") {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  pod-[1..{}]: {{kind: node}}\n"
      "groups: {{app: {{policy: active_active, members: pod-*{}}}}}\n"
      "services: {{s: {{from: users, through: app, workload: {{reads: 100/s}}}}}}\n"
      "work: {{release: {{of: app, when: {{{}}}, {}}}}}\n",
      members, group_keys, when, release_keys);
}

int count_serving_pods(const System& system, const Simulator& simulator) {
  return static_cast<int>(std::count_if(
      system.components.begin(), system.components.end(), [&](const CompiledComponent& component) {
        return component.id != kNone<ComponentId> && simulator.value(component.usable);
      }));
}

struct RolloutStats {
  double duration_s = 0.0;
  int min_serving_pods = 1'000'000;
  int max_pods = 0;  ///< includes pods that are not ready yet
};

RolloutStats simulate_rollout(const System& system, Simulator& simulator, std::uint32_t run) {
  simulator.begin_run(run);
  RolloutStats stats;
  while (simulator.process_next_instant(86'000.0)) {
    stats.duration_s = simulator.current_state().now_s;
    const int serving_pods = count_serving_pods(system, simulator);
    int total_pods = serving_pods;
    for (std::size_t t = 0; t < system.model->timers.size(); ++t) {
      const bool is_starting_pod =
          system.model->timers[t].name.find("/successor") != std::string::npos ||
          system.model->timers[t].name.find("/returns") != std::string::npos;
      total_pods +=
          is_starting_pod && simulator.is_pending(TimerId(static_cast<std::uint32_t>(t))) ? 1 : 0;
    }
    stats.min_serving_pods = std::min(stats.min_serving_pods, serving_pods);
    stats.max_pods = std::max(stats.max_pods, total_pods);
  }
  return stats;
}

/// Kubernetes rounds maxSurge up and maxUnavailable down. Updating N pods m at a time takes ⌈N/m⌉·R
/// if a start always takes R, and r·((N−m)/m + harmonic(m)) if it is exponential with mean r.
struct DeploymentCase {
  int pods;
  const char* rolling_update_yaml;
  int min_serving_pods, max_pods;
  int expected_update_rounds;
  int parallel_updates;
};
class Deployment : public testing::TestWithParam<DeploymentCase> {};
TEST_P(Deployment, RolloutMatchesTheKubernetesDocumentation) {
  const DeploymentCase& test_case = GetParam();
  const std::string rolling_keys = fmt::format("rolling: {}, ", test_case.rolling_update_yaml);
  const auto constant_time_system =
      compile(topology_from_yaml(deployment_yaml(test_case.pods, rolling_keys + "takes: 1min")));
  Simulator constant_time_simulator(*constant_time_system->model, {}, {});
  const RolloutStats stats = simulate_rollout(*constant_time_system, constant_time_simulator, 0);
  EXPECT_EQ(stats.min_serving_pods, test_case.min_serving_pods);
  EXPECT_EQ(stats.max_pods, test_case.max_pods);
  EXPECT_DOUBLE_EQ(stats.duration_s, test_case.expected_update_rounds * kMinute_s);

  const auto random_time_system = compile(topology_from_yaml(
      deployment_yaml(test_case.pods, rolling_keys + "takes: exponential(mean=1min)")));
  Simulator random_time_simulator(*random_time_system->model, {}, {});
  constexpr int kRollouts = 4000;
  double sum = 0.0, sum_of_squares = 0.0;
  for (std::uint32_t run = 0; run < kRollouts; ++run) {
    const double duration_min =
        simulate_rollout(*random_time_system, random_time_simulator, run).duration_s / kMinute_s;
    sum += duration_min;
    sum_of_squares += duration_min * duration_min;
  }
  double expected_mean_minutes =
      static_cast<double>(test_case.pods - test_case.parallel_updates) / test_case.parallel_updates;
  for (int i = 1; i <= test_case.parallel_updates; ++i) expected_mean_minutes += 1.0 / i;
  const double mean = sum / kRollouts;
  const double standard_error = std::sqrt((sum_of_squares / kRollouts - mean * mean) / kRollouts);
  EXPECT_NEAR(mean, expected_mean_minutes, 5.0 * standard_error);
  EXPECT_LT(standard_error, 0.02 * expected_mean_minutes);
}
INSTANTIATE_TEST_SUITE_P(
    Kubernetes, Deployment,
    testing::Values(DeploymentCase{1, "{}", 1, 2, 1, 1}, DeploymentCase{3, "{}", 3, 4, 3, 1},
                    DeploymentCase{4, "{}", 3, 5, 2, 2}, DeploymentCase{10, "{}", 8, 13, 2, 5},
                    DeploymentCase{1, "{max_surge: 0}", 0, 1, 1, 1}),
    [](const auto& test) { return fmt::format("{}_{}", test.param.pods, test.param.max_pods); });

/// If the new pods never become ready, the remaining old pods serve until the rollback, which takes
/// one more start-up time.
TEST(Deployment, StallsOnAVersionThatNeverBecomesReady) {
  for (const auto& [members, rolling, old_pods_left] : {std::tuple{1, "{}", 1},
                                                        {3, "{}", 3},
                                                        {4, "{}", 3},
                                                        {10, "{}", 8},
                                                        {1, "{max_surge: 0}", 0}}) {
    const std::string yaml = deployment_yaml(
        members, fmt::format("rolling: {}, takes: 1min, bad: {{share: 100 %, shows: "
                             "never_ready, noticed: 20min}}",
                             rolling));
    EXPECT_EQ(usable_count_at(yaml, {10 * kMinute_s, 20.5 * kMinute_s, 21.5 * kMinute_s}),
              (std::vector<int>{old_pods_left, old_pods_left, members}));
  }
}

constexpr double kHorizon_s = 6 * kHour_s;
double minutes_per_run(const Estimate& yearly) {
  return rescale_to_one_run(yearly, kHorizon_s).value / kMinute_s;
}

/// Returns the failed requests of one release, as equivalent minutes of full outage.
double equivalent_outage_minutes(const std::string& yaml) {
  const SimulatedTopology result = run_topology(yaml, fixed_runs(kHorizon_s, 64));
  return minutes_per_run(*result.service().failed_requests_per_year) / 100.0;
}

constexpr const char* kInstantRolloutKeys =
    "takes: 0s, rolling: {max_surge: 100 %, max_unavailable: 0}, ";

TEST(BadRelease, ImpactDependsOnTheRolloutStrategy) {
  // Blue-green: all traffic gets the bad version until it is noticed and switched back.
  EXPECT_NEAR(
      equivalent_outage_minutes(deployment_yaml(
          10, std::string(kInstantRolloutKeys) + "bad: {share: 100 %, fails: 5 %, noticed: 5min, "
                                                 "undone: 1min}")),
      0.05 * 6, 1e-9);
  // Canary: 10 % of the members get the bad version, which is noticed before the pause ends.
  EXPECT_NEAR(equivalent_outage_minutes(deployment_yaml(
                  10, std::string(kInstantRolloutKeys) +
                          "steps: [{members: 10 %, pause: 30min}], bad: {share: 100 "
                          "%, fails: 5 %, noticed: 20min}")),
              0.1 * 0.05 * 20, 1e-9);
  // Linear: 10 % more members each minute. Stopping after k minutes costs 0.05·k·(k + 1) minutes.
  std::string steps;
  for (int i = 1; i < 10; ++i) steps += fmt::format("{{members: {}, pause: 1min}}, ", i);
  for (const int k : {3, 7}) {
    EXPECT_NEAR(equivalent_outage_minutes(deployment_yaml(
                    10, fmt::format("{}steps: [{}], bad: {{share: 100 %, noticed: "
                                    "{}min}}",
                                    kInstantRolloutKeys, steps.substr(0, steps.size() - 2), k))),
                0.05 * k * (k + 1), 1e-9);
  }
}

/// With rollout time R, rollback after D and error rate s, the cost is s·D²/(2R) of full outage.
TEST(BadRelease, ImpactGrowsWithTheDetectionTime) {
  const auto outage_min = [](double detection_min) {
    return equivalent_outage_minutes(
        deployment_yaml(500, fmt::format("takes: 0.1min, rolling: {{max_surge: 1, "
                                         "max_unavailable: 0}}, bad: {{share: 100 %, fails: 80 "
                                         "%, noticed: {}min}}",
                                         detection_min)));
  };
  EXPECT_NEAR(outage_min(20), 0.8 * 20 * 20 / (2 * 50), 0.01 * 3.2);
  EXPECT_NEAR(outage_min(80), 0.8 * (80 - 25), 0.01 * 44);  // if D > R: s·(D − R/2)
}

/// A check fails if more than 1 % of the canary's requests in one minute fail. The canary gets 10 %
/// or 2 % of 100 requests/s, and its error count is Poisson.
TEST(BadRelease, CanBeMissedByACanaryCheckWithFewRequests) {
  for (const auto& [members, error_rate] :
       {std::pair{10, 0.005}, {10, 0.01}, {10, 0.02}, {50, 0.005}, {50, 0.01}, {50, 0.05}}) {
    const Campaign campaign = fixed_runs(90.0, 20'000);
    const SimulatedTopology result = run_topology(
        deployment_yaml(
            members,
            fmt::format("{}steps: [{{members: 1, pause: 1h}}], bad: {{share: 100 %, fails: "
                        "{} %, noticed: 1d, check: {{interval: 1min, threshold: 1 %}}}}",
                        kInstantRolloutKeys, 100 * error_rate)),
        campaign);
    const double requests = 6000.0 / members;
    double p_pass = 0.0;
    for (int errors = 0; errors <= static_cast<int>(0.01 * requests + 1e-9); ++errors) {
      p_pass += std::exp(errors * std::log(requests * error_rate) - requests * error_rate -
                         std::lgamma(errors + 1.0));
    }
    const double runs_per_year = kYear_s / campaign.horizon_s;
    const auto rollbacks = std::find_if(
        result.estimates.groups[0].extra_measures.begin(),
        result.estimates.groups[0].extra_measures.end(),
        [](const auto& entry) { return entry.measure->key == "releases_undone_per_year"; });
    ASSERT_NE(rollbacks, result.estimates.groups[0].extra_measures.end());
    EXPECT_NEAR(rollbacks->estimate.value / runs_per_year, 1.0 - p_pass,
                5.0 * std::sqrt(p_pass * (1 - p_pass) / 20'000))
        << members << " " << error_rate;
  }
}

/// Flagger counts failed checks over the whole release, and shifts no more traffic after a failed
/// one. With a limit of five, 10 % of requests fail for five intervals before the rollback starts.
TEST(BadRelease, IsRolledBackAfterTheConfiguredNumberOfFailedChecks) {
  const auto outage_min = [](int checks, const char* pause) {
    return equivalent_outage_minutes(deployment_yaml(
        10,
        fmt::format("{}steps: [{{members: 10 %, pause: {}}}], bad: {{share: 100 %, noticed: 1d, "
                    "undone: 2min, check: {{interval: 1min, failed_checks: {}}}}}",
                    kInstantRolloutKeys, pause, checks)));
  };
  EXPECT_NEAR(outage_min(1, "15min"), 0.1 * (1 + 2), 1e-9);
  EXPECT_NEAR(outage_min(5, "15min"), 0.1 * (5 + 2), 1e-9);
  EXPECT_NEAR(outage_min(5, "90s"), 0.1 * (5 + 2), 1e-9);  // failed checks halt the rollout
}

/// A release that fails 20 % of requests causes no full outage, and is reported as their cause.
TEST(BadRelease, IsReportedAsTheCauseOfItsFailedRequests) {
  const SimulatedTopology result =
      run_topology(deployment_yaml(4, std::string(kInstantRolloutKeys) +
                                          "bad: {share: 100 %, fails: 20 %, noticed: 30min}"),
                   fixed_runs(kHorizon_s, 64));
  EXPECT_EQ(result.service().outages_per_year.value, 0.0);
  EXPECT_NEAR(minutes_per_run(result.service().downtime_per_year_s), 0.2 * 30, 1e-9);
  ASSERT_EQ(result.service().failed_requests_by_cause.size(), 1U);
  EXPECT_EQ(key_of(result.service().failed_requests_by_cause[0].causes.front()), "work/release");
  EXPECT_NEAR(result.service().failed_requests_by_cause[0].share.value, 1.0, 1e-12);
}

/// The rollout of a crashing version stalls, because too many members are already unavailable.
TEST(Deployment, StallsWhenNewMembersCrash) {
  EXPECT_EQ(
      usable_count_at(
          deployment_yaml(10,
                          "takes: 40s, rolling: {max_surge: 1, max_unavailable: 0}, bad: {share: "
                          "100 %, shows: crash, noticed: 30min}"),
          {20 * kMinute_s, 40 * kMinute_s}),
      (std::vector<int>{9, 10}));
}

/// A member that is being patched during a rollback returns only once, when its patching ends.
TEST(BadRelease, RollbackDoesNotInterruptOtherMaintenance) {
  std::string yaml = deployment_yaml(3, "takes: 1min, bad: {share: 100 %, noticed: 30min}", "",
                                     "every: 1week, hours: 01:00-01:05");
  yaml.insert(yaml.rfind("}\n"),
              ", patches: {of: app, when: {every: 1week, hours: 01:10-06:00}, takes: 2h}");
  EXPECT_EQ(usable_count_at(yaml, {2 * kHour_s, 12 * kHour_s}), (std::vector<int>{2, 3}));
}

/// A defect that appears only after 2 h passes the canary step, whose checks have ended by then.
TEST(BadRelease, WithDelayedSymptomsPassesTheCanary) {
  const auto outage_min = [](const char* symptom_delay) {
    return equivalent_outage_minutes(deployment_yaml(
        10, fmt::format("{}steps: [{{members: 10 %, pause: 15min}}], bad: {{share: 100 %, after: "
                        "{}, noticed: 30min, check: {{interval: 1min, threshold: 1 %}}}}",
                        kInstantRolloutKeys, symptom_delay)));
  };
  EXPECT_NEAR(outage_min("0s"), 0.1 * 1, 1e-9);
  EXPECT_NEAR(outage_min("2h"), 0.1 * 15 + 15, 1e-9);
}

/// With f releases a year, a fraction c of them bad, and outages of length r, downtime is f·c·r.
TEST(BadRelease, YearlyDowntimeMatchesTheDoraMetrics) {
  const SimulatedTopology result = run_topology(
      deployment_yaml(4, std::string(kInstantRolloutKeys) + "bad: {share: 5 %, noticed: 1h}", "",
                      "every: 1week, day: tue, hours: 14:00-18:00"),
      fixed_runs(kYear_s, 6'400));
  expect_agrees(result.service().downtime_per_year_s, 52 * 0.05 * kHour_s, "downtime");
}

/// A load balancer's health checks do not detect members that respond with errors.
TEST(BadRelease, IsNotDetectedByHealthChecks) {
  EXPECT_NEAR(equivalent_outage_minutes(deployment_yaml(
                  4, std::string(kInstantRolloutKeys) + "bad: {share: 100 %, noticed: 30min}",
                  ", detection: {health_check: {interval: 2s}}")),
              30, 1e-9);
  const SimulatedTopology rolling_result = run_topology(
      deployment_yaml(4, "takes: 1min, rolling: {}, bad: {share: 100 %, noticed: 30min}",
                      ", detection: {health_check: {interval: 2s}}"),
      fixed_runs(kHorizon_s, 64));
  // All pods have the bad version after two rounds of 1 min, plus their first health checks.
  EXPECT_NEAR(minutes_per_run(*rolling_result.service().full_outage_per_year_s), 29, 0.2);
}

/// Cloudflare, 2 July 2019: 80 % of the traffic was lost for 27 min, until the rollback.
TEST(PublishedOutage, CloudflareRuleDeployedEverywhereAtOnce) {
  const auto outage_min_with = [](const std::string& steps) {
    return equivalent_outage_minutes(
        deployment_yaml(10, kInstantRolloutKeys + steps +
                                "bad: {share: 100 %, fails: 80 %, noticed: "
                                "27min}"));
  };
  EXPECT_NEAR(outage_min_with(""), 21.6, 1e-9);
  EXPECT_NEAR(outage_min_with("steps: [{members: 10 %, pause: 15min}], "), 10.8, 1e-9);
  EXPECT_NEAR(outage_min_with("steps: [{members: 10 %, pause: 30min}], "), 2.16, 1e-9);
}

/// Google Compute Engine, 11 April 2016: sites failed one by one over 55 min, and were back 73 min
/// after the first failed. Any site can serve, so the outage starts only when the last one fails.
TEST(PublishedOutage, GoogleSitesFailedOneByOne) {
  const auto downtime_min = [](double interval_min) {
    const SimulatedTopology result = run_topology(
        deployment_yaml(12,
                        fmt::format("takes: {}min, rolling: {{max_surge: 1, "
                                    "max_unavailable: 0}}, waits: false, bad: {{share: 100 %, "
                                    "shows: crash, noticed: 73min}}",
                                    interval_min),
                        ", detection: perfect"),
        fixed_runs(kHorizon_s, 64));
    return minutes_per_run(result.service().downtime_per_year_s);
  };
  EXPECT_NEAR(downtime_min(5), 73 - 55, 1e-6);
  EXPECT_EQ(downtime_min(7), 0.0);
}

/// OpenAI, 11 December 2024: a change reached all clusters in 29 min; the alert came after 22 min.
TEST(PublishedOutage, OpenAiAlertFiredAfterMostClustersWereUpdated) {
  const auto affected_at_alert = [](double rollout_min) {
    const auto system = compile(topology_from_yaml(deployment_yaml(
        100, fmt::format("takes: {}min, rolling: {{max_surge: 1, max_unavailable: 0}}, bad: "
                         "{{share: 100 %, noticed: 1d}}",
                         rollout_min / 100))));
    Simulator simulator(*system->model, {}, {});
    simulator.begin_run(0);
    simulator.advance(22 * kMinute_s);
    int affected = 0;
    for (const CompiledComponent& component : system->components) {
      for (const auto& errors : component.bad_release_errors)
        affected += simulator.value(errors.is_ok) ? 0 : 1;
    }
    return affected;
  };
  EXPECT_NEAR(affected_at_alert(29), 76, 1);
  EXPECT_NEAR(affected_at_alert(240), 9, 1);
}

/// DFDS, 14 February 2023: a group of 30 nodes, whose 15 newest never joined, was scaled in to 15.
TEST(PublishedOutage, DfdsScaleInRemovedTheHealthyNodes) {
  const auto mean_nodes_serving = [](const std::string& order) {
    const auto system = compile(topology_from_yaml(
        "nines: 1\ncomponents:\n  users: {kind: client}\n  old-[1..15]: {kind: node}\n"
        "  new-[1..15]: {kind: node, failures: {never_joins: {time_to_failure: 1s, "
        "time_to_repair: 1h}}}\n"
        "groups: {nodes: {policy: active_active, members: [old-*, new-*], detection: perfect}}\n"
        "services: {s: {from: users, through: nodes, workload: {reads: 100/s}}}\n"
        "work: {scale_in: {of: nodes, when: {every: 10d, hours: 00:10-01:00}, takes: 13min, "
        "at_a_time: 15, members: 15, waits: false, order: " +
        order + "}}\n"));
    Simulator simulator(*system->model, {}, {});
    double sum = 0.0;
    constexpr int kRuns = 2000;
    for (std::uint32_t run = 0; run < kRuns; ++run) {
      simulator.begin_run(run);
      simulator.advance(15 * kMinute_s);
      sum += count_serving_pods(*system, simulator);
    }
    return sum / kRuns;
  };
  EXPECT_EQ(mean_nodes_serving("declared"), 0.0);  // removes the oldest first
  EXPECT_NEAR(mean_nodes_serving("random"), 7.5, 5 * 1.4 / std::sqrt(2000));  // hypergeometric
  EXPECT_EQ(mean_nodes_serving("failed_first"), 15.0);
}

}  // namespace
}  // namespace nines::test::release_test
