// Weighted lengths: quantiles of the outages that copies have seen, each with its weight.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "studies/copies/owned/account.hpp"
#include "studies/estimates.hpp"

namespace nines {

/// A histogram whose bins grow by 9 %, by group of blocks. x: weight; y: weight times length, s.
using WeightedLengths = std::map<std::uint32_t, PairSums>;

void add_length(WeightedLengths& lengths, std::uint32_t block, const SeenOutages::Length& outage);

/// Kaplan–Meier with weights. The interval is Woodruff's (JASA 47, 1952), with the error of a
/// jackknife over the groups of blocks. None: fewer than two groups have an outage.
std::optional<Quantiles> weighted_quantiles(const WeightedLengths& lengths, double confidence);

}  // namespace nines
