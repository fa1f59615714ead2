#include "engine/statistics/quantile_sketch.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/random/arithmetic.hpp"

namespace nines {
namespace {

/// log(1.002). A bin's geometric midpoint is within sqrt(1.002) - 1 < 0.1 % of any value in it.
constexpr double kLogGrowth = 0.001998002662673057;
constexpr std::size_t kMaxListedSketchEntries = 256;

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
    add({bin_number, bin.sole_value, bin.count});
    count_ += bin.count;
  }
}

QuantileSketch::Bins QuantileSketch::bins() const {
  std::vector<Entry> sorted;
  for (const Entry& entry : entries_) {
    if (entry.count > 0) sorted.push_back(entry);
  }
  std::ranges::sort(sorted, {}, &Entry::bin);
  Bins result;
  for (std::size_t i = 0; i < sorted.size();) {
    Entry total = sorted[i++];
    while (i < sorted.size() && sorted[i].bin == total.bin) total.absorb(sorted[i++]);
    result.emplace_back(total.bin, Bin{total.count, total.sole_value});
  }
  return result;
}

std::int32_t QuantileSketch::bin_index(double value) {
  // The system's logarithm is faster than the reproducible one, and differs only in the last bits.
  // These can matter only next to the bound of a bin.
  constexpr double kMargin = 1e-6;
  constexpr double kOffset = 0x1p20;  // makes the position positive, so that the cast rounds down
  const double position = std::log(value) * (1.0 / kLogGrowth) + kOffset;
  if (std::isfinite(position)) {
    const auto bin = static_cast<std::int32_t>(position - kMargin);
    if (bin == static_cast<std::int32_t>(position + kMargin))
      return bin - static_cast<std::int32_t>(kOffset);
  }
  return static_cast<std::int32_t>(std::floor(arithmetic::log(value) / kLogGrowth));
}

double QuantileSketch::bin_value(const Bins::value_type& bin) {
  if (bin.second.sole_value > 0) return static_cast<double>(bin.second.sole_value);
  return arithmetic::exp((static_cast<double>(bin.first) + 0.5) * kLogGrowth);
}

void QuantileSketch::Entry::absorb(const Entry& other) {
  if (sole_value != other.sole_value) sole_value = 0.0F;
  count += other.count;
}

inline std::size_t QuantileSketch::first_slot_of(const Entry& entry) const {
  constexpr std::uint32_t kGoldenRatio = 0x9E3779B9U;  // Fibonacci hashing spreads adjacent bins
  const std::uint32_t hash = static_cast<std::uint32_t>(entry.bin) * kGoldenRatio;
  return (std::uint64_t{hash} * entries_.size()) >> 32U;
}

inline void QuantileSketch::add_to_table(const Entry& entry) {
  std::size_t slot = first_slot_of(entry);
  while (entries_[slot].count != 0 && entries_[slot].bin != entry.bin)
    slot = (slot + 1) & (entries_.size() - 1);
  if (entries_[slot].count != 0) return entries_[slot].absorb(entry);
  entries_[slot] = entry;
  if (2 * ++used_slot_count_ > entries_.size()) rebuild_table(2 * entries_.size());
}

void QuantileSketch::rebuild_table(std::size_t slot_count) {
  is_table_ = true;
  used_slot_count_ = 0;
  for (const Entry& entry : std::exchange(entries_, std::vector<Entry>(slot_count))) {
    if (entry.count > 0) add_to_table(entry);
  }
}

inline void QuantileSketch::add(const Entry& entry) {
  if (entry.count == 0) return;
  if (is_table_) return add_to_table(entry);
  if (entries_.empty()) {
    entries_.reserve(8);
  } else if (entries_.back().bin == entry.bin) {
    return entries_.back().absorb(entry);
  }
  entries_.push_back(entry);
  if (entries_.size() == kMaxListedSketchEntries) rebuild_table(2 * kMaxListedSketchEntries);
}

void QuantileSketch::add(double value, std::uint64_t repeats) {
  CHECK(value >= 0 && std::isfinite(value), "a sketch of {}", value);
  count_ += repeats;
  max_value_ = std::max(max_value_, value);
  if (value > 0) {
    add({bin_index(value), round_to_22_bits(value), repeats});
  } else {
    zero_count_ += repeats;
  }
}

void QuantileSketch::merge(const QuantileSketch& other) {
  if (other.count_ == 0) return;
  // A table lists its bins in order of hash. In a smaller table they would all crowd at the start.
  if (other.is_table_ && (!is_table_ || entries_.size() < other.entries_.size()))
    rebuild_table(other.entries_.size());
  if (is_table_ && !other.is_table_) {
    for (const Entry& entry : other.entries_) __builtin_prefetch(&entries_[first_slot_of(entry)]);
  }
  for (const Entry& entry : other.entries_) add(entry);
  zero_count_ += other.zero_count_;
  count_ += other.count_;
  max_value_ = std::max(max_value_, other.max_value_);
}

void QuantileSketch::clear() {
  entries_.clear();
  is_table_ = false;
  zero_count_ = count_ = 0;
  max_value_ = 0.0;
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
  for (const Entry& entry : entries_) {
    if (entry.bin <= last) cumulative += entry.count;
  }
  return cumulative;
}

}  // namespace nines
