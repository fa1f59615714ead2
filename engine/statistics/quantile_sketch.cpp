#include "engine/statistics/quantile_sketch.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>

#include "engine/base/check.hpp"
#include "engine/random/arithmetic.hpp"

namespace nines {
namespace {

/// log(1.002). A bin's geometric midpoint is within sqrt(1.002) - 1 < 0.1 % of any value in it.
constexpr double kLogGrowth = 0.001998002662673057;

/// Rounds to 22 significant bits. Returns 0 if `value` is outside the normal range of a float.
float round_to_22_bits(double value) {
  constexpr int kDigits = 22;
  if (!(value > std::numeric_limits<float>::min()) || value > std::numeric_limits<float>::max()) {
    return 0.0F;
  }
  constexpr std::uint64_t kLastBit = std::uint64_t{1}
                                     << (std::numeric_limits<double>::digits - kDigits);
  const auto bits = std::bit_cast<std::uint64_t>(value);
  const std::uint64_t half = kLastBit / 2 - ((bits & kLastBit) == 0 ? 1 : 0);  // ties round to even
  return static_cast<float>(std::bit_cast<double>((bits + half) & ~(kLastBit - 1)));
}

}  // namespace

QuantileSketch::QuantileSketch(const Bins& bins, std::uint64_t zero_count, double maximum)
    : zero_count_(zero_count), count_(zero_count), max_value_(maximum) {
  for (const auto& [bin_number, bin] : bins) {
    add(bin_number, bin);
    count_ += bin.count;
  }
}

QuantileSketch::Bins QuantileSketch::bins() const {
  Bins sorted = bins_;
  std::sort(sorted.begin(), sorted.end(),
            [](const auto& a, const auto& b) { return a.first < b.first; });
  return sorted;
}

std::int32_t QuantileSketch::bin_index(double value) {
  return static_cast<std::int32_t>(std::floor(arithmetic::log(value) / kLogGrowth));
}

double QuantileSketch::bin_value(const Bins::value_type& bin) {
  if (bin.second.sole_value > 0) return static_cast<double>(bin.second.sole_value);
  return arithmetic::exp((static_cast<double>(bin.first) + 0.5) * kLogGrowth);
}

std::uint32_t& QuantileSketch::find_table_entry(std::int32_t bin) {
  constexpr std::uint32_t kGoldenRatio = 0x9E3779B9U;  // Fibonacci hashing spreads adjacent bins
  const std::uint32_t hash = static_cast<std::uint32_t>(bin) * kGoldenRatio;
  std::size_t position = (std::uint64_t{hash} * hash_table_.size()) >> 32U;
  while (hash_table_[position] != 0 && bins_[hash_table_[position] - 1].first != bin)
    position = (position + 1) & (hash_table_.size() - 1);
  return hash_table_[position];
}

void QuantileSketch::add(std::int32_t bin, const Bin& addition) {
  if (2 * bins_.size() >= hash_table_.size()) {
    hash_table_.assign(std::max<std::size_t>(16, 4 * hash_table_.size()), 0);
    for (std::uint32_t i = 0; i < bins_.size(); ++i) find_table_entry(bins_[i].first) = i + 1;
  }
  std::uint32_t& table_entry = find_table_entry(bin);
  if (table_entry == 0) {
    bins_.emplace_back(bin, Bin{});
    table_entry = static_cast<std::uint32_t>(bins_.size());
  }
  Bin& target = bins_[table_entry - 1].second;
  target.sole_value =
      target.count == 0 || target.sole_value == addition.sole_value ? addition.sole_value : 0.0F;
  target.count += addition.count;
}

void QuantileSketch::add(double value, std::uint64_t repeats) {
  CHECK(value >= 0 && std::isfinite(value), "a sketch of {}", value);
  count_ += repeats;
  max_value_ = std::max(max_value_, value);
  if (value > 0) {
    add(bin_index(value), {repeats, round_to_22_bits(value)});
  } else {
    zero_count_ += repeats;
  }
}

void QuantileSketch::merge(const QuantileSketch& other) {
  for (const auto& [bin_number, bin] : other.bins_) add(bin_number, bin);
  zero_count_ += other.zero_count_;
  count_ += other.count_;
  max_value_ = std::max(max_value_, other.max_value_);
}

double QuantileSketch::value_at_rank(std::uint64_t rank) const {
  CHECK(rank >= 1 && rank <= count_, "rank {} of {}", rank, count_);
  if (rank == count_) return max_value_;
  std::uint64_t cumulative = zero_count_;
  if (rank <= cumulative) return 0.0;
  for (const Bins::value_type& bin : bins()) {
    cumulative += bin.second.count;
    if (rank <= cumulative) return std::min(bin_value(bin), max_value_);
  }
  return max_value_;
}

double QuantileSketch::quantile(double p) const {
  if (count_ == 0) return 0.0;
  const double rank = std::ceil(p * static_cast<double>(count_));
  return value_at_rank(
      std::clamp<std::uint64_t>(static_cast<std::uint64_t>(std::max(rank, 1.0)), 1, count_));
}

std::uint64_t QuantileSketch::count_at_most(double value) const {
  if (value < 0) return 0;
  if (value >= max_value_) return count_;
  std::uint64_t cumulative = zero_count_;
  if (value == 0) return cumulative;
  const std::int32_t last = bin_index(value);
  for (const auto& [bin_number, bin] : bins_) {
    if (bin_number <= last) cumulative += bin.count;
  }
  return cumulative;
}

}  // namespace nines
