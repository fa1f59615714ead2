// Judges the RTO and RPO on each single event that they cover.
#pragma once

#include "studies/simulation/incidents/single_events.hpp"

namespace nines {

/// True if only the availability of the failed part is known. Such an event decides no RTO.
bool has_assumed_outage_length(const System& system, const Incident& incident);

/// Returns a verdict for each event, service and objective that is not shown to be met, worst
/// first.
std::vector<EventVerdict> find_event_misses(const System& system, const Objectives& objectives,
                                            const SingleEvents& events);

/// Returns the worst of `misses` that concerns `objective`, or else "met" if the trials show that.
EventVerdict worst_event_verdict(const std::vector<EventVerdict>& misses,
                                 const Objective& objective, const SingleEvents& events);

}  // namespace nines
