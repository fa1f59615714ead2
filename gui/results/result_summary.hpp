// Lays out the summary of a result: key figures, warnings, causes and the spread of downtime.
#pragma once

#include <string>
#include <vector>

#include "gui/results/incident_section.hpp"
#include "gui/results/remedies.hpp"

namespace nines::gui {

/// Lays out the headline, key figures and warnings, then the sections, then the summary's text
/// lines. Findings get buttons from `remedies`.
void lay_out_result_summary(PaintedPage& page, const DisplayedSimulationResult& snapshot,
                            Remedies& remedies, const OnIncidentClick& play);
/// Lays out the headline, the key figures without objectives, and only the sections in `names`:
/// causes, failure_modes, incident_phases, yearly_downtime, outage_duration, incidents. Skips empty
/// ones.
void lay_out_result_blocks(PaintedPage& page, const DisplayedSimulationResult& snapshot,
                           const std::vector<std::string>& names);
/// Lays out a short summary for presenting: headline, key figures, warnings and the top causes.
void lay_out_result_slide(PaintedPage& page, const DisplayedSimulationResult& snapshot);

}  // namespace nines::gui
