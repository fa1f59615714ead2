#include "engine/run/reaction_cache.hpp"

#include <utility>

namespace nines {
namespace {

// The cache starts again at either limit, which keeps it below 15 MiB.
constexpr std::size_t kMaxCachedStates = 1U << 16U;
constexpr std::size_t kMaxCachedActions = 1U << 18U;
// The cache is reviewed after this many new states. From the second review on, it is switched off
// if it has too few hits, because recording a state costs about what two hits save.
constexpr std::size_t kStatesPerReview = 2048;
constexpr std::size_t kMinHitsPerNewState = 2;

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

void ReactionCache::begin_recording() {
  actions_.resize(stored_action_count_);
  is_repeatable_ = true;
}

void ReactionCache::end_recording(std::uint64_t key, std::size_t wake_count) {
  const bool is_full = entry_count_ == kMaxCachedStates || actions_.size() >= kMaxCachedActions;
  if (is_full || entry_count_ % kStatesPerReview == 0) {
    const std::size_t new_states =
        entry_count_ - std::exchange(reviewed_entry_count_, entry_count_);
    const bool pays = std::exchange(hit_count_, 0) >= kMinHitsPerNewState * new_states;
    if (is_full || (!pays && entry_count_ > kStatesPerReview)) {
      *this = {};
      if (!pays) entries_.clear();
      return;
    }
  }
  if (2 * ++entry_count_ > entries_.size()) {
    for (const Entry& entry : std::exchange(entries_, std::vector<Entry>(2 * entries_.size()))) {
      if (entry.wake_count != 0) entries_[position_of(entry.key)] = entry;
    }
  }
  if (!is_repeatable_) actions_.resize(stored_action_count_);
  entries_[position_of(key)] = {key, static_cast<std::uint32_t>(stored_action_count_),
                                static_cast<std::uint32_t>(actions_.size() - stored_action_count_),
                                static_cast<std::uint32_t>(wake_count), is_repeatable_};
  stored_action_count_ = actions_.size();
}

}  // namespace nines
