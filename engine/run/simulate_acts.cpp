// What handlers may do to a simulated run: the acts of the contract's Context; and forks.
#include <algorithm>
#include <cmath>
#include <limits>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "engine/run/fluids.hpp"
#include "engine/run/simulate.hpp"

namespace nines {

double Simulator::reaction_unit() {
  CHECK(reacting_ != kNone<ReactionId>, "a draw outside a reaction");
  DrawCount& count = draw_counts_[index(reacting_)];
  if (count.event != event_number_) count = {event_number_, 0};
  return choice_unit(options_.seed, state_, model_.reactions[index(reacting_)].stream, chain_,
                     count.draws++);
}

void Simulator::inject(ModeId mode) {
  if (state_.failed[index(mode)] != 0) return;
  ++event_number_;
  chain_ = chain_of_mode(model_, mode, state_.slots[index(mode)].ordinal, false);
  mode_fails(static_cast<std::uint32_t>(mode));
  react();
  if (event_observer_ != nullptr) event_observer_->fired(state_.now_s, model_.slot(mode), *this);
  if (dirty_) commit();
}

void Simulator::mend(ModeId mode) {
  const Slot& slot = state_.slots[index(mode)];
  if (state_.failed[index(mode)] == 0 || !slot.pending()) return;
  ++event_number_;
  chain_ = chain_of_mode(model_, mode, slot.ordinal, true);
  mode_repaired(static_cast<std::uint32_t>(mode));
  react();
  if (event_observer_ != nullptr) event_observer_->fired(state_.now_s, model_.slot(mode), *this);
  if (dirty_) commit();
}

void Simulator::start(TimerId timer, LawId law) { start_timer(timer, law, std::nullopt); }

void Simulator::start_in_step(TimerId timer, LawId law, TimerId since, double cycle_s) {
  start_timer(timer, law, unit_in_step(state_, model_.slot(since), cycle_s));
}

/// `unit`: takes the place of the draw.
void Simulator::start_timer(TimerId timer, LawId law, std::optional<double> unit) {
  const SlotId slot = model_.slot(timer);
  Slot& s = state_.slots[index(slot)];
  CHECK(!s.pending(), "timer {} is pending already", model_.timers[index(timer)].name);
  address_slot(model_, state_, slot, chain_);
  s.law = law;
  const bool attended = tell_attendant(law, Wake::By::asked, timer);
  const double work_s = unit ? laws_[index(law)]->draw(*unit) : timer_draw(slot);
  start_slot(slot, law, work_s, attended ? 0.0 : 1.0);
}

bool Simulator::tell_attendant(LawId law, Wake::By why, TimerId timer) {
  const ReactionId attendant = model_.attendant(law);
  if (attendant == kNone<ReactionId>) return false;
  wakes_.push_back({attendant, {why, static_cast<std::uint32_t>(timer)}});
  return true;
}

void Simulator::cancel(TimerId timer) {
  const SlotId slot = model_.slot(timer);
  Slot& s = state_.slots[index(slot)];
  if (!s.pending()) return;
  tell_attendant(s.law, Wake::By::dismissed, timer);
  if (s.law == kCrossing) std::erase(crossings_[index(timer_state(slot).fluid)], timer);
  s.law = kNone<LawId>;
  calendar_.set(slot, kNever);
}

void Simulator::speed(TimerId timer, double speed) {
  CHECK(speed >= 0 && state_.slots[index(model_.slot(timer))].law != kCrossing,
        "speed {} of timer {}", speed, model_.timers[index(timer)].name);
  change_speed(model_.slot(timer), speed);
}

void Simulator::repair(ModeId mode) {
  Slot& slot = state_.slots[index(mode)];
  CHECK(state_.failed[index(mode)] != 0 && !slot.pending(), "{} does not await a repair",
        model_.modes[index(mode)].name);
  start_slot(model_.slot(mode), modes_[index(mode)].law[1],
             repair_s(static_cast<std::uint32_t>(mode)), 1.0);
}

void Simulator::repair_speed(ModeId mode, double speed) {
  CHECK(speed >= 0 && state_.failed[index(mode)] != 0 &&
            model_.modes[index(mode)].repair_start == RepairStart::by_reaction,
        "speed {} of the repair of {}", speed, model_.modes[index(mode)].name);
  change_speed(model_.slot(mode), speed);
}

void Simulator::fail(ModeId mode) {
  CHECK(model_.components[modes_[index(mode)].component].governed, "{} is not declared as governed",
        model_.modes[index(mode)].name);
  if (state_.failed[index(mode)] != 0) return;
  if (is_new_cause(model_, mode, chain_.origin)) chain_.origin = model_.slot(mode);
  mode_fails(static_cast<std::uint32_t>(mode));
}

void Simulator::renew(ModeId mode) {
  const auto m = static_cast<std::uint32_t>(mode);
  const std::uint32_t c = modes_[m].component;
  CHECK(model_.components[c].governed, "{} is not declared as governed", model_.modes[m].name);
  if (state_.failed[m] != 0) return;
  Slot& slot = state_.slots[m];
  ++slot.ordinal;
  state_.renewals.resize(modes_.size());
  ++state_.renewals[m];
  if (!state_.ages_s.empty()) state_.ages_s[m] = 0.0;
  start_slot(SlotId(m), modes_[m].law[0], span_s(m, 2 * slot.ordinal),
             state_.down[c] == 0 ? state_.operating[c] : 0.0);
}

void Simulator::operate(ComponentId component, double speed) {
  CHECK(model_.components[index(component)].governed, "{} is not declared as governed",
        model_.components[index(component)].name);
  state_.operating[index(component)] = speed;
  set_clocks(static_cast<std::uint32_t>(component));
}

void Simulator::restart(ComponentId id) {
  const auto c = static_cast<std::uint32_t>(id);
  const Component& component = model_.components[c];
  CHECK(component.restart != kNone<LawId>, "{} has no restart", component.name);
  const bool restarting = state_.restarting[c] != 0;
  if (state_.down[c] > 0 && !restarting) return;
  Slot& slot = state_.slots[index(component.restart_slot)];
  address_slot(model_, state_, component.restart_slot, chain_);
  slot.law = component.restart;
  start_slot(component.restart_slot, component.restart, timer_draw(component.restart_slot), 1.0);
  if (restarting) return;
  state_.restarting[c] = 1;
  state_.down[c] = 1;
  set_clocks(c);
  change(static_cast<std::uint32_t>(component.signal), false);
}

void Simulator::set(CellId id, int value) {
  const Cell& cell = model_.cells[index(id)];
  CHECK(cell.low <= value && value <= cell.high, "cell {}: {} outside {}..{}", cell.name, value,
        cell.low, cell.high);
  std::int32_t& here = state_.cells[index(id)];
  if (here == value) return;
  const int was = here;
  here = value;
  for (const ReactionId reaction : model_.cell_watchers[index(id)]) {
    queue_wake(reaction, {Wake::By::cell, static_cast<std::uint32_t>(id)});
  }
  for (const Cell::Flag& flag : cell.flags) {
    if (flag.of(was) != flag.of(value)) {
      flip(static_cast<std::uint32_t>(flag.signal), flag.of(value));
    }
  }
  settle_signals();
}

std::size_t Simulator::choose(std::span<const double> weights) {
  const std::size_t drawn = pick(weights, reaction_unit());
  if (hook_ == nullptr) return drawn;
  return hook_->choice({state_.now_s, chain_.origin}, reacting_, weights, drawn);
}

/// Draws a value that starts no slot: an amount, or the window of a fluid.
double Simulator::amount_draw(LawId law) {
  return hooked_s(kNone<SlotId>, law, laws_[index(law)]->draw(reaction_unit()));
}

void Simulator::earn(MeasureId measure, Amount amount) {
  double value = amount.factor;
  if (amount.law != kNone<LawId>) value *= amount_draw(amount.law);
  if (amount.fluid != kNone<FluidId>) value *= held(amount.fluid);
  for (Observer* observer : observers_) observer->earned(moment(), measure, value);
}

void Simulator::settle(FluidId id) {
  Fluid& fluid = state_.fluids[index(id)];
  fluid.level = level_at(fluid, model_.fluids[index(id)], state_.now_s);
  fluid.since_s = state_.now_s;
}

/// What can be had from a fluid at this moment.
double Simulator::held(FluidId id) {
  const FluidRow& row = model_.fluids[index(id)];
  if (row.window == kNone<LawId>) {
    return level_at(state_.fluids[index(id)], row, state_.now_s);
  }
  return held_within(state_, id, row, amount_draw(row.window));
}

void Simulator::refresh_crossings(FluidId id) {
  for (const TimerId timer : crossings_[index(id)]) {
    const SlotId slot = model_.slot(timer);
    Slot& s = state_.slots[index(slot)];
    // What was to fire at this very instant does, whatever the flow is from now on.
    if (s.since_s <= state_.now_s) continue;
    s.since_s =
        crossing_time(state_.fluids[index(id)], model_.fluids[index(id)], s.left_s, state_.now_s);
    calendar_.set(slot, s.since_s);
  }
}

void Simulator::flow(FluidId id, double slope_per_s) {
  settle(id);
  Fluid& fluid = state_.fluids[index(id)];
  fluid.flow = Fluid::Flow::linear;
  fluid.slope = slope_per_s;
  note_inflow(state_, id, model_.fluids[index(id)]);
  refresh_crossings(id);
}

void Simulator::flow(FluidId id, double target, double rate_per_s) {
  settle(id);
  Fluid& fluid = state_.fluids[index(id)];
  fluid.flow = Fluid::Flow::relaxing;
  fluid.target = target;
  fluid.rate = rate_per_s;
  refresh_crossings(id);
}

void Simulator::level(FluidId id, double value) {
  settle(id);
  state_.fluids[index(id)].level =
      std::clamp(value, model_.fluids[index(id)].floor, model_.fluids[index(id)].ceiling);
  forget_inflow(state_, id, model_.fluids[index(id)]);
  refresh_crossings(id);
}

void Simulator::scale(FluidId id, double factor) {
  settle(id);
  level(id, factor * state_.fluids[index(id)].level);
}

void Simulator::raise(FluidId id, FluidId by, FluidId at_most) {
  const double amount = held(by);
  settle(id);
  double raised = state_.fluids[index(id)].level + amount;
  if (at_most != kNone<FluidId>) {
    settle(at_most);
    raised = std::min(raised, state_.fluids[index(at_most)].level);
  }
  level(id, raised);
}

void Simulator::lower(FluidId id, FluidId by, bool) {
  settle(id);
  settle(by);
  level(id, state_.fluids[index(id)].level - state_.fluids[index(by)].level);
}

void Simulator::when(FluidId id, double level, TimerId timer) {
  const SlotId slot = model_.slot(timer);
  Slot& s = state_.slots[index(slot)];
  CHECK(!s.pending(), "timer {} is pending already", model_.timers[index(timer)].name);
  address_slot(model_, state_, slot, chain_);
  s.law = kCrossing;
  s.left_s = level;
  s.since_s = kNever;
  timer_state(slot).fluid = id;
  state_.speeds[index(slot)] = 1.0;
  crossings_[index(id)].push_back(timer);
  settle(id);
  refresh_crossings(id);
}

// ---- Forks -----------------------------------------------------------------------------------

State branch(const Model& model, const State& state, std::uint64_t seed, std::uint64_t k) {
  State fork = state;
  fork.branch = mix(state.branch, k);
  for (std::size_t i = 0; i < fork.slots.size(); ++i) {
    Slot& slot = fork.slots[i];
    if (!slot.pending() || slot.law == kCrossing) continue;
    move_to(slot, fork.speeds[i], fork.now_s);
    slot.left_s = model.law(slot.law).residual(
        slot.age_s, slot_unit(model, seed, fork, SlotId(static_cast<std::uint32_t>(i))));
  }
  return fork;
}

void Simulator::copy_from(const Simulator& other, std::uint64_t branch) {
  state_ = other.state_;
  state_.branch = branch;
  calendar_ = other.calendar_;
  crossings_ = other.crossings_;
  for (std::size_t e = 0; e < memos_.size(); ++e) {
    std::copy_n(other.memos_[e].pattern(), model_.evaluations[e].words(), memos_[e].pattern());
  }
  outcomes_ = other.outcomes_;
  watched_ = other.watched_;
  numbers_ = other.numbers_;
  committed_ = other.committed_;
  flip_origin_ = other.flip_origin_;
  control_ = {};
  chain_ = {};
  faults_.clear();
  at_instant_ = 0;
  dirty_ = false;
  if (draws_alone_) return;
  draws_alone_ = true;
  std::fill(ready_.begin(), ready_.end(), Ready{});
}

void Simulator::end_after(SlotId slot, double left_s) {
  Slot& span = state_.slots[index(slot)];
  const double speed = state_.speeds[index(slot)];
  CHECK(span.pending() && span.law != kCrossing, "{} waits for no time", model_.slot_name(slot));
  move_to(span, speed, state_.now_s);
  span.left_s = left_s;
  calendar_.set(slot, fire_time(span, speed));
}

}  // namespace nines
