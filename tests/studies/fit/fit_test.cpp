// Laws that observed lifetimes follow: right on the ones that were drawn.
#include <cmath>

#include <gtest/gtest.h>

#include "engine/random/random.hpp"
#include "studies/fit/table.hpp"
#include "tests/effort.hpp"

namespace nines::test::fit_test {
namespace {

constexpr double kDay_s = 86400.0;

/// Lives that begin together and are looked at once: a share of them has not ended then.
std::vector<Lifetime> fleet(const Law& law, std::size_t count, double not_ended,
                            std::uint64_t seed) {
  const double until_s = not_ended > 0 ? law.quantile_of_complement(not_ended) : 1e300;
  std::vector<Lifetime> lives;
  for (std::size_t i = 0; i < count; ++i) {
    const double u = draw_units(seed, {1, static_cast<std::uint32_t>(i), 0}).first;
    const double life_s = law.draw(u);
    lives.push_back({std::min(life_s, until_s), life_s <= until_s});
  }
  return lives;
}

/// Units are seen only if they are alive at a random age, and then for 400 days.
TEST(Fit, FindsTheTrueMeanDespiteDelayedEntry) {
  for (const auto& [name, law] : {std::pair("exponential", exponential(800 * kDay_s)),
                                  {"weibull", weibull(3.0, 900 * kDay_s)},
                                  {"weibull", weibull(0.7, 500 * kDay_s)},
                                  {"gamma", gamma_law(6.0, 150 * kDay_s)},
                                  {"lognormal", lognormal(600 * kDay_s, 0.5)}}) {
    std::vector<Lifetime> lives;
    for (std::uint32_t i = 0; i < 50'000; ++i) {
      const auto [u, v] = draw_units(7, {1, i, 0});
      const double life_s = law->draw(u);
      const double entry_s = 1000 * kDay_s * v;
      const double until_s = entry_s + 400 * kDay_s;
      if (life_s > entry_s)
        lives.push_back({std::min(life_s, until_s), life_s <= until_s, entry_s});
    }
    const Estimate mean_s = fit_law(name, lives, 0.95).mean_s;
    const double standard_error_s = (mean_s.high - mean_s.low) / 3.92;
    EXPECT_LT(standard_error_s, 0.02 * law->mean()) << name;
    EXPECT_NEAR(mean_s.value, law->mean(), 5 * standard_error_s) << name;
  }
}

/// Of intervals of 95 % that many hold the true mean.
TEST(Fit, HoldsTheTruthInNineteenOfTwentyFleets) {
  struct Family {
    const char* name;
    LawPtr law;
  };
  const std::vector<Family> families{{"exponential", exponential(800 * kDay_s)},
                                     {"weibull", weibull(1.4, 900 * kDay_s)},
                                     {"weibull", weibull(0.7, 500 * kDay_s)},
                                     {"gamma", gamma_law(2.0, 400 * kDay_s)},
                                     {"lognormal", lognormal(600 * kDay_s, 0.8)}};
  const auto fleets = static_cast<std::uint64_t>(effort(150, 1000));
  int held = 0;
  int all = 0;
  for (std::uint64_t i = 0; i < fleets; ++i) {
    const Family& family = families[i % families.size()];
    const std::size_t count =
        std::vector<std::size_t>{20, 60, 200, 600, 2000}[i / 5 % effort<std::uint64_t>(3, 5)];
    const double not_ended = std::vector<double>{0.0, 0.2, 0.5, 0.8}[i / 25 % 4];
    std::vector<Lifetime> lives;
    const auto have_ended = [&] {
      return std::count_if(lives.begin(), lives.end(), [](const Lifetime& l) { return l.ended; });
    };
    for (std::uint64_t seed = i + 1; have_ended() < 2; seed += fleets) {
      lives = fleet(*family.law, count, not_ended, seed);
    }
    const Estimate fit = fit_law(family.name, lives, 0.95).mean_s;
    const double mean_s = family.law->mean();
    held += fit.low <= mean_s && mean_s <= fit.high ? 1 : 0;
    ++all;
  }
  EXPECT_EQ(all, static_cast<int>(fleets));
  RecordProperty("held", held);
  const double share = held / static_cast<double>(all);
  EXPECT_NEAR(share, 0.95, effort(0.06, 0.02)) << held << " of " << all;
}

TEST(Fit, OfExponentialLivesIsTimeOverFailures) {
  // Epstein, Sobel, "Life testing", 1953.
  const std::vector<Lifetime> lives{{10, true}, {20, true}, {30, false}, {40, true}, {50, false}};
  for (const LawFit& fit : fit_laws(lives, 0.95)) {
    if (fit.name != "exponential") continue;
    EXPECT_NEAR(fit.mean_s.value, 150.0 / 3, 1e-3);
  }
  const auto curve = survival_of(lives);
  ASSERT_EQ(curve.size(), 3);
  EXPECT_NEAR(curve[2].second, 0.8 * 0.75 * 0.5, 1e-12);
}

/// Weeks in remission of 21 patients on 6-mercaptopurine (Freireich and others, Blood 21, 1963),
/// and the curve that textbooks have of them. Who is lost in a week was there when others relapsed
/// in it.
TEST(Survival, OfThePublishedSampleIsThePublishedCurve) {
  std::vector<Lifetime> weeks;
  for (const double t : {10, 6, 9, 11, 17, 19, 20, 25, 32, 32, 34, 35}) weeks.push_back({t, false});
  for (const double t : {6, 6, 6, 7, 10, 13, 16, 22, 23}) weeks.push_back({t, true});
  const std::vector<std::pair<double, double>> published{
      {6, 0.857}, {7, 0.807}, {10, 0.753}, {13, 0.690}, {16, 0.627}, {22, 0.538}, {23, 0.448}};
  const auto curve = survival_of(weeks);
  ASSERT_EQ(curve.size(), published.size());
  for (std::size_t i = 0; i < curve.size(); ++i) {
    EXPECT_EQ(curve[i].first, published[i].first);
    EXPECT_NEAR(curve[i].second, published[i].second, 6e-4);
  }
}

TEST(Fit, NeedsTwoThatHaveEnded) {
  EXPECT_THROW(fit_laws({{10, true}, {20, false}}, 0.95), std::invalid_argument);
}

}  // namespace
}  // namespace nines::test::fit_test
