// Tests cost estimates against closed forms, and input uncertainty against numerical integration.
#include <algorithm>
#include <cmath>
#include <set>

#include <gtest/gtest.h>

#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/uncertainty/input_draws.hpp"
#include "studies/simulation/uncertainty/uncertainty.hpp"
#include "tests/support/support.hpp"

namespace nines::cost_estimates_test {
namespace {

constexpr double kDay_s = 86400.0;

test::SimulatedTopology simulate_steady_state(const std::string& text, std::uint64_t runs) {
  Campaign campaign;
  campaign.runs = runs;
  campaign.steady_state = true;
  return test::run_topology(text, campaign);
}

const std::string kPricedServerYaml =
    "nines: 1\n"
    "components:\n"
    "  users: {kind: client}\n"
    "  a:\n"
    "    kind: node\n"
    "    cost: {buy: 4000 USD, run: 90 USD/month, repair: 350 USD}\n"
    "    failures:\n"
    "      crash: {mttf: 20d, mttr: 6h, repair_cost: 20 USD}\n"
    "      disk: {mttf: 100d, mttr: 12h}\n"
    "groups: {g: {policy: active_active, members: [a]}}\n"
    "services: {app: {from: users, through: [g], downtime_cost: 1000 USD/h}}\n"
    "costs: {lifetime: 4y}\n";

/// A node's failure modes do not age while it is under repair. The node is therefore up for a share
/// A = 1 / (1 + sum of MTTR / MTTF) of the time, and each mode fails at the rate A / MTTF.
TEST(Costs, MatchTheClosedForm) {
  const test::SimulatedTopology result =
      simulate_steady_state(kPricedServerYaml, test::quick_or_long<std::uint64_t>(20'000, 64'000));
  const CostEstimates& costs = result.estimates.costs.value();
  const double up = 1.0 / (1.0 + 0.25 / 20 + 0.5 / 100);
  const double crashes = up * 365 / 20;
  const double disk_failures = up * 365 / 100;
  EXPECT_EQ(costs.currency, "USD");
  EXPECT_DOUBLE_EQ(costs.capital, 1000.0);
  EXPECT_NEAR(costs.operating, 12 * 90.0, 1e-9);
  const double repairs = 20 * crashes + 350 * disk_failures;
  const double downtime = (1 - up) * 365 * 24 * 1000;
  test::expect_agrees(costs.repair_visits_per_year, crashes + disk_failures, "visits");
  test::expect_agrees(costs.repairs, repairs, "repairs");
  test::expect_agrees(costs.downtime, downtime, "downtime");
  test::expect_agrees(costs.total, 1000 + 1080 + repairs + downtime, "in all");
  // The total is the sum of the cost items in every run.
  EXPECT_NEAR(costs.total.value,
              costs.capital + costs.operating + costs.repairs.value + costs.downtime.value, 1e-6);
}

/// The total's confidence interval has the nominal coverage, although its items are correlated.
TEST(Costs, IntervalOfTheTotalCoversTheExactValue) {
  const double up = 1.0 / (1.0 + 0.25 / 20 + 0.5 / 100);
  const double exact =
      1000 + 1080 + up * 365 * (20.0 / 20 + 350.0 / 100) + (1 - up) * 365 * 24 * 1000;
  const auto topology = test::topology_from_yaml(kPricedServerYaml);
  const auto system = compile(topology);
  int missed = 0;
  const int kTrials = test::quick_or_long(100, 400);
  for (int i = 0; i < kTrials; ++i) {
    Campaign campaign;
    campaign.runs = 192;
    campaign.steady_state = true;
    campaign.seed = 1000 + static_cast<std::uint64_t>(i);
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    const Estimate total = estimate(*system, campaign, outcome).costs->total;
    missed += exact < total.low || exact > total.high ? 1 : 0;
  }
  EXPECT_LE(missed, 0.05 * kTrials + 4 * std::sqrt(kTrials * 0.05 * 0.95));
}

TEST(Costs, LostWritesCostTheirCountTimesTheirPrice) {
  const test::SimulatedTopology result = simulate_steady_state(
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  db-[1..2]: {kind: node, failures: {crash: {mttf: 10d, mttr: 1h}}}\n"
      "groups: {db: {policy: primary_replica, members: db-*, detection: perfect, "
      "replication: {lag: 2s}}}\n"
      "services: {app: {from: users, through: [db], workload: {writes: 10/s}}}\n"
      "costs: {lost_write: 3 EUR}\n",
      6400);
  const CostEstimates& costs = result.estimates.costs.value();
  EXPECT_EQ(costs.currency, "EUR");
  double lost_writes = 0.0;
  for (const GroupEstimates& g : result.estimates.groups) {
    lost_writes += g.losses->lost_writes_per_year.value;
    EXPECT_NEAR(g.losses->max_recovery_point_s, 2.0, 0.05) << "as far back as the replica lags";
  }
  EXPECT_GT(lost_writes, 100);
  EXPECT_NEAR(costs.lost_writes.value, 3 * lost_writes, 1e-9 * lost_writes);
  EXPECT_NEAR(costs.total.value, 3 * lost_writes, 1e-9 * lost_writes);
}

/// The runs observe downtime, but never the one failure whose repair has a price.
TEST(Costs, UpperBoundAllowsForUnobservedRepairs) {
  Campaign campaign;
  campaign.runs = 640;
  const test::SimulatedTopology result = test::run_topology(
      "nines: 1\n"
      "components: {users: {kind: client}, a: {kind: node, failures: {often: {mttf: 20d, mttr: "
      "1h}, "
      "hardly: {mttf: 1000000y, mttr: 1h, repair_cost: 9000000 USD}}}}\n"
      "groups: {g: {policy: active_active, members: [a]}}\n"
      "services: {app: {from: users, through: [g], downtime_cost: 10 USD/h}}\n",
      campaign);
  const CostEstimates& costs = result.estimates.costs.value();
  EXPECT_GT(costs.downtime.value, 0.0);
  ASSERT_EQ(costs.repairs.value, 0.0) << "for this test it may not be seen";
  EXPECT_GT(costs.repairs.high, 9.0);  // the true yearly repair cost
  EXPECT_GE(costs.total.high, costs.repairs.high);
}

TEST(Costs, AreAbsentWithoutPrices) {
  const test::SimulatedTopology result = simulate_steady_state(
      "nines: 1\n"
      "components: {users: {kind: client}, a: {kind: node, failures: {f: {mttf: 9d, mttr: 1h}}}}\n"
      "groups: {g: {policy: active_active, members: [a]}}\n"
      "services: {app: {from: users, through: [g]}}\n",
      64);
  EXPECT_FALSE(result.estimates.costs);
}

/// Every measure that a library topology reports is listed in `known_measure_keys`.
TEST(NamedEstimates, UseKnownMeasureKeys) {
  const std::set<std::string> known_keys(known_measure_keys().begin(), known_measure_keys().end());
  for (const std::string& name : library_topology_names()) {
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    const auto system = compile(*loaded.topology);
    Campaign campaign = default_campaign(*loaded.topology);
    campaign.runs = 64;
    campaign.horizon_s = 10 * kDay_s;
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    for (const NamedEstimate& f : flatten_estimates(estimate(*system, campaign, outcome))) {
      std::string measure = f.measure;
      for (const char* quantile : {"_p50", "_p95", "_p99"}) {
        if (measure.ends_with(quantile)) measure.resize(measure.size() - 4);
      }
      measure = measure.substr(0, measure.find(':'));  // strip the component name
      if (const std::size_t at = measure.find("_per_run"); at != std::string::npos) {
        measure.replace(at, 8, "_per_year");
      }
      EXPECT_TRUE(known_keys.count(measure) != 0 || measure == "blame") << f.measure;
    }
  }
}

// ---- Input uncertainty ----

std::string server_with_mttf(const char* mttf) {
  return std::string("nines: 1\ncomponents:\n  users: {kind: client}\n") +
         "  a: {kind: node, failures: {crash: {mttf: " + mttf + ", mttr: 12h}}}\n" +
         "groups: {g: {policy: active_active, members: [a]}}\n"
         "services: {app: {from: users, through: [g]}}\n";
}

/// The unavailability is u = mttr / (mttf + mttr), and log(mttf) is triangular from 10 to 80 days
/// with its mode at 20. The expected moments come from the midpoint rule.
TEST(InputUncertainty, SpreadFromInputsMatchesNumericalIntegration) {
  const LoadResult loaded = load_topology("test.yaml", server_with_mttf("20d (10d..80d)"), "");
  ASSERT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
  ASSERT_EQ(loaded.topology->uncertainty_ranges.size(), 1u);
  const double a = std::log(10.0);
  const double c = std::log(20.0);
  const double b = std::log(80.0);
  double mean = 0.0;
  double mean_square = 0.0;
  double cdf = 0.0;  // CDF of the MTTF, for the quantiles
  double u_at_mttf_p05 = 0.0;
  double u_at_mttf_p95 = 0.0;
  constexpr int kSteps = 200'000;
  for (int i = 0; i < kSteps; ++i) {
    const double x = a + (b - a) * (i + 0.5) / kSteps;
    const double density =
        x < c ? 2 * (x - a) / ((b - a) * (c - a)) : 2 * (b - x) / ((b - a) * (b - c));
    const double weight = density * (b - a) / kSteps;
    const double u = 0.5 / (std::exp(x) + 0.5);
    mean += weight * u;
    mean_square += weight * u * u;
    cdf += weight;
    if (u_at_mttf_p05 == 0.0 && cdf >= 0.05) u_at_mttf_p05 = u;
    if (u_at_mttf_p95 == 0.0 && cdf >= 0.95) u_at_mttf_p95 = u;
  }
  const double sd = std::sqrt(mean_square - mean * mean);
  Campaign campaign;
  campaign.runs = 256'000;
  campaign.steady_state = true;
  const InputUncertainty uncertainty = propagate_uncertainty(loaded, campaign, 2000);
  const MeasureUncertainty& u = uncertainty.services[0].unavailability;
  EXPECT_EQ(uncertainty.runs_per_sample, 128u);
  // With n = 2000 samples the standard error of the mean is sd / sqrt(n), and that of the standard
  // deviation is about sd / sqrt(2 n).
  EXPECT_NEAR(u.mean, mean, 5 * sd / std::sqrt(2000.0));
  EXPECT_NEAR(u.input_sd, sd, 5 * sd / std::sqrt(4000.0));
  EXPECT_NEAR(u.p95, u_at_mttf_p05, 0.08 * u_at_mttf_p05);  // short MTTF, high unavailability
  EXPECT_NEAR(u.p05, u_at_mttf_p95, 0.08 * u_at_mttf_p95);
  EXPECT_LT(u.standard_error, 0.05 * u.input_sd);
}

/// With a negligible input range, almost all variation must be attributed to simulation noise.
TEST(InputUncertainty, IsNegligibleForANegligibleRange) {
  const LoadResult loaded =
      load_topology("test.yaml", server_with_mttf("20d (19.999d..20.001d)"), "");
  Campaign campaign;
  campaign.runs = 64'000;
  campaign.steady_state = true;
  const MeasureUncertainty u =
      propagate_uncertainty(loaded, campaign, 200).services[0].unavailability;
  const double exact = 0.5 / 20.5;
  EXPECT_NEAR(u.mean, exact, 5 * u.standard_error);
  EXPECT_LT(u.input_sd, 0.03 * exact);  // the resolution of 200 samples of 320 runs
}

/// The log-odds of a probability are triangular, so their mean is (low + mode + high) / 3.
TEST(InputUncertainty, ProbabilitiesAreSampledOnTheLogOddsScale) {
  const LoadResult loaded = load_topology(
      "test.yaml",
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a: {kind: node, failures: {c: {availability: 99.9 % (98 %..99.99 %), mttr: 8h}}}\n"
      "groups: {g: {policy: active_active, members: [a]}}\n"
      "services: {app: {from: users, through: [g]}}\n",
      "");
  ASSERT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
  const auto log_odds = [](double x) { return std::log(x / (1.0 - x)); };
  const double a = log_odds(0.98);
  const double c = log_odds(0.999);
  const double b = log_odds(0.9999);
  constexpr std::size_t kDraws = 4000;
  double mean = 0.0;
  const auto factors = latin_hypercube_factors(loaded.topology->uncertainty_ranges, 1, kDraws);
  for (std::size_t i = 0; i < kDraws; ++i) {
    const LoadResult sampled = with_scaled_inputs(loaded, factors, i);
    ASSERT_TRUE(sampled.topology);
    const FailureSpec& mode = sampled.topology->components[1].spec->failures[0];
    const double x = *mode.availability;
    ASSERT_GE(x, 0.98 * (1 - 1e-12));
    ASSERT_LE(x, 0.9999 * (1 + 1e-12));
    mean += log_odds(x) / kDraws;
  }
  // Variance of a triangular distribution: (a² + b² + c² − ab − ac − bc) / 18.
  const double sd = std::sqrt((a * a + b * b + c * c - a * b - a * c - b * c) / 18.0);
  EXPECT_NEAR(mean, (a + b + c) / 3.0, 5.0 * sd / std::sqrt(double{kDraws}));
}

TEST(InputUncertainty, SamplesStayWithinTheRange) {
  const LoadResult loaded = load_topology("test.yaml", server_with_mttf("20d (10d..80d)"), "");
  double min_mttf_d = 1e300;
  double max_mttf_d = 0.0;
  const auto factors = latin_hypercube_factors(loaded.topology->uncertainty_ranges, 1, 2000);
  for (std::size_t i = 0; i < 2000; ++i) {
    const LoadResult sampled = with_scaled_inputs(loaded, factors, i);
    ASSERT_TRUE(sampled.topology);
    const FailureSpec& crash = sampled.topology->components[1].spec->failures[0];
    const double mean_d = crash.mttf->mean() / kDay_s;
    min_mttf_d = std::min(min_mttf_d, mean_d);
    max_mttf_d = std::max(max_mttf_d, mean_d);
  }
  EXPECT_GE(min_mttf_d, 10.0);
  EXPECT_LE(max_mttf_d, 80.0);
  EXPECT_LT(min_mttf_d, 11.0);
  EXPECT_GT(max_mttf_d, 70.0);
}

}  // namespace
}  // namespace nines::cost_estimates_test
