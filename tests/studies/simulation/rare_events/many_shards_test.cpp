// Tests rare-event sampling where shards take over the cause of their service's outage.
#include <cmath>

#include <gtest/gtest.h>

#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/support/support.hpp"

namespace nines::test::many_shards_test {
namespace {

/// Each shard needs two of its three nodes. Elections add under 1 % to its downtime.
constexpr const char* kManyShardsYaml = R"(nines: 1
components:
  users: {kind: client}
  n-[1..4]: {kind: node, failures: {f: {mttf: 1y, mttr: 10h}}}
groups:
  g: {policy: quorum, members: n-*, shards: 34, copies: 3}
services: {s: {from: users, through: g}}
)";

TEST(ManyShards, EachIsDownWhileTwoOfItsNodesAre) {
  const Topology topology = topology_from_yaml(kManyShardsYaml);
  const auto system = compile(topology);
  Campaign campaign;
  campaign.effort = Effort::thorough;
  campaign.runs = 64;
  campaign.rare_event_blocks = 2;
  const Estimates estimates = estimate(
      *system, campaign, run_campaign(*system, campaign, {}, &topology), EstimateDetail::means);
  ASSERT_GT(estimates.services.size(), 33U);
  const double exact = 3 * std::pow(36000.0 / (kYear_s + 36000.0), 2);
  for (const ServiceEstimates& shard : estimates.services) {
    if (!shard.parent_service_index) continue;
    const Estimate& u = shard.unavailability;
    EXPECT_LT(u.high - u.low, 0.5 * exact) << shard.name;
    EXPECT_NEAR(u.value, exact, u.high - u.low) << shard.name;
  }
}

}  // namespace
}  // namespace nines::test::many_shards_test
