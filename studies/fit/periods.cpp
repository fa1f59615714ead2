#include "studies/fit/periods.hpp"

#include <fmt/format.h>

namespace nines {

void Periods::prepare(DateOrder order, const std::string& until,
                      const std::vector<std::size_t>& rows,
                      const std::vector<std::size_t>& date_columns) {
  order_ = order;
  until_ = until;
  if (!until.empty()) {
    end_s_ = instants_of(until).by(order_);
    if (end_s_) return;
    messages_.error(Place{0, 0}, fmt::format("--until: '{}' is no date", until),
                    "write --until 2024-12-31");
    return;
  }
  for (const std::size_t column : date_columns) {
    for (const std::size_t row : rows) {
      if (!has_date(row, column)) continue;
      const auto day_s = instants_of(cell(row, column).text).by(order_);
      if (!day_s) continue;
      const double instant_s = *day_s + time_of_day_s(row, column).value_or(0.0);
      end_s_ = std::max(instant_s, end_s_.value_or(instant_s));
    }
  }
}

bool Periods::has_date(std::size_t row, std::optional<std::size_t> column) const {
  return column && !is_open_end(cell(row, *column).text);
}

/// Returns 0 if the column has no times of day beside it, and nullopt if this row's is unreadable.
std::optional<double> Periods::time_of_day_s(std::size_t row, std::size_t column) const {
  const auto clock = table_.roles.clock_of.find(column);
  if (clock == table_.roles.clock_of.end()) return 0.0;
  return time_of_day(cell(row, clock->second).text);
}

std::optional<double> Periods::instant(std::size_t row, std::size_t column) {
  const TableCell date = cell(row, column);
  const auto day_s = instants_of(date.text).by(order_);
  if (!day_s) {
    faults_.no_dates.add(date.place, table_.source);
    return std::nullopt;
  }
  const auto of_day_s = time_of_day_s(row, column);
  if (!of_day_s) {
    faults_.without_time.add(cell(row, table_.roles.clock_of.at(column)).place, table_.source);
    return std::nullopt;
  }
  return *day_s + *of_day_s;
}

std::optional<double> Periods::between(std::size_t row, std::size_t begin, std::size_t end) {
  const auto from = instant(row, begin);
  const auto to = instant(row, end);
  if (!from || !to) return std::nullopt;
  const Place place = cell(row, end).place;
  if (*to < *from) {
    faults_.backwards.add(place, table_.source);
    return std::nullopt;
  }
  if (*to == *from) faults_.zeros.add(place, table_.source);
  return *to - *from;
}

std::optional<double> Periods::until_end(std::size_t row, std::size_t begin) {
  const auto from = instant(row, begin);
  if (!from) return std::nullopt;
  const double time_s = end_s_.value_or(*from) - *from;
  if (time_s < 0) {
    const TableCell date = cell(row, begin);
    messages_.error(date.place, fmt::format("'{}' is after --until {}", date.text, until_),
                    "give a later date");
  }
  return time_s > 0 ? std::optional(time_s) : std::nullopt;
}

}  // namespace nines
