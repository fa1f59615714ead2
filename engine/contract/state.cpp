#include "engine/contract/state.hpp"

#include <limits>

namespace nines {

double fire_time_s(const Slot& slot, double speed) {
  if (!slot.is_pending() || speed == 0.0) return std::numeric_limits<double>::infinity();
  if (slot.distribution == kLevelCrossing) return slot.since_s;
  return speed == 1.0 ? slot.since_s + slot.remaining_s : slot.since_s + slot.remaining_s / speed;
}

}  // namespace nines
