// Parses dates and times of day in the formats that spreadsheets, databases and logs write.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace nines {

/// The order of the fields in a date such as 3/4/24. A date that begins with a four-digit year, or
/// has the name of a month, is the same in every order.
enum class DateOrder : unsigned char { year_first, day_first, month_first };
inline constexpr std::array kDateOrders{DateOrder::year_first, DateOrder::day_first,
                                        DateOrder::month_first};

struct Timestamp {
  double unix_s = 0.0;
  bool has_time_of_day = false;
};

/// Parses a date with an optional time of day and zone, a spreadsheet's serial date, or a Unix time
/// in s or ms. A time without a zone is UTC.
std::optional<Timestamp> parse_date(std::string_view text, DateOrder order = DateOrder::year_first);
/// Parses a date in the first order in which it is valid.
std::optional<Timestamp> parse_date_in_any_order(std::string_view text);

/// Parses a time without a date, such as 23:30 or 8:00 PM. Returns seconds since midnight in UTC.
std::optional<double> parse_time_of_day(std::string_view text);

/// Formats a Unix time as an unambiguous date for messages: "1 March 2024".
std::string format_long_date(double unix_s);

}  // namespace nines
