#include "engine/statistics/confidence_interval.hpp"

#include <algorithm>
#include <cmath>

#include <boost/math/distributions/beta.hpp>
#include <boost/math/distributions/binomial.hpp>
#include <boost/math/distributions/normal.hpp>
#include <boost/math/distributions/students_t.hpp>
#include <boost/math/special_functions/gamma.hpp>

#include "engine/base/check.hpp"
#include "engine/random/numerics.hpp"

namespace nines {
namespace {

constexpr double kUnbounded = std::numeric_limits<double>::infinity();

using Beta = boost::math::beta_distribution<double, BoostPolicy>;
using Normal = boost::math::normal_distribution<double, BoostPolicy>;
using StudentsT = boost::math::students_t_distribution<double, BoostPolicy>;

double normal_critical_value(double confidence) {
  return boost::math::quantile(Normal(), 0.5 + 0.5 * confidence);
}

/// Returns the p-quantile of the gamma distribution with the given mean and variance.
double gamma_quantile(double mean, double variance, double p) {
  if (!(variance > 0)) return mean;
  const double shape = mean * mean / variance;
  // For a huge shape, inverting the gamma CDF is slow and the normal approximation is accurate.
  if (shape > 1e10) {
    return mean + std::sqrt(variance) * boost::math::quantile(Normal(), p);
  }
  return variance / mean * boost::math::gamma_p_inv(shape, p, BoostPolicy());
}

/// Returns `difference`, a sum of squared deviations, or 0 if it is within the rounding error of
/// `sum_of_squares`. Constant data then has a variance of exactly 0 rather than 1e-16.
double zero_if_rounding_error(double difference, double sum_of_squares) {
  constexpr double kRelativeTolerance = 1e-12;
  return difference > kRelativeTolerance * sum_of_squares ? difference : 0.0;
}

}  // namespace

double t_critical_value(double confidence, double degrees_of_freedom) {
  return boost::math::quantile(StudentsT(degrees_of_freedom), 0.5 + 0.5 * confidence);
}

void BivariateRunSums::add(double run_x, double run_y) {
  x += run_x;
  y += run_y;
  xx += run_x * run_x;
  yy += run_y * run_y;
  xy += run_x * run_y;
  max_x = std::max(max_x, run_x);
  ++runs_added;
}

void BivariateRunSums::merge(const BivariateRunSums& other) {
  x += other.x;
  y += other.y;
  xx += other.xx;
  yy += other.yy;
  xy += other.xy;
  max_x = std::max(max_x, other.max_x);
  runs_added += other.runs_added;
}

Estimate estimate_proportion(double successes, double trials, double confidence) {
  CHECK(trials > 0 && successes >= 0 && successes <= trials * (1 + 1e-12), "{} of {}", successes,
        trials);
  const double tail = 0.5 * (1.0 - confidence);
  const double failures = std::max(0.0, trials - successes);
  const double low =
      successes > 0 ? boost::math::quantile(Beta(successes, failures + 1), tail) : 0.0;
  const double high =
      failures > 0
          ? boost::math::quantile(boost::math::complement(Beta(successes + 1, failures), tail))
          : 1.0;
  // On underflow, some versions of Boost return the smallest double instead of 0.
  const bool has_underflow = low <= std::numeric_limits<double>::min();
  return {std::min(1.0, successes / trials), has_underflow ? 0.0 : low, high};
}

Estimate estimate_mean(double sum, double sum_of_squares, double max_value,
                       std::uint64_t nonzero_runs, std::uint64_t runs, double confidence) {
  CHECK(runs > 0, "no runs");
  if (!(sum > 0)) return {};
  const auto n = static_cast<double>(runs);
  const double mean = sum / n;
  if (runs == 1) return {mean, 0.0, kUnbounded};
  const double variance_of_sum =
      zero_if_rounding_error(sum_of_squares - sum * mean, sum_of_squares) * n / (n - 1.0);
  const double zero_share = 1.0 - static_cast<double>(nonzero_runs) / n;
  const double allowance = max_value * zero_share;
  const double tail = 0.5 * (1.0 - confidence);
  const double low = gamma_quantile(sum, variance_of_sum, tail);
  const double high =
      gamma_quantile(sum + allowance, variance_of_sum + allowance * allowance, 1.0 - tail);
  const double t_correction =
      t_critical_value(confidence, n - 1.0) / normal_critical_value(confidence);
  return {mean, std::max(0.0, (sum - (sum - low) * t_correction) / n),
          (sum + (high - sum) * t_correction) / n};
}

double zero_event_upper_bound(std::uint64_t runs, double confidence) {
  return -std::log(0.5 * (1.0 - confidence)) / static_cast<double>(runs);
}

Estimate estimate_ratio(const BivariateRunSums& sums, double confidence) {
  if (!(sums.y > 0)) return {};
  const double value = sums.x / sums.y;
  if (!(value > 0)) return {0.0, 0.0, kUnbounded};
  if (sums.runs_added < 2) {
    const double tail = 0.5 * (1.0 - confidence);
    return {value, sums.x / gamma_quantile(sums.y, sums.y, 1.0 - tail),
            sums.x / gamma_quantile(sums.y, sums.y, tail)};
  }
  const auto m = static_cast<double>(sums.runs_added);
  const double squares = sums.xx - 2.0 * value * sums.xy + value * value * sums.yy;
  // For exponential times, the sample's squared coefficient of variation has mean m / (m + 1). The
  // factor (m + 1) / (m - 1) corrects that bias.
  const double variance =
      zero_if_rounding_error(squares, sums.xx) * (m + 1.0) / (m - 1.0) / (sums.x * sums.x);
  const double tail = 0.5 * (1.0 - confidence);
  const double t_correction =
      t_critical_value(confidence, m - 1.0) / normal_critical_value(confidence);
  const double upper_quantile = std::max(gamma_quantile(1.0, variance, 1.0 - tail), 1.0);
  const double lower_quantile = std::min(gamma_quantile(1.0, variance, tail), 1.0);
  return {value, value / std::pow(upper_quantile, t_correction),
          lower_quantile > 0 ? value / std::pow(lower_quantile, t_correction) : kUnbounded};
}

Estimate estimate_share_of_total(const BivariateRunSums& part, double total_y, double total_yy,
                                 std::uint64_t clusters, double confidence) {
  if (!(total_y > 0) || clusters == 0) return {};
  const double p = std::clamp(part.x / total_y, 0.0, 1.0);
  const auto m = static_cast<double>(clusters);
  double trials = m;
  if (clusters > 1 && p > 0 && p < 1) {
    const double squares = part.xx - 2.0 * p * part.xy + p * p * total_yy;
    const double variance =
        zero_if_rounding_error(squares, part.xx) * m / (m - 1.0) / (total_y * total_y);
    // With few runs (clusters) the variance is uncertain, so cap the sample size at their number.
    constexpr std::uint64_t kFewClusters = 30;
    if (variance == 0 && clusters >= kFewClusters) return {p, p, p};
    if (variance > 0) {
      constexpr double kMaxTrials = 1e9;  // beyond this the interval's width is negligible
      const double effective_trials = std::min(p * (1.0 - p) / variance, kMaxTrials);
      trials = clusters < kFewClusters ? std::min(m, effective_trials) : effective_trials;
    }
    const double t = t_critical_value(confidence, m - 1.0) / normal_critical_value(confidence);
    trials = std::max(trials / (t * t), 1e-3);
  }
  Estimate e = estimate_proportion(p * trials, trials, confidence);
  e.value = p;
  return e;
}

RankInterval quantile_interval_ranks(std::uint64_t n, double p, double confidence) {
  RankInterval ranks;
  if (n == 0) return ranks;
  using RoundOutwards = boost::math::policies::policy<
      boost::math::policies::promote_double<false>,
      boost::math::policies::discrete_quantile<boost::math::policies::integer_round_outwards>>;
  const boost::math::binomial_distribution<double, RoundOutwards> binomial(static_cast<double>(n),
                                                                           p);
  const double tail = 0.5 * (1.0 - confidence);
  // The number B of values below the quantile is Binomial(n, p). The order statistic of rank r lies
  // below the quantile with probability P(B >= r), and above it with P(B <= r - 1).
  const double low = boost::math::quantile(binomial, tail);
  if (boost::math::cdf(binomial, low) <= tail) ranks.low = static_cast<std::uint64_t>(low) + 1;
  const double high = boost::math::quantile(boost::math::complement(binomial, tail)) + 1;
  if (high <= static_cast<double>(n)) ranks.high = static_cast<std::uint64_t>(high);
  return ranks;
}

}  // namespace nines
