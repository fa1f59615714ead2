// Formats the results of studies and comparisons as text tables.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "studies/report/format/text.hpp"
#include "studies/report/study/config_comparison.hpp"
#include "studies/report/summary/summary.hpp"
#include "studies/simulation/estimate/rows.hpp"
#include "studies/sweeps/study_estimates.hpp"

namespace nines::report {

inline constexpr const char* kUndersamplingNote =
    "! Rare outages or losses may be missing, so the confidence interval may be too narrow. "
    "Simulate "
    "more runs.";

/// Says what the results lack: runs, rare causes, or a check of the assumptions.
SummaryLines study_caveats(const LoadedStudy& loaded, const StudyEstimates& estimates);

/// Says how the designs of a study with `method: solve` were evaluated.
const char* study_solution_text(const Study& study);

/// Returns a table of the designs and, for a one-at-a-time sweep, the effect of each factor.
std::string study_text(const LoadedStudy& loaded, const StudyEstimates& estimates,
                       const AnsiStyle& style);

/// Turns a measure key into plain words: "downtime_per_year_s" becomes "downtime a year".
std::string format_measure_name(std::string measure);
/// Formats a value in the unit of `measure`: "99.98 %" or "3 min". `half_width`, half the width of
/// the confidence interval, sets the decimals of a percentage.
std::string format_measure_value(const std::string& measure, double value, double half_width);

/// Formats the differences between designs as text, scaled to a year or to a run.
class DesignDifferenceFormatter {
 public:
  explicit DesignDifferenceFormatter(const RateReportingPeriod& basis) : rate_basis_(basis) {}

  std::string absolute_value_text(ComparedMeasure measure, double value) const {
    const double scaled = std::fabs(value) * rate_basis_.period_years();
    return measure == ComparedMeasure::unavailability ? format_duration(scaled * kYear_s)
                                                      : format_number(scaled);
  }
  std::string signed_value_text(ComparedMeasure measure, double value) const {
    return (value < 0 ? "−" : "+") + absolute_value_text(measure, value);
  }
  std::string interval_text(ComparedMeasure measure, const Estimate& e) const {
    if (!std::isfinite(e.low) && !std::isfinite(e.high)) return "cannot be estimated";
    const auto format_limit = [&](double bound) {
      return std::isfinite(bound) ? signed_value_text(measure, bound) : std::string("no bound");
    };
    return format_limit(e.low) + " … " + format_limit(e.high);
  }
  std::string measure_name(ComparedMeasure measure) const {
    const std::string key =
        measure == ComparedMeasure::unavailability ? "downtime" : name_of(measure);
    std::string label = key.substr(0, key.find("_per_year"));
    std::ranges::replace(label, '_', ' ');
    return label + " " + rate_basis_.label();
  }

 private:
  RateReportingPeriod rate_basis_;
};

/// A plain-text table with a header row. Each column is as wide as its widest cell.
class TextTable {
 public:
  explicit TextTable(std::vector<std::string> headers) : rows_{std::move(headers)} {}
  void add_row(std::vector<std::string> cells) { rows_.push_back(std::move(cells)); }
  /// Left-aligns the first `text_columns` columns, and the last if untitled; right-aligns the rest.
  std::string render(const AnsiStyle& style, std::size_t text_columns = 1) const;

 private:
  std::vector<std::vector<std::string>> rows_;
};

/// The columns that a table of designs needs in addition to those on downtime.
struct OptionalTableColumns {
  bool has_lost_writes = false;
  std::string currency;  ///< empty: no cost column
};
OptionalTableColumns optional_columns_needed_by(const auto& designs) {
  OptionalTableColumns columns;
  for (const auto& design : designs) {
    columns.has_lost_writes = columns.has_lost_writes || total_lost_writes(design.estimates);
    if (design.estimates.costs) columns.currency = design.estimates.costs->currency;
  }
  return columns;
}
/// Returns whether a difference is significant, in words: "significantly less", "not significant".
const char* significance_text(const DesignDifference& difference);

}  // namespace nines::report
