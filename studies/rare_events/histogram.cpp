#include "studies/rare_events/histogram.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <vector>

namespace nines {
namespace {

// A key is made of the bin, whether the outage was cut off, and the group.
constexpr std::uint32_t kBlockGroups = 16;
constexpr std::uint32_t kKeysOfBin = 2 * kBlockGroups;
constexpr double kBinsToDouble = 8.0;
constexpr double kFirstBin_s = 1e-9;

double start_of_bin_s(std::uint32_t bin) { return kFirstBin_s * std::exp2(bin / kBinsToDouble); }

struct LengthStep {
  double from_s;
  double to_s;
  double below;  ///< share of the outages that have ended by `to_s`
};

/// A step for each bin. Its weight is spread evenly around its mean, as far as the bin allows.
std::vector<LengthStep> steps_without(const WeightedHistogram& histogram, std::uint32_t group) {
  double at_risk = 0.0;
  for (const auto& [key, sums] : histogram) at_risk += key % kBlockGroups == group ? 0.0 : sums.x;
  std::vector<LengthStep> steps;
  double longer = 1.0;
  for (auto at = histogram.begin(); at != histogram.end();) {
    const std::uint32_t bin = at->first / kKeysOfBin;
    PairSums whole;
    PairSums cut;
    for (; at != histogram.end() && at->first / kKeysOfBin == bin; ++at) {
      if (at->first % kBlockGroups == group) continue;
      (at->first % kKeysOfBin < kBlockGroups ? whole : cut).merge(at->second);
    }
    if (whole.x > 0) longer *= 1.0 - whole.x / std::max(whole.x, at_risk - 0.5 * cut.x);
    at_risk -= whole.x + cut.x;
    const double mean_s = whole.x > 0 ? whole.y / whole.x : start_of_bin_s(bin);
    // Equal lengths, as of a fixed takeover, have no spread.
    const double spread_s2 =
        whole.xx > 0 ? whole.yy / whole.xx - std::pow(whole.xy / whole.xx, 2) : 0.0;
    const double reach_s =
        spread_s2 < 1e-12 * mean_s * mean_s
            ? 0.0
            : std::min(mean_s - start_of_bin_s(bin), start_of_bin_s(bin + 1) - mean_s);
    steps.push_back({mean_s - reach_s, mean_s + reach_s, 1.0 - longer});
  }
  return steps;
}

std::size_t step_at(const std::vector<LengthStep>& steps, double share) {
  const auto is_before = [&](const LengthStep& step) { return step.below < share; };
  return static_cast<std::size_t>(std::partition_point(steps.begin(), steps.end(), is_before) -
                                  steps.begin());
}

/// Infinite where the horizon hides it.
double length_at_s(const std::vector<LengthStep>& steps, double share) {
  if (share <= 0) return 0.0;
  const std::size_t i = step_at(steps, share);
  if (i == steps.size()) return kNever;
  const double before = i == 0 ? 0.0 : steps[i - 1].below;
  return std::lerp(steps[i].from_s, steps[i].to_s, (share - before) / (steps[i].below - before));
}

}  // namespace

void add_value(WeightedHistogram& histogram, std::uint32_t block, const WeightedValue& one) {
  const auto bin =
      static_cast<std::uint32_t>(kBinsToDouble * std::log2(std::max(1.0, one.value / kFirstBin_s)));
  histogram[bin * kKeysOfBin + (one.cut_off ? kBlockGroups : 0) + block % kBlockGroups].add(
      one.weight, one.weight * one.value);
}

std::optional<Quantiles> weighted_quantiles(const WeightedHistogram& histogram, double confidence) {
  std::set<std::uint32_t> groups;
  for (const auto& [key, sums] : histogram) groups.insert(key % kBlockGroups);
  if (groups.size() < 2) return std::nullopt;
  const std::vector<LengthStep> all = steps_without(histogram, kBlockGroups);
  std::vector<std::vector<LengthStep>> without;
  for (const std::uint32_t group : groups) without.push_back(steps_without(histogram, group));
  const auto count = static_cast<double>(groups.size());
  const auto quantile = [&](double share) {
    const std::size_t last = std::min(step_at(all, share), all.size() - 1);
    double variance = 0.0;  // the larger of those at both ends of the step
    for (std::size_t i = last == 0 ? 0 : last - 1; i <= last; ++i) {
      double squares = 0.0;
      for (const auto& steps : without) squares += std::pow(steps[i].below - all[i].below, 2);
      variance = std::max(variance, squares * (count - 1.0) / count);
    }
    const double half = t_quantile_upper(confidence, count - 1.0) * std::sqrt(variance);
    return Estimate{length_at_s(all, share),
                    std::min(length_at_s(all, share - half), all.back().to_s),
                    length_at_s(all, share + half)};
  };
  return Quantiles{quantile(0.50), quantile(0.95), quantile(0.99)};
}

HistogramTail tail_above(const WeightedHistogram& histogram, double threshold) {
  HistogramTail tail;
  for (const auto& [key, sums] : histogram) {
    if (sums.y > threshold * sums.x) tail = {tail.weight + sums.x, tail.sum + sums.y};
  }
  return tail;
}

double largest_that_matters(const WeightedHistogram& histogram) {
  double left = 0.01 * tail_above(histogram, 0.0).sum;
  for (auto at = histogram.rbegin(); at != histogram.rend(); ++at) {
    left -= at->second.y;
    if (left < 0) return at->second.y / at->second.x;
  }
  return 0.0;
}

}  // namespace nines
