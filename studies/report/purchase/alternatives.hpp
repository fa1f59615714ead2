// What else could be bought, and what would make it the better choice.
#pragma once

#include "studies/planning/purchase/purchase.hpp"
#include "studies/report/summary/summary.hpp"

namespace nines::report {

/// Says what the other quotes cost, and how the next cheaper and the next safer design differ.
SummaryLines alternative_notes(const Localiser& i18n, const PurchaseAnalysis& purchase);
/// Says how far each demand and growth rate can move before the first order changes.
SummaryLines demand_notes(const Localiser& i18n, const OrderMargins& margins,
                          std::size_t max_demands = SIZE_MAX);

/// Says how far prices, demand and the inputs that were tested can move before the choice changes.
SummaryLines margin_notes(const Localiser& i18n, const PurchaseAnalysis& purchase,
                          std::size_t max_demands = SIZE_MAX);
/// Returns a bar for the total of each quote; an empty chart if there is only one.
Chart quotes_chart(const Localiser& i18n, const PurchaseAnalysis& purchase);

}  // namespace nines::report
