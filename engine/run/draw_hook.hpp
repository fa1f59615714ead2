// Draw hook: lets importance sampling see, and replace, the random draws of a run. Times to failure
// do not pass it; `Simulator::end_after` changes those.
#pragma once

#include <cstddef>
#include <span>

#include "engine/base/ids.hpp"

namespace nines {

/// Where a draw is made.
struct DrawSite {
  double now_s = 0.0;
  SlotId origin = kNone<SlotId>;  ///< the fault at the root of the current event
  SlotId slot = kNone<SlotId>;    ///< the repair, restart or timer that starts; kNone: no slot does
};

/// `Simulator::step` calls every function. `advance` skips the hook for plain failures and repairs.
class DrawHook {
 public:
  virtual ~DrawHook() = default;
  /// Called before the event of `slot` happens.
  virtual void event_begins(double /*now_s*/, SlotId /*slot*/) {}
  /// Returns the time to use in place of `drawn_s`. Constant times pass here, too.
  virtual double duration_s(const DrawSite&, LawId, double drawn_s) = 0;
  /// Returns the index into `weights` to use in place of `drawn`.
  virtual std::size_t choice(const DrawSite&, ReactionId, std::span<const double> weights,
                             std::size_t drawn) = 0;
};

}  // namespace nines
