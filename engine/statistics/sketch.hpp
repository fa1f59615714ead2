// A histogram of non-negative values with a bounded relative error, the same for any order of
// adding and merging.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

namespace nines {

/// Counts in bins whose bounds grow by 0.2 %: every value is known to within 0.1 %. Zero has a bin
/// of its own. The largest value is exact, and so is a value that shares its bin with no other,
/// however often it occurs: a constant is shown as it is. Counts are whole numbers, so merging
/// commutes. (Masson, Rim, Lee: "DDSketch", VLDB 2019, with a fixed accuracy.)
class Sketch {
 public:
  struct Bin {
    std::uint64_t count = 0;
    /// The one value that is in it, to 22 binary digits, so that rounding of times does not make
    /// two of one; 0: there are several.
    float only = 0.0F;
    bool operator==(const Bin&) const = default;
  };
  using Bins = std::vector<std::pair<std::int32_t, Bin>>;  ///< with their numbers

  Sketch() = default;
  /// From what another one says of itself.
  Sketch(const Bins& bins, std::uint64_t zeros, double largest);
  void add(double value, std::uint64_t times = 1);
  void merge(const Sketch& other);

  std::uint64_t count() const { return count_; }
  double largest() const { return largest_; }
  /// The value of that rank, 1 … count(), in ascending order.
  double at_rank(std::uint64_t rank) const;
  /// The smallest value that at least the share p of all does not exceed; 0 if empty.
  double quantile(double p) const;
  /// How many values are at most `value`, to the resolution of a bin.
  std::uint64_t count_up_to(double value) const;

  std::uint64_t zeros() const { return zeros_; }
  /// Sorted by number at each call; see `value_of`.
  Bins bins() const;
  static std::int32_t bin(double value);
  /// What stands for all values of a bin: the only one, or its middle.
  static double value_of(const Bins::value_type& bin);

 private:
  void add(std::int32_t bin, const Bin& more);
  std::uint32_t& slot_of(std::int32_t bin);

  Bins bins_;  ///< in the order in which they were met
  /// A hash table of the places in `bins_`, counted from 1, with linear probing. Every outage comes
  /// here, and a map with a node for each bin takes up to half the time of a run.
  std::vector<std::uint32_t> slots_;
  std::uint64_t zeros_ = 0;
  std::uint64_t count_ = 0;
  double largest_ = 0.0;
};

}  // namespace nines
