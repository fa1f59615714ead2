#include "topologies/language/csv_times.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <unordered_map>
#include <vector>

#include "models/declarations/units.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

constexpr double kMinute_s = 60.0;
constexpr double kHour_s = 3600.0;
constexpr double kCsvDay_s = 86400.0;

bool is_digit_at(std::string_view text, std::size_t pos) {
  return pos < text.size() && text[pos] >= '0' && text[pos] <= '9';
}

/// Returns true if exactly three digits start at `pos`, as after a thousands separator.
bool has_exactly_three_digits_at(std::string_view text, std::size_t pos) {
  return is_digit_at(text, pos) && is_digit_at(text, pos + 1) && is_digit_at(text, pos + 2) &&
         !is_digit_at(text, pos + 3);
}

/// Appends the digits before the decimal mark to `digits`, and returns the offset after them.
std::size_t scan_integer_part(std::string_view text, std::size_t pos, char decimal,
                              std::string& digits) {
  const std::size_t begin = pos;
  while (is_digit_at(text, pos)) digits += text[pos++];
  const std::size_t leading_digits = pos - begin;
  if (leading_digits == 0 || leading_digits > 3 || text[begin] == '0') return pos;
  const char mark = pos < text.size() ? text[pos] : '\0';
  const bool is_separator = mark == ' ' || mark == '\'' || mark == (decimal == '.' ? ',' : '.');
  while (is_separator && pos < text.size() && text[pos] == mark &&
         has_exactly_three_digits_at(text, pos + 1)) {
    digits.append(text.substr(pos + 1, 3));
    pos += 4;
  }
  return pos;
}

bool contains_digit(std::string_view text) {
  return std::any_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

using SecondsByUnit = std::unordered_map<std::string_view, double>;

const SecondsByUnit& seconds_by_unit_name() {
  static const SecondsByUnit units = [] {
    constexpr double kDays = kCsvDay_s;
    const std::vector<std::pair<double, std::vector<std::string_view>>> names{
        {1e-9, {"ns", "nanosecond", "nanoseconds"}},
        {1e-6, {"us", "usec", "usecs", "microsecond", "microseconds", "mikrosekunden"}},
        {1e-3,
         {"ms", "msec", "msecs", "millis", "millisecond", "milliseconds", "millisekunden",
          "밀리초"}},
        {1.0, {"s", "sec", "secs", "second", "seconds", "sek", "sekunde", "sekunden", "초"}},
        {kMinute_s, {"min", "mins", "minute", "minutes", "mn", "minuten", "분"}},
        {kHour_s,
         {"h", "hr", "hrs", "hour", "hours", "poh", "std", "stdn", "stunde", "stunden", "시간"}},
        {1000 * kHour_s, {"kh", "khr", "khrs", "khours"}},
        {kDays,
         {"d", "day", "days", "dy", "dys", "tag", "tage", "tagen", "betriebstage", "lebenstage",
          "einsatztage", "nutzungstage", "kalendertage", "laufzeittage", "일", "일수", "날"}},
        {7 * kDays, {"w", "wk", "wks", "week", "weeks", "woche", "wochen", "주", "주일", "주간"}},
        {kYear_s / 12,
         {"mo", "mos", "mon", "mth", "mths", "mnth", "month", "months", "monat", "monate",
          "monaten", "개월", "달", "개월수"}},
        {kYear_s,
         {"y", "yr", "yrs", "year", "years", "j", "jahr", "jahre", "jahren", "년", "연수",
          "년수"}}};
    SecondsByUnit all;
    for (const auto& [size, words] : names) {
      for (const std::string_view word : words) all.emplace(word, size);
    }
    return all;
  }();
  return units;
}

/// Finds a unit at the end of a German or Korean compound, e.g. "betriebsstunden" or "사용일수".
std::optional<double> parse_unit_suffix(std::string_view word) {
  constexpr std::array kSuffixes{"sekunden", "minuten", "stunden", "wochen", "monate", "jahre",
                                 "일수",     "개월수",  "개월",    "년수",   "연수"};
  for (const std::string_view suffix : kSuffixes) {
    if (word.size() > suffix.size() && word.ends_with(suffix))
      return seconds_by_unit_name().at(suffix);
  }
  return std::nullopt;
}

std::string_view last_bracketed_text(std::string_view name) {
  const std::size_t open = name.find_last_of("([");
  if (open == std::string_view::npos) return {};
  const std::size_t close = name.find_first_of(")]", open);
  return name.substr(open + 1, close == std::string_view::npos ? close : close - open - 1);
}

/// Consumes "05:00:00", "23:30", "1:20:00.5" or "3:04:00:00" from `text`, and returns seconds.
std::optional<double> consume_clock_time(std::string_view& text, double unit_s) {
  std::vector<double> parts;
  std::size_t pos = 0;
  while (true) {
    const std::size_t begin = pos;
    double part = 0.0;
    while (is_digit_at(text, pos)) part = 10 * part + (text[pos++] - '0');
    if (pos == begin || (!parts.empty() && (pos != begin + 2 || part >= 60))) return std::nullopt;
    parts.push_back(part);
    if (parts.size() == 4 || pos >= text.size() || text[pos] != ':') break;
    ++pos;
  }
  if (parts.size() < 2) return std::nullopt;
  double seconds = 0.0;
  if (parts.size() == 2) {
    const bool is_min_sec = unit_s == kMinute_s || unit_s == 1.0;
    seconds = (parts[0] * kMinute_s + parts[1]) * (is_min_sec ? 1.0 : kMinute_s);
  } else {
    const double days = parts.size() == 4 ? parts[0] : 0.0;
    const double* const last = &parts.back();
    seconds = days * kCsvDay_s + last[-2] * kHour_s + last[-1] * kMinute_s + last[0];
    if (pos < text.size() && (text[pos] == '.' || text[pos] == ',')) {
      double digit_value = 0.1;
      for (++pos; is_digit_at(text, pos); ++pos, digit_value /= 10)
        seconds += digit_value * (text[pos] - '0');
    }
  }
  text.remove_prefix(pos);
  return seconds;
}

void skip_chars(std::string_view& text, std::string_view chars) {
  text.remove_prefix(std::min(text.find_first_not_of(chars), text.size()));
}

/// Parses an ISO 8601 duration such as "P3DT4H" or "PT36H", and returns seconds.
std::optional<double> parse_iso_duration(std::string_view text, DecimalMark mark) {
  if (text.size() < 3 || text.front() != 'P') return std::nullopt;
  text.remove_prefix(1);
  double sum_s = 0.0;
  bool in_time_part = false;
  while (!text.empty()) {
    if (text.front() == 'T') {
      in_time_part = true;
      text.remove_prefix(1);
    }
    const auto number = consume_number(text, mark);
    if (!number || text.empty()) return std::nullopt;
    const std::string word(1, static_cast<char>(text.front() | 0x20));
    const auto unit = word == "m" ? std::optional(in_time_part ? kMinute_s : kYear_s / 12)
                                  : seconds_per_unit(word);
    if (!unit) return std::nullopt;
    sum_s += *number * *unit;
    text.remove_prefix(1);
  }
  return sum_s;
}

/// Removes and returns the start of `text` up to the next space, digit or punctuation mark.
std::string_view consume_word(std::string_view& text) {
  std::size_t pos = 0;
  while (pos < text.size() && !is_digit_at(text, pos) &&
         std::string_view(" ,.;:+-()[]").find(text[pos]) == std::string_view::npos) {
    ++pos;
  }
  const std::string_view word = text.substr(0, pos);
  text.remove_prefix(pos);
  return word;
}

/// Sums terms that each have a unit, such as "3 days 4 h" or "10 days 05:00:00", in seconds.
std::optional<double> parse_duration_terms(std::string_view text, DecimalMark mark, double unit_s) {
  double sum_s = 0.0;
  bool has_term = false;
  while (true) {
    skip_chars(text, " ,");
    if (text.empty()) return has_term ? std::optional(sum_s) : std::nullopt;
    if (const auto clock = consume_clock_time(text, unit_s)) {
      sum_s += *clock;
      has_term = true;
      continue;
    }
    const auto number = consume_number(text, mark);
    if (!number) {
      const std::string conjunction = fold_text(consume_word(text));
      if (has_term && (conjunction == "and" || conjunction == "und")) continue;
      return std::nullopt;
    }
    skip_chars(text, " ");
    const std::string word = fold_text(consume_word(text));
    // Read "m" as minutes, as in "1h30m". On its own, as in "45m", it could also mean months.
    const auto unit = word == "m" ? std::optional(kMinute_s) : seconds_per_unit(word);
    if (!unit) return std::nullopt;
    // Skip the full stop of an abbreviated unit, as in "4 hrs.".
    if (text.starts_with('.') && !text.starts_with("..")) text.remove_prefix(1);
    sum_s += *number * *unit;
    has_term = true;
  }
}

}  // namespace

std::optional<double> consume_number(std::string_view& text, DecimalMark mark) {
  const char decimal = static_cast<char>(mark);
  std::string digits;
  std::size_t pos = 0;
  if (pos < text.size() && (text[pos] == '-' || text[pos] == '+')) {
    if (text[pos] == '-') digits += '-';
    ++pos;
  }
  const std::size_t begin = pos;
  pos = scan_integer_part(text, pos, decimal, digits);
  if (pos < text.size() && text[pos] == decimal && is_digit_at(text, pos + 1)) {
    digits += '.';
    for (++pos; is_digit_at(text, pos); ++pos) digits += text[pos];
  }
  if (pos == begin) return std::nullopt;
  // Accept a trailing decimal mark, as in the "51." of Fortran and NumPy.
  const bool ends_with_mark = pos + 1 == text.size() && text[pos] == decimal;
  if (ends_with_mark && !digits.contains('.')) ++pos;
  if (pos < text.size() && (text[pos] == 'e' || text[pos] == 'E')) {
    const bool has_sign = pos + 1 < text.size() && (text[pos + 1] == '-' || text[pos + 1] == '+');
    if (is_digit_at(text, pos + (has_sign ? 2 : 1))) {
      digits += 'e';
      if (has_sign && text[pos + 1] == '-') digits += '-';
      for (pos += has_sign ? 2 : 1; is_digit_at(text, pos); ++pos) digits += text[pos];
    }
  }
  double value = 0.0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), value);
  if (read.ec != std::errc() || read.ptr != digits.data() + digits.size()) return std::nullopt;
  text.remove_prefix(pos);
  return value;
}

std::optional<double> parse_cell_number(std::string_view text, DecimalMark mark) {
  const std::optional<double> value = consume_number(text, mark);
  return text.empty() ? value : std::nullopt;
}

void DecimalMarkDetector::add_cell(std::string_view cell) {
  if (cell.find_first_of(".,") == std::string_view::npos || !contains_digit(cell)) return;
  const auto point = parse_cell_duration(cell, DecimalMark::point, 0.0);
  const auto comma = parse_cell_duration(cell, DecimalMark::comma, 0.0);
  if (point && !comma) ++cells_needing_decimal_point_;
  if (comma && !point) ++cells_needing_decimal_comma_;
  if (point && comma && point->seconds_or_bare_number != comma->seconds_or_bare_number &&
      ambiguous_cell_.empty())
    ambiguous_cell_ = cell;
}

std::optional<DecimalMark> DecimalMarkDetector::detected_mark() const {
  if (cells_needing_decimal_point_ == cells_needing_decimal_comma_) return std::nullopt;
  return cells_needing_decimal_point_ > cells_needing_decimal_comma_ ? DecimalMark::point
                                                                     : DecimalMark::comma;
}

std::optional<double> seconds_per_unit(std::string_view word) {
  const auto found = seconds_by_unit_name().find(word);
  return found == seconds_by_unit_name().end() ? std::nullopt : std::optional(found->second);
}

std::optional<double> parse_header_unit_s(std::string_view name) {
  const std::vector<std::string> bracketed = split_folded_words(last_bracketed_text(name));
  const std::vector<std::string> words = bracketed.empty() ? split_folded_words(name) : bracketed;
  const auto find_unit = [](const std::vector<std::string>& candidates) -> std::optional<double> {
    for (std::size_t i = candidates.size(); i-- > 0;) {
      // "second", "min" and single letters are units only at the end (cf. "at second failure").
      const bool is_last = i + 1 == candidates.size();
      if (!is_last &&
          (candidates[i].size() < 2 || candidates[i] == "second" || candidates[i] == "min"))
        continue;
      if (candidates.size() > 1 || candidates[i] != "시간") {
        if (const auto unit = seconds_per_unit(candidates[i])) return unit;
      }
      if (const auto unit = parse_unit_suffix(candidates[i])) return unit;
    }
    return std::nullopt;
  };
  std::optional<double> unit = find_unit(words);
  if (!unit && !bracketed.empty() && bracketed[0] == "시간") unit = kHour_s;
  if (!unit && !bracketed.empty())
    unit = find_unit(split_folded_words(name.substr(0, name.find_last_of("(["))));
  if (!unit) return std::nullopt;
  const auto is_thousand = [](const std::string& word) {
    return word == "thousand" || word == "thousands" || word == "tausend" || word == "천";
  };
  const bool in_thousands = std::ranges::any_of(split_folded_words(name), is_thousand) ||
                            std::ranges::contains(bracketed, "1000");
  return *unit * (in_thousands ? 1000.0 : 1.0);
}

std::optional<CellDuration> parse_cell_duration(std::string_view text, DecimalMark mark,
                                                double unit_s) {
  std::string normalised;
  if (std::any_of(text.begin(), text.end(),
                  [](char c) { return static_cast<signed char>(c) < 0; })) {
    normalised = fold_text(text);  // normalises full-width digits and the Unicode minus
    text = normalised;
  }
  CellDuration time;
  for (const std::string_view sign : {">=", ">", "≥"}) {
    if (!text.starts_with(sign)) continue;
    text.remove_prefix(sign.size());
    time.is_censored = true;
    break;
  }
  if (text.ends_with('+')) {
    text.remove_suffix(1);
    time.is_censored = true;
  }
  skip_chars(text, " ");
  if (text.empty()) return std::nullopt;
  if (const auto number = parse_cell_number(text, mark)) {
    time.seconds_or_bare_number = *number;
    return time;
  }
  auto seconds = parse_duration_terms(text, mark, unit_s);
  if (!seconds) seconds = parse_iso_duration(text, mark);
  if (!seconds) return std::nullopt;
  time.seconds_or_bare_number = *seconds;
  time.has_unit = true;
  return time;
}

bool is_missing_value(std::string_view text) {
  if (text.empty()) return true;
  if (text.size() > 9) return false;
  constexpr std::array kWords{"na",  "n/a", "-",    "--",   "---",     "null",    "none",
                              "nan", "nat", "\\n",  "#n/a", "#nv",     "?",       "n.a",
                              "k.a", "nil", "<na>", "없음", "missing", "unknown", "unbekannt"};
  const char first = text.front();
  if (first >= '0' && first <= '9') return false;
  const std::string word = fold_text(text);
  return word.empty() || std::find(kWords.begin(), kWords.end(), word) != kWords.end();
}

bool is_totals_row_label(std::string_view text) {
  constexpr std::size_t kMaxLength = 40;
  if (text.empty() || text.size() > kMaxLength || (text.front() >= '0' && text.front() <= '9')) {
    return false;
  }
  // Accept "Total (3 disks)", but not a host name such as "total-1".
  if (text.find_first_of("0123456789") != text.npos && text.find_first_of(" (:") == text.npos) {
    return false;
  }
  const std::vector<std::string> words = split_folded_words(text);
  if (words.empty()) return false;
  constexpr std::array kTotalWords{
      "total",         "totals", "subtotal",    "sum",  "sums",
      "summe",         "gesamt", "gesamtsumme", "합계", "zwischensumme",
      "insgesamt",     "총계",   "소계",        "총합", "계",
      "grandtotal",    "합",     "teilsumme",   "누계", "총합계",
      "gesamtergebnis"};
  const auto is_total = [&](const std::string& word) {
    return std::find(kTotalWords.begin(), kTotalWords.end(), word) != kTotalWords.end();
  };
  return is_total(words[0]) ||
         (words.size() > 1 &&
          (is_total(words[0] + words[1]) ||
           ((words[0] == "grand" || words[0] == "overall") && is_total(words[1]))));
}

}  // namespace nines
