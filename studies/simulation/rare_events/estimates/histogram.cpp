#include "studies/simulation/rare_events/estimates/histogram.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <vector>

namespace nines {
namespace {

// A histogram key encodes the bin, whether the value is censored, and the jackknife group.
constexpr std::uint32_t kJackknifeGroupCount = 16;
constexpr std::uint32_t kKeysPerBin = 2 * kJackknifeGroupCount;
constexpr double kBinsPerDoubling = 8.0;
constexpr double kFirstBinStart_s = 1e-9;

double start_of_bin_s(std::uint32_t bin) {
  return kFirstBinStart_s * std::exp2(bin / kBinsPerDoubling);
}

struct CdfStep {
  double from_s;
  double to_s;
  double cumulative_probability;  ///< P(value <= `to_s`)
};

/// Returns the Kaplan–Meier CDF without `excluded_group`, with one step per bin. Each step is
/// spread evenly around the bin's mean, as far as the bin allows.
std::vector<CdfStep> cdf_without_block_group(const WeightedHistogram& histogram,
                                             std::uint32_t excluded_group) {
  double at_risk = 0.0;
  for (const auto& [key, sums] : histogram)
    at_risk += key % kJackknifeGroupCount == excluded_group ? 0.0 : sums.x;
  std::vector<CdfStep> steps;
  double survival = 1.0;
  for (auto it = histogram.begin(); it != histogram.end();) {
    const std::uint32_t bin = it->first / kKeysPerBin;
    BivariateRunSums complete;
    BivariateRunSums censored;
    for (; it != histogram.end() && it->first / kKeysPerBin == bin; ++it) {
      if (it->first % kJackknifeGroupCount == excluded_group) continue;
      (it->first % kKeysPerBin < kJackknifeGroupCount ? complete : censored).merge(it->second);
    }
    if (complete.x > 0)
      survival *= 1.0 - complete.x / std::max(complete.x, at_risk - 0.5 * censored.x);
    at_risk -= complete.x + censored.x;
    const double mean_s = complete.x > 0 ? complete.y / complete.x : start_of_bin_s(bin);
    // Identical durations, such as those of a fixed failover time, get a step of zero width.
    const double variance_s2 =
        complete.xx > 0 ? complete.yy / complete.xx - std::pow(complete.xy / complete.xx, 2) : 0.0;
    const double half_width_s =
        variance_s2 < 1e-12 * mean_s * mean_s
            ? 0.0
            : std::min(mean_s - start_of_bin_s(bin), start_of_bin_s(bin + 1) - mean_s);
    steps.push_back({mean_s - half_width_s, mean_s + half_width_s, 1.0 - survival});
  }
  return steps;
}

std::size_t cdf_step_index_at(const std::vector<CdfStep>& steps, double probability) {
  const auto is_before = [&](const CdfStep& step) {
    return step.cumulative_probability < probability;
  };
  return static_cast<std::size_t>(std::partition_point(steps.begin(), steps.end(), is_before) -
                                  steps.begin());
}

/// Returns the quantile, or infinity if censoring at the horizon hides it.
double quantile_s(const std::vector<CdfStep>& steps, double probability) {
  if (probability <= 0) return 0.0;
  const std::size_t i = cdf_step_index_at(steps, probability);
  if (i == steps.size()) return kNever;
  const double before = i == 0 ? 0.0 : steps[i - 1].cumulative_probability;
  return std::lerp(steps[i].from_s, steps[i].to_s,
                   (probability - before) / (steps[i].cumulative_probability - before));
}

}  // namespace

void add_to_histogram(WeightedHistogram& histogram, std::uint32_t block,
                      const WeightedValue& sample) {
  const auto bin = static_cast<std::uint32_t>(
      kBinsPerDoubling * std::log2(std::max(1.0, sample.value / kFirstBinStart_s)));
  histogram[bin * kKeysPerBin + (sample.is_censored ? kJackknifeGroupCount : 0) +
            block % kJackknifeGroupCount]
      .add(sample.weight, sample.weight * sample.value);
}

std::optional<Quantiles> weighted_quantiles(const WeightedHistogram& histogram, double confidence) {
  std::set<std::uint32_t> groups;
  for (const auto& [key, sums] : histogram) groups.insert(key % kJackknifeGroupCount);
  if (groups.size() < 2) return std::nullopt;
  const std::vector<CdfStep> full_cdf = cdf_without_block_group(histogram, kJackknifeGroupCount);
  std::vector<std::vector<CdfStep>> jackknife_cdfs;
  for (const std::uint32_t group : groups)
    jackknife_cdfs.push_back(cdf_without_block_group(histogram, group));
  const auto count = static_cast<double>(groups.size());
  const auto quantile = [&](double probability) {
    const std::size_t last =
        std::min(cdf_step_index_at(full_cdf, probability), full_cdf.size() - 1);
    double variance = 0.0;  // the larger of the variances at the two ends of the step
    for (std::size_t i = last == 0 ? 0 : last - 1; i <= last; ++i) {
      double squares = 0.0;
      for (const auto& steps : jackknife_cdfs) {
        squares +=
            std::pow(steps[i].cumulative_probability - full_cdf[i].cumulative_probability, 2);
      }
      variance = std::max(variance, squares * (count - 1.0) / count);
    }
    const double half_width = t_critical_value(confidence, count - 1.0) * std::sqrt(variance);
    return Estimate{quantile_s(full_cdf, probability),
                    std::min(quantile_s(full_cdf, probability - half_width), full_cdf.back().to_s),
                    quantile_s(full_cdf, probability + half_width)};
  };
  return Quantiles{quantile(0.50), quantile(0.95), quantile(0.99)};
}

TypicalAndBad typical_and_bad(const WeightedHistogram& histogram) {
  const std::vector<CdfStep> cdf = cdf_without_block_group(histogram, kJackknifeGroupCount);
  const auto quantile = [&](double probability) {
    const double value = quantile_s(cdf, probability);
    return value < start_of_bin_s(1) ? 0.0 : value;
  };
  return {quantile(0.5), quantile(1.0 - kToleratedMissShare)};
}

HistogramTail tail_above(const WeightedHistogram& histogram, double threshold) {
  HistogramTail tail;
  for (const auto& [key, sums] : histogram) {
    if (sums.y > threshold * sums.x) tail = {tail.weight + sums.x, tail.weighted_sum + sums.y};
  }
  return tail;
}

double top_percent_of_sum_threshold(const WeightedHistogram& histogram) {
  double remaining = 0.01 * tail_above(histogram, 0.0).weighted_sum;
  for (auto it = histogram.rbegin(); it != histogram.rend(); ++it) {
    remaining -= it->second.y;
    if (remaining < 0) return it->second.y / it->second.x;
  }
  return 0.0;
}

}  // namespace nines
