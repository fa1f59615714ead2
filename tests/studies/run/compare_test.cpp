// Designs compared under common random numbers.
#include <cmath>

#include <gtest/gtest.h>

#include "studies/run/compare.hpp"
#include "tests/effort.hpp"
#include "tests/support.hpp"

namespace nines::compare_test {
namespace {

std::string server(const char* mttr, const char* more = "") {
  return std::string("nines: 1\ncomponents:\n  users: {kind: client}\n") +
         "  a: {kind: node, failures: {crash: {mttf: 50d, mttr: " + mttr + "}}}\n" + more +
         "groups: {g: {policy: active_active, members: [a]}}\n"
         "services: {app: {from: users, through: [g]}}\n";
}

Comparison compared(const std::string& a, const std::string& b, std::uint64_t runs,
                    std::uint64_t seed = 1) {
  const Topology first = test::topology_of(a);
  const Topology other = test::topology_of(b);
  const auto first_system = compile(first);
  const auto other_system = compile(other);
  Campaign campaign = campaign_for(first);
  campaign.runs = runs;
  campaign.seed = seed;
  return compare({{"first", first_system.get()}, {"other", other_system.get()}}, campaign);
}

/// How much more is down with repairs of 3 h than with those of 2 h. In the long run m / (f + m),
/// less what a start with all new takes off: (1 - exp(-r T)) / (r T), with r = 1 / f + 1 / m.
double exact_difference() {
  const auto mean_down = [](double m) {
    const double f = 50 * 24.0;
    const double r = 1 / f + 1 / m;
    const double t = 365 * 24.0;
    return m / (f + m) * (1 - (1 - std::exp(-r * t)) / (r * t));
  };
  return mean_down(3) - mean_down(2);
}

TEST(Compare, FindsTheDifferenceOfTwoClosedForms) {
  const Comparison c = compared(server("2h"), server("3h"), 6400);
  const Difference& d = c.designs[1].differences[0];
  ASSERT_EQ(d.measure, Compared::unavailability);
  EXPECT_TRUE(d.sure());
  EXPECT_NEAR(d.difference.value, exact_difference(),
              5 * (d.difference.high - d.difference.low) / 3.92);
  // Common luck: repairs of the same failures, half as long again.
  EXPECT_GT(d.variance_saved.value(), 3.0);
}

TEST(Compare, OfOneDesignTwiceThereIsNoDifference) {
  const Comparison c = compared(server("2h"), server("2h"), 1280);
  const Difference& d = c.designs[1].differences[0];
  EXPECT_EQ(d.difference.value, 0.0);
  EXPECT_TRUE(d.from_both);  // nothing differs, so nothing is known of how much it might
  EXPECT_FALSE(d.sure());
  EXPECT_LT(d.difference.low, 0.0);
}

/// What is sure of the costs belongs to their difference; of two currencies there is none.
TEST(Compare, OfCostsTakesWhatIsSureAndWhatIsNot) {
  const auto priced = [](const char* mttf, const char* price, const char* repair) {
    return std::string(
               "nines: 1\ncomponents:\n  users: {kind: client}\n  a: {kind: node, cost: "
               "{run: ") +
           price + "}, failures: {crash: {mttf: " + mttf + ", mttr: 1h, repair_cost: " + repair +
           "}}}\ngroups: {g: {policy: active_active, members: [a]}}\n"
           "services: {app: {from: users, through: [g]}}\n";
  };
  const auto cost = [](const Comparison& c) {
    for (const Difference& d : c.designs[1].differences) {
      if (d.measure == Compared::cost_per_year) return std::optional(d);
    }
    return std::optional<Difference>();
  };
  const std::string cheap = priced("50d", "100 EUR/month", "5 EUR");
  const auto d = cost(compared(cheap, priced("25d", "200 EUR/month", "5 EUR"), 6400));
  ASSERT_TRUE(d);
  const auto repairs = [](double mttf_d) { return 365.0 / (mttf_d + 1.0 / 24.0); };
  const double exact = 1200.0 + 5.0 * (repairs(25) - repairs(50));
  EXPECT_NEAR(d->difference.value, exact, 5 * (d->difference.high - d->difference.low) / 3.92);
  EXPECT_LT(d->difference.high - d->difference.low, 5.0);
  EXPECT_FALSE(cost(compared(cheap, priced("25d", "200 USD/month", "5 USD"), 1280)));
}

/// Intervals of 95 % hold what they say: of 300, the share that misses is within four standard
/// errors of 5 %.
TEST(Compare, IntervalsCover) {
  const double exact = exact_difference();
  int missed = 0;
  const int kTrials = test::effort(100, 300);
  for (int i = 0; i < kTrials; ++i) {
    const Comparison c =
        compared(server("2h"), server("3h"), 64 * 30, 100 + static_cast<std::uint64_t>(i));
    const Estimate& d = c.designs[1].differences[0].difference;
    missed += exact < d.low || exact > d.high ? 1 : 0;
  }
  EXPECT_LE(missed, 0.05 * kTrials + 4 * std::sqrt(kTrials * 0.05 * 0.95));
}

}  // namespace
}  // namespace nines::compare_test
