// Saves a `report::Page` as a PDF on A4 sheets, or as HTML.
#pragma once

#include <string>
#include <vector>

#include "gui/style/painted_page.hpp"
#include "studies/report/page/page.hpp"

namespace nines::gui {

/// The extension of `path` selects the format. Replaces any file but the `input_paths`, since a
/// dialog has asked. Throws if the file cannot be written.
void save_page(const report::Page& page, const QString& path,
               const std::vector<std::string>& input_paths = {});

/// Returns the y at which each sheet begins. A sheet ends between drawings, such as lines and rows.
std::vector<double> sheet_tops(const PaintedPage& painted, double sheet_height);

}  // namespace nines::gui
