// Schedules (`when`): conflicting keys, and the period with which scheduled events repeat.
#pragma once

#include "models/mechanisms/schedule.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the schedules of all scripted faults, maintenance, experiments and surges.
std::vector<Schedule> all_schedules(const Topology& topology);
/// True if maintenance, an experiment or a surge is scheduled to happen only once.
bool has_one_off_event(const Topology& topology);
/// Returns the longest period of any scripted fault, maintenance, experiment, surge or load
/// profile. Returns infinity if an event happens only once, and 0 if no event has a fixed schedule.
double longest_schedule_period_s(const Topology& topology);
/// Reports conflicting keys in every `when` map of the document.
void check_conflicting_schedule_keys(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
