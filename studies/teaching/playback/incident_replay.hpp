// Lets a row of the table of incidents happen in a playback.
#pragma once

#include "studies/simulation/estimate/incident.hpp"
#include "studies/teaching/playback/playback.hpp"

namespace nines {

/// Moves to a moment at which all is well and backups are half an interval old, and injects the
/// failures of `incident`. For maintenance or a surge, moves to its next start. Returns false if
/// the topology has no such event.
bool start_incident(const Incident& incident, Playback& playback);

}  // namespace nines
