// The row of panels with a result's key figures, their confidence intervals and their objectives.
#pragma once

#include <span>

#include "gui/pages/page_layout.hpp"
#include "gui/style/painted_page.hpp"
#include "studies/report/summary/key_figures.hpp"

namespace nines::gui {

/// Adds a panel for each figure, side by side if they fit, and returns the bottom y.
double add_stat_panels(PaintedPage& page, double y, std::span<const report::KeyFigure> figures);

}  // namespace nines::gui
