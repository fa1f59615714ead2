// EventQueue: orders pending events. A calendar queue whose current bucket is an indexed heap.
#pragma once

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <utility>
#include <vector>

#include "engine/base/ids.hpp"

namespace nines {

/// The time of an event that never happens.
inline constexpr double kNever = std::numeric_limits<double>::infinity();

/// Holds at most one event per source, and yields events in (time, source) order.
///
/// An epoch of simulated time is split into buckets (Brown, "Calendar queues", CACM 31, 1988) of
/// about one event each: skipping an empty bucket tests one bit, whereas walking a list mispredicts
/// branches. Events up to the current bucket are in a 4-ary heap, which keeps the order exact and
/// bursts cheap. Later buckets are unordered lists, and events beyond the epoch wait in overflow.
/// Small models use only the heap. The bucket width affects speed, never results.
class EventQueue {
 public:
  /// `typical_gap_s` is the expected time between events, and `typical_horizon_s` the expected
  /// length of a run.
  EventQueue(std::size_t source_count, double typical_gap_s, double typical_horizon_s)
      : record_by_source_(source_count),
        bucket_count_(source_count <= kMaxHeapOnlySources ? 0 : 2 * std::bit_ceil(source_count)) {
    heap_.resize(source_count);
    bucket_heads_.assign(bucket_count_, kNoSource);
    nonempty_bucket_bits_.assign(bucket_count_ / 64 + 1, 0);
    bucket_width_s_ = typical_gap_s > 0 && std::isfinite(typical_gap_s) ? typical_gap_s : 1.0;
    // If a run lasts roughly one epoch, make the epoch exactly as long as the run.
    const double fitted_width_s =
        typical_horizon_s / static_cast<double>(std::max<std::size_t>(bucket_count_, 1));
    if (fitted_width_s > 0.25 * bucket_width_s_ && fitted_width_s < 2.0 * bucket_width_s_)
      bucket_width_s_ = fitted_width_s;
    clear();
  }

  void clear() {
    for (EventRecord& record : record_by_source_) record.location = kLocationNotQueued;
    heap_size_ = 0;
    std::fill(bucket_heads_.begin(), bucket_heads_.end(), kNoSource);
    std::fill(nonempty_bucket_bits_.begin(), nonempty_bucket_bits_.end(), 0);
    likely_upcoming_source_ = kNoSource;
    overflow_count_ = 0;
    current_bucket_ = -1;
    begin_epoch(0.0);
  }

  /// Schedules or reschedules the event of a source. An infinite time removes it from the queue.
  void schedule(EventSourceId id, double time_s) {
    const auto source = static_cast<std::uint32_t>(id);
    EventRecord& record = record_by_source_[source];
    record.time_s = time_s;
    const std::int32_t bucket = bucket_of(time_s);
    if (record.location >= 0 && bucket <= current_bucket_) {
      restore_heap(static_cast<std::size_t>(record.location), make_entry(source, time_s));
      return;
    }
    remove(source);
    insert(source, bucket);
  }

  /// Schedules a source that has not been scheduled since `clear`. Faster than `schedule`.
  void schedule_first_event_of(EventSourceId id, double time_s) {
    const auto source = static_cast<std::uint32_t>(id);
    record_by_source_[source].time_s = time_s;
    insert(source, bucket_of(time_s));
  }

  /// Moves the earliest event to `time_s`.
  void reschedule_earliest(double time_s) {
    const auto source = static_cast<std::uint32_t>(heap_[0]);
    record_by_source_[source].time_s = time_s;
    const std::int32_t bucket = bucket_of(time_s);
    if (bucket <= current_bucket_) {
      sift_down(0, make_entry(source, time_s));
      return;
    }
    if (--heap_size_ > 0) sift_down(0, heap_[heap_size_]);
    insert(source, bucket);
  }

  /// Returns a source that will probably fire soon, for prefetching; kNone if unknown.
  EventSourceId likely_upcoming_source() const { return EventSourceId(likely_upcoming_source_); }

  /// Returns the time of the earliest event; infinity if the queue is empty.
  double next_time_s() {
    if (heap_size_ == 0 && !load_next_bucket()) return std::numeric_limits<double>::infinity();
    return std::bit_cast<double>(static_cast<std::uint64_t>(heap_[0] >> 64));
  }
  /// Returns the source of the earliest event. Call `next_time_s` first; it must be finite.
  EventSourceId next_source() const { return EventSourceId(static_cast<std::uint32_t>(heap_[0])); }

 private:
  static constexpr std::size_t kMaxHeapOnlySources = 48;
  static constexpr std::uint32_t kNoSource = 0xFFFFFFFFU;
  static constexpr std::int32_t kLocationNotQueued = -1;
  static constexpr std::int32_t kLocationOverflow = -2;
  static constexpr std::int32_t kLocationOfBucketZero = -3;  ///< bucket b's location is -3 - b
  static constexpr std::int32_t kNoBucket = std::numeric_limits<std::int32_t>::max();

  struct EventRecord {
    double time_s = 0.0;
    std::uint32_t next_in_bucket = 0;
    std::int32_t location = kLocationNotQueued;  ///< heap index, or one of the negative codes above
  };

  /// The time in the high 64 bits, the source in the low. Doubles >= 0 sort like their bits.
  __extension__ using HeapEntry = unsigned __int128;
  static HeapEntry make_entry(std::uint32_t source, double time_s) {
    return static_cast<HeapEntry>(std::bit_cast<std::uint64_t>(time_s + 0.0)) << 64 | source;
  }

  /// Returns the bucket index, monotone in `time_s`. Buckets up to `current_bucket_` use the heap.
  std::int32_t bucket_of(double time_s) const {
    if (bucket_count_ == 0) return time_s < kNever ? -1 : kNoBucket;
    const double bucket = (time_s - epoch_start_s_) * buckets_per_s_;
    if (bucket < 0) return -1;
    if (bucket < static_cast<double>(bucket_count_)) return static_cast<std::int32_t>(bucket);
    return time_s < kNever ? static_cast<std::int32_t>(bucket_count_) : kNoBucket;
  }

  void begin_epoch(double start_s) {
    epoch_start_s_ = start_s;
    buckets_per_s_ = 1.0 / bucket_width_s_;
    events_in_epoch_ = 0;
  }

  void insert(std::uint32_t source, std::int32_t bucket) {
    EventRecord& record = record_by_source_[source];
    if (bucket <= current_bucket_) {
      sift_up(heap_size_++, make_entry(source, record.time_s));
    } else if (bucket < static_cast<std::int32_t>(bucket_count_)) {
      const auto b = static_cast<std::size_t>(bucket);
      record.location = kLocationOfBucketZero - bucket;
      record.next_in_bucket = bucket_heads_[b];
      bucket_heads_[b] = source;
      nonempty_bucket_bits_[b / 64] |= std::uint64_t{1} << (b % 64);
    } else if (bucket == kNoBucket) {
      record.location = kLocationNotQueued;
    } else {
      record.location = kLocationOverflow;
      ++overflow_count_;
    }
  }

  void remove(std::uint32_t source) {
    EventRecord& record = record_by_source_[source];
    if (record.location == kLocationNotQueued) return;
    if (record.location == kLocationOverflow) {
      --overflow_count_;
    } else if (record.location >= 0) {
      const auto position = static_cast<std::size_t>(record.location);
      if (position < --heap_size_) restore_heap(position, heap_[heap_size_]);
    } else {
      // Buckets are short, so a linear search is fast.
      const auto b = static_cast<std::size_t>(kLocationOfBucketZero - record.location);
      std::uint32_t* link = &bucket_heads_[b];
      while (*link != source) link = &record_by_source_[*link].next_in_bucket;
      *link = record.next_in_bucket;
      if (bucket_heads_[b] == kNoSource)
        nonempty_bucket_bits_[b / 64] &= ~(std::uint64_t{1} << (b % 64));
    }
  }

  // ---- The heap ----

  void store_entry(std::size_t position, HeapEntry e) {
    heap_[position] = e;
    record_by_source_[static_cast<std::uint32_t>(e)].location = static_cast<std::int32_t>(position);
  }

  void sift_up(std::size_t position, HeapEntry e) {
    while (position > 0) {
      const std::size_t parent = (position - 1) / 4;
      if (heap_[parent] < e) break;
      store_entry(position, heap_[parent]);
      position = parent;
    }
    store_entry(position, e);
  }

  void sift_down(std::size_t position, HeapEntry e) {
    const std::size_t size = heap_size_;
    while (true) {
      const std::size_t first = 4 * position + 1;
      if (first >= size) break;
      std::size_t min_child = first;
      const std::size_t end = first + 4 < size ? first + 4 : size;
      for (std::size_t child = first + 1; child < end; ++child) {
        if (heap_[child] < heap_[min_child]) min_child = child;
      }
      if (e < heap_[min_child]) break;
      store_entry(position, heap_[min_child]);
      position = min_child;
    }
    store_entry(position, e);
  }

  void restore_heap(std::size_t position, HeapEntry e) {
    if (position > 0 && e < heap_[(position - 1) / 4]) {
      sift_up(position, e);
    } else {
      sift_down(position, e);
    }
  }

  // ---- The buckets ----

  /// Moves the next non-empty bucket into the empty heap. Returns false if no event is pending.
  bool load_next_bucket() {
    while (bucket_count_ > 0) {
      auto word = static_cast<std::size_t>(current_bucket_ + 1) / 64;
      std::uint64_t bits = word < nonempty_bucket_bits_.size() ? nonempty_bucket_bits_[word] : 0;
      while (bits == 0 && ++word < nonempty_bucket_bits_.size()) bits = nonempty_bucket_bits_[word];
      if (bits != 0) {
        const std::size_t bucket = word * 64 + static_cast<std::size_t>(std::countr_zero(bits));
        nonempty_bucket_bits_[word] &= bits - 1;
        const std::uint64_t rest = bits & (bits - 1);
        likely_upcoming_source_ = kNoSource;
        if (rest != 0) {
          likely_upcoming_source_ =
              bucket_heads_[word * 64 + static_cast<std::size_t>(std::countr_zero(rest))];
          if (const std::uint64_t later = rest & (rest - 1); later != 0) {
            const auto after_next = static_cast<std::size_t>(std::countr_zero(later));
            __builtin_prefetch(&record_by_source_[bucket_heads_[word * 64 + after_next]], 1);
          }
        }
        current_bucket_ = static_cast<std::int32_t>(bucket);
        for (std::uint32_t source = std::exchange(bucket_heads_[bucket], kNoSource);
             source != kNoSource;) {
          const EventRecord record = record_by_source_[source];
          sift_up(heap_size_++, make_entry(source, record.time_s));
          source = record.next_in_bucket;
        }
        events_in_epoch_ += heap_size_;
        return true;
      }
      if (overflow_count_ == 0) return false;
      advance_epoch();
    }
    return false;
  }

  /// Starts a new epoch at the earliest overflow event, and distributes the overflow to buckets.
  void advance_epoch() {
    // Aim for about one event per bucket, judging by the previous epoch.
    const auto buckets = static_cast<double>(bucket_count_);
    if (static_cast<double>(events_in_epoch_) > 4.0 * buckets) bucket_width_s_ *= 0.25;
    if (static_cast<double>(events_in_epoch_) < buckets / 64.0) bucket_width_s_ *= 4.0;
    double earliest_s = std::numeric_limits<double>::infinity();
    for (const EventRecord& record : record_by_source_) {
      if (record.location == kLocationOverflow) earliest_s = std::min(earliest_s, record.time_s);
    }
    // A bucket must be wider than the rounding error of a time, or the epoch would be empty.
    bucket_width_s_ = std::max(bucket_width_s_, earliest_s * 1e-15);
    begin_epoch(earliest_s);
    current_bucket_ = -1;
    overflow_count_ = 0;
    for (std::uint32_t source = 0; source < record_by_source_.size(); ++source) {
      if (record_by_source_[source].location == kLocationOverflow)
        insert(source, bucket_of(record_by_source_[source].time_s));
    }
  }

  std::vector<EventRecord> record_by_source_;
  std::size_t bucket_count_;
  std::vector<HeapEntry> heap_;  ///< only the first heap_size_ entries are valid
  std::size_t heap_size_ = 0;
  std::vector<std::uint32_t> bucket_heads_;  ///< first event source in each bucket
  std::vector<std::uint64_t> nonempty_bucket_bits_;
  std::size_t overflow_count_ = 0;
  std::uint32_t likely_upcoming_source_ = kNoSource;
  std::int32_t current_bucket_ = -1;
  double epoch_start_s_ = 0.0;
  double bucket_width_s_ = 1.0;
  double buckets_per_s_ = 1.0;
  std::uint64_t events_in_epoch_ = 0;
};

}  // namespace nines
