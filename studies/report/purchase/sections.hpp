// The sections of the purchase report. Strings are HTML, and empty if there is nothing to report.
#pragma once

#include "studies/report/purchase/purchase_formatter.hpp"
#include "studies/report/summary/headline.hpp"

namespace nines::report::purchase {

/// If the page overflows, paragraphs are dropped from a section's end, down to
/// `paragraphs_kept_on_overflow`.
struct ReportSection {
  std::string heading;
  std::vector<std::string> paragraphs = {};
  std::size_t paragraphs_kept_on_overflow = 100;
};

// Defined in conclusion.cpp.
struct PurchaseConclusion {
  std::string headline;
  std::vector<std::string> sentences;
  std::string key_figures_html = {};
};
PurchaseConclusion make_conclusion(const PurchaseReportFormatter& p);
/// Returns the headline, the lead paragraph, and the key figures or the undecided designs.
std::string conclusion_html(const PurchaseReportFormatter& p);
/// Returns the name of each objective that the design misses, with its estimate where useful.
std::vector<std::string> describe_missed_objectives(const PurchaseReportFormatter& p,
                                                    const CandidateDesign& design);
/// Describes a design's downtime: "down 6 min a year", "overloaded 92 days a year".
std::string yearly_downtime_text(const PurchaseReportFormatter& p, const CandidateDesign& design);
/// Returns the 0-based year in which the best design has most downtime; 0 if all years are alike.
std::size_t index_of_year_with_most_downtime(const PurchaseReportFormatter& p);

// Defined in alternatives.cpp.
ReportSection cheaper_designs_section(const PurchaseReportFormatter& p);
ReportSection costlier_designs_section(const PurchaseReportFormatter& p);

// Defined in risks.cpp.
/// Returns the causes of the best design's downtime, largest first. Their labels are plain text.
std::vector<LabelledDowntimeCause> best_design_downtime_causes(const PurchaseReportFormatter& p);
ReportSection causes_section(const PurchaseReportFormatter& p);
/// For a single design, gives the downtime that would remain without each of its two main causes.
ReportSection improvements_section(const PurchaseReportFormatter& p);
ReportSection residual_risk_section(const PurchaseReportFormatter& p);
/// Compares the load with the design's capacity; "" if the load is constant and within capacity.
std::string load_vs_capacity_text(const PurchaseReportFormatter& p, const CandidateDesign& design);

// Defined in assumptions.cpp.
/// Says which inputs change the choice, nearest first, and then what the other inputs showed.
/// Returns nothing if no input was tested.
std::vector<std::string> describe_sensitivity(const PurchaseReportFormatter& p);
ReportSection assumptions_section(const PurchaseReportFormatter& p);
/// Returns a short label and a sentence for each risk that the topology does not model.
std::vector<std::pair<std::string, std::string>> list_unmodelled_risks(
    const PurchaseReportFormatter& p);

// Defined in charts.cpp.
std::string cost_vs_downtime_chart(const PurchaseReportFormatter& p);
std::string yearly_downtime_odds_chart(const PurchaseReportFormatter& p);
std::string cost_by_year_chart(const PurchaseReportFormatter& p);
std::string downtime_by_cause_chart(const PurchaseReportFormatter& p);

// Defined in appendix.cpp.
/// Returns an HTML table; the headers of columns [`numeric_begin`, `numeric_end`) align right.
std::string table_html(const std::vector<std::string>& headers, const std::string& rows,
                       std::size_t numeric_begin = 0, std::size_t numeric_end = 0);
std::string assumptions_html(const PurchaseReportFormatter& p);
std::string all_designs_html(const PurchaseReportFormatter& p);
std::string methodology_html(const PurchaseReportFormatter& p, const std::string& command);

}  // namespace nines::report::purchase
