// Tests drains with a deadline: drain timeouts, and interruptions with notice (spot instances).
#include <cmath>
#include <string>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/usable.hpp"

namespace nines::test::drain_deadline_test {
namespace {

/// Returns one pod that starts in 30 s, on the first of three hosts. Its budget allows no eviction.
std::string protected_pod_yaml(const std::string& maintenance, const std::string& runs_on = {},
                               const std::string& budget = ", budget: {max_unavailable: 0}") {
  return fmt::format(R"(nines: 1
domains: {{"zone-[1..3]": {{}}}}
components:
  users: {{kind: client}}
  h-1: {{kind: node, domain: zone-1}}
  h-2: {{kind: node, domain: zone-2}}
  h-3: {{kind: node, domain: zone-3}}
  pod: {{kind: node, runs_on: {{hosts: h-*, start: 30s{}}}}}
groups: {{app: {{policy: active_active, members: pod{}}}}}
services: {{s: {{from: users, through: app}}}}
maintenance: {{m: {{{}}}}}
)",
                     runs_on, budget, maintenance);
}

/// Returns four servers of which all are needed for the 400 requests a second.
std::string spot_pool_yaml(const std::string& maintenance,
                           const std::string& group = "detection: {delay: {down: 6s, up: 0s}}",
                           const std::string& rest = {}) {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  w-[1..4]: {{kind: node, capacity: 100/s}}
groups: {{g: {{policy: active_active, members: w-*, {}}}}}
services: {{s: {{from: users, through: g, workload: {{reads: 360/s}}}}}}
maintenance:
  spot: {{of: g, {}}}
{})",
                     group, maintenance, rest);
}

/// Returns a primary and a replica with a switchover of 15 s and a detection time of 40 s.
std::string database_yaml(const std::string& maintenance, const std::string& rest = {}) {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  db-[1..2]: {{kind: node}}
groups:
  db: {{policy: primary_replica, members: db-*, replication: {{lag: 1s}}, failover: 15s,
       detection: {{delay: {{down: 40s}}}}}}
services: {{s: {{from: users, through: db, workload: {{writes: 10/s}}}}}}
maintenance: {{m: {{of: db, when: {{at: 1h}}, members: 1, {}}}}}
{})",
                     maintenance, rest);
}

ServiceSummary one_run(const std::string& yaml, double horizon_s = 6 * kHour_s) {
  return run_topology(yaml, fixed_runs(horizon_s, 1)).summary();
}
double downtime_s(const std::string& yaml, double horizon_s = 6 * kHour_s) {
  return one_run(yaml, horizon_s).downtime_and_outage_sums.x;
}
double failed_requests(const std::string& yaml) { return one_run(yaml).failed_requests.x; }

/// Karpenter deletes the pods of a node at the end of its `terminationGracePeriod`.
TEST(DrainTimeout, ForcesADrainThatABudgetBlocks) {
  for (const char* target : {"h-1", "zone-1"}) {
    const std::string yaml = protected_pod_yaml(fmt::format(
        "of: {}, when: {{at: 1h}}, takes: 10min, deadline: {{force_after: 2h}}", target));
    EXPECT_EQ(usable_flags_at(yaml, {"h-1", "pod"},
                              {3 * kHour_s - 1, 3 * kHour_s + 1, 3 * kHour_s + 31, 4 * kHour_s}),
              "11 00 01 11");
    EXPECT_DOUBLE_EQ(downtime_s(yaml), 30.0);
  }
}

TEST(DrainTimeout, DoesNotDelayADrainThatFinishes) {
  const std::string yaml = protected_pod_yaml(
      "of: h-1, when: {at: 1h}, takes: 10min, deadline: {force_after: 2h}", "", "");
  EXPECT_EQ(usable_flags_at(yaml, {"h-1"}, {kHour_s + 1, 2 * kHour_s, 3 * kHour_s + 1}), "0 1 1");
}

TEST(DrainTimeout, KeepsAPodThatCannotMoveDownUntilItsHostReturns) {
  EXPECT_DOUBLE_EQ(
      downtime_s(protected_pod_yaml(
          "of: h-1, when: {at: 1h}, takes: 10min, deadline: {force_after: 1h}", ", moves: false")),
      630.0);
}

/// The pods may not share a host, so a deleted pod has to wait for its own host.
TEST(DrainTimeout, DoesNotOverrideAntiAffinity) {
  const std::string yaml = R"(nines: 1
components:
  users: {kind: client}
  h-[1..2]: {kind: node}
  pod-[1..2]: {kind: node, runs_on: {hosts: h-*, start: 30s, anti_affinity: required}}
groups: {app: {policy: active_active, members: pod-*, min_healthy: 2, budget: {min_available: 2}}}
services: {s: {from: users, through: app}}
maintenance: {m: {of: h-*, when: {at: 1h}, takes: 10min, deadline: {force_after: 15min}}}
)";
  EXPECT_DOUBLE_EQ(downtime_s(yaml), 2 * 630.0);
}

TEST(DrainTimeout, OutlastsTheMaintenanceWindow) {
  const std::string yaml = protected_pod_yaml(
      "of: h-1, when: {every: 30d, hours: 01:00-02:00}, takes: 0s, deadline: {force_after: 48h}");
  EXPECT_EQ(usable_flags_at(yaml, {"pod"}, {49 * kHour_s - 1, 49 * kHour_s + 1}), "1 0");
  EXPECT_DOUBLE_EQ(downtime_s(yaml, 72 * kHour_s), 30.0);
}

/// With `kubectl drain --timeout`, the drain fails and the other hosts wait for the next round.
TEST(DrainTimeout, AbortsTheRoundAndTriesAgainInTheNext) {
  const std::string yaml = protected_pod_yaml(
      "of: h-*, when: {every: 1d}, at_a_time: 2, takes: 1h, deadline: {abort_after: 15min}");
  EXPECT_EQ(usable_flags_at(yaml, {"h-1", "h-2", "h-3", "pod"},
                            {0.5 * kHour_s, 1.5 * kHour_s, 24.5 * kHour_s}),
            "1011 1111 1101");
  EXPECT_EQ(downtime_s(yaml, 72 * kHour_s), 0.0);
}

TEST(DrainTimeout, DoesNotAbortASwitchoverThatIsUnderWay) {
  const std::string yaml = database_yaml("takes: 10min, deadline: {abort_after: 5s}");
  EXPECT_EQ(usable_flags_at(yaml, {"db-1"}, {kHour_s + 10, kHour_s + 20}), "1 0");
}

/// The pod restarts once per round, so the downtime is one start per mean cycle.
TEST(DrainTimeout, AgreesWithTheMarkovChain) {
  const std::string yaml = protected_pod_yaml(
      "of: h-1, when: {mean: 100d}, takes: 10min, deadline: {force_after: 1h}", ", moves: false");
  const auto system = compile(topology_from_yaml(yaml), DistributionForm::memoryless);
  EXPECT_NEAR(solve_exact(*system, {}).services[0].unavailability * 100 * 86400, 630.0, 1.0);
}

/// Three servers fail 60 requests a second.
TEST(SpotInterruption, ServesUntilTheDeadlineWhileItsReplacementStarts) {
  const std::string notice = "when: {at: 1h}, members: 1, deadline: {notice: 2min}, ";
  for (const char* group : {"detection: perfect", "detection: {delay: {down: 6s, up: 0s}}"}) {
    EXPECT_NEAR(failed_requests(spot_pool_yaml(notice + "takes: 5min", group)), 180 * 60, 1e-6);
    EXPECT_EQ(failed_requests(spot_pool_yaml(notice + "takes: 90s", group)), 0.0);
  }
  EXPECT_NEAR(failed_requests(spot_pool_yaml(notice + "takes: 5min, grace: 45s")), 225 * 60, 1e-6);
  EXPECT_NEAR(failed_requests(spot_pool_yaml(notice + "takes: 5min, announced: false")),
              6 * 90 + 174 * 60, 1e-6);
}

TEST(SpotInterruption, TakesAllSelectedMembersAtOnceEvenIfOthersAreDown) {
  const std::string yaml =
      spot_pool_yaml("when: {at: 1h}, members: 75 %, deadline: {notice: 30s}, takes: 100s",
                     "detection: perfect", "faults: [{of: w-4, at: 50min, for: 1h}]");
  EXPECT_NEAR(one_run(yaml).outage_sums(kFullOutages).x, 70.0, 1e-9);
}

TEST(SpotInterruption, DrainsAHostAtTheNoticeAndDeletesItsPodsAtTheDeadline) {
  const std::string spot = "of: h-1, when: {at: 1h}, deadline: {notice: 2min}, takes: ";
  const std::vector<double> times_s{kHour_s + 1, kHour_s + 119, kHour_s + 121, kHour_s + 151};
  EXPECT_EQ(usable_flags_at(protected_pod_yaml(spot + "5min", "", ""), {"h-1", "pod"}, times_s),
            "10 11 01 01");
  EXPECT_EQ(usable_flags_at(protected_pod_yaml(spot + "5min"), {"h-1", "pod"}, times_s),
            "11 11 00 01");
  EXPECT_EQ(usable_flags_at(protected_pod_yaml(spot + "1min"), {"h-1", "pod"}, times_s),
            "11 11 10 11");
}

TEST(SpotInterruption, LetsAPrimaryHandOverWithoutDetectionOrLostWrites) {
  for (const char* notice : {"2min", "5s"}) {
    const SimulatedTopology result =
        run_topology(database_yaml(fmt::format("takes: 10min, deadline: {{notice: {}}}", notice)),
                     fixed_runs(2 * kHour_s, 1));
    EXPECT_NEAR(result.summary().downtime_and_outage_sums.x, 15.0, 1e-9) << notice;
    EXPECT_EQ(result.outcome.summary.groups[0].lost_writes.x, 0.0) << notice;
  }
}

TEST(SpotInterruption, StopsAPrimaryThatHasNoStandby) {
  const std::string yaml = database_yaml("takes: 10min, deadline: {notice: 2min}",
                                         "faults: [{of: db-2, at: 50min, for: 3h}]");
  EXPECT_EQ(usable_flags_at(yaml, {"db-1"}, {kHour_s + 119, kHour_s + 121, kHour_s + 601}),
            "1 0 1");
}

/// The deployment has w-1 from 1:01 to 1:03, across the deadline at 1:02.
TEST(SpotInterruption, KeepsAMemberAwayThatOtherMaintenanceReturns) {
  const std::string yaml = spot_pool_yaml(
      "when: {at: 1h}, members: 1, deadline: {notice: 2min}, takes: 10min", "detection: perfect",
      "  deploy: {of: g, when: {at: 61min}, members: 1, takes: 2min}");
  EXPECT_EQ(
      usable_flags_at(yaml, {"w-1"}, {kHour_s + 30, kHour_s + 90, kHour_s + 200, kHour_s + 601}),
      "1 0 0 1");
}

/// An exponential start-up of mean m outlasts a notice n by m exp(-n / m) on average. With an
/// exponential notice, as in the Markov chain, it does so by m² / (m + n).
TEST(SpotInterruption, AtRandomTimesAgreesWithTheClosedForm) {
  const std::string yaml = spot_pool_yaml(
      "when: {mean: 30d}, members: 1, order: random, deadline: {notice: 2min}, takes: "
      "exponential(mean=3min)",
      "detection: perfect");
  const double per_year = kYear_s / (30 * 86400.0);
  const SimulatedTopology result =
      run_topology(yaml, fixed_runs(kYear_s, quick_or_long(512U, 4096U)));
  expect_agrees(*result.service().failed_requests_per_year,
                per_year * 60 * 180 * std::exp(-120.0 / 180), "failed requests");
  const auto system = compile(topology_from_yaml(yaml), DistributionForm::memoryless);
  const double exact_per_s = solve_exact(*system, {}).services[0].load->failed_requests_per_s;
  EXPECT_NEAR(exact_per_s * 30 * 86400 / (60 * 180.0 * 180 / 300), 1.0, 1e-3);
}

/// Only three overlapping interruptions take the pool down, about once in 100,000 years.
TEST(SpotInterruption, WidensTheIntervalForOverlapsThatNoRunSaw) {
  const std::string yaml = R"(nines: 1
components:
  users: {kind: client}
  proxy: {kind: node, failures: {crash: {mttf: 50d, mttr: 1s}}}
  w-[1..3]: {kind: node}
groups: {p: {policy: active_active, members: proxy}, g: {policy: active_active, members: w-*}}
services: {s: {from: users, through: [p, g]}}
maintenance:
  spot: {of: g, when: {mean: 1.5y}, members: 1, deadline: {notice: 0s}, takes: exponential(mean=3d)}
)";
  Campaign campaign = fixed_runs(kYear_s, 2048);
  campaign.effort = Effort::standard;
  const SimulatedTopology result = run_topology(yaml, campaign);
  const double overlap = std::pow(3 * 86400 / (1.5 * kYear_s), 3) / 6;
  EXPECT_GT(result.service().unavailability.high, 1 / (50 * 86400.0) + overlap);
  EXPECT_FALSE(result.service().warnings.empty());
}

}  // namespace
}  // namespace nines::test::drain_deadline_test
