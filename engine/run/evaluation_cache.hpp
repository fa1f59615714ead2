// EvaluationCache: memoises an evaluation by input pattern. It affects speed, never results.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/contract/model.hpp"

namespace nines {

/// A two-way set-associative cache that grows while misses keep coming. Entries store the whole
/// pattern, so a hit is exact.
class EvaluationCache {
 public:
  /// The boolean outputs, one bit each in order, and the numeric outputs.
  struct Result {
    const std::uint64_t* output_bits;
    const double* numbers;
  };

  explicit EvaluationCache(const Evaluation& evaluation);

  std::uint64_t* pattern() { return pattern_.data(); }
  void set_pattern(const std::vector<std::uint64_t>& pattern) { pattern_ = pattern; }
  /// Returns the result for the current `pattern()`. Valid until the next call.
  Result look_up();

 private:
  std::size_t hash_to_entry(const std::uint64_t* pattern) const;
  bool is_occupied(std::size_t entry) const;
  bool matches_pattern(std::size_t entry) const;
  std::size_t compute_and_store(std::size_t entry);
  void grow();

  const Evaluation& evaluation_;
  std::size_t pattern_words_;
  std::size_t output_words_;  ///< the top bit of the last output word marks an occupied entry
  std::size_t entry_words_;
  std::size_t entry_count_;
  std::size_t misses_ = 0;
  std::size_t max_entries_;
  std::vector<std::uint64_t> pattern_;
  std::vector<std::uint64_t> table_;  ///< per entry: the pattern, then the output bits
  std::vector<double> numbers_;
  std::vector<std::uint8_t> output_scratch_;
};

inline std::size_t EvaluationCache::hash_to_entry(const std::uint64_t* pattern) const {
  constexpr std::uint64_t kGoldenRatio = 0x9E3779B97F4A7C15U;
  std::uint64_t h = 0;
  for (std::size_t w = 0; w < pattern_words_; ++w) {
    h = (h ^ pattern[w]) * kGoldenRatio;
    h ^= h >> 29;
  }
  // Mix again, so that the high bits of the last word affect the index.
  h = (h ^ (h >> 32)) * kGoldenRatio;
  return (h >> 32) & (entry_count_ - 1);
}

inline bool EvaluationCache::is_occupied(std::size_t entry) const {
  return table_[(entry + 1) * entry_words_ - 1] >> 63 != 0;
}

inline bool EvaluationCache::matches_pattern(std::size_t entry) const {
  const std::uint64_t* const stored = table_.data() + entry * entry_words_;
  bool is_match = is_occupied(entry);
  for (std::size_t w = 0; w < pattern_words_; ++w) is_match = is_match && stored[w] == pattern_[w];
  return is_match;
}

/// A pattern is stored at its hashed entry i or at the neighbour i ^ 1.
inline EvaluationCache::Result EvaluationCache::look_up() {
  std::size_t i = hash_to_entry(pattern_.data());
  if (!matches_pattern(i)) [[unlikely]]
    i = matches_pattern(i ^ 1U) ? i ^ 1U : compute_and_store(i);
  return {table_.data() + i * entry_words_ + pattern_words_,
          numbers_.data() + i * evaluation_.number_count};
}

}  // namespace nines
