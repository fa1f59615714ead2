// State: the complete state of a run, as a value. A copy has the same future as the original.
// A state of the Markov chain keeps only the discrete part, the pending timers (distribution, speed
// and phase) and the flow of fluids. The event queue, batches of draws and the inputs of signal
// functions are derived from the state, and recomputed when a simulator loads it.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/ids.hpp"

namespace nines {

struct Model;

/// The next event of a failure mode, restart or timer. It fires `remaining_s / speed` after
/// `updated_at_s`. Kept to half a cache line, because the event loop touches one at every event.
struct ScheduledEvent {
  /// When `age_s` and `remaining_s` were last updated. For a fluid-level timer: when it will fire.
  double updated_at_s = 0.0;
  double age_s = 0.0;        ///< as of updated_at_s
  double remaining_s = 0.0;  ///< as of updated_at_s; for a fluid-level timer: the level
  DistributionId distribution = kNone<DistributionId>;
  /// Index of this draw in the mode's random stream. A timer inherits the index of its root cause.
  std::uint32_t draw_index = 0;

  bool is_pending() const { return distribution != kNone<DistributionId>; }
  bool operator==(const ScheduledEvent&) const = default;
};

/// What started a restart or timer, and the hashes that select its random numbers.
struct TimerProvenance {
  EventSourceId root_cause = kNone<EventSourceId>;  ///< the event source that led to this timer
  std::uint64_t start_event_hash = 0;        ///< causal_path_hash of the event that last started it
  std::uint64_t causal_path_hash = 0;        ///< keys the random draws of the timer and its effects
  std::uint32_t same_event_start_count = 0;  ///< earlier starts of the timer by the same event
  FluidId watched_fluid = kNone<FluidId>;    ///< only for a timer that waits for a fluid level
  bool operator==(const TimerProvenance&) const = default;
};

/// The value of `ScheduledEvent::distribution` while a timer waits for a fluid to reach a level.
inline constexpr DistributionId kLevelCrossing{0xFFFFFFFEU};

/// Returns when the event will fire at constant `speed`; infinity if it is paused or not pending.
double fire_time_s(const ScheduledEvent& event, double speed);

/// The level of a fluid, which changes linearly or relaxes exponentially towards a target.
struct FluidState {
  enum class Flow : std::uint8_t { linear, relaxing };
  double level = 0.0;  ///< as of updated_at_s
  double updated_at_s = 0.0;
  double slope_per_s = 0.0;   ///< for Flow::linear
  double target_level = 0.0;  ///< Flow::relaxing: d level / dt = rate * (target - level)
  double relaxation_rate_per_s = 0.0;
  double reset_period_s = 0.0;  ///< the level returns to 0 at each multiple of this; 0: never
  Flow flow = Flow::linear;

  double inflow_per_s() const {
    return flow == Flow::linear ? slope_per_s : target_level * relaxation_rate_per_s;
  }
  bool operator==(const FluidState&) const = default;
};

/// An entry in the inflow history of a fluid that has an `inflow_window`.
struct InflowChange {
  double since_s = 0.0;
  double inflow_per_s = 0.0;
  bool operator==(const InflowChange&) const = default;
};

/// Everything that changes during a run. The simulator or solver keeps the derived fields
/// (`signal_values`, `gate_input_sums`) up to date, so reading them is cheap.
struct State {
  std::uint32_t run_index = 0;
  std::uint64_t branch_id = 0;  ///< 0: the original run; other values select other random draws
  double now_s = 0.0;

  // The discrete state.
  std::vector<std::uint8_t> mode_failed;
  std::vector<std::uint16_t> down_reason_counts;  ///< by component; 0 means up
  std::vector<std::uint8_t> is_restarting;        ///< by component
  std::vector<double> aging_speeds;               ///< by component: how fast it ages while up
  std::vector<std::int32_t> variables;

  std::vector<ScheduledEvent> scheduled_events;
  /// By failure mode: number of lifetimes cut short by `ReactionContext::reset_age`. Empty if none
  /// were.
  std::vector<std::uint32_t> age_reset_counts;
  std::vector<double>
      retained_ages_s;  ///< by mode that keeps its age: age at last failure; may be empty
  std::vector<double> clock_speeds;
  std::vector<TimerProvenance> timers;  ///< restarts, then timers, in EventSourceId order
  std::vector<FluidState> fluids;
  /// By fluid: its recent changes of inflow, oldest first. Empty for a fluid without a window.
  std::vector<std::vector<InflowChange>> inflow_histories;

  // Derived from the fields above.
  std::vector<std::uint8_t> signal_values;
  std::vector<std::int32_t> gate_input_sums;  ///< by gate: total weight of its true inputs
  bool operator==(const State&) const = default;
};

}  // namespace nines
