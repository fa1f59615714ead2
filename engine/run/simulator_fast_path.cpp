// The Simulator's loop for failure modes that are independent of the rest of the model.
#include "engine/run/simulator.hpp"

namespace nines {
namespace {

// With fewer failure modes, their data stays in the processor's caches.
constexpr std::size_t kMinModesToPrefetch = 1000;

}  // namespace

/// Fetches in two stages: the records of a mode some events ahead, then what those point to.
[[gnu::always_inline]] inline void Simulator::prefetch_upcoming_events(
    EventSourceId rescheduled) const {
  if (const std::uint32_t m = event_queue_.earliest_near(rescheduled, 4);
      m < fast_path_modes_.size()) {
    __builtin_prefetch(&fast_path_modes_[m]);
    __builtin_prefetch(&state_.scheduled_events[m]);
    __builtin_prefetch(&state_.mode_failed[m]);
    durations_.prefetch_position(m);
    event_queue_.prefetch(m);
  }
  if (const std::uint32_t m = event_queue_.earliest_near(rescheduled, 1);
      m < fast_path_modes_.size()) {
    const FastPathMode& mode = fast_path_modes_[m];
    durations_.prefetch_durations(m);
    __builtin_prefetch(gates_.data() + mode.reader.reader_index);
    __builtin_prefetch(state_.gate_input_sums.data() + mode.reader.reader_index);
  }
}

/// Returns true if the loss of `mode`'s component would certainly change no signal that has
/// listeners. Changes nothing.
[[gnu::always_inline]] inline bool Simulator::is_failure_absorbed(const FastPathMode& mode) {
  SoleSignalReader reader = mode.reader;
  while (reader.kind == SoleSignalReader::Kind::gate) {
    const GateInfo& gate = gates_[reader.reader_index];
    if (state_.gate_input_sums[reader.reader_index] != gate.threshold) return true;
    reader = gate.reader;
  }
  if (reader.kind != SoleSignalReader::Kind::signal_function)
    return reader.kind == SoleSignalReader::Kind::none;
  SignalFunctionState& function = functions_[reader.reader_index];
  function.flip_input(reader.bit);
  const bool is_absorbed = function.has_same_signals();
  function.flip_input(reader.bit);
  return is_absorbed;
}

/// Processes the failure of mode `m` at `failed_s` and its repair in one step, if the failure is
/// absorbed and no other event comes between the two. Returns false if that is not the case.
[[gnu::always_inline]] inline bool Simulator::try_skip_failure_and_repair(std::uint32_t m,
                                                                          double failed_s,
                                                                          double until_s) {
  ScheduledEvent& event = state_.scheduled_events[m];
  const std::uint32_t draw_index = event.draw_index;
  const double repaired_s = failed_s + durations_.duration_s(m, 2 * draw_index + 1);
  if (!(repaired_s < until_s) || !is_failure_absorbed(fast_path_modes_[m])) return false;
  const double lifetime_s = durations_.duration_s(m, 2 * draw_index + 2);
  event_queue_.move(EventSourceId(m), repaired_s + lifetime_s);
  if (!(event_queue_.next_time_s() > repaired_s)) return false;
  event = {repaired_s, 0.0, lifetime_s, event.distribution, draw_index + 1};
  state_.now_s = repaired_s;
  event_count_ += 2;
  return true;
}

/// Sets the signal of `mode`'s component. Returns true if the change certainly has no further
/// effect; otherwise the caller must run `finish_signal_propagation`.
[[gnu::always_inline]] inline bool Simulator::try_flip_without_propagation(const FastPathMode& mode,
                                                                           bool value) {
  std::uint32_t signal = mode.signal;
  SoleSignalReader reader = mode.reader;
  while (reader.kind == SoleSignalReader::Kind::gate) {
    const GateInfo& gate = gates_[reader.reader_index];
    std::int32_t& sum = state_.gate_input_sums[reader.reader_index];
    const std::int32_t sum_while_true = sum + (value ? 1 : 0);
    sum += value ? 1 : -1;
    state_.signal_values[signal] = value ? 1 : 0;
    flip_log_.record(signal);
    if (sum_while_true != gate.threshold) return true;
    signal = gate.signal;
    reader = gate.reader;
  }
  if (reader.kind == SoleSignalReader::Kind::other) {
    flip_signal(signal, value);
    return false;
  }
  state_.signal_values[signal] = value ? 1 : 0;
  flip_log_.record(signal);
  if (reader.kind == SoleSignalReader::Kind::none) return true;
  SignalFunctionState& function = functions_[reader.reader_index];
  function.flip_input(reader.bit);
  if (function.has_same_signals()) return true;
  mark_stale(reader.reader_index);
  return false;
}

/// Equivalent to repeated calls of `process_next_instant` while the next event is of a
/// `FastPathMode`. Returns false if an observer requests a stop, or the run is cancelled.
bool Simulator::run_fast_path(double until_s) {
  while (event_queue_.next_time_s() < until_s && is_on_fast_path(event_queue_.next_source())) {
    const double t = event_queue_.next_time_s();
    const auto m = static_cast<std::uint32_t>(event_queue_.next_source());
    const FastPathMode& mode = fast_path_modes_[m];
    const std::uint32_t is_failure = state_.mode_failed[m] ^ 1U;
    events_and_wakes_this_instant_ = t > state_.now_s ? 0 : events_and_wakes_this_instant_ + 1;
    if (mode.is_often_repaired_first && is_failure != 0 && !must_notify_observers_ &&
        try_skip_failure_and_repair(m, t, until_s))
      continue;
    if (events_and_wakes_this_instant_ > kMaxEventsPerInstant) [[unlikely]]
      throw_endless_loop(model_.failure_modes[m].name);
    state_.now_s = t;
    ++event_count_;

    ScheduledEvent& event = state_.scheduled_events[m];
    const std::uint32_t draw_index = event.draw_index;
    const double duration_s = durations_.duration_s(m, 2 * draw_index + 2 - is_failure);
    event_queue_.move(EventSourceId(m), t + duration_s);
    if (fast_path_modes_.size() >= kMinModesToPrefetch) prefetch_upcoming_events(EventSourceId(m));
    event = {t, 0.0, duration_s,
             DistributionId(static_cast<std::uint32_t>(event.distribution) ^ mode.distribution_xor),
             draw_index + 1U - is_failure};
    state_.down_reason_counts[mode.component] = static_cast<std::uint16_t>(is_failure);
    state_.mode_failed[m] = static_cast<std::uint8_t>(is_failure);
    state_hash_.add(HashedElement::mode_failed, m, 2 * std::int64_t{is_failure} - 1);

    const bool is_absorbed = try_flip_without_propagation(mode, is_failure == 0);
    // During an outage, observers also blame a failure that changes no signal.
    if (!is_absorbed || must_notify_observers_)
      causal_chain_ = chain_of_mode(m, draw_index, is_failure == 0);
    if (!is_absorbed) {
      ++current_event_serial_;
      finish_signal_propagation();
      run_reactions();
    }
    if (must_notify_observers_ && next_event_time_s() != t) {
      notify_observers();
      if (run_control_.stop_requested) return false;
    }
    if (!is_absorbed && is_cancelled()) return false;
  }
  return true;
}

}  // namespace nines
