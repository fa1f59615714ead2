// How the Simulator runs the reactions that an event wakes, or repeats their recorded actions.
#include <bit>

#include "engine/run/simulator.hpp"

namespace nines {

/// Passes each action on to the simulator, and records it in the simulator's `ReactionCache`.
class Simulator::ActionRecorder final : public ReactionContext {
 public:
  explicit ActionRecorder(Simulator& simulator)
      : ReactionContext(simulator.model_, &simulator.state_), simulator_(simulator) {
    simulator_.reaction_cache_.begin_recording();
    simulator_.is_recording_ = true;
  }
  ~ActionRecorder() override { simulator_.is_recording_ = false; }

  double numeric_output(SignalFunctionId id, std::size_t i) const override {
    return simulator_.numeric_output(id, i);
  }
  std::size_t choose(std::span<const double> weights) override {
    simulator_.reaction_cache_.mark_as_unrepeatable();
    return simulator_.choose(weights);
  }
  std::optional<double> time_for_skipping_s() const override {
    simulator_.reaction_cache_.mark_as_unrepeatable();
    return simulator_.time_for_skipping_s();
  }
  void skip_ahead(TimerId timer, double elapsed_s) override {
    simulator_.reaction_cache_.mark_as_unrepeatable();
    simulator_.skip_ahead(timer, elapsed_s);
  }
  bool try_reset_periodically(FluidId fluid, double period_s) override {
    record({Kind::reset_periodically, {raw(fluid)}, {}, {period_s}});
    return simulator_.try_reset_periodically(fluid, period_s);
  }
  void set_together(std::span<const Assignment> assignments) override {
    for (const auto& [id, value] : assignments) record({Kind::set, {raw(id), raw(value)}});
    simulator_.set_together(assignments);
  }
  void write_variable(VariableId id, int value) override {
    record({Kind::set, {raw(id), raw(value)}});
    simulator_.write_variable(id, value);
  }

  void start(TimerId timer, DistributionId time) override {
    perform({Kind::start, {raw(timer), raw(time)}});
  }
  void start_aligned_to_cycle(TimerId timer, DistributionId time, TimerId cycle,
                              double cycle_s) override {
    perform({Kind::start_aligned_to_cycle, {raw(timer), raw(time), raw(cycle)}, {}, {cycle_s}});
  }
  void cancel_timer(TimerId timer) override { perform({Kind::cancel, {raw(timer)}}); }
  void set_speed(TimerId timer, double speed) override {
    perform({Kind::set_speed, {raw(timer)}, {}, {speed}});
  }
  void start_repair(FailureModeId mode) override { perform({Kind::start_repair, {raw(mode)}}); }
  void set_repair_speed(FailureModeId mode, double speed) override {
    perform({Kind::set_repair_speed, {raw(mode)}, {}, {speed}});
  }
  void fail(FailureModeId mode) override { perform({Kind::fail, {raw(mode)}}); }
  void reset_age(FailureModeId mode) override { perform({Kind::reset_age, {raw(mode)}}); }
  void set_aging_speed(ComponentId id, double speed) override {
    perform({Kind::set_aging_speed, {raw(id)}, {}, {speed}});
  }
  void restart(ComponentId id) override { perform({Kind::restart, {raw(id)}}); }
  void add_reward(MeasureId measure, RewardAmount amount) override {
    perform({Kind::add_reward,
             {raw(measure), raw(amount.distribution), raw(amount.fluid)},
             {},
             {amount.factor}});
  }
  void set_flow_rate(FluidId fluid, double slope_per_s) override {
    perform({Kind::set_flow_rate, {raw(fluid)}, {}, {slope_per_s}});
  }
  void relax_towards(FluidId fluid, double target, double rate_per_s) override {
    perform({Kind::relax_towards, {raw(fluid)}, {}, {target, rate_per_s}});
  }
  void set_level(FluidId fluid, double value) override {
    perform({Kind::set_level, {raw(fluid)}, {}, {value}});
  }
  void scale_level(FluidId fluid, double factor) override {
    perform({Kind::scale_level, {raw(fluid)}, {}, {factor}});
  }
  void raise_level(FluidId fluid, FluidId amount, FluidId cap) override {
    perform({Kind::raise_level, {raw(fluid), raw(amount), raw(cap)}});
  }
  void lower_level(FluidId fluid, FluidId amount, bool never_goes_negative) override {
    perform({Kind::lower_level, {raw(fluid), raw(amount), raw(never_goes_negative)}});
  }
  void fire_timer_at_level(FluidId fluid, double level, TimerId timer) override {
    perform({Kind::fire_timer_at_level, {raw(fluid), raw(timer)}, {}, {level}});
  }

 private:
  using Kind = RecordedAction::Kind;
  template <class Id>
  static std::uint32_t raw(Id id) {
    return static_cast<std::uint32_t>(id);
  }
  const State& state() const override { return simulator_.state_; }
  void record(RecordedAction action) {
    action.reaction = simulator_.current_reaction_;
    simulator_.reaction_cache_.record(action);
  }
  void perform(const RecordedAction& action) {
    record(action);
    simulator_.perform(action);
  }

  Simulator& simulator_;
};

void Simulator::perform(const RecordedAction& action) {
  using Kind = RecordedAction::Kind;
  const auto [first, second, third] = action.ids;
  const double number = action.numbers[0];
  switch (action.kind) {
    case Kind::set:
      return change_variable(VariableId(first), static_cast<int>(second));
    case Kind::flip_observed_signal:
      return note_observed_flip(first);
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
      if (is_replaying_) settle_replayed_signals();  // observers may read signals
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

void Simulator::run_reactions() {
  if (wake_queue_.empty()) return;
  if (!reaction_cache_.is_enabled()) {
    call_reactions(*this);
    return;
  }
  std::uint64_t key = hash_mix(state_hash_.value());
  for (const auto& [reaction, why] : wake_queue_) {
    const std::uint64_t wake = std::uint64_t{why.source_index} << 32 | index(reaction) << 3 |
                               static_cast<std::uint64_t>(why.kind);
    key = std::rotl(key, 23) * 5 + hash_mix(wake);
  }
  const ReactionCache::Entry* const known = reaction_cache_.find(key);
  if (known == nullptr) {
    ActionRecorder recorder(*this);
    reaction_cache_.end_recording(key, call_reactions(recorder));
  } else if (known->is_repeatable) {
    replay(*known);
  } else {
    call_reactions(*this);
  }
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

/// No reaction reads the states in between, so signal functions are evaluated only at the end.
void Simulator::replay(const ReactionCache::Entry& entry) {
  is_replaying_ = true;
  for (const RecordedAction& action : reaction_cache_.actions_of(entry)) {
    current_reaction_ = action.reaction;
    perform(action);
  }
  settle_replayed_signals();
  wake_count_ += entry.wake_count;
  events_and_wakes_this_instant_ += static_cast<int>(entry.wake_count);
  current_reaction_ = kNone<ReactionId>;
  clear_wakes();
}

void Simulator::settle_replayed_signals() {
  evaluate_stale_functions();
  flipped_signals_with_listeners_.clear();
  for (const std::uint32_t e : recomputed_watched_functions_)
    functions_[e].take_changed_numbers(SignalFunctionState::Audience::reactions);
  recomputed_watched_functions_.clear();
}

}  // namespace nines
