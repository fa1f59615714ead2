#include "topologies/language/csv_times.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <unordered_map>
#include <vector>

#include "models/declarations/units.hpp"
#include "topologies/language/words.hpp"

namespace nines {
namespace {

constexpr double kMinute_s = 60.0;
constexpr double kHour_s = 3600.0;
constexpr double kDayOfTable_s = 86400.0;

bool is_figure_at(std::string_view text, std::size_t at) {
  return at < text.size() && text[at] >= '0' && text[at] <= '9';
}

/// Three figures and no fourth: a group of thousands behind its mark.
bool is_group_at(std::string_view text, std::size_t at) {
  return is_figure_at(text, at) && is_figure_at(text, at + 1) && is_figure_at(text, at + 2) &&
         !is_figure_at(text, at + 3);
}

/// Where the whole part ends; its figures are appended.
std::size_t take_whole(std::string_view text, std::size_t at, char decimal, std::string& figures) {
  const std::size_t begin = at;
  while (is_figure_at(text, at)) figures += text[at++];
  const std::size_t first = at - begin;
  if (first == 0 || first > 3 || text[begin] == '0') return at;
  const char mark = at < text.size() ? text[at] : '\0';
  const bool parts = mark == ' ' || mark == '\'' || mark == (decimal == '.' ? ',' : '.');
  while (parts && at < text.size() && text[at] == mark && is_group_at(text, at + 1)) {
    figures.append(text.substr(at + 1, 3));
    at += 4;
  }
  return at;
}

bool has_figure(std::string_view text) {
  return std::any_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

using Units = std::unordered_map<std::string_view, double>;

const Units& units_by_name() {
  static const Units units = [] {
    constexpr double kDays = kDayOfTable_s;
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
    Units all;
    for (const auto& [size, words] : names) {
      for (const std::string_view word : words) all.emplace(word, size);
    }
    return all;
  }();
  return units;
}

/// "betriebsstunden", "사용일수": German and Korean write a unit together with what it counts.
std::optional<double> unit_at_end(std::string_view word) {
  constexpr std::array kEnds{"sekunden", "minuten", "stunden", "wochen", "monate", "jahre",
                             "일수",     "개월수",  "개월",    "년수",   "연수"};
  for (const std::string_view end : kEnds) {
    if (word.size() > end.size() && word.ends_with(end)) return units_by_name().at(end);
  }
  return std::nullopt;
}

/// What tables count in their place, which no time follows from.
bool counts_otherwise(std::string_view word) {
  constexpr std::array kOthers{"km",           "kms",   "miles",      "mile",        "mi",
                               "cycles",       "cycle", "kcycles",    "revolutions", "revs",
                               "rev",          "ops",   "operations", "flights",     "landings",
                               "starts",       "steps", "ticks",      "zyklen",      "lastwechsel",
                               "schaltspiele", "주기",  "회"};
  return std::find(kOthers.begin(), kOthers.end(), word) != kOthers.end();
}

std::string_view in_brackets(std::string_view name) {
  const std::size_t open = name.find_last_of("([");
  if (open == std::string_view::npos) return {};
  const std::size_t close = name.find_first_of(")]", open);
  return name.substr(open + 1, close == std::string_view::npos ? close : close - open - 1);
}

/// "05:00:00", "23:30", "1:20:00.5", "3:04:00:00"; cuts it off.
std::optional<double> take_clock(std::string_view& text, double unit_s) {
  std::vector<double> parts;
  std::size_t at = 0;
  while (true) {
    const std::size_t begin = at;
    double part = 0.0;
    while (is_figure_at(text, at)) part = 10 * part + (text[at++] - '0');
    if (at == begin || (!parts.empty() && (at != begin + 2 || part >= 60))) return std::nullopt;
    parts.push_back(part);
    if (parts.size() == 4 || at >= text.size() || text[at] != ':') break;
    ++at;
  }
  if (parts.size() < 2) return std::nullopt;
  double seconds = 0.0;
  if (parts.size() == 2) {
    const bool minutes = unit_s == kMinute_s || unit_s == 1.0;
    seconds = (parts[0] * kMinute_s + parts[1]) * (minutes ? 1.0 : kMinute_s);
  } else {
    const double days = parts.size() == 4 ? parts[0] : 0.0;
    const double* const last = &parts.back();
    seconds = days * kDayOfTable_s + last[-2] * kHour_s + last[-1] * kMinute_s + last[0];
    if (at < text.size() && (text[at] == '.' || text[at] == ',')) {
      double part = 0.1;
      for (++at; is_figure_at(text, at); ++at, part /= 10) seconds += part * (text[at] - '0');
    }
  }
  text.remove_prefix(at);
  return seconds;
}

void skip(std::string_view& text, std::string_view what) {
  text.remove_prefix(std::min(text.find_first_not_of(what), text.size()));
}

/// "P3DT4H", "PT36H": ISO 8601.
std::optional<double> iso_duration(std::string_view text, DecimalMark mark) {
  if (text.size() < 3 || text.front() != 'P') return std::nullopt;
  text.remove_prefix(1);
  double sum_s = 0.0;
  bool of_day = false;
  while (!text.empty()) {
    if (text.front() == 'T') {
      of_day = true;
      text.remove_prefix(1);
    }
    const auto number = take_number(text, mark);
    if (!number || text.empty()) return std::nullopt;
    const std::string word(1, static_cast<char>(text.front() | 0x20));
    const auto unit =
        word == "m" ? std::optional(of_day ? kMinute_s : kYear_s / 12) : seconds_of_unit(word);
    if (!unit) return std::nullopt;
    sum_s += *number * *unit;
    text.remove_prefix(1);
  }
  return sum_s;
}

/// The letters that come next, up to a blank, a figure or a mark.
std::string_view take_word(std::string_view& text) {
  std::size_t at = 0;
  while (at < text.size() && !is_figure_at(text, at) &&
         std::string_view(" ,.;:+-()[]").find(text[at]) == std::string_view::npos) {
    ++at;
  }
  const std::string_view word = text.substr(0, at);
  text.remove_prefix(at);
  return word;
}

/// "3 days 4 h", "10 days 05:00:00", "1d": each number has its unit.
std::optional<double> with_units(std::string_view text, DecimalMark mark, double unit_s) {
  double sum_s = 0.0;
  bool some = false;
  while (true) {
    skip(text, " ,");
    if (text.empty()) return some ? std::optional(sum_s) : std::nullopt;
    if (const auto clock = take_clock(text, unit_s)) {
      sum_s += *clock;
      some = true;
      continue;
    }
    const auto number = take_number(text, mark);
    if (!number) {
      const std::string joint = folded(take_word(text));
      if (some && (joint == "and" || joint == "und")) continue;
      return std::nullopt;
    }
    skip(text, " ");
    const std::string word = folded(take_word(text));
    // "1h30m", "45m": a column of nothing else is asked for.
    const auto unit = word == "m" ? std::optional(kMinute_s) : seconds_of_unit(word);
    if (!unit) return std::nullopt;
    if (text.starts_with('.') && !text.starts_with("..")) text.remove_prefix(1);  // "4 hrs."
    sum_s += *number * *unit;
    some = true;
  }
}

}  // namespace

std::optional<double> take_number(std::string_view& text, DecimalMark mark) {
  const char decimal = static_cast<char>(mark);
  std::string figures;
  std::size_t at = 0;
  if (at < text.size() && (text[at] == '-' || text[at] == '+')) {
    if (text[at] == '-') figures += '-';
    ++at;
  }
  const std::size_t begin = at;
  at = take_whole(text, at, decimal, figures);
  if (at < text.size() && text[at] == decimal && is_figure_at(text, at + 1)) {
    figures += '.';
    for (++at; is_figure_at(text, at); ++at) figures += text[at];
  }
  if (at == begin) return std::nullopt;
  // "51.", as Fortran and NumPy write it.
  const bool ends_with_mark = at + 1 == text.size() && text[at] == decimal;
  if (ends_with_mark && figures.find('.') == std::string::npos) ++at;
  if (at < text.size() && (text[at] == 'e' || text[at] == 'E')) {
    const bool sign = at + 1 < text.size() && (text[at + 1] == '-' || text[at + 1] == '+');
    if (is_figure_at(text, at + (sign ? 2 : 1))) {
      figures += 'e';
      if (sign && text[at + 1] == '-') figures += '-';
      for (at += sign ? 2 : 1; is_figure_at(text, at); ++at) figures += text[at];
    }
  }
  double value = 0.0;
  const auto read = std::from_chars(figures.data(), figures.data() + figures.size(), value);
  if (read.ec != std::errc() || read.ptr != figures.data() + figures.size()) return std::nullopt;
  text.remove_prefix(at);
  return value;
}

std::optional<double> number_of_cell(std::string_view text, DecimalMark mark) {
  const std::optional<double> value = take_number(text, mark);
  return text.empty() ? value : std::nullopt;
}

void DecimalMarks::see(std::string_view cell) {
  if (cell.find_first_of(".,") == std::string_view::npos || !has_figure(cell)) return;
  const auto point = time_of_cell(cell, DecimalMark::point, 0.0);
  const auto comma = time_of_cell(cell, DecimalMark::comma, 0.0);
  if (point && !comma) ++point_alone_;
  if (comma && !point) ++comma_alone_;
  if (point && comma && point->amount != comma->amount && doubtful_.empty()) doubtful_ = cell;
}

std::optional<DecimalMark> DecimalMarks::mark() const {
  if (point_alone_ == comma_alone_) return std::nullopt;
  return point_alone_ > comma_alone_ ? DecimalMark::point : DecimalMark::comma;
}

std::optional<double> seconds_of_unit(std::string_view word) {
  const auto found = units_by_name().find(word);
  return found == units_by_name().end() ? std::nullopt : std::optional(found->second);
}

NamedUnit unit_in_name(std::string_view name) {
  const std::vector<std::string> inner = words_of(in_brackets(name));
  const std::vector<std::string> words = inner.empty() ? words_of(name) : inner;
  const auto find = [](const std::vector<std::string>& among) -> std::optional<double> {
    for (std::size_t i = among.size(); i-- > 0;) {
      // "hours at second failure", "operating time": such a word is a unit only at the end.
      const bool last = i + 1 == among.size();
      if (!last && (among[i].size() < 2 || among[i] == "second" || among[i] == "min")) continue;
      if (among.size() > 1 || among[i] != "시간") {
        if (const auto unit = seconds_of_unit(among[i])) return unit;
      }
      if (const auto unit = unit_at_end(among[i])) return unit;
    }
    return std::nullopt;
  };
  std::optional<double> unit = find(words);
  if (!unit && !inner.empty() && inner[0] == "시간") unit = kHour_s;
  if (!unit && !inner.empty()) unit = find(words_of(name.substr(0, name.find_last_of("(["))));
  if (unit) {
    const auto thousand = [](const std::string& word) {
      return word == "thousand" || word == "thousands" || word == "tausend" || word == "천";
    };
    const std::vector<std::string> all = words_of(name);
    const bool in_thousands = std::any_of(all.begin(), all.end(), thousand) ||
                              std::find(inner.begin(), inner.end(), "1000") != inner.end();
    return {*unit * (in_thousands ? 1000.0 : 1.0), {}};
  }
  if (!inner.empty() && inner.size() == 1 && inner[0].size() <= 12) return {{}, inner[0]};
  for (const std::string& word : words) {
    if (counts_otherwise(word)) return {{}, word};
  }
  return {};
}

std::optional<CellTime> time_of_cell(std::string_view text, DecimalMark mark, double unit_s) {
  std::string plain;
  if (std::any_of(text.begin(), text.end(),
                  [](char c) { return static_cast<signed char>(c) < 0; })) {
    plain = folded(text);  // figures of full width, the minus sign, ≥
    text = plain;
  }
  CellTime time;
  for (const std::string_view sign : {">=", ">", "≥"}) {
    if (!text.starts_with(sign)) continue;
    text.remove_prefix(sign.size());
    time.and_more = true;
    break;
  }
  if (text.ends_with('+')) {
    text.remove_suffix(1);
    time.and_more = true;
  }
  skip(text, " ");
  if (text.empty()) return std::nullopt;
  if (const auto number = number_of_cell(text, mark)) {
    time.amount = *number;
    return time;
  }
  auto seconds = with_units(text, mark, unit_s);
  if (!seconds) seconds = iso_duration(text, mark);
  if (!seconds) return std::nullopt;
  time.amount = *seconds;
  time.has_unit = true;
  return time;
}

bool is_nothing(std::string_view text) {
  if (text.empty()) return true;
  if (text.size() > 9) return false;
  constexpr std::array kWords{"na",  "n/a", "-",    "--",   "---",     "null",    "none",
                              "nan", "nat", "\\n",  "#n/a", "#nv",     "?",       "n.a",
                              "k.a", "nil", "<na>", "없음", "missing", "unknown", "unbekannt"};
  const char first = text.front();
  if (first >= '0' && first <= '9') return false;
  const std::string word = folded(text);
  return word.empty() || std::find(kWords.begin(), kWords.end(), word) != kWords.end();
}

bool names_a_sum(std::string_view text) {
  constexpr std::size_t kLongest = 40;
  if (text.empty() || text.size() > kLongest || (text.front() >= '0' && text.front() <= '9')) {
    return false;
  }
  // "Total", "Total (3 disks)", "Grand total", "Sub-total"; no host called "total-1".
  if (text.find_first_of("0123456789") != text.npos && text.find_first_of(" (:") == text.npos) {
    return false;
  }
  const std::vector<std::string> words = words_of(text);
  if (words.empty()) return false;
  constexpr std::array kSums{"total",      "totals", "subtotal",    "sum",  "sums",
                             "summe",      "gesamt", "gesamtsumme", "합계", "zwischensumme",
                             "insgesamt",  "총계",   "소계",        "총합", "계",
                             "grandtotal", "합",     "teilsumme",   "누계"};
  const auto is_sum = [&](const std::string& word) {
    return std::find(kSums.begin(), kSums.end(), word) != kSums.end();
  };
  return is_sum(words[0]) ||
         (words.size() > 1 &&
          (is_sum(words[0] + words[1]) ||
           ((words[0] == "grand" || words[0] == "overall") && is_sum(words[1]))));
}

}  // namespace nines
