#include "engine/run/simulator.hpp"

#include <algorithm>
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
  const Distribution& distribution = model_.distribution(id);
  const double drawn_s =
      distribution.depends_on_start_time()
          ? distribution.draw_at(
                state_.now_s, uniform_for_event(model_, options_.seed, state_, EventSourceId(mode)))
          : durations_.duration_s(mode, 2 * state_.scheduled_events[mode].draw_index + 1);
  return apply_draw_hook(EventSourceId(mode), id, drawn_s);
}

double Simulator::draw_lifetime_s(std::uint32_t mode) {
  if (!model_.failure_modes[mode].keeps_age_after_repair)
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
  ScheduledEvent& s = state_.scheduled_events[index(source)];
  s.updated_at_s = state_.now_s;
  s.age_s = 0.0;
  s.remaining_s = duration_s;
  s.distribution = distribution;
  state_.clock_speeds[index(source)] = speed;
  event_queue_.schedule(source, fire_time_s(s, speed));
}

void Simulator::set_clock_speed(EventSourceId source, double speed) {
  ScheduledEvent& s = state_.scheduled_events[index(source)];
  double& current_speed = state_.clock_speeds[index(source)];
  if (!s.is_pending() || current_speed == speed) return;
  advance_event_clock(s, current_speed, state_.now_s);
  current_speed = speed;
  event_queue_.schedule(source, fire_time_s(s, speed));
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
  state_.signal_values[signal] = value ? 1 : 0;
  flip_log_.record(signal);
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
  for (std::uint32_t b = info.function_links_begin; b < info.function_links_end; ++b) {
    const Signal::FunctionLink bit = function_links_[b];
    functions_[bit.function].flip_input(bit.bit);
    mark_stale(bit.function);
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
  if (function.number_count() == 0) return;
  must_notify_observers_ = true;
  if (!std::exchange(function.is_unreported, true)) unreported_functions_.push_back(e);
  if (function.is_watched_by_reactions()) recomputed_watched_functions_.push_back(e);
}

/// Queues, in their order, the reactions that watch a number of function `e` that has changed.
void Simulator::wake_numeric_output_watchers(std::uint32_t e) {
  const auto changed = functions_[e].take_changed_numbers(SignalFunctionState::Audience::reactions);
  if (changed.empty()) return;
  const JaggedArray<ReactionId>& watchers = model_.watchers_by_numeric_output[e];
  watchers_to_wake_.clear();
  for (const ReactionId reaction : watchers[functions_[e].number_count()])
    watchers_to_wake_.push_back(reaction);
  for (const std::uint32_t i : changed) {
    for (const ReactionId reaction : watchers[i]) watchers_to_wake_.push_back(reaction);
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
  if (is_recording_) reaction_cache_.record({RecordedAction::Kind::flip_observed_signal, {signal}});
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
    if (signals_[signal].is_observed) note_observed_flip(signal);
  }
  flipped_signals_with_listeners_.clear();
  for (const std::uint32_t e : recomputed_watched_functions_) wake_numeric_output_watchers(e);
  recomputed_watched_functions_.clear();
}

void Simulator::flip_and_propagate(std::uint32_t signal, bool value) {
  flip_signal(signal, value);
  finish_signal_propagation();
}

void Simulator::wake_mode_watchers(std::uint32_t mode) {
  for (const ReactionId reaction : model_.mode_watchers[mode]) {
    queue_wake(reaction, {WakeReason::Kind::mode, mode});
  }
}

void Simulator::set_restarting(std::uint32_t component, bool is_restarting) {
  state_.is_restarting[component] = is_restarting ? 1 : 0;
  state_hash_.add(HashedElement::restarting, component, is_restarting ? 1 : -1);
}

void Simulator::on_mode_failure(std::uint32_t mode) {
  const ModeInfo& info = failure_modes_[mode];
  ScheduledEvent& event = state_.scheduled_events[mode];
  if (model_.failure_modes[mode].keeps_age_after_repair)
    accumulate_retained_age(model_, state_, mode);
  state_.mode_failed[mode] = 1;
  state_hash_.add(HashedElement::mode_failed, mode, 1);
  failures_this_instant_.add(state_.now_s, {FailureModeId(mode), causal_chain_.root_cause});
  if (model_.failure_modes[mode].repair_start == RepairStart::immediate) {
    schedule_event(EventSourceId(mode), info.distributions[1], draw_repair_s(mode), 1.0);
  } else {
    event.distribution = kNone<DistributionId>;
    event_queue_.schedule(EventSourceId(mode), kNever);
  }
  const SignalId mode_signal = model_.failure_modes[mode].not_failed_signal;
  if (mode_signal != kNone<SignalId>) flip_signal(static_cast<std::uint32_t>(mode_signal), false);
  if (model_.failure_modes[mode].effect == FailureEffect::down) {
    const std::uint32_t c = info.component;
    if (state_.is_restarting[c] != 0) {
      // The failure aborts the restart, which begins again after the repair.
      set_restarting(c, false);
      const EventSourceId restart = model_.components[c].restart_source;
      state_.scheduled_events[index(restart)].distribution = kNone<DistributionId>;
      event_queue_.schedule(restart, kNever);
    } else if (state_.down_reason_counts[c]++ == 0) {
      apply_aging_speed(c);
      flip_signal(info.signal, false);
    }
  }
  finish_signal_propagation();
  if (info.has_listeners) wake_mode_watchers(mode);
}

void Simulator::on_mode_repair(std::uint32_t mode) {
  const ModeInfo& info = failure_modes_[mode];
  const std::uint32_t c = info.component;
  ScheduledEvent& event = state_.scheduled_events[mode];
  state_.mode_failed[mode] = 0;
  state_hash_.add(HashedElement::mode_failed, mode, -1);
  ++event.draw_index;
  const SignalId mode_signal = model_.failure_modes[mode].not_failed_signal;
  if (mode_signal != kNone<SignalId>) flip_signal(static_cast<std::uint32_t>(mode_signal), true);
  if (model_.failure_modes[mode].effect == FailureEffect::down) {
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
      flip_signal(info.signal, true);
    }
  } else {
    schedule_event(EventSourceId(mode), info.distributions[0], draw_lifetime_s(mode),
                   state_.down_reason_counts[c] == 0 ? state_.aging_speeds[c] : 0.0);
  }
  finish_signal_propagation();
  if (info.has_listeners) wake_mode_watchers(mode);
}

void Simulator::on_component_up(std::uint32_t component) {
  apply_aging_speed(component);
  flip_and_propagate(static_cast<std::uint32_t>(model_.components[component].up_signal), true);
}

void Simulator::fail_or_repair(std::uint32_t mode) {
  state_.mode_failed[mode] == 0 ? on_mode_failure(mode) : on_mode_repair(mode);
}

void Simulator::fire_event(EventSourceId source) {
  ++event_count_;
  ++current_event_serial_;
  const std::size_t i = index(source);
  if (i < failure_modes_.size()) {
    const auto mode = FailureModeId(static_cast<std::uint32_t>(i));
    causal_chain_ = causal_chain_of_mode(model_, mode, state_.scheduled_events[i].draw_index,
                                         state_.mode_failed[i] != 0);
    fail_or_repair(static_cast<std::uint32_t>(i));
  } else {
    ScheduledEvent& s = state_.scheduled_events[i];
    const TimerProvenance& timer = timer_state(source);
    causal_chain_ = causal_chain_of_timer(model_, state_, source);
    if (s.distribution == kLevelCrossing) {
      // Set the level exactly to the target, to avoid rounding errors.
      FluidState& fluid = state_.fluids[index(timer.watched_fluid)];
      fluid.level = s.remaining_s;
      fluid.updated_at_s = state_.now_s;
      std::erase(level_timers_by_fluid_[index(timer.watched_fluid)],
                 TimerId(static_cast<std::uint32_t>(i - failure_modes_.size() -
                                                    model_.restartable_components.size())));
    }
    const DistributionId distribution = s.distribution;
    s.distribution = kNone<DistributionId>;
    event_queue_.schedule(source, kNever);
    if (i < failure_modes_.size() + model_.restartable_components.size()) {
      const auto c =
          static_cast<std::uint32_t>(model_.restartable_components[i - failure_modes_.size()]);
      set_restarting(c, false);
      state_.down_reason_counts[c] = 0;
      on_component_up(c);
    } else {
      const auto timer_index = static_cast<std::uint32_t>(i - failure_modes_.size() -
                                                          model_.restartable_components.size());
      state_hash_.add_timer(source, distribution, -1);
      wake_timer_dispatcher(distribution, WakeReason::Kind::timer_ended, TimerId(timer_index));
      wake_queue_.push_back(
          {model_.timers[timer_index].owner, {WakeReason::Kind::timer, timer_index}});
    }
  }
  run_reactions();
  if (event_observer_ != nullptr) [[unlikely]] {
    event_observer_->on_event(state_.now_s, source, *this);
  }
}

void Simulator::notify_observers() {
  must_notify_observers_ = run_control_.instant_end_subscriber_count > 0;
  if (unreported_signals_.size() > 1) std::ranges::sort(unreported_signals_);
  for (const std::uint32_t signal : unreported_signals_) {
    if (reported_signal_values_[signal] == state_.signal_values[signal]) continue;
    reported_signal_values_[signal] = state_.signal_values[signal];
    for (Observer* observer : observers_) {
      observer->on_signal_change(snapshot(), SignalId(signal), reported_signal_values_[signal] != 0,
                                 last_flip_cause_by_signal_[signal]);
    }
  }
  unreported_signals_.clear();
  if (unreported_functions_.size() > 1) std::ranges::sort(unreported_functions_);
  for (const std::uint32_t e : unreported_functions_) {
    SignalFunctionState& function = functions_[e];
    function.is_unreported = false;
    const auto changed = function.take_changed_numbers(SignalFunctionState::Audience::observers);
    if (!changed.empty()) report_numeric_outputs(e, changed);
  }
  unreported_functions_.clear();
  if (run_control_.instant_end_subscriber_count > 0) {
    for (Observer* observer : observers_) observer->on_instant_end(snapshot());
    must_notify_observers_ = true;
  }
}

void Simulator::report_numeric_outputs(std::uint32_t e, std::span<const std::uint32_t> changed) {
  ObserverRunView view = snapshot();
  view.changed_numeric_outputs = changed;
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
        state_.mode_failed[m] = 1;
        state_hash_.add(HashedElement::mode_failed, m, 1);
        if (model_.failure_modes[m].effect == FailureEffect::down) {
          state_.down_reason_counts[failure_modes_[m].component] = 1;
          flip_signal(failure_modes_[m].signal, false);
        }
        const SignalId mode_signal = model_.failure_modes[m].not_failed_signal;
        if (mode_signal != kNone<SignalId>)
          flip_signal(static_cast<std::uint32_t>(mode_signal), false);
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
  state_ = std::move(state);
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
    functions_[e].take_changed_numbers(SignalFunctionState::Audience::observers);
    report_numeric_outputs(e, {});
  }
  must_notify_observers_ = run_control_.instant_end_subscriber_count > 0;
}

bool Simulator::process_next_instant(double until_s) {
  must_notify_observers_ = must_notify_observers_ || run_control_.instant_end_subscriber_count > 0;
  const double t = event_queue_.next_time_s();
  if (!(t < until_s)) return false;
  if (t > state_.now_s) events_and_wakes_this_instant_ = 0;
  state_.now_s = t;
  do {
    const EventSourceId source = event_queue_.next_source();
    if (draw_hook_ != nullptr) [[unlikely]]
      draw_hook_->on_event_begin(t, source);
    fire_event(source);
    if (++events_and_wakes_this_instant_ > kMaxEventsPerInstant)
      throw_endless_loop(model_.event_source_name(source));
  } while (event_queue_.next_time_s() == t);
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
