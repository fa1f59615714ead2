// SignalFunctionState: one signal function during a run, and what has changed in its outputs.
#pragma once

#include <bit>
#include <cstdint>
#include <span>
#include <vector>

#include "engine/run/signal_function_cache.hpp"

namespace nines {

class SignalFunctionState {
 public:
  /// Reactions see each change of the numeric outputs; observers see the net change of an instant.
  enum class Audience : std::uint8_t { reactions, observers };

  SignalFunctionState(const SignalFunction& function, bool is_watched_by_reactions);

  /// Evaluates the function for `input_bits`, and treats the outputs as known to everyone.
  void reset(const std::uint64_t* input_bits);
  /// Takes the inputs of `other`, whose changes must all have been reported.
  void copy_from(const SignalFunctionState& other) { reset(other.cache_.input_bits()); }

  void flip_input(std::uint32_t i) { cache_.flip_input(i); }
  /// Returns whether the current inputs give the signals of the last `evaluate`. Only for a
  /// function with fewer than 64 signals and no numeric outputs.
  bool has_same_signals() { return cache_.look_up().output_bits[0] == output_bits_[0]; }
  /// Evaluates the function, and calls `on_flip(SignalId, bool)` for each signal that changed.
  template <class OnFlip>
  void evaluate(OnFlip on_flip);

  const double* numbers() const { return numbers_; }
  std::size_t number_count() const { return function_.numeric_output_count; }
  bool is_watched_by_reactions() const { return !known_numbers_[0].values.empty(); }
  /// Returns the indices, in ascending order, of the numbers that changed since the last call for
  /// this audience. Valid until the next call.
  std::span<const std::uint32_t> take_changed_numbers(Audience audience);

  bool is_stale = false;       ///< an input has flipped since the last evaluation
  bool is_unreported = false;  ///< evaluated since observers were last told

 private:
  struct KnownNumbers {
    std::vector<double> values;
    /// With an incremental evaluator: the only numbers that can differ from `values`.
    std::vector<std::uint32_t> candidates;
  };
  void collect_candidates(FunctionOutputs& outputs);

  const SignalFunction& function_;
  SignalFunctionCache cache_;
  std::vector<std::uint64_t> output_bits_;
  const double* numbers_ = nullptr;  ///< in `cache_`
  KnownNumbers known_numbers_[2];    ///< by audience
  std::vector<std::uint32_t> changed_numbers_;
};

template <class OnFlip>
void SignalFunctionState::evaluate(OnFlip on_flip) {
  const SignalFunctionCache::Result result = cache_.look_up();
  numbers_ = result.numeric_outputs;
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
    collect_candidates(*outputs);
  } else {
    for (std::size_t w = 0; w < output_bits_.size(); ++w) compare_word(w);
  }
}

}  // namespace nines
