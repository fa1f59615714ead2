#include "studies/records/fit.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <numbers>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <boost/math/special_functions/erf.hpp>
#include <boost/math/special_functions/gamma.hpp>
#include <boost/math/tools/minima.hpp>
#include <boost/math/tools/toms748_solve.hpp>

#include "studies/records/format.hpp"

namespace nines {
namespace {

constexpr double kLogZero = -1e300;  // finite stand-in for log(0)

/// The sums and binned times from which the log-likelihood of every family is computed.
struct LifetimeLikelihoodStatistics {
  struct TimeBin {
    double time_s = 0.0;
    double log_time = 0.0;
    double count = 0.0;
  };
  double uncensored_count = 0.0;
  double total_time_s = 0.0;  ///< sum of all lifetimes, censored or not
  double uncensored_time_sum_s = 0.0;
  double uncensored_log_time_sum = 0.0;
  double uncensored_squared_log_time_sum = 0.0;
  std::vector<TimeBin> all_time_bins;
  std::vector<TimeBin> censored_time_bins;
  std::vector<TimeBin> entry_age_bins;  ///< ages at entry of the left-truncated lifetimes
  double entry_age_sum_s = 0.0;
};

/// Merges equal times into bins. In a large sample, also merges times that are so close that the
/// log-likelihood changes by less than 0.01.
std::vector<LifetimeLikelihoodStatistics::TimeBin> merge_times_into_bins(
    std::vector<double> times_s) {
  constexpr std::size_t kMaxUnbinned = 2000;
  std::sort(times_s.begin(), times_s.end());
  const double max_ratio = times_s.size() <= kMaxUnbinned
                               ? 1.0
                               : 1.0 + std::sqrt(0.24 / static_cast<double>(times_s.size()));
  std::vector<LifetimeLikelihoodStatistics::TimeBin> bins;
  double bin_start_s = -1.0;
  for (const double time_s : times_s) {
    if (time_s > bin_start_s * max_ratio || bins.empty()) {
      bins.emplace_back();
      bin_start_s = time_s;
    }
    bins.back().time_s += time_s;
    bins.back().count += 1.0;
  }
  for (LifetimeLikelihoodStatistics::TimeBin& bin : bins) {
    bin.time_s /= bin.count;
    bin.log_time = std::log(bin.time_s);
  }
  return bins;
}

LifetimeLikelihoodStatistics summarize_lifetimes(const std::vector<Lifetime>& lifetimes) {
  LifetimeLikelihoodStatistics summary;
  std::vector<double> times_s, censored_s, entries_s;
  for (const Lifetime& lifetime : lifetimes) {
    summary.total_time_s += lifetime.time_s;
    times_s.push_back(lifetime.time_s);
    summary.entry_age_sum_s += lifetime.left_truncation_age_s;
    if (lifetime.left_truncation_age_s > 0) entries_s.push_back(lifetime.left_truncation_age_s);
    if (!lifetime.is_uncensored) {
      censored_s.push_back(lifetime.time_s);
      continue;
    }
    const double log_time = std::log(lifetime.time_s);
    summary.uncensored_count += 1.0;
    summary.uncensored_time_sum_s += lifetime.time_s;
    summary.uncensored_log_time_sum += log_time;
    summary.uncensored_squared_log_time_sum += log_time * log_time;
  }
  summary.all_time_bins = merge_times_into_bins(std::move(times_s));
  summary.censored_time_bins = merge_times_into_bins(std::move(censored_s));
  summary.entry_age_bins = merge_times_into_bins(std::move(entries_s));
  return summary;
}

/// A family of distributions with a mean and an optional shape. Both are optimised on a log scale.
struct DistributionFamily {
  const char* name;
  const char* shape_parameter_name;  ///< null: the mean is the only parameter
  double (*log_likelihood)(const LifetimeLikelihoodStatistics& summary, double mean, double shape);
  DistributionPtr (*make_distribution)(double mean, double shape);
};

/// Stops Boost from computing in long double, which takes four times as long.
using NoPromotionPolicy =
    boost::math::policies::policy<boost::math::policies::promote_double<false>>;

double safe_log(double x) { return x > 0 ? std::log(x) : kLogZero; }

/// Returns log P(Z > z) for a standard normal Z, even where the probability underflows a double.
double log_standard_normal_tail(double z) {
  if (z < 30.0) return safe_log(0.5 * std::erfc(z / std::numbers::sqrt2));
  return -0.5 * z * z - std::log(z * std::sqrt(2.0 * std::numbers::pi));
}

/// Returns log P(X > x) for a gamma variable X with scale 1. The far tail uses the first terms of
/// the asymptotic series (Abramowitz and Stegun, 6.5.32).
double log_gamma_tail(double shape, double x) {
  const double tail = boost::math::gamma_q(shape, x, NoPromotionPolicy());
  if (tail > 1e-300) return std::log(tail);
  return (shape - 1.0) * std::log(x) - x - std::lgamma(shape) + std::log1p((shape - 1.0) / x);
}

/// Returns the sum of `log_survival` over the bins, weighted by their counts.
double sum_log_survival_over_bins(const std::vector<LifetimeLikelihoodStatistics::TimeBin>& bins,
                                  const auto& log_survival) {
  double sum = 0.0;
  for (const LifetimeLikelihoodStatistics::TimeBin& bin : bins)
    sum += bin.count * log_survival(bin);
  return sum;
}

double weibull_scale(double mean, double shape) { return mean / std::tgamma(1.0 + 1.0 / shape); }
double lognormal_median(double mean, double sigma) { return mean * std::exp(-0.5 * sigma * sigma); }

const DistributionFamily kFamilies[] = {
    {"exponential", nullptr,
     [](const LifetimeLikelihoodStatistics& summary, double mean, double) {
       return -summary.uncensored_count * std::log(mean) -
              (summary.total_time_s - summary.entry_age_sum_s) / mean;
     },
     [](double mean, double) { return exponential(mean); }},
    {"weibull", "shape",
     [](const LifetimeLikelihoodStatistics& summary, double mean, double shape) {
       const double log_scale = std::log(weibull_scale(mean, shape));
       const auto log_survival = [&](const LifetimeLikelihoodStatistics::TimeBin& bin) {
         return -std::exp(shape * (bin.log_time - log_scale));
       };
       return summary.uncensored_count * (std::log(shape) - shape * log_scale) +
              (shape - 1.0) * summary.uncensored_log_time_sum +
              sum_log_survival_over_bins(summary.all_time_bins, log_survival) -
              sum_log_survival_over_bins(summary.entry_age_bins, log_survival);
     },
     [](double mean, double shape) { return weibull(shape, weibull_scale(mean, shape)); }},
    {"gamma", "shape",
     [](const LifetimeLikelihoodStatistics& summary, double mean, double shape) {
       const double scale = mean / shape;
       const auto log_survival = [&](const LifetimeLikelihoodStatistics::TimeBin& bin) {
         return log_gamma_tail(shape, bin.time_s / scale);
       };
       return (shape - 1.0) * summary.uncensored_log_time_sum -
              summary.uncensored_time_sum_s / scale -
              summary.uncensored_count * (shape * std::log(scale) + std::lgamma(shape)) +
              sum_log_survival_over_bins(summary.censored_time_bins, log_survival) -
              sum_log_survival_over_bins(summary.entry_age_bins, log_survival);
     },
     [](double mean, double shape) { return gamma_distribution(shape, mean / shape); }},
    {"lognormal", "sigma",
     [](const LifetimeLikelihoodStatistics& summary, double mean, double sigma) {
       const double mu = std::log(lognormal_median(mean, sigma));
       const double squared_deviations = summary.uncensored_squared_log_time_sum -
                                         2.0 * mu * summary.uncensored_log_time_sum +
                                         mu * mu * summary.uncensored_count;
       const auto log_survival = [&](const LifetimeLikelihoodStatistics::TimeBin& bin) {
         return log_standard_normal_tail((bin.log_time - mu) / sigma);
       };
       return -0.5 * squared_deviations / (sigma * sigma) - summary.uncensored_log_time_sum -
              summary.uncensored_count * std::log(sigma * std::sqrt(2.0 * std::numbers::pi)) +
              sum_log_survival_over_bins(summary.censored_time_bins, log_survival) -
              sum_log_survival_over_bins(summary.entry_age_bins, log_survival);
     },
     [](double mean, double sigma) { return lognormal(lognormal_median(mean, sigma), sigma); }}};

constexpr double kMinShape = 0.05;
constexpr double kMaxShape = 50.0;
constexpr int kBrentPrecisionBits = 24;

class LikelihoodFitter {
 public:
  LikelihoodFitter(const DistributionFamily& family, const LifetimeLikelihoodStatistics& summary)
      : family_(family), summary_(summary) {
    // Search a wide range around the exponential estimate of the mean, exposure / events.
    min_log_mean_ =
        std::log((summary.total_time_s - summary.entry_age_sum_s) / summary.uncensored_count) - 5.0;
    max_log_mean_ = std::log(summary.total_time_s / summary.uncensored_count) + 12.0;
  }

  DistributionFit estimate(double confidence) const {
    DistributionFit fit;
    fit.family = family_.name;
    const auto [log_mean, log_shape, max_log_likelihood] = maximize_jointly();
    fit.log_likelihood = max_log_likelihood;
    fit.parameter_count = family_.shape_parameter_name == nullptr ? 1.0 : 2.0;
    fit.aic = 2.0 * fit.parameter_count - 2.0 * max_log_likelihood;
    // Interval cut-off: Wilks, "The large-sample distribution of the likelihood ratio", 1938.
    const double z = std::sqrt(2.0) * inverse_erf(confidence);
    const double threshold = max_log_likelihood - 0.5 * z * z;
    const auto mean_profile = [&](double x) { return maximize_over_shape(x).second; };
    fit.mean_s = {std::exp(log_mean),
                  std::exp(find_confidence_limit(mean_profile, log_mean, min_log_mean_, threshold)),
                  exp_or_infinity_at_limit(
                      find_confidence_limit(mean_profile, log_mean, max_log_mean_, threshold),
                      max_log_mean_)};
    if (family_.shape_parameter_name != nullptr) {
      const double min_log_shape = std::log(kMinShape);
      const double max_log_shape = std::log(kMaxShape);
      const auto shape_profile = [&](double x) { return maximize_over_mean(x).second; };
      fit.shape_parameter_name = family_.shape_parameter_name;
      fit.shape = {
          std::exp(log_shape),
          std::exp(find_confidence_limit(shape_profile, log_shape, min_log_shape, threshold)),
          exp_or_infinity_at_limit(
              find_confidence_limit(shape_profile, log_shape, max_log_shape, threshold),
              max_log_shape)};
    }
    fit.distribution = family_.make_distribution(std::exp(log_mean), std::exp(log_shape));
    fit.yaml_expression = format_fit(fit);
    return fit;
  }

 private:
  using ProfileMaximum = std::pair<double, double>;  ///< (log of the parameter, log-likelihood)

  static double inverse_erf(double p) { return boost::math::erf_inv(p); }
  static double exp_or_infinity_at_limit(double log_value, double log_limit) {
    return log_value >= log_limit ? std::numeric_limits<double>::infinity() : std::exp(log_value);
  }

  double log_likelihood_at(double log_mean, double log_shape) const {
    const double sum = family_.log_likelihood(summary_, std::exp(log_mean), std::exp(log_shape));
    return std::isfinite(sum) ? sum : kLogZero;
  }

  static ProfileMaximum maximize(const std::function<double(double)>& objective, double low,
                                 double high) {
    const auto [argmax, value] = boost::math::tools::brent_find_minima(
        [&](double x) { return -objective(x); }, low, high, kBrentPrecisionBits);
    return {argmax, -value};
  }

  ProfileMaximum maximize_over_shape(double log_mean) const {
    if (family_.shape_parameter_name == nullptr) return {0.0, log_likelihood_at(log_mean, 0.0)};
    return maximize([&](double log_shape) { return log_likelihood_at(log_mean, log_shape); },
                    std::log(kMinShape), std::log(kMaxShape));
  }
  ProfileMaximum maximize_over_mean(double log_shape) const {
    return maximize([&](double log_mean) { return log_likelihood_at(log_mean, log_shape); },
                    min_log_mean_, max_log_mean_);
  }

  struct JointMaximum {
    double log_mean, log_shape, log_likelihood;
  };
  JointMaximum maximize_jointly() const {
    if (family_.shape_parameter_name == nullptr) {
      const ProfileMaximum best_mean = maximize_over_mean(0.0);
      return {best_mean.first, 0.0, best_mean.second};
    }
    const ProfileMaximum best_shape =
        maximize([&](double x) { return maximize_over_mean(x).second; }, std::log(kMinShape),
                 std::log(kMaxShape));
    return {maximize_over_mean(best_shape.first).first, best_shape.first, best_shape.second};
  }

  /// Returns the point between `argmax` and `search_limit` where the profile log-likelihood drops
  /// to `threshold`, or `search_limit` if it never does.
  static double find_confidence_limit(const std::function<double(double)>& profile, double argmax,
                                      double search_limit, double threshold) {
    if (profile(search_limit) >= threshold) return search_limit;
    const auto excess = [&](double x) { return profile(x) - threshold; };
    const double low = std::min(argmax, search_limit);
    const double high = std::max(argmax, search_limit);
    std::uintmax_t max_iterations = 40;
    const auto bracket = boost::math::tools::toms748_solve(
        excess, low, high, [](double a, double b) { return b - a < 1e-4; }, max_iterations);
    return search_limit > argmax ? bracket.first : bracket.second;
  }

  const DistributionFamily& family_;
  const LifetimeLikelihoodStatistics& summary_;
  double min_log_mean_ = 0.0;
  double max_log_mean_ = 0.0;
};

}  // namespace

namespace {

void check_lifetimes(const std::vector<Lifetime>& lifetimes) {
  const auto event_count =
      std::count_if(lifetimes.begin(), lifetimes.end(),
                    [](const Lifetime& lifetime) { return lifetime.is_uncensored; });
  if (event_count < 2) {
    throw std::invalid_argument(
        fmt::format("too few completed (uncensored) times to fit a distribution: {} of {}, but at "
                    "least 2 are needed",
                    event_count, lifetimes.size()));
  }
  for (const Lifetime& lifetime : lifetimes) {
    if (!(lifetime.time_s > 0)) throw std::invalid_argument("all times must be greater than 0");
    if (!(lifetime.left_truncation_age_s < lifetime.time_s)) {
      throw std::invalid_argument(
          "each lifetime must be greater than the age at which its observation began");
    }
  }
}

}  // namespace

DistributionFit fit_distribution(const std::string& family_name,
                                 const std::vector<Lifetime>& lifetimes, double confidence) {
  check_lifetimes(lifetimes);
  for (const DistributionFamily& family : kFamilies) {
    if (family.name == family_name)
      return LikelihoodFitter(family, summarize_lifetimes(lifetimes)).estimate(confidence);
  }
  throw std::invalid_argument(fmt::format("unknown distribution '{}'", family_name));
}

std::vector<DistributionFit> fit_distributions(const std::vector<Lifetime>& lifetimes,
                                               double confidence) {
  check_lifetimes(lifetimes);
  std::vector<DistributionFit> fits;
  const LifetimeLikelihoodStatistics summary = summarize_lifetimes(lifetimes);
  for (const DistributionFamily& family : kFamilies)
    fits.push_back(LikelihoodFitter(family, summary).estimate(confidence));
  std::ranges::stable_sort(
      fits, [](const DistributionFit& a, const DistributionFit& b) { return a.aic < b.aic; });
  return fits;
}

const DistributionFit& select_by_aicc(const std::vector<DistributionFit>& fits,
                                      const std::string& preferred_family, double event_count) {
  // AICc: Hurvich and Tsai, "Regression and time series model selection in small samples", 1989.
  const auto aicc = [event_count](const DistributionFit& fit) {
    const double k = fit.parameter_count;
    const double denominator = event_count - k - 1.0;
    return denominator > 0 ? fit.aic + 2.0 * k * (k + 1.0) / denominator
                           : std::numeric_limits<double>::infinity();
  };
  const DistributionFit& best = *std::min_element(
      fits.begin(), fits.end(), [&](const DistributionFit& a, const DistributionFit& b) {
        return std::pair(aicc(a), a.parameter_count) < std::pair(aicc(b), b.parameter_count);
      });
  const auto found = std::find_if(fits.begin(), fits.end(), [&](const DistributionFit& fit) {
    return fit.family == preferred_family && aicc(fit) < aicc(best) + 2.0;
  });
  return found == fits.end() ? best : *found;
}

FitRecommendation recommend_fit(const std::vector<DistributionFit>& fits,
                                const std::string& preferred_family,
                                const std::vector<Lifetime>& lifetimes) {
  FitRecommendation result;
  double exposure_s = 0.0;
  double event_count = 0.0;
  for (const Lifetime& lifetime : lifetimes) {
    exposure_s += lifetime.time_s - lifetime.left_truncation_age_s;
    event_count += lifetime.is_uncensored ? 1.0 : 0.0;
    result.longest_lifetime_s = std::max(result.longest_lifetime_s, lifetime.time_s);
  }
  result.time_at_risk_per_failure_s = exposure_s / event_count;
  const auto is_extrapolated = [&](const DistributionFit& fit) {
    return fit.mean_s.value > result.longest_lifetime_s &&
           fit.mean_s.value > 3.0 * result.time_at_risk_per_failure_s;
  };
  result.fit = &select_by_aicc(fits, preferred_family, event_count);
  if (!is_extrapolated(*result.fit)) return result;
  result.rejected_extrapolating_fit = result.fit;
  // The exponential fit is never extrapolated: its mean is the time at risk per failure.
  result.fit = &*std::find_if_not(fits.begin(), fits.end(), is_extrapolated);
  return result;
}

std::vector<std::pair<double, double>> kaplan_meier(std::vector<Lifetime> lifetimes) {
  // At equal times, failures sort first: a lifetime censored at time t is still at risk at t.
  std::sort(lifetimes.begin(), lifetimes.end(), [](const Lifetime& a, const Lifetime& b) {
    return a.time_s != b.time_s ? a.time_s < b.time_s : a.is_uncensored > b.is_uncensored;
  });
  std::vector<std::pair<double, double>> curve;
  std::vector<double> entries_s;
  for (const Lifetime& lifetime : lifetimes) entries_s.push_back(lifetime.left_truncation_age_s);
  std::ranges::sort(entries_s);
  std::size_t entered = 0;
  double survival = 1.0;
  for (std::size_t i = 0; i < lifetimes.size(); ++i) {
    if (!lifetimes[i].is_uncensored) continue;
    while (entered < lifetimes.size() && entries_s[entered] < lifetimes[i].time_s) ++entered;
    survival *= 1.0 - 1.0 / static_cast<double>(entered - i);
    if (!curve.empty() && curve.back().first == lifetimes[i].time_s) {
      curve.back().second = survival;
    } else {
      curve.emplace_back(lifetimes[i].time_s, survival);
    }
  }
  return curve;
}

}  // namespace nines
