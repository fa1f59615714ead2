// The Simulator's support for periodic events that are computed instead of simulated.
#include <algorithm>

#include "engine/run/simulator.hpp"

namespace nines {

bool Simulator::try_reset_periodically(FluidId id, double period_s) {
  if (event_observer_ != nullptr) return false;
  if (state_.fluids[index(id)].reset_period_s == period_s) return true;
  advance_fluid_to_now(id);
  state_.fluids[index(id)].reset_period_s = period_s;
  return true;
}

std::optional<double> Simulator::time_for_skipping_s() const {
  if (event_observer_ != nullptr) return std::nullopt;
  return state_.now_s;
}

void Simulator::skip_ahead(TimerId timer, double elapsed_s) {
  const EventSourceId source = model_.event_source(timer);
  ScheduledEvent& event = state_.scheduled_events[index(source)];
  event.age_s += elapsed_s;
  event.remaining_s = std::max(0.0, event.remaining_s - elapsed_s);
  event_queue_.schedule(source, fire_time_s(event, state_.clock_speeds[index(source)]));
}

}  // namespace nines
