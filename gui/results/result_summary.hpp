// Lays out the summary of a result: what is missed, what to fix first, and the causes.
#pragma once

#include <string>
#include <vector>

#include "gui/results/fix_section.hpp"
#include "gui/results/incident_section.hpp"
#include "gui/results/remedies.hpp"

namespace nines::gui {

/// What the reader of a summary can do.
struct SummaryControls {
  Remedies& remedies;
  FixSection* fixes = nullptr;  ///< null: there is no such section
  OnIncidentClick play = {};
  bool is_expanded = false;  ///< shows all verdicts and incidents
  std::function<void()> toggle_expanded = {};
};

void lay_out_result_summary(PaintedPage& page, const DisplayedSimulationResult& snapshot,
                            const SummaryControls& controls);
/// Lays out the headline, the key figures without objectives, and only the sections in `names`:
/// causes, failure_modes, incident_phases, yearly_downtime, outage_duration, incidents. Skips empty
/// ones.
void lay_out_result_blocks(PaintedPage& page, const DisplayedSimulationResult& snapshot,
                           const std::vector<std::string>& names);
/// Lays out a short summary for presenting: headline, key figures, warnings and the top causes.
void lay_out_result_slide(PaintedPage& page, const DisplayedSimulationResult& snapshot);

}  // namespace nines::gui
