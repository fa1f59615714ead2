#include "tests/engine/run/reference_simulator.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "engine/base/check.hpp"
#include "engine/contract/signal_value.hpp"
#include "engine/run/fluids.hpp"

namespace nines {

ReferenceSimulator::ReferenceSimulator(const Model& model, std::uint64_t seed, StartCondition start,
                                       std::vector<Observer*> observers, EventObserver* events)
    : Context(model),
      model_(model),
      seed_(seed),
      start_condition_(start),
      observers_(std::move(observers)),
      event_observer_(events) {}

bool ReferenceSimulator::read_signal(SignalId id) const {
  return compute_signal_value(
      model_, state_, id, [this](SignalId other) { return value(other); },
      [this](std::uint32_t evaluation_index, std::uint32_t i) {
        const Evaluation& evaluation = model_.evaluations[evaluation_index];
        std::vector<std::uint8_t> outputs(evaluation.outputs.size());
        std::vector<double> numbers(evaluation.number_count);
        const auto pattern = input_pattern(evaluation, [this](SignalId s) { return value(s); });
        evaluation.function(pattern.data(), outputs.data(), numbers.data());
        return outputs[i] != 0;
      });
}

std::vector<double> ReferenceSimulator::compute_numbers(std::size_t evaluation_index) const {
  const Evaluation& evaluation = model_.evaluations[evaluation_index];
  std::vector<std::uint8_t> outputs(evaluation.outputs.size());
  std::vector<double> numbers(evaluation.number_count);
  if (numbers.empty()) return numbers;
  const auto pattern = input_pattern(evaluation, [this](SignalId s) { return value(s); });
  evaluation.function(pattern.data(), outputs.data(), numbers.data());
  return numbers;
}

void ReferenceSimulator::schedule(std::size_t slot) {
  ++slot_versions_[slot];
  const Slot& s = state_.slots[slot];
  const double time_s = fire_time_s(s, state_.slot_speeds[slot]);
  if (s.is_pending() && std::isfinite(time_s)) queue_.push({time_s, slot, slot_versions_[slot]});
}

/// Starts the mode's repair if it has failed, otherwise its next lifetime, at speed 1.
void ReferenceSimulator::start_lifetime_or_repair(std::size_t mode) {
  const bool failed = state_.mode_failed[mode] != 0;
  Slot& slot = state_.slots[mode];
  slot.distribution = failed ? model_.modes[mode].repair_time : model_.modes[mode].lifetime;
  slot.since_s = state_.now_s;
  slot.age_s = 0.0;
  state_.slot_speeds[mode] = 1.0;
  const double uniform =
      slot_uniform(model_, seed_, state_, SlotId(static_cast<std::uint32_t>(mode)));
  const bool keeps_age = !failed && model_.modes[mode].keeps_age && !state_.retained_ages_s.empty();
  slot.remaining_s = keeps_age
                         ? model_.distribution(slot.distribution)
                               .draw_residual(state_.retained_ages_s[mode], uniform)
                         : model_.distribution(slot.distribution).draw_at(state_.now_s, uniform);
  schedule(mode);
}

void ReferenceSimulator::update_ageing_speeds(ComponentId id) {
  const Component& component = model_.components[index(id)];
  const double speed =
      state_.down_counts[index(id)] == 0 ? state_.operating_speeds[index(id)] : 0.0;
  for (std::size_t m = component.first_mode; m < component.first_mode + component.mode_count; ++m) {
    Slot& slot = state_.slots[m];
    if (state_.mode_failed[m] != 0 || state_.slot_speeds[m] == speed) continue;
    advance_slot(slot, state_.slot_speeds[m], state_.now_s);
    state_.slot_speeds[m] = speed;
    schedule(m);
  }
}

void ReferenceSimulator::queue_mode_wakes(std::size_t mode) {
  for (const ReactionId reaction : model_.mode_watchers[mode]) {
    wakes_.push_back({reaction, {Wake::By::mode, static_cast<std::uint32_t>(mode)}});
  }
}

/// Queues a wake for the watchers of each signal and evaluation that changed since the last call.
void ReferenceSimulator::queue_change_wakes() {
  for (std::size_t i = 0; i < model_.signals.size(); ++i) {
    const bool current = value(SignalId(static_cast<std::uint32_t>(i)));
    if (current == last_signals_[i]) continue;
    last_signals_[i] = current;
    last_change_causes_[i] = causal_chain_.root_cause;
    for (const ReactionId reaction : model_.signal_watchers[i]) {
      wakes_.push_back({reaction, {Wake::By::signal, static_cast<std::uint32_t>(i)}});
    }
  }
  for (std::size_t e = 0; e < model_.evaluations.size(); ++e) {
    if (model_.number_watchers[e].empty()) continue;
    std::vector<double> numbers = compute_numbers(e);
    if (numbers == last_numbers_[e]) continue;
    last_numbers_[e] = std::move(numbers);
    for (const ReactionId reaction : model_.number_watchers[e]) {
      wakes_.push_back({reaction, {Wake::By::evaluation, static_cast<std::uint32_t>(e)}});
    }
  }
}

void ReferenceSimulator::apply_failure(std::size_t m) {
  const Mode& mode = model_.modes[m];
  const Component& component = model_.components[index(mode.component)];
  if (mode.keeps_age) retain_age(model_, state_, m);
  state_.mode_failed[m] = 1;
  simultaneous_failures_.add(state_.now_s,
                             {ModeId(static_cast<std::uint32_t>(m)), causal_chain_.root_cause});
  state_.slots[m].distribution = kNone<DistributionId>;
  schedule(m);
  if (mode.repair_start == RepairStart::immediate) start_lifetime_or_repair(m);
  if (mode.effect == FailureEffect::down) {
    if (state_.is_restarting[index(mode.component)] != 0) {
      state_.is_restarting[index(mode.component)] = 0;
      state_.slots[index(component.restart_slot)].distribution = kNone<DistributionId>;
      schedule(index(component.restart_slot));
    } else {
      ++state_.down_counts[index(mode.component)];
      update_ageing_speeds(mode.component);
    }
  }
  queue_change_wakes();
  queue_mode_wakes(m);
}

void ReferenceSimulator::apply_repair(std::size_t m) {
  const Mode& mode = model_.modes[m];
  const Component& component = model_.components[index(mode.component)];
  std::uint16_t& down = state_.down_counts[index(mode.component)];
  state_.mode_failed[m] = 0;
  ++state_.slots[m].draw_index;
  start_lifetime_or_repair(m);
  state_.slot_speeds[m] = down == 0 ? state_.operating_speeds[index(mode.component)] : 0.0;
  schedule(m);
  if (mode.effect == FailureEffect::down) {
    if (down == 1 && component.restart_time != kNone<DistributionId>) {
      state_.is_restarting[index(mode.component)] = 1;
      start_restart(mode.component);
    } else {
      --down;
      update_ageing_speeds(mode.component);
    }
  }
  queue_change_wakes();
  queue_mode_wakes(m);
}

void ReferenceSimulator::start_restart(ComponentId id) {
  const Component& component = model_.components[index(id)];
  Slot& restart = state_.slots[index(component.restart_slot)];
  assign_draw_address(model_, state_, component.restart_slot, causal_chain_);
  restart.distribution = component.restart_time;
  restart.since_s = state_.now_s;
  restart.age_s = 0.0;
  state_.slot_speeds[index(component.restart_slot)] = 1.0;
  restart.remaining_s =
      model_.distribution(restart.distribution)
          .draw_at(state_.now_s, slot_uniform(model_, seed_, state_, component.restart_slot));
  schedule(index(component.restart_slot));
}

void ReferenceSimulator::restart(ComponentId id) {
  if (state_.is_restarting[index(id)] != 0) {
    start_restart(id);
  } else if (state_.down_counts[index(id)] == 0) {
    state_.is_restarting[index(id)] = 1;
    state_.down_counts[index(id)] = 1;
    start_restart(id);
    update_ageing_speeds(id);
    queue_change_wakes();
  }
}

void ReferenceSimulator::fire(std::size_t slot) {
  draws_in_event_.assign(model_.reactions.size(), 0);
  const auto id = SlotId(static_cast<std::uint32_t>(slot));
  Slot& s = state_.slots[slot];
  const std::size_t modes = model_.modes.size();
  const std::size_t restarts = model_.restartable_components.size();
  if (slot < modes) {
    const bool failed = state_.mode_failed[slot] != 0;
    causal_chain_ =
        chain_of_mode(model_, ModeId(static_cast<std::uint32_t>(slot)), s.draw_index, failed);
    failed ? apply_repair(slot) : apply_failure(slot);
  } else {
    const TimerState& timer = state_.timers[slot - modes];
    causal_chain_ = chain_of_timer(model_, state_, id);
    if (s.distribution == kLevelCrossing) {
      state_.fluids[index(timer.fluid)].level = s.remaining_s;
      state_.fluids[index(timer.fluid)].since_s = state_.now_s;
    }
    const DistributionId distribution = s.distribution;
    s.distribution = kNone<DistributionId>;
    schedule(slot);
    if (slot < modes + restarts) {
      const ComponentId component = model_.restartable_components[slot - modes];
      state_.is_restarting[index(component)] = 0;
      state_.down_counts[index(component)] = 0;
      update_ageing_speeds(component);
      queue_change_wakes();
    } else {
      const auto number = static_cast<std::uint32_t>(slot - modes - restarts);
      if (const ReactionId dispatcher = model_.dispatcher_of(distribution);
          dispatcher != kNone<ReactionId>) {
        wakes_.push_back({dispatcher, {Wake::By::timer_ended, number}});
      }
      wakes_.push_back({model_.timers[number].owner, {Wake::By::timer, number}});
    }
  }
  run_reactions();
  if (event_observer_ != nullptr) event_observer_->on_event(state_.now_s, id, *this);
}

void ReferenceSimulator::run_reactions() {
  while (!wakes_.empty()) {
    const QueuedWake queued = wakes_.front();
    wakes_.pop_front();
    current_reaction_ = queued.reaction;
    model_.reactions[index(queued.reaction)].reaction->wake(*this, queued.wake);
  }
  current_reaction_ = kNone<ReactionId>;
}

void ReferenceSimulator::notify_observers() {
  for (std::size_t i = 0; i < model_.signals.size(); ++i) {
    if (!model_.signals[i].is_observed) continue;
    const bool current = value(SignalId(static_cast<std::uint32_t>(i)));
    if (current == reported_signals_[i]) continue;
    reported_signals_[i] = current;
    for (Observer* observer : observers_) {
      observer->on_signal_change(snapshot(), SignalId(static_cast<std::uint32_t>(i)), current,
                                 last_change_causes_[i]);
    }
  }
  for (std::size_t e = 0; e < model_.evaluations.size(); ++e) {
    std::vector<double> numbers = compute_numbers(e);
    if (numbers == reported_numbers_[e]) continue;
    reported_numbers_[e] = std::move(numbers);
    for (Observer* observer : observers_) {
      observer->on_numbers_change(snapshot(), EvaluationId(static_cast<std::uint32_t>(e)),
                                  reported_numbers_[e]);
    }
  }
  if (control_.instant_subscribers > 0) {
    for (Observer* observer : observers_) observer->on_instant(snapshot());
  }
}

void ReferenceSimulator::run(std::uint32_t run_number, double horizon_s) {
  state_ = model_.initial_state;
  state_.run = run_number;
  queue_ = {};
  slot_versions_.assign(model_.slot_count(), 0);
  wakes_.clear();
  control_ = {};
  simultaneous_failures_.clear();
  causal_chain_ = {};
  draws_in_event_.assign(model_.reactions.size(), 0);
  last_change_causes_.assign(model_.signals.size(), kNone<SlotId>);
  last_signals_.assign(model_.signals.size(), false);
  for (std::size_t m = 0; m < model_.modes.size(); ++m) {
    const auto id = ModeId(static_cast<std::uint32_t>(m));
    const InitialPhase initial = draw_initial_phase(
        model_, seed_, state_, id, start_condition_ == StartCondition::equilibrium);
    Slot& slot = state_.slots[m];
    slot.distribution = initial.has_failed ? model_.modes[m].repair_time : model_.modes[m].lifetime;
    slot.age_s = initial.age_s;
    slot.remaining_s = initial.remaining_s;
    if (initial.has_failed) {
      state_.mode_failed[m] = 1;
      if (model_.modes[m].effect == FailureEffect::down) {
        state_.down_counts[index(model_.modes[m].component)] = 1;
      }
    }
    schedule(m);
  }
  for (std::size_t i = 0; i < model_.signals.size(); ++i) {
    last_signals_[i] = value(SignalId(static_cast<std::uint32_t>(i)));
  }
  last_numbers_.clear();
  for (std::size_t e = 0; e < model_.evaluations.size(); ++e) {
    last_numbers_.push_back(compute_numbers(e));
  }
  for (Observer* observer : observers_) observer->on_run_begin(snapshot());
  for (std::size_t r = 0; r < model_.reactions.size(); ++r) {
    wakes_.push_back({ReactionId(static_cast<std::uint32_t>(r)), {Wake::By::begin, 0}});
  }
  run_reactions();
  reported_signals_ = last_signals_;
  reported_numbers_.clear();
  for (std::size_t e = 0; e < model_.evaluations.size(); ++e) {
    reported_numbers_.push_back(compute_numbers(e));
    if (reported_numbers_[e].empty()) continue;
    for (Observer* observer : observers_) {
      observer->on_numbers_change(snapshot(), EvaluationId(static_cast<std::uint32_t>(e)),
                                  reported_numbers_[e]);
    }
  }

  while (!queue_.empty() && queue_.top().time_s < horizon_s && !control_.stop_requested) {
    state_.now_s = queue_.top().time_s;
    bool any_fired = false;
    while (!queue_.empty() && queue_.top().time_s == state_.now_s) {
      const QueueEntry entry = queue_.top();
      queue_.pop();
      if (entry.version != slot_versions_[entry.slot]) continue;
      fire(entry.slot);
      any_fired = true;
    }
    if (any_fired) notify_observers();
  }
  if (!control_.stop_requested) state_.now_s = horizon_s;
  for (Observer* observer : observers_) observer->on_run_end(snapshot());
}

void ReferenceSimulator::start(TimerId timer, DistributionId distribution) {
  start_timer(timer, distribution, std::nullopt);
}

void ReferenceSimulator::start_in_phase(TimerId timer, DistributionId distribution, TimerId since,
                                        double cycle_s) {
  start_timer(timer, distribution, cycle_phase(state_, model_.slot(since), cycle_s));
}

void ReferenceSimulator::start_timer(TimerId timer, DistributionId distribution,
                                     std::optional<double> uniform) {
  const SlotId id = model_.slot(timer);
  Slot& slot = state_.slots[index(id)];
  CHECK(!slot.is_pending(), "timer {} is pending already", model_.timers[index(timer)].name);
  assign_draw_address(model_, state_, id, causal_chain_);
  slot.distribution = distribution;
  slot.since_s = state_.now_s;
  slot.age_s = 0.0;
  const ReactionId dispatcher = model_.dispatcher_of(distribution);
  state_.slot_speeds[index(id)] = dispatcher == kNone<ReactionId> ? 1.0 : 0.0;
  slot.remaining_s = uniform ? model_.distribution(distribution).draw(*uniform)
                             : model_.distribution(distribution)
                                   .draw_at(state_.now_s, slot_uniform(model_, seed_, state_, id));
  schedule(index(id));
  if (dispatcher == kNone<ReactionId>) return;
  wakes_.push_back({dispatcher, {Wake::By::timer_started, static_cast<std::uint32_t>(timer)}});
}

void ReferenceSimulator::cancel(TimerId timer) {
  Slot& slot = state_.slots[index(model_.slot(timer))];
  if (const ReactionId dispatcher = model_.dispatcher_of(slot.distribution);
      dispatcher != kNone<ReactionId>) {
    wakes_.push_back({dispatcher, {Wake::By::timer_ended, static_cast<std::uint32_t>(timer)}});
  }
  slot.distribution = kNone<DistributionId>;
  schedule(index(model_.slot(timer)));
}

void ReferenceSimulator::set_speed(TimerId timer, double speed) {
  Slot& slot = state_.slots[index(model_.slot(timer))];
  double& current_speed = state_.slot_speeds[index(model_.slot(timer))];
  if (!slot.is_pending() || current_speed == speed) return;
  advance_slot(slot, current_speed, state_.now_s);
  current_speed = speed;
  schedule(index(model_.slot(timer)));
}

void ReferenceSimulator::start_repair(ModeId mode) { start_lifetime_or_repair(index(mode)); }

void ReferenceSimulator::set_repair_speed(ModeId mode, double speed) {
  Slot& slot = state_.slots[index(mode)];
  double& current_speed = state_.slot_speeds[index(mode)];
  if (!slot.is_pending() || current_speed == speed) return;
  advance_slot(slot, current_speed, state_.now_s);
  current_speed = speed;
  schedule(index(mode));
}

void ReferenceSimulator::fail(ModeId mode) {
  if (state_.mode_failed[index(mode)] != 0) return;
  if (is_new_root_cause(model_, mode, causal_chain_.root_cause))
    causal_chain_.root_cause = model_.slot(mode);
  apply_failure(index(mode));
}

void ReferenceSimulator::renew(ModeId mode) {
  const std::size_t m = index(mode);
  const std::size_t c = index(model_.modes[m].component);
  if (state_.mode_failed[m] != 0) return;
  ++state_.slots[m].draw_index;
  state_.renewal_counts.resize(model_.modes.size());
  ++state_.renewal_counts[m];
  if (!state_.retained_ages_s.empty()) state_.retained_ages_s[m] = 0.0;
  start_lifetime_or_repair(m);
  state_.slot_speeds[m] = state_.down_counts[c] == 0 ? state_.operating_speeds[c] : 0.0;
  schedule(m);
}

void ReferenceSimulator::set_operating_speed(ComponentId component, double speed) {
  state_.operating_speeds[index(component)] = speed;
  update_ageing_speeds(component);
}

void ReferenceSimulator::set(CellId cell, int value) {
  if (state_.cells[index(cell)] == value) return;
  state_.cells[index(cell)] = value;
  for (const ReactionId reaction : model_.cell_watchers[index(cell)]) {
    wakes_.push_back({reaction, {Wake::By::cell, static_cast<std::uint32_t>(cell)}});
  }
  queue_change_wakes();
}

double ReferenceSimulator::next_uniform() {
  const std::size_t r = index(current_reaction_);
  return choice_uniform(seed_, state_, model_.reactions[r].random_stream, causal_chain_,
                        draws_in_event_[r]++);
}

std::size_t ReferenceSimulator::choose(std::span<const double> weights) {
  return pick_weighted(weights, next_uniform());
}

void ReferenceSimulator::add_reward(MeasureId measure, RewardAmount amount) {
  double value = amount.factor;
  if (amount.distribution != kNone<DistributionId>)
    value *= model_.distribution(amount.distribution).draw(next_uniform());
  if (amount.fluid != kNone<FluidId>) value *= fluid_content(amount.fluid);
  for (Observer* observer : observers_) observer->on_reward(snapshot(), measure, value);
}

void ReferenceSimulator::update_level(FluidId id) {
  FluidState& fluid = state_.fluids[index(id)];
  fluid.level = level_at(fluid, model_.fluids[index(id)], state_.now_s);
  fluid.since_s = state_.now_s;
}

double ReferenceSimulator::fluid_content(FluidId id) {
  const FluidDefinition& definition = model_.fluids[index(id)];
  if (definition.window == kNone<DistributionId>) {
    return level_at(state_.fluids[index(id)], definition, state_.now_s);
  }
  return inflow_within(state_, id, definition,
                       model_.distribution(definition.window).draw(next_uniform()));
}

void ReferenceSimulator::reschedule_crossings(FluidId id) {
  for (std::size_t i = model_.modes.size(); i < state_.slots.size(); ++i) {
    Slot& slot = state_.slots[i];
    if (slot.distribution != kLevelCrossing || state_.timers[i - model_.modes.size()].fluid != id)
      continue;
    if (slot.since_s <= state_.now_s) continue;  // the timer is already due at this instant
    slot.since_s = crossing_time_s(state_.fluids[index(id)], model_.fluids[index(id)],
                                   slot.remaining_s, state_.now_s);
    schedule(i);
  }
}

void ReferenceSimulator::set_flow(FluidId id, double slope_per_s) {
  update_level(id);
  state_.fluids[index(id)].flow = FluidState::Flow::linear;
  state_.fluids[index(id)].slope_per_s = slope_per_s;
  record_inflow(state_, id, model_.fluids[index(id)]);
  reschedule_crossings(id);
}

void ReferenceSimulator::relax_towards(FluidId id, double target, double rate_per_s) {
  update_level(id);
  state_.fluids[index(id)].flow = FluidState::Flow::relaxing;
  state_.fluids[index(id)].target = target;
  state_.fluids[index(id)].rate_per_s = rate_per_s;
  reschedule_crossings(id);
}

void ReferenceSimulator::set_level(FluidId id, double value) {
  update_level(id);
  const FluidDefinition& definition = model_.fluids[index(id)];
  state_.fluids[index(id)].level = std::clamp(value, definition.min_level, definition.max_level);
  reset_inflow_history(state_, id, definition);
  reschedule_crossings(id);
}

void ReferenceSimulator::scale_level(FluidId id, double factor) {
  update_level(id);
  set_level(id, factor * state_.fluids[index(id)].level);
}

void ReferenceSimulator::raise_level(FluidId id, FluidId source, FluidId cap) {
  const double amount = fluid_content(source);
  update_level(id);
  double raised = state_.fluids[index(id)].level + amount;
  if (cap != kNone<FluidId>) {
    update_level(cap);
    raised = std::min(raised, state_.fluids[index(cap)].level);
  }
  set_level(id, raised);
}

void ReferenceSimulator::lower_level(FluidId id, FluidId source, bool) {
  update_level(id);
  update_level(source);
  set_level(id, state_.fluids[index(id)].level - state_.fluids[index(source)].level);
}

void ReferenceSimulator::start_at_level(FluidId id, double level, TimerId timer) {
  const SlotId slot_id = model_.slot(timer);
  Slot& slot = state_.slots[index(slot_id)];
  assign_draw_address(model_, state_, slot_id, causal_chain_);
  slot.distribution = kLevelCrossing;
  slot.remaining_s = level;
  slot.since_s = std::numeric_limits<double>::infinity();
  state_.timers[index(slot_id) - model_.modes.size()].fluid = id;
  state_.slot_speeds[index(slot_id)] = 1.0;
  update_level(id);
  reschedule_crossings(id);
}

}  // namespace nines
