#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/run/simulator.hpp"
#include "engine/solve/explorer.hpp"

namespace nines {

// ---- Signal propagation ----

void Explorer::propagate_signal(std::size_t signal, bool value) {
  state_.signal_values[signal] = value ? 1 : 0;
  for (const Signal::GateLink parent : model_.gate_links[signal]) {
    const Gate& gate = model_.gates[parent.gate];
    std::int32_t& count = state_.gate_sums[parent.gate];
    const bool was_true = count >= gate.threshold;
    count += value ? parent.weight : -parent.weight;
    if (was_true != (count >= gate.threshold)) propagate_signal(index(gate.signal), !was_true);
  }
  for (const Signal::PatternBit bit : model_.pattern_bits[signal]) {
    memos_[bit.evaluation].pattern()[bit.bit / 64] ^= std::uint64_t{1} << (bit.bit % 64);
    if (is_evaluation_dirty_[bit.evaluation] != 0) continue;
    is_evaluation_dirty_[bit.evaluation] = 1;
    dirty_evaluations_.push_back(bit.evaluation);
  }
  if (model_.signal_watchers[signal].size() > 0) {
    changed_signals_.push_back(static_cast<std::uint32_t>(signal));
  }
}

void Explorer::settle_signals(bool wake_watchers) {
  while (!dirty_evaluations_.empty()) {
    const auto lowest = std::min_element(dirty_evaluations_.begin(), dirty_evaluations_.end());
    const std::uint32_t e = *lowest;
    *lowest = dirty_evaluations_.back();
    dirty_evaluations_.pop_back();
    is_evaluation_dirty_[e] = 0;
    const EvaluationCache::Result outcome = memos_[e].look_up();
    const std::vector<SignalId>& outputs = model_.evaluations[e].outputs;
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
      wakes_.push_back({reaction, {Wake::By::signal, changed_signals_[i]}});
    }
  }
  changed_signals_.clear();
  for (auto& [e, last_seen] : workspace_.watched_numbers) {
    const double* const current = memos_[e].look_up().numbers;
    if (std::equal(last_seen.begin(), last_seen.end(), current)) continue;
    last_seen.assign(current, current + last_seen.size());
    if (!wake_watchers) continue;
    for (const ReactionId reaction : model_.number_watchers[e]) {
      wakes_.push_back({reaction, {Wake::By::evaluation, e}});
    }
  }
}

// ---- Events ----

void Explorer::set_down_count(std::size_t component, std::uint16_t down_count) {
  const bool was_up = state_.down_counts[component] == 0;
  state_.down_counts[component] = down_count;
  if (was_up != (down_count == 0))
    propagate_signal(index(model_.components[component].signal), down_count == 0);
}

void Explorer::update_ageing_speeds(std::size_t c) {
  const Component& component = model_.components[c];
  const double speed = state_.down_counts[c] == 0 ? state_.operating_speeds[c] : 0.0;
  for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
       ++m) {
    if (state_.mode_failed[m] == 0) state_.slot_speeds[m] = speed;
  }
}

void Explorer::set_cell(std::size_t cell, int value) {
  const int old_value = std::exchange(state_.cells[cell], value);
  for (const Cell::Flag& flag : model_.cells[cell].flags) {
    if (flag.is_true_for(old_value) != flag.is_true_for(value))
      propagate_signal(index(flag.signal), flag.is_true_for(value));
  }
}

/// Starts `slot` at speed 1, and branches over the initial phases of `distribution`.
void Explorer::start_slot(std::size_t slot, DistributionId distribution) {
  const PhaseModel& representation = phase_model(distribution, slot);
  state_.slots[slot].distribution = distribution;
  state_.slot_speeds[slot] = 1.0;
  phase_[slot] = 0;
  if (representation.kind == PhaseModel::Kind::immediate) {
    immediate_slots_.push_back(slot);
  } else if (representation.kind == PhaseModel::Kind::phase_type &&
             representation.phase_type.phases.size() > 1 &&
             representation.phase_type.phases[0].start_probability < 1.0) {
    std::vector<double> start_probabilities;
    for (const PhaseType::Phase& phase : representation.phase_type.phases)
      start_probabilities.push_back(phase.start_probability);
    phase_[slot] = static_cast<std::uint8_t>(take_branch(start_probabilities));
  }
}

void Explorer::clear_slot(std::size_t slot) {
  state_.slots[slot].distribution = kNone<DistributionId>;
  phase_[slot] = 0;
  std::erase(immediate_slots_, slot);
}

void Explorer::on_mode_failure(std::size_t m) {
  const Mode& mode = model_.modes[m];
  const std::size_t c = index(mode.component);
  state_.mode_failed[m] = 1;
  clear_slot(m);
  if (mode.repair_start == RepairStart::immediate) start_slot(m, mode.repair_time);
  if (mode.signal != kNone<SignalId>) propagate_signal(index(mode.signal), false);
  if (mode.effect == FailureEffect::down) {
    if (state_.is_restarting[c] != 0) {
      state_.is_restarting[c] = 0;
      clear_slot(index(model_.components[c].restart_slot));
    } else {
      set_down_count(c, static_cast<std::uint16_t>(state_.down_counts[c] + 1));
      update_ageing_speeds(c);
    }
  }
  settle_signals(true);
  for (const ReactionId reaction : model_.mode_watchers[m]) {
    wakes_.push_back({reaction, {Wake::By::mode, static_cast<std::uint32_t>(m)}});
  }
}

void Explorer::on_mode_repair(std::size_t m) {
  const Mode& mode = model_.modes[m];
  const std::size_t c = index(mode.component);
  const Component& component = model_.components[c];
  state_.mode_failed[m] = 0;
  clear_slot(m);
  start_slot(m, mode.lifetime);
  state_.slot_speeds[m] = state_.down_counts[c] == 0 ? state_.operating_speeds[c] : 0.0;
  if (mode.signal != kNone<SignalId>) propagate_signal(index(mode.signal), true);
  if (mode.effect == FailureEffect::down) {
    if (state_.down_counts[c] == 1 && component.restart_time != kNone<DistributionId>) {
      state_.is_restarting[c] = 1;
      start_slot(index(component.restart_slot), component.restart_time);
    } else {
      set_down_count(c, static_cast<std::uint16_t>(state_.down_counts[c] - 1));
      update_ageing_speeds(c);
    }
  }
  settle_signals(true);
  for (const ReactionId reaction : model_.mode_watchers[m]) {
    wakes_.push_back({reaction, {Wake::By::mode, static_cast<std::uint32_t>(m)}});
  }
}

void Explorer::fire_slot(std::size_t slot) {
  const std::size_t modes = model_.modes.size();
  const std::size_t restarts = model_.restartable_components.size();
  if (slot < modes) {
    state_.mode_failed[slot] == 0 ? on_mode_failure(slot) : on_mode_repair(slot);
  } else if (slot < modes + restarts) {
    const std::size_t c = index(model_.restartable_components[slot - modes]);
    clear_slot(slot);
    state_.is_restarting[c] = 0;
    set_down_count(c, 0);
    update_ageing_speeds(c);
    settle_signals(true);
  } else {
    const auto timer_index = static_cast<std::uint32_t>(slot - modes - restarts);
    notify_attendant(state_.slots[slot].distribution, Wake::By::timer_ended, TimerId(timer_index));
    clear_slot(slot);
    wakes_.push_back({model_.timers[timer_index].owner, {Wake::By::timer, timer_index}});
  }
  run_reactions();
}

void Explorer::run_reactions() {
  while (next_wake_ < wakes_.size()) {
    const QueuedWake queued = wakes_[next_wake_++];
    const auto& entry = model_.reactions[index(queued.reaction)];
    if (++steps_this_instant_ > kMaxEventsPerInstant) {
      throw EndlessLoop(
          fmt::format("an endless loop at one instant: '{}' comes again and again", entry.name));
    }
    running_reaction_atom_ = modules_.atom_of(queued.reaction);
    in_reaction_ = true;
    entry.reaction->wake(*this, queued.wake);
    in_reaction_ = false;
  }
  wakes_.clear();
  next_wake_ = 0;
}

/// Returns the outcome of a random choice. Replays `choice_stack_`, and at a new choice takes the
/// first alternative; `for_each_branch` backtracks through the others.
std::size_t Explorer::take_branch(std::span<const double> weights) {
  if (next_choice_ == choice_stack_.size()) {
    double sum = 0.0;
    for (const double weight : weights) sum += weight;
    CHECK(sum > 0, "a choice without weights");
    ChoicePoint& choice = choice_stack_.emplace_back();
    for (std::size_t i = 0; i < weights.size(); ++i) {
      if (weights[i] > 0) choice.alternatives.push_back({i, weights[i] / sum});
    }
  }
  const ChoicePoint& choice = choice_stack_[next_choice_++];
  const ChoicePoint::Alternative& alternative = choice.alternatives[choice.current_alternative];
  branch_probability_ *= alternative.probability;
  return alternative.weight_index;
}

// ---- Context actions ----

void Explorer::start(TimerId timer, DistributionId distribution) {
  check_access(modules_.atom_of(timer));
  const std::size_t slot = index(model_.slot(timer));
  CHECK(!state_.slots[slot].is_pending(), "timer {} is pending already",
        model_.timers[index(timer)].name);
  start_slot(slot, distribution);
  if (notify_attendant(distribution, Wake::By::timer_started, timer))
    state_.slot_speeds[slot] = 0.0;
}

bool Explorer::notify_attendant(DistributionId distribution, Wake::By reason, TimerId timer) {
  const ReactionId attendant = model_.dispatcher_of(distribution);
  if (attendant == kNone<ReactionId>) return false;
  check_access(modules_.atom_of(attendant));
  wakes_.push_back({attendant, {reason, static_cast<std::uint32_t>(timer)}});
  return true;
}

void Explorer::cancel(TimerId timer) {
  check_access(modules_.atom_of(timer));
  const std::size_t slot = index(model_.slot(timer));
  notify_attendant(state_.slots[slot].distribution, Wake::By::timer_ended, timer);
  clear_slot(slot);
}

void Explorer::set_speed(TimerId timer, double speed) {
  check_access(modules_.atom_of(timer));
  const std::size_t slot = index(model_.slot(timer));
  if (!state_.slots[slot].is_pending()) return;
  state_.slot_speeds[slot] = speed;
  if (phase_model(state_.slots[slot].distribution, slot).kind == PhaseModel::Kind::immediate)
    immediate_slots_.push_back(slot);
}

void Explorer::start_repair(ModeId mode) {
  check_access(modules_.atom_of(model_.modes[index(mode)].component));
  CHECK(state_.mode_failed[index(mode)] != 0 && !state_.slots[index(mode)].is_pending(),
        "{} does not await a repair", model_.modes[index(mode)].name);
  start_slot(index(mode), model_.modes[index(mode)].repair_time);
}

void Explorer::set_repair_speed(ModeId mode, double speed) {
  check_access(modules_.atom_of(model_.modes[index(mode)].component));
  if (state_.slots[index(mode)].is_pending()) state_.slot_speeds[index(mode)] = speed;
}

void Explorer::fail(ModeId mode) {
  const ComponentId component = model_.modes[index(mode)].component;
  check_access(modules_.atom_of(component));
  CHECK(model_.components[index(component)].is_controlled, "{} is not declared as governed",
        model_.modes[index(mode)].name);
  if (state_.mode_failed[index(mode)] == 0) on_mode_failure(index(mode));
}

void Explorer::renew(ModeId mode) {
  const std::size_t m = index(mode);
  const std::size_t c = index(model_.modes[m].component);
  check_access(modules_.atom_of(model_.modes[m].component));
  if (state_.mode_failed[m] != 0) return;
  clear_slot(m);
  start_slot(m, model_.modes[m].lifetime);
  state_.slot_speeds[m] = state_.down_counts[c] == 0 ? state_.operating_speeds[c] : 0.0;
}

void Explorer::set_operating_speed(ComponentId component, double speed) {
  check_access(modules_.atom_of(component));
  CHECK(model_.components[index(component)].is_controlled, "{} is not declared as governed",
        model_.components[index(component)].name);
  state_.operating_speeds[index(component)] = speed;
  update_ageing_speeds(index(component));
}

void Explorer::restart(ComponentId id) {
  check_access(modules_.atom_of(id));
  const std::size_t c = index(id);
  const Component& component = model_.components[c];
  const bool restarting = state_.is_restarting[c] != 0;
  if (state_.down_counts[c] > 0 && !restarting) return;
  if (restarting) clear_slot(index(component.restart_slot));
  start_slot(index(component.restart_slot), component.restart_time);
  if (restarting) return;
  state_.is_restarting[c] = 1;
  set_down_count(c, 1);
  update_ageing_speeds(c);
  settle_signals(true);
}

void Explorer::set(CellId id, int value) {
  check_access(modules_.atom_of(id));
  const Cell& cell = model_.cells[index(id)];
  CHECK(cell.min <= value && value <= cell.max, "cell {}: {} outside {}..{}", cell.name, value,
        cell.min, cell.max);
  if (state_.cells[index(id)] == value) return;
  for (const ReactionId reaction : model_.cell_watchers[index(id)]) {
    wakes_.push_back({reaction, {Wake::By::cell, static_cast<std::uint32_t>(id)}});
  }
  set_cell(index(id), value);
  settle_signals(true);
}

std::size_t Explorer::choose(std::span<const double> weights) { return take_branch(weights); }

void Explorer::add_reward(MeasureId measure, RewardAmount amount) {
  double value = amount.factor;
  if (amount.distribution != kNone<DistributionId>)
    value *= model_.distribution(amount.distribution).mean();
  if (amount.fluid == kNone<FluidId>) {
    event_rewards_.push_back({measure, kNone<FluidId>, value});
    return;
  }
  check_access(modules_.atom_of(amount.fluid));
  has_fluid_rewards_ = true;
  const std::size_t f = index(amount.fluid);
  event_rewards_.push_back({measure, amount.fluid, value * level_factor_[f]});
  if (level_offset_[f] != 0)
    event_rewards_.push_back({measure, kNone<FluidId>, value * level_offset_[f]});
  for (const auto& [source, fraction] : level_transfers_[f]) {
    event_rewards_.push_back({measure, source, value * fraction});
  }
}

void Explorer::set_flow(FluidId id, double slope_per_s) {
  check_access(modules_.atom_of(id));
  FluidState& fluid = state_.fluids[index(id)];
  const FluidDefinition& spec = model_.fluids[index(id)];
  if (spec.window != kNone<DistributionId>) {
    // With constant inflow s and an exponential window of mean m, the expected content after time t
    // is s m (1 - exp(-t / m)). That is a fluid relaxing towards s m at rate 1 / m.
    const Distribution& distribution = model_.distribution(spec.window);
    const std::optional<double> rate = distribution.memoryless_rate();
    if (!rate || !(*rate > 0)) throw NotMarkovian({{spec.name, distribution.to_string(), ""}});
    fluid.flow = FluidState::Flow::relaxing;
    fluid.target = slope_per_s / *rate;
    fluid.rate_per_s = *rate;
    return;
  }
  if (slope_per_s < 0 || (slope_per_s > 0 && std::isfinite(spec.max_level))) {
    throw NotMarkovian(
        {{spec.name, "", "what follows hangs on a level, which the chain does not know"}});
  }
  fluid.flow = FluidState::Flow::linear;
  fluid.slope_per_s = slope_per_s;
}

void Explorer::relax_towards(FluidId id, double target, double rate_per_s) {
  check_access(modules_.atom_of(id));
  const FluidDefinition& spec = model_.fluids[index(id)];
  if (target < spec.min_level || target > spec.max_level) {
    throw NotMarkovian(
        {{spec.name, "", "what follows hangs on a level, which the chain does not know"}});
  }
  FluidState& fluid = state_.fluids[index(id)];
  fluid.flow = FluidState::Flow::relaxing;
  fluid.target = target;
  fluid.rate_per_s = rate_per_s;
}

void Explorer::set_level(FluidId id, double value) {
  check_access(modules_.atom_of(id));
  const FluidDefinition& spec = model_.fluids[index(id)];
  level_factor_[index(id)] = 0.0;
  level_transfers_[index(id)].clear();
  level_offset_[index(id)] = std::clamp(value, spec.min_level, spec.max_level);
}

void Explorer::scale_level(FluidId id, double factor) {
  check_access(modules_.atom_of(id));
  const FluidDefinition& spec = model_.fluids[index(id)];
  if (factor < 0 || factor > 1 || spec.min_level > 0) {
    throw NotMarkovian(
        {{spec.name, "", "what follows hangs on a level, which the chain does not know"}});
  }
  level_factor_[index(id)] *= factor;
  level_offset_[index(id)] *= factor;
  for (auto& [source, fraction] : level_transfers_[index(id)]) fraction *= factor;
}

void Explorer::raise_level(FluidId id, FluidId source_fluid, FluidId) {
  add_fluid_fraction(id, source_fluid, 1.0);
}

void Explorer::lower_level(FluidId id, FluidId source_fluid, bool is_sufficient) {
  if (!is_sufficient) {
    throw NotMarkovian(
        {{model_.fluids[index(id)].name, "",
          fmt::format("what it holds beyond {}", model_.fluids[index(source_fluid)].name)}});
  }
  add_fluid_fraction(id, source_fluid, -1.0);
}

void Explorer::add_fluid_fraction(FluidId id, FluidId source_fluid, double fraction) {
  check_access(modules_.atom_of(id));
  check_access(modules_.atom_of(source_fluid));
  if (std::isfinite(model_.fluids[index(id)].max_level)) {
    throw NotMarkovian({{model_.fluids[index(id)].name, "",
                         "what follows hangs on a level, which the chain does not know"}});
  }
  auto& transfers = level_transfers_[index(id)];
  if (level_factor_[index(source_fluid)] != 0)
    transfers.emplace_back(source_fluid, fraction * level_factor_[index(source_fluid)]);
  for (const auto& [source, source_fraction] : std::vector(level_transfers_[index(source_fluid)])) {
    transfers.emplace_back(source, fraction * source_fraction);
  }
  level_offset_[index(id)] += fraction * level_offset_[index(source_fluid)];
}

void Explorer::start_at_level(FluidId id, double, TimerId timer) {
  throw NotMarkovian({{model_.timers[index(timer)].name, "",
                       fmt::format("waits for the level of {}", model_.fluids[index(id)].name)}});
}

}  // namespace nines
