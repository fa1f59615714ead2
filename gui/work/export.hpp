// Exports the charts and the diagram of a simulation to files, without opening a window.
#pragma once

#include <QString>

#include "gui/diagram/diagram.hpp"
#include "studies/report/format/output_file.hpp"

namespace nines::gui {

/// Saves `diagram` as PNG, SVG or PDF, by the extension of `path`. Throws std::runtime_error.
void save_diagram(Diagram& diagram, const QString& path, const QString& title);

/// Simulates the topology file at `path` as `nines run` does, and writes all charts and the diagram
/// into `folder`. Needs no display. Throws std::runtime_error.
void simulate_and_export_charts(const QString& path, const QString& folder, const Theme& theme,
                                report::Overwrite overwrite);

}  // namespace nines::gui
