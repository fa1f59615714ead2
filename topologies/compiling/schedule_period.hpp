// Finds the longest period with which the scheduled events of a topology repeat.
#pragma once

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the longest period of any scripted fault, maintenance, experiment, surge or load
/// profile. Returns infinity if an event happens only once, and 0 if no event has a fixed schedule.
double longest_schedule_period_s(const Topology& topology);

}  // namespace nines
