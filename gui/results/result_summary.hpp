// Lays out the summary of a result: availability, objectives, causes and the spread of downtime.
#pragma once

#include "gui/results/summary_sections.hpp"

namespace nines::gui {

/// Lays out the headline, nines and objectives, then the sections, then the summary's text lines.
void compose_result_summary(PaintedPage& page, const ResultSnapshot& snapshot);
/// Lays out a short summary for presenting: headline, nines, objectives and the top three causes.
void compose_result_slide(PaintedPage& page, const ResultSnapshot& snapshot);

/// Formats the nines. While simulating, a wider confidence interval gives fewer decimals.
QString format_headline_nines(const ResultSnapshot& snapshot);

}  // namespace nines::gui
