// Tests that a large model gets few runs, unless a rare cause could change its answer.
#include "studies/estimate/failure_trial.hpp"
#include "studies/rare_events/estimates/predicted_impacts.hpp"
#include "tests/studies/run/large_models.hpp"

namespace nines::test::large_model_test {
namespace {

Estimate failed_share_of(const CampaignResult& result) {
  return failed_request_share(result.estimates.services.at(0)).value_or(Estimate{});
}

TEST(LargeModel, StopsWithinItsFirstBlockOnAnyNumberOfThreads) {
  const ChainOfTiers chain{.tiers = 300};
  const CampaignResult result = chain.simulate_by_default(1, 1);
  EXPECT_LT(result.outcome.summary.runs, kRunsPerBlock);
  EXPECT_FALSE(result.outcome.rare_event_summary);
  EXPECT_FALSE(may_underestimate_downtime(result.estimates.services[0]));
  expect_agrees(failed_share_of(result), chain.failed_share(), "failed requests");
  const Estimate on_seven = failed_share_of(chain.simulate_by_default(1, 7));
  EXPECT_EQ(on_seven.value, failed_share_of(result).value);
  EXPECT_EQ(on_seven.high, failed_share_of(result).high);
}

TEST(LargeModel, IncludesAnUnseenMinorCauseInItsUpperLimits) {
  const ChainOfTiers chain{.gateway_failures_per_year = 1e-4, .gateway_repair_s = 24 * kHour_s};
  const CampaignResult result = chain.simulate_by_default();
  EXPECT_FALSE(result.outcome.rare_event_summary);
  EXPECT_TRUE(result.estimates.services[0].no_downtime_seen);
  EXPECT_GT(result.estimates.services[0].downtime_per_year_s.high, 1e-4 * 24 * kHour_s);
}

TEST(LargeModel, SamplesADisasterThatDoublesItsAnswer) {
  const ChainOfTiers chain{.gateway_failures_per_year = 0.01, .gateway_repair_s = 500 * kHour_s};
  const CampaignResult result = chain.simulate_by_default();
  EXPECT_TRUE(result.outcome.rare_event_summary);
  // The end of the run cuts 6 % off the disaster's repairs.
  EXPECT_NEAR(failed_share_of(result).value / chain.failed_share(), 0.97, 0.08);
}

TEST(LargeModel, SamplesRareOverloadsBecauseCutSetsDoNotShowThem) {
  const Topology topology =
      topology_from_yaml(ChainOfTiers{.more_server_keys = ", capacity: 60/s"}.yaml());
  EXPECT_FALSE(can_predict_impacts(topology, *compile(topology), default_campaign(topology)));
}

TEST(LargeModel, HasTheSameSingleFailuresIfEachIsUndoneByItsRepair) {
  const auto system = compile(topology_from_yaml(ChainOfTiers{.tiers = 300}.yaml()));
  FailureInjectionTrial reused(*system, 0.0);
  for (std::uint32_t mode = 0; mode < 12; ++mode) {
    const std::vector modes{FailureModeId(mode)};
    const FailureTrialOutcome expected =
        FailureInjectionTrial(*system, 0.0).fail_permanently(modes).at(0);
    const FailureTrialOutcome outcome = reused.fail_permanently(modes).at(0);
    EXPECT_TRUE(expected.stays_down || expected.failed_request_s > 0);
    EXPECT_EQ(outcome.stays_down, expected.stays_down);
    EXPECT_NEAR(outcome.failed_request_s, expected.failed_request_s, 1e-6);
  }
}

TEST(EqualShards, HaveTheSameEstimatesIfOnlyOneIsAddedUp) {
  Campaign campaign;
  campaign.runs = 200;
  const SimulatedTopology run = run_topology(R"(nines: 1
components:
  users: {kind: client}
  n-[1..6]: {kind: node, failures: {crash: {mttf: 10d, mttr: 10h}}}
groups:
  ring: {policy: quorum, members: n-*, shards: 18, replicas: 3, election: none}
services: {store: {from: users, through: ring, workload: {reads: 90/s}}}
)",
                                             campaign);
  RunsSummary copied = run.outcome.summary;
  ASSERT_FALSE(copied.representatives.empty());
  copied.copy_equal_services();
  const Estimates expected = estimate(*run.system, campaign, copied);
  for (std::size_t s = 0; s < expected.services.size(); ++s) {
    EXPECT_EQ(run.service(s).name, expected.services[s].name);
    EXPECT_GT(run.service(s).unavailability.value, 0.0);
    EXPECT_EQ(run.service(s).unavailability.high, expected.services[s].unavailability.high);
  }
}

}  // namespace
}  // namespace nines::test::large_model_test
