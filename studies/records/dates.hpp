// Parses dates and times of day in the formats that spreadsheets, databases and logs write.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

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

/// The library takes microseconds for each format that it tries, and a long table repeats its days
/// and times of day. So this remembers both.
class DateParser {
 public:
  /// Parses a date with an optional time of day and zone, a spreadsheet's serial date, or a Unix
  /// time in s or ms. A time without a zone is UTC.
  std::optional<Timestamp> parse_date(std::string_view text, DateOrder order);
  /// Parses a time without a date, such as 23:30 or 8:00 PM. Returns seconds since midnight in UTC.
  std::optional<double> parse_time_of_day(std::string_view text);

 private:
  struct Day {
    double unix_s = 0.0;
    std::string half;  ///< "am" or "pm" if that stands before the hour, as in Korean
  };
  static std::optional<Day> scan_day(std::string_view text, DateOrder order);

  std::array<std::unordered_map<std::string, std::optional<Day>>, kDateOrders.size()>
      days_by_order_;
  std::unordered_map<std::string, std::optional<double>> times_of_day_s_;
};

// For single values.
inline std::optional<Timestamp> parse_date(std::string_view text,
                                           DateOrder order = DateOrder::year_first) {
  return DateParser().parse_date(text, order);
}
inline std::optional<double> parse_time_of_day(std::string_view text) {
  return DateParser().parse_time_of_day(text);
}
/// Parses a date in the first order in which it is valid.
std::optional<Timestamp> parse_date_in_any_order(std::string_view text);

/// False if `text` is the same date, or none, in every order.
bool may_depend_on_order(std::string_view text);

/// Formats a Unix time as an unambiguous date for messages: "1 March 2024".
std::string format_long_date(double unix_s);

}  // namespace nines
