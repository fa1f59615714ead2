#include "studies/records/date_ranges.hpp"

#include <fmt/format.h>

namespace nines {

void DateRangeReader::set_observation_end(DateOrder order, const std::string& observation_end_date,
                                          const std::vector<std::size_t>& rows,
                                          const std::vector<std::size_t>& date_columns) {
  date_order_ = order;
  observation_end_text_ = observation_end_date;
  if (!observation_end_date.empty()) {
    observation_end_s_ = parse_date(observation_end_date).unix_time_assuming(date_order_);
    if (observation_end_s_) return;
    diagnostics_.add_error(SourceSpan{0, 0},
                           fmt::format("--until: '{}' is not a valid date", observation_end_date),
                           "write --until 2024-12-31");
    return;
  }
  for (const std::size_t column : date_columns) {
    for (const std::size_t row : rows) {
      if (!has_date(row, column)) continue;
      const auto date_s = parse_date(cell(row, column).text).unix_time_assuming(date_order_);
      if (!date_s) continue;
      const double timestamp_s = *date_s + time_of_day_s(row, column).value_or(0.0);
      observation_end_s_ = std::max(timestamp_s, observation_end_s_.value_or(timestamp_s));
    }
  }
}

bool DateRangeReader::has_date(std::size_t row, std::optional<std::size_t> column) const {
  return column && !is_end_date_placeholder(cell(row, *column).text);
}

/// Returns 0 if `column` has no paired time-of-day column, and nullopt if the time is unreadable.
std::optional<double> DateRangeReader::time_of_day_s(std::size_t row, std::size_t column) const {
  const auto time_column = table_.roles.time_of_day_column_by_date_column.find(column);
  if (time_column == table_.roles.time_of_day_column_by_date_column.end()) return 0.0;
  return parse_time_of_day(cell(row, time_column->second).text);
}

std::optional<double> DateRangeReader::read_timestamp_s(std::size_t row, std::size_t column) {
  const CsvCell date = cell(row, column);
  const auto date_s = parse_date(date.text).unix_time_assuming(date_order_);
  if (!date_s) {
    problems_.invalid_dates.add(date.span, table_.source);
    return std::nullopt;
  }
  const auto since_midnight_s = time_of_day_s(row, column);
  if (!since_midnight_s) {
    problems_.missing_times.add(
        cell(row, table_.roles.time_of_day_column_by_date_column.at(column)).span, table_.source);
    return std::nullopt;
  }
  return *date_s + *since_midnight_s;
}

std::optional<double> DateRangeReader::read_time_between_dates_s(std::size_t row,
                                                                 std::size_t begin_column,
                                                                 std::size_t end_column) {
  const auto begin_s = read_timestamp_s(row, begin_column);
  const auto end_s = read_timestamp_s(row, end_column);
  if (!begin_s || !end_s) return std::nullopt;
  const SourceSpan span = cell(row, end_column).span;
  if (*end_s < *begin_s) {
    problems_.reversed_dates.add(span, table_.source);
    return std::nullopt;
  }
  if (*end_s == *begin_s) problems_.zero_times.add(span, table_.source);
  return *end_s - *begin_s;
}

std::optional<double> DateRangeReader::read_time_until_observation_end_s(std::size_t row,
                                                                         std::size_t begin_column) {
  const auto begin_s = read_timestamp_s(row, begin_column);
  if (!begin_s) return std::nullopt;
  const double time_s = observation_end_s_.value_or(*begin_s) - *begin_s;
  if (time_s < 0) {
    const CsvCell date = cell(row, begin_column);
    diagnostics_.add_error(
        date.span, fmt::format("'{}' is after --until {}", date.text, observation_end_text_),
        "pass a later date to --until");
  }
  return time_s > 0 ? std::optional(time_s) : std::nullopt;
}

}  // namespace nines
