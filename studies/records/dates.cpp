#include "studies/records/dates.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <ctime>
#include <spanstream>
#include <utility>

#include <fmt/chrono.h>
#include <fmt/format.h>

#include "topologies/language/csv_times.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

// The formats are those of std::chrono::from_stream, for text in lower case. A space matches any
// number of spaces, or none. The first format that fits is used.
struct DateFormat {
  const char* pattern;
  std::optional<DateOrder> order = {};  ///< nullopt: any
};
constexpr auto kDateFormats = std::to_array<DateFormat>({{"%Y-%m-%d"},
                                                         {"%Y/%m/%d"},
                                                         {"%Y. %m. %d"},
                                                         {"%Y년 %m월 %d일"},
                                                         {"%d/%m/%Y", DateOrder::day_first},
                                                         {"%d/%m/%y", DateOrder::day_first},
                                                         {"%d. %m. %Y", DateOrder::day_first},
                                                         {"%d. %m. %y", DateOrder::day_first},
                                                         {"%d-%m-%Y", DateOrder::day_first},
                                                         {"%d-%m-%y", DateOrder::day_first},
                                                         {"%m/%d/%Y", DateOrder::month_first},
                                                         {"%m/%d/%y", DateOrder::month_first},
                                                         {"%m-%d-%Y", DateOrder::month_first},
                                                         {"%m-%d-%y", DateOrder::month_first},
                                                         {"%y/%m/%d", DateOrder::year_first},
                                                         {"%y. %m. %d", DateOrder::year_first},
                                                         {"%y-%m-%d", DateOrder::year_first},
                                                         {"%d %b %Y"},
                                                         {"%d %b %y"},
                                                         {"%d. %b %Y"},
                                                         {"%d. %b %y"},
                                                         {"%d-%b-%Y"},
                                                         {"%d-%b-%y"},
                                                         {"%d/%b/%Y"},
                                                         {"%d/%b/%y"},
                                                         {"%b %d, %Y"},
                                                         {"%b %d %Y"},
                                                         {"%a, %d %b %Y"},
                                                         {"%a, %b %d, %Y"}});
constexpr std::array kTimeFormats{"%T",       "%R",    "%I:%M:%S %p", "%I:%M %p",    "%p %I:%M:%S",
                                  "%p %I:%M", "%Hh%M", "%H시 %M분",   "%p %I시 %M분"};

constexpr std::string_view kCharsBeforeTime = " t,.:@";
// ISO 8601's basic format: 20240301T140500.
constexpr std::size_t kDigitsOfBasicDate = 8;
constexpr std::size_t kDigitsOfBasicTime = 6;

/// Words that the standard library does not know, and their equivalents.
constexpr auto kDateWords =
    std::to_array<std::pair<std::string_view, const char*>>({{"a.m", "am"},
                                                             {"p.m", "pm"},
                                                             {"오전", "am"},
                                                             {"오후", "pm"},
                                                             {" at", ""},
                                                             {" uhr", ""},
                                                             {"sept ", "sep "},
                                                             {"januar ", "jan "},
                                                             {"februar ", "feb "},
                                                             {"maerz", "mar"},
                                                             {"mai", "may"},
                                                             {"juni", "jun"},
                                                             {"juli", "jul"},
                                                             {"oktober", "oct"},
                                                             {"dezember", "dec"},
                                                             {"mrz", "mar"},
                                                             {"okt", "oct"},
                                                             {"dez", "dec"}});

/// Hours ahead of UTC. The time zone database cannot tell these, because abbreviations are not
/// unique: here, CST is that of North America, and IST that of India.
constexpr auto kZoneOffsets_h = std::to_array<std::pair<std::string_view, double>>(
    {{"", 0},     {"z", 0},      {"utc", 0},   {"gmt", 0},   {"wet", 0},   {"bst", 1},  {"cet", 1},
     {"mez", 1},  {"west", 1},   {"cest", 2},  {"mesz", 2},  {"eet", 2},   {"eest", 3}, {"kst", 9},
     {"jst", 9},  {"est", -5},   {"edt", -4},  {"cst", -6},  {"cdt", -5},  {"mst", -7}, {"mdt", -6},
     {"pst", -8}, {"pdt", -7},   {"brt", -3},  {"msk", 3},   {"ist", 5.5}, {"sgt", 8},  {"hkt", 8},
     {"awst", 8}, {"acst", 9.5}, {"aest", 10}, {"aedt", 11}, {"nzst", 12}, {"nzdt", 13}});

std::string with_standard_date_words(std::string_view text) {
  std::string folded = fold_text(text);
  for (const auto& [word, standard] : kDateWords) {
    if (const std::size_t at = folded.find(word); at != std::string::npos)
      folded.replace(at, word.size(), standard);
  }
  return folded;
}

/// Removes a weekday in German or Korean: "mo., 15.01.2024" or "2024-01-15(월)".
std::string without_weekday(std::string text) {
  for (const std::string_view day : {"mo", "di", "mi", "do", "fr", "sa", "so"}) {
    if (text.starts_with(day) && text.find_first_of("., ") == day.size())
      text.erase(0, text.find_first_not_of("., ", day.size()));
  }
  if (text.ends_with(')')) text.erase(std::min(text.rfind('('), text.size()));
  return text;
}

std::string_view without_leading(std::string_view chars, std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(chars), text.size()));
}

/// Reads `value` from the start of `text`, and returns the rest; nullopt if `format` does not fit.
template <class Value>
std::optional<std::string_view> scan_chrono(std::string_view text, const char* format, Value& value,
                                            std::chrono::minutes* offset = nullptr) {
  std::ispanstream in(text);
  if (!std::chrono::from_stream(in, format, value, static_cast<std::string*>(nullptr), offset))
    return std::nullopt;
  return text.substr(text.size() - static_cast<std::size_t>(in.rdbuf()->in_avail()));
}

/// Parses "", "cest", "+02:00", "utc+09" or "+0000 utc".
std::optional<double> parse_utc_offset_s(std::string_view zone) {
  zone = without_leading(" ", zone);
  const auto named = std::ranges::find(kZoneOffsets_h, zone, [](const auto& z) { return z.first; });
  if (named != kZoneOffsets_h.end()) return 3600.0 * named->second;
  if (zone.starts_with("utc") || zone.starts_with("gmt")) zone.remove_prefix(3);
  if (!zone.starts_with('+') && !zone.starts_with('-')) return std::nullopt;
  // The library reads an offset only together with a time.
  std::string midnight = fmt::format("0{}", zone.substr(0, zone.find(' ')));
  if (midnight.size() == 3) midnight.insert(2, "0");  // and only with two digits
  for (const char* format : {"%H%Ez", "%H%z"}) {
    std::chrono::hours hour{};
    std::chrono::minutes offset{};
    if (scan_chrono(midnight, format, hour, &offset) == "")
      return 60.0 * static_cast<double>(offset.count());
  }
  return std::nullopt;
}

std::optional<double> scan_time_of_day_s(std::string text) {
  const bool is_end_of_day = text.starts_with("24:00");  // ISO 8601 has it, but not the library
  if (is_end_of_day) text.replace(0, 2, "00");
  for (const char* format : kTimeFormats) {
    std::chrono::nanoseconds time{};
    const auto zone = scan_chrono(text, format, time);
    if (is_end_of_day) time += std::chrono::days(1);
    if (const auto offset_s = zone ? parse_utc_offset_s(*zone) : std::nullopt)
      return std::chrono::duration<double>(time).count() - *offset_s;
  }
  return std::nullopt;
}

std::size_t count_leading_digits(std::string_view text) {
  return text.size() - without_leading("0123456789", text).size();
}

/// Returns the position of the hour in "14:05", "14h05" or "14시"; without one, the size of `text`.
std::size_t find_hour(std::string_view text) {
  std::size_t digits = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if ((digits == 1 || digits == 2) &&
        (text[i] == ':' || text[i] == 'h' || text.substr(i).starts_with("시")))
      return i - digits;
    digits = text[i] >= '0' && text[i] <= '9' ? digits + 1 : 0;
  }
  return text.size();
}

/// Returns the value for `key`, which `compute` gives the first time.
template <class Map, class Compute>
const auto& remembered(Map& values, std::string_view key, const Compute& compute) {
  const auto [entry, is_new] = values.try_emplace(std::string(key));
  if (is_new) entry->second = compute();
  return entry->second;
}

/// The ranges cover the years 1954 to 2119 for serial dates, and 2001 to 2103 for Unix times.
std::optional<Timestamp> timestamp_of_number(double number) {
  constexpr double kSerialDateOfUnixEpoch = 25569.0;
  if (number >= 2e4 && number < 8e4) {
    return Timestamp{std::round((number - kSerialDateOfUnixEpoch) * 86400.0),
                     number != std::floor(number)};
  }
  if (number >= 1e9 && number < 4.2e9) return Timestamp{number, true};
  if (number >= 1e12 && number < 4.2e12) return Timestamp{number / 1000.0, true};
  return std::nullopt;
}

}  // namespace

std::optional<DateParser::Day> DateParser::scan_day(std::string_view text, DateOrder order) {
  using namespace std::chrono_literals;
  const std::string standard = without_weekday(with_standard_date_words(text));
  const auto scan = [&](const char* pattern) -> std::optional<Day> {
    std::chrono::year_month_day date{};
    const auto rest = scan_chrono(standard, pattern, date);
    // %Y also accepts "24", as a year in the first century.
    if (!rest || date.year() < 1800y) return std::nullopt;
    const std::string_view half = without_leading(kCharsBeforeTime, *rest);
    if (!half.empty() && half != "am" && half != "pm") return std::nullopt;
    const std::chrono::duration<double> day = std::chrono::sys_days(date).time_since_epoch();
    return Day{day.count(), std::string(half)};
  };
  if (count_leading_digits(standard) == kDigitsOfBasicDate) return scan("%Y%m%d");
  for (const DateFormat& format : kDateFormats) {
    if (format.order.value_or(order) != order) continue;
    if (auto day = scan(format.pattern)) return day;
  }
  return std::nullopt;
}

std::optional<Timestamp> DateParser::parse_date(std::string_view text, DateOrder order) {
  const std::size_t leading_digits = count_leading_digits(text);
  const bool is_basic = leading_digits == kDigitsOfBasicDate ||
                        leading_digits == kDigitsOfBasicDate + kDigitsOfBasicTime;
  if (leading_digits > 4 && !is_basic) {
    const DecimalMark mark = text.contains(',') ? DecimalMark::comma : DecimalMark::point;
    return parse_cell_number(text, mark).and_then(timestamp_of_number);
  }
  const std::string_view date = text.substr(0, is_basic ? kDigitsOfBasicDate : find_hour(text));
  const std::optional<Day>& day = remembered(days_by_order_.at(std::to_underlying(order)), date,
                                             [&] { return scan_day(date, order); });
  if (!day) return std::nullopt;
  if (date.size() == text.size())
    return day->half.empty() ? std::optional(Timestamp{day->unix_s, false}) : std::nullopt;
  std::string time = day->half;
  time += without_leading(" Tt", text.substr(date.size()));
  if (is_basic && count_leading_digits(time) == kDigitsOfBasicTime)
    time.insert(4, ":").insert(2, ":");
  return parse_time_of_day(time).transform([&](double time_s) {
    return Timestamp{day->unix_s + time_s, true};
  });
}

std::optional<double> DateParser::parse_time_of_day(std::string_view text) {
  return remembered(times_of_day_s_, text,
                    [&] { return scan_time_of_day_s(with_standard_date_words(text)); });
}

std::optional<Timestamp> parse_date_in_any_order(std::string_view text) {
  for (const DateOrder order : kDateOrders) {
    if (const auto timestamp = parse_date(text, order)) return timestamp;
  }
  return std::nullopt;
}

bool may_depend_on_order(std::string_view text) { return count_leading_digits(text) <= 2; }

std::string format_long_date(double unix_s) {
  const std::tm date = fmt::gmtime(static_cast<std::time_t>(std::floor(unix_s)));
  return fmt::format("{} {:%B %Y}", date.tm_mday, date);
}

}  // namespace nines
