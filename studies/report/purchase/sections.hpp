// The sections of the purchase report. Strings are HTML, and empty if there is nothing to report.
#pragma once

#include "studies/report/purchase/purchase_format.hpp"
#include "studies/report/summary/headline.hpp"

namespace nines::report::purchase {

/// A heading and its paragraphs. To fit the page, the last is dropped if over `min_paragraphs`.
struct ReportSection {
  std::string heading;
  std::vector<std::string> paragraphs = {};
  std::size_t min_paragraphs = 100;
};

// Defined in conclusion.cpp.
struct PurchaseConclusion {
  std::string headline;
  std::vector<std::string> sentences;
  std::string key_figures_html = {};
};
PurchaseConclusion make_conclusion(const PurchaseFormat& p);
/// Returns the headline, the lead paragraph, and the key figures or a table of the contenders.
std::string conclusion_html(const PurchaseFormat& p);
/// Returns the name of each objective that the design misses, with its estimate where useful.
std::vector<std::string> describe_missed_objectives(const PurchaseFormat& p,
                                                    const CandidateDesign& design);
/// Describes a design's downtime: "down 6 min a year", "overloaded 92 days a year".
std::string yearly_downtime_text(const PurchaseFormat& p, const CandidateDesign& design);
/// Returns the 0-based year in which the best design has most downtime; 0 if all years are alike.
std::size_t worst_year_index(const PurchaseFormat& p);

// Defined in alternatives.cpp.
ReportSection cheaper_designs_section(const PurchaseFormat& p);
ReportSection costlier_designs_section(const PurchaseFormat& p);

// Defined in risks.cpp.
/// Returns the causes of the best design's downtime, largest first. Their labels are plain text.
std::vector<LabelledCause> causes_of_best_design(const PurchaseFormat& p);
ReportSection causes_section(const PurchaseFormat& p);
/// For a single design, gives the downtime that would remain without each of its two main causes.
ReportSection improvements_section(const PurchaseFormat& p);
ReportSection residual_risk_section(const PurchaseFormat& p);
/// Compares the load with the design's capacity; "" if the load is constant and within capacity.
std::string load_vs_capacity_text(const PurchaseFormat& p, const CandidateDesign& design);

// Defined in assumptions.cpp.
ReportSection assumptions_section(const PurchaseFormat& p);
/// Returns a short label and a sentence for each risk that the topology does not model.
std::vector<std::pair<std::string, std::string>> list_omissions(const PurchaseFormat& p);

// Defined in charts.cpp.
std::string cost_vs_downtime_chart(const PurchaseFormat& p);
std::string year_outcomes_chart(const PurchaseFormat& p);
std::string cost_by_year_chart(const PurchaseFormat& p);
std::string downtime_by_cause_chart(const PurchaseFormat& p);

// Defined in appendix.cpp.
/// Returns an HTML table; the headers of columns [`numeric_begin`, `numeric_end`) align right.
std::string table_html(const std::vector<std::string>& headers, const std::string& rows,
                       std::size_t numeric_begin = 0, std::size_t numeric_end = 0);
std::string assumptions_html(const PurchaseFormat& p);
std::string all_designs_html(const PurchaseFormat& p);
std::string method_html(const PurchaseFormat& p, const std::string& command);

}  // namespace nines::report::purchase
