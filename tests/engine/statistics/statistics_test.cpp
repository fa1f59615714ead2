// Tests quantile sketches and confidence intervals against exact values and for coverage.
#include <algorithm>
#include <cmath>
#include <random>

#include <gtest/gtest.h>

#include "engine/random/arithmetic.hpp"
#include "engine/statistics/censored_times.hpp"
#include "engine/statistics/confidence_interval.hpp"
#include "engine/statistics/quantile_sketch.hpp"

namespace nines::statistics_test {
namespace {

TEST(QuantileSketch, HasARelativeErrorOfOneInAThousand) {
  QuantileSketch sketch;
  std::vector<double> values;
  std::mt19937_64 random(1);
  std::lognormal_distribution<double> distribution(0.0, 6.0);
  for (int i = 0; i < 20'000; ++i) values.push_back(distribution(random));
  for (const double v : values) sketch.add(v);
  std::sort(values.begin(), values.end());
  for (std::uint64_t rank = 1; rank <= values.size(); rank += 199) {
    const double exact = values[rank - 1];
    EXPECT_NEAR(sketch.value_at_rank(rank), exact, 1.0001e-3 * exact) << rank;
  }
  EXPECT_EQ(sketch.max_value(), values.back());
  EXPECT_EQ(sketch.value_at_rank(values.size()), values.back());
}

TEST(QuantileSketch, CountsZerosSeparately) {
  QuantileSketch sketch;
  sketch.add(0.0, 3);
  sketch.add(5.0);
  EXPECT_EQ(sketch.value_at_rank(3), 0.0);
  EXPECT_EQ(sketch.value_at_rank(4), 5.0);
  EXPECT_EQ(sketch.zero_count(), 3u);
  EXPECT_EQ(sketch.count_at_most(0.0), 3u);
  EXPECT_EQ(sketch.quantile(0.75), 0.0);
  EXPECT_EQ(sketch.quantile(0.76), 5.0);
}

TEST(QuantileSketch, MergeIsOrderIndependent) {
  std::mt19937_64 random(2);
  std::exponential_distribution<double> distribution;
  std::vector<QuantileSketch> parts(5);
  for (auto& part : parts) {
    for (int i = 0; i < 100; ++i) part.add(distribution(random));
  }
  QuantileSketch forwards, backwards;
  for (std::size_t i = 0; i < parts.size(); ++i) forwards.merge(parts[i]);
  for (std::size_t i = parts.size(); i-- > 0;) backwards.merge(parts[i]);
  EXPECT_EQ(forwards.bins(), backwards.bins());
  EXPECT_EQ(forwards.max_value(), backwards.max_value());
  EXPECT_EQ(forwards.count(), 500u);
}

TEST(QuantileSketch, UsesTheReproducibleLogarithmNextToTheBoundOfABin) {
  constexpr double kLogGrowth = 0.001998002662673057;
  for (int bin = -300'000; bin <= 300'000; bin += 97) {
    for (const double offset : {-1e-5, -1e-10, 0.0, 1e-10, 1e-5, 0.5}) {
      const double value = std::exp((bin + offset) * kLogGrowth);
      ASSERT_EQ(QuantileSketch::bin_index(value), std::floor(arithmetic::log(value) / kLogGrowth));
    }
  }
}

TEST(QuantileSketch, HasTheSameBinsWhateverTheSizesOfTheMergedParts) {
  const auto value = [](int i) { return 1.0 + (i * 7919 % 3001) * 0.37; };
  QuantileSketch whole;
  for (int i = 0; i < 6000; ++i) whole.add(value(i));
  for (const int part_size : {3, 200, 1500}) {
    QuantileSketch merged;
    QuantileSketch part;
    for (int i = 0; i < 6000; ++i) {
      part.add(value(i));
      if ((i + 1) % part_size != 0) continue;
      merged.merge(part);
      part.clear();
    }
    EXPECT_EQ(merged.bins(), whole.bins()) << part_size;
    EXPECT_EQ(merged.count_at_most(500.0), whole.count_at_most(500.0));
  }
}

TEST(QuantileSketch, RoundsASingleValuedBinHalfToEven) {
  for (const double offset : {0.49, 0.5, 0.51, 1.5, 0x1p21 - 0.5}) {
    QuantileSketch sketch;
    sketch.add(0x1p21 + offset);
    EXPECT_EQ(QuantileSketch::bin_value(sketch.bins().at(0)), std::nearbyint(0x1p21 + offset))
        << offset;
  }
}

TEST(QuantileSketch, ReportsConstantValuesExactly) {
  QuantileSketch sketch;
  // A duration is a difference of two timestamps, so it carries their rounding error.
  const double year_s = 3e7;
  for (int i = 1; i <= 1000; ++i) {
    const double start_s = year_s / i;
    sketch.add((start_s + 960.0) - start_s);
    sketch.add(27'000.0);
    sketch.add(1e9 + i);
  }
  EXPECT_EQ(sketch.quantile(0.2), 960.0);
  EXPECT_EQ(sketch.quantile(0.5), 27'000.0);
  QuantileSketch other;
  other.add(27'001.0);  // falls in the same bin as 27,000
  sketch.merge(other);
  EXPECT_NE(sketch.quantile(0.5), 27'000.0);
  EXPECT_NEAR(sketch.quantile(0.5), 27'000.0, 27.0);
}

/// Every run has the same two outages of fixed length, so the estimates have no sampling error.
TEST(ConfidenceInterval, HasZeroWidthForConstantData) {
  for (const double second_outage_s : {60.0, 0.1, 1.0 / 3.0, 1e-9, 12'345.678}) {
    BivariateRunSums part, total_sums, length;
    for (int run = 0; run < 10'000; ++run) {
      part.add(3600.0, 0.0);
      part.xy += 3600.0 * (3600.0 + second_outage_s);
      total_sums.add(3600.0 + second_outage_s, 1.0);
      length.add(3600.0 + second_outage_s, 2.0);
    }
    const Estimate share = estimate_share_of_total(part, total_sums.x, total_sums.xx, 10'000, 0.95);
    EXPECT_EQ(share.low, share.high);
    EXPECT_NEAR(share.value, 3600.0 / (3600.0 + second_outage_s), 1e-11);
    const Estimate mean =
        estimate_mean(total_sums.x, total_sums.xx, total_sums.max_x, 10'000, 10'000, 0.95);
    EXPECT_NEAR(mean.high - mean.low, 0.0, 1e-9 * mean.value);
    const Estimate mean_length = estimate_ratio(length, 0.95);
    EXPECT_NEAR(mean_length.high - mean_length.low, 0.0, 1e-9 * mean_length.value);
  }
}

TEST(ProportionEstimate, UsesTheClopperPearsonInterval) {
  // Expected values from R: `binom.test(3, 20)$conf.int`, and likewise (0, 10) and (10, 10).
  const Estimate e = estimate_proportion(3, 20, 0.95);
  EXPECT_NEAR(e.low, 0.03207094, 1e-8);
  EXPECT_NEAR(e.high, 0.37892683, 1e-8);
  EXPECT_EQ(estimate_proportion(0, 10, 0.95).low, 0.0);
  EXPECT_NEAR(estimate_proportion(0, 10, 0.95).high, 0.30849710, 1e-8);
  EXPECT_NEAR(estimate_proportion(10, 10, 0.95).low, 0.69150290, 1e-8);
}

TEST(MeanEstimate, UsesTheExactPoissonIntervalForRareEvents) {
  // 5 of 1,000,000 runs have one event each. Garwood's interval for 5 is 1.623486 to 11.668332.
  const Estimate e = estimate_mean(5, 5, 1, 5, 1'000'000, 0.95);
  EXPECT_NEAR(e.value * 1e6, 5.0, 1e-9);
  EXPECT_NEAR(e.low * 1e6, 1.623486, 1e-4);
  EXPECT_NEAR(e.high * 1e6, 11.668332, 1e-4);
}

TEST(MeanEstimate, ApproachesTheTIntervalWhenEveryRunContributes) {
  std::mt19937_64 random(3);
  std::normal_distribution<double> distribution(100.0, 5.0);
  double sum = 0, squares = 0, largest = 0;
  const int n = 10'000;
  for (int i = 0; i < n; ++i) {
    const double x = distribution(random);
    sum += x;
    squares += x * x;
    largest = std::max(largest, x);
  }
  const Estimate e = estimate_mean(sum, squares, largest, n, n, 0.95);
  EXPECT_NEAR(0.5 * (e.high - e.low), 1.96 * 5.0 / 100.0, 0.03 * 1.96 * 0.05);
  EXPECT_NEAR(0.5 * (e.high + e.low), e.value, 1e-3);
}

TEST(MeanEstimate, UsesThePoissonUpperBoundForZeroEvents) {
  // With no event in 1,000 runs, the 97.5 % Poisson upper bound is 3.689 events.
  EXPECT_NEAR(zero_event_upper_bound(1000, 0.95), 3.688879e-3, 1e-8);
}

TEST(RatioEstimate, AssumesExponentialLengthsForASingleRun) {
  BivariateRunSums sums;
  sums.add(10.0, 1.0);
  const Estimate e = estimate_ratio(sums, 0.95);
  EXPECT_NEAR(e.low, 10.0 / 3.688879, 1e-5);
  EXPECT_NEAR(e.high, 10.0 / 0.0253178, 1e-2);
}

TEST(RatioEstimate, HandlesAHugeCountInASingleRun) {
  BivariateRunSums sums;
  sums.add(2e12, 1e12);
  EXPECT_NEAR(estimate_ratio(sums, 0.95).high, 2.0 * (1.0 + 1.96e-6), 1e-9);
}

TEST(RatioEstimate, CoversTheMeanLengthOfExponentialOutages) {
  std::mt19937_64 random(4);
  std::exponential_distribution<double> length(1.0 / 7.0);
  std::poisson_distribution<int> count(0.5);
  int covered = 0;
  const int trials = 1000;
  for (int t = 0; t < trials; ++t) {
    BivariateRunSums sums;
    for (int run = 0; run < 200; ++run) {
      const int n = count(random);
      double total = 0;
      for (int i = 0; i < n; ++i) total += length(random);
      if (n > 0) sums.add(total, n);
    }
    const Estimate e = estimate_ratio(sums, 0.95);
    covered += e.low <= 7.0 && 7.0 <= e.high;
  }
  EXPECT_GT(covered, 925);
  EXPECT_LT(covered, 980);
}

TEST(QuantileRanks, EncloseTheQuantile) {
  // Ranks 40 and 61 of 100 enclose the median with at least 95 % confidence (Conover, table A3).
  const RankInterval median = quantile_interval_ranks(100, 0.5, 0.95);
  EXPECT_EQ(median.low, 40u);
  EXPECT_EQ(median.high, 61u);
  EXPECT_FALSE(quantile_interval_ranks(5, 0.99, 0.95).high) << "five values bound no 99 % quantile";
  EXPECT_FALSE(quantile_interval_ranks(0, 0.5, 0.95).low);
}

TEST(CensoredTimes, MedianIntervalHasNominalCoverage) {
  // Exponential durations with mean 10 and median 6.93 are censored by an independent uniform
  // horizon. The Kaplan–Meier estimator corrects for the censoring.
  std::mt19937_64 random(5);
  std::exponential_distribution<double> length(0.1);
  std::uniform_real_distribution<double> horizon(0.0, 30.0);
  int covered = 0;
  const int trials = 300;
  for (int t = 0; t < trials; ++t) {
    DurationsWithCensoring samples;
    for (std::uint32_t run = 0; run < 400; ++run) {
      const double x = length(random);
      const double h = horizon(random);
      samples.add(run, std::min(x, h), h < x);
    }
    const Estimate e = samples.quantile(0.5, 0.95);
    covered += e.low <= 6.931 && 6.931 <= e.high;
    if (t == 0) {
      EXPECT_NEAR(samples.survival(10.0), std::exp(-1.0), 0.1);
    }
  }
  EXPECT_GT(covered, 0.92 * trials);
  EXPECT_LT(covered, 0.995 * trials);
}

TEST(CensoredTimes, CorrelationWithinRunsWidensTheInterval) {
  std::mt19937_64 random(6);
  std::exponential_distribution<double> length(0.1);
  DurationsWithCensoring correlated, independent;
  for (std::uint32_t run = 0; run < 200; ++run) {
    const double x = length(random);
    for (int i = 0; i < 20; ++i) {
      correlated.add(run, x, false);
      independent.add(run, length(random), false);
    }
  }
  const auto width = [](const Estimate& e) { return e.high - e.low; };
  EXPECT_GT(width(correlated.quantile(0.5, 0.95)), 2.0 * width(independent.quantile(0.5, 0.95)));
}

TEST(ShareOfTotal, MatchesClopperPearsonAtZeroAndOne) {
  BivariateRunSums all;
  BivariateRunSums none;
  for (int i = 0; i < 30; ++i) all.add(2.0, 2.0);
  EXPECT_NEAR(estimate_share_of_total(all, all.y, all.yy, 30, 0.95).low,
              estimate_proportion(30, 30, 0.95).low, 1e-9);
  EXPECT_NEAR(estimate_share_of_total(none, all.y, all.yy, 30, 0.95).high,
              estimate_proportion(0, 30, 0.95).high, 1e-9);
}

}  // namespace
}  // namespace nines::statistics_test
