// DrawHook: lets importance sampling see and replace the random draws of a run. Times to failure
// bypass the hook; use `Simulator::set_remaining_time` to change those.
#pragma once

#include <cstddef>
#include <span>

#include "engine/base/ids.hpp"

namespace nines {

/// When and why a random draw is made.
struct DrawContext {
  double now_s = 0.0;
  EventSourceId root_cause =
      kNone<EventSourceId>;  ///< the failure or repair behind the current event
  EventSourceId event_source =
      kNone<EventSourceId>;  ///< the repair, restart or timer being started, if any
};

/// `Simulator::process_next_instant` always calls the hook. `advance` skips it for modes on the
/// fast path. A hook must not read signals or variables while it overrides a draw: they are up to
/// date only between events.
class DrawHook {
 public:
  virtual ~DrawHook() = default;
  /// Called before the event of `event_source` fires.
  virtual void on_event_begin(double /*now_s*/, EventSourceId /*event_source*/) {}
  /// Returns the time to use in place of `drawn_s`. Also called for constant times.
  virtual double override_duration_s(const DrawContext&, DistributionId, double drawn_s) = 0;
  /// Returns the index into `weights` to use in place of `drawn`.
  virtual std::size_t override_choice(const DrawContext&, ReactionId,
                                      std::span<const double> weights, std::size_t drawn) = 0;
};

}  // namespace nines
