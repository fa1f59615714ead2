// Lets a row of the table of incidents, or another disruption, happen in a playback.
#pragma once

#include "studies/simulation/estimate/incident.hpp"
#include "studies/teaching/playback/playback.hpp"

namespace nines {

/// Returns the cause that starts the maintenance `name` with a bad version.
Cause bad_deployment(const std::string& name);
/// Returns the surges, and each maintenance after its bad deployment, if it can have one.
std::vector<Cause> list_disruptions(const Topology& topology);

/// Returns a time at which replicas lag and backups are half an interval old. A run starts without
/// writes or backups, so a loss in its first moments would not be typical.
double typical_start_s(const Playback& playback);

/// Moves to the typical start, or to the next start of a maintenance or surge, and injects the
/// events of `incident`. Returns false if the topology has no such event.
bool start_incident(const Incident& incident, Playback& playback);

}  // namespace nines
