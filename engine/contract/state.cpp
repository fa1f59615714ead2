#include "engine/contract/state.hpp"

#include <limits>

namespace nines {

double fire_time_s(const ScheduledEvent& event, double speed) {
  if (!event.is_pending() || speed == 0.0) return std::numeric_limits<double>::infinity();
  if (event.distribution == kLevelCrossing) return event.updated_at_s;
  return speed == 1.0 ? event.updated_at_s + event.remaining_s
                      : event.updated_at_s + event.remaining_s / speed;
}

}  // namespace nines
