// Effort: about how long runs take on one core, reckoned from counts. Limits of work go by it and
// not by the clock, so that results are the same on every machine.
#pragma once

#include "models/measures/outages.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

/// Fitted to the topologies of the library; most of them are within a factor of 2.
double effort_of_event_us(const System& system);
/// Of plain runs.
double effort_s(const System& system, const RunsSummary& summary);

}  // namespace nines
