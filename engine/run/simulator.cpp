#include "engine/run/simulator.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <functional>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/random/random.hpp"
#include "engine/run/draw_addresses.hpp"
#include "engine/run/fluids.hpp"

namespace nines {

// ---- Random draws ----

double Simulator::draw_repair_s(std::uint32_t mode) {
  const DistributionId id = failure_modes_[mode].distributions[1];
  const double drawn_s =
      failure_modes_[mode].repair_depends_on_start_time
          ? model_.distribution(id).draw_at(
                state_.now_s, uniform_for_event(model_, options_.seed, state_, EventSourceId(mode)))
          : durations_.duration_s(mode, 2 * state_.scheduled_events[mode].draw_index + 1);
  return apply_draw_hook(EventSourceId(mode), id, drawn_s);
}

double Simulator::draw_lifetime_s(std::uint32_t mode) {
  if (!failure_modes_[mode].keeps_age_after_repair)
    return durations_.duration_s(mode, 2 * state_.scheduled_events[mode].draw_index);
  return model_.distribution(failure_modes_[mode].distributions[0])
             .draw_residual(state_.retained_ages_s[mode],
                            uniform_for_event(model_, options_.seed, state_, EventSourceId(mode))) /
         options_.failure_acceleration;
}

double Simulator::draw_timer_s(EventSourceId source) {
  const DistributionId distribution = state_.scheduled_events[index(source)].distribution;
  DistributionInfo& info = distributions_[index(distribution)];
  if (info.kind == DistributionInfo::Kind::unknown) [[unlikely]] {
    const bool is_constant =
        !info.distribution->depends_on_start_time() && info.distribution->cv() == 0;
    info.kind = is_constant ? DistributionInfo::Kind::constant : DistributionInfo::Kind::random;
    if (is_constant) info.constant_s = info.distribution->draw(0.5);
  }
  const double drawn_s =
      info.kind == DistributionInfo::Kind::constant
          ? info.constant_s
          : info.distribution->draw_at(state_.now_s,
                                       uniform_for_event(model_, options_.seed, state_, source));
  return apply_draw_hook(source, distribution, drawn_s);
}

// ---- Scheduled events ----

void Simulator::schedule_event(EventSourceId source, DistributionId distribution, double duration_s,
                               double speed) {
  DCHECK(duration_s >= 0, "{} takes {} s", model_.event_source_name(source), duration_s);
  ScheduledEvent& s = state_.scheduled_events[index(source)];
  s.updated_at_s = state_.now_s;
  s.age_s = 0.0;
  s.remaining_s = duration_s;
  s.distribution = distribution;
  state_.clock_speeds[index(source)] = speed;
  event_queue_.schedule_lazily(source, fire_time_s(s, speed));
}

void Simulator::set_clock_speed(EventSourceId source, double speed) {
  ScheduledEvent& s = state_.scheduled_events[index(source)];
  double& current_speed = state_.clock_speeds[index(source)];
  if (!s.is_pending() || current_speed == speed) return;
  advance_event_clock(s, current_speed, state_.now_s);
  current_speed = speed;
  event_queue_.schedule_lazily(source, fire_time_s(s, speed));
}

void Simulator::apply_aging_speed(std::uint32_t component) {
  const Component& info = model_.components[component];
  const double speed =
      state_.down_reason_counts[component] == 0 ? state_.aging_speeds[component] : 0.0;
  for (std::uint32_t m = info.first_mode; m < info.first_mode + info.mode_count; ++m) {
    if (state_.mode_failed[m] == 0) set_clock_speed(EventSourceId(m), speed);
  }
}

// ---- Events and their propagation ----

void Simulator::flip_signal(std::uint32_t signal, bool value) {
  DCHECK((state_.signal_values[signal] != 0) != value && !is_replaying_,
         "signal {} is set to {} twice", model_.signals[signal].name, value);
  state_.signal_values[signal] = value ? 1 : 0;
  flip_log_.record(signal);
  if (is_recording_) record_.changes[StateChange::kSignal].push_back({signal, value ? 1 : -1});
  const SignalInfo& info = signals_[signal];
  for (std::uint32_t p = info.gate_links_begin; p < info.gate_links_end; ++p) {
    const Signal::GateLink link = gate_links_[p];
    const GateInfo& gate = gates_[link.gate];
    const std::int32_t before = state_.gate_input_sums[link.gate];
    const std::int32_t after = value ? before + link.weight : before - link.weight;
    state_.gate_input_sums[link.gate] = after;
    if ((before >= gate.threshold) != (after >= gate.threshold))
      flip_signal(gate.signal, after >= gate.threshold);
  }
  if (info.is_function_input) {
    for (const Signal::FunctionLink link : model_.reader_functions_by_signal[signal]) {
      functions_[link.function].flip_input(link.bit);
      mark_stale(link.function);
    }
  }
  if (info.has_listeners) flipped_signals_with_listeners_.push_back(signal);
}

void Simulator::mark_stale(std::uint32_t function) {
  if (std::exchange(functions_[function].is_stale, true)) return;
  stale_functions_.push_back(function);
  if (stale_functions_.size() > 1) std::ranges::push_heap(stale_functions_, std::greater<>());
}

/// Evaluates signal function `e`, and flips the output signals that changed.
void Simulator::evaluate_function(std::uint32_t e) {
  SignalFunctionState& function = functions_[e];
  function.is_stale = false;
  function.evaluate([this](SignalId signal, bool value) {
    flip_signal(static_cast<std::uint32_t>(signal), value);
  });
  if (function.changed_numbers().empty()) return;
  mark_unreported(e);
  if (!model_.numeric_output_watchers[e].empty()) recomputed_watched_functions_.push_back(e);
  if (!is_recording_) return;
  for (const auto& [i, old_value] : function.changed_numbers())
    recorded_numbers_.push_back({e, i, recorded_numbers_.size(), old_value});
}

void Simulator::mark_unreported(std::uint32_t e) {
  must_notify_observers_ = true;
  if (!std::exchange(functions_[e].is_unreported, true)) unreported_functions_.push_back(e);
}

/// Queues, in their order, the reactions that watch a number of function `e` that has changed.
void Simulator::wake_numeric_output_watchers(std::uint32_t e) {
  const JaggedArray<ReactionId>& watchers = model_.watchers_by_numeric_output[e];
  watchers_to_wake_.clear();
  for (const ReactionId reaction : watchers[functions_[e].number_count()])
    watchers_to_wake_.push_back(reaction);
  for (const SignalFunctionState::ChangedNumber& changed : functions_[e].changed_numbers()) {
    for (const ReactionId reaction : watchers[changed.index]) watchers_to_wake_.push_back(reaction);
  }
  if (!std::ranges::is_sorted(watchers_to_wake_)) std::ranges::sort(watchers_to_wake_);
  for (std::size_t i = 0; i < watchers_to_wake_.size(); ++i) {
    if (i == 0 || watchers_to_wake_[i] != watchers_to_wake_[i - 1])
      queue_wake(watchers_to_wake_[i], {WakeReason::Kind::signal_function, e});
  }
}

/// Re-evaluates the signal functions whose inputs flipped, in dependency order.
void Simulator::evaluate_stale_functions() {
  while (!stale_functions_.empty()) {
    if (stale_functions_.size() > 1) std::ranges::pop_heap(stale_functions_, std::greater<>());
    const std::uint32_t e = stale_functions_.back();
    stale_functions_.pop_back();
    evaluate_function(e);
  }
}

void Simulator::note_observed_flip(std::uint32_t signal) {
  last_flip_cause_by_signal_[signal] = causal_chain_.root_cause;
  must_notify_observers_ = true;
  unreported_signals_.push_back(signal);
  if (is_recording_)
    record_.actions.push_back({RecordedAction::Kind::flip_observed_signal, {signal}});
}

/// Lets all signals settle, then queues the watching reactions in signal order. A signal that
/// flipped twice counts as unchanged.
void Simulator::propagate_changes() {
  evaluate_stale_functions();
  if (flipped_signals_with_listeners_.size() > 1)
    std::sort(flipped_signals_with_listeners_.begin(), flipped_signals_with_listeners_.end());
  for (std::size_t i = 0; i < flipped_signals_with_listeners_.size(); ++i) {
    const std::uint32_t signal = flipped_signals_with_listeners_[i];
    if (i + 1 < flipped_signals_with_listeners_.size() &&
        flipped_signals_with_listeners_[i + 1] == signal) {
      ++i;  // two flips cancel out
      continue;
    }
    for (const ReactionId reaction : model_.signal_watchers[signal]) {
      queue_wake(reaction, {WakeReason::Kind::signal, signal});
    }
    if (signals_[signal].observer_bits != 0) note_observed_flip(signal);
  }
  flipped_signals_with_listeners_.clear();
  for (const std::uint32_t e : recomputed_watched_functions_) wake_numeric_output_watchers(e);
  recomputed_watched_functions_.clear();
}

void Simulator::flip_and_propagate(std::uint32_t signal, bool value) {
  flip_source_signal(signal, value);
  finish_signal_propagation();
}

void Simulator::wake_mode_watchers(std::uint32_t mode) {
  for (const ReactionId reaction : model_.mode_watchers[mode]) {
    queue_wake(reaction, {WakeReason::Kind::mode, mode});
  }
}

void Simulator::set_restarting(std::uint32_t component, bool is_restarting) {
  state_.is_restarting[component] = is_restarting ? 1 : 0;
  if (!is_replaying_) state_hash_.add(HashedElement::restarting, component, is_restarting ? 1 : -1);
}

/// Also flips the mode's own signal, but not that of its component.
void Simulator::set_mode_failed(std::uint32_t mode, bool has_failed) {
  state_.mode_failed[mode] = has_failed ? 1 : 0;
  if (is_replaying_) return;
  state_hash_.add(HashedElement::mode_failed, mode, has_failed ? 1 : -1);
  const SignalId signal = failure_modes_[mode].not_failed_signal;
  if (signal != kNone<SignalId>) flip_signal(static_cast<std::uint32_t>(signal), !has_failed);
}

void Simulator::on_mode_failure(std::uint32_t mode) {
  const ModeInfo& info = failure_modes_[mode];
  ScheduledEvent& event = state_.scheduled_events[mode];
  if (info.keeps_age_after_repair) accumulate_retained_age(model_, state_, mode);
  set_mode_failed(mode, true);
  failures_this_instant_.add(state_.now_s, {FailureModeId(mode), causal_chain_.root_cause});
  if (info.is_repaired_at_once) {
    schedule_event(EventSourceId(mode), info.distributions[1], draw_repair_s(mode), 1.0);
  } else {
    event.distribution = kNone<DistributionId>;
    event_queue_.schedule_lazily(EventSourceId(mode), kNever);
  }
  if (info.takes_component_down) {
    const std::uint32_t c = info.component;
    if (state_.is_restarting[c] != 0) {
      // The failure aborts the restart, which begins again after the repair.
      set_restarting(c, false);
      const EventSourceId restart = model_.components[c].restart_source;
      state_.scheduled_events[index(restart)].distribution = kNone<DistributionId>;
      event_queue_.schedule_lazily(restart, kNever);
    } else if (state_.down_reason_counts[c]++ == 0) {
      apply_aging_speed(c);
      flip_source_signal(info.signal, false);
    }
  }
  finish_signal_propagation();
  if (!is_replaying_ && info.has_listeners) wake_mode_watchers(mode);
}

void Simulator::on_mode_repair(std::uint32_t mode) {
  const ModeInfo& info = failure_modes_[mode];
  const std::uint32_t c = info.component;
  ScheduledEvent& event = state_.scheduled_events[mode];
  set_mode_failed(mode, false);
  ++event.draw_index;
  if (info.takes_component_down) {
    schedule_event(EventSourceId(mode), info.distributions[0], draw_lifetime_s(mode), 0.0);
    const Component& component = model_.components[c];
    if (state_.down_reason_counts[c] == 1 && component.restart_time != kNone<DistributionId>) {
      set_restarting(c, true);  // the component stays down until the restart ends
      assign_timer_random_key(model_, state_, component.restart_source, causal_chain_);
      state_.scheduled_events[index(component.restart_source)].distribution =
          component.restart_time;
      schedule_event(component.restart_source, component.restart_time,
                     draw_timer_s(component.restart_source), 1.0);
    } else if (--state_.down_reason_counts[c] == 0) {
      apply_aging_speed(c);
      flip_source_signal(info.signal, true);
    }
  } else {
    schedule_event(EventSourceId(mode), info.distributions[0], draw_lifetime_s(mode),
                   state_.down_reason_counts[c] == 0 ? state_.aging_speeds[c] : 0.0);
  }
  finish_signal_propagation();
  if (!is_replaying_ && info.has_listeners) wake_mode_watchers(mode);
}

void Simulator::on_component_up(std::uint32_t component) {
  apply_aging_speed(component);
  flip_and_propagate(static_cast<std::uint32_t>(model_.components[component].up_signal), true);
}

void Simulator::fire_event(EventSourceId source) {
  DCHECK(state_.scheduled_events[index(source)].is_pending(), "{} fires after it was cancelled",
         model_.event_source_name(source));
  ++event_count_;
  ++current_event_serial_;
  const std::size_t i = index(source);
  causal_chain_ = i < failure_modes_.size() ? chain_of_mode(static_cast<std::uint32_t>(i),
                                                            state_.scheduled_events[i].draw_index,
                                                            state_.mode_failed[i] != 0)
                                            : causal_chain_of_timer(model_, state_, source);
  run_transition(source);
  event_queue_.settle_source(source);
  if (event_observer_ != nullptr) [[unlikely]] {
    event_observer_->on_event(state_.now_s, source, *this);
  }
}

void Simulator::apply_event(EventSourceId source) {
  const auto mode = static_cast<std::uint32_t>(source);
  if (mode >= failure_modes_.size()) return end_timer_or_restart(source);
  state_.mode_failed[mode] == 0 ? on_mode_failure(mode) : on_mode_repair(mode);
}

void Simulator::end_timer_or_restart(EventSourceId source) {
  ScheduledEvent& event = state_.scheduled_events[index(source)];
  const DistributionId distribution = std::exchange(event.distribution, kNone<DistributionId>);
  event_queue_.schedule_lazily(source, kNever);
  const std::size_t position = index(source) - failure_modes_.size();
  const std::size_t restart_count = model_.restartable_components.size();
  if (position < restart_count) {
    const auto c = static_cast<std::uint32_t>(model_.restartable_components[position]);
    set_restarting(c, false);
    state_.down_reason_counts[c] = 0;
    return on_component_up(c);
  }
  const auto timer = static_cast<std::uint32_t>(position - restart_count);
  if (distribution == kLevelCrossing) {
    // Set the level exactly to the target, to avoid rounding errors.
    const std::size_t fluid = index(timer_state(source).watched_fluid);
    state_.fluids[fluid].level = event.remaining_s;
    state_.fluids[fluid].updated_at_s = state_.now_s;
    std::erase(level_timers_by_fluid_[fluid], TimerId(timer));
  }
  if (is_replaying_) return;
  state_hash_.add_timer(source, distribution, -1);
  wake_timer_dispatcher(distribution, WakeReason::Kind::timer_ended, TimerId(timer));
  wake_queue_.push_back({model_.timers[timer].owner, {WakeReason::Kind::timer, timer}});
}

void Simulator::notify_observers() {
  must_notify_observers_ = run_control_.instant_end_subscriber_count > 0;
  ObserverRunView view = snapshot();
  if (!std::ranges::is_sorted(unreported_signals_)) std::ranges::sort(unreported_signals_);
  for (const std::uint32_t signal : unreported_signals_) {
    if (reported_signal_values_[signal] == state_.signal_values[signal]) continue;
    reported_signal_values_[signal] = state_.signal_values[signal];
    for (unsigned bits = signals_[signal].observer_bits; bits != 0; bits &= bits - 1) {
      observers_[static_cast<std::size_t>(std::countr_zero(bits))]->on_signal_change(
          view, SignalId(signal), reported_signal_values_[signal] != 0,
          last_flip_cause_by_signal_[signal]);
    }
  }
  unreported_signals_.clear();
  if (unreported_functions_.size() > 1) std::ranges::sort(unreported_functions_);
  for (const std::uint32_t e : unreported_functions_) {
    SignalFunctionState& function = functions_[e];
    function.is_unreported = false;
    view.changed_numeric_outputs = function.take_unreported_numbers();
    if (!view.changed_numeric_outputs.empty()) report_numeric_outputs(e, view);
  }
  view.changed_numeric_outputs = {};
  unreported_functions_.clear();
  if (run_control_.instant_end_subscriber_count > 0) {
    for (Observer* observer : observers_) observer->on_instant_end(view);
    must_notify_observers_ = true;
  }
}

void Simulator::report_numeric_outputs(std::uint32_t e, const ObserverRunView& view) {
  for (Observer* observer : observers_) {
    observer->on_numeric_outputs_change(view, SignalFunctionId(e),
                                        {functions_[e].numbers(), functions_[e].number_count()});
  }
}

// ---- Running ----

void Simulator::begin_run(std::uint32_t run) {
  reset(run);
  initialize_run();
  resync_observers_with_state();
}

/// Restores the initial state, except the failure modes' events, which `initialize_run` overwrites.
void Simulator::reset(std::uint32_t run) {
  const State& initial = model_.initial_state;
  close_guards();
  state_.run_index = run;
  state_.branch_id = initial.branch_id;
  state_.now_s = initial.now_s;
  std::fill(state_.mode_failed.begin(), state_.mode_failed.end(), std::uint8_t{0});
  std::fill(state_.down_reason_counts.begin(), state_.down_reason_counts.end(), std::uint16_t{0});
  std::fill(state_.is_restarting.begin(), state_.is_restarting.end(), std::uint8_t{0});
  std::fill(state_.aging_speeds.begin(), state_.aging_speeds.end(), 1.0);
  state_.age_reset_counts.clear();
  state_.retained_ages_s.clear();
  std::fill(state_.clock_speeds.begin(), state_.clock_speeds.end(), 1.0);
  std::fill(state_.scheduled_events.begin() + static_cast<std::ptrdiff_t>(failure_modes_.size()),
            state_.scheduled_events.end(), ScheduledEvent{});
  state_.variables = initial.variables;
  state_.fluids = initial.fluids;
  for (auto& history : state_.inflow_histories) history.clear();
  state_.timers = initial.timers;
  state_.signal_values = initial.signal_values;
  state_.gate_input_sums = initial.gate_input_sums;
  open_guards();
  state_hash_ = {};
  flip_log_.invalidate();
}

void Simulator::initialize_run() {
  for (auto& timers : level_timers_by_fluid_) timers.clear();
  clear_wakes();
  events_and_wakes_this_instant_ = 0;
  unreported_signals_.clear();
  unreported_functions_.clear();
  failures_this_instant_.clear();
  must_notify_observers_ = false;
  causal_chain_ = {};
  ++current_event_serial_;
  durations_.begin_run(state_.run_index, state_.branch_id);
  for (std::size_t e = 0; e < functions_.size(); ++e)
    functions_[e].reset(initial_function_inputs_[e].data());

  const bool equilibrium = options_.start_condition == StartCondition::equilibrium;
  for (std::uint32_t m = 0; m < failure_modes_.size(); ++m) {
    ScheduledEvent& event = state_.scheduled_events[m];
    event = {0.0, 0.0, durations_.duration_s(m, 0), failure_modes_[m].distributions[0], 0};
    if (equilibrium || failure_modes_[m].has_initial_age) {
      const InitialModeState initial =
          draw_initial_mode_state(model_, options_.seed, state_, FailureModeId(m), equilibrium);
      event.remaining_s = initial.remaining_s;
      event.age_s = initial.age_s;
      if (initial.has_failed) {
        event.distribution = failure_modes_[m].distributions[1];
        set_mode_failed(m, true);
        if (failure_modes_[m].takes_component_down) {
          state_.down_reason_counts[failure_modes_[m].component] = 1;
          flip_signal(failure_modes_[m].signal, false);
        }
      }
    }
  }
  event_queue_.schedule_all([this](std::size_t source) {
    return source < failure_modes_.size() ? state_.scheduled_events[source].remaining_s : kNever;
  });
  finish_signal_propagation();
  clear_wakes();
  unreported_signals_.clear();
  notify_run_begin();
  for (std::size_t r = 0; r < model_.reactions.size(); ++r) {
    wake_queue_.push_back(
        {ReactionId(static_cast<std::uint32_t>(r)), {WakeReason::Kind::run_start, 0}});
  }
  run_reactions();
}

void Simulator::load(State state) {
  close_guards();
  state_ = std::move(state);
  open_guards();
  state_hash_ = DiscreteStateHash(model_, state_);
  flip_log_.invalidate();
  for (auto& timers : level_timers_by_fluid_) timers.clear();
  clear_wakes();
  durations_.begin_run(state_.run_index, state_.branch_id);
  failures_this_instant_.clear();
  causal_chain_ = {};
  for (std::size_t e = 0; e < functions_.size(); ++e) {
    functions_[e].reset(pack_input_bits(model_.signal_functions[e], [this](SignalId id) {
                          return value(id);
                        }).data());
  }
  event_queue_.schedule_all([this](std::size_t source) {
    return fire_time_s(state_.scheduled_events[source], state_.clock_speeds[source]);
  });
  for (std::size_t i = 0; i < model_.event_source_count(); ++i) {
    const auto source = EventSourceId(static_cast<std::uint32_t>(i));
    const ScheduledEvent& s = state_.scheduled_events[i];
    if (s.distribution == kLevelCrossing) {
      level_timers_by_fluid_[index(timer_state(source).watched_fluid)].push_back(
          TimerId(static_cast<std::uint32_t>(i - failure_modes_.size() -
                                             model_.restartable_components.size())));
    }
  }
  notify_run_begin();
  resync_observers_with_state();
}

void Simulator::notify_run_begin() {
  run_control_ = {};
  for (Observer* observer : observers_) observer->on_run_begin(snapshot());
}

/// Reports all numeric outputs to observers, and treats the current signal values as reported.
void Simulator::resync_observers_with_state() {
  reported_signal_values_ = state_.signal_values;
  unreported_signals_.clear();
  unreported_functions_.clear();
  for (std::uint32_t e = 0; e < functions_.size(); ++e) {
    if (functions_[e].number_count() == 0) continue;
    functions_[e].is_unreported = false;
    functions_[e].take_unreported_numbers();
    report_numeric_outputs(e, snapshot());
  }
  must_notify_observers_ = run_control_.instant_end_subscriber_count > 0;
}

bool Simulator::process_next_instant(double until_s) {
  if (invariant_checks_.is_due()) check_invariants();
  must_notify_observers_ = must_notify_observers_ || run_control_.instant_end_subscriber_count > 0;
  const double t = next_event_time_s();
  if (!(t < until_s)) return false;
  DCHECK(t >= state_.now_s, "time runs back from {} s to {} s", state_.now_s, t);
  if (t > state_.now_s) events_and_wakes_this_instant_ = 0;
  state_.now_s = t;
  do {
    const EventSourceId source = event_queue_.next_source();
    if (draw_hook_ != nullptr) [[unlikely]]
      draw_hook_->on_event_begin(t, source);
    fire_event(source);
    if (++events_and_wakes_this_instant_ > kMaxEventsPerInstant)
      throw_endless_loop(model_.event_source_name(source));
  } while (next_event_time_s() == t);
  if (must_notify_observers_) notify_observers();
  return true;
}

void Simulator::throw_endless_loop(const std::string& culprit) const {
  throw EndlessEventLoop(
      fmt::format("endless loop at {} s: event '{}' keeps firing while simulated time stands still",
                  state_.now_s, culprit));
}

bool Simulator::advance(double until_s, const std::atomic<bool>* cancelled) {
  const bool needs_slow_path = event_observer_ != nullptr || !durations_.is_buffering();
  must_notify_observers_ = must_notify_observers_ || run_control_.instant_end_subscriber_count > 0;
  cancelled_ = cancelled;
  while (!run_control_.stop_requested && !is_cancelled()) {
    if (!needs_slow_path && is_on_fast_path(event_queue_.next_source()) && !run_fast_path(until_s))
      break;
    if (!process_next_instant(until_s)) {
      state_.now_s = until_s;
      return true;
    }
  }
  return false;
}

void Simulator::end_run() {
  for (Observer* observer : observers_) observer->on_run_end(snapshot());
}

}  // namespace nines
