// The Simulator's implementation of the `Context` actions, fault injection and branching.
#include <algorithm>
#include <cmath>
#include <limits>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "engine/run/fluids.hpp"
#include "engine/run/simulator.hpp"

namespace nines {

double Simulator::next_reaction_uniform() {
  CHECK(current_reaction_ != kNone<ReactionId>, "a draw outside a reaction");
  DrawCount& count = draw_counts_[index(current_reaction_)];
  if (count.event != event_number_) count = {event_number_, 0};
  return choice_uniform(options_.seed, state_,
                        model_.reactions[index(current_reaction_)].random_stream, chain_,
                        count.draws++);
}

void Simulator::inject_failure(ModeId mode) {
  if (state_.mode_failed[index(mode)] != 0) return;
  ++event_number_;
  chain_ = chain_of_mode(model_, mode, state_.slots[index(mode)].draw_index, false);
  on_mode_failure(static_cast<std::uint32_t>(mode));
  run_reactions();
  if (event_observer_ != nullptr) event_observer_->on_event(state_.now_s, model_.slot(mode), *this);
  if (must_notify_) notify_observers();
}

void Simulator::finish_repair(ModeId mode) {
  const Slot& slot = state_.slots[index(mode)];
  if (state_.mode_failed[index(mode)] == 0 || !slot.is_pending()) return;
  ++event_number_;
  chain_ = chain_of_mode(model_, mode, slot.draw_index, true);
  on_mode_repair(static_cast<std::uint32_t>(mode));
  run_reactions();
  if (event_observer_ != nullptr) event_observer_->on_event(state_.now_s, model_.slot(mode), *this);
  if (must_notify_) notify_observers();
}

void Simulator::start(TimerId timer, DistributionId distribution) {
  start_timer(timer, distribution, std::nullopt);
}

void Simulator::start_in_phase(TimerId timer, DistributionId distribution, TimerId since,
                               double cycle_s) {
  start_timer(timer, distribution, cycle_phase(state_, model_.slot(since), cycle_s));
}

/// Starts a timer. If `uniform` is set, it replaces the random number.
void Simulator::start_timer(TimerId timer, DistributionId distribution,
                            std::optional<double> uniform) {
  const SlotId slot = model_.slot(timer);
  Slot& s = state_.slots[index(slot)];
  CHECK(!s.is_pending(), "timer {} is pending already", model_.timers[index(timer)].name);
  assign_draw_address(model_, state_, slot, chain_);
  s.distribution = distribution;
  const bool has_dispatcher = wake_dispatcher(distribution, Wake::By::timer_started, timer);
  const double duration_s =
      uniform ? distributions_[index(distribution)]->draw(*uniform) : draw_timer_s(slot);
  start_slot(slot, distribution, duration_s, has_dispatcher ? 0.0 : 1.0);
}

bool Simulator::wake_dispatcher(DistributionId distribution, Wake::By why, TimerId timer) {
  const ReactionId attendant = model_.dispatcher_of(distribution);
  if (attendant == kNone<ReactionId>) return false;
  wakes_.push_back({attendant, {why, static_cast<std::uint32_t>(timer)}});
  return true;
}

void Simulator::cancel(TimerId timer) {
  const SlotId slot = model_.slot(timer);
  Slot& s = state_.slots[index(slot)];
  if (!s.is_pending()) return;
  wake_dispatcher(s.distribution, Wake::By::timer_ended, timer);
  if (s.distribution == kLevelCrossing)
    std::erase(crossing_timers_[index(timer_state(slot).fluid)], timer);
  s.distribution = kNone<DistributionId>;
  event_queue_.schedule(slot, kNever);
}

void Simulator::set_speed(TimerId timer, double speed) {
  CHECK(speed >= 0 && state_.slots[index(model_.slot(timer))].distribution != kLevelCrossing,
        "speed {} of timer {}", speed, model_.timers[index(timer)].name);
  change_speed(model_.slot(timer), speed);
}

void Simulator::start_repair(ModeId mode) {
  Slot& slot = state_.slots[index(mode)];
  CHECK(state_.mode_failed[index(mode)] != 0 && !slot.is_pending(), "{} does not await a repair",
        model_.modes[index(mode)].name);
  start_slot(model_.slot(mode), modes_[index(mode)].distributions[1],
             draw_repair_s(static_cast<std::uint32_t>(mode)), 1.0);
}

void Simulator::set_repair_speed(ModeId mode, double speed) {
  CHECK(speed >= 0 && state_.mode_failed[index(mode)] != 0 &&
            model_.modes[index(mode)].repair_start == RepairStart::by_reaction,
        "speed {} of the repair of {}", speed, model_.modes[index(mode)].name);
  change_speed(model_.slot(mode), speed);
}

void Simulator::fail(ModeId mode) {
  CHECK(model_.components[modes_[index(mode)].component].is_controlled,
        "{} is not declared as governed", model_.modes[index(mode)].name);
  if (state_.mode_failed[index(mode)] != 0) return;
  if (is_new_root_cause(model_, mode, chain_.root_cause)) chain_.root_cause = model_.slot(mode);
  on_mode_failure(static_cast<std::uint32_t>(mode));
}

void Simulator::renew(ModeId mode) {
  const auto m = static_cast<std::uint32_t>(mode);
  const std::uint32_t c = modes_[m].component;
  CHECK(model_.components[c].is_controlled, "{} is not declared as governed", model_.modes[m].name);
  if (state_.mode_failed[m] != 0) return;
  Slot& slot = state_.slots[m];
  ++slot.draw_index;
  state_.renewal_counts.resize(modes_.size());
  ++state_.renewal_counts[m];
  if (!state_.retained_ages_s.empty()) state_.retained_ages_s[m] = 0.0;
  start_slot(SlotId(m), modes_[m].distributions[0], phase_duration_s(m, 2 * slot.draw_index),
             state_.down_counts[c] == 0 ? state_.operating_speeds[c] : 0.0);
}

void Simulator::set_operating_speed(ComponentId component, double speed) {
  CHECK(model_.components[index(component)].is_controlled, "{} is not declared as governed",
        model_.components[index(component)].name);
  state_.operating_speeds[index(component)] = speed;
  update_aging_speeds(static_cast<std::uint32_t>(component));
}

void Simulator::restart(ComponentId id) {
  const auto c = static_cast<std::uint32_t>(id);
  const Component& component = model_.components[c];
  CHECK(component.restart_time != kNone<DistributionId>, "{} has no restart", component.name);
  const bool restarting = state_.is_restarting[c] != 0;
  if (state_.down_counts[c] > 0 && !restarting) return;
  Slot& slot = state_.slots[index(component.restart_slot)];
  assign_draw_address(model_, state_, component.restart_slot, chain_);
  slot.distribution = component.restart_time;
  start_slot(component.restart_slot, component.restart_time, draw_timer_s(component.restart_slot),
             1.0);
  if (restarting) return;
  state_.is_restarting[c] = 1;
  state_.down_counts[c] = 1;
  update_aging_speeds(c);
  flip_and_settle(static_cast<std::uint32_t>(component.signal), false);
}

void Simulator::set(CellId id, int value) {
  const Cell& cell = model_.cells[index(id)];
  CHECK(cell.min <= value && value <= cell.max, "cell {}: {} outside {}..{}", cell.name, value,
        cell.min, cell.max);
  std::int32_t& stored = state_.cells[index(id)];
  if (stored == value) return;
  const int old_value = stored;
  stored = value;
  for (const ReactionId reaction : model_.cell_watchers[index(id)]) {
    queue_wake(reaction, {Wake::By::cell, static_cast<std::uint32_t>(id)});
  }
  for (const Cell::Flag& flag : cell.flags) {
    if (flag.is_true_for(old_value) != flag.is_true_for(value)) {
      flip_signal(static_cast<std::uint32_t>(flag.signal), flag.is_true_for(value));
    }
  }
  settle_signals();
}

std::size_t Simulator::choose(std::span<const double> weights) {
  const std::size_t drawn = pick_weighted(weights, next_reaction_uniform());
  if (hook_ == nullptr) return drawn;
  return hook_->override_choice({state_.now_s, chain_.root_cause}, current_reaction_, weights,
                                drawn);
}

/// Draws a value that does not start a slot: a reward, or the window of a fluid.
double Simulator::draw_amount(DistributionId distribution) {
  return apply_hook(kNone<SlotId>, distribution,
                    distributions_[index(distribution)]->draw(next_reaction_uniform()));
}

void Simulator::add_reward(MeasureId measure, RewardAmount amount) {
  double value = amount.factor;
  if (amount.distribution != kNone<DistributionId>) value *= draw_amount(amount.distribution);
  if (amount.fluid != kNone<FluidId>) value *= draw_fluid_content(amount.fluid);
  for (Observer* observer : observers_) observer->on_reward(snapshot(), measure, value);
}

void Simulator::update_level(FluidId id) {
  FluidState& fluid = state_.fluids[index(id)];
  fluid.level = level_at(fluid, model_.fluids[index(id)], state_.now_s);
  fluid.since_s = state_.now_s;
}

/// Returns the fluid's level or, if it has a window, its inflow within a freshly drawn window.
double Simulator::draw_fluid_content(FluidId id) {
  const FluidDefinition& definition = model_.fluids[index(id)];
  if (definition.window == kNone<DistributionId>) {
    return level_at(state_.fluids[index(id)], definition, state_.now_s);
  }
  return inflow_within(state_, id, definition, draw_amount(definition.window));
}

void Simulator::refresh_crossings(FluidId id) {
  for (const TimerId timer : crossing_timers_[index(id)]) {
    const SlotId slot = model_.slot(timer);
    Slot& s = state_.slots[index(slot)];
    // A crossing that is due at this instant still fires, whatever the new flow is.
    if (s.since_s <= state_.now_s) continue;
    s.since_s = crossing_time_s(state_.fluids[index(id)], model_.fluids[index(id)], s.remaining_s,
                                state_.now_s);
    event_queue_.schedule(slot, s.since_s);
  }
}

void Simulator::set_flow(FluidId id, double slope_per_s) {
  update_level(id);
  FluidState& fluid = state_.fluids[index(id)];
  fluid.flow = FluidState::Flow::linear;
  fluid.slope_per_s = slope_per_s;
  record_inflow(state_, id, model_.fluids[index(id)]);
  refresh_crossings(id);
}

void Simulator::relax_towards(FluidId id, double target, double rate_per_s) {
  update_level(id);
  FluidState& fluid = state_.fluids[index(id)];
  fluid.flow = FluidState::Flow::relaxing;
  fluid.target = target;
  fluid.rate_per_s = rate_per_s;
  refresh_crossings(id);
}

void Simulator::set_level(FluidId id, double value) {
  update_level(id);
  state_.fluids[index(id)].level =
      std::clamp(value, model_.fluids[index(id)].min_level, model_.fluids[index(id)].max_level);
  reset_inflow_history(state_, id, model_.fluids[index(id)]);
  refresh_crossings(id);
}

void Simulator::scale_level(FluidId id, double factor) {
  update_level(id);
  set_level(id, factor * state_.fluids[index(id)].level);
}

void Simulator::raise_level(FluidId id, FluidId amount_source, FluidId cap) {
  const double amount = draw_fluid_content(amount_source);
  update_level(id);
  double raised = state_.fluids[index(id)].level + amount;
  if (cap != kNone<FluidId>) {
    update_level(cap);
    raised = std::min(raised, state_.fluids[index(cap)].level);
  }
  set_level(id, raised);
}

void Simulator::lower_level(FluidId id, FluidId amount_source, bool) {
  update_level(id);
  update_level(amount_source);
  set_level(id, state_.fluids[index(id)].level - state_.fluids[index(amount_source)].level);
}

void Simulator::start_at_level(FluidId id, double level, TimerId timer) {
  const SlotId slot = model_.slot(timer);
  Slot& s = state_.slots[index(slot)];
  CHECK(!s.is_pending(), "timer {} is pending already", model_.timers[index(timer)].name);
  assign_draw_address(model_, state_, slot, chain_);
  s.distribution = kLevelCrossing;
  s.remaining_s = level;
  s.since_s = kNever;
  timer_state(slot).fluid = id;
  state_.slot_speeds[index(slot)] = 1.0;
  crossing_timers_[index(id)].push_back(timer);
  update_level(id);
  refresh_crossings(id);
}

// ---- Branches ----

State make_branch(const Model& model, const State& state, std::uint64_t seed,
                  std::uint64_t branch_number) {
  State branched = state;
  branched.branch = hash_mix(state.branch, branch_number);
  for (std::size_t i = 0; i < branched.slots.size(); ++i) {
    Slot& slot = branched.slots[i];
    if (!slot.is_pending() || slot.distribution == kLevelCrossing) continue;
    advance_slot(slot, branched.slot_speeds[i], branched.now_s);
    slot.remaining_s =
        model.distribution(slot.distribution)
            .draw_residual(slot.age_s, slot_uniform(model, seed, branched,
                                                    SlotId(static_cast<std::uint32_t>(i))));
  }
  return branched;
}

void Simulator::copy_from(const Simulator& other, std::uint64_t branch) {
  state_ = other.state_;
  state_.branch = branch;
  event_queue_ = other.event_queue_;
  crossing_timers_ = other.crossing_timers_;
  for (std::size_t e = 0; e < caches_.size(); ++e) {
    std::copy_n(other.caches_[e].pattern(), model_.evaluations[e].pattern_words(),
                caches_[e].pattern());
  }
  first_output_words_ = other.first_output_words_;
  watched_numbers_ = other.watched_numbers_;
  reported_numbers_ = other.reported_numbers_;
  reported_signals_ = other.reported_signals_;
  flip_causes_ = other.flip_causes_;
  control_ = {};
  chain_ = {};
  failures_.clear();
  steps_this_instant_ = 0;
  must_notify_ = false;
  if (draws_singly_) return;
  draws_singly_ = true;
  std::fill(buffered_draws_.begin(), buffered_draws_.end(), BufferedDraws{});
}

void Simulator::set_remaining(SlotId slot, double remaining_s) {
  Slot& pending_slot = state_.slots[index(slot)];
  const double speed = state_.slot_speeds[index(slot)];
  CHECK(pending_slot.is_pending() && pending_slot.distribution != kLevelCrossing,
        "{} waits for no time", model_.slot_name(slot));
  advance_slot(pending_slot, speed, state_.now_s);
  pending_slot.remaining_s = remaining_s;
  event_queue_.schedule(slot, fire_time_s(pending_slot, speed));
}

}  // namespace nines
