// A hash table that assigns consecutive ids to fixed-length byte keys, in order of insertion.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <vector>

namespace nines {

/// Stores keys in blocks that never move, and indexes them by open addressing with linear probing.
class StateKeyInterner {
 public:
  explicit StateKeyInterner(std::size_t key_bytes)
      : bytes_per_key_(key_bytes), buckets_(kMinBuckets, 0) {}

  /// Forgets all keys, and keeps the memory.
  void clear() {
    key_count_ = 0;
    buckets_.assign(kMinBuckets, 0);
  }

  std::size_t size() const { return key_count_; }
  const std::uint8_t* key(std::uint32_t id) const {
    return blocks_[id / kKeysPerBlock].get() + bytes_per_key_ * (id % kKeysPerBlock);
  }

  std::uint32_t find_or_add(const std::uint8_t* key) {
    if (2 * key_count_ >= buckets_.size()) grow();
    std::size_t bucket = hash(key) & (buckets_.size() - 1);
    while (buckets_[bucket] != 0) {
      const std::uint32_t id = buckets_[bucket] - 1;
      if (std::memcmp(this->key(id), key, bytes_per_key_) == 0) return id;
      bucket = (bucket + 1) & (buckets_.size() - 1);
    }
    if (key_count_ == blocks_.size() * kKeysPerBlock)
      blocks_.emplace_back(new std::uint8_t[bytes_per_key_ * kKeysPerBlock]);
    std::memcpy(
        blocks_[key_count_ / kKeysPerBlock].get() + bytes_per_key_ * (key_count_ % kKeysPerBlock),
        key, bytes_per_key_);
    buckets_[bucket] = static_cast<std::uint32_t>(++key_count_);
    return static_cast<std::uint32_t>(key_count_ - 1);
  }

 private:
  static constexpr std::size_t kMinBuckets = 1'024;
  static constexpr std::size_t kKeysPerBlock = 16'384;

  std::uint64_t hash(const std::uint8_t* key) const {
    std::uint64_t h = 0x9E3779B97F4A7C15U;
    std::size_t i = 0;
    for (; i + 8 <= bytes_per_key_; i += 8) {
      std::uint64_t word = 0;
      std::memcpy(&word, key + i, 8);
      h = (h ^ word) * 0xBF58476D1CE4E5B9U;
      h ^= h >> 32;
    }
    std::uint64_t word = 0;
    std::memcpy(&word, key + i, bytes_per_key_ - i);
    h = (h ^ word) * 0x94D049BB133111EBU;
    return h ^ (h >> 29);
  }

  void grow() {
    std::vector<std::uint32_t> old_buckets(buckets_.size() * 2, 0);
    old_buckets.swap(buckets_);
    for (const std::uint32_t entry : old_buckets) {
      if (entry == 0) continue;
      std::size_t bucket = hash(key(entry - 1)) & (buckets_.size() - 1);
      while (buckets_[bucket] != 0) bucket = (bucket + 1) & (buckets_.size() - 1);
      buckets_[bucket] = entry;
    }
  }

  std::size_t bytes_per_key_;
  std::size_t key_count_ = 0;
  std::vector<std::unique_ptr<std::uint8_t[]>> blocks_;
  std::vector<std::uint32_t> buckets_;  ///< id + 1, or 0 for an empty bucket
};

}  // namespace nines
