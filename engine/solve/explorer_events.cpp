#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/run/simulator.hpp"
#include "engine/solve/explorer.hpp"

namespace nines {

// ---- Signal propagation ----

void StateSpaceExplorer::propagate_signal(std::size_t signal, bool value) {
  state_.signal_values[signal] = value ? 1 : 0;
  for (const Signal::GateLink parent : model_.reader_gates_by_signal[signal]) {
    const Gate& gate = model_.gates[parent.gate];
    std::int32_t& count = state_.gate_input_sums[parent.gate];
    const bool was_true = count >= gate.threshold;
    count += value ? parent.weight : -parent.weight;
    if (was_true != (count >= gate.threshold))
      propagate_signal(index(gate.output_signal), !was_true);
  }
  for (const Signal::FunctionLink bit : model_.reader_functions_by_signal[signal]) {
    function_caches_[bit.function].flip_input(bit.bit);
    if (is_function_stale_[bit.function] != 0) continue;
    is_function_stale_[bit.function] = 1;
    stale_functions_.push_back(bit.function);
  }
  if (model_.signal_watchers[signal].size() > 0) {
    changed_signals_.push_back(static_cast<std::uint32_t>(signal));
  }
}

void StateSpaceExplorer::finish_signal_propagation(bool wake_watchers) {
  while (!stale_functions_.empty()) {
    const auto lowest = std::min_element(stale_functions_.begin(), stale_functions_.end());
    const std::uint32_t e = *lowest;
    *lowest = stale_functions_.back();
    stale_functions_.pop_back();
    is_function_stale_[e] = 0;
    const SignalFunctionCache::Result outcome = function_caches_[e].look_up();
    const std::vector<SignalId>& outputs = model_.signal_functions[e].outputs;
    for (std::size_t i = 0; i < outputs.size(); ++i) {
      const bool value = ((outcome.output_bits[i / 64] >> (i % 64)) & 1U) != 0;
      if ((state_.signal_values[index(outputs[i])] != 0) != value)
        propagate_signal(index(outputs[i]), value);
    }
  }
  std::sort(changed_signals_.begin(), changed_signals_.end());
  for (std::size_t i = 0; wake_watchers && i < changed_signals_.size(); ++i) {
    if (i + 1 < changed_signals_.size() && changed_signals_[i + 1] == changed_signals_[i]) {
      ++i;  // the signal changed twice, so its watchers see no change
      continue;
    }
    for (const ReactionId reaction : model_.signal_watchers[changed_signals_[i]]) {
      wake_queue_.push_back({reaction, {WakeReason::Kind::signal, changed_signals_[i]}});
    }
  }
  changed_signals_.clear();
  for (auto& [e, last_seen] : workspace_.watched_numeric_outputs) {
    const double* const current = function_caches_[e].look_up().numeric_outputs;
    if (std::equal(last_seen.begin(), last_seen.end(), current)) continue;
    last_seen.assign(current, current + last_seen.size());
    if (!wake_watchers) continue;
    for (const ReactionId reaction : model_.numeric_output_watchers[e]) {
      wake_queue_.push_back({reaction, {WakeReason::Kind::signal_function, e}});
    }
  }
}

// ---- Events ----

void StateSpaceExplorer::set_down_reason_count(std::size_t component, std::uint16_t down_count) {
  const bool was_up = state_.down_reason_counts[component] == 0;
  state_.down_reason_counts[component] = down_count;
  if (was_up != (down_count == 0))
    propagate_signal(index(model_.components[component].up_signal), down_count == 0);
}

void StateSpaceExplorer::apply_aging_speed(std::size_t c) {
  const Component& component = model_.components[c];
  const double speed = state_.down_reason_counts[c] == 0 ? state_.aging_speeds[c] : 0.0;
  for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
       ++m) {
    if (state_.mode_failed[m] == 0) state_.clock_speeds[m] = speed;
  }
}

void StateSpaceExplorer::set_variable(std::size_t variable, int value) {
  const int old_value = std::exchange(state_.variables[variable], value);
  for (const StateVariable::FlagSignal& flag : model_.variables[variable].flag_signals) {
    if (flag.is_true_for(old_value) != flag.is_true_for(value))
      propagate_signal(index(flag.signal), flag.is_true_for(value));
  }
}

/// Schedules the event of `source` at speed 1, and branches over the distribution's initial phases.
void StateSpaceExplorer::schedule_event(std::size_t source, DistributionId distribution) {
  const CtmcDelay& representation = ctmc_delay(distribution, source);
  state_.scheduled_events[source].distribution = distribution;
  state_.clock_speeds[source] = 1.0;
  phase_by_event_source_[source] = 0;
  if (representation.kind == CtmcDelay::Kind::immediate) {
    zero_delay_events_.push_back(source);
  } else if (representation.kind == CtmcDelay::Kind::phase_type &&
             representation.phase_type.phases.size() > 1 &&
             representation.phase_type.phases[0].start_probability < 1.0) {
    std::vector<double> start_probabilities;
    for (const PhaseType::Phase& phase : representation.phase_type.phases)
      start_probabilities.push_back(phase.start_probability);
    phase_by_event_source_[source] =
        static_cast<std::uint8_t>(next_choice_outcome(start_probabilities));
  }
}

void StateSpaceExplorer::cancel_event(std::size_t source) {
  state_.scheduled_events[source].distribution = kNone<DistributionId>;
  phase_by_event_source_[source] = 0;
  std::erase(zero_delay_events_, source);
}

void StateSpaceExplorer::on_mode_failure(std::size_t m) {
  const FailureMode& mode = model_.failure_modes[m];
  const std::size_t c = index(mode.component);
  state_.mode_failed[m] = 1;
  cancel_event(m);
  if (mode.repair_start == RepairStart::immediate) schedule_event(m, mode.repair_time);
  if (mode.not_failed_signal != kNone<SignalId>)
    propagate_signal(index(mode.not_failed_signal), false);
  if (mode.effect == FailureEffect::down) {
    if (state_.is_restarting[c] != 0) {
      state_.is_restarting[c] = 0;
      cancel_event(index(model_.components[c].restart_source));
    } else {
      set_down_reason_count(c, static_cast<std::uint16_t>(state_.down_reason_counts[c] + 1));
      apply_aging_speed(c);
    }
  }
  finish_signal_propagation(true);
  for (const ReactionId reaction : model_.mode_watchers[m]) {
    wake_queue_.push_back({reaction, {WakeReason::Kind::mode, static_cast<std::uint32_t>(m)}});
  }
}

void StateSpaceExplorer::on_mode_repair(std::size_t m) {
  const FailureMode& mode = model_.failure_modes[m];
  const std::size_t c = index(mode.component);
  const Component& component = model_.components[c];
  state_.mode_failed[m] = 0;
  cancel_event(m);
  schedule_event(m, mode.lifetime);
  state_.clock_speeds[m] = state_.down_reason_counts[c] == 0 ? state_.aging_speeds[c] : 0.0;
  if (mode.not_failed_signal != kNone<SignalId>)
    propagate_signal(index(mode.not_failed_signal), true);
  if (mode.effect == FailureEffect::down) {
    if (state_.down_reason_counts[c] == 1 && component.restart_time != kNone<DistributionId>) {
      state_.is_restarting[c] = 1;
      schedule_event(index(component.restart_source), component.restart_time);
    } else {
      set_down_reason_count(c, static_cast<std::uint16_t>(state_.down_reason_counts[c] - 1));
      apply_aging_speed(c);
    }
  }
  finish_signal_propagation(true);
  for (const ReactionId reaction : model_.mode_watchers[m]) {
    wake_queue_.push_back({reaction, {WakeReason::Kind::mode, static_cast<std::uint32_t>(m)}});
  }
}

void StateSpaceExplorer::fire_event(std::size_t source) {
  const std::size_t modes = model_.failure_modes.size();
  const std::size_t restarts = model_.restartable_components.size();
  if (source < modes) {
    state_.mode_failed[source] == 0 ? on_mode_failure(source) : on_mode_repair(source);
  } else if (source < modes + restarts) {
    const std::size_t c = index(model_.restartable_components[source - modes]);
    cancel_event(source);
    state_.is_restarting[c] = 0;
    set_down_reason_count(c, 0);
    apply_aging_speed(c);
    finish_signal_propagation(true);
  } else {
    const auto timer_index = static_cast<std::uint32_t>(source - modes - restarts);
    wake_timer_dispatcher(state_.scheduled_events[source].distribution,
                          WakeReason::Kind::timer_ended, TimerId(timer_index));
    cancel_event(source);
    wake_queue_.push_back(
        {model_.timers[timer_index].owner, {WakeReason::Kind::timer, timer_index}});
  }
  run_reactions();
}

void StateSpaceExplorer::run_reactions() {
  while (next_wake_index_ < wake_queue_.size()) {
    const QueuedWake queued = wake_queue_[next_wake_index_++];
    const auto& entry = model_.reactions[index(queued.reaction)];
    if (++events_and_wakes_this_instant_ > kMaxEventsPerInstant) {
      throw EndlessEventLoop(fmt::format(
          "endless loop: event '{}' keeps firing while simulated time stands still", entry.name));
    }
    running_reaction_element_ = modules_.element_of(queued.reaction);
    in_reaction_ = true;
    entry.reaction->wake(*this, queued.wake);
    in_reaction_ = false;
  }
  wake_queue_.clear();
  next_wake_index_ = 0;
}

/// Returns the outcome of a random choice. Replays `choice_stack_`, and at a new choice takes the
/// first alternative; `for_each_random_outcome` backtracks through the others.
std::size_t StateSpaceExplorer::next_choice_outcome(std::span<const double> weights) {
  if (next_choice_index_ == choice_stack_.size()) {
    double sum = 0.0;
    for (const double weight : weights) sum += weight;
    CHECK(sum > 0, "a choice without weights");
    ChoicePoint& choice = choice_stack_.emplace_back();
    for (std::size_t i = 0; i < weights.size(); ++i) {
      if (weights[i] > 0) choice.alternatives.push_back({i, weights[i] / sum});
    }
  }
  const ChoicePoint& choice = choice_stack_[next_choice_index_++];
  const ChoicePoint::Alternative& alternative = choice.alternatives[choice.current_alternative];
  outcome_probability_ *= alternative.probability;
  return alternative.weight_index;
}

// ---- Context actions ----

void StateSpaceExplorer::start(TimerId timer, DistributionId distribution) {
  require_in_module(modules_.element_of(timer));
  const std::size_t source = index(model_.event_source(timer));
  CHECK(!state_.scheduled_events[source].is_pending(), "timer {} is pending already",
        model_.timers[index(timer)].name);
  schedule_event(source, distribution);
  if (wake_timer_dispatcher(distribution, WakeReason::Kind::timer_started, timer))
    state_.clock_speeds[source] = 0.0;
}

bool StateSpaceExplorer::wake_timer_dispatcher(DistributionId distribution, WakeReason::Kind reason,
                                               TimerId timer) {
  const ReactionId dispatcher = model_.timer_dispatcher_of(distribution);
  if (dispatcher == kNone<ReactionId>) return false;
  require_in_module(modules_.element_of(dispatcher));
  wake_queue_.push_back({dispatcher, {reason, static_cast<std::uint32_t>(timer)}});
  return true;
}

void StateSpaceExplorer::cancel_timer(TimerId timer) {
  require_in_module(modules_.element_of(timer));
  const std::size_t source = index(model_.event_source(timer));
  wake_timer_dispatcher(state_.scheduled_events[source].distribution, WakeReason::Kind::timer_ended,
                        timer);
  cancel_event(source);
}

void StateSpaceExplorer::set_speed(TimerId timer, double speed) {
  require_in_module(modules_.element_of(timer));
  const std::size_t source = index(model_.event_source(timer));
  if (!state_.scheduled_events[source].is_pending()) return;
  state_.clock_speeds[source] = speed;
  if (ctmc_delay(state_.scheduled_events[source].distribution, source).kind ==
      CtmcDelay::Kind::immediate)
    zero_delay_events_.push_back(source);
}

void StateSpaceExplorer::start_repair(FailureModeId mode) {
  require_in_module(modules_.element_of(model_.failure_modes[index(mode)].component));
  CHECK(state_.mode_failed[index(mode)] != 0 && !state_.scheduled_events[index(mode)].is_pending(),
        "{} does not await a repair", model_.failure_modes[index(mode)].name);
  schedule_event(index(mode), model_.failure_modes[index(mode)].repair_time);
}

void StateSpaceExplorer::set_repair_speed(FailureModeId mode, double speed) {
  require_in_module(modules_.element_of(model_.failure_modes[index(mode)].component));
  if (state_.scheduled_events[index(mode)].is_pending()) state_.clock_speeds[index(mode)] = speed;
}

void StateSpaceExplorer::fail(FailureModeId mode) {
  const ComponentId component = model_.failure_modes[index(mode)].component;
  require_in_module(modules_.element_of(component));
  CHECK(model_.components[index(component)].allows_reaction_control,
        "{} is not declared as governed", model_.failure_modes[index(mode)].name);
  if (state_.mode_failed[index(mode)] == 0) on_mode_failure(index(mode));
}

void StateSpaceExplorer::reset_age(FailureModeId mode) {
  const std::size_t m = index(mode);
  const std::size_t c = index(model_.failure_modes[m].component);
  require_in_module(modules_.element_of(model_.failure_modes[m].component));
  if (state_.mode_failed[m] != 0) return;
  cancel_event(m);
  schedule_event(m, model_.failure_modes[m].lifetime);
  state_.clock_speeds[m] = state_.down_reason_counts[c] == 0 ? state_.aging_speeds[c] : 0.0;
}

void StateSpaceExplorer::set_aging_speed(ComponentId component, double speed) {
  require_in_module(modules_.element_of(component));
  CHECK(model_.components[index(component)].allows_reaction_control,
        "{} is not declared as governed", model_.components[index(component)].name);
  state_.aging_speeds[index(component)] = speed;
  apply_aging_speed(index(component));
}

void StateSpaceExplorer::restart(ComponentId id) {
  require_in_module(modules_.element_of(id));
  const std::size_t c = index(id);
  const Component& component = model_.components[c];
  const bool restarting = state_.is_restarting[c] != 0;
  if (state_.down_reason_counts[c] > 0 && !restarting) return;
  if (restarting) cancel_event(index(component.restart_source));
  schedule_event(index(component.restart_source), component.restart_time);
  if (restarting) return;
  state_.is_restarting[c] = 1;
  set_down_reason_count(c, 1);
  apply_aging_speed(c);
  finish_signal_propagation(true);
}

void StateSpaceExplorer::write_variable(VariableId id, int value) {
  require_in_module(modules_.element_of(id));
  const StateVariable& definition = model_.variables[index(id)];
  CHECK(definition.min <= value && value <= definition.max, "cell {}: {} outside {}..{}",
        definition.name, value, definition.min, definition.max);
  if (state_.variables[index(id)] == value) return;
  for (const ReactionId reaction : model_.variable_watchers[index(id)]) {
    wake_queue_.push_back({reaction, {WakeReason::Kind::variable, static_cast<std::uint32_t>(id)}});
  }
  set_variable(index(id), value);
  finish_signal_propagation(true);
}

std::size_t StateSpaceExplorer::choose(std::span<const double> weights) {
  return next_choice_outcome(weights);
}

void StateSpaceExplorer::add_reward(MeasureId measure, RewardAmount amount) {
  double value = amount.factor;
  if (amount.distribution != kNone<DistributionId>)
    value *= model_.distribution(amount.distribution).mean();
  if (amount.fluid == kNone<FluidId>) {
    event_rewards_.push_back({measure, kNone<FluidId>, value});
    return;
  }
  require_in_module(modules_.element_of(amount.fluid));
  has_fluid_rewards_ = true;
  const std::size_t f = index(amount.fluid);
  event_rewards_.push_back({measure, amount.fluid, value * event_level_factor_by_fluid_[f]});
  if (amount_added_by_event_to_fluid_[f] != 0)
    event_rewards_.push_back({measure, kNone<FluidId>, value * amount_added_by_event_to_fluid_[f]});
  for (const auto& [source, fraction] : fluid_transfers_[f]) {
    event_rewards_.push_back({measure, source, value * fraction});
  }
}

void StateSpaceExplorer::set_flow_rate(FluidId id, double slope_per_s) {
  require_in_module(modules_.element_of(id));
  FluidState& fluid = state_.fluids[index(id)];
  const FluidDefinition& spec = model_.fluids[index(id)];
  if (spec.inflow_window != kNone<DistributionId>) {
    // With constant inflow s and an exponential window of mean m, the expected content after time t
    // is s m (1 - exp(-t / m)). That is a fluid relaxing towards s m at rate 1 / m.
    const Distribution& distribution = model_.distribution(spec.inflow_window);
    const std::optional<double> rate = distribution.memoryless_rate();
    if (!rate || !(*rate > 0)) throw NotMarkovian({{spec.name, distribution.to_string(), ""}});
    fluid.flow = FluidState::Flow::relaxing;
    fluid.target_level = slope_per_s / *rate;
    fluid.relaxation_rate_per_s = *rate;
    return;
  }
  if (slope_per_s < 0 || (slope_per_s > 0 && std::isfinite(spec.max_level))) {
    throw NotMarkovian({{spec.name, "",
                         "depends on a continuous quantity, such as a backlog, that a Markov chain "
                         "cannot track"}});
  }
  fluid.flow = FluidState::Flow::linear;
  fluid.slope_per_s = slope_per_s;
}

void StateSpaceExplorer::relax_towards(FluidId id, double target, double rate_per_s) {
  require_in_module(modules_.element_of(id));
  const FluidDefinition& spec = model_.fluids[index(id)];
  if (target < spec.min_level || target > spec.max_level) {
    throw NotMarkovian({{spec.name, "",
                         "depends on a continuous quantity, such as a backlog, that a Markov chain "
                         "cannot track"}});
  }
  FluidState& fluid = state_.fluids[index(id)];
  fluid.flow = FluidState::Flow::relaxing;
  fluid.target_level = target;
  fluid.relaxation_rate_per_s = rate_per_s;
}

void StateSpaceExplorer::set_level(FluidId id, double value) {
  require_in_module(modules_.element_of(id));
  const FluidDefinition& spec = model_.fluids[index(id)];
  event_level_factor_by_fluid_[index(id)] = 0.0;
  fluid_transfers_[index(id)].clear();
  amount_added_by_event_to_fluid_[index(id)] = std::clamp(value, spec.min_level, spec.max_level);
}

void StateSpaceExplorer::scale_level(FluidId id, double factor) {
  require_in_module(modules_.element_of(id));
  const FluidDefinition& spec = model_.fluids[index(id)];
  if (factor < 0 || factor > 1 || spec.min_level > 0) {
    throw NotMarkovian({{spec.name, "",
                         "depends on a continuous quantity, such as a backlog, that a Markov chain "
                         "cannot track"}});
  }
  event_level_factor_by_fluid_[index(id)] *= factor;
  amount_added_by_event_to_fluid_[index(id)] *= factor;
  for (auto& [source, fraction] : fluid_transfers_[index(id)]) fraction *= factor;
}

void StateSpaceExplorer::raise_level(FluidId id, FluidId source_fluid, FluidId) {
  add_fraction_of_source_level(id, source_fluid, 1.0);
}

void StateSpaceExplorer::lower_level(FluidId id, FluidId source_fluid, bool never_goes_negative) {
  if (!never_goes_negative) {
    throw NotMarkovian({{model_.fluids[index(id)].name, "",
                         fmt::format("depends on its difference from the continuous quantity {}",
                                     model_.fluids[index(source_fluid)].name)}});
  }
  add_fraction_of_source_level(id, source_fluid, -1.0);
}

double StateSpaceExplorer::level_of(FluidId id) {
  throw NotMarkovian({{model_.fluids[index(id)].name, "",
                       "is compared with another continuous quantity, as when a restore chooses "
                       "the newest of several backups"}});
}

void StateSpaceExplorer::add_fraction_of_source_level(FluidId id, FluidId source_fluid,
                                                      double fraction) {
  require_in_module(modules_.element_of(id));
  require_in_module(modules_.element_of(source_fluid));
  if (std::isfinite(model_.fluids[index(id)].max_level)) {
    throw NotMarkovian({{model_.fluids[index(id)].name, "",
                         "depends on a continuous quantity, such as a backlog, that a Markov chain "
                         "cannot track"}});
  }
  auto& transfers = fluid_transfers_[index(id)];
  if (event_level_factor_by_fluid_[index(source_fluid)] != 0) {
    transfers.emplace_back(source_fluid,
                           fraction * event_level_factor_by_fluid_[index(source_fluid)]);
  }
  for (const auto& [source, source_fraction] : std::vector(fluid_transfers_[index(source_fluid)])) {
    transfers.emplace_back(source, fraction * source_fraction);
  }
  amount_added_by_event_to_fluid_[index(id)] +=
      fraction * amount_added_by_event_to_fluid_[index(source_fluid)];
}

void StateSpaceExplorer::fire_timer_at_level(FluidId id, double, TimerId timer) {
  throw NotMarkovian({{model_.timers[index(timer)].name, "",
                       fmt::format("waits for the continuous quantity {} to reach a threshold",
                                   model_.fluids[index(id)].name)}});
}

}  // namespace nines
