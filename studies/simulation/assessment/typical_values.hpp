// Derives the effect of a topology's assumptions from paired runs. Their difference is added to the
// design's own estimates, so that the rare causes stay in both figures.
#pragma once

#include "studies/simulation/assessment/assessment.hpp"

namespace nines {

/// The same runs of a topology, as written and with typical values.
struct PairedEstimates {
  const Estimates& as_written;
  const Estimates& typical;
};

std::vector<TypicalServiceFigures> typical_figures(const Topology& topology,
                                                   const Estimates& estimates,
                                                   const PairedEstimates& pair);

/// True if the paired runs alone give each figure that has grown within a tenth.
bool is_growth_precise(const std::vector<TypicalServiceFigures>& services,
                       const PairedEstimates& pair);

/// Sets the figures and verdicts with all typical values, from `runs` pairs. Every assumption is
/// taken to have a part in any growth; assumption_check.hpp finds those that do.
void add_typical_values(const Topology& topology, const PairedEstimates& pair, std::uint64_t runs,
                        Assessment& assessment);

}  // namespace nines
