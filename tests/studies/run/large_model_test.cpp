// Tests that the many small faults of a large model hide no rare cause.
#include <regex>

#include "studies/estimate/failure_trial.hpp"
#include "tests/studies/run/large_models.hpp"

namespace nines::test::large_model_test {
namespace {

Estimate failed_share_of(const CampaignResult& result) {
  return failed_request_share(result.estimates.services.at(0)).value_or(Estimate{});
}

TEST(LargeModel, CountsTheLongRestartAfterARarePowerCut) {
  const CampaignResult result = simulate_by_default(R"(nines: 1
domains: {room: {failures: {power: {mttf: 100y, mttr: 1min}}}}
components:
  users: {kind: client}
  web-[1..100]: {kind: node, failures: {crash: {mttf: 30d, mttr: 5min}}}
  store: {kind: node, domain: room, restart: 3h, failures: {}}
groups:
  web: {policy: active_active, members: web-*, detection: health_check}
  data: {policy: active_active, members: store}
services: {site: {from: users, through: [web, data], workload: {reads: 1000/s}}}
)");
  EXPECT_NEAR(result.estimates.services[0].downtime_per_year_s.value, 181 * 60.0 / 100, 10.0);
}

TEST(LargeModel, EstimatesAMinorCauseThatNoRunSees) {
  const ChainOfTiers chain{.gateway_failures_per_year = 1e-4, .gateway_repair_s = 24 * kHour_s};
  const CampaignResult result = simulate_by_default(chain.yaml());
  expect_agrees(failed_share_of(result), chain.failed_share(), "failed requests");
  EXPECT_NEAR(result.estimates.services[0].downtime_per_year_s.value, 1e-4 * 24 * kHour_s, 2.0);
}

TEST(LargeModel, SamplesADisasterThatDoublesItsAnswer) {
  const ChainOfTiers chain{.gateway_failures_per_year = 0.01, .gateway_repair_s = 500 * kHour_s};
  const CampaignResult result = simulate_by_default(chain.yaml());
  EXPECT_TRUE(result.outcome.rare_event_summary);
  // The end of the run cuts 6 % off the disaster's repairs.
  EXPECT_NEAR(failed_share_of(result).value / chain.failed_share(), 0.97, 0.08);
}

TEST(LargeModel, HasTheSameSingleFailuresIfEachIsUndoneByItsRepair) {
  // A pair that fails over is down for a while, which a trial measures.
  const std::string yaml =
      std::regex_replace(ChainOfTiers{.tiers = 450, .servers = 2}.yaml(),
                         std::regex("active_active, members: t"), "active_standby, members: t");
  const auto system = compile(topology_from_yaml(yaml));
  double total_s = 0.0;
  FailureInjectionTrial reused(*system, 0.0);
  for (std::uint32_t mode = 0; mode < 12; ++mode) {
    const std::vector modes{FailureModeId(mode)};
    const FailureTrialOutcome expected =
        FailureInjectionTrial(*system, 0.0).fail_permanently(modes).at(0);
    const FailureTrialOutcome outcome = reused.fail_permanently(modes).at(0);
    total_s += expected.stays_down ? 0.0 : expected.downtime_s;
    EXPECT_EQ(outcome.stays_down, expected.stays_down);
    EXPECT_NEAR(outcome.downtime_s, expected.downtime_s, 1e-6);
  }
  EXPECT_GT(total_s, 0.0);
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
