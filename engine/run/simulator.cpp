#include "engine/run/simulator.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/random/random.hpp"
#include "engine/run/addresses.hpp"
#include "engine/run/fluids.hpp"

namespace nines {

// ---- Random draws ----

double Simulator::draw_repair_s(std::uint32_t mode) {
  const DistributionId id = modes_[mode].distributions[1];
  const Distribution& distribution = *distributions_[index(id)];
  const double drawn_s =
      distribution.follows_calendar()
          ? distribution.draw_at(state_.now_s,
                                 slot_uniform(model_, options_.seed, state_, SlotId(mode)))
          : phase_duration_s(mode, 2 * state_.slots[mode].draw_index + 1);
  return apply_hook(SlotId(mode), id, drawn_s);
}

double Simulator::draw_lifetime_s(std::uint32_t mode) {
  if (!model_.modes[mode].keeps_age)
    return phase_duration_s(mode, 2 * state_.slots[mode].draw_index);
  return distributions_[index(modes_[mode].distributions[0])]->draw_residual(
             state_.retained_ages_s[mode],
             slot_uniform(model_, options_.seed, state_, SlotId(mode))) /
         options_.failure_acceleration;
}

double Simulator::draw_timer_s(SlotId slot) {
  const DistributionId distribution = state_.slots[index(slot)].distribution;
  const double uniform = slot_uniform(model_, options_.seed, state_, slot);
  return apply_hook(slot, distribution,
                    distributions_[index(distribution)]->draw_at(state_.now_s, uniform));
}

// ---- Slots ----

void Simulator::start_slot(SlotId slot, DistributionId distribution, double duration_s,
                           double speed) {
  Slot& s = state_.slots[index(slot)];
  s.since_s = state_.now_s;
  s.age_s = 0.0;
  s.remaining_s = duration_s;
  s.distribution = distribution;
  state_.slot_speeds[index(slot)] = speed;
  event_queue_.schedule(slot, fire_time_s(s, speed));
}

void Simulator::change_speed(SlotId slot, double speed) {
  Slot& s = state_.slots[index(slot)];
  double& current_speed = state_.slot_speeds[index(slot)];
  if (!s.is_pending() || current_speed == speed) return;
  advance_slot(s, current_speed, state_.now_s);
  current_speed = speed;
  event_queue_.schedule(slot, fire_time_s(s, speed));
}

void Simulator::update_aging_speeds(std::uint32_t component) {
  const Component& row = model_.components[component];
  const double speed =
      state_.down_counts[component] == 0 ? state_.operating_speeds[component] : 0.0;
  for (std::uint32_t m = row.first_mode; m < row.first_mode + row.mode_count; ++m) {
    if (state_.mode_failed[m] == 0) change_speed(SlotId(m), speed);
  }
}

// ---- Events and their propagation ----

inline void Simulator::flip_signal(std::uint32_t signal, bool value) {
  state_.signal_values[signal] = value ? 1 : 0;
  const SignalInfo& row = signals_[signal];
  for (std::uint32_t p = row.links_begin; p < row.links_end; ++p) {
    const Signal::GateLink link = gate_links_[p];
    const GateInfo gate = gates_[link.gate];
    const std::int32_t before = state_.gate_sums[link.gate];
    const std::int32_t after = value ? before + link.weight : before - link.weight;
    state_.gate_sums[link.gate] = after;
    if ((before >= gate.threshold) != (after >= gate.threshold))
      flip_signal(gate.signal, after >= gate.threshold);
  }
  for (std::uint32_t b = row.bits_begin; b < row.bits_end; ++b) {
    const Signal::PatternBit bit = pattern_bits_[b];
    caches_[bit.evaluation].pattern()[bit.bit / 64] ^= std::uint64_t{1} << (bit.bit % 64);
    if (is_stale_[bit.evaluation] != 0) continue;
    is_stale_[bit.evaluation] = 1;
    stale_evaluations_.push_back(bit.evaluation);
  }
  if (row.has_listeners) flipped_signals_.push_back(signal);
}

/// Looks up evaluation `e` for its current pattern, and flips the outputs that changed.
void Simulator::evaluate(std::uint32_t e) {
  const Evaluation& evaluation = model_.evaluations[e];
  const EvaluationCache::Result result = caches_[e].look_up();
  first_output_words_[e] = result.output_bits[0];
  for (std::size_t i = 0; i < evaluation.outputs.size(); ++i) {
    const auto signal = static_cast<std::uint32_t>(evaluation.outputs[i]);
    const auto value = static_cast<std::uint8_t>((result.output_bits[i / 64] >> (i % 64)) & 1U);
    if (state_.signal_values[signal] != value) flip_signal(signal, value != 0);
  }
  if (evaluation.number_count > 0) {
    must_notify_ = true;
    dirty_evaluations_.push_back(e);
    if (!watched_numbers_[e].empty()) recomputed_watched_.push_back(e);
  }
}

/// Saves the numbers of evaluation `e`. Its watchers wake when the numbers next differ from these.
void Simulator::save_watched_numbers(std::uint32_t e) {
  const double* const numbers = caches_[e].look_up().numbers;
  watched_numbers_[e].assign(numbers, numbers + watched_numbers_[e].size());
}

/// Propagates flipped signals: updates stale evaluations in dependency order, then queues wakes in
/// signal order. A signal that flipped twice counts as unchanged.
void Simulator::settle_signals() {
  while (!stale_evaluations_.empty()) {
    const auto first = std::min_element(stale_evaluations_.begin(), stale_evaluations_.end());
    const std::uint32_t e = *first;
    *first = stale_evaluations_.back();
    stale_evaluations_.pop_back();
    is_stale_[e] = 0;
    evaluate(e);
  }
  if (flipped_signals_.size() > 1) std::sort(flipped_signals_.begin(), flipped_signals_.end());
  for (std::size_t i = 0; i < flipped_signals_.size(); ++i) {
    const std::uint32_t signal = flipped_signals_[i];
    if (i + 1 < flipped_signals_.size() && flipped_signals_[i + 1] == signal) {
      ++i;  // two flips cancel out
      continue;
    }
    for (const ReactionId reaction : model_.signal_watchers[signal]) {
      queue_wake(reaction, {Wake::By::signal, signal});
    }
    flip_causes_[signal] = chain_.root_cause;
    if (model_.signals[signal].is_observed) {
      must_notify_ = true;
      dirty_signals_.push_back(signal);
    }
  }
  flipped_signals_.clear();
  if (recomputed_watched_.empty()) return;
  std::sort(recomputed_watched_.begin(), recomputed_watched_.end());
  for (const std::uint32_t e : recomputed_watched_) {
    if (std::equal(watched_numbers_[e].begin(), watched_numbers_[e].end(),
                   caches_[e].look_up().numbers))
      continue;
    save_watched_numbers(e);
    for (const ReactionId reaction : model_.number_watchers[e]) {
      queue_wake(reaction, {Wake::By::evaluation, e});
    }
  }
  recomputed_watched_.clear();
}

void Simulator::flip_and_settle(std::uint32_t signal, bool value) {
  flip_signal(signal, value);
  settle_signals();
}

void Simulator::wake_mode_watchers(std::uint32_t mode) {
  for (const ReactionId reaction : model_.mode_watchers[mode]) {
    queue_wake(reaction, {Wake::By::mode, mode});
  }
}

void Simulator::on_mode_failure(std::uint32_t mode) {
  const ModeInfo& row = modes_[mode];
  Slot& slot = state_.slots[mode];
  if (model_.modes[mode].keeps_age) retain_age(model_, state_, mode);
  state_.mode_failed[mode] = 1;
  failures_.add(state_.now_s, {ModeId(mode), chain_.root_cause});
  if (model_.modes[mode].repair_start == RepairStart::immediate) {
    start_slot(SlotId(mode), row.distributions[1], draw_repair_s(mode), 1.0);
  } else {
    slot.distribution = kNone<DistributionId>;
    event_queue_.schedule(SlotId(mode), kNever);
  }
  const SignalId mode_signal = model_.modes[mode].signal;
  if (mode_signal != kNone<SignalId>) flip_signal(static_cast<std::uint32_t>(mode_signal), false);
  if (model_.modes[mode].effect == FailureEffect::down) {
    const std::uint32_t c = row.component;
    if (state_.is_restarting[c] != 0) {
      // The failure aborts the restart, which begins again after the repair.
      state_.is_restarting[c] = 0;
      const SlotId restart = model_.components[c].restart_slot;
      state_.slots[index(restart)].distribution = kNone<DistributionId>;
      event_queue_.schedule(restart, kNever);
    } else if (state_.down_counts[c]++ == 0) {
      update_aging_speeds(c);
      flip_signal(row.signal, false);
    }
  }
  settle_signals();
  if (row.has_listeners) wake_mode_watchers(mode);
}

void Simulator::on_mode_repair(std::uint32_t mode) {
  const ModeInfo& row = modes_[mode];
  const std::uint32_t c = row.component;
  Slot& slot = state_.slots[mode];
  state_.mode_failed[mode] = 0;
  ++slot.draw_index;
  const SignalId mode_signal = model_.modes[mode].signal;
  if (mode_signal != kNone<SignalId>) flip_signal(static_cast<std::uint32_t>(mode_signal), true);
  if (model_.modes[mode].effect == FailureEffect::down) {
    start_slot(SlotId(mode), row.distributions[0], draw_lifetime_s(mode), 0.0);
    const Component& component = model_.components[c];
    if (state_.down_counts[c] == 1 && component.restart_time != kNone<DistributionId>) {
      state_.is_restarting[c] = 1;  // the restart takes over the repair's down count
      assign_draw_address(model_, state_, component.restart_slot, chain_);
      state_.slots[index(component.restart_slot)].distribution = component.restart_time;
      start_slot(component.restart_slot, component.restart_time,
                 draw_timer_s(component.restart_slot), 1.0);
    } else if (--state_.down_counts[c] == 0) {
      update_aging_speeds(c);
      flip_signal(row.signal, true);
    }
  } else {
    start_slot(SlotId(mode), row.distributions[0], draw_lifetime_s(mode),
               state_.down_counts[c] == 0 ? state_.operating_speeds[c] : 0.0);
  }
  settle_signals();
  if (row.has_listeners) wake_mode_watchers(mode);
}

void Simulator::on_component_up(std::uint32_t component) {
  update_aging_speeds(component);
  flip_and_settle(static_cast<std::uint32_t>(model_.components[component].signal), true);
}

void Simulator::fire_mode(std::uint32_t mode) {
  state_.mode_failed[mode] == 0 ? on_mode_failure(mode) : on_mode_repair(mode);
}

void Simulator::fire(SlotId slot) {
  ++event_count_;
  ++event_number_;
  const std::size_t i = index(slot);
  if (i < modes_.size()) {
    const auto mode = ModeId(static_cast<std::uint32_t>(i));
    chain_ = chain_of_mode(model_, mode, state_.slots[i].draw_index, state_.mode_failed[i] != 0);
    fire_mode(static_cast<std::uint32_t>(i));
  } else {
    Slot& s = state_.slots[i];
    const TimerState& timer = timer_state(slot);
    chain_ = chain_of_timer(model_, state_, slot);
    if (s.distribution == kLevelCrossing) {
      // Set the level exactly to the target, to avoid rounding errors.
      FluidState& fluid = state_.fluids[index(timer.fluid)];
      fluid.level = s.remaining_s;
      fluid.since_s = state_.now_s;
      std::erase(crossing_timers_[index(timer.fluid)],
                 TimerId(static_cast<std::uint32_t>(i - modes_.size() -
                                                    model_.restartable_components.size())));
    }
    const DistributionId distribution = s.distribution;
    s.distribution = kNone<DistributionId>;
    event_queue_.schedule(slot, kNever);
    if (i < modes_.size() + model_.restartable_components.size()) {
      const auto c = static_cast<std::uint32_t>(model_.restartable_components[i - modes_.size()]);
      state_.is_restarting[c] = 0;
      state_.down_counts[c] = 0;
      on_component_up(c);
    } else {
      const auto timer_index =
          static_cast<std::uint32_t>(i - modes_.size() - model_.restartable_components.size());
      wake_dispatcher(distribution, Wake::By::timer_ended, TimerId(timer_index));
      wakes_.push_back({model_.timers[timer_index].owner, {Wake::By::timer, timer_index}});
    }
  }
  if (!wakes_.empty()) run_reactions();
  if (event_observer_ != nullptr) [[unlikely]] {
    event_observer_->on_event(state_.now_s, slot, *this);
  }
}

void Simulator::queue_wake(ReactionId reaction, Wake why) {
  Coalescing& coalescing = coalescing_[index(reaction)];
  if (coalescing == Coalescing::queued) return;
  if (coalescing == Coalescing::idle) coalescing = Coalescing::queued;
  wakes_.push_back({reaction, why});
}

void Simulator::clear_wakes() {
  wakes_.clear();
  next_wake_ = 0;
  for (Coalescing& coalescing : coalescing_)
    coalescing = coalescing == Coalescing::off ? Coalescing::off : Coalescing::idle;
}

void Simulator::run_reactions() {
  while (next_wake_ < wakes_.size()) {
    const QueuedWake queued = wakes_[next_wake_++];
    current_reaction_ = queued.reaction;
    Coalescing& coalescing = coalescing_[index(current_reaction_)];
    if (coalescing == Coalescing::queued && queued.wake.by != Wake::By::timer)
      coalescing = Coalescing::idle;
    const auto& row = model_.reactions[index(queued.reaction)];
    if (++steps_this_instant_ > kMaxEventsPerInstant) [[unlikely]]
      throw_endless_loop(row.name);
    row.reaction->wake(*this, queued.wake);
  }
  wake_count_ += next_wake_;
  current_reaction_ = kNone<ReactionId>;
  wakes_.clear();
  next_wake_ = 0;
}

void Simulator::notify_observers() {
  must_notify_ = control_.instant_subscribers > 0;
  std::sort(dirty_signals_.begin(), dirty_signals_.end());
  for (const std::uint32_t signal : dirty_signals_) {
    if (reported_signals_[signal] == state_.signal_values[signal]) continue;
    reported_signals_[signal] = state_.signal_values[signal];
    for (Observer* observer : observers_) {
      observer->on_signal_change(snapshot(), SignalId(signal), reported_signals_[signal] != 0,
                                 flip_causes_[signal]);
    }
  }
  dirty_signals_.clear();
  std::sort(dirty_evaluations_.begin(), dirty_evaluations_.end());
  for (std::size_t i = 0; i < dirty_evaluations_.size(); ++i) {
    const std::uint32_t e = dirty_evaluations_[i];
    if (i > 0 && dirty_evaluations_[i - 1] == e) continue;
    const double* const numbers = caches_[e].look_up().numbers;
    if (std::equal(reported_numbers_[e].begin(), reported_numbers_[e].end(), numbers)) continue;
    reported_numbers_[e].assign(numbers, numbers + reported_numbers_[e].size());
    for (Observer* observer : observers_) {
      observer->on_numbers_change(snapshot(), EvaluationId(e), reported_numbers_[e]);
    }
  }
  dirty_evaluations_.clear();
  if (control_.instant_subscribers > 0) {
    for (Observer* observer : observers_) observer->on_instant(snapshot());
    must_notify_ = true;
  }
}

// ---- Running ----

void Simulator::begin_run(std::uint32_t run) {
  reset(run);
  initialize_run();
  reset_observer_baseline();
}

/// Restores the initial state, except for the modes' slots, which `initialize_run` overwrites.
void Simulator::reset(std::uint32_t run) {
  const State& initial = model_.initial_state;
  state_.run = run;
  state_.branch = initial.branch;
  state_.now_s = initial.now_s;
  std::fill(state_.mode_failed.begin(), state_.mode_failed.end(), std::uint8_t{0});
  std::fill(state_.down_counts.begin(), state_.down_counts.end(), std::uint16_t{0});
  std::fill(state_.is_restarting.begin(), state_.is_restarting.end(), std::uint8_t{0});
  std::fill(state_.operating_speeds.begin(), state_.operating_speeds.end(), 1.0);
  state_.renewal_counts.clear();
  state_.retained_ages_s.clear();
  std::fill(state_.slot_speeds.begin(), state_.slot_speeds.end(), 1.0);
  std::fill(state_.slots.begin() + static_cast<std::ptrdiff_t>(modes_.size()), state_.slots.end(),
            Slot{});
  state_.cells = initial.cells;
  state_.fluids = initial.fluids;
  for (auto& history : state_.inflow_histories) history.clear();
  state_.timers = initial.timers;
  state_.signal_values = initial.signal_values;
  state_.gate_sums = initial.gate_sums;
}

void Simulator::initialize_run() {
  for (auto& timers : crossing_timers_) timers.clear();
  clear_wakes();
  steps_this_instant_ = 0;
  dirty_signals_.clear();
  dirty_evaluations_.clear();
  failures_.clear();
  must_notify_ = false;
  chain_ = {};
  ++event_number_;
  fill_initial_draws();
  event_queue_.clear();
  for (std::size_t e = 0; e < caches_.size(); ++e) {
    caches_[e].set_pattern(initial_patterns_[e]);
    first_output_words_[e] = caches_[e].look_up().output_bits[0];
    save_watched_numbers(static_cast<std::uint32_t>(e));
  }

  const bool equilibrium = options_.start == StartCondition::equilibrium;
  for (std::uint32_t m = 0; m < modes_.size(); ++m) {
    Slot& slot = state_.slots[m];
    slot = {0.0, 0.0, *initial_draws(m), modes_[m].distributions[0], 0};
    if (equilibrium || modes_[m].has_initial_age) {
      const InitialPhase initial =
          draw_initial_phase(model_, options_.seed, state_, ModeId(m), equilibrium);
      slot.remaining_s = initial.remaining_s;
      slot.age_s = initial.age_s;
      if (initial.has_failed) {
        slot.distribution = modes_[m].distributions[1];
        state_.mode_failed[m] = 1;
        if (model_.modes[m].effect == FailureEffect::down) {
          state_.down_counts[modes_[m].component] = 1;
          flip_signal(modes_[m].signal, false);
        }
        const SignalId mode_signal = model_.modes[m].signal;
        if (mode_signal != kNone<SignalId>)
          flip_signal(static_cast<std::uint32_t>(mode_signal), false);
      }
    }
    event_queue_.schedule_new(SlotId(m), slot.remaining_s);
  }
  settle_signals();
  clear_wakes();
  dirty_signals_.clear();
  notify_run_begin();
  for (std::size_t r = 0; r < model_.reactions.size(); ++r) {
    wakes_.push_back({ReactionId(static_cast<std::uint32_t>(r)), {Wake::By::begin, 0}});
  }
  if (!wakes_.empty()) run_reactions();
}

void Simulator::load(State state) {
  state_ = std::move(state);
  for (auto& timers : crossing_timers_) timers.clear();
  clear_wakes();
  fill_initial_draws();
  failures_.clear();
  chain_ = {};
  event_queue_.clear();
  reload_patterns();
  for (std::size_t i = 0; i < model_.slot_count(); ++i) {
    const auto slot = SlotId(static_cast<std::uint32_t>(i));
    const Slot& s = state_.slots[i];
    event_queue_.schedule(slot, fire_time_s(s, state_.slot_speeds[i]));
    if (s.distribution == kLevelCrossing) {
      crossing_timers_[index(timer_state(slot).fluid)].push_back(TimerId(
          static_cast<std::uint32_t>(i - modes_.size() - model_.restartable_components.size())));
    }
  }
  notify_run_begin();
  reset_observer_baseline();
}

void Simulator::notify_run_begin() {
  control_ = {};
  for (Observer* observer : observers_) observer->on_run_begin(snapshot());
}

/// Rebuilds the input pattern of every evaluation from the current signals.
void Simulator::reload_patterns() {
  for (std::size_t e = 0; e < caches_.size(); ++e) {
    const auto pattern =
        input_pattern(model_.evaluations[e], [this](SignalId id) { return value(id); });
    caches_[e].set_pattern(pattern);
    first_output_words_[e] = caches_[e].look_up().output_bits[0];
    save_watched_numbers(static_cast<std::uint32_t>(e));
  }
}

/// Makes the current state the baseline for later notifications, and reports all numeric outputs.
void Simulator::reset_observer_baseline() {
  reported_signals_ = state_.signal_values;
  dirty_signals_.clear();
  dirty_evaluations_.clear();
  for (std::size_t e = 0; e < caches_.size(); ++e) {
    if (reported_numbers_[e].empty()) continue;
    const double* const numbers = caches_[e].look_up().numbers;
    reported_numbers_[e].assign(numbers, numbers + reported_numbers_[e].size());
    for (Observer* observer : observers_) {
      observer->on_numbers_change(snapshot(), EvaluationId(static_cast<std::uint32_t>(e)),
                                  reported_numbers_[e]);
    }
  }
  must_notify_ = control_.instant_subscribers > 0;
}

bool Simulator::step(double until_s) {
  must_notify_ = must_notify_ || control_.instant_subscribers > 0;
  const double t = event_queue_.next_time_s();
  if (!(t < until_s)) return false;
  if (t > state_.now_s) steps_this_instant_ = 0;
  state_.now_s = t;
  do {
    const SlotId slot = event_queue_.next_slot();
    if (hook_ != nullptr) [[unlikely]]
      hook_->on_event_begin(t, slot);
    fire(slot);
    if (++steps_this_instant_ > kMaxEventsPerInstant) throw_endless_loop(model_.slot_name(slot));
  } while (event_queue_.next_time_s() == t);
  if (must_notify_) notify_observers();
  return true;
}

void Simulator::throw_endless_loop(const std::string& culprit) const {
  throw EndlessLoop(fmt::format("an endless loop at one instant ({} s): '{}' comes again and again",
                                state_.now_s, culprit));
}

inline void Simulator::begin_chain(std::uint32_t mode, std::uint32_t draw_index, bool is_repair) {
  ++event_number_;
  chain_ = chain_of_mode(model_, ModeId(mode), draw_index, is_repair);
}

/// Sets a signal whose sole reader is not a gate. Returns true if the change certainly has no
/// further effect; otherwise the caller must run `settle_signals`.
[[gnu::always_inline]] inline bool Simulator::try_flip_quietly(std::uint32_t signal, bool value) {
  const SoleReader reader = sole_readers_[signal];
  if (reader.kind == SoleReader::Kind::other) {
    flip_signal(signal, value);
    return false;
  }
  state_.signal_values[signal] = value ? 1 : 0;
  if (reader.kind == SoleReader::Kind::none) return true;
  EvaluationCache& cache = caches_[reader.target];
  cache.pattern()[reader.bit / 64] ^= std::uint64_t{1} << (reader.bit % 64);
  if (cache.look_up().output_bits[0] == first_output_words_[reader.target]) return true;
  is_stale_[reader.target] = 1;
  stale_evaluations_.push_back(reader.target);
  return false;
}

/// The hot loop: equivalent to repeated `step` calls while the next event belongs to a fast mode.
/// Returns false once `until_s` is reached or an observer requests a stop, and true if the caller
/// must continue. Members are cached in locals, because stores through byte pointers may alias them
/// and would force reloads.
bool Simulator::run_fast_path(double until_s) {
  const std::byte* const hot_base = reinterpret_cast<const std::byte*>(hot_data_.data());
  const std::size_t stride = hot_stride_;
  const auto fast_mode_of = [=](std::size_t mode) {
    return reinterpret_cast<const FastMode*>(hot_base + stride * mode);
  };
  const std::uint32_t initial_draws = initial_draw_count_;
  Slot* const slots = state_.slots.data();
  std::uint8_t* const failed = state_.mode_failed.data();
  std::uint16_t* const down = state_.down_counts.data();
  std::uint8_t* const signal = state_.signal_values.data();
  std::int32_t* const gate_sums = state_.gate_sums.data();
  const SoleReader* const sole_readers = sole_readers_.data();
  const GateInfo* const gates = gates_.data();
  BufferedDraws* const buffered = buffered_draws_.data();
  const std::size_t mode_count = modes_.size();
  double now_s = state_.now_s;
  std::uint64_t events = 0;
  double t = event_queue_.next_time_s();

  while (t < until_s) {
    const SlotId slot_id = event_queue_.next_slot();
    const std::size_t m = index(slot_id);
    if (m >= mode_count || fast_mode_of(m)->component == FastMode::kNotFast) break;
    if (const std::size_t prefetch_slot = index(event_queue_.prefetch_hint());
        prefetch_slot < mode_count) {
      __builtin_prefetch(&slots[prefetch_slot], 1);
      __builtin_prefetch(hot_base + stride * prefetch_slot);
      if (stride > 64) __builtin_prefetch(hot_base + stride * prefetch_slot + 64);
    }
    steps_this_instant_ = t > now_s ? 0 : steps_this_instant_ + 1;
    if (steps_this_instant_ > kMaxEventsPerInstant) [[unlikely]]
      throw_endless_loop(model_.slot_name(slot_id));
    now_s = t;
    ++events;

    const FastMode& row = *fast_mode_of(m);
    Slot& slot = slots[m];
    const std::uint32_t is_failure = failed[m] ^ 1U;
    failed[m] = static_cast<std::uint8_t>(is_failure);
    down[row.component] = static_cast<std::uint16_t>(is_failure);
    const std::uint32_t draw_index = slot.draw_index;
    slot.draw_index = draw_index + 1U - is_failure;
    const std::uint32_t phase = 2 * slot.draw_index + is_failure;
    double duration_s = 0.0;
    if (phase < initial_draws) {
      duration_s = reinterpret_cast<const double*>(hot_base + stride * m + sizeof(FastMode))[phase];
    } else {
      if (phase - buffered[m].first_phase >= buffered[m].count) [[unlikely]] {
        refill_draws(static_cast<std::uint32_t>(m), phase);
      }
      duration_s = buffered[m].durations_s[phase - buffered[m].first_phase];
    }
    slot.distribution =
        DistributionId(static_cast<std::uint32_t>(slot.distribution) ^ row.distribution_xor);
    slot.since_s = t;
    slot.age_s = 0.0;
    slot.remaining_s = duration_s;
    event_queue_.reschedule_next(t + duration_s);

    // Follow the chain of gates for as long as each is the sole reader of the previous signal.
    std::uint32_t changed = row.signal;
    bool value = is_failure == 0;
    bool is_absorbed = false;
    std::uint32_t gate_index = row.sole_gate;
    while (gate_index != FastMode::kNoGate) {
      signal[changed] = value ? 1 : 0;
      const GateInfo& gate = gates[gate_index];
      const std::int32_t before = gate_sums[gate_index];
      const std::int32_t after = value ? before + 1 : before - 1;
      gate_sums[gate_index] = after;
      if ((before >= gate.threshold) == (after >= gate.threshold)) {
        is_absorbed = true;
        break;
      }
      changed = gate.signal;
      value = after >= gate.threshold;
      const SoleReader& next = sole_readers[changed];
      if (next.kind != SoleReader::Kind::gate) break;
      gate_index = next.target;
    }
    if (is_absorbed || try_flip_quietly(changed, value)) {
      t = event_queue_.next_time_s();
      if (must_notify_ && t != now_s) [[unlikely]] {
        state_.now_s = now_s;
        notify_observers();
        if (control_.stop_requested) break;
      }
      continue;
    }
    begin_chain(static_cast<std::uint32_t>(m), draw_index, is_failure == 0);
    state_.now_s = now_s;
    settle_signals();
    if (!wakes_.empty()) run_reactions();
    t = event_queue_.next_time_s();
    if (must_notify_ && t != now_s) {
      notify_observers();
      if (control_.stop_requested) break;
    }
    if (is_cancelled()) break;
  }
  state_.now_s = now_s;
  event_count_ += events;
  return t < until_s && !control_.stop_requested;
}

bool Simulator::advance(double until_s, const std::atomic<bool>* cancelled) {
  const bool needs_slow_path = event_observer_ != nullptr || draws_singly_;
  must_notify_ = must_notify_ || control_.instant_subscribers > 0;
  cancelled_ = cancelled;
  while (!control_.stop_requested && !is_cancelled()) {
    if (!needs_slow_path && !run_fast_path(until_s)) {
      if (control_.stop_requested) break;
      state_.now_s = until_s;
      return true;
    }
    if (!step(until_s)) {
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
