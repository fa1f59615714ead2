// Tests the cache policy: the load that reaches the database when cache members fail.
#include <cmath>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"

namespace nines::test::cache_test {
namespace {

/// Returns a two-node cache (90 % hits) in front of a database that serves 100 requests/s.
std::string cached_database_yaml(const std::string& faults, const std::string& failures = {},
                                 const std::string& cache_keys = "warm_up: 50s",
                                 const std::string& load = "reads: 400/s") {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  app: {{kind: client}}\n"
      "  mem-[1..2]: {{kind: node{}}}\n"
      "  db: {{kind: node, capacity: 100/s}}\n"
      "groups:\n"
      "  cache: {{policy: cache, members: mem-*, hit_ratio: 90 %, {}}}\n"
      "  store: {{policy: active_active, members: db}}\n"
      "services: {{s: {{from: app, through: [cache, store], workload: {{{}}}}}}}\n"
      "{}",
      failures, cache_keys, load, faults.empty() ? std::string() : "faults:\n" + faults);
}

struct FaultImpact {
  double failed_requests;
  double down_s;
};

FaultImpact simulate_impact(const std::string& text) {
  const SimulatedTopology a = run_topology(text, fixed_runs(5000.0, 1));
  return {rescale_to_one_run(*a.service().failed_requests_per_year, 5000.0).value,
          rescale_to_one_run(a.service().downtime_per_year_s, 5000.0).value};
}

TEST(Cache, ReadsOfAFailedMemberGoToTheDatabase) {
  EXPECT_EQ(simulate_impact(cached_database_yaml("")).failed_requests,
            0.0);  // 40 misses/s fit the database
  // One member down: 220 reads/s miss and the database serves 100, until repair and warm-up end.
  const FaultImpact one_down =
      simulate_impact(cached_database_yaml(scripted_fault_yaml("mem-1", 100, 150)));
  EXPECT_NEAR(one_down.failed_requests, 120.0 * (150.0 + 50.0), 1e-6);
  EXPECT_NEAR(one_down.down_s, one_down.failed_requests / 400, 1e-6);
  // Both members down: all 400 reads/s miss.
  const FaultImpact both_down = simulate_impact(cached_database_yaml(
      scripted_fault_yaml("mem-1", 100, 150) + scripted_fault_yaml("mem-2", 100, 150)));
  EXPECT_NEAR(both_down.failed_requests, 300.0 * 200.0, 1e-6);
}

TEST(Cache, ServesHitsWhileTheDatabaseIsDown) {
  const FaultImpact database_down =
      simulate_impact(cached_database_yaml(scripted_fault_yaml("db", 100, 150)));
  EXPECT_NEAR(database_down.failed_requests, 40.0 * 150.0, 1e-6);
  EXPECT_NEAR(database_down.down_s, 150.0, 1e-9);  // misses cannot be served
}

TEST(Cache, IsBypassedByWrites) {
  const FaultImpact writes = simulate_impact(cached_database_yaml(
      scripted_fault_yaml("mem-1", 100, 150) + scripted_fault_yaml("mem-2", 100, 150), "",
      "warm_up: 50s", "reads: 40/s, writes: 60/s"));
  EXPECT_EQ(writes.failed_requests, 0.0);  // 40 reads/s + 60 writes/s equal the database's capacity
}

TEST(Cache, FailedRequestRateMatchesClosedForm) {
  // Members are independent, so the failed request rate is a mean over the number of warm members.
  const std::string text = cached_database_yaml("", ", failures: {f: {mttf: 100h, mttr: 4h}}",
                                                "warm_up: exponential(mean=6h)");
  const auto system = compile(topology_from_yaml(text), DistributionForm::memoryless);
  const ExactSolution exact = solve_exact(*system, {});
  // A member is warm, down or cold, and fails at the same rate whether warm or cold. After a repair
  // it is cold until the warm-up ends, which another failure may interrupt.
  const double failure_rate = 1.0 / 100.0;
  const double repair_rate = 1.0 / 4.0;
  const double warm_up_rate = 1.0 / 6.0;
  const double p_down = failure_rate / (failure_rate + repair_rate);
  const double p_warm = warm_up_rate * (1.0 - p_down) / (warm_up_rate + failure_rate);
  double failed_per_s = 0.0;
  for (int k = 0; k <= 2; ++k) {
    const double p = (k == 1 ? 2.0 : 1.0) * std::pow(p_warm, k) * std::pow(1.0 - p_warm, 2 - k);
    failed_per_s += p * std::max(0.0, 400.0 * (1.0 - 0.9 * k / 2.0) - 100.0);
  }
  EXPECT_NEAR(exact.services[0].load->failed_requests_per_s / failed_per_s, 1.0, 1e-9);
  Campaign campaign = fixed_runs(20'000 * kHour_s, 200);
  campaign.confidence = 0.9999;
  const Estimates simulated = estimate(*system, campaign, run_campaign(*system, campaign));
  expect_interval_covers(*simulated.services[0].failed_requests_per_year, failed_per_s * kYear_s,
                         0.05);
}

TEST(Cache, UnreachableCacheSendsAllReadsToTheDatabase) {
  // An unreachable cache acts like a failed one, but does not block the path to the database.
  std::string text = cached_database_yaml(scripted_fault_yaml("c", 100, 150), "", "warm_up: 50s");
  const std::string switches = "  sw-[1..2]: {kind: switch}\n";
  text.replace(text.find("  mem-"), 0, switches);
  text.replace(text.find("groups:"), 0,
               "links:\n  a: {between: [app, sw-1]}\n  b: {between: [sw-1, db]}\n"
               "  c: {between: [sw-1, sw-2]}\n  d: {between: [sw-2, mem-1]}\n"
               "  e: {between: [sw-2, mem-2]}\n");
  const FaultImpact partitioned = simulate_impact(text);
  EXPECT_NEAR(partitioned.failed_requests, 300.0 * 150.0, 1e-6);  // no warm-up after the partition
  EXPECT_NEAR(partitioned.down_s, 150.0 * 300 / 400, 1e-6);
}

}  // namespace
}  // namespace nines::test::cache_test
