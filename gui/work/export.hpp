// Charts of a run into files, without a window.
#pragma once

#include <QString>

#include "gui/diagram/diagram.hpp"

namespace nines::gui {

/// As PNG, SVG or PDF. Throws std::runtime_error.
void save_diagram(Diagram& diagram, const QString& path, const QString& title);

/// Simulates a topology as `nines run` does, and writes all its charts and its drawing into a
/// folder; without a display, too. Throws std::runtime_error.
void export_charts(const QString& topology, const QString& folder, const Theme& theme);

}  // namespace nines::gui
