// Parses dates and times of day in the formats that people, spreadsheets and databases use.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace nines {

/// The order of the fields in an all-numeric date such as 3/4/24.
enum class DateOrder : unsigned char { year_first, day_first, month_first };
constexpr std::size_t kDateOrderCount = 3;

/// A date as Unix time under each `DateOrder`; nullopt where that order gives no valid date.
struct ParsedDate {
  std::array<std::optional<double>, kDateOrderCount> unix_time_by_order_s;
  bool has_time_of_day = false;

  std::optional<double> unix_time_assuming(DateOrder order) const {
    return unix_time_by_order_s[static_cast<std::size_t>(order)];
  }
  bool is_valid() const {
    return unix_time_by_order_s[0] || unix_time_by_order_s[1] || unix_time_by_order_s[2];
  }
};

/// Parses formats such as 2024-03-01, 1.3.2024 23:30, 3/1/24 11:30 PM, 1 March 2024, 2024년 3월 1일
/// and 2024-03-01T12:00:00Z, as well as spreadsheet serial dates and Unix timestamps.
ParsedDate parse_date(std::string_view text);

/// Parses a time without a date, such as 23:30 or 8:00 PM. Returns seconds since midnight.
std::optional<double> parse_time_of_day(std::string_view text);

/// Formats a Unix time as an unambiguous date for messages: "1 March 2024".
std::string format_long_date(double unix_s);

}  // namespace nines
