// State: the complete state of a run, as a value. A copy has the same future as the original.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/ids.hpp"

namespace nines {

struct Model;

/// The pending event of a failure mode, restart or timer. It fires `remaining_s / speed` after
/// `since_s`. Kept to half a cache line, because the event loop touches a slot at every event.
struct Slot {
  /// When `age_s` and `remaining_s` were last updated. For a level crossing, when it will fire.
  double since_s = 0.0;
  double age_s = 0.0;        ///< as of since_s
  double remaining_s = 0.0;  ///< as of since_s; for a level crossing, the target level
  DistributionId distribution = kNone<DistributionId>;
  /// Index of this draw in the mode's random stream. A timer inherits the index of its root cause.
  std::uint32_t draw_index = 0;

  bool is_pending() const { return distribution != kNone<DistributionId>; }
  bool operator==(const Slot&) const = default;
};

/// Extra state of a restart's or timer's slot: its cause, and the key of its random numbers.
struct TimerState {
  SlotId root_cause = kNone<SlotId>;   ///< the slot whose event led to this timer
  std::uint64_t start_event_hash = 0;  ///< path hash of the event that last started the timer
  std::uint64_t path_hash = 0;         ///< keys the timer's draw and the draws of its consequences
  std::uint32_t repeat_count = 0;      ///< earlier starts of the timer within that same event
  FluidId fluid = kNone<FluidId>;      ///< for a level crossing: the watched fluid
  bool operator==(const TimerState&) const = default;
};

/// The value of `Slot::distribution` while the slot waits for a fluid to reach a level.
inline constexpr DistributionId kLevelCrossing{0xFFFFFFFEU};

/// Returns when the slot will fire at constant `speed`; infinity if it is paused or not pending.
double fire_time_s(const Slot& slot, double speed);

/// The level of a fluid, which changes linearly or relaxes exponentially towards a target.
struct FluidState {
  enum class Flow : std::uint8_t { linear, relaxing };
  double level = 0.0;  ///< as of since_s
  double since_s = 0.0;
  double slope_per_s = 0.0;  ///< for Flow::linear
  double target = 0.0;       ///< for Flow::relaxing: d level / dt = rate_per_s * (target - level)
  double rate_per_s = 0.0;
  Flow flow = Flow::linear;
  bool operator==(const FluidState&) const = default;
};

/// An entry in the inflow history of a fluid that has a window.
struct InflowChange {
  double since_s = 0.0;
  double inflow_per_s = 0.0;
  bool operator==(const InflowChange&) const = default;
};

/// Everything that changes during a run. The simulator or solver keeps the derived fields
/// (`signal_values`, `gate_sums`) up to date, so reading them is cheap.
struct State {
  std::uint32_t run = 0;
  std::uint64_t branch = 0;  ///< 0 is the trunk; mixed into the address of every random draw
  double now_s = 0.0;

  // The discrete state.
  std::vector<std::uint8_t> mode_failed;
  std::vector<std::uint16_t> down_counts;   ///< by component: number of reasons it is down
  std::vector<std::uint8_t> is_restarting;  ///< by component
  std::vector<double> operating_speeds;     ///< by component: how fast it ages while up
  std::vector<std::int32_t> cells;

  std::vector<Slot> slots;
  /// By mode: number of lifetimes cut short by `Context::renew`. Empty if there were none.
  std::vector<std::uint32_t> renewal_counts;
  std::vector<double>
      retained_ages_s;  ///< by mode with `keeps_age`: age at the last failure; may be empty
  std::vector<double> slot_speeds;
  std::vector<TimerState> timers;  ///< by slot, starting after the modes' slots
  std::vector<FluidState> fluids;
  /// By fluid: its recent changes of inflow, oldest first. Empty for a fluid without a window.
  std::vector<std::vector<InflowChange>> inflow_histories;

  // Derived from the fields above.
  std::vector<std::uint8_t> signal_values;
  std::vector<std::int32_t> gate_sums;  ///< by gate: total weight of its true inputs
  bool operator==(const State&) const = default;
};

}  // namespace nines
