// ReactionCache: remembers what reactions did in a discrete state, so that they need not run again.
#pragma once

#include <bit>
#include <cstdint>
#include <span>
#include <vector>

#include "engine/base/hash.hpp"
#include "engine/contract/model.hpp"

namespace nines {

/// A hash of all that reactions can read, updated at each change; 0 for the model's initial state.
/// It is a sum of one pseudo-random 64-bit number per element, times the element's value.
class DiscreteStateHash {
 public:
  enum class Element : std::uint8_t { mode_failed, restarting, variable, pending_timer, inflow };

  DiscreteStateHash() = default;
  DiscreteStateHash(const Model& model, const State& state);

  void add(Element element, std::size_t i, std::int64_t change) {
    value_ +=
        hash_mix(8 * i + static_cast<std::size_t>(element)) * static_cast<std::uint64_t>(change);
  }
  /// `sign` is 1 when the timer starts and -1 when it ends.
  void add_timer(EventSourceId timer, DistributionId distribution, int sign) {
    add(Element::pending_timer, index(timer),
        sign * static_cast<std::int64_t>(index(distribution) + 1));
  }
  void change_inflow(FluidId fluid, double old_per_s, double new_per_s) {
    const auto hash_of = [](double rate) { return hash_mix(std::bit_cast<std::uint64_t>(rate)); };
    add(Element::inflow, index(fluid),
        static_cast<std::int64_t>(hash_of(new_per_s) - hash_of(old_per_s)));
  }
  std::uint64_t value() const { return value_; }

 private:
  std::uint64_t value_ = 0;
};

/// One call of a `ReactionContext` method. Its ids are in `ids`, its doubles in `numbers`.
struct RecordedAction {
  enum class Kind : std::uint8_t {
    set,
    flip_observed_signal,  ///< a side effect, replayed so that observers are notified
    start,
    start_aligned_to_cycle,
    cancel,
    set_speed,
    start_repair,
    set_repair_speed,
    fail,
    reset_age,
    set_aging_speed,
    restart,
    add_reward,
    set_flow_rate,
    relax_towards,
    set_level,
    scale_level,
    raise_level,
    lower_level,
    fire_timer_at_level,
    reset_periodically
  };
  Kind kind = Kind::set;
  std::uint32_t ids[3]{};
  ReactionId reaction{};
  double numbers[2]{};
};

/// Reactions have no state and read only the discrete state. The same wakes in the same state thus
/// lead to the same actions, unless a reaction makes a random choice or reads the time. Keys are
/// 64-bit hashes: with the cache full, a new state is mistaken for a known one once in 10^14 times.
class ReactionCache {
 public:
  struct Entry {
    std::uint64_t key = 0;
    std::uint32_t first_action = 0;
    std::uint32_t action_count = 0;
    std::uint32_t wake_count = 0;  ///< 0: the entry is empty
    bool is_repeatable = false;
  };

  /// False once the cache has switched itself off because of a low hit rate.
  bool is_enabled() const { return !entries_.empty(); }
  /// Returns null if the key is unknown.
  const Entry* find(std::uint64_t key) {
    const Entry& entry = entries_[position_of(key)];
    if (entry.wake_count == 0) return nullptr;
    ++hit_count_;
    return &entry;
  }
  std::span<const RecordedAction> actions_of(const Entry& entry) const {
    return {actions_.data() + entry.first_action, entry.action_count};
  }

  // Makes a new entry.
  void begin_recording();
  void record(const RecordedAction& action) { actions_.push_back(action); }
  void mark_as_unrepeatable() { is_repeatable_ = false; }
  void end_recording(std::uint64_t key, std::size_t wake_count);

 private:
  static constexpr std::size_t kMinEntries = 64;

  std::size_t position_of(std::uint64_t key) const {
    const std::size_t mask = entries_.size() - 1;
    std::size_t i = (key >> 32) & mask;
    while (entries_[i].key != key && entries_[i].wake_count != 0) i = (i + 1) & mask;
    return i;
  }

  std::vector<Entry> entries_ = std::vector<Entry>(kMinEntries);  ///< open addressing
  std::vector<RecordedAction> actions_;
  std::size_t entry_count_ = 0;
  std::size_t reviewed_entry_count_ = 0;
  std::size_t hit_count_ = 0;            ///< since the last review
  std::size_t stored_action_count_ = 0;  ///< later actions belong to the recording in progress
  bool is_repeatable_ = true;
};

}  // namespace nines
