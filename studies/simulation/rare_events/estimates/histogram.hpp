// Weighted histograms of outage durations and of losses, and their quantiles.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/rare_events/attribution/ledger.hpp"

namespace nines {

/// Logarithmic bins, each 9 % wider than the last, kept separately for each group of blocks. In
/// each `BivariateRunSums`, x is the weight and y is weight * value.
using WeightedHistogram = std::map<std::uint32_t, BivariateRunSums>;

void add_to_histogram(WeightedHistogram& histogram, std::uint32_t block,
                      const WeightedValue& sample);

/// Returns weighted Kaplan–Meier quantiles. Their intervals are Woodruff's (JASA 47, 1952), with a
/// jackknife error over the groups of blocks. Returns nullopt if fewer than two groups have a
/// value.
std::optional<Quantiles> weighted_quantiles(const WeightedHistogram& histogram, double confidence);

TypicalAndBad typical_and_bad(const WeightedHistogram& histogram);

/// Totals of the histogram's values above a threshold.
struct HistogramTail {
  double weight = 0.0;
  double weighted_sum = 0.0;
};
HistogramTail tail_above(const WeightedHistogram& histogram, double threshold);

/// Returns the value above which 1 % of the weighted sum lies. The largest value itself says
/// little, because importance sampling reaches values of any probability.
double top_percent_of_sum_threshold(const WeightedHistogram& histogram);

}  // namespace nines
