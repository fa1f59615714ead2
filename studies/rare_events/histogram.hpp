// Weighted histograms of outage durations and of losses, and their quantiles.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "studies/estimate/estimates.hpp"
#include "studies/rare_events/attribution/account.hpp"

namespace nines {

/// Bins that grow by 9 %, kept apart by group of blocks. x: weight; y: weight times value.
using WeightedHistogram = std::map<std::uint32_t, PairSums>;

void add_value(WeightedHistogram& histogram, std::uint32_t block, const WeightedValue& one);

/// Kaplan–Meier with weights. The interval is Woodruff's (JASA 47, 1952), with the error of a
/// jackknife over the groups of blocks. Returns nullopt if fewer than two groups have a value.
std::optional<Quantiles> weighted_quantiles(const WeightedHistogram& histogram, double confidence);

/// The values above a threshold.
struct HistogramTail {
  double weight = 0.0;
  double sum = 0.0;  ///< of weight times value
};
HistogramTail tail_above(const WeightedHistogram& histogram, double threshold);

/// Returns the value above which 1 % of the weighted sum lies. The largest value itself says
/// little, because importance sampling reaches values of any probability.
double largest_that_matters(const WeightedHistogram& histogram);

}  // namespace nines
