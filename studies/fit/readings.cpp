#include "studies/fit/readings.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/text.hpp"
#include "topologies/language/words.hpp"

namespace nines {
namespace {

constexpr double kDayOfUnit_s = 86400.0;
constexpr double kLongestLife_s = 20 * 365 * kDayOfUnit_s;
constexpr std::array<const char*, kDateOrders> kOrderNames{"ymd", "dmy", "mdy"};

std::string without_marks(double number) { return fmt::format("{:.10g}", number); }

}  // namespace

DecimalMark CellReadings::decimal_mark(const std::vector<const CellsBelow*>& columns) {
  if (!asked_.decimal.empty()) {
    return asked_.decimal == "," ? DecimalMark::comma : DecimalMark::point;
  }
  DecimalMarks marks;
  for (const CellsBelow* column : columns) {
    for (const TableCell& cell : column->cells) marks.see(cell.text);
  }
  if (const auto mark = marks.mark()) return *mark;
  const std::string_view doubtful = marks.doubtful();
  // Where a comma parts the cells, a number with a decimal comma is in quotes.
  if (doubtful.empty() || (separator_ == ',' && doubtful.find(',') == std::string_view::npos)) {
    return DecimalMark::point;
  }
  for (const CellsBelow* column : columns) {
    for (const TableCell& cell : column->cells) {
      if (cell.text != doubtful) continue;
      const auto as = [&](DecimalMark mark) {
        return without_marks(time_of_cell(doubtful, mark, 0.0).value_or(CellTime{}).amount);
      };
      const std::string comma = as(DecimalMark::comma);
      const std::string point = as(DecimalMark::point);
      messages_.error(cell.place, fmt::format("'{}' is {} or {}", doubtful, comma, point),
                      fmt::format("add --decimal , for {}, or --decimal . for {}", comma, point));
      return DecimalMark::point;
    }
  }
  return DecimalMark::point;
}

/// "45m" is minutes beside "2h" or "1h30m"; alone it may be months.
void CellReadings::ask_for_m(const CellsBelow& column) {
  const TableCell* first = nullptr;
  for (const TableCell& cell : column.cells) {
    if (cell.text.empty()) continue;
    const std::size_t letter = cell.text.find_first_not_of("0123456789., ");
    if (letter == std::string_view::npos) continue;
    if (cell.text.substr(letter) != "m") return;
    if (first == nullptr) first = &cell;
  }
  if (first == nullptr) return;
  const std::string_view number = first->text.substr(0, first->text.size() - 1);
  messages_.error(first->place, fmt::format("'{}' is minutes or months", first->text),
                  fmt::format("write {0}min or {0}month", number));
}

/// What the command line says of a column: "h", "age=d,repair=h".
std::optional<double> CellReadings::asked_unit(const std::string& column) {
  std::optional<double> unit;
  std::string_view rest = asked_.unit;
  while (!rest.empty()) {
    const std::string_view one = rest.substr(0, rest.find(','));
    rest.remove_prefix(std::min(one.size() + 1, rest.size()));
    const std::size_t equals = one.rfind('=');
    const bool of_all = equals == std::string_view::npos;
    const std::string_view word = of_all ? one : one.substr(equals + 1);
    const auto size = seconds_of_unit(folded(word));
    if (!size) {
      messages_.error(Place{0, 0}, fmt::format("--unit: '{}' is no unit of time", word),
                      "write --unit h or --unit d");
    } else if (of_all || folded(one.substr(0, equals)) == folded(column)) {
      unit = size;
    }
  }
  return unit;
}

double CellReadings::unit_of(const CellsBelow& column, Unit of, DecimalMark mark,
                             std::string_view below) {
  double longest = -1.0;  // of those that have no unit themselves
  for (const TableCell& cell : column.cells) {
    const auto time = time_of_cell(cell.text, mark, 0.0);
    if (time && !time->has_unit) longest = std::max(longest, time->amount);
  }
  ask_for_m(column);
  const NamedUnit named = unit_in_name(below.empty() ? std::string_view(column.name) : below);
  if (named.size_s) return *named.size_s;
  if (longest < 0) return kDayOfUnit_s;
  const auto asked = asked_unit(column.name);
  if (asked) return *asked;

  const bool alone = !asked_before_ && asked_.unit.empty();
  asked_before_ = true;
  const auto option = [&](const char* unit) {
    const std::string given = asked_.unit.empty() ? "" : asked_.unit + ",";
    return "--unit " + shell_word(alone ? unit : given + column.name + "=" + unit);
  };
  const std::string what = column.name.empty()
                               ? std::string("the times have no unit")
                               : fmt::format("'{}' names no unit of time", column.name);
  if (of == Unit::of_repair) {
    messages_.error(column.heading, what,
                    fmt::format("add {} for hours, or {} for minutes", option("h"), option("min")));
    return kDayOfUnit_s;
  }
  // A list of times alone is one of days, if that can be.
  if (column.name.empty() && longest * kDayOfUnit_s < kLongestLife_s) {
    messages_.warn(column.heading, what + " and are read as days",
                   fmt::format("add {} if they are hours", option("h")));
  } else {
    messages_.error(column.heading, what,
                    fmt::format("add {} for hours, or {} for days", option("h"), option("d")));
  }
  return kDayOfUnit_s;
}

double CellReadings::unit_of_entry(const CellsBelow& column, DecimalMark mark,
                                   std::string_view below, std::optional<double> unit_of_life_s) {
  const bool has_own = unit_in_name(below.empty() ? std::string_view(column.name) : below).size_s ||
                       folded(asked_.unit).find(folded(column.name) + "=") != std::string::npos;
  return unit_of_life_s && !has_own ? *unit_of_life_s : unit_of(column, Unit::of_life, mark, below);
}

DateOrder CellReadings::date_order(const std::vector<const CellsBelow*>& columns) {
  for (std::size_t i = 0; i < kDateOrders; ++i) {
    if (asked_.dates == kOrderNames[i]) return static_cast<DateOrder>(i);
  }
  std::array<std::size_t, kDateOrders> fits{};
  std::array<std::size_t, kDateOrders> backwards{};
  std::vector<const TableCell*> different;  // by which two orders are told apart
  for (std::size_t r = 0; r < columns[0]->cells.size(); ++r) {
    std::array<std::optional<double>, kDateOrders> last;
    for (const CellsBelow* column : columns) {
      const TableCell& cell = column->cells[r];
      const Instants instants = instants_of(cell.text);
      if (!instants.any()) continue;
      bool differs = false;
      for (std::size_t i = 0; i < kDateOrders; ++i) {
        const auto& instant = instants.by_order[i];
        fits[i] += instant ? 1 : 0;
        backwards[i] += instant && last[i] && *instant < *last[i] ? 1 : 0;
        if (instant) last[i] = instant;
        differs = differs || instant != instants.by_order[0] || instant != instants.by_order[1];
      }
      if (differs && different.size() < 1000) different.push_back(&cell);
    }
  }
  std::vector<std::size_t> orders;
  const std::size_t most = *std::max_element(fits.begin(), fits.end());
  std::size_t least = backwards[0] + backwards[1] + backwards[2];
  for (std::size_t i = 0; i < kDateOrders; ++i) {
    if (fits[i] == most) least = std::min(least, backwards[i]);
  }
  for (std::size_t i = 0; i < kDateOrders; ++i) {
    if (fits[i] == most && backwards[i] == least) orders.push_back(i);
  }
  for (const TableCell* cell : different) {
    const Instants instants = instants_of(cell->text);
    const auto& a = instants.by_order[orders.front()];
    const auto& b = instants.by_order[orders.back()];
    if (!a || !b || *a == *b) continue;
    messages_.error(
        cell->place,
        fmt::format("'{}' is {} or {}", cell->text, spelled_date(*a), spelled_date(*b)),
        fmt::format("add --dates {} for {}, or --dates {} for {}", kOrderNames[orders.front()],
                    spelled_date(*a), kOrderNames[orders.back()], spelled_date(*b)));
    break;
  }
  return static_cast<DateOrder>(orders.front());
}

CellReadings::Ended CellReadings::asked_words(const CellsBelow& column) {
  std::set<std::string> words;
  std::string_view rest = asked_.failed;
  while (!rest.empty()) {
    const std::string_view one = rest.substr(0, rest.find(','));
    rest.remove_prefix(std::min(one.size() + 1, rest.size()));
    words.insert(status_word(one));
  }
  Ended ended;
  bool some = false;
  for (const TableCell& cell : column.cells) {
    if (ended.count(cell.text) > 0) continue;
    const bool failed = words.count(status_word(cell.text)) > 0;
    ended.emplace(cell.text, failed);
    some = some || failed;
  }
  if (!some) {
    std::vector<std::string> known;
    for (const auto& [text, failed] : ended) known.emplace_back(text);
    std::sort(known.begin(), known.end());
    messages_.error(column.heading,
                    fmt::format("no cell of '{}' is '{}'", column.name, asked_.failed),
                    suggest(asked_.failed, known));
  }
  return ended;
}

CellReadings::Ended CellReadings::words_for_failed(const CellsBelow& column) {
  if (!asked_.failed.empty()) return asked_words(column);
  Texts texts;
  std::set<std::string> words;
  for (const TableCell& cell : column.cells) {
    if (texts.emplace(cell.text, cell).second) words.insert(status_word(cell.text));
  }
  const bool turned = asks_whether_it_runs(words_of(column.name));
  const auto said_here = [&](const TableCell& cell) {
    const std::string word = folded(cell.text);
    if (word == "f" && words.count("t") > 0) return Said::no;  // R: T and F
    if (word == "x" && words.count("o") > 0) return Said::no;  // Korean: O and X
    return said_by(cell.text);
  };
  Ended ended;
  std::vector<TableCell> failed;
  std::vector<TableCell> unknown;
  std::vector<TableCell> empty;
  bool runs = false;
  for (const auto& [text, cell] : texts) {
    const Said said = said_here(cell);
    if (said == Said::nothing) {
      empty.push_back(cell);
      continue;
    }
    if (said == Said::unknown) unknown.push_back(cell);
    const bool has_ended =
        said == Said::failed || (said == Said::yes && !turned) || (said == Said::no && turned);
    ended.emplace(text, has_ended);
    if (has_ended) failed.push_back(cell);
    runs = runs || (!has_ended && said != Said::unknown);
  }
  // An empty cell is the other answer where only one is written.
  for (const TableCell& cell : empty) {
    ended.emplace(cell.text, failed.empty());
    if (runs && !failed.empty()) unknown.push_back(cell);
  }
  // 1 and 2: R takes 2 for a death, others 1 (Surv in the manual of R's package survival).
  if (words.count("2") > 0 && words.count("0") == 0) {
    unknown = std::move(failed);
    failed.clear();
    for (const auto& [text, cell] : texts) {
      if (text.starts_with('2')) unknown.push_back(cell);
    }
  }
  if (!unknown.empty()) {
    ask_for_words(column, failed, unknown);
  } else if (leaves_open_who_runs(words_of(column.name)) && !failed.empty() && runs) {
    ask_who_runs(column, texts);
  }
  return ended;
}

void CellReadings::ask_who_runs(const CellsBelow& column, const Texts& texts) {
  std::set<std::string> words;
  for (const auto& [text, cell] : texts) {
    if (!is_nothing(text)) words.emplace(text);
  }
  messages_.error(
      column.heading,
      fmt::format("does '{}' mark those that failed, or those that still ran?", column.name),
      fmt::format("add --failed {} or --failed {} by what a failure has there",
                  shell_word(*words.rbegin()), shell_word(*words.begin())));
}

/// Names the ways in which words that are not known may be meant.
void CellReadings::ask_for_words(const CellsBelow& column, const std::vector<TableCell>& failed,
                                 const std::vector<TableCell>& unknown) {
  const TableCell& first = *std::min_element(
      unknown.begin(), unknown.end(),
      [](const TableCell& a, const TableCell& b) { return a.place.begin < b.place.begin; });
  using Words = std::set<std::string>;
  const auto words_in = [](const std::vector<TableCell>& cells) {
    Words words;
    for (const TableCell& cell : cells) words.emplace(cell.text);
    return words;
  };
  const Words known = words_in(failed);
  const Words others = words_in(unknown);
  Words all = known;
  all.insert(others.begin(), others.end());
  std::string hint;
  const auto offer = [&](const Words& words, const char* meaning) {
    if (words.empty()) return;
    hint += fmt::format("{} --failed {} {}", hint.empty() ? "add" : ", or",
                        shell_word(fmt::format("{}", fmt::join(words, ","))), meaning);
  };
  const std::string word(first.text);
  if (word.empty()) {
    offer(known, "if it still ran; else write there what it was");
  } else if (others.size() == 1) {
    offer(all, "if it is a failure");
    offer(known, "if it is none");
    if (!known.empty()) offer(others, "if nothing else is");
  } else {
    Words rest = others;
    rest.erase(word);
    offer(all, "if all of these are failures");
    offer(known, "if only that is");
    if (known.empty()) offer({word}, "if only that is");
    if (known.empty()) offer(rest, "if that is");
  }
  messages_.error(
      first.place,
      fmt::format("'{}' says neither failed nor running in '{}'", first.text, column.name), hint);
}

bool is_open_end(std::string_view text) {
  if (is_nothing(text) || text.starts_with("9999") || text.starts_with("2999") ||
      text.starts_with("0000") || text.starts_with("31.12.9999") ||
      text.starts_with("31/12/9999") || text.starts_with("12/31/9999")) {
    return true;
  }
  if (text.front() >= '0' && text.front() <= '9') return false;
  constexpr std::array kOpen{"today", "now",     "present", "current", "heute", "jetzt", "offen",
                             "open",  "ongoing", "noch",    "현재",    "지금",  "미정"};
  const std::string word = folded(text);
  return said_by(text) == Said::runs || std::find(kOpen.begin(), kOpen.end(), word) != kOpen.end();
}

}  // namespace nines
