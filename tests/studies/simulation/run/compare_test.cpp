// Tests the comparison of designs under common random numbers.
#include <cmath>

#include <gtest/gtest.h>

#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/compare.hpp"
#include "tests/support/support.hpp"
#include "tests/support/test_size.hpp"

namespace nines::compare_test {
namespace {

std::string single_server_topology_yaml(const char* mttr, const char* extra_components = "") {
  return std::string("nines: 1\ncomponents:\n  users: {kind: client}\n") +
         "  a: {kind: node, failures: {crash: {mttf: 50d, mttr: " + mttr + "}}}\n" +
         extra_components +
         "groups: {g: {policy: active_active, members: [a]}}\n"
         "services: {app: {from: users, through: [g]}}\n";
}

Comparison simulate_and_compare_yaml_designs(const std::string& baseline_yaml,
                                             const std::string& alternative_yaml,
                                             std::uint64_t runs, std::uint64_t seed = 1) {
  const Topology baseline = test::topology_from_yaml(baseline_yaml);
  const Topology alternative = test::topology_from_yaml(alternative_yaml);
  const auto baseline_system = compile(baseline);
  const auto alternative_system = compile(alternative);
  Campaign campaign = default_campaign(baseline);
  campaign.runs = runs;
  campaign.seed = seed;
  return compare_designs({{"first", baseline_system.get()}, {"other", alternative_system.get()}},
                         campaign);
}

/// Returns the extra unavailability of a 3 h MTTR (m) over a 2 h one. With MTTF f, horizon T and
/// r = 1/f + 1/m, a new node has mean unavailability m / (f + m) * (1 - (1 - exp(-r T)) / (r T)).
double exact_unavailability_difference() {
  const auto mean_unavailability = [](double m) {
    const double f = 50 * 24.0;
    const double r = 1 / f + 1 / m;
    const double t = 365 * 24.0;
    return m / (f + m) * (1 - (1 - std::exp(-r * t)) / (r * t));
  };
  return mean_unavailability(3) - mean_unavailability(2);
}

TEST(Compare, DifferenceMatchesTheClosedForm) {
  const Comparison c = simulate_and_compare_yaml_designs(single_server_topology_yaml("2h"),
                                                         single_server_topology_yaml("3h"), 6400);
  const DesignDifference& d = c.designs[1].differences[0];
  ASSERT_EQ(d.measure, ComparedMeasure::unavailability);
  EXPECT_TRUE(d.is_significant());
  EXPECT_NEAR(d.difference.value, exact_unavailability_difference(),
              5 * (d.difference.high - d.difference.low) / 3.92);
  // Both designs draw the same random numbers, so their downtimes are strongly correlated.
  EXPECT_GT(d.variance_reduction.value(), 3.0);
}

TEST(Compare, IdenticalDesignsHaveNoSignificantDifference) {
  const Comparison c = simulate_and_compare_yaml_designs(single_server_topology_yaml("2h"),
                                                         single_server_topology_yaml("2h"), 1280);
  const DesignDifference& d = c.designs[1].differences[0];
  EXPECT_EQ(d.difference.value, 0.0);
  EXPECT_TRUE(d.uses_separate_intervals);  // paired differences are all 0: no paired interval
  EXPECT_FALSE(d.is_significant());
  EXPECT_LT(d.difference.low, 0.0);
}

/// The cost difference includes the fixed costs. It is omitted if the currencies differ.
TEST(Compare, CostDifferenceIncludesFixedAndRandomCosts) {
  const auto priced_yaml = [](const char* mttf, const char* price, const char* repair) {
    return std::string(
               "nines: 1\ncomponents:\n  users: {kind: client}\n  a: {kind: node, cost: "
               "{run: ") +
           price + "}, failures: {crash: {mttf: " + mttf + ", mttr: 1h, repair_cost: " + repair +
           "}}}\ngroups: {g: {policy: active_active, members: [a]}}\n"
           "services: {app: {from: users, through: [g]}}\n";
  };
  const auto cost_difference = [](const Comparison& c) {
    for (const DesignDifference& d : c.designs[1].differences) {
      if (d.measure == ComparedMeasure::cost_per_year) return std::optional(d);
    }
    return std::optional<DesignDifference>();
  };
  const std::string cheap = priced_yaml("50d", "100 EUR/month", "5 EUR");
  const auto d = cost_difference(
      simulate_and_compare_yaml_designs(cheap, priced_yaml("25d", "200 EUR/month", "5 EUR"), 6400));
  ASSERT_TRUE(d);
  const auto repairs_per_year = [](double mttf_d) { return 365.0 / (mttf_d + 1.0 / 24.0); };
  const double exact = 1200.0 + 5.0 * (repairs_per_year(25) - repairs_per_year(50));
  EXPECT_NEAR(d->difference.value, exact, 5 * (d->difference.high - d->difference.low) / 3.92);
  EXPECT_LT(d->difference.high - d->difference.low, 5.0);
  EXPECT_FALSE(cost_difference(simulate_and_compare_yaml_designs(
      cheap, priced_yaml("25d", "200 USD/month", "5 USD"), 1280)));
}

/// At most 5 % (plus four standard errors) of the 95 % intervals may miss the exact difference.
TEST(Compare, IntervalsCoverTheExactDifference) {
  const double exact = exact_unavailability_difference();
  int missed = 0;
  const int kTrials = test::quick_or_long(100, 300);
  for (int i = 0; i < kTrials; ++i) {
    const Comparison c = simulate_and_compare_yaml_designs(
        single_server_topology_yaml("2h"), single_server_topology_yaml("3h"), 64 * 30,
        100 + static_cast<std::uint64_t>(i));
    const Estimate& d = c.designs[1].differences[0].difference;
    missed += exact < d.low || exact > d.high ? 1 : 0;
  }
  EXPECT_LE(missed, 0.05 * kTrials + 4 * std::sqrt(kTrials * 0.05 * 0.95));
}

}  // namespace
}  // namespace nines::compare_test
