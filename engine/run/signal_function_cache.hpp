// SignalFunctionCache: memoises a `SignalFunction` by its inputs. It affects speed, never results.
//
// `look_up` always returns what `SignalFunction::compute` gives for the current inputs, bit for
// bit. An incremental evaluator is told of every input that has changed since its last call.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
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

  [[gnu::always_inline]] void flip_input(std::uint32_t i) {
    input_bits_[i / 64] ^= std::uint64_t{1} << (i % 64);
    if (incremental_) incremental_->touched_words.add(i / 64);
  }
  /// For changes of many inputs: an incremental evaluation then compares all of them.
  std::uint64_t* input_bits() {
    if (incremental_) incremental_->are_all_words_touched = true;
    return input_bits_.data();
  }
  const std::uint64_t* input_bits() const { return input_bits_.data(); }
  void set_input_bits(const std::vector<std::uint64_t>& bits) {
    std::copy(bits.begin(), bits.end(), input_bits());
  }
  /// Returns the function's outputs for the current `input_bits()`. Valid until the next call.
  Result look_up();
  /// See `IncrementalEvaluator::inputs_of`.
  std::optional<std::vector<std::uint32_t>> inputs_of(std::size_t output) const {
    return incremental_ ? incremental_->evaluator->inputs_of(output) : std::nullopt;
  }
  /// Like `look_up`, but only `output`, which has `inputs_of`, is certain to be right.
  Result look_up_one(std::size_t output);
  /// Returns the outputs of the function's incremental evaluator, or null if it has none.
  FunctionOutputs* incremental_outputs() { return incremental_ ? &incremental_->outputs : nullptr; }

 private:
  struct Incremental {
    std::unique_ptr<IncrementalEvaluator> evaluator;
    FunctionOutputs outputs;
    IndexSet touched_words;  ///< of the input bits, since the last evaluation
    bool are_all_words_touched = false;
    bool is_complete = false;                        ///< all outputs follow from `evaluated_bits`
    std::vector<std::uint64_t> evaluated_bits = {};  ///< empty before the first evaluation
    std::vector<std::uint32_t> changed_inputs = {};
  };

  static constexpr std::uint64_t kGoldenRatio = 0x9E3779B97F4A7C15U;

  std::span<const std::uint32_t> take_changed_inputs();
  Result evaluate_incrementally();
  Result look_up_in_table();
  std::size_t entry_of_hash(std::uint64_t hash) const {
    // Mix again, so that the high bits of the last input word affect the entry.
    return ((hash ^ (hash >> 32)) * kGoldenRatio >> 32) & (entry_count_ - 1);
  }
  std::size_t hash_to_entry(const std::uint64_t* bits) const;
  bool is_occupied(std::size_t entry) const;
  bool matches_input_bits(std::size_t entry) const;
  std::size_t compute_and_store(std::size_t entry);
  void grow();

  const SignalFunction& function_;
  std::size_t input_word_count_;
  std::size_t output_word_count_;  ///< the top bit of the last word marks an occupied entry
  std::size_t numeric_output_count_;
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

inline SignalFunctionCache::Result SignalFunctionCache::look_up() {
  if (incremental_) return evaluate_incrementally();
  if (words_per_entry_ == 2 && input_word_count_ == 1) {  // the usual size, without loops
    const std::size_t i = entry_of_hash(input_bits_[0] * kGoldenRatio);
    const std::uint64_t* const entry = table_.data() + 2 * i;
    if (entry[0] == input_bits_[0] && entry[1] >> 63 != 0) [[likely]]
      return {entry + 1, numeric_outputs_.data() + i * numeric_output_count_};
  }
  return look_up_in_table();
}

}  // namespace nines
