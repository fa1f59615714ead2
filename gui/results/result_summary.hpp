// Lays out the summary of a result: availability, objectives, causes and the spread of downtime.
#pragma once

#include "gui/results/summary_sections.hpp"

namespace nines::gui {

/// Lays out the headline, nines and objectives, then the sections, then the summary's text lines.
void lay_out_result_summary(PaintedPage& page, const DisplayedSimulationResult& snapshot);
/// Lays out a short summary for presenting: headline, nines, objectives and the top three causes.
void lay_out_result_slide(PaintedPage& page, const DisplayedSimulationResult& snapshot);

/// Formats the availability in nines. Mid-run, a wider confidence interval gives fewer decimals.
QString format_headline_nines(const DisplayedSimulationResult& snapshot);

}  // namespace nines::gui
