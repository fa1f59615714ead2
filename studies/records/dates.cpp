#include "studies/records/dates.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <ctime>

#include <fmt/chrono.h>
#include <fmt/format.h>

#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

constexpr double kCalendarDay_s = 86400.0;
/// Returns the days since 1970-01-01, or nullopt for an invalid date or a year before 1800.
std::optional<double> days_since_epoch(int year, int month, int day) {
  if (year < 1800 || month < 1 || month > 12 || day < 1 || day > 31) return std::nullopt;
  const std::chrono::year_month_day date{std::chrono::year(year),
                                         std::chrono::month(static_cast<unsigned>(month)),
                                         std::chrono::day(static_cast<unsigned>(day))};
  if (!date.ok()) return std::nullopt;
  return std::chrono::sys_days(date).time_since_epoch().count();
}

/// Returns 1 to 12 for an English or German month name, or its first 3 or more letters; else 0.
int month_from_name(const std::string& word) {
  constexpr std::array<std::array<const char*, 4>, 12> kNames{{{"january", "januar", "jaenner", ""},
                                                               {"february", "februar", "", ""},
                                                               {"march", "maerz", "mrz", ""},
                                                               {"april", "", "", ""},
                                                               {"may", "mai", "", ""},
                                                               {"june", "juni", "", ""},
                                                               {"july", "juli", "", ""},
                                                               {"august", "", "", ""},
                                                               {"september", "", "", ""},
                                                               {"october", "oktober", "", ""},
                                                               {"november", "", "", ""},
                                                               {"december", "dezember", "", ""}}};
  if (word.size() < 3) return 0;
  for (std::size_t month = 0; month < kNames.size(); ++month) {
    for (const std::string_view name : kNames[month]) {
      if (name.starts_with(word)) return static_cast<int>(month) + 1;
    }
  }
  return 0;
}

/// Returns the UTC offset of a time zone abbreviation. A table may mix summer and winter time.
/// CST is that of North America, and IST that of India.
std::optional<double> utc_offset_hours(const std::string& word) {
  constexpr std::array<std::pair<const char*, double>, 33> kZones{
      {{"z", 0},     {"utc", 0},   {"gmt", 0},  {"wet", 0},  {"bst", 1},    {"cet", 1},
       {"mez", 1},   {"west", 1},  {"cest", 2}, {"mesz", 2}, {"eet", 2},    {"eest", 3},
       {"kst", 9},   {"jst", 9},   {"est", -5}, {"edt", -4}, {"cst", -6},   {"cdt", -5},
       {"mst", -7},  {"mdt", -6},  {"pst", -8}, {"pdt", -7}, {"brt", -3},   {"msk", 3},
       {"ist", 5.5}, {"sgt", 8},   {"hkt", 8},  {"awst", 8}, {"acst", 9.5}, {"aest", 10},
       {"aedt", 11}, {"nzst", 12}, {"nzdt", 13}}};
  for (const auto& [name, hours] : kZones) {
    if (word == name) return hours;
  }
  return std::nullopt;
}

bool is_filler_word(const std::string& word) {
  constexpr std::array kWords{
      "t",      "st",     "nd",  "rd",  "th",     "of",     "at",     "um",     "uhr",
      "den",    "der",    "am",  "on",  "the",    "년",     "월",     "일",     "mon",
      "tue",    "wed",    "thu", "fri", "sat",    "sun",    "mo",     "di",     "mi",
      "do",     "fr",     "sa",  "so",  "월요일", "화요일", "수요일", "목요일", "금요일",
      "토요일", "일요일", "화",  "수",  "목",     "금",     "토"};
  if (std::find(kWords.begin(), kWords.end(), word) != kWords.end()) return true;
  return word.ends_with("day") || word.ends_with("tag") || word == "mittwoch";
}

class DateParser {
 public:
  explicit DateParser(std::string_view text) : text_(text) {}

  std::optional<double> parse_time_only() {
    if (!scan_fields() || field_count_ > 0 || !has_time_of_day_ || numeric_timestamp_s_ ||
        month_ > 0)
      return std::nullopt;
    return time_of_day_s();
  }

  ParsedDate parse() {
    ParsedDate date;
    if (!scan_fields() || field_count_ > 3 || (field_count_ == 0 && !numeric_timestamp_s_))
      return date;
    const double since_midnight_s = time_of_day_s();
    date.has_time_of_day = has_time_of_day_;
    for (std::size_t i = 0; i < kDateOrderCount; ++i) {
      const auto days =
          numeric_timestamp_s_ ? std::nullopt : epoch_days_assuming(static_cast<DateOrder>(i));
      if (days) {
        date.unix_time_by_order_s[i] =
            *days * kCalendarDay_s + since_midnight_s - 3600.0 * utc_offset_h_;
      }
      if (numeric_timestamp_s_) date.unix_time_by_order_s[i] = numeric_timestamp_s_;
    }
    return date;
  }

 private:
  static constexpr std::string_view kSeparators = " -/.,@()";
  enum class Meridiem : unsigned char { none, am, pm };
  struct DateField {
    int value = 0;
    int digit_count = 0;
  };

  double time_of_day_s() const {
    const int hour =
        meridiem_ == Meridiem::none ? hour_ : hour_ % 12 + (meridiem_ == Meridiem::pm ? 12 : 0);
    return 3600.0 * hour + 60.0 * minute_ + second_;
  }

  bool is_digit_at(std::size_t pos) const {
    return pos < text_.size() && text_[pos] >= '0' && text_[pos] <= '9';
  }

  bool scan_fields() {
    while (pos_ < text_.size()) {
      const char c = text_[pos_];
      if (is_digit_at(pos_)) {
        if (!consume_number()) return false;
      } else if (kSeparators.contains(c) || (c == ':' && field_count_ > 1 && !has_time_of_day_)) {
        if (has_time_of_day_ && c == '-' && is_digit_at(pos_ + 1) && !consume_utc_offset(-1.0))
          return false;
        if (c != ' ' && text_.find_first_not_of(' ') == pos_) return false;
        if (field_count_ == 1 && c == '.') has_dot_separator_ = true;
        if (pos_ < text_.size() && text_[pos_] == c) ++pos_;
      } else if (c == '+' && has_time_of_day_) {
        if (!consume_utc_offset(1.0)) return false;
      } else if (!consume_word()) {
        return false;
      }
    }
    return true;
  }

  bool consume_number() {
    const std::size_t begin = pos_;
    double value = 0.0;
    while (is_digit_at(pos_)) value = 10 * value + (text_[pos_++] - '0');
    std::size_t digit_count = pos_ - begin;
    if ((digit_count == 12 || digit_count == 14) && field_count_ == 0) {  // 20240301233000
      value = std::floor(value / (digit_count == 12 ? 1e4 : 1e6));
      digit_count = 8;
      pos_ = begin + digit_count;
    } else if ((digit_count == 4 || digit_count == 6) && field_count_ == 3 && !has_time_of_day_) {
      pos_ = begin;
      return consume_compact_time_of_day();
    }
    if (pos_ < text_.size() &&
        (text_[pos_] == ':' || (text_[pos_] == 'h' && is_digit_at(pos_ + 2) && digit_count == 2)) &&
        !has_time_of_day_ && digit_count <= 2) {  // 08:30 or 08h30
      return consume_time_of_day(static_cast<int>(value));
    }
    if (digit_count == 8 && field_count_ == 0) {  // compact date, such as 20240301
      const int date = static_cast<int>(value);
      fields_ = {{{date / 10000, 4}, {date / 100 % 100, 2}, {date % 100, 2}, {}}};
      field_count_ = 3;
      return true;
    }
    if (digit_count > 4 && field_count_ == 0)
      return consume_serial_date_or_unix_time(value, digit_count);
    if (field_count_ == fields_.size() || digit_count > 4) return false;
    fields_[field_count_++] = {static_cast<int>(value), static_cast<int>(digit_count)};
    return true;
  }

  /// Reads a spreadsheet serial date (days since 1899-12-30), or a Unix timestamp in s or ms.
  bool consume_serial_date_or_unix_time(double value, std::size_t digit_count) {
    if (pos_ < text_.size() && (text_[pos_] == '.' || text_[pos_] == ',')) {
      double place_value = 0.1;
      for (++pos_; is_digit_at(pos_); ++pos_, place_value /= 10)
        value += place_value * (text_[pos_] - '0');
      has_time_of_day_ = true;
    }
    if (pos_ < text_.size()) return false;
    if (digit_count == 5 && value >= 20000 && value < 80000) {
      numeric_timestamp_s_ = std::round((value - 25569.0) * kCalendarDay_s);
    } else if (digit_count == 10 && value < 4.2e9) {
      numeric_timestamp_s_ = value;
      has_time_of_day_ = true;
    } else if (digit_count == 13 && value < 4.2e12) {
      numeric_timestamp_s_ = value / 1000.0;
      has_time_of_day_ = true;
    }
    return numeric_timestamp_s_.has_value();
  }

  int consume_two_digits() {
    int value = 0;
    for (int i = 0; i < 2 && is_digit_at(pos_); ++i) value = 10 * value + (text_[pos_++] - '0');
    return value;
  }

  bool consume_compact_time_of_day() {
    hour_ = consume_two_digits();
    minute_ = consume_two_digits();
    second_ = consume_two_digits();
    has_time_of_day_ = true;
    return hour_ <= 24 && minute_ < 60 && second_ < 61;
  }

  bool consume_time_of_day(int hour) {
    hour_ = hour;
    has_time_of_day_ = true;
    ++pos_;
    minute_ = consume_two_digits();
    if (pos_ < text_.size() && text_[pos_] == ':') {
      ++pos_;
      second_ = consume_two_digits();
      if (pos_ + 1 < text_.size() && (text_[pos_] == '.' || text_[pos_] == ',') &&
          is_digit_at(pos_ + 1)) {
        double place_value = 0.1;
        for (++pos_; is_digit_at(pos_); ++pos_, place_value /= 10)
          second_ += place_value * (text_[pos_] - '0');
      }
    }
    return hour_ <= 24 && minute_ < 60 && second_ < 61;
  }

  /// Reads an offset such as "+09:00", "-0500" or "+00". Returns false if it is out of range.
  bool consume_utc_offset(double sign) {
    ++pos_;
    const int hours = consume_two_digits();
    if (pos_ < text_.size() && text_[pos_] == ':') ++pos_;
    utc_offset_h_ = sign * (hours + consume_two_digits() / 60.0);
    return hours <= 14;
  }

  bool consume_word() {
    const std::size_t begin = pos_;
    while (pos_ < text_.size() && !is_digit_at(pos_) && text_[pos_] != ':' && text_[pos_] != '+' &&
           kSeparators.find(text_[pos_]) == std::string_view::npos) {
      ++pos_;
    }
    if (pos_ == begin) return false;
    const std::string word = fold_text(text_.substr(begin, pos_ - begin));
    // "a.m." and "p.m." arrive as two words, because '.' is a separator.
    if (has_time_of_day_ && (word == "p" || word == "a")) {
      meridiem_ = word == "p" ? Meridiem::pm : Meridiem::am;
      return true;
    }
    if (word == "m" && meridiem_ != Meridiem::none) return true;
    if (word == "pm" || word == "오후") meridiem_ = Meridiem::pm;
    if ((word == "am" && has_time_of_day_) || word == "오전") meridiem_ = Meridiem::am;
    if (meridiem_ != Meridiem::none && (word.size() == 2 || word.starts_with("오"))) return true;
    if (word == "시" || word == "분" || word == "초") return apply_korean_time_unit(word);
    if (const int month = month_from_name(word); month > 0 && month_ == 0) {
      month_ = month;
      return true;
    }
    if (has_time_of_day_) {
      if (const auto zone = utc_offset_hours(word)) {
        utc_offset_h_ = *zone;
        return true;
      }
    }
    return is_filler_word(word);
  }

  /// Turns the last date field into the hour, minute or second that `word` names: "23시 30분".
  bool apply_korean_time_unit(const std::string& word) {
    if (field_count_ == 0) return false;
    const int value = fields_[--field_count_].value;
    has_time_of_day_ = true;
    if (word == "시") hour_ = value;
    if (word == "분") minute_ = value;
    if (word == "초") second_ = value;
    return true;
  }

  static int four_digit_year(const DateField& year) {
    // As in spreadsheets, two-digit years fall in a fixed window, here 1970 to 2069.
    return year.digit_count > 2 ? year.value : year.value + (year.value < 70 ? 2000 : 1900);
  }

  std::optional<double> epoch_days_assuming(DateOrder order) const {
    if (month_ > 0) {
      if (field_count_ != 2) return std::nullopt;
      const bool is_year_first = fields_[0].digit_count == 4;
      const DateField& year = fields_[is_year_first ? 0 : 1];
      const DateField& day = fields_[is_year_first ? 1 : 0];
      return year.digit_count < 2 ? std::nullopt
                                  : days_since_epoch(four_digit_year(year), month_, day.value);
    }
    if (field_count_ != 3) return std::nullopt;
    const DateField& a = fields_[0];
    const DateField& b = fields_[1];
    const DateField& c = fields_[2];
    if (a.digit_count == 4) return days_since_epoch(a.value, b.value, c.value);
    if (order == DateOrder::year_first) {
      return a.digit_count == 2 && c.digit_count <= 2
                 ? days_since_epoch(four_digit_year(a), b.value, c.value)
                 : std::nullopt;
    }
    if (c.digit_count != 2 && c.digit_count != 4) return std::nullopt;
    // A date with dots, such as 1.3.2024, never has the month first.
    if (order == DateOrder::month_first) {
      return has_dot_separator_ ? std::nullopt
                                : days_since_epoch(four_digit_year(c), a.value, b.value);
    }
    return days_since_epoch(four_digit_year(c), b.value, a.value);
  }

  std::string_view text_;
  std::size_t pos_ = 0;
  std::array<DateField, 4> fields_{};  ///< the fourth briefly holds a Korean hour, minute or second
  std::size_t field_count_ = 0;
  int month_ = 0;
  int hour_ = 0;
  int minute_ = 0;
  double second_ = 0.0;
  double utc_offset_h_ = 0.0;
  bool has_time_of_day_ = false;
  Meridiem meridiem_ = Meridiem::none;
  bool has_dot_separator_ = false;
  std::optional<double> numeric_timestamp_s_;
};

}  // namespace

ParsedDate parse_date(std::string_view text) { return DateParser(text).parse(); }
std::optional<double> parse_time_of_day(std::string_view text) {
  return DateParser(text).parse_time_only();
}

std::string format_long_date(double unix_s) {
  const std::tm date = fmt::gmtime(static_cast<std::time_t>(std::floor(unix_s)));
  return fmt::format("{} {:%B %Y}", date.tm_mday, date);
}

}  // namespace nines
