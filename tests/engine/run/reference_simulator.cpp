#include "tests/engine/run/reference_simulator.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/contract/signal_value.hpp"
#include "engine/run/fluids.hpp"

namespace nines {

ReferenceSimulator::ReferenceSimulator(const Model& model, std::uint64_t seed, StartCondition start,
                                       std::vector<Observer*> observers, EventObserver* events)
    : ReactionContext(model),
      model_(model),
      seed_(seed),
      start_condition_(start),
      observers_(std::move(observers)),
      event_observer_(events) {}

bool ReferenceSimulator::read_signal(SignalId id) const {
  return compute_signal_value(
      model_, state_, id, [this](SignalId other) { return value(other); },
      [this](std::uint32_t function_index, std::uint32_t i) {
        const SignalFunction& function = model_.signal_functions[function_index];
        std::vector<std::uint8_t> outputs(function.outputs.size());
        std::vector<double> numbers(function.numeric_output_count);
        const auto input_bits = pack_input_bits(function, [this](SignalId s) { return value(s); });
        function.compute(input_bits.data(), outputs.data(), numbers.data());
        return outputs[i] != 0;
      });
}

std::vector<double> ReferenceSimulator::compute_numeric_outputs(std::size_t function_index) const {
  const SignalFunction& function = model_.signal_functions[function_index];
  std::vector<std::uint8_t> outputs(function.outputs.size());
  std::vector<double> numbers(function.numeric_output_count);
  if (numbers.empty()) return numbers;
  const auto input_bits = pack_input_bits(function, [this](SignalId s) { return value(s); });
  function.compute(input_bits.data(), outputs.data(), numbers.data());
  return numbers;
}

void ReferenceSimulator::schedule(std::size_t source) {
  ++version_by_event_source_[source];
  const ScheduledEvent& s = state_.scheduled_events[source];
  const double time_s = fire_time_s(s, state_.clock_speeds[source]);
  if (s.is_pending() && std::isfinite(time_s))
    queue_.push({time_s, source, version_by_event_source_[source]});
}

/// Starts the mode's repair if it has failed, otherwise its next lifetime, at speed 1.
void ReferenceSimulator::start_lifetime_or_repair(std::size_t mode) {
  const bool failed = state_.mode_failed[mode] != 0;
  ScheduledEvent& event = state_.scheduled_events[mode];
  event.distribution =
      failed ? model_.failure_modes[mode].repair_time : model_.failure_modes[mode].lifetime;
  event.updated_at_s = state_.now_s;
  event.age_s = 0.0;
  state_.clock_speeds[mode] = 1.0;
  const double uniform =
      uniform_for_event(model_, seed_, state_, EventSourceId(static_cast<std::uint32_t>(mode)));
  const bool keeps_age = !failed && model_.failure_modes[mode].keeps_age_after_repair &&
                         !state_.retained_ages_s.empty();
  event.remaining_s = keeps_age
                          ? model_.distribution(event.distribution)
                                .draw_residual(state_.retained_ages_s[mode], uniform)
                          : model_.distribution(event.distribution).draw_at(state_.now_s, uniform);
  schedule(mode);
}

void ReferenceSimulator::apply_aging_speed(ComponentId id) {
  const Component& component = model_.components[index(id)];
  const double speed =
      state_.down_reason_counts[index(id)] == 0 ? state_.aging_speeds[index(id)] : 0.0;
  for (std::size_t m = component.first_mode; m < component.first_mode + component.mode_count; ++m) {
    ScheduledEvent& event = state_.scheduled_events[m];
    if (state_.mode_failed[m] != 0 || state_.clock_speeds[m] == speed) continue;
    advance_event_clock(event, state_.clock_speeds[m], state_.now_s);
    state_.clock_speeds[m] = speed;
    schedule(m);
  }
}

void ReferenceSimulator::wake_mode_watchers(std::size_t mode) {
  for (const ReactionId reaction : model_.mode_watchers[mode]) {
    wake_queue_.push_back({reaction, {WakeReason::Kind::mode, static_cast<std::uint32_t>(mode)}});
  }
}

/// Queues the reactions that watch any signal or signal function that changed since the last call.
void ReferenceSimulator::wake_watchers_of_changes() {
  for (std::size_t i = 0; i < model_.signals.size(); ++i) {
    const bool current = value(SignalId(static_cast<std::uint32_t>(i)));
    if (current == last_signal_values_[i]) continue;
    last_signal_values_[i] = current;
    last_flip_cause_by_signal_[i] = causal_chain_.root_cause;
    for (const ReactionId reaction : model_.signal_watchers[i]) {
      wake_queue_.push_back({reaction, {WakeReason::Kind::signal, static_cast<std::uint32_t>(i)}});
    }
  }
  for (std::size_t e = 0; e < model_.signal_functions.size(); ++e) {
    if (model_.numeric_output_watchers[e].empty()) continue;
    std::vector<double> numbers = compute_numeric_outputs(e);
    if (numbers == last_numeric_outputs_[e]) continue;
    std::set<ReactionId> watchers;
    for (std::size_t i = 0; i <= numbers.size(); ++i) {
      if (i < numbers.size() && numbers[i] == last_numeric_outputs_[e][i]) continue;
      for (const ReactionId reaction : model_.watchers_by_numeric_output[e][i])
        watchers.insert(reaction);
    }
    last_numeric_outputs_[e] = std::move(numbers);
    for (const ReactionId reaction : watchers) {
      wake_queue_.push_back(
          {reaction, {WakeReason::Kind::signal_function, static_cast<std::uint32_t>(e)}});
    }
  }
}

void ReferenceSimulator::apply_failure(std::size_t m) {
  const FailureMode& mode = model_.failure_modes[m];
  const Component& component = model_.components[index(mode.component)];
  if (mode.keeps_age_after_repair) accumulate_retained_age(model_, state_, m);
  state_.mode_failed[m] = 1;
  simultaneous_failures_.add(
      state_.now_s, {FailureModeId(static_cast<std::uint32_t>(m)), causal_chain_.root_cause});
  state_.scheduled_events[m].distribution = kNone<DistributionId>;
  schedule(m);
  if (mode.repair_start == RepairStart::immediate) start_lifetime_or_repair(m);
  if (mode.effect == FailureEffect::down) {
    if (state_.is_restarting[index(mode.component)] != 0) {
      state_.is_restarting[index(mode.component)] = 0;
      state_.scheduled_events[index(component.restart_source)].distribution = kNone<DistributionId>;
      schedule(index(component.restart_source));
    } else {
      ++state_.down_reason_counts[index(mode.component)];
      apply_aging_speed(mode.component);
    }
  }
  wake_watchers_of_changes();
  wake_mode_watchers(m);
}

void ReferenceSimulator::apply_repair(std::size_t m) {
  const FailureMode& mode = model_.failure_modes[m];
  const Component& component = model_.components[index(mode.component)];
  std::uint16_t& down = state_.down_reason_counts[index(mode.component)];
  state_.mode_failed[m] = 0;
  ++state_.scheduled_events[m].draw_index;
  start_lifetime_or_repair(m);
  state_.clock_speeds[m] = down == 0 ? state_.aging_speeds[index(mode.component)] : 0.0;
  schedule(m);
  if (mode.effect == FailureEffect::down) {
    if (down == 1 && component.restart_time != kNone<DistributionId>) {
      state_.is_restarting[index(mode.component)] = 1;
      start_restart(mode.component);
    } else {
      --down;
      apply_aging_speed(mode.component);
    }
  }
  wake_watchers_of_changes();
  wake_mode_watchers(m);
}

void ReferenceSimulator::start_restart(ComponentId id) {
  const Component& component = model_.components[index(id)];
  ScheduledEvent& restart = state_.scheduled_events[index(component.restart_source)];
  assign_timer_random_key(model_, state_, component.restart_source, causal_chain_);
  restart.distribution = component.restart_time;
  restart.updated_at_s = state_.now_s;
  restart.age_s = 0.0;
  state_.clock_speeds[index(component.restart_source)] = 1.0;
  restart.remaining_s = model_.distribution(restart.distribution)
                            .draw_at(state_.now_s, uniform_for_event(model_, seed_, state_,
                                                                     component.restart_source));
  schedule(index(component.restart_source));
}

void ReferenceSimulator::restart(ComponentId id) {
  if (state_.is_restarting[index(id)] != 0) {
    start_restart(id);
  } else if (state_.down_reason_counts[index(id)] == 0) {
    state_.is_restarting[index(id)] = 1;
    state_.down_reason_counts[index(id)] = 1;
    start_restart(id);
    apply_aging_speed(id);
    wake_watchers_of_changes();
  }
}

void ReferenceSimulator::fire_event(std::size_t source) {
  draws_in_event_by_reaction_.assign(model_.reactions.size(), 0);
  const auto id = EventSourceId(static_cast<std::uint32_t>(source));
  ScheduledEvent& s = state_.scheduled_events[source];
  const std::size_t modes = model_.failure_modes.size();
  const std::size_t restarts = model_.restartable_components.size();
  if (source < modes) {
    const bool failed = state_.mode_failed[source] != 0;
    causal_chain_ = causal_chain_of_mode(model_, FailureModeId(static_cast<std::uint32_t>(source)),
                                         s.draw_index, failed);
    failed ? apply_repair(source) : apply_failure(source);
  } else {
    const TimerProvenance& timer = state_.timers[source - modes];
    causal_chain_ = causal_chain_of_timer(model_, state_, id);
    if (s.distribution == kLevelCrossing) {
      state_.fluids[index(timer.watched_fluid)].level = s.remaining_s;
      state_.fluids[index(timer.watched_fluid)].updated_at_s = state_.now_s;
    }
    const DistributionId distribution = s.distribution;
    s.distribution = kNone<DistributionId>;
    schedule(source);
    if (source < modes + restarts) {
      const ComponentId component = model_.restartable_components[source - modes];
      state_.is_restarting[index(component)] = 0;
      state_.down_reason_counts[index(component)] = 0;
      apply_aging_speed(component);
      wake_watchers_of_changes();
    } else {
      const auto number = static_cast<std::uint32_t>(source - modes - restarts);
      if (const ReactionId dispatcher = model_.timer_dispatcher_of(distribution);
          dispatcher != kNone<ReactionId>) {
        wake_queue_.push_back({dispatcher, {WakeReason::Kind::timer_ended, number}});
      }
      wake_queue_.push_back({model_.timers[number].owner, {WakeReason::Kind::timer, number}});
    }
  }
  run_reactions();
  if (event_observer_ != nullptr) event_observer_->on_event(state_.now_s, id, *this);
}

void ReferenceSimulator::run_reactions() {
  while (!wake_queue_.empty()) {
    const QueuedWake queued = wake_queue_.front();
    wake_queue_.pop_front();
    current_reaction_ = queued.reaction;
    model_.reactions[index(queued.reaction)].reaction->wake(*this, queued.wake);
  }
  current_reaction_ = kNone<ReactionId>;
}

void ReferenceSimulator::notify_observers() {
  for (std::size_t i = 0; i < model_.signals.size(); ++i) {
    if (!model_.signals[i].is_observed) continue;
    const bool current = value(SignalId(static_cast<std::uint32_t>(i)));
    if (current == reported_signal_values_[i]) continue;
    reported_signal_values_[i] = current;
    for (Observer* observer : observers_) {
      observer->on_signal_change(snapshot(), SignalId(static_cast<std::uint32_t>(i)), current,
                                 last_flip_cause_by_signal_[i]);
    }
  }
  for (std::size_t e = 0; e < model_.signal_functions.size(); ++e) {
    std::vector<double> numbers = compute_numeric_outputs(e);
    if (numbers == reported_numeric_outputs_[e]) continue;
    reported_numeric_outputs_[e] = std::move(numbers);
    for (Observer* observer : observers_) {
      observer->on_numeric_outputs_change(snapshot(),
                                          SignalFunctionId(static_cast<std::uint32_t>(e)),
                                          reported_numeric_outputs_[e]);
    }
  }
  if (run_control_.instant_end_subscriber_count > 0) {
    for (Observer* observer : observers_) observer->on_instant_end(snapshot());
  }
}

void ReferenceSimulator::run(std::uint32_t run_number, double horizon_s) {
  state_ = model_.initial_state;
  state_.run_index = run_number;
  queue_ = {};
  version_by_event_source_.assign(model_.event_source_count(), 0);
  wake_queue_.clear();
  run_control_ = {};
  simultaneous_failures_.clear();
  causal_chain_ = {};
  draws_in_event_by_reaction_.assign(model_.reactions.size(), 0);
  last_flip_cause_by_signal_.assign(model_.signals.size(), kNone<EventSourceId>);
  last_signal_values_.assign(model_.signals.size(), false);
  for (std::size_t m = 0; m < model_.failure_modes.size(); ++m) {
    const auto id = FailureModeId(static_cast<std::uint32_t>(m));
    const InitialModeState initial = draw_initial_mode_state(
        model_, seed_, state_, id, start_condition_ == StartCondition::equilibrium);
    ScheduledEvent& event = state_.scheduled_events[m];
    event.distribution =
        initial.has_failed ? model_.failure_modes[m].repair_time : model_.failure_modes[m].lifetime;
    event.age_s = initial.age_s;
    event.remaining_s = initial.remaining_s;
    if (initial.has_failed) {
      state_.mode_failed[m] = 1;
      if (model_.failure_modes[m].effect == FailureEffect::down) {
        state_.down_reason_counts[index(model_.failure_modes[m].component)] = 1;
      }
    }
    schedule(m);
  }
  for (std::size_t i = 0; i < model_.signals.size(); ++i) {
    last_signal_values_[i] = value(SignalId(static_cast<std::uint32_t>(i)));
  }
  last_numeric_outputs_.clear();
  for (std::size_t e = 0; e < model_.signal_functions.size(); ++e) {
    last_numeric_outputs_.push_back(compute_numeric_outputs(e));
  }
  for (Observer* observer : observers_) observer->on_run_begin(snapshot());
  for (std::size_t r = 0; r < model_.reactions.size(); ++r) {
    wake_queue_.push_back(
        {ReactionId(static_cast<std::uint32_t>(r)), {WakeReason::Kind::run_start, 0}});
  }
  run_reactions();
  reported_signal_values_ = last_signal_values_;
  reported_numeric_outputs_.clear();
  for (std::size_t e = 0; e < model_.signal_functions.size(); ++e) {
    reported_numeric_outputs_.push_back(compute_numeric_outputs(e));
    if (reported_numeric_outputs_[e].empty()) continue;
    for (Observer* observer : observers_) {
      observer->on_numeric_outputs_change(snapshot(),
                                          SignalFunctionId(static_cast<std::uint32_t>(e)),
                                          reported_numeric_outputs_[e]);
    }
  }

  while (!queue_.empty() && queue_.top().time_s < horizon_s && !run_control_.stop_requested) {
    state_.now_s = queue_.top().time_s;
    if (fire_due_events()) notify_observers();
  }
  if (!run_control_.stop_requested) state_.now_s = horizon_s;
  for (Observer* observer : observers_) observer->on_run_end(snapshot());
}

bool ReferenceSimulator::fire_due_events() {
  bool any_fired = false;
  while (!queue_.empty() && queue_.top().time_s == state_.now_s) {
    const QueueEntry entry = queue_.top();
    queue_.pop();
    if (entry.version != version_by_event_source_[entry.source]) continue;
    fire_event(entry.source);
    any_fired = true;
  }
  return any_fired;
}

void ReferenceSimulator::wake_again(ReactionId reaction, WakeReason why) {
  wake_queue_.push_back({reaction, why});
  run_reactions();
  fire_due_events();
}

void ReferenceSimulator::start(TimerId timer, DistributionId distribution) {
  start_timer(timer, distribution, std::nullopt);
}

void ReferenceSimulator::start_aligned_to_cycle(TimerId timer, DistributionId distribution,
                                                TimerId cycle_timer, double cycle_s) {
  start_timer(timer, distribution,
              elapsed_cycle_fraction(state_, model_.event_source(cycle_timer), cycle_s));
}

void ReferenceSimulator::start_timer(TimerId timer, DistributionId distribution,
                                     std::optional<double> uniform) {
  const EventSourceId id = model_.event_source(timer);
  ScheduledEvent& event = state_.scheduled_events[index(id)];
  CHECK(!event.is_pending(), "timer {} is pending already", model_.timers[index(timer)].name);
  assign_timer_random_key(model_, state_, id, causal_chain_);
  event.distribution = distribution;
  event.updated_at_s = state_.now_s;
  event.age_s = 0.0;
  const ReactionId dispatcher = model_.timer_dispatcher_of(distribution);
  state_.clock_speeds[index(id)] = dispatcher == kNone<ReactionId> ? 1.0 : 0.0;
  event.remaining_s =
      uniform ? model_.distribution(distribution).draw(*uniform)
              : model_.distribution(distribution)
                    .draw_at(state_.now_s, uniform_for_event(model_, seed_, state_, id));
  schedule(index(id));
  if (dispatcher == kNone<ReactionId>) return;
  wake_queue_.push_back(
      {dispatcher, {WakeReason::Kind::timer_started, static_cast<std::uint32_t>(timer)}});
}

void ReferenceSimulator::cancel_timer(TimerId timer) {
  ScheduledEvent& event = state_.scheduled_events[index(model_.event_source(timer))];
  if (const ReactionId dispatcher = model_.timer_dispatcher_of(event.distribution);
      dispatcher != kNone<ReactionId>) {
    wake_queue_.push_back(
        {dispatcher, {WakeReason::Kind::timer_ended, static_cast<std::uint32_t>(timer)}});
  }
  event.distribution = kNone<DistributionId>;
  schedule(index(model_.event_source(timer)));
}

void ReferenceSimulator::set_speed(TimerId timer, double speed) {
  ScheduledEvent& event = state_.scheduled_events[index(model_.event_source(timer))];
  double& current_speed = state_.clock_speeds[index(model_.event_source(timer))];
  if (!event.is_pending() || current_speed == speed) return;
  advance_event_clock(event, current_speed, state_.now_s);
  current_speed = speed;
  schedule(index(model_.event_source(timer)));
}

void ReferenceSimulator::start_repair(FailureModeId mode) { start_lifetime_or_repair(index(mode)); }

void ReferenceSimulator::set_repair_speed(FailureModeId mode, double speed) {
  ScheduledEvent& event = state_.scheduled_events[index(mode)];
  double& current_speed = state_.clock_speeds[index(mode)];
  if (!event.is_pending() || current_speed == speed) return;
  advance_event_clock(event, current_speed, state_.now_s);
  current_speed = speed;
  schedule(index(mode));
}

void ReferenceSimulator::fail(FailureModeId mode) {
  if (state_.mode_failed[index(mode)] != 0) return;
  if (replaces_root_cause(model_, mode, causal_chain_.root_cause))
    causal_chain_.root_cause = model_.event_source(mode);
  apply_failure(index(mode));
}

void ReferenceSimulator::reset_age(FailureModeId mode) {
  const std::size_t m = index(mode);
  const std::size_t c = index(model_.failure_modes[m].component);
  if (state_.mode_failed[m] != 0) return;
  ++state_.scheduled_events[m].draw_index;
  state_.age_reset_counts.resize(model_.failure_modes.size());
  ++state_.age_reset_counts[m];
  if (!state_.retained_ages_s.empty()) state_.retained_ages_s[m] = 0.0;
  start_lifetime_or_repair(m);
  state_.clock_speeds[m] = state_.down_reason_counts[c] == 0 ? state_.aging_speeds[c] : 0.0;
  schedule(m);
}

void ReferenceSimulator::set_aging_speed(ComponentId component, double speed) {
  state_.aging_speeds[index(component)] = speed;
  apply_aging_speed(component);
}

void ReferenceSimulator::write_variable(VariableId variable_id, int value) {
  const Assignment assignment{variable_id, value};
  if (state_.variables[index(variable_id)] != value) set_together({&assignment, 1});
}

void ReferenceSimulator::set_together(std::span<const Assignment> assignments) {
  for (const auto& [id, value] : assignments) {
    if (std::exchange(state_.variables[index(id)], value) == value) continue;
    for (const ReactionId reaction : model_.variable_watchers[index(id)]) {
      wake_queue_.push_back(
          {reaction, {WakeReason::Kind::variable, static_cast<std::uint32_t>(id)}});
    }
  }
  wake_watchers_of_changes();
}

double ReferenceSimulator::next_uniform() {
  const std::size_t r = index(current_reaction_);
  return uniform_for_choice(seed_, state_, model_.reactions[r].random_stream, causal_chain_,
                            draws_in_event_by_reaction_[r]++);
}

std::size_t ReferenceSimulator::choose(std::span<const double> weights) {
  return pick_weighted(weights, next_uniform());
}

void ReferenceSimulator::add_reward(MeasureId measure, RewardAmount amount) {
  double value = amount.factor;
  if (amount.distribution != kNone<DistributionId>)
    value *= model_.distribution(amount.distribution).draw(next_uniform());
  if (amount.fluid != kNone<FluidId>) value *= read_level_or_windowed_inflow(amount.fluid);
  for (Observer* observer : observers_) observer->on_reward(snapshot(), measure, value);
}

void ReferenceSimulator::advance_fluid_to_now(FluidId id) {
  FluidState& fluid = state_.fluids[index(id)];
  fluid.level = level_at(fluid, model_.fluids[index(id)], state_.now_s);
  fluid.updated_at_s = state_.now_s;
}

double ReferenceSimulator::read_level_or_windowed_inflow(FluidId id) {
  const FluidDefinition& definition = model_.fluids[index(id)];
  if (definition.inflow_window == kNone<DistributionId>) {
    return level_at(state_.fluids[index(id)], definition, state_.now_s);
  }
  return inflow_in_last_window(state_, id, definition,
                               model_.distribution(definition.inflow_window).draw(next_uniform()));
}

void ReferenceSimulator::reschedule_level_crossings(FluidId id) {
  for (std::size_t i = model_.failure_modes.size(); i < state_.scheduled_events.size(); ++i) {
    ScheduledEvent& event = state_.scheduled_events[i];
    if (event.distribution != kLevelCrossing ||
        state_.timers[i - model_.failure_modes.size()].watched_fluid != id)
      continue;
    if (event.updated_at_s <= state_.now_s) continue;  // the timer is already due at this instant
    event.updated_at_s = crossing_time_s(state_.fluids[index(id)], model_.fluids[index(id)],
                                         event.remaining_s, state_.now_s);
    schedule(i);
  }
}

void ReferenceSimulator::set_flow_rate(FluidId id, double slope_per_s) {
  advance_fluid_to_now(id);
  state_.fluids[index(id)].flow = FluidState::Flow::linear;
  state_.fluids[index(id)].slope_per_s = slope_per_s;
  record_inflow(state_, id, model_.fluids[index(id)]);
  reschedule_level_crossings(id);
}

void ReferenceSimulator::relax_towards(FluidId id, double target, double rate_per_s) {
  advance_fluid_to_now(id);
  state_.fluids[index(id)].flow = FluidState::Flow::relaxing;
  state_.fluids[index(id)].target_level = target;
  state_.fluids[index(id)].relaxation_rate_per_s = rate_per_s;
  reschedule_level_crossings(id);
}

void ReferenceSimulator::set_level(FluidId id, double value) {
  advance_fluid_to_now(id);
  const FluidDefinition& definition = model_.fluids[index(id)];
  state_.fluids[index(id)].level = std::clamp(value, definition.min_level, definition.max_level);
  reset_inflow_history(state_, id, definition);
  reschedule_level_crossings(id);
}

void ReferenceSimulator::scale_level(FluidId id, double factor) {
  advance_fluid_to_now(id);
  set_level(id, factor * state_.fluids[index(id)].level);
}

void ReferenceSimulator::raise_level(FluidId id, FluidId source, FluidId cap) {
  const double amount = read_level_or_windowed_inflow(source);
  advance_fluid_to_now(id);
  double raised = state_.fluids[index(id)].level + amount;
  if (cap != kNone<FluidId>) {
    advance_fluid_to_now(cap);
    raised = std::min(raised, state_.fluids[index(cap)].level);
  }
  set_level(id, raised);
}

double ReferenceSimulator::level_of(FluidId id) {
  return level_at(state_.fluids[index(id)], model_.fluids[index(id)], state_.now_s);
}

void ReferenceSimulator::lower_level(FluidId id, FluidId source, bool) {
  advance_fluid_to_now(id);
  advance_fluid_to_now(source);
  set_level(id, state_.fluids[index(id)].level - state_.fluids[index(source)].level);
}

void ReferenceSimulator::fire_timer_at_level(FluidId id, double level, TimerId timer) {
  const EventSourceId source = model_.event_source(timer);
  ScheduledEvent& event = state_.scheduled_events[index(source)];
  assign_timer_random_key(model_, state_, source, causal_chain_);
  event.distribution = kLevelCrossing;
  event.remaining_s = level;
  event.updated_at_s = std::numeric_limits<double>::infinity();
  state_.timers[index(source) - model_.failure_modes.size()].watched_fluid = id;
  state_.clock_speeds[index(source)] = 1.0;
  advance_fluid_to_now(id);
  reschedule_level_crossings(id);
}

}  // namespace nines
