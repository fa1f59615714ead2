// A hash table that assigns consecutive ids to fixed-length byte keys, in order of insertion.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <vector>

namespace nines {

/// Stores keys in blocks that never move, and indexes them by open addressing with linear probing.
class KeyTable {
 public:
  explicit KeyTable(std::size_t key_bytes) : key_bytes_(key_bytes), buckets_(1024, 0) {}

  std::size_t size() const { return count_; }
  const std::uint8_t* key(std::uint32_t id) const {
    return blocks_[id / kKeysPerBlock].get() + key_bytes_ * (id % kKeysPerBlock);
  }

  std::uint32_t find_or_add(const std::uint8_t* key) {
    if (2 * count_ >= buckets_.size()) grow();
    std::size_t bucket = hash(key) & (buckets_.size() - 1);
    while (buckets_[bucket] != 0) {
      const std::uint32_t id = buckets_[bucket] - 1;
      if (std::memcmp(this->key(id), key, key_bytes_) == 0) return id;
      bucket = (bucket + 1) & (buckets_.size() - 1);
    }
    if (count_ % kKeysPerBlock == 0)
      blocks_.emplace_back(new std::uint8_t[key_bytes_ * kKeysPerBlock]);
    std::memcpy(blocks_.back().get() + key_bytes_ * (count_ % kKeysPerBlock), key, key_bytes_);
    buckets_[bucket] = static_cast<std::uint32_t>(++count_);
    return static_cast<std::uint32_t>(count_ - 1);
  }

 private:
  static constexpr std::size_t kKeysPerBlock = 16'384;

  std::uint64_t hash(const std::uint8_t* key) const {
    std::uint64_t h = 0x9E3779B97F4A7C15U;
    std::size_t i = 0;
    for (; i + 8 <= key_bytes_; i += 8) {
      std::uint64_t word = 0;
      std::memcpy(&word, key + i, 8);
      h = (h ^ word) * 0xBF58476D1CE4E5B9U;
      h ^= h >> 32;
    }
    std::uint64_t word = 0;
    std::memcpy(&word, key + i, key_bytes_ - i);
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

  std::size_t key_bytes_;
  std::size_t count_ = 0;
  std::vector<std::unique_ptr<std::uint8_t[]>> blocks_;
  std::vector<std::uint32_t> buckets_;  ///< id + 1, or 0 for an empty bucket
};

}  // namespace nines
