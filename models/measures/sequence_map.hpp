// SequenceMap: a hash map from short lists of integers, such as cut sets, to values.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

namespace nines {

/// Iterates in order of insertion. `clear` keeps all memory, so a map that is refilled in every run
/// soon stops allocating.
template <class Value>
class SequenceMap {
 public:
  using Key = std::span<const std::uint32_t>;
  using Entry = std::pair<std::vector<std::uint32_t>, Value>;

  std::size_t size() const { return size_; }
  const Entry* begin() const { return entries_.data(); }
  const Entry* end() const { return entries_.data() + size_; }
  void clear() {
    if (size_ > 0) std::fill(slots_.begin(), slots_.end(), Slot{});
    size_ = 0;
  }

  /// Returns null if `key` is missing. The pointer is valid until the next insertion.
  const Value* find(Key key) const {
    if (size_ == 0) return nullptr;
    const Slot& slot = slots_[slot_index(key, hash_of(key))];
    return slot.entry == kFree ? nullptr : &entries_[slot.entry].second;
  }
  /// Inserts a default value if `key` is missing.
  Value& operator[](Key key) {
    if (2 * size_ >= slots_.size()) grow();
    const std::uint32_t hash = hash_of(key);
    Slot& slot = slots_[slot_index(key, hash)];
    if (slot.entry == kFree) {
      slot = {hash, static_cast<std::uint32_t>(size_)};
      if (++size_ > entries_.size()) entries_.emplace_back();
      entries_[slot.entry].first.assign(key.begin(), key.end());
      const Value fresh{};  // copied, because a move would discard the memory of the old value
      entries_[slot.entry].second = fresh;
    }
    return entries_[slot.entry].second;
  }

 private:
  static constexpr std::uint32_t kFree = 0xFFFFFFFFU;
  struct Slot {
    std::uint32_t hash = 0;
    std::uint32_t entry = kFree;
  };

  static std::uint32_t hash_of(Key key) {
    constexpr std::uint64_t kGoldenRatio = 0x9E3779B97F4A7C15U;
    std::uint64_t hash = key.size();
    for (const std::uint32_t item : key) hash = (hash ^ (hash >> 32U) ^ item) * kGoldenRatio;
    return static_cast<std::uint32_t>(hash >> 32U);
  }
  /// Returns the slot that holds `key`, or else the free slot where it belongs.
  std::size_t slot_index(Key key, std::uint32_t hash) const {
    const std::size_t mask = slots_.size() - 1;
    std::size_t i = hash & mask;
    while (slots_[i].entry != kFree &&
           (slots_[i].hash != hash || !std::ranges::equal(entries_[slots_[i].entry].first, key))) {
      i = (i + 1) & mask;
    }
    return i;
  }
  void grow() {
    const std::size_t slot_count = std::max<std::size_t>(16, 2 * slots_.size());
    for (const Slot& slot : std::exchange(slots_, std::vector<Slot>(slot_count))) {
      if (slot.entry != kFree) slots_[slot_index(entries_[slot.entry].first, slot.hash)] = slot;
    }
  }

  std::vector<Slot> slots_;     ///< linear probing; at most half full
  std::vector<Entry> entries_;  ///< those from `size_` on are spare
  std::size_t size_ = 0;
};

}  // namespace nines
