// Finds which ideal defaults of a topology hide the harm that typical values show.
#pragma once

#include "studies/simulation/run/runner.hpp"

namespace nines {

/// Repeats the driver's paired runs with the typical values of some assumptions at a time. Marks
/// those behind a notable growth in `assessment`, which must be the driver's, and adds the figures
/// with their typical values alone. Does nothing unless the driver has its typical runs.
void name_assumptions_that_matter(const DesignDriver& driver, const Workers& workers,
                                  Assessment& assessment);

}  // namespace nines
