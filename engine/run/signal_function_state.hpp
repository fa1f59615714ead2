// SignalFunctionState: one signal function during a run, and what has changed in its outputs.
//
// Unless `is_stale`, the stored outputs are those of the current inputs. With an incremental
// evaluator, each output that differs from the evaluator's is listed as changed or overwritten.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <span>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/index_set.hpp"
#include "engine/run/signal_function_cache.hpp"

namespace nines {

class SignalFunctionState {
 public:
  struct ChangedNumber {
    std::uint32_t index = 0;
    double old_value = 0.0;
  };

  explicit SignalFunctionState(const SignalFunction& function);

  /// Evaluates the function for `input_bits`, and treats the outputs as reported.
  void reset(const std::uint64_t* input_bits);
  /// Takes the inputs of `other`, whose changes must all have been reported.
  void copy_from(const SignalFunctionState& other) {
    DCHECK(!other.is_stale, "{} is copied in the middle of an event", function_.name);
    reset(other.input_bits());
  }

  const std::uint64_t* input_bits() const { return cache_.input_bits(); }
  void flip_input(std::uint32_t i) { cache_.flip_input(i); }
  /// Returns whether the current inputs give the current output signals. Only for a function with
  /// fewer than 64 signals and no numeric outputs.
  bool has_same_signals() {
    DCHECK(output_bits_.size() == 1 && numbers_.empty(), "{} has more outputs", function_.name);
    return cache_.look_up().output_bits[0] == output_bits_[0];
  }
  /// Evaluates the function, and calls `on_flip(SignalId, bool)` for each signal that changed.
  template <class OnFlip>
  void evaluate(OnFlip on_flip);
  /// Returns the numbers that the last `evaluate` changed.
  std::span<const ChangedNumber> changed_numbers() const {
    return {changed_numbers_.data(), changed_number_count_};
  }

  // In place of `evaluate`, for a caller that already knows the outputs for the current inputs.
  void flip_output(std::uint32_t i);
  void set_number(std::uint32_t i, double value);

  const double* numbers() const { return numbers_.data(); }
  std::size_t number_count() const { return numbers_.size(); }
  /// Returns the indices, in ascending order, of the numbers that differ from the previous call.
  /// Valid until the next call.
  std::span<const std::uint32_t> take_unreported_numbers();

  bool is_stale = false;       ///< an input has flipped since the last evaluation
  bool is_unreported = false;  ///< a number has changed since observers were last told

 private:
  void update_numbers(const double* numbers);

  const SignalFunction& function_;
  SignalFunctionCache cache_;
  std::vector<std::uint64_t> output_bits_;
  std::vector<double> numbers_;
  std::vector<ChangedNumber> changed_numbers_;
  std::size_t changed_number_count_ = 0;
  // Outputs that were set without the incremental evaluator, which would not list them as changed.
  IndexSet overwritten_words_;
  IndexSet overwritten_numbers_;

  std::vector<double> reported_numbers_;
  IndexSet numbers_to_report_;  ///< may have changed back
  std::vector<std::uint32_t> report_;
};

template <class OnFlip>
void SignalFunctionState::evaluate(OnFlip on_flip) {
  const SignalFunctionCache::Result result = cache_.look_up();
  if (!numbers_.empty()) update_numbers(result.numeric_outputs);
  const auto compare_word = [&](std::size_t w) {
    const std::uint64_t bits = result.output_bits[w];
    for (std::uint64_t flipped = bits ^ output_bits_[w]; flipped != 0; flipped &= flipped - 1) {
      const auto bit = static_cast<std::size_t>(std::countr_zero(flipped));
      on_flip(function_.outputs[64 * w + bit], ((bits >> bit) & 1U) != 0);
    }
    output_bits_[w] = bits;
  };
  if (FunctionOutputs* const outputs = cache_.incremental_outputs()) {
    for (const std::uint32_t w : outputs->changed_words()) compare_word(w);
    for (const std::uint32_t w : overwritten_words_.indices()) compare_word(w);
    outputs->forget_changes();
    overwritten_words_.clear();
    DCHECK(std::equal(output_bits_.begin(), output_bits_.end(), result.output_bits),
           "a changed signal of {} was not listed", function_.name);
  } else {
    for (std::size_t w = 0; w < output_bits_.size(); ++w) compare_word(w);
  }
}

}  // namespace nines
