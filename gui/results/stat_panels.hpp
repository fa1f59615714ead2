// The row of panels with a result's key figures, their confidence intervals and their objectives.
#pragma once

#include <span>

#include "gui/pages/page_layout.hpp"
#include "gui/results/remedies.hpp"
#include "studies/report/summary/key_figures.hpp"

namespace nines::gui {

/// Adds a panel for each figure, side by side if they fit, and returns the bottom y. With
/// `remedies`, a panel offers to enter the input that its figure lacks.
double add_stat_panels(PaintedPage& page, double y, std::span<const report::KeyFigure> figures,
                       Remedies* remedies);

}  // namespace nines::gui
