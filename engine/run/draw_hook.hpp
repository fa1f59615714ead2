// DrawHook: lets importance sampling see and replace the random draws of a run. Times to failure
// bypass the hook; use `Simulator::set_remaining` to change those.
#pragma once

#include <cstddef>
#include <span>

#include "engine/base/ids.hpp"

namespace nines {

/// The circumstances of a draw.
struct DrawSite {
  double now_s = 0.0;
  SlotId root_cause = kNone<SlotId>;  ///< the failure or repair behind the current event
  SlotId slot = kNone<SlotId>;        ///< the repair, restart or timer being started, if any
};

/// `Simulator::step` always calls the hook. `advance` skips it for modes on the fast path.
class DrawHook {
 public:
  virtual ~DrawHook() = default;
  /// Called before the event of `slot` happens.
  virtual void on_event_begin(double /*now_s*/, SlotId /*slot*/) {}
  /// Returns the time to use in place of `drawn_s`. Also called for constant times.
  virtual double override_duration_s(const DrawSite&, DistributionId, double drawn_s) = 0;
  /// Returns the index into `weights` to use in place of `drawn`.
  virtual std::size_t override_choice(const DrawSite&, ReactionId, std::span<const double> weights,
                                      std::size_t drawn) = 0;
};

}  // namespace nines
