// Lays out the Plan page's result: the design to buy, a cost-downtime plot, one design's details.
#pragma once

#include "gui/style/painted_page.hpp"
#include "studies/purchase/purchase.hpp"

namespace nines::gui {

/// `selected` is the design shown in detail. `on_select` receives the index of a clicked design.
void lay_out_purchase_summary(PaintedPage& page, const PurchaseAnalysis& purchase,
                              std::size_t selected, const QString& note,
                              const std::function<void(std::size_t)>& on_select);

/// Returns a design's name, such as "29 hosts", in the current UI language.
QString design_name(const PurchaseAnalysis& purchase, std::size_t design_index);

}  // namespace nines::gui
