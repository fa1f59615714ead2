// QuantileSketch: a mergeable histogram of non-negative values with a bounded relative error.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace nines {

/// A DDSketch (Masson, Rim and Lee, VLDB 2019) whose bin bounds grow by 0.2 %, so values are known
/// to within 0.1 %. Zero, the maximum and any bin with a single distinct value are kept exactly, so
/// a constant is reported unchanged. Counts are integers, so the order of merging is irrelevant.
class QuantileSketch {
 public:
  struct Bin {
    std::uint64_t count = 0;
    /// The bin's only distinct value, or 0 if it has several. Rounded to 22 bits, so that rounding
    /// errors in times do not make one value look like two.
    float sole_value = 0.0F;
    bool operator==(const Bin&) const = default;
  };
  using Bins = std::vector<std::pair<std::int32_t, Bin>>;  ///< (bin index, bin) pairs

  QuantileSketch() = default;
  /// Restores a sketch from its `bins()`, `zero_count()` and `max_value()`.
  QuantileSketch(const Bins& bins, std::uint64_t zero_count, double maximum);
  void add(double value, std::uint64_t repeats = 1);
  void merge(const QuantileSketch& other);
  /// Removes all values, but keeps the memory.
  void clear();

  std::uint64_t count() const { return count_; }
  double max_value() const { return max_value_; }
  /// Returns the `rank`-th smallest value, for `rank` from 1 to `count()`.
  double value_at_rank(std::uint64_t rank) const;
  /// Returns the smallest value v such that a share of at least `p` is <= v; 0 if empty.
  double quantile(double p) const;
  /// Returns the number of values <= `value`, to the resolution of a bin.
  std::uint64_t count_at_most(double value) const;

  std::uint64_t zero_count() const { return zero_count_; }
  /// Returns the non-empty bins, sorted by index. Sorts on every call.
  Bins bins() const;
  static std::int32_t bin_index(double value);
  /// Returns the value that represents a bin: its sole value, or else its geometric midpoint.
  static double bin_value(const Bins::value_type& bin);

 private:
  struct Entry {
    std::int32_t bin = 0;
    float sole_value = 0.0F;
    std::uint64_t count = 0;  ///< 0: a free slot of the hash table
    void absorb(const Entry& other);
  };
  void add(const Entry& entry);
  std::size_t first_slot_of(const Entry& entry) const;
  void add_to_table(const Entry& entry);
  void rebuild_table(std::size_t slot_count);

  /// At first a list, in which a bin may occur several times: most sketches get only the few values
  /// of one block of runs. A long list turns into a hash table by bin, with linear probing.
  std::vector<Entry> entries_;
  std::size_t used_slot_count_ = 0;
  bool is_table_ = false;
  std::uint64_t zero_count_ = 0;
  std::uint64_t count_ = 0;
  double max_value_ = 0.0;
};

}  // namespace nines
