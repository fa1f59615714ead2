#include "studies/records/outage_dates.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/records/vocabulary.hpp"

namespace nines {

bool reject_ambiguous_dates(const std::vector<CsvColumnProfile>& columns,
                            const ColumnIndicesByRole& roles, const LifetimeTableOptions& options,
                            Diagnostics& diagnostics) {
  const auto end_rank = [](const CsvColumnProfile& column) {
    return std::pair(name_match_rank(ColumnRole::restore_date, column.name_words),
                     name_match_rank(ColumnRole::removal_date, column.name_words));
  };
  for (std::size_t c = 0; c < columns.size(); ++c) {
    const CsvColumnProfile& other = columns[c];
    if (c == roles.failure_date || c == roles.restore_date || !other.is_mostly_dates()) continue;
    const bool may_be_start = options.start_column.empty() &&
                              is_outage_start_name(other.name_words) &&
                              !is_outage_end_name(other.name_words);
    // "Resolved" says more than "Closed", but "Planned end" says no more than "Actual end".
    const bool may_be_end = options.end_column.empty() && roles.restore_date &&
                            is_outage_end_name(other.name_words) &&
                            (!options.start_column.empty() ||
                             end_rank(other) == end_rank(columns[*roles.restore_date]));
    if (!may_be_start && !may_be_end) continue;
    std::vector<std::string> dates;
    for (const CsvColumnProfile& column : columns) {
      if (column.is_mostly_dates()) dates.push_back(shell_quote(column.name));
    }
    diagnostics.add_error(
        other.header_cell.span,
        verbatim(fmt::format(
            "cannot tell whether an outage {} at '{}' or at '{}'", may_be_start ? "starts" : "ends",
            columns[may_be_start ? *roles.failure_date : *roles.restore_date].name, other.name)),
        verbatim(fmt::format("add --start-column and --{}-column, choosing from: {}",
                             roles.restore_date ? "end" : "duration", join(dates, ", "))));
    return true;
  }
  return false;
}

bool may_hold_points_in_time(const CsvColumnProfile& column) {
  if (contains(column.name_words, "id")) return false;
  if (column.is_mostly_dates()) return true;
  if (is_duration_column_name(column.name_words)) return false;
  if (column.is_mostly_times_of_day())
    return name_match_rank(ColumnRole::repair_time, column.name_words) == 0;
  const std::string& cell = column.first_non_status_cell_text;
  const auto digits = std::ranges::count_if(cell, [](char c) { return c >= '0' && c <= '9'; });
  return digits >= 6 && cell.size() < 64 && !column.is_mostly_durations() &&
         !is_non_time_column_name(column.name_words) &&
         (is_point_in_time_name(column.name_words) ||
          (std::ranges::count(cell, ':') > 0 && contains(cell, ' ')));
}

void warn_of_unused_times(const std::vector<CsvColumnProfile>& columns,
                          const ColumnIndicesByRole& roles, Diagnostics& diagnostics) {
  std::vector<std::optional<std::size_t>> used{roles.failure_date, roles.restore_date,
                                               roles.repair_time, roles.shared_date};
  for (const auto& [date, time] : roles.time_of_day_column_by_date_column) used.emplace_back(time);
  std::vector<const CsvColumnProfile*> others;
  for (std::size_t c = 0; c < columns.size(); ++c) {
    if (!contains(used, c) && may_hold_points_in_time(columns[c])) others.push_back(&columns[c]);
  }
  if (others.empty()) return;
  const CsvColumnProfile& start = columns[*roles.failure_date];
  const CsvColumnProfile& end =
      columns[roles.restore_date ? *roles.restore_date : *roles.repair_time];
  diagnostics.add_warning(
      others.front()->header_cell.span,
      verbatim(fmt::format("outages are read from '{}' and '{}', but there are also times in {}",
                           start.name, end.name,
                           join(others, ", ", [](const auto* c) { return "'" + c->name + "'"; }))),
      verbatim(fmt::format("--start-column {} --{}-column {} confirms this; or name the others",
                           shell_quote(start.name), roles.restore_date ? "end" : "duration",
                           shell_quote(end.name))));
}

}  // namespace nines
