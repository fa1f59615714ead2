// EventQueue: orders pending events in a tournament tree.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/ids.hpp"

namespace nines {

/// The time of an event that never happens.
inline constexpr double kNever = std::numeric_limits<double>::infinity();

/// Holds one time per event source, and yields the earliest in (time, source) order.
///
/// Each source is a leaf, and each inner node holds the earlier of its two children (Knuth, The Art
/// of Computer Programming 3, section 5.2.3). An update follows a fixed path to the root. Unlike in
/// a heap or a calendar queue, no branch depends on a random time, so none is mispredicted.
class EventQueue {
 public:
  explicit EventQueue(std::size_t source_count)
      : leaf_count_(std::bit_ceil(std::max<std::size_t>(source_count, 1))),
        times_(2 * leaf_count_, bits_of(kNever)),
        sources_(2 * leaf_count_),
        postponed_times_(leaf_count_, kNotPostponed),
        source_count_(source_count) {
    for (std::size_t i = 0; i < leaf_count_; ++i)
      sources_[leaf_count_ + i] = static_cast<std::uint32_t>(i);
  }

  /// Gives each source i the time `time_of(i)`. Faster than scheduling them one by one.
  template <class TimeOf>
  void schedule_all(TimeOf time_of) {
    for (std::size_t i = 0; i < source_count_; ++i) times_[leaf_count_ + i] = bits_of(time_of(i));
    std::ranges::fill(postponed_times_, kNotPostponed);
    for (std::size_t first = leaf_count_, count = source_count_; first > 1;) {
      first /= 2;
      count = (count + 1) / 2;
      for (std::size_t node = first; node < first + count; ++node) {
        const std::size_t winner = 2 * node + (times_[2 * node + 1] < times_[2 * node] ? 1 : 0);
        times_[node] = times_[winner];
        sources_[node] = sources_[winner];
      }
    }
  }

  /// Schedules or reschedules the event of a source. `kNever` removes it from the queue.
  [[gnu::noinline]] void schedule(EventSourceId id, double time_s) {
    postponed_times_[index(id)] = kNotPostponed;
    move(id, time_s);
  }
  /// Like `schedule`, but a later time is only noted until the old one comes up. A clock that is
  /// paused and resumed thus costs nothing. Call `settle` before reading the earliest event.
  /// This is common: a failure pauses the other modes of its component until the repair.
  void schedule_lazily(EventSourceId id, double time_s) {
    if (bits_of(time_s) <= times_[leaf_count_ + index(id)]) return schedule(id, time_s);
    postponed_times_[index(id)] = time_s;
  }
  /// Moves the event to its true time, if it is postponed.
  void settle_source(EventSourceId id) {
    if (postponed_times_[index(id)] != kNotPostponed) schedule(id, postponed_times_[index(id)]);
  }
  /// Moves postponed events to their true times, until the earliest event is not one of them.
  void settle() {
    while (postponed_times_[sources_[1]] != kNotPostponed)
      schedule(next_source(), postponed_times_[sources_[1]]);
  }
  /// Like `schedule`, for an event that is known not to be postponed.
  [[gnu::always_inline]] void move(EventSourceId id, double time_s) {
    DCHECK(time_s >= 0 && postponed_times_[index(id)] == kNotPostponed,
           "source {} is postponed, or cannot move to {} s", index(id), time_s);
    std::uint64_t* const times = times_.data();
    std::uint32_t* const sources = sources_.data();
    std::size_t node = leaf_count_ + index(id);
    std::uint64_t time = bits_of(time_s);
    auto source = static_cast<std::uint32_t>(id);
    times[node] = time;
    while (node > 1) {
      const std::uint64_t sibling_time = times[node ^ 1U];
      // All ones if the sibling wins. A left sibling has the lower source, so it also wins a tie.
      const auto mask =
          static_cast<std::uint32_t>((sibling_time - (node & 1U) - time) >> 63U) * ~0U;
      source ^= (source ^ sources[node ^ 1U]) & mask;
      time = std::min(time, sibling_time);
      node /= 2;
      times[node] = time;
      sources[node] = source;
    }
  }

  /// Returns the true time of a source's event, even if it is postponed.
  double scheduled_time_s(EventSourceId id) const {
    const double postponed_s = postponed_times_[index(id)];
    if (postponed_s != kNotPostponed) return postponed_s;
    return std::bit_cast<double>(times_[leaf_count_ + index(id)]);
  }
  /// Returns the time of the earliest event; infinity if the queue is empty.
  double next_time_s() const { return std::bit_cast<double>(times_[1]); }
  /// Returns the source of the earliest event, whose time must be finite.
  EventSourceId next_source() const { return EventSourceId(sources_[1]); }
  /// Returns the earliest source among the 1 / 2^`depth` of all sources around `id`. Its event is
  /// about 2^`depth` events away, which is the time to prefetch its data.
  std::uint32_t earliest_near(EventSourceId id, int depth) const {
    return sources_[(leaf_count_ + index(id)) >> (std::countr_zero(leaf_count_) - depth)];
  }
  void prefetch(std::uint32_t source) const {
    for (const int level : {0, 1, 2, 3}) {
      __builtin_prefetch(&times_[(leaf_count_ + source) >> level]);
      __builtin_prefetch(&sources_[(leaf_count_ + source) >> level]);
    }
  }

 private:
  static constexpr double kNotPostponed = 0.0;  ///< no event can be postponed to this time

  /// Times are not negative, so they sort like their bits. Adding 0 turns -0 into +0.
  static std::uint64_t bits_of(double time_s) { return std::bit_cast<std::uint64_t>(time_s + 0.0); }

  // Node 1 is the root, and node i has the children 2i and 2i + 1.
  std::size_t leaf_count_;
  std::vector<std::uint64_t> times_;
  std::vector<std::uint32_t> sources_;
  std::vector<double> postponed_times_;  ///< by source
  std::size_t source_count_;
};

}  // namespace nines
