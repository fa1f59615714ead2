// Lays out the texts of the Plan page's result: the recommendation, and the details of one design.
#pragma once

#include <cstddef>
#include <vector>

#include "gui/style/painted_page.hpp"
#include "studies/report/purchase/purchase_formatter.hpp"

namespace nines::gui {

enum class SearchState : unsigned char { running, stopped, finished };

/// Lays out the recommendation, and what the sensitivity analysis found. `note` is a warning.
void lay_out_recommendation(PaintedPage& page, const PurchaseAnalysis& purchase, SearchState state,
                            const QString& note);
void lay_out_design_details(PaintedPage& page, const PurchaseAnalysis& purchase,
                            std::size_t design_index);

/// Returns the indices of the designs, best first: the recommended design, those that meet the
/// objectives, the inconclusive ones, those that miss, and invalid ones; each by total cost.
std::vector<std::size_t> rank_designs(const PurchaseAnalysis& purchase);

struct DesignVerdictText {
  QString text;
  QColor Theme::*color = &Theme::text;
};
/// Returns a verdict of one or two words, such as "Recommended".
DesignVerdictText short_design_verdict(const report::purchase::PurchaseReportFormatter& formatter,
                                       const CandidateDesign& design);

}  // namespace nines::gui
