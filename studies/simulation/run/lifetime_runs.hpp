// Runs that end at the first outage, for services that are never repaired. They reach lives beyond
// the horizon, and are so quick that many more of them fit than of ordinary runs.
#pragma once

#include "studies/simulation/assessment/assessment.hpp"

namespace nines {

/// Narrows the reliability and the mean life of such services. Keeps a fixed number of runs as is.
void add_lifetime_runs(const System& system, const Campaign& campaign, Assessment& assessment);

}  // namespace nines
