#include "engine/run/evaluation_cache.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace nines {
namespace {

constexpr std::size_t kMinEntries = 64;
constexpr std::size_t kMaxWords = 1U << 20U;  // 8 MiB

}  // namespace

EvaluationCache::EvaluationCache(const Evaluation& evaluation)
    : evaluation_(evaluation),
      pattern_words_(evaluation.pattern_words()),
      output_words_(evaluation.outputs.size() / 64 + 1),
      entry_words_(pattern_words_ + output_words_),
      entry_count_(kMinEntries),
      max_entries_(std::max(kMinEntries,
                            std::bit_floor(kMaxWords / (entry_words_ + evaluation.number_count)))),
      pattern_(pattern_words_),
      table_(entry_count_ * entry_words_),
      numbers_(entry_count_ * evaluation.number_count),
      output_scratch_(evaluation.outputs.size()) {}

/// Evaluates the current pattern after a miss, and returns the entry that now holds it.
std::size_t EvaluationCache::compute_and_store(std::size_t entry) {
  if (++misses_ > entry_count_ && entry_count_ < max_entries_) {
    grow();
    entry = hash_to_entry(pattern_.data());
  }
  if (is_occupied(entry) && (!is_occupied(entry ^ 1U) || misses_ % 2 == 1)) entry ^= 1U;
  std::uint64_t* const stored = table_.data() + entry * entry_words_;
  std::copy(pattern_.begin(), pattern_.end(), stored);
  std::uint64_t* const bits = stored + pattern_words_;
  std::fill(bits, bits + output_words_, 0);
  evaluation_.function(pattern_.data(), output_scratch_.data(),
                       numbers_.data() + entry * evaluation_.number_count);
  for (std::size_t i = 0; i < output_scratch_.size(); ++i) {
    if (output_scratch_[i] != 0) bits[i / 64] |= std::uint64_t{1} << (i % 64);
  }
  bits[output_words_ - 1] |= std::uint64_t{1} << 63;
  return entry;
}

/// Doubles the table and rehashes the cached results.
void EvaluationCache::grow() {
  misses_ = 0;
  const std::vector<std::uint64_t> old_table = std::exchange(table_, {});
  const std::vector<double> old_numbers = std::exchange(numbers_, {});
  entry_count_ *= 2;
  table_.assign(entry_count_ * entry_words_, 0);
  numbers_.assign(entry_count_ * evaluation_.number_count, 0.0);
  for (std::size_t i = 0; i < entry_count_ / 2; ++i) {
    const std::uint64_t* const old_entry = old_table.data() + i * entry_words_;
    if (old_entry[entry_words_ - 1] >> 63 == 0) continue;
    std::size_t entry = hash_to_entry(old_entry);
    if (is_occupied(entry)) entry ^= 1U;
    std::copy(old_entry, old_entry + entry_words_, table_.data() + entry * entry_words_);
    std::copy_n(old_numbers.data() + i * evaluation_.number_count, evaluation_.number_count,
                numbers_.data() + entry * evaluation_.number_count);
  }
}

}  // namespace nines
