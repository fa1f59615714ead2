// The Simulator's implementation of the `ReactionContext` actions, fault injection and branching.
#include <algorithm>
#include <cmath>
#include <limits>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "engine/run/fluids.hpp"
#include "engine/run/simulator.hpp"

namespace nines {

double Simulator::reaction_uniform(ReactionId reaction, std::uint32_t draw_number) const {
  return uniform_for_choice(options_.seed, state_, model_.reactions[index(reaction)].random_stream,
                            causal_chain_, draw_number);
}

std::uint32_t Simulator::take_draw_number() {
  CHECK(current_reaction_ != kNone<ReactionId>, "a draw outside a reaction");
  EventDrawCounter& count = draws_in_event_by_reaction_[index(current_reaction_)];
  if (count.event != current_event_serial_) count = {current_event_serial_, 0};
  return count.draws++;
}

void Simulator::inject_failure(FailureModeId mode) {
  if (state_.mode_failed[index(mode)] != 0) return;
  ++current_event_serial_;
  causal_chain_ =
      causal_chain_of_mode(model_, mode, state_.scheduled_events[index(mode)].draw_index, false);
  apply_outside_event(model_.event_source(mode));
}

void Simulator::finish_repair(FailureModeId mode) {
  const ScheduledEvent& event = state_.scheduled_events[index(mode)];
  if (state_.mode_failed[index(mode)] == 0 || !event.is_pending()) return;
  ++current_event_serial_;
  causal_chain_ = causal_chain_of_mode(model_, mode, event.draw_index, true);
  apply_outside_event(model_.event_source(mode));
}

void Simulator::apply_outside_event(EventSourceId source) {
  run_transition(source);
  event_queue_.settle_source(source);  // the fast path does not expect its modes to be postponed
  if (event_observer_ != nullptr) event_observer_->on_event(state_.now_s, source, *this);
  if (must_notify_observers_) notify_observers();
}

void Simulator::start(TimerId timer, DistributionId distribution) {
  start_timer(timer, distribution, std::nullopt);
}

void Simulator::start_aligned_to_cycle(TimerId timer, DistributionId distribution,
                                       TimerId cycle_timer, double cycle_s) {
  start_timer(timer, distribution,
              elapsed_cycle_fraction(state_, model_.event_source(cycle_timer), cycle_s));
}

/// Starts a timer. If `uniform` is set, it replaces the random number.
void Simulator::start_timer(TimerId timer, DistributionId distribution,
                            std::optional<double> uniform) {
  const EventSourceId source = model_.event_source(timer);
  ScheduledEvent& s = state_.scheduled_events[index(source)];
  CHECK(!s.is_pending(), "timer {} is pending already", model_.timers[index(timer)].name);
  assign_timer_random_key(model_, state_, source, causal_chain_);
  s.distribution = distribution;
  if (!is_replaying_) state_hash_.add_timer(source, distribution, 1);
  const bool has_dispatcher =
      wake_timer_dispatcher(distribution, WakeReason::Kind::timer_started, timer);
  const double duration_s =
      uniform ? model_.distribution(distribution).draw(*uniform) : draw_timer_s(source);
  schedule_event(source, distribution, duration_s, has_dispatcher ? 0.0 : 1.0);
}

bool Simulator::wake_timer_dispatcher(DistributionId distribution, WakeReason::Kind why,
                                      TimerId timer) {
  const ReactionId dispatcher = distribution == kLevelCrossing
                                    ? kNone<ReactionId>
                                    : distributions_[index(distribution)].dispatcher;
  if (dispatcher == kNone<ReactionId>) return false;
  if (!is_replaying_) wake_queue_.push_back({dispatcher, {why, static_cast<std::uint32_t>(timer)}});
  return true;
}

void Simulator::cancel_timer(TimerId timer) {
  const EventSourceId source = model_.event_source(timer);
  ScheduledEvent& s = state_.scheduled_events[index(source)];
  if (!is_replaying_) state_hash_.add_timer(source, s.distribution, -1);
  wake_timer_dispatcher(s.distribution, WakeReason::Kind::timer_ended, timer);
  if (s.distribution == kLevelCrossing)
    std::erase(level_timers_by_fluid_[index(timer_state(source).watched_fluid)], timer);
  s.distribution = kNone<DistributionId>;
  event_queue_.schedule_lazily(source, kNever);
}

void Simulator::set_speed(TimerId timer, double speed) {
  CHECK(speed >= 0 && state_.scheduled_events[index(model_.event_source(timer))].distribution !=
                          kLevelCrossing,
        "speed {} of timer {}", speed, model_.timers[index(timer)].name);
  set_clock_speed(model_.event_source(timer), speed);
}

void Simulator::start_repair(FailureModeId mode) {
  ScheduledEvent& event = state_.scheduled_events[index(mode)];
  CHECK(state_.mode_failed[index(mode)] != 0 && !event.is_pending(), "{} does not await a repair",
        model_.failure_modes[index(mode)].name);
  schedule_event(model_.event_source(mode), failure_modes_[index(mode)].distributions[1],
                 draw_repair_s(static_cast<std::uint32_t>(mode)), 1.0);
}

void Simulator::set_repair_speed(FailureModeId mode, double speed) {
  CHECK(speed >= 0 && state_.mode_failed[index(mode)] != 0 &&
            model_.failure_modes[index(mode)].repair_start == RepairStart::by_reaction,
        "speed {} of the repair of {}", speed, model_.failure_modes[index(mode)].name);
  set_clock_speed(model_.event_source(mode), speed);
}

void Simulator::fail(FailureModeId mode) {
  CHECK(model_.components[failure_modes_[index(mode)].component].allows_reaction_control,
        "{} is not declared as governed", model_.failure_modes[index(mode)].name);
  if (state_.mode_failed[index(mode)] != 0) return;
  if (replaces_root_cause(model_, mode, causal_chain_.root_cause))
    causal_chain_.root_cause = model_.event_source(mode);
  on_mode_failure(static_cast<std::uint32_t>(mode));
}

void Simulator::reset_age(FailureModeId mode) {
  const auto m = static_cast<std::uint32_t>(mode);
  const std::uint32_t c = failure_modes_[m].component;
  CHECK(model_.components[c].allows_reaction_control, "{} is not declared as governed",
        model_.failure_modes[m].name);
  if (state_.mode_failed[m] != 0) return;
  ScheduledEvent& event = state_.scheduled_events[m];
  ++event.draw_index;
  state_.age_reset_counts.resize(failure_modes_.size());
  ++state_.age_reset_counts[m];
  if (!state_.retained_ages_s.empty()) state_.retained_ages_s[m] = 0.0;
  schedule_event(EventSourceId(m), failure_modes_[m].distributions[0],
                 durations_.duration_s(m, 2 * event.draw_index),
                 state_.down_reason_counts[c] == 0 ? state_.aging_speeds[c] : 0.0);
}

void Simulator::set_aging_speed(ComponentId component, double speed) {
  CHECK(model_.components[index(component)].allows_reaction_control,
        "{} is not declared as governed", model_.components[index(component)].name);
  state_.aging_speeds[index(component)] = speed;
  apply_aging_speed(static_cast<std::uint32_t>(component));
}

void Simulator::restart(ComponentId id) {
  const auto c = static_cast<std::uint32_t>(id);
  const Component& component = model_.components[c];
  CHECK(component.restart_time != kNone<DistributionId>, "{} has no restart", component.name);
  const bool restarting = state_.is_restarting[c] != 0;
  if (state_.down_reason_counts[c] > 0 && !restarting) return;
  ScheduledEvent& event = state_.scheduled_events[index(component.restart_source)];
  assign_timer_random_key(model_, state_, component.restart_source, causal_chain_);
  event.distribution = component.restart_time;
  schedule_event(component.restart_source, component.restart_time,
                 draw_timer_s(component.restart_source), 1.0);
  if (restarting) return;
  set_restarting(c, true);
  state_.down_reason_counts[c] = 1;
  apply_aging_speed(c);
  flip_and_propagate(static_cast<std::uint32_t>(component.up_signal), false);
}

void Simulator::write_variable(VariableId id, int value) {
  change_variable(id, value);
  finish_signal_propagation();
}

void Simulator::set_together(std::span<const Assignment> assignments) {
  for (const auto& [id, value] : assignments) change_variable(id, value);
  finish_signal_propagation();
}

void Simulator::change_variable(VariableId id, int value) {
  const VariableInfo& info = variables_[index(id)];
  CHECK(info.min <= value && value <= info.max, "cell {}: {} outside {}..{}",
        model_.variables[index(id)].name, value, info.min, info.max);
  std::int32_t& stored = state_.variables[index(id)];
  if (stored == value) return;
  const int old_value = stored;
  stored = value;
  state_hash_.add(HashedElement::variable, index(id), value - old_value);
  if (is_recording_) {
    record_.changes[StateChange::kVariable].push_back(
        {static_cast<std::uint32_t>(id), value - old_value});
  }
  if (info.has_watchers) {
    for (const ReactionId reaction : model_.variable_watchers[index(id)])
      queue_wake(reaction, {WakeReason::Kind::variable, static_cast<std::uint32_t>(id)});
  }
  const auto flip = [this](SignalId flag, bool is_true) {
    if (flag != kNone<SignalId>) flip_signal(static_cast<std::uint32_t>(flag), is_true);
  };
  if (old_value == 0 || value == 0) flip(info.nonzero_flag, value != 0);
  if (info.flag_count == 0) return;
  flip(info.flag_for(old_value), false);
  if (info.has_guards) {
    set_guard(info.flag_for(old_value), false);
    set_guard(info.flag_for(value), true);
  }
  flip(info.flag_for(value), true);
}

std::size_t Simulator::choose(std::span<const double> weights) {
  const std::size_t drawn = pick_weighted(weights, next_reaction_uniform());
  if (draw_hook_ == nullptr) return drawn;
  return draw_hook_->override_choice({state_.now_s, causal_chain_.root_cause}, current_reaction_,
                                     weights, drawn);
}

/// Draws a random value that schedules no event: a reward amount, or a fluid's inflow window.
double Simulator::draw_reward_or_window_value(DistributionId distribution) {
  return apply_draw_hook(kNone<EventSourceId>, distribution,
                         model_.distribution(distribution).draw(next_reaction_uniform()));
}

void Simulator::add_reward(MeasureId measure, RewardAmount amount) {
  double value = amount.factor;
  if (amount.distribution != kNone<DistributionId>)
    value *= draw_reward_or_window_value(amount.distribution);
  if (amount.fluid != kNone<FluidId>) value *= read_level_or_windowed_inflow(amount.fluid);
  for (Observer* observer : observers_) observer->on_reward(snapshot(), measure, value);
}

void Simulator::advance_fluid_to_now(FluidId id) {
  FluidState& fluid = state_.fluids[index(id)];
  fluid.level = level_at(fluid, model_.fluids[index(id)], state_.now_s);
  fluid.updated_at_s = state_.now_s;
}

/// Returns the fluid's level or, if it has a window, its inflow within a freshly drawn window.
double Simulator::read_level_or_windowed_inflow(FluidId id) {
  const FluidDefinition& definition = model_.fluids[index(id)];
  if (definition.inflow_window == kNone<DistributionId>) {
    return level_at(state_.fluids[index(id)], definition, state_.now_s);
  }
  return inflow_in_last_window(state_, id, definition,
                               draw_reward_or_window_value(definition.inflow_window));
}

void Simulator::reschedule_level_crossings(FluidId id) {
  for (const TimerId timer : level_timers_by_fluid_[index(id)]) {
    const EventSourceId source = model_.event_source(timer);
    ScheduledEvent& s = state_.scheduled_events[index(source)];
    // A timer whose level is reached at this instant still fires, whatever the new flow is.
    if (s.updated_at_s <= state_.now_s) continue;
    s.updated_at_s = crossing_time_s(state_.fluids[index(id)], model_.fluids[index(id)],
                                     s.remaining_s, state_.now_s);
    event_queue_.schedule_lazily(source, s.updated_at_s);
  }
}

void Simulator::set_flow_rate(FluidId id, double slope_per_s) {
  advance_fluid_to_now(id);
  FluidState& fluid = state_.fluids[index(id)];
  if (!is_replaying_) state_hash_.change_inflow(id, fluid.inflow_per_s(), slope_per_s);
  fluid.flow = FluidState::Flow::linear;
  fluid.slope_per_s = slope_per_s;
  record_inflow(state_, id, model_.fluids[index(id)]);
  reschedule_level_crossings(id);
}

void Simulator::relax_towards(FluidId id, double target, double rate_per_s) {
  advance_fluid_to_now(id);
  FluidState& fluid = state_.fluids[index(id)];
  if (!is_replaying_) state_hash_.change_inflow(id, fluid.inflow_per_s(), target * rate_per_s);
  fluid.flow = FluidState::Flow::relaxing;
  fluid.target_level = target;
  fluid.relaxation_rate_per_s = rate_per_s;
  reschedule_level_crossings(id);
}

void Simulator::set_level(FluidId id, double value) {
  advance_fluid_to_now(id);
  state_.fluids[index(id)].level =
      std::clamp(value, model_.fluids[index(id)].min_level, model_.fluids[index(id)].max_level);
  reset_inflow_history(state_, id, model_.fluids[index(id)]);
  reschedule_level_crossings(id);
}

void Simulator::scale_level(FluidId id, double factor) {
  advance_fluid_to_now(id);
  set_level(id, factor * state_.fluids[index(id)].level);
}

void Simulator::raise_level(FluidId id, FluidId amount_source, FluidId cap) {
  const double amount = read_level_or_windowed_inflow(amount_source);
  advance_fluid_to_now(id);
  double raised = state_.fluids[index(id)].level + amount;
  if (cap != kNone<FluidId>) {
    advance_fluid_to_now(cap);
    raised = std::min(raised, state_.fluids[index(cap)].level);
  }
  set_level(id, raised);
}

void Simulator::lower_level(FluidId id, FluidId amount_source, bool) {
  advance_fluid_to_now(id);
  advance_fluid_to_now(amount_source);
  set_level(id, state_.fluids[index(id)].level - state_.fluids[index(amount_source)].level);
}

double Simulator::level_of(FluidId id) {
  return level_at(state_.fluids[index(id)], model_.fluids[index(id)], state_.now_s);
}

void Simulator::fire_timer_at_level(FluidId id, double level, TimerId timer) {
  const EventSourceId source = model_.event_source(timer);
  ScheduledEvent& s = state_.scheduled_events[index(source)];
  CHECK(!s.is_pending(), "timer {} is pending already", model_.timers[index(timer)].name);
  assign_timer_random_key(model_, state_, source, causal_chain_);
  s.distribution = kLevelCrossing;
  state_hash_.add_timer(source, kLevelCrossing, 1);
  s.remaining_s = level;
  s.updated_at_s = kNever;
  timer_state(source).watched_fluid = id;
  state_.clock_speeds[index(source)] = 1.0;
  level_timers_by_fluid_[index(id)].push_back(timer);
  advance_fluid_to_now(id);
  reschedule_level_crossings(id);
}

// ---- Branches ----

State make_branch(const Model& model, const State& state, std::uint64_t seed,
                  std::uint64_t branch_number) {
  State branched = state;
  branched.branch_id = hash_mix(state.branch_id, branch_number);
  for (std::size_t i = 0; i < branched.scheduled_events.size(); ++i) {
    ScheduledEvent& event = branched.scheduled_events[i];
    if (!event.is_pending() || event.distribution == kLevelCrossing) continue;
    advance_event_clock(event, branched.clock_speeds[i], branched.now_s);
    event.remaining_s =
        model.distribution(event.distribution)
            .draw_residual(event.age_s,
                           uniform_for_event(model, seed, branched,
                                             EventSourceId(static_cast<std::uint32_t>(i))));
  }
  return branched;
}

void Simulator::fork_from(const Simulator& other, std::uint64_t branch) {
  close_guards();
  state_ = other.state_;
  open_guards();
  state_hash_ = other.state_hash_;
  flip_log_.invalidate();
  set_branch(branch);
  event_queue_ = other.event_queue_;
  level_timers_by_fluid_ = other.level_timers_by_fluid_;
  for (std::size_t e = 0; e < functions_.size(); ++e) functions_[e].copy_from(other.functions_[e]);
  unreported_functions_.clear();
  unreported_signals_.clear();
  if (!observers_.empty()) reported_signal_values_ = state_.signal_values;
  run_control_ = {};
  causal_chain_ = {};
  failures_this_instant_.clear();
  events_and_wakes_this_instant_ = 0;
  must_notify_observers_ = false;
}

void Simulator::set_remaining_time(EventSourceId source, double remaining_s) {
  ScheduledEvent& event = state_.scheduled_events[index(source)];
  const double speed = state_.clock_speeds[index(source)];
  CHECK(event.is_pending() && event.distribution != kLevelCrossing, "{} waits for no time",
        model_.event_source_name(source));
  advance_event_clock(event, speed, state_.now_s);
  event.remaining_s = remaining_s;
  event_queue_.schedule(source, fire_time_s(event, speed));
}

}  // namespace nines
