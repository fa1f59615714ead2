#include "studies/records/date_reader.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <ranges>
#include <utility>

#include <fmt/format.h>

#include "studies/records/statuses.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

constexpr double kCalendarDay_s = 86400.0;

/// Returns the value of `--dates` that selects `order`.
const char* option_value(DateOrder order) {
  return std::array{"ymd", "dmy", "mdy"}[std::to_underlying(order)];
}

}  // namespace

DateReader::DateReader(RecordTable& table, RecordColumns columns)
    : table_(table), columns_(std::move(columns)) {
  std::erase(columns_, nullptr);
  const auto given = std::ranges::find(kDateOrders, table.options.date_order, option_value);
  order_ = given != kDateOrders.end() ? *given : detect_order();
}

/// Counts the dates that are invalid in this order, or earlier than the one before them in the row.
std::size_t DateReader::count_faults(std::size_t row, DateOrder order) const {
  std::size_t count = 0;
  double previous_s = -HUGE_VAL;
  for (const RecordColumn* column : columns_) {
    if (!has_date(row, column)) continue;
    const std::optional<double> time_s = parse_s(row, *column, order);
    if (!time_s || (*time_s < previous_s && column->day == nullptr)) ++count;
    previous_s = time_s.value_or(previous_s);
  }
  return count;
}

/// Returns the order with the fewest faults. Asks for `--dates` if a tie would change a date.
DateOrder DateReader::detect_order() {
  constexpr std::size_t kDecisiveFaults = 100;  // an order with so many more is not tried further
  std::vector<std::size_t> rows = table_.rows;
  std::erase_if(rows, [&](std::size_t row) {
    return std::ranges::none_of(columns_, [&](const RecordColumn* column) {
      return may_depend_on_order(table_.cell(row, column->day ? *column->day : *column).text);
    });
  });
  std::map<DateOrder, std::size_t> faults;
  for (const DateOrder order : kDateOrders) faults[order] = 0;
  const auto fewest = [&] { return std::ranges::min(faults | std::views::values); };
  for (auto row = rows.begin(); row != rows.end() && faults.size() > 1; ++row) {
    for (auto& [order, count] : faults) count += count_faults(*row, order);
    std::erase_if(faults, [most = fewest() + kDecisiveFaults](auto f) { return f.second > most; });
  }
  std::erase_if(faults, [most = fewest()](auto f) { return f.second > most; });
  const DateOrder best = faults.begin()->first;
  const DateOrder other = faults.rbegin()->first;
  if (other == best) return best;
  for (const std::size_t row : rows) {
    for (const RecordColumn* column : columns_) {
      const CsvCell cell = table_.cell(row, column->day != nullptr ? *column->day : *column);
      const auto a = parser_.parse_date(cell.text, best);
      const auto b = parser_.parse_date(cell.text, other);
      if (!a || !b || a->unix_s == b->unix_s) continue;
      const std::string as_best = format_long_date(a->unix_s);
      const std::string as_other = format_long_date(b->unix_s);
      table_.diagnostics.add_error(
          cell.span,
          fmt::format("'{}' is ambiguous: it could mean {} or {}", cell.text, as_best, as_other),
          fmt::format("add --dates {} for {}, or --dates {} for {}", option_value(best), as_best,
                      option_value(other), as_other));
      return best;
    }
  }
  return best;
}

bool DateReader::has_date(std::size_t row, const RecordColumn* column) const {
  return column != nullptr && !is_end_date_placeholder(table_.cell(row, *column).text);
}

bool DateReader::is_whole_day(std::size_t row, const RecordColumn& column) const {
  const std::optional<Timestamp> date = parser_.parse_date(table_.cell(row, column).text, order_);
  return date && !date->has_time_of_day && column.time_of_day == nullptr;
}

std::optional<double> DateReader::parse_s(std::size_t row, const RecordColumn& column,
                                          DateOrder order) const {
  const RecordColumn& days = column.day != nullptr ? *column.day : column;
  const RecordColumn* const times = column.day != nullptr ? &column : column.time_of_day;
  const std::optional<Timestamp> date = parser_.parse_date(table_.cell(row, days).text, order);
  if (!date) return std::nullopt;
  if (times == nullptr) return date->unix_s;
  const double midnight_s = std::floor(date->unix_s / kCalendarDay_s) * kCalendarDay_s;
  const std::optional<double> time_s = parser_.parse_time_of_day(table_.cell(row, *times).text);
  return time_s ? std::optional(midnight_s + *time_s) : std::nullopt;
}

std::optional<double> DateReader::read_s(std::size_t row, const RecordColumn& column) {
  if (const auto time_s = parse_s(row, column, order_)) return time_s;
  const CsvCell date = table_.cell(row, column.day != nullptr ? *column.day : column);
  if (parser_.parse_date(date.text, order_)) {
    const RecordColumn& times = column.time_of_day != nullptr ? *column.time_of_day : column;
    table_.diagnostics.add_cell_error(table_.cell(row, times).span, "is not a time of day",
                                      "write 14:05");
  } else {
    table_.diagnostics.add_cell_error(date.span, "is not a valid date",
                                      "write dates as 2024-03-01, or 2024-03-01 14:05");
  }
  return std::nullopt;
}

std::optional<double> DateReader::read_end_s(std::size_t row, const RecordColumn& column,
                                             double begin_s) {
  std::optional<double> end_s = read_s(row, column);
  if (end_s && *end_s < begin_s && column.day != nullptr) *end_s += kCalendarDay_s;
  if (!end_s || *end_s >= begin_s) return end_s;
  table_.diagnostics.add_cell_error(table_.cell(row, column).span, "is earlier than the start",
                                    "correct the date; if the clocks changed, export times in UTC");
  return std::nullopt;
}

std::optional<double> DateReader::latest_s() const {
  std::optional<double> latest;
  for (const std::size_t row : table_.rows) {
    for (const RecordColumn* column : columns_) {
      if (has_date(row, column)) latest = std::max(latest, parse_s(row, *column, order_));
    }
  }
  return latest;
}

bool is_end_date_placeholder(std::string_view text) {
  if (is_missing_value(text) || text.starts_with("9999") || text.ends_with(".9999") ||
      text.ends_with("/9999") || text.starts_with("2999-") || text.starts_with("0000-"))
    return true;
  if (text.front() >= '0' && text.front() <= '9') return false;
  return classify_status_cell(text) == StatusCellMeaning::running ||
         has_any_word({fold_text(text)},
                      {"today", "now", "present", "open", "ongoing", "heute", "offen", "현재"});
}

}  // namespace nines
