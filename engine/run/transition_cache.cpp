#include "engine/run/transition_cache.hpp"

#include <utility>

#include "engine/base/check.hpp"

namespace nines {
namespace {

// The cache starts again at this size, not counting the spare capacity of its vectors.
constexpr std::size_t kMaxTransitionCacheBytes = std::size_t{16} << 20U;
// Limits the table's load factor to 1/4, so that most look-ups need only one probe.
constexpr std::size_t kSlotsPerEntry = 4;
// The cache is reviewed after this many misses. From the second review on, it is switched off if it
// has too few hits, because recording a transition costs about what two hits save.
constexpr std::size_t kMissesPerReview = 2048;
constexpr std::size_t kMinHitsPerMiss = 2;

}  // namespace

DiscreteStateHash::DiscreteStateHash(const Model& model, const State& state) {
  for (std::size_t m = 0; m < state.mode_failed.size(); ++m)
    add(Element::mode_failed, m, state.mode_failed[m]);
  for (std::size_t c = 0; c < state.is_restarting.size(); ++c)
    add(Element::restarting, c, state.is_restarting[c]);
  for (std::size_t v = 0; v < state.variables.size(); ++v)
    add(Element::variable, v, state.variables[v] - model.variables[v].initial_value);
  for (std::uint32_t t = 0; t < model.timers.size(); ++t) {
    const EventSourceId timer = model.event_source(TimerId(t));
    const ScheduledEvent& event = state.scheduled_events[index(timer)];
    if (event.is_pending()) add_timer(timer, event.distribution, 1);
  }
  for (std::uint32_t f = 0; f < state.fluids.size(); ++f)
    change_inflow(FluidId(f), 0.0, state.fluids[f].inflow_per_s());
}

void TransitionCache::disable() {
  *this = {};
  entries_.clear();
}

bool TransitionCache::review() {
  const bool is_full = byte_count_ >= kMaxTransitionCacheBytes;
  if (++miss_count_ < kMissesPerReview && !is_full) return false;
  const bool has_enough_hits =
      std::exchange(hit_count_, 0) >= kMinHitsPerMiss * std::exchange(miss_count_, 0);
  if (!has_enough_hits && (is_full || review_count_ > 0)) {
    disable();
    return true;
  }
  ++review_count_;
  if (is_full) *this = {};
  return is_full;
}

void TransitionCache::insert(const Entry& entry) {
  DCHECK(find(entry.key).kind == Entry::Kind::empty, "key {} is stored twice", entry.key);
  if (kSlotsPerEntry * ++entry_count_ > entries_.size()) {
    position_mask_ = 2 * entries_.size() - 1;
    for (const Entry& old : std::exchange(entries_, std::vector<Entry>(2 * entries_.size()))) {
      if (old.kind != Entry::Kind::empty) entries_[position_of(old.key)] = old;
    }
  }
  entries_[position_of(entry.key)] = entry;
  byte_count_ += kSlotsPerEntry * sizeof(Entry);
}

void TransitionCache::add(std::uint64_t key, const TransitionRecord& record) {
  CHECK(is_enabled(), "a record for a disabled cache");
  if (review()) return;
  const auto size_of = [](const auto& list) { return static_cast<std::uint32_t>(list.size()); };
  for (const RecordedChoice& choice : record.choices) {
    if (find(key).kind == Entry::Kind::empty) {
      insert({.key = key, .first = size_of(choices_), .kind = Entry::Kind::choice});
      choices_.push_back(choice);
      byte_count_ += sizeof(choice) + choice.weights.size() * sizeof(double);
    }
    DCHECK(!record.is_repeatable || (find(key).kind == Entry::Kind::choice &&
                                     choice_of(find(key)).weights == choice.weights),
           "reaction {} offers other choices in the same state", index(choice.reaction));
    key = key_after_choice(key, choice.outcome);
  }
  if (find(key).kind != Entry::Kind::empty) return;
  if (!record.is_repeatable) return insert({.key = key, .kind = Entry::Kind::unrepeatable});

  Entry entry{.key = key,
              .new_state_hash = record.new_state_hash,
              .first = size_of(actions_),
              .action_count = size_of(record.actions),
              .change_offsets = {size_of(changes_)},
              .wake_count = static_cast<std::uint32_t>(record.wake_count),
              .kind = Entry::Kind::transition};
  actions_.insert(actions_.end(), record.actions.begin(), record.actions.end());
  byte_count_ += record.actions.size() * sizeof(RecordedAction);
  for (std::size_t target = 0; target < record.changes.size(); ++target) {
    changes_.insert(changes_.end(), record.changes[target].begin(), record.changes[target].end());
    entry.change_offsets[target + 1] = size_of(changes_);
    byte_count_ += record.changes[target].size() * sizeof(StateChange);
  }
  insert(entry);
}

}  // namespace nines
