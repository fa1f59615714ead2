#include "engine/run/signal_function_state.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

namespace nines {

SignalFunctionState::SignalFunctionState(const SignalFunction& function)
    : function_(function),
      cache_(function),
      output_bits_(function.outputs.size() / 64 + 1),
      numbers_(function.numeric_output_count),
      changed_numbers_(numbers_.size() + 1),
      overwritten_words_(output_bits_.size()),
      overwritten_numbers_(numbers_.size()),
      reported_numbers_(numbers_.size()),
      numbers_to_report_(numbers_.size()),
      report_(numbers_.size()) {}

void SignalFunctionState::reset(const std::uint64_t* input_bits) {
  std::copy_n(input_bits, function_.input_word_count(), cache_.input_bits());
  const SignalFunctionCache::Result result = cache_.look_up();
  if (FunctionOutputs* const outputs = cache_.incremental_outputs()) outputs->forget_changes();
  std::copy_n(result.output_bits, output_bits_.size(), output_bits_.begin());
  std::copy_n(result.numeric_outputs, numbers_.size(), numbers_.begin());
  std::copy_n(result.numeric_outputs, numbers_.size(), reported_numbers_.begin());
  overwritten_words_.clear();
  overwritten_numbers_.clear();
  numbers_to_report_.clear();
  is_stale = false;
  is_unreported = false;
}

void SignalFunctionState::update_numbers(const double* numbers) {
  ChangedNumber* const changed = changed_numbers_.data();
  double* const current = numbers_.data();
  std::size_t changed_count = 0;
  const auto update = [&](std::uint32_t i) {
    changed[changed_count] = {i, current[i]};
    changed_count += std::exchange(current[i], numbers[i]) != numbers[i] ? 1 : 0;
  };
  if (const FunctionOutputs* const outputs = cache_.incremental_outputs()) {
    for (const std::uint32_t i : outputs->changed_numbers()) update(i);
    for (const std::uint32_t i : overwritten_numbers_.indices()) update(i);
    overwritten_numbers_.clear();
  } else if (std::memcmp(numbers_.data(), numbers, numbers_.size() * sizeof(double)) != 0) {
    const auto count = static_cast<std::uint32_t>(numbers_.size());
    for (std::uint32_t i = 0; i < count; ++i) update(i);
  }
  changed_number_count_ = changed_count;
  for (const ChangedNumber& number : changed_numbers()) numbers_to_report_.add(number.index);
}

void SignalFunctionState::flip_output(std::uint32_t i) {
  output_bits_[i / 64] ^= std::uint64_t{1} << (i % 64);
  if (cache_.incremental_outputs() != nullptr) overwritten_words_.add(i / 64);
}

void SignalFunctionState::set_number(std::uint32_t i, double value) {
  numbers_[i] = value;
  numbers_to_report_.add(i);
  if (cache_.incremental_outputs() != nullptr) overwritten_numbers_.add(i);
}

std::span<const std::uint32_t> SignalFunctionState::take_unreported_numbers() {
  std::uint32_t* const report = report_.data();
  std::size_t count = 0;
  for (const std::uint32_t i : numbers_to_report_.indices()) {
    report[count] = i;
    count += std::exchange(reported_numbers_[i], numbers_[i]) != numbers_[i] ? 1 : 0;
  }
  numbers_to_report_.clear();
  if (!std::is_sorted(report, report + count)) std::sort(report, report + count);
  return {report, count};
}

}  // namespace nines
