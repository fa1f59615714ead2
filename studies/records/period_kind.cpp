#include "studies/records/period_kind.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "studies/records/date_reader.hpp"
#include "studies/records/duration_reader.hpp"
#include "studies/records/statuses.hpp"

namespace nines {
namespace {

constexpr double kMaxOutageMedian_s = 2 * 86400.0;
constexpr double kCertainLifetimeMedian_s = 30 * 86400.0;

bool names_incidents(const RecordColumn& column) {
  return column.role != ColumnRole::repair_time &&
         has_any_word(column.words, {"incident", "outage", "ticket", "severity", "stoerung",
                                     "vorfall", "장애", "장애번호"});
}

/// True if a status column says "failed" or "running", which no incident does.
bool has_status_of_units(const RecordTable& table) {
  for (const RecordColumn* column : table.columns_with({ColumnRole::status})) {
    for (const std::size_t row : table.rows) {
      if (!is_incident_closed(table, row, column) &&
          !is_missing_value(table.cell(row, *column).text) &&
          classify_status_cell(table.cell(row, *column).text) != StatusCellMeaning::unknown)
        return true;
    }
  }
  return false;
}

std::vector<double> lengths_between_s(RecordTable& table, const RecordColumn& start,
                                      const RecordColumn& end) {
  DateReader dates(table, {&start, &end});
  std::vector<double> lengths_s;
  for (const std::size_t row : table.rows) {
    if (!dates.has_date(row, &start) || !dates.has_date(row, &end)) continue;
    const std::optional<double> begin_s = dates.parse_s(row, start, dates.order());
    const std::optional<double> end_s = dates.parse_s(row, end, dates.order());
    if (begin_s && end_s) lengths_s.push_back(*end_s - *begin_s);
  }
  return lengths_s;
}

std::vector<double> lengths_in_s(RecordTable& table, const RecordColumn& duration) {
  const DurationReader durations(table, {.repair_time = &duration});
  std::vector<double> lengths_s;
  for (const std::size_t row : table.rows) {
    if (const auto length = durations.parse(row, duration)) lengths_s.push_back(length->time_s);
  }
  return lengths_s;
}

bool are_short(RecordTable& table, std::vector<double> lengths_s, SourceSpan span,
               const std::string& periods) {
  if (lengths_s.empty()) return false;
  std::ranges::sort(lengths_s);
  const double median_s = lengths_s[lengths_s.size() / 2];
  if (median_s >= kCertainLifetimeMedian_s) return false;
  const bool are_outages = median_s < kMaxOutageMedian_s && !has_status_of_units(table);
  table.diagnostics.add_warning(
      span,
      fmt::format("{} are read as {}", periods,
                  are_outages ? "outages, because they are short" : "lifetimes"),
      are_outages ? "add --periods lifetimes if the units were running in these periods"
                  : "add --periods outages if they are times to repair");
  return are_outages;
}

}  // namespace

bool lists_outages(RecordTable& table) {
  using enum ColumnRole;
  const LifetimeTableOptions& options = table.options;
  if (!options.date_range_meaning.empty()) return options.date_range_meaning == "outages";
  if (!options.start_column.empty() || !options.end_column.empty()) return true;
  if (!table.columns_with({lifetime, installed, removed, entry_age, observed_since}).empty())
    return false;
  if (!table.columns_with({restored}).empty() ||
      std::ranges::any_of(table.columns(), names_incidents))
    return true;
  const RecordColumns starts = table.columns_with({start});
  const RecordColumns ends = table.columns_with({end});
  const bool has_repairs =
      !table.columns_with({repair_time}).empty() || !options.repair_column.empty();
  if (!table.columns_with({failed}).empty() && (!starts.empty() || !ends.empty()))
    return starts.empty();
  if (!starts.empty() && !ends.empty()) {
    // Planned and actual times mark a list of changes or incidents.
    if (starts.size() > 1 || ends.size() > 1) return true;
    return are_short(table, lengths_between_s(table, *starts[0], *ends[0]), starts[0]->span,
                     fmt::format("the periods from '{}' to '{}'", starts[0]->name, ends[0]->name));
  }
  RecordColumns durations = table.columns_with({duration});
  // Some exports give each length twice: in words, and as a number with a unit.
  if (durations.size() > 1) std::erase_if(durations, [](const auto* c) { return !c->unit_s; });
  if (durations.size() != 1 || has_repairs ||
      !std::ranges::contains(table.columns(), CellKind::dates, &RecordColumn::kind))
    return false;
  return are_short(table, lengths_in_s(table, *durations[0]), durations[0]->span,
                   fmt::format("the times in '{}'", durations[0]->name));
}

}  // namespace nines
