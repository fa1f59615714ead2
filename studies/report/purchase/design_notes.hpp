// Words where the chosen design stands, what can still stop it alone, and how it was found. The
// terminal, the report and the GUI show the same lines.
#pragma once

#include "studies/planning/purchase/purchase.hpp"
#include "studies/report/format/localiser.hpp"
#include "studies/report/summary/summary.hpp"

namespace nines::report {

/// Returns the steps from today's design, the placement, the fill and the single points of failure.
SummaryLines chosen_design_notes(const Localiser& i18n, const PurchaseAnalysis& purchase);
/// Returns what the best design misses, or is not shown to meet.
SummaryLines unmet_notes(const Localiser& i18n, const PurchaseAnalysis& purchase);
/// Returns what a search tried and left out; nothing for a study file.
SummaryLines search_notes(const Localiser& i18n, const PurchaseAnalysis& purchase);
/// The part of `chosen_design_notes` on how full the best design is, and on the rules.
SummaryLines size_notes(const Localiser& i18n, const PurchaseAnalysis& purchase);

}  // namespace nines::report
