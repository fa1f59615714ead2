// TransitionCache: remembers what an event did in a discrete state, so that its reactions need not
// run again, and its signals need not be propagated again.
// States are hashed, because comparing them would cost more than the reactions do. During a replay,
// signals and variables are out of date, so `Observer::on_reward` and a `DrawHook` must not read
// them. A model with guarded gates (32 or more guests on a host) never uses the cache.
//
// Always:
//  - Replaying an entry leaves the state that running the reactions would; the Simulator's
//    invariants check this. Clearing or disabling the cache therefore changes no result.
//  - A key is stored once, and never replaced. All records under a key begin with the same choice.
//  - A record holds net changes, so each signal in it flips exactly once.
//  - The table is at most a quarter full, so a probe ends.
#pragma once

#include <array>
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

/// One call of a `ReactionContext` method, or a side effect of one. Its ids are in `ids`, its
/// doubles in `numbers`.
struct RecordedAction {
  enum class Kind : std::uint8_t {
    flip_observed_signal,  ///< notifies observers
    flip_function_output,
    set_function_number,
    skip_choice,  ///< uses up a random number of the reaction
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
  Kind kind = Kind::start;
  std::uint32_t ids[3]{};
  ReactionId reaction{};
  double numbers[2]{};
};

/// A change of a variable, gate sum or signal by `amount`. For the input of a signal function,
/// `index` is the function and `amount` the position of the input that flips.
struct StateChange {
  enum Target : std::uint8_t { kVariable, kGateSum, kSignal, kFunctionInput, kTargetCount };
  std::uint32_t index = 0;
  std::int32_t amount = 0;
};

/// A call of `ReactionContext::choose`.
struct RecordedChoice {
  ReactionId reaction{};
  std::uint32_t draw_number = 0;  ///< how many random numbers the reaction had used in this event
  std::vector<double> weights;
  std::size_t outcome = 0;
};

/// Everything that one event has done.
struct TransitionRecord {
  std::vector<RecordedAction> actions;
  std::array<std::vector<StateChange>, StateChange::kTargetCount> changes;
  std::vector<RecordedChoice> choices;
  DiscreteStateHash new_state_hash;
  std::size_t wake_count = 0;
  bool is_repeatable = true;  ///< false: a reaction has read the time
};

/// Reactions have no state and read only the discrete state. The same event in the same state, with
/// the same random choices, thus leads to the same actions and to the same new state. Keys are
/// 64-bit hashes: with the cache full, a new state is mistaken for a known one once in 10^14 times.
class TransitionCache {
 public:
  struct Entry {
    enum class Kind : std::uint8_t {
      empty,
      transition,
      choice,  ///< a random choice comes first; look up `key_after_choice`
      unrepeatable
    };
    std::uint64_t key = 0;
    DiscreteStateHash new_state_hash = {};
    std::uint32_t first = 0;  ///< the first action, or the choice
    std::uint32_t action_count = 0;
    std::array<std::uint32_t, StateChange::kTargetCount + 1> change_offsets = {};
    std::uint32_t wake_count = 0;
    Kind kind = Kind::empty;
  };

  /// False once the cache has switched itself off because of a low hit rate.
  bool is_enabled() const { return !entries_.empty(); }
  void disable();
  /// Returns an empty entry if the key is unknown.
  const Entry& find(std::uint64_t key) const { return entries_[position_of(key)]; }
  static std::uint64_t key_after_choice(std::uint64_t key, std::size_t outcome) {
    return hash_mix(key, outcome);
  }
  void count_hit() { ++hit_count_; }
  /// Stores `record` under `key`, extended by each of its choices.
  void add(std::uint64_t key, const TransitionRecord& record);

  std::span<const RecordedAction> actions_of(const Entry& entry) const {
    return {actions_.data() + entry.first, entry.action_count};
  }
  std::span<const StateChange> changes_of(const Entry& entry, StateChange::Target target) const {
    return {changes_.data() + entry.change_offsets[target],
            changes_.data() + entry.change_offsets[target + 1]};
  }
  const RecordedChoice& choice_of(const Entry& entry) const { return choices_[entry.first]; }

 private:
  static constexpr std::size_t kMinEntries = 64;

  std::size_t position_of(std::uint64_t key) const {
    std::size_t i = (key >> 32) & position_mask_;
    while (entries_[i].key != key && entries_[i].kind != Entry::Kind::empty)
      i = (i + 1) & position_mask_;
    return i;
  }
  /// Clears a full cache, and disables one with a low hit rate. Returns true if it did either.
  bool review();
  void insert(const Entry& entry);

  std::vector<Entry> entries_ = std::vector<Entry>(kMinEntries);  ///< open addressing
  std::size_t position_mask_ = kMinEntries - 1;
  std::vector<RecordedAction> actions_;
  std::vector<StateChange> changes_;
  std::vector<RecordedChoice> choices_;
  std::size_t entry_count_ = 0;
  std::size_t byte_count_ = 0;
  std::size_t review_count_ = 0;
  // Since the last review.
  std::size_t hit_count_ = 0;
  std::size_t miss_count_ = 0;
};

}  // namespace nines
