// Estimates CPU time from event counts. Limits on work use this estimate instead of the clock, so
// that results are the same on every machine.
#pragma once

#include "models/measures/outages.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

/// Estimates the CPU time of one event, within a factor of 2 for most library topologies.
double cpu_per_event_us(const System& system);
double estimated_cpu_s(const System& system, const RunsSummary& summary);

}  // namespace nines
