// Confidence intervals for means, ratios, proportions and quantiles. Every reported result has one.
//
// In this folder, observer.hpp is the interface for collecting data from a run; quantile_sketch.hpp
// and censored_times.hpp summarise distributions.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>

namespace nines {

/// A point estimate with its confidence interval. A side without a known bound is infinite.
struct Estimate {
  double value = 0.0;
  double low = 0.0;
  double high = std::numeric_limits<double>::infinity();
};

/// Applies a monotone `f` to the value and both bounds. `map_decreasing` also swaps the bounds.
template <class Function>
Estimate map_increasing(const Estimate& e, Function f) {
  return {f(e.value), f(e.low), f(e.high)};
}
template <class Function>
Estimate map_decreasing(const Estimate& e, Function f) {
  return {f(e.value), f(e.high), f(e.low)};
}

inline Estimate scaled(const Estimate& e, double factor) {
  return map_increasing(e, [factor](double x) { return x * factor; });
}
inline Estimate larger_of(const Estimate& a, const Estimate& b) {
  return {std::max(a.value, b.value), std::max(a.low, b.low), std::max(a.high, b.high)};
}

/// Sums, sums of squares and the cross product of a pair (x, y) over runs. Runs in which both are 0
/// may be skipped: functions that need the total number of runs take it as an argument.
struct BivariateRunSums {
  double x = 0.0, y = 0.0, xx = 0.0, yy = 0.0, xy = 0.0;
  double max_x = 0.0;
  std::uint64_t runs_added = 0;

  void add(double run_x, double run_y);
  void merge(const BivariateRunSums& other);
};

/// Returns the half-width, in standard errors, of a two-sided Student's t interval.
double t_critical_value(double confidence, double degrees_of_freedom);

/// Returns successes / trials with the exact binomial interval (Clopper and Pearson, Biometrika 26,
/// 1934). `trials` may be an effective sample size (Korn and Graubard, "Confidence intervals for
/// proportions with small expected number of positive counts", Survey Methodology 24, 1998).
Estimate estimate_proportion(double successes, double trials, double confidence);

/// Returns the mean per run of a non-negative quantity that may be 0 in most runs. Uses the gamma
/// interval for weighted Poisson sums (Fay and Feuer, Statistics in Medicine 16, 1997), with each
/// run as one weight and the variance between runs. The allowance for `max_value` is scaled by the
/// share of zero runs, so without any the result is a t interval corrected for skewness. Returns
/// {0, 0, infinity} if `sum` is 0; see `zero_event_upper_bound`.
/// For rare events of equal size, the interval approaches Garwood's exact Poisson interval.
Estimate estimate_mean(double sum, double sum_of_squares, double max_value,
                       std::uint64_t nonzero_runs, std::uint64_t runs, double confidence);

/// Returns the upper confidence bound on the events per run when none was observed. It is the exact
/// two-sided Poisson bound, so it is continuous with `estimate_mean`.
double zero_event_upper_bound(std::uint64_t runs, double confidence);

/// Returns sum(x) / sum(y), where y counts occurrences. The variance comes from the delta method,
/// clustered by run (Cochran, "Sampling Techniques", 1977, section 2.11). The bounds come from a
/// gamma distribution with that variance, exact for exponential times (Epstein and Sobel, JASA 48,
/// 1953), widened as for Student's t. With only one run, x is taken as a sum of y exponential
/// times.
Estimate estimate_ratio(const BivariateRunSums& sums, double confidence);

/// Returns the share sum(x) / sum(y), where x <= y in every run, as a proportion whose effective
/// sample size comes from the delta method. `total_y` and `total_yy` are sums over all runs,
/// including those with x = 0. `clusters` is the number of runs with y > 0.
Estimate estimate_share_of_total(const BivariateRunSums& part, double total_y, double total_yy,
                                 std::uint64_t clusters, double confidence);

/// The 1-based ranks of the order statistics that enclose a quantile of n independent values;
/// nullopt if n is too small (David and Nagaraja, "Order Statistics", 2003, section 7.1).
struct RankInterval {
  std::optional<std::uint64_t> low;
  std::optional<std::uint64_t> high;
};
RankInterval quantile_interval_ranks(std::uint64_t n, double p, double confidence);

}  // namespace nines
