#include "studies/report/study/study_output.hpp"

#include <algorithm>

#include "studies/simulation/estimate/measures.hpp"

namespace nines::report {

std::string format_measure_value(const std::string& measure, double value, double half_width) {
  using Kind = Measure::Kind;
  std::string key = measure.substr(0, measure.find(':'));
  for (const char* const quantile : {"_p50", "_p95", "_p99"}) {
    if (key.ends_with(quantile)) key.resize(key.size() - 4);
  }
  if (const std::size_t at = key.find("_per_run"); at != std::string::npos) {
    key.replace(at, 8, "_per_year");
  }
  const Measure* const definition = find_measure(key);
  // A key with no definition names an objective, whose value is a share.
  switch (definition == nullptr ? Kind::share : definition->kind) {
    case Kind::share:
      return format_percent_digits(value, half_width) + " %";
    case Kind::time:
    case Kind::time_per_year:
      return format_duration(value);
    case Kind::money_per_year:
      return format_money(value);
    case Kind::count_per_year:
    case Kind::amount:
      break;
  }
  return format_number(value);
}

std::string format_measure_name(std::string measure) {
  if (measure.ends_with("_s")) measure.resize(measure.size() - 2);
  if (measure.ends_with("_per_year")) measure.replace(measure.size() - 9, 9, " a year");
  if (measure.ends_with("_per_run")) measure.replace(measure.size() - 8, 8, " a run");
  std::ranges::replace(measure, '_', ' ');
  return measure;
}

std::string TextTable::render(const AnsiStyle& style, std::size_t text_columns) const {
  std::vector<std::size_t> widths;
  for (const auto& row : rows_) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t c = 0; c < row.size(); ++c)
      widths[c] = std::max(widths[c], display_width(row[c]));
  }
  std::string out;
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    std::string line;
    for (std::size_t c = 0; c < rows_[r].size(); ++c) {
      const std::string& cell = rows_[r][c];
      const std::string pad(widths[c] - display_width(cell), ' ');
      const bool is_last = c + 1 == rows_[r].size();
      line += "  ";
      const bool is_text = c < text_columns || (is_last && rows_[0].back().empty());
      line += is_text ? cell + (is_last ? "" : pad) : pad + cell;
    }
    while (line.ends_with(' ')) line.pop_back();
    out += (r == 0 ? style.faint(line) : line) + "\n";
  }
  return out;
}

const char* study_solution_text(const Study& study) {
  return study.solved_form == DistributionForm::memoryless
             ? "exact steady state, with all times made exponential"
             : "exact steady state";
}

}  // namespace nines::report
