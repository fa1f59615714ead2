// The internal declarations that the source files of a run's details share.
#pragma once

#include "studies/report/page/page.hpp"
#include "studies/report/summary/findings.hpp"

namespace nines::report {

struct DetailsContext {
  const RunReportData& report;
  Language language;
  Localiser i18n;
  Estimates estimates;  ///< scaled to a year or to a run, according to `rate_basis`

  std::string per_period(const std::string& text) const {
    return per_period_text(i18n, estimates.rate_basis, text);
  }
  /// Returns the column for the confidence intervals of the column before it.
  Table::Column interval_column() const {
    return {i18n("{} CI", i18n.exact_percent(report.campaign.confidence)), Table::Align::left};
  }
  /// Returns the paragraph that follows a table of which rows were left out; empty if none was.
  Text omitted_rows_note(std::size_t total, std::size_t shown) const {
    if (total <= shown) return {};
    return {i18n("and {} more; `--json` lists all", format_integer(total - shown)), Tone::faint};
  }
};

// Defined in service_details.cpp.
/// Takes an index into `Estimates::services`.
Section service_details(const DetailsContext& context, std::size_t service);
LabelledLines sampling_warning_lines(const Localiser& i18n,
                                     const std::vector<SamplingWarning>& warnings);

// Defined in group_details.cpp.
Section group_details(const DetailsContext& context, const GroupEstimates& group);

// Defined in objective_details.cpp.
Section objective_details(const DetailsContext& context, std::size_t max_rows);
Section assumption_details(const DetailsContext& context);

}  // namespace nines::report
