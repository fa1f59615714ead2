#include "engine/statistics/sketch.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>

#include "engine/base/check.hpp"
#include "engine/random/arithmetic.hpp"

namespace nines {
namespace {

/// log 1.002. The middle of a bin, in the geometric sense, is within sqrt(1.002) - 1 < 0.1 %.
constexpr double kLogGrowth = 0.001998002662673057;

/// To 22 binary digits; 0 where a float has no room for them.
float rounded(double value) {
  constexpr int kDigits = 22;
  if (!(value > std::numeric_limits<float>::min()) || value > std::numeric_limits<float>::max()) {
    return 0.0F;
  }
  constexpr std::uint64_t kLast = std::uint64_t{1}
                                  << (std::numeric_limits<double>::digits - kDigits);
  const auto bits = std::bit_cast<std::uint64_t>(value);
  const std::uint64_t half = kLast / 2 - ((bits & kLast) == 0 ? 1 : 0);  // ties go to the even one
  return static_cast<float>(std::bit_cast<double>((bits + half) & ~(kLast - 1)));
}

}  // namespace

Sketch::Sketch(const Bins& bins, std::uint64_t zeros, double largest)
    : zeros_(zeros), count_(zeros), largest_(largest) {
  for (const auto& [number, bin] : bins) {
    add(number, bin);
    count_ += bin.count;
  }
}

Sketch::Bins Sketch::bins() const {
  Bins sorted = bins_;
  std::sort(sorted.begin(), sorted.end(),
            [](const auto& a, const auto& b) { return a.first < b.first; });
  return sorted;
}

std::int32_t Sketch::bin(double value) {
  return static_cast<std::int32_t>(std::floor(arithmetic::log(value) / kLogGrowth));
}

double Sketch::value_of(const Bins::value_type& bin) {
  if (bin.second.only > 0) return static_cast<double>(bin.second.only);
  return arithmetic::exp((static_cast<double>(bin.first) + 0.5) * kLogGrowth);
}

std::uint32_t& Sketch::slot_of(std::int32_t bin) {
  constexpr std::uint32_t kGolden = 0x9E3779B9U;  // Fibonacci hashing spreads neighbours evenly
  const std::uint32_t hash = static_cast<std::uint32_t>(bin) * kGolden;
  std::size_t at = (std::uint64_t{hash} * slots_.size()) >> 32U;
  while (slots_[at] != 0 && bins_[slots_[at] - 1].first != bin) at = (at + 1) & (slots_.size() - 1);
  return slots_[at];
}

void Sketch::add(std::int32_t bin, const Bin& more) {
  if (2 * bins_.size() >= slots_.size()) {
    slots_.assign(std::max<std::size_t>(16, 4 * slots_.size()), 0);
    for (std::uint32_t i = 0; i < bins_.size(); ++i) slot_of(bins_[i].first) = i + 1;
  }
  std::uint32_t& slot = slot_of(bin);
  if (slot == 0) {
    bins_.emplace_back(bin, Bin{});
    slot = static_cast<std::uint32_t>(bins_.size());
  }
  Bin& here = bins_[slot - 1].second;
  here.only = here.count == 0 || here.only == more.only ? more.only : 0.0F;
  here.count += more.count;
}

void Sketch::add(double value, std::uint64_t times) {
  CHECK(value >= 0 && std::isfinite(value), "a sketch of {}", value);
  count_ += times;
  largest_ = std::max(largest_, value);
  if (value > 0) {
    add(bin(value), {times, rounded(value)});
  } else {
    zeros_ += times;
  }
}

void Sketch::merge(const Sketch& other) {
  for (const auto& [number, bin] : other.bins_) add(number, bin);
  zeros_ += other.zeros_;
  count_ += other.count_;
  largest_ = std::max(largest_, other.largest_);
}

double Sketch::at_rank(std::uint64_t rank) const {
  CHECK(rank >= 1 && rank <= count_, "rank {} of {}", rank, count_);
  if (rank == count_) return largest_;
  std::uint64_t below = zeros_;
  if (rank <= below) return 0.0;
  for (const Bins::value_type& bin : bins()) {
    below += bin.second.count;
    if (rank <= below) return std::min(value_of(bin), largest_);
  }
  return largest_;
}

double Sketch::quantile(double p) const {
  if (count_ == 0) return 0.0;
  const double rank = std::ceil(p * static_cast<double>(count_));
  return at_rank(
      std::clamp<std::uint64_t>(static_cast<std::uint64_t>(std::max(rank, 1.0)), 1, count_));
}

std::uint64_t Sketch::count_up_to(double value) const {
  if (value < 0) return 0;
  if (value >= largest_) return count_;
  std::uint64_t below = zeros_;
  if (value == 0) return below;
  const std::int32_t last = bin(value);
  for (const auto& [number, bin] : bins_) {
    if (number <= last) below += bin.count;
  }
  return below;
}

}  // namespace nines
