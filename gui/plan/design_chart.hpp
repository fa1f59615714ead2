// Lays out the Plan page's chart of cost against downtime, with one labelled mark per design.
#pragma once

#include <cstddef>
#include <functional>

#include "gui/style/painted_page.hpp"
#include "studies/planning/purchase/purchase.hpp"

namespace nines::gui {

/// Fills `page` down to `height`. `on_select` receives the index of a clicked design.
void lay_out_design_chart(PaintedPage& page, double height, const PurchaseAnalysis& purchase,
                          std::size_t selected, const std::function<void(std::size_t)>& on_select);

}  // namespace nines::gui
