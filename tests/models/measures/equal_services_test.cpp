// Tests that equal shards are recorded once, with the same totals as if each were recorded.
#include <algorithm>
#include <atomic>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/simulation/estimate/campaign.hpp"
#include "tests/support/support.hpp"

namespace nines::test::equal_services_test {
namespace {

std::string sharded_store_yaml(const std::string& group_keys, const std::string& rest) {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  server-[1..5]: {{kind: node, capacity: 150/s, failures: {{crash: {{mttf: 20d, mttr: 2d}}}}}}
groups:
  store: {{members: server-*, shards: 20, {}}}
services:
  data: {{from: users, through: store, workload: {{reads: 300/s, writes: 100/s}}}}
{})",
                     group_keys, rest);
}

RunsSummary simulate_eight_runs(const System& system, EqualServices equal_services) {
  const Campaign campaign;
  const std::atomic<bool> cancelled = false;
  const SimulatedBlock block =
      make_plain_run_worker(system, campaign, {}, equal_services)->simulate_block(0, 8, cancelled);
  return static_cast<const RunsSummary&>(*block.summary);
}

/// Compares the totals with those of recording every service. Returns how many are not recorded.
std::size_t count_represented_services(const std::string& yaml) {
  const auto system = compile(topology_from_yaml(yaml));
  const RunsSummary copied = simulate_eight_runs(*system, EqualServices::copied);
  const RunsSummary represented = simulate_eight_runs(*system, EqualServices::represented);
  for (CompiledService& service : system->services) service.equal_service_index.reset();
  const RunsSummary expected = simulate_eight_runs(*system, EqualServices::represented);
  EXPECT_GT(expected.services.back().runs_with_outage, 0U);
  EXPECT_EQ(serialize_summary(copied), serialize_summary(expected));

  RunsSummary total = represented;
  RunsSummary expected_total = expected;
  total.merge(represented);
  expected_total.merge(expected);
  total.copy_equal_services();
  EXPECT_EQ(serialize_summary(total), serialize_summary(expected_total));
  return static_cast<std::size_t>(std::ranges::count_if(
      represented.services, [](const ServiceSummary& sums) { return sums.offered_requests == 0; }));
}

TEST(EqualServices, ShardsWithTheSameReplicasAreRecordedOnce) {
  EXPECT_GE(count_represented_services(
                sharded_store_yaml("replicas: 3, policy: quorum, election: none", "")),
            15U);
}

TEST(EqualServices, ShardsThatFailOverAreRecordedOneByOne) {
  EXPECT_EQ(count_represented_services(sharded_store_yaml(
                "replicas: 2, policy: primary_replica, detection: {delay: {down: uniform(7s 9s)}}, "
                "replication: {mode: asynchronous, lag: 1s}",
                "")),
            0U);
}

TEST(EqualServices, ShardsWithRequestsInFlightAreRecordedOneByOne) {
  EXPECT_EQ(count_represented_services(sharded_store_yaml(
                "replicas: 3, policy: quorum, election: none",
                "maintenance:\n  patch: {of: store, when: {every: 4week}, takes: 20min, "
                "request_duration: 1min, grace: 1s}\n")),
            0U);
}

}  // namespace
}  // namespace nines::test::equal_services_test
