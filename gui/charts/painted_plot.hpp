// Draws a chart onto a painted page, for summaries that are laid out as a whole.
#pragma once

#include "gui/style/painted_page.hpp"
#include "studies/report/page/plot.hpp"

namespace nines::gui {

/// Adds the axes, bands, bars, curves and reference lines of `chart`, without its titles. Returns
/// the layout.
report::Plot add_plot(PaintedPage& page, const report::Chart& chart, const Box& area);

}  // namespace nines::gui
