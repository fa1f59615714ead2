// The texts and the plain table that `nines plan` shares with other outputs.
#pragma once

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

/// Says how the designs of a study with `method: solve` were evaluated.
const char* study_solution_text(const Study& study);

/// Turns a measure key into plain words: "downtime_per_year_s" becomes "downtime a year".
std::string format_measure_name(std::string measure);
/// Formats a value in the unit of `measure`: "99.98 %" or "3 min". `half_width`, half the width of
/// the confidence interval, sets the decimals of a percentage.
std::string format_measure_value(const std::string& measure, double value, double half_width);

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

}  // namespace nines::report
