// Tests how many runs a sample of the uncertain inputs gets, and that the range is still right.
#include "studies/simulation/uncertainty/input_sampler.hpp"

#include <cmath>
#include <stdexcept>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/uncertainty/uncertainty.hpp"
#include "tests/support/support.hpp"

namespace nines::test::input_sampler_test {
namespace {

LoadResult load_servers(int count, const std::string& failures) {
  LoadResult loaded = load_topology("test.yaml",
                                    fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  n-[1..{}]: {{kind: node, failures: {{{}}}}}
groups: {{g: {{policy: active_active, members: n-*}}}}
services: {{app: {{from: users, through: g}}}}
)",
                                                count, failures),
                                    "");
  if (!loaded.topology)
    throw std::invalid_argument(format_diagnostics(loaded.errors, loaded.source));
  return loaded;
}

InputUncertainty default_uncertainty(const LoadResult& loaded, const Campaign& campaign) {
  const CampaignOutcome outcome =
      run_campaign(loaded.topology->system(), campaign, {}, loaded.topology.get());
  return propagate_uncertainty_within_cpu_budget(loaded, campaign, outcome)
      .value_or(InputUncertainty{});
}

Campaign plain_campaign(std::uint64_t runs) {
  Campaign campaign;
  campaign.runs = runs;
  return campaign;
}

/// The 95th percentile of a symmetric triangular distribution on [-1, 1].
const double kTriangularP95 = 1.0 - std::sqrt(0.1);

TEST(InputSamples, NeedFewRunsForAWideRangeAndKeepItsLowEnd) {
  const InputUncertainty uncertainty = default_uncertainty(
      load_servers(1, "f: {mttf: 10d, mttr: 100s (1s..10000s)}"), plain_campaign(960));
  EXPECT_EQ(uncertainty.runs_per_sample, 2U);
  const MeasureUncertainty& u = uncertainty.services.at(0).unavailability;
  const double nominal = 100.0 / (10 * 83200.0);
  // At these percentiles, one of the 60 strata spans a factor of 1.27.
  EXPECT_NEAR(std::log(u.p95 / nominal), kTriangularP95 * std::log(100.0), 0.35);
  EXPECT_NEAR(std::log(u.p05 / nominal), -kTriangularP95 * std::log(100.0), 0.35);
}

TEST(InputSamples, GetMoreRunsForANarrowRange) {
  const InputUncertainty uncertainty = default_uncertainty(
      load_servers(1, "f: {mttf: 10d, mttr: 100s (80s..125s)}"), plain_campaign(960));
  EXPECT_GE(uncertainty.runs_per_sample, 10U);
  const MeasureUncertainty& u = uncertainty.services.at(0).unavailability;
  EXPECT_NEAR(std::log(u.p95 / u.p05), 2 * kTriangularP95 * std::log(1.25), 0.07);
}

TEST(InputSamples, ArePredictedForASlowModel) {
  const LoadResult loaded = load_servers(1, "f: {mttf: 10d, mttr: 100s (10s..1000s)}");
  const Campaign campaign = plain_campaign(64);
  CampaignOutcome outcome = run_campaign(loaded.topology->system(), campaign);
  outcome.summary.event_count = 64'000'000;  // as if a run took 0.15 s
  const InputUncertainty uncertainty =
      propagate_uncertainty_within_cpu_budget(loaded, campaign, outcome)
          .value_or(InputUncertainty{});
  EXPECT_EQ(uncertainty.runs_per_sample, 0U);
  const MeasureUncertainty& u = uncertainty.services.at(0).unavailability;
  EXPECT_NEAR(std::log(u.p95 / u.p05), 2 * kTriangularP95 * std::log(10.0), 0.05);
}

TEST(InputSamples, GiveANarrowRangeOfASlowModelWithoutNoise) {
  const LoadResult loaded = load_servers(1, "f: {mttf: 10d, mttr: 100s (90s..111s)}");
  Campaign campaign = plain_campaign(64);
  for (campaign.seed = 1; campaign.seed <= 6; ++campaign.seed) {
    CampaignOutcome outcome = run_campaign(loaded.topology->system(), campaign);
    outcome.summary.event_count = 64'000'000;  // as if a run took 0.15 s
    const InputUncertainty uncertainty =
        propagate_uncertainty_within_cpu_budget(loaded, campaign, outcome)
            .value_or(InputUncertainty{});
    const MeasureUncertainty& u = uncertainty.services.at(0).unavailability;
    EXPECT_NEAR(std::log(u.p95 / u.p05), 2 * kTriangularP95 * std::log(1.11), 0.005)
        << campaign.seed;
  }
}

/// The frequent outages alone would need two runs, which almost never include a disaster.
TEST(InputSamples, GetEnoughRunsToSeeARareLongOutage) {
  const InputUncertainty uncertainty = default_uncertainty(
      load_servers(1, "f: {mttf: 90d, mttr: 10s (1s..100s)}, fire: {mttf: 30y, mttr: 10h}"),
      plain_campaign(3200));
  EXPECT_EQ(uncertainty.runs_per_sample, 3200U / 20);
}

TEST(InputSamples, ReuseTheRareEventPlanAndDoNotDependOnTheThreads) {
  const LoadResult loaded = load_servers(2, "f: {mttf: 1y, mttr: 1h (6min..10h)}");
  Campaign campaign = plain_campaign(64);
  campaign.effort = Effort::thorough;
  const CampaignOutcome outcome =
      run_campaign(loaded.topology->system(), campaign, {}, loaded.topology.get());
  ASSERT_NE(outcome.branch_plan, nullptr);
  const auto range_on = [&](unsigned threads) {
    campaign.threads = threads;
    const InputUncertainty uncertainty =
        propagate_uncertainty_within_cpu_budget(loaded, campaign, outcome)
            .value_or(InputUncertainty{});
    EXPECT_EQ(uncertainty.runs_per_sample, 0U);
    const MeasureUncertainty& u = uncertainty.services.at(0).unavailability;
    return std::pair(u.p05, u.p95);
  };
  const auto range = range_on(1);
  EXPECT_EQ(range_on(7), range);
  const double nominal = std::pow(3600.0 / kYear_s, 2);
  EXPECT_NEAR(std::log(range.first / nominal), -2 * kTriangularP95 * std::log(10.0), 0.35);
  EXPECT_NEAR(std::log(range.second / nominal), 2 * kTriangularP95 * std::log(10.0), 0.35);
}

}  // namespace
}  // namespace nines::test::input_sampler_test
