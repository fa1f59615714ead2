// Tests distribution fitting on lifetimes drawn from known distributions, and on published data.
#include <cmath>

#include <gtest/gtest.h>

#include "engine/random/random.hpp"
#include "studies/records/table.hpp"
#include "tests/support/test_size.hpp"

namespace nines::test::fit_test {
namespace {

constexpr double kDay_s = 86400.0;

/// Draws `count` lifetimes, right-censored at the age that leaves about `censored_share` running.
std::vector<Lifetime> draw_lifetimes(const Distribution& distribution, std::size_t count,
                                     double censored_share, std::uint64_t seed) {
  const double censoring_age_s =
      censored_share > 0 ? distribution.inverse_survival(censored_share) : 1e300;
  std::vector<Lifetime> lifetimes;
  for (std::size_t i = 0; i < count; ++i) {
    const double u = draw_uniforms(seed, {1, static_cast<std::uint32_t>(i), 0}).first;
    const double lifetime_s = distribution.draw(u);
    lifetimes.push_back({std::min(lifetime_s, censoring_age_s), lifetime_s <= censoring_age_s});
  }
  return lifetimes;
}

/// Left truncation: a unit is observed only if it survives to a random age, and then for 400 days.
TEST(Fit, FindsTheTrueMeanOfLeftTruncatedData) {
  for (const auto& [name, distribution] : {std::pair("exponential", exponential(800 * kDay_s)),
                                           {"weibull", weibull(3.0, 900 * kDay_s)},
                                           {"weibull", weibull(0.7, 500 * kDay_s)},
                                           {"gamma", gamma_distribution(6.0, 150 * kDay_s)},
                                           {"lognormal", lognormal(600 * kDay_s, 0.5)}}) {
    std::vector<Lifetime> lifetimes;
    for (std::uint32_t i = 0; i < 50'000; ++i) {
      const auto [u, v] = draw_uniforms(7, {1, i, 0});
      const double lifetime_s = distribution->draw(u);
      const double entry_s = 1000 * kDay_s * v;
      const double censoring_age_s = entry_s + 400 * kDay_s;
      if (lifetime_s > entry_s) {
        lifetimes.push_back(
            {std::min(lifetime_s, censoring_age_s), lifetime_s <= censoring_age_s, entry_s});
      }
    }
    const Estimate mean_s = fit_distribution(name, lifetimes, 0.95).mean_s;
    const double standard_error_s = (mean_s.high - mean_s.low) / 3.92;
    EXPECT_LT(standard_error_s, 0.02 * distribution->mean()) << name;
    EXPECT_NEAR(mean_s.value, distribution->mean(), 5 * standard_error_s) << name;
  }
}

TEST(Fit, IntervalsCoverTheTrueMeanIn95PercentOfSamples) {
  struct TrueDistribution {
    const char* family;
    DistributionPtr distribution;
  };
  const std::vector<TrueDistribution> distributions{
      {"exponential", exponential(800 * kDay_s)},
      {"weibull", weibull(1.4, 900 * kDay_s)},
      {"weibull", weibull(0.7, 500 * kDay_s)},
      {"gamma", gamma_distribution(2.0, 400 * kDay_s)},
      {"lognormal", lognormal(600 * kDay_s, 0.8)}};
  const auto sample_count = static_cast<std::uint64_t>(quick_or_long(150, 1000));
  int covered = 0;
  int total = 0;
  for (std::uint64_t i = 0; i < sample_count; ++i) {
    const TrueDistribution& truth = distributions[i % distributions.size()];
    const std::size_t count = std::vector<std::size_t>{
        20, 60, 200, 600, 2000}[i / 5 % quick_or_long<std::uint64_t>(3, 5)];
    const double censored_share = std::vector<double>{0.0, 0.2, 0.5, 0.8}[i / 25 % 4];
    std::vector<Lifetime> lifetimes;
    const auto count_failures = [&] {
      return std::count_if(lifetimes.begin(), lifetimes.end(),
                           [](const Lifetime& l) { return l.is_uncensored; });
    };
    for (std::uint64_t seed = i + 1; count_failures() < 2; seed += sample_count) {
      lifetimes = draw_lifetimes(*truth.distribution, count, censored_share, seed);
    }
    const Estimate fit = fit_distribution(truth.family, lifetimes, 0.95).mean_s;
    const double mean_s = truth.distribution->mean();
    covered += fit.low <= mean_s && mean_s <= fit.high ? 1 : 0;
    ++total;
  }
  EXPECT_EQ(total, static_cast<int>(sample_count));
  RecordProperty("held", covered);
  const double coverage = covered / static_cast<double>(total);
  EXPECT_NEAR(coverage, 0.95, quick_or_long(0.06, 0.02)) << covered << " of " << total;
}

TEST(Fit, ExponentialMeanIsTotalTimeDividedByFailureCount) {
  // Source of the estimator: Epstein, Sobel, "Life testing", 1953.
  const std::vector<Lifetime> lifetimes{
      {10, true}, {20, true}, {30, false}, {40, true}, {50, false}};
  for (const DistributionFit& fit : fit_distributions(lifetimes, 0.95)) {
    if (fit.family != "exponential") continue;
    EXPECT_NEAR(fit.mean_s.value, 150.0 / 3, 1e-3);
  }
  const auto curve = kaplan_meier(lifetimes);
  ASSERT_EQ(curve.size(), 3);
  EXPECT_NEAR(curve[2].second, 0.8 * 0.75 * 0.5, 1e-12);
}

/// Weeks in remission of 21 patients on 6-mercaptopurine (Freireich et al., Blood 21, 1963), and
/// the textbook survival curve. A patient censored in a given week is still at risk for the
/// relapses of that week.
TEST(KaplanMeier, MatchesThePublishedCurve) {
  std::vector<Lifetime> weeks;
  for (const double t : {10, 6, 9, 11, 17, 19, 20, 25, 32, 32, 34, 35}) weeks.push_back({t, false});
  for (const double t : {6, 6, 6, 7, 10, 13, 16, 22, 23}) weeks.push_back({t, true});
  const std::vector<std::pair<double, double>> published{
      {6, 0.857}, {7, 0.807}, {10, 0.753}, {13, 0.690}, {16, 0.627}, {22, 0.538}, {23, 0.448}};
  const auto curve = kaplan_meier(weeks);
  ASSERT_EQ(curve.size(), published.size());
  for (std::size_t i = 0; i < curve.size(); ++i) {
    EXPECT_EQ(curve[i].first, published[i].first);
    EXPECT_NEAR(curve[i].second, published[i].second, 6e-4);
  }
}

TEST(Fit, RequiresTwoObservedFailures) {
  EXPECT_THROW(fit_distributions({{10, true}, {20, false}}, 0.95), std::invalid_argument);
}

}  // namespace
}  // namespace nines::test::fit_test
