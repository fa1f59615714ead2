// Tests the requests in flight that fail when maintenance stops a member, against Little's law.
#include <cmath>
#include <string>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"

namespace nines::test::in_flight_test {
namespace {

constexpr const char* kCheckedPool = "policy: active_active, detection: {delay: {down: 0s}}";

/// Returns four servers that get 200 requests a second.
std::string restarted_servers_yaml(const std::string& maintenance,
                                   const std::string& group = kCheckedPool,
                                   const std::string& when = "{at: 1h}") {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  w-[1..4]: {{kind: node}}
groups: {{g: {{members: w-*, {}}}}}
services: {{s: {{from: users, through: g, workload: {{reads: 200/s}}}}}}
maintenance: {{m: {{of: g, when: {}, takes: 1min, {}}}}}
)",
                     group, when, maintenance);
}

double failed_requests(const std::string& yaml, std::size_t service = 0) {
  return run_topology(yaml, fixed_runs(6 * kHour_s, 1)).summary(service).failed_requests.x;
}
double failed_with(const std::string& maintenance, const std::string& group = kCheckedPool) {
  return failed_requests(restarted_servers_yaml(maintenance, group));
}

TEST(RequestsInFlight, FailAtRateTimesDurationInEachRollingRestart) {
  for (const char* pace :
       {"at_a_time: 1", "rolling: {max_surge: 100 %, max_unavailable: 0}", "at_a_time: all"}) {
    const std::string keys = fmt::format("request_duration: 50ms, {}", pace);
    EXPECT_NEAR(failed_with(keys) - failed_with(pace), 200 * 0.05, 1e-6) << pace;
  }
  EXPECT_NEAR(failed_with("request_duration: 50ms", "policy: active_active"), 10.0, 1e-6);
}

TEST(RequestsInFlight, FailOnlyIfTheyOutlastTheGracePeriod) {
  EXPECT_EQ(failed_with("request_duration: 20s, grace: 30s"), 0.0);
  EXPECT_NEAR(failed_with("request_duration: 45s, grace: 30s"), 200 * 15, 1e-6);
  EXPECT_NEAR(failed_with("request_duration: 45s, grace: 30s, clients_follow: 5s"), 200 * 20, 1e-6);
  EXPECT_NEAR(
      failed_with("request_duration: exponential(mean=10s), grace: 30s", "policy: active_active"),
      200 * 10 * std::exp(-3.0), 1e-6);
}

TEST(RequestsInFlight, FollowTheMembersShareOfTheLoad) {
  EXPECT_NEAR(failed_with("request_duration: 1s, members: 1",
                          "policy: active_active, balance: weighted, weights: [5, 1, 1, 1]"),
              125.0, 1e-6);
  EXPECT_NEAR(failed_with("request_duration: 1s, members: 2, deadline: {notice: 30s}"), 100.0,
              1e-6);
  EXPECT_NEAR(failed_with("request_duration: 1s, members: 1, deadline: {notice: 5min}"), 50.0,
              1e-6);
}

TEST(RequestsInFlight, FailOnTheActiveMemberOnly) {
  const std::string group = "policy: active_standby, failover: 0s";
  EXPECT_NEAR(failed_with("request_duration: 2s", group), 400.0, 1e-6);
}

TEST(RequestsInFlight, FailOnEveryShard) {
  const std::string group = "policy: quorum, election: none, shards: 4, replicas: 3";
  EXPECT_NEAR(failed_with("request_duration: 1s", group), 200.0, 1e-6);
}

/// Half of the reads go to the cache server, and all requests to the two servers of nested groups.
TEST(RequestsInFlight, FailInCachesAndNestedGroupsAcrossANetwork) {
  const auto yaml = [](const char* target) {
    return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  sw: {{kind: switch}}
  c: {{kind: node}}
  store: {{kind: node}}
  w-[1..2]: {{kind: node}}
links:
  a: {{between: [sw, users]}}
  b: {{between: [sw, c]}}
  d: {{between: [sw, store]}}
  e: {{between: [sw, w-*]}}
groups:
  east: {{policy: active_active, members: w-1}}
  west: {{policy: active_active, members: w-2}}
  web: {{policy: active_active, members: [east, west]}}
  cache: {{policy: cache, members: c, hit_ratio: 50 %}}
  db: {{policy: active_active, members: store}}
services: {{s: {{from: users, through: [web, cache, db], workload: {{reads: 200/s}}}}}}
maintenance: {{m: {{of: {}, when: {{at: 1h}}, takes: 1min, request_duration: 1s}}}}
)",
                       target);
  };
  EXPECT_NEAR(failed_requests(yaml("cache")), 100.0, 1e-6);
  EXPECT_NEAR(failed_requests(yaml("web")), 200.0, 1e-6);
}

/// The host has two of the four pods. A second service does not use them.
TEST(RequestsInFlight, FailOnThePodsOfADrainedHost) {
  const std::string yaml = R"(nines: 1
components:
  users: {kind: client}
  h-[1..2]: {kind: node}
  pod-[1..4]: {kind: node, runs_on: {hosts: h-*}}
  other: {kind: node}
groups: {app: {policy: active_active, members: pod-*}, b: {policy: active_active, members: other}}
services:
  s: {from: users, through: app, workload: {reads: 200/s}}
  t: {from: users, through: b, workload: {reads: 200/s}}
maintenance: {m: {of: h-1, when: {at: 1h}, takes: 1min, grace: 30s, request_duration: 40s}}
)";
  EXPECT_NEAR(failed_requests(yaml), 100 * 10, 1e-6);
  EXPECT_EQ(failed_requests(yaml, 1), 0.0);
}

TEST(RequestsInFlight, AreDowntimeOfTheMaintenanceButNoOutage) {
  const SimulatedTopology result =
      run_topology(restarted_servers_yaml("request_duration: 1h"), fixed_runs(6 * kHour_s, 1));
  EXPECT_EQ(result.summary().downtime_and_outage_sums.y, 0.0);
  EXPECT_NEAR(result.service().unavailability.value,
              failed_request_share(result.service()).value_or(Estimate{}).value, 1e-12);
  ASSERT_EQ(result.service().failed_requests_by_cause.size(), 1U);
  EXPECT_DOUBLE_EQ(result.service().failed_requests_by_cause[0].share.value, 1.0);
}

TEST(RequestsInFlight, AreCountedByTheMarkovChain) {
  const std::string yaml = restarted_servers_yaml("request_duration: 45s, grace: 30s",
                                                  "policy: active_active", "{mean: 100d}");
  const auto system = compile(topology_from_yaml(yaml), DistributionForm::memoryless);
  const double failed_per_s = solve_exact(*system, {}).services[0].load->failed_requests_per_s;
  EXPECT_NEAR(failed_per_s * 100 * 86400, 200 * 15, 1.0);
}

/// With exponential times between stops, a request of duration D meets one with 1 - exp(-D / mean).
TEST(RequestsInFlight, FailOnlyOnceHoweverLongTheyTake) {
  const std::string yaml =
      restarted_servers_yaml("request_duration: 300d", "policy: active_active", "{mean: 100d}");
  const auto system = compile(topology_from_yaml(yaml), DistributionForm::memoryless);
  EXPECT_NEAR(solve_exact(*system, {}).services[0].load->failed_requests_per_s,
              200 * (1 - std::exp(-3.0)), 0.5);
}

}  // namespace
}  // namespace nines::test::in_flight_test
