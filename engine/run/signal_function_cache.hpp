// SignalFunctionCache: memoises a `SignalFunction` by its inputs. It affects speed, never results.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "engine/contract/model.hpp"

namespace nines {

/// A two-way set-associative cache that grows while misses keep coming. Entries store all input
/// bits, so a hit is exact. A function with an `IncrementalEvaluator` is evaluated by that instead.
class SignalFunctionCache {
 public:
  /// The boolean outputs, one bit each in order, and the numeric outputs.
  struct Result {
    const std::uint64_t* output_bits;
    const double* numeric_outputs;
  };

  explicit SignalFunctionCache(const SignalFunction& function);

  std::uint64_t* input_bits() { return input_bits_.data(); }
  void set_input_bits(const std::vector<std::uint64_t>& bits) { input_bits_ = bits; }
  /// Returns the function's outputs for the current `input_bits()`. Valid until the next call.
  Result look_up();
  /// Returns the outputs of the function's incremental evaluator, or null if it has none.
  FunctionOutputs* incremental_outputs() { return incremental_ ? &incremental_->outputs : nullptr; }

 private:
  struct Incremental {
    std::unique_ptr<IncrementalEvaluator> evaluator;
    FunctionOutputs outputs;
    std::vector<std::uint64_t> evaluated_bits = {};  ///< empty before the first evaluation
    std::vector<std::uint32_t> changed_inputs = {};
  };

  Result evaluate_incrementally();
  std::size_t hash_to_entry(const std::uint64_t* bits) const;
  bool is_occupied(std::size_t entry) const;
  bool matches_input_bits(std::size_t entry) const;
  std::size_t compute_and_store(std::size_t entry);
  void grow();

  const SignalFunction& function_;
  std::size_t input_word_count_;
  std::size_t output_word_count_;  ///< the top bit of the last word marks an occupied entry
  std::size_t words_per_entry_;
  std::size_t entry_count_;
  std::size_t misses_since_growth_ = 0;
  std::size_t max_entries_;
  std::vector<std::uint64_t> input_bits_;
  std::vector<std::uint64_t> table_;  ///< per entry: the input bits, then the output bits
  std::vector<double> numeric_outputs_;
  std::vector<std::uint8_t> output_scratch_;
  std::unique_ptr<Incremental> incremental_;
};

inline std::size_t SignalFunctionCache::hash_to_entry(const std::uint64_t* bits) const {
  constexpr std::uint64_t kGoldenRatio = 0x9E3779B97F4A7C15U;
  std::uint64_t h = 0;
  for (std::size_t w = 0; w < input_word_count_; ++w) {
    h = (h ^ bits[w]) * kGoldenRatio;
    h ^= h >> 29;
  }
  // Mix again, so that the high bits of the last word affect the index.
  h = (h ^ (h >> 32)) * kGoldenRatio;
  return (h >> 32) & (entry_count_ - 1);
}

inline bool SignalFunctionCache::is_occupied(std::size_t entry) const {
  return table_[(entry + 1) * words_per_entry_ - 1] >> 63 != 0;
}

inline bool SignalFunctionCache::matches_input_bits(std::size_t entry) const {
  const std::uint64_t* const stored = table_.data() + entry * words_per_entry_;
  bool is_match = is_occupied(entry);
  for (std::size_t w = 0; w < input_word_count_; ++w)
    is_match = is_match && stored[w] == input_bits_[w];
  return is_match;
}

/// A result is stored at the entry i to which its inputs hash, or at the neighbour i ^ 1.
inline SignalFunctionCache::Result SignalFunctionCache::look_up() {
  if (incremental_) return evaluate_incrementally();
  std::size_t i = hash_to_entry(input_bits_.data());
  if (!matches_input_bits(i)) [[unlikely]]
    i = matches_input_bits(i ^ 1U) ? i ^ 1U : compute_and_store(i);
  return {table_.data() + i * words_per_entry_ + input_word_count_,
          numeric_outputs_.data() + i * function_.numeric_output_count};
}

}  // namespace nines
