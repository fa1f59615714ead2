// Tests that threads share the blocks of a slow model without changing the result.
#include <atomic>
#include <vector>

#include <gtest/gtest.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/support/support.hpp"

namespace nines::test::shared_blocks_test {
namespace {

/// A run has about 3,000 failures and repairs, so a block is simulated in four parts.
constexpr const char* kSlowPairYaml =
    "nines: 1\ncomponents:\n  users: {kind: client}\n"
    "  a-[1..2]: {kind: node, failures: {f: {mttf: 11h, mttr: 10min}}}\n"
    "groups: {g: {policy: active_active, members: a-*}}\n"
    "services: {s: {from: users, through: g}}\n";

TEST(SharedBlocks, AreReportedWholeAndEqualForAnyThreadCount) {
  const auto system = compile(topology_from_yaml(kSlowPairYaml));
  Campaign campaign;
  campaign.runs = 150;
  const auto run_on = [&](unsigned threads) {
    campaign.threads = threads;
    std::vector<std::uint64_t> runs_done;
    const CampaignOutcome outcome = run_campaign(*system, campaign, [&](const Progress& progress) {
      runs_done.push_back(progress.runs_done);
    });
    EXPECT_EQ(runs_done, (std::vector<std::uint64_t>{64, 128, 150}));
    EXPECT_EQ(outcome.stop_reason, StopReason::run_limit);
    return outcome.summary;
  };
  const RunsSummary shared = run_on(1);
  EXPECT_EQ(serialize_summary(run_on(2)), serialize_summary(shared));
  EXPECT_EQ(serialize_summary(run_on(7)), serialize_summary(shared));

  const std::atomic<bool> cancelled = false;
  const SimulatedBlock block =
      make_plain_run_worker(*system, campaign, {})->simulate_block(0, 150, cancelled);
  const auto& whole = static_cast<const RunsSummary&>(*block.summary);
  EXPECT_EQ(shared.event_count, whole.event_count);
  const double downtime_s = whole.services[0].downtime_and_outage_sums.x;
  EXPECT_NEAR(shared.services[0].downtime_and_outage_sums.x, downtime_s, 1e-12 * downtime_s);
}

}  // namespace
}  // namespace nines::test::shared_blocks_test
