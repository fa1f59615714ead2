// Tests that the many small faults of a large model hide no rare cause.
#include <regex>

#include "studies/simulation/estimate/failure_trial.hpp"
#include "studies/simulation/estimate/objectives.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "tests/studies/simulation/run/large_models.hpp"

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
  const ServiceEstimates& site = result.estimates.services[0];
  EXPECT_NEAR(site.full_outage_per_year_s->value, 181 * 60.0 / 100, 10.0);
  // Each crash fails a hundredth of the requests until the health check sees it, after 5 s.
  EXPECT_NEAR(site.downtime_per_year_s.value - site.full_outage_per_year_s->value, 365.0 / 30 * 5,
              2.0);
}

/// Returns a topology whose service needs `pool`, which is a group of `servers`.
std::string pool_yaml(const std::string& servers, const std::string& pool_keys,
                      const std::string& domains = "") {
  return fmt::format(R"(nines: 1
components: {{users: {{kind: client}}, {}}}
groups: {{pool: {{policy: active_active, members: s-*, detection: perfect{}}}}}
services: {{site: {{from: users, through: pool}}}}
{}
)",
                     servers, pool_keys, domains);
}

/// Checks the yearly downtime of the first services, and returns the default run's estimates.
/// That run stops at ±10 %. If `expect_agrees` needs more, it judges a longer run.
std::vector<ServiceEstimates> expect_downtimes_s(const std::string& yaml,
                                                 const std::vector<double>& exact_s) {
  const double needed_precision = quick_or_long(0.07, 0.035);
  auto by_default = simulate_by_default(yaml).estimates.services;
  auto precise = by_default;
  for (std::size_t s = 0; s < exact_s.size(); ++s) {
    const Estimate& downtime_s = by_default[s].downtime_per_year_s;
    EXPECT_NEAR(downtime_s.value, exact_s[s], 5 * standard_error(downtime_s));
    EXPECT_LT(relative_half_width(downtime_s), 0.3);
    if (relative_half_width(precise[s].downtime_per_year_s) > needed_precision)
      precise = simulate_by_default(yaml, 1, needed_precision).estimates.services;
    expect_agrees(precise[s].downtime_per_year_s, exact_s[s], "downtime");
  }
  return by_default;
}

// The exact values are binomial sums, averaged over a first year.
TEST(LargePool, SLOW_IsDownOnceAnySevenOfTwoHundredAre) {
  expect_downtimes_s(pool_yaml("'s-[1..200]': {kind: node, failures: {crash: {mttf: 30d, mttr: "
                               "5min}, hardware: {mttf: 3y, mttr: 3d}}}",
                               ", min_healthy: 194"),
                     {66.0});
}

TEST(LargePool, SLOW_IsDownOnceAZoneAndSixOtherServersAre) {
  expect_downtimes_s(
      pool_yaml(
          "'s-[1..90]': {kind: node, domain: {spread: z-*}, failures: {f: {mttf: 1y, mttr: 5d}}}",
          ", min_healthy: 55", "domains: {'z-[1..3]': {failures: {f: {mttf: 10y, mttr: 2h}}}}"),
      {0.3906});
}

TEST(LargePool, SLOW_NeedsSixQuickRepairsToOverlapDuringASlowOne) {
  expect_downtimes_s(pool_yaml("s-odd: {kind: node, failures: {f: {mttf: 1000h, mttr: 200h}}}, "
                               "'s-[1..350]': {kind: node, failures: {f: {mttf: 1y, mttr: 2h}}}",
                               ", min_healthy: 345"),
                     {0.001763});
}

/// The exact value is the steady state of a Markov chain of the pending orders and the repairs.
/// With unlimited spares, it would be 70,000 times lower.
TEST(LargePool, IsDownOnceFiveServersWaitForSpares) {
  const std::string yaml = pool_yaml(
      "'s-[1..100]': {kind: node, failures: {f: {mttf: 8y, mttr: 3h, repair: {crew: ops}}}}",
      ", min_healthy: 96", "crews: {ops: {size: 30, spares: 2, resupply: exponential(mean=5d)}}");
  const Estimate estimate = simulate_by_default(yaml).estimates.services[0].unavailability;
  const double exact = 7.88e-10;
  EXPECT_NEAR(estimate.value, exact, 5 * standard_error(estimate));
  EXPECT_GT(estimate.value, exact / 4);
}

/// The exact steady state uses 132 % of the error budget. This seed finds under half of that.
TEST(LargePool, DoesNotMeetAnSloOnAnEstimateThatMayLackOutages) {
  const std::string yaml = pool_yaml(
      "'s-[1..60]': {kind: node, failures: {f: {mttf: 8y, mttr: 3h, repair: {crew: ops}}}}",
      ", min_healthy: 57",
      "crews: {ops: {size: 30, spares: 4, resupply: exponential(mean=20d)}}\n"
      "objectives: {availability: 99.999999 %}");
  const LazilyCompiledTopology topology(topology_from_yaml(yaml));
  Campaign campaign = default_campaign(topology);
  campaign.effort = Effort::standard;
  campaign.steady_state = true;
  campaign.seed = 2;
  const ObjectiveEstimate slo = simulate(topology, campaign).estimates.objectives[0];
  EXPECT_NE(verdict_of(slo), Verdict::met);
}

TEST(LargeModel, CountsRestartsThatOverlapAfterTwoPowerCuts) {
  expect_downtimes_s(
      pool_yaml("'s-[1..2]': {kind: node, domain: {spread: room-*}, restart: 6h, failures: {}}", "",
                "domains: {'room-[1..2]': {failures: {power: {mttf: 10y, mttr: 1min}}}}"),
      {std::pow(361 * 60.0 / 10, 2) / kYear_s});
}

TEST(EqualServices, ShareTheirFiguresButNotTheirCausesNorWithAnOddOne) {
  std::string components, groups, services;
  for (int i = 0; i < 125; ++i) {
    components +=
        fmt::format("  t{}-[1..2]: {{kind: node, failures: {{f: {{mttf: 3y, mttr: {}h}}}}}}\n", i,
                    i == 1 ? 8 : 4);
    groups += fmt::format("  t{0}: {{policy: active_active, members: t{0}-*}}\n", i);
    services += fmt::format("  s{0}: {{from: users, through: t{0}}}\n", i);
  }
  const auto all =
      expect_downtimes_s("nines: 1\ncomponents:\n  users: {kind: client}\n" + components +
                             "groups:\n" + groups + "services:\n" + services,
                         {0.73, 4 * 0.73});
  EXPECT_EQ(all[124].downtime_per_year_s.value, all[0].downtime_per_year_s.value);
  EXPECT_EQ(all[124].downtime_by_cut_set.at(0).causes.at(0).subject, "t124-1");
}

TEST(LargeModel, EstimatesAMinorCauseThatNoRunSees) {
  const ChainOfTiers chain{.gateway_failures_per_year = 1e-4, .gateway_repair_s = 24 * kHour_s};
  const CampaignResult result = simulate_by_default(chain.yaml());
  expect_agrees(failed_share_of(result), chain.failed_share(), "failed requests");
  EXPECT_NEAR(result.estimates.services[0].full_outage_per_year_s->value, 1e-4 * 24 * kHour_s, 2.0);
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
