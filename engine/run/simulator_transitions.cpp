// How the Simulator runs an event and its reactions, or repeats what they did in the same state.
#include <bit>

#include "engine/run/simulator.hpp"
#include "engine/run/transition_recorder.hpp"

namespace nines {

void Simulator::perform(const RecordedAction& action) {
  using Kind = RecordedAction::Kind;
  const auto [first, second, third] = action.ids;
  const double number = action.numbers[0];
  switch (action.kind) {
    case Kind::flip_observed_signal:
      return note_observed_flip(first);
    case Kind::flip_function_output:
      return functions_[first].flip_output(second);
    case Kind::set_function_number:
      functions_[first].set_number(second, number);
      return mark_unreported(first);
    case Kind::skip_choice:
      take_draw_number();
      return;
    case Kind::start:
      return start(TimerId(first), DistributionId(second));
    case Kind::start_aligned_to_cycle:
      return start_aligned_to_cycle(TimerId(first), DistributionId(second), TimerId(third), number);
    case Kind::cancel:
      return cancel_timer(TimerId(first));
    case Kind::set_speed:
      return set_speed(TimerId(first), number);
    case Kind::start_repair:
      return start_repair(FailureModeId(first));
    case Kind::set_repair_speed:
      return set_repair_speed(FailureModeId(first), number);
    case Kind::fail:
      return fail(FailureModeId(first));
    case Kind::reset_age:
      return reset_age(FailureModeId(first));
    case Kind::set_aging_speed:
      return set_aging_speed(ComponentId(first), number);
    case Kind::restart:
      return restart(ComponentId(first));
    case Kind::add_reward:
      return add_reward(MeasureId(first), {number, DistributionId(second), FluidId(third)});
    case Kind::set_flow_rate:
      return set_flow_rate(FluidId(first), number);
    case Kind::relax_towards:
      return relax_towards(FluidId(first), number, action.numbers[1]);
    case Kind::set_level:
      return set_level(FluidId(first), number);
    case Kind::scale_level:
      return scale_level(FluidId(first), number);
    case Kind::raise_level:
      return raise_level(FluidId(first), FluidId(second), FluidId(third));
    case Kind::lower_level:
      return lower_level(FluidId(first), FluidId(second), third != 0);
    case Kind::fire_timer_at_level:
      return fire_timer_at_level(FluidId(first), number, TimerId(second));
    case Kind::reset_periodically:
      try_reset_periodically(FluidId(first), number);
  }
}

void Simulator::queue_wake(ReactionId reaction, WakeReason why) {
  WakeCoalescing& coalescing = wake_coalescing_by_reaction_[index(reaction)];
  if (coalescing == WakeCoalescing::queued) return;
  if (coalescing == WakeCoalescing::idle) coalescing = WakeCoalescing::queued;
  wake_queue_.push_back({reaction, why});
}

void Simulator::clear_wakes() {
  for (const QueuedWake& queued : wake_queue_) {
    WakeCoalescing& coalescing = wake_coalescing_by_reaction_[index(queued.reaction)];
    if (coalescing == WakeCoalescing::queued) coalescing = WakeCoalescing::idle;
  }
  wake_queue_.clear();
  is_replaying_ = false;
}

/// Returns a hash of the discrete state, of `source` and of the wakes that are already queued.
inline std::uint64_t Simulator::transition_key(EventSourceId source) const {
  std::uint64_t key = hash_mix(state_hash_.value() + index(source));
  for (const auto& [reaction, why] : wake_queue_) {
    const std::uint64_t wake = std::uint64_t{why.source_index} << 32 | index(reaction) << 3 |
                               static_cast<std::uint64_t>(why.kind);
    key = std::rotl(key, 23) * 5 + hash_mix(wake);
  }
  return key;
}

/// Draws are pure functions of the causal chain, so choices can be made before anything happens.
const TransitionCache::Entry& Simulator::follow_choices(const TransitionCache::Entry& first) const {
  const TransitionCache::Entry* entry = &first;
  while (entry->kind == TransitionCache::Entry::Kind::choice) {
    const RecordedChoice& choice = transition_cache_.choice_of(*entry);
    const std::size_t outcome =
        pick_weighted(choice.weights, reaction_uniform(choice.reaction, choice.draw_number));
    entry = &transition_cache_.find(TransitionCache::key_after_choice(entry->key, outcome));
  }
  return *entry;
}

void Simulator::run_transition(EventSourceId source) {
  using Kind = TransitionCache::Entry::Kind;
  if (transition_cache_.is_enabled()) {
    const std::uint64_t key = transition_key(source);
    const TransitionCache::Entry* entry = &transition_cache_.find(key);
    if (entry->kind == Kind::choice && draw_hook_ == nullptr) entry = &follow_choices(*entry);
    if (entry->kind == Kind::transition) [[likely]]
      return replay(source, *entry);
    if (entry->kind == Kind::empty) return record_transition(source, key);
  }
  if (source != kNone<EventSourceId>) apply_event(source);
  if (!wake_queue_.empty()) call_reactions(*this);
}

void Simulator::record_transition(EventSourceId source, std::uint64_t key) {
  TransitionRecorder recorder(*this);
  if (source != kNone<EventSourceId>) apply_event(source);
  const std::size_t wake_count = call_reactions(recorder);
  transition_cache_.add(key, recorder.finish(wake_count));
}

/// Calls the queued reactions, and those that they wake in turn. Returns the number of calls.
std::size_t Simulator::call_reactions(ReactionContext& context) {
  std::size_t call_count = 0;
  while (call_count < wake_queue_.size()) {
    const QueuedWake queued = wake_queue_[call_count++];
    current_reaction_ = queued.reaction;
    WakeCoalescing& coalescing = wake_coalescing_by_reaction_[index(current_reaction_)];
    if (coalescing == WakeCoalescing::queued && queued.wake.kind != WakeReason::Kind::timer)
      coalescing = WakeCoalescing::idle;
    const auto& info = model_.reactions[index(queued.reaction)];
    if (++events_and_wakes_this_instant_ > kMaxEventsPerInstant) [[unlikely]]
      throw_endless_loop(info.name);
    info.reaction->wake(context, queued.wake);
  }
  wake_count_ += call_count;
  current_reaction_ = kNone<ReactionId>;
  wake_queue_.clear();
  return call_count;
}

/// The event and the actions update clocks, fluids and components. Variables, signals and wakes
/// are left alone meanwhile, and the recorded changes are applied at the end.
void Simulator::replay(EventSourceId source, const TransitionCache::Entry& entry) {
  is_replaying_ = true;
  if (source != kNone<EventSourceId>) apply_event(source);
  for (const RecordedAction& action : transition_cache_.actions_of(entry)) {
    current_reaction_ = action.reaction;
    perform(action);
  }
  for (const auto [i, amount] : transition_cache_.changes_of(entry, StateChange::kVariable))
    state_.variables[i] += amount;
  for (const auto [i, amount] : transition_cache_.changes_of(entry, StateChange::kGateSum))
    state_.gate_input_sums[i] += amount;
  for (const auto [i, amount] : transition_cache_.changes_of(entry, StateChange::kSignal)) {
    flip_log_.record(i);
    state_.signal_values[i] ^= 1U;
  }
  for (const auto [i, bit] : transition_cache_.changes_of(entry, StateChange::kFunctionInput))
    functions_[i].flip_input(static_cast<std::uint32_t>(bit));
  state_hash_ = entry.new_state_hash;
  wake_count_ += entry.wake_count;
  events_and_wakes_this_instant_ += static_cast<int>(entry.wake_count);
  current_reaction_ = kNone<ReactionId>;
  transition_cache_.count_hit();
  clear_wakes();
}

}  // namespace nines
