#include "engine/run/signal_function_cache.hpp"

#include <algorithm>
#include <bit>
#include <numeric>
#include <utility>

#include "engine/base/check.hpp"

namespace nines {
namespace {

constexpr std::size_t kMinEntries = 64;
constexpr std::size_t kMaxWords = 1U << 20U;  // 8 MiB

}  // namespace

SignalFunctionCache::SignalFunctionCache(const SignalFunction& function)
    : function_(function),
      input_word_count_(function.input_word_count()),
      output_word_count_(function.outputs.size() / 64 + 1),
      numeric_output_count_(function.numeric_output_count),
      words_per_entry_(input_word_count_ + output_word_count_),
      entry_count_(function.make_incremental_evaluator ? 0 : kMinEntries),
      max_entries_(
          std::max(kMinEntries,
                   std::bit_floor(kMaxWords / (words_per_entry_ + function.numeric_output_count)))),
      input_bits_(input_word_count_),
      table_(entry_count_ * words_per_entry_),
      numeric_outputs_(entry_count_ * function.numeric_output_count),
      output_scratch_(function.outputs.size()) {
  if (!function.make_incremental_evaluator) return;
  incremental_ = std::make_unique<Incremental>(
      Incremental{function.make_incremental_evaluator(),
                  FunctionOutputs(function.outputs.size(), function.numeric_output_count),
                  IndexSet(input_word_count_)});
}

std::span<const std::uint32_t> SignalFunctionCache::take_changed_inputs() {
  std::vector<std::uint64_t>& evaluated = incremental_->evaluated_bits;
  std::vector<std::uint32_t>& changed = incremental_->changed_inputs;
  changed.clear();
  if (evaluated.empty()) {
    evaluated = input_bits_;
    changed.resize(function_.inputs.size());
    std::iota(changed.begin(), changed.end(), 0U);
  }
  IndexSet& touched = incremental_->touched_words;
  if (std::exchange(incremental_->are_all_words_touched, false)) {
    for (std::size_t w = 0; w < input_word_count_; ++w) {
      if (evaluated[w] != input_bits_[w]) touched.add(w);
    }
  }
  for (const std::uint32_t w : touched.indices()) {
    for (std::uint64_t flipped = evaluated[w] ^ input_bits_[w]; flipped != 0;
         flipped &= flipped - 1) {
      changed.push_back(64 * w + static_cast<std::uint32_t>(std::countr_zero(flipped)));
    }
    evaluated[w] = input_bits_[w];
  }
  if (touched.indices().size() > 1) std::ranges::sort(changed);
  touched.clear();
  DCHECK(evaluated == input_bits_, "an input of {} was changed unnoticed", function_.name);
  return changed;
}

SignalFunctionCache::Result SignalFunctionCache::evaluate_incrementally() {
  const std::span<const std::uint32_t> changed = take_changed_inputs();
  FunctionOutputs& outputs = incremental_->outputs;
  if (!std::exchange(incremental_->is_complete, true) || !changed.empty())
    incremental_->evaluator->update(input_bits_.data(), changed, outputs);
  return {outputs.bits(), outputs.numbers()};
}

SignalFunctionCache::Result SignalFunctionCache::look_up_one(std::size_t output) {
  if (incremental_->evaluated_bits.empty()) return evaluate_incrementally();
  const std::span<const std::uint32_t> changed = take_changed_inputs();
  FunctionOutputs& outputs = incremental_->outputs;
  if (!changed.empty()) incremental_->is_complete = false;
  if (!incremental_->is_complete)
    incremental_->evaluator->update_one(output, input_bits_.data(), changed, outputs);
  return {outputs.bits(), outputs.numbers()};
}

std::size_t SignalFunctionCache::hash_to_entry(const std::uint64_t* bits) const {
  std::uint64_t hash = 0;
  for (std::size_t w = 0; w < input_word_count_; ++w)
    hash = (hash ^ (hash >> 29) ^ bits[w]) * kGoldenRatio;
  return entry_of_hash(hash);
}

bool SignalFunctionCache::is_occupied(std::size_t entry) const {
  return table_[(entry + 1) * words_per_entry_ - 1] >> 63 != 0;
}

bool SignalFunctionCache::matches_input_bits(std::size_t entry) const {
  const std::uint64_t* const stored = table_.data() + entry * words_per_entry_;
  for (std::size_t w = 0; w < input_word_count_; ++w) {
    if (stored[w] != input_bits_[w]) return false;
  }
  return is_occupied(entry);
}

/// A result is stored at the entry i to which its inputs hash, or at the neighbour i ^ 1.
SignalFunctionCache::Result SignalFunctionCache::look_up_in_table() {
  std::size_t i = hash_to_entry(input_bits_.data());
  if (!matches_input_bits(i)) [[unlikely]]
    i = matches_input_bits(i ^ 1U) ? i ^ 1U : compute_and_store(i);
  return {table_.data() + i * words_per_entry_ + input_word_count_,
          numeric_outputs_.data() + i * numeric_output_count_};
}

/// Evaluates the function after a cache miss, and returns the entry that now holds the result.
std::size_t SignalFunctionCache::compute_and_store(std::size_t entry) {
  if (++misses_since_growth_ > entry_count_ && entry_count_ < max_entries_) {
    grow();
    entry = hash_to_entry(input_bits_.data());
  }
  if (is_occupied(entry) && (!is_occupied(entry ^ 1U) || misses_since_growth_ % 2 == 1))
    entry ^= 1U;
  std::uint64_t* const stored = table_.data() + entry * words_per_entry_;
  std::copy(input_bits_.begin(), input_bits_.end(), stored);
  std::uint64_t* const bits = stored + input_word_count_;
  std::fill(bits, bits + output_word_count_, 0);
  function_.compute(input_bits_.data(), output_scratch_.data(),
                    numeric_outputs_.data() + entry * function_.numeric_output_count);
  for (std::size_t i = 0; i < output_scratch_.size(); ++i) {
    if (output_scratch_[i] != 0) bits[i / 64] |= std::uint64_t{1} << (i % 64);
  }
  bits[output_word_count_ - 1] |= std::uint64_t{1} << 63;
  return entry;
}

void SignalFunctionCache::grow() {
  misses_since_growth_ = 0;
  const std::vector<std::uint64_t> old_table = std::exchange(table_, {});
  const std::vector<double> old_numbers = std::exchange(numeric_outputs_, {});
  entry_count_ *= 2;
  table_.assign(entry_count_ * words_per_entry_, 0);
  numeric_outputs_.assign(entry_count_ * function_.numeric_output_count, 0.0);
  for (std::size_t i = 0; i < entry_count_ / 2; ++i) {
    const std::uint64_t* const old_entry = old_table.data() + i * words_per_entry_;
    if (old_entry[words_per_entry_ - 1] >> 63 == 0) continue;
    std::size_t entry = hash_to_entry(old_entry);
    if (is_occupied(entry)) entry ^= 1U;
    std::copy(old_entry, old_entry + words_per_entry_, table_.data() + entry * words_per_entry_);
    std::copy_n(old_numbers.data() + i * function_.numeric_output_count,
                function_.numeric_output_count,
                numeric_outputs_.data() + entry * function_.numeric_output_count);
  }
}

}  // namespace nines
