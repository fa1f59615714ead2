// Tests the confidence intervals of large models with a rare cause.
#include <algorithm>
#include <cmath>
#include <random>

#include "tests/studies/simulation/run/large_models.hpp"

namespace nines::test::large_model_coverage_test {
namespace {

/// The gateway causes between 0.01 % and 10 % of the failed requests. No run may see it, or
/// several do.
ChainOfTiers random_chain(std::mt19937& random) {
  const auto between = [&](double low, double high) {
    return low * std::pow(high / low, static_cast<double>(random()) / std::mt19937::max());
  };
  ChainOfTiers chain{.tiers = static_cast<int>(between(40, 200)),
                     .servers = 2 + static_cast<int>(random() % 2),
                     .crashes_per_year = between(15, 50),
                     .repair_s = between(20, 600),
                     .detection_s = between(10, 60),
                     .gateway_failures_per_year = between(0.01, 3)};
  chain.gateway_repair_s = std::min(24 * kHour_s, between(1e-4, 0.1) * chain.failed_share() *
                                                      kYear_s / chain.gateway_failures_per_year);
  return chain;
}

TEST(LargeModelCoverage, IsAtLeastNominal) {
  const int cases = quick_or_long(20, 150);
  std::mt19937 random(1);
  int covered = 0;
  for (int seed = 1; seed <= cases; ++seed) {
    const ChainOfTiers chain = random_chain(random);
    const CampaignResult result =
        simulate_by_default(chain.yaml(), static_cast<std::uint64_t>(seed));
    const Estimate e = failed_request_share(result.estimates.services.at(0)).value_or(Estimate{});
    const double exact = chain.failed_share();
    EXPECT_LT(std::fabs(e.value - exact), 5.0 * standard_error(e)) << seed;
    covered += e.low <= exact && exact <= e.high ? 1 : 0;
  }
  fmt::print("{} of {} intervals cover\n", covered, cases);
  EXPECT_GE(covered, 0.95 * cases - 2.5 * std::sqrt(0.95 * 0.05 * cases));
}

}  // namespace
}  // namespace nines::test::large_model_coverage_test
