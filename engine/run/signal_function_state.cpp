#include "engine/run/signal_function_state.hpp"

#include <algorithm>

namespace nines {

SignalFunctionState::SignalFunctionState(const SignalFunction& function,
                                         bool is_watched_by_reactions)
    : function_(function),
      cache_(function),
      output_bits_(function.outputs.size() / 64 + 1),
      changed_numbers_(function.numeric_output_count) {
  known_numbers_[0].values.resize(is_watched_by_reactions ? function.numeric_output_count : 0);
  known_numbers_[1].values.resize(function.numeric_output_count);
}

void SignalFunctionState::reset(const std::uint64_t* input_bits) {
  std::copy_n(input_bits, function_.input_word_count(), cache_.input_bits());
  const SignalFunctionCache::Result result = cache_.look_up();
  if (FunctionOutputs* const outputs = cache_.incremental_outputs()) outputs->forget_changes();
  numbers_ = result.numeric_outputs;
  std::copy_n(result.output_bits, output_bits_.size(), output_bits_.begin());
  for (KnownNumbers& known : known_numbers_) {
    std::copy_n(numbers_, known.values.size(), known.values.begin());
    known.candidates.clear();
  }
  is_stale = false;
  is_unreported = false;
}

void SignalFunctionState::collect_candidates(FunctionOutputs& outputs) {
  for (KnownNumbers& known : known_numbers_) {
    if (known.values.empty()) continue;
    for (const std::uint32_t i : outputs.changed_numbers()) known.candidates.push_back(i);
  }
  outputs.forget_changes();
}

std::span<const std::uint32_t> SignalFunctionState::take_changed_numbers(Audience audience) {
  KnownNumbers& known = known_numbers_[static_cast<std::size_t>(audience)];
  std::uint32_t* const changed = changed_numbers_.data();
  double* const values = known.values.data();
  std::size_t count = 0;
  if (cache_.incremental_outputs() == nullptr) {
    for (std::uint32_t i = 0; i < known.values.size(); ++i) {
      changed[count] = i;
      count += values[i] != numbers_[i] ? 1 : 0;
      values[i] = numbers_[i];
    }
    return {changed, count};
  }
  for (const std::uint32_t i : known.candidates) {
    if (values[i] == numbers_[i]) continue;
    values[i] = numbers_[i];
    changed[count++] = i;
  }
  known.candidates.clear();
  std::sort(changed, changed + count);
  return {changed, count};
}

}  // namespace nines
