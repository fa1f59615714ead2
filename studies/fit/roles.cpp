#include "studies/fit/roles.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <string_view>

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "studies/fit/vocabulary.hpp"
#include "topologies/language/words.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostWordsOfStatus = 20;
constexpr std::size_t kMostNumbersOfStatus = 3;

/// "time", "duration_min": words that say no more than that it is a time, and in which unit.
bool is_time_alone(const std::vector<std::string>& words) {
  return std::all_of(words.begin(), words.end(), [](const std::string& word) {
    return seconds_of_unit(word) || rank_as(Role::life, {word}) > 0;
  });
}

/// The same times in other units, or in the same.
bool are_proportional(const TableColumn& a, const TableColumn& b) {
  double ratio = 0.0;
  for (std::size_t i = 0; i < std::min(a.sample.size(), b.sample.size()); ++i) {
    if (a.sample[i] == 0 || b.sample[i] == 0) continue;
    const double here = a.sample[i] / b.sample[i];
    if (ratio == 0) ratio = here;
    if (std::fabs(here / ratio - 1) > 0.02) return false;
  }
  return ratio > 0;
}

/// What a heading is about: "start" of "start date", "start time", "Startdatum" and "Startzeit".
std::vector<std::string> subject_of(const std::vector<std::string>& words) {
  constexpr std::array kEnds{"date", "time", "day",  "datum", "uhrzeit",
                             "zeit", "일자", "날짜", "시각",  "시간"};
  std::vector<std::string> subject;
  for (std::string word : words) {
    for (const std::string_view end : kEnds) {
      if (!word.ends_with(end)) continue;
      word.resize(word.size() - end.size());
      break;
    }
    if (!word.empty()) subject.push_back(word);
  }
  return subject;
}

bool has_clocks(const TableColumn& c) { return 2 * c.clocks > c.filled; }

/// "start time", "failed at": a moment, and no length.
bool names_a_moment(const std::vector<std::string>& words) {
  return rank_as(Role::begun, words) > 0 || rank_as(Role::failed, words) > 0 ||
         rank_as(Role::removed, words) > 0 || rank_as(Role::restored, words) > 0;
}

/// Returns the median time between two columns of dates, by the order of day and month that makes
/// each period shortest.
std::optional<double> median_period_s(const TableColumn& begin, const TableColumn& end) {
  std::vector<double> periods_s;
  for (std::size_t row = 0; row < begin.sample_dates.size(); ++row) {
    std::optional<double> shortest_s;
    for (std::size_t order = 0; order < kDateOrders; ++order) {
      const auto& from = begin.sample_dates[row].by_order[order];
      const auto& to = end.sample_dates[row].by_order[order];
      if (from && to && *to >= *from)
        shortest_s = std::min(*to - *from, shortest_s.value_or(*to - *from));
    }
    if (shortest_s) periods_s.push_back(*shortest_s);
  }
  if (periods_s.empty()) return std::nullopt;
  std::ranges::sort(periods_s);
  return periods_s[periods_s.size() / 2];
}

/// "--time age_days"; a name without a unit needs that, too.
std::string time_option(const TableColumn& c) {
  return fmt::format("--time {}{}", shell_word(c.name),
                     unit_in_name(c.name).size_s ? "" : " --unit d");
}

class RoleFinder {
 public:
  RoleFinder(const std::vector<TableColumn>& columns, const TableColumns& asked,
             Diagnostics& diagnostics)
      : columns_(columns), asked_(asked), diagnostics_(diagnostics) {}

  ColumnRoles find() {
    roles_.life = called(asked_.time);
    roles_.repair = called(asked_.repair);
    roles_.by = called(asked_.by);
    find_entry();
    if (!diagnostics_.empty()) return roles_;
    find_dates(has_outages());
    find_clocks();
    find_repair();
    if (!roles_.life) {
      find_life(has_outages());
      if (refuse_bounds()) return roles_;
    }
    check_entry();
    if (roles_.has_lives()) {
      const auto counts = plainest(Role::count, [](const TableColumn& c) { return c.has_times(); });
      if (!counts.empty()) roles_.count = counts[0];
    }
    if (roles_.has_lives()) find_status();
    find_incident_state();
    if (!roles_.life && !roles_.repair && !roles_.begun && !(roles_.failed && roles_.restored)) {
      tell_missing();
    }
    return roles_;
  }

 private:
  using Index = std::optional<std::size_t>;

  /// Some other column than that of the repairs says so.
  bool has_outages() const {
    if (!asked_.periods.empty()) return asked_.periods == "outages";
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      if (i != roles_.repair && is_about_outages(columns_[i].words)) return true;
    }
    return false;
  }

  Index called(const std::string& name) {
    if (name.empty()) return std::nullopt;
    std::vector<std::string> names;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      if (folded(columns_[i].name) == folded(name)) return i;
      names.push_back(columns_[i].name);
    }
    diagnostics_.add(columns_[0].heading.place, fmt::format("no column is called '{}'", name),
                     suggest(name, names));
    return std::nullopt;
  }

  bool is_clock_of_date(std::size_t i) const {
    return std::any_of(roles_.clock_of.begin(), roles_.clock_of.end(),
                       [&](const auto& pair) { return pair.second == i; });
  }

  bool is_taken(std::size_t i) const {
    return i == roles_.life || i == roles_.repair || i == roles_.by || i == roles_.count ||
           i == roles_.entry || is_clock_of_date(i);
  }

  /// The columns that name a role most plainly, and whose cells fit it.
  template <class Fits>
  std::vector<std::size_t> plainest(Role role, Fits fits, int up_to = 99) const {
    std::vector<std::size_t> found;
    int best = up_to;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const int rank = rank_as(role, columns_[i].words);
      if (rank == 0 || rank > best || is_taken(i) || !fits(columns_[i])) continue;
      if (rank < best) found.clear();
      best = rank;
      found.push_back(i);
    }
    return found;
  }

  // Dates ----------------------------------------------------------------------------------------

  void find_dates(bool outages) {
    const auto dates = [](const TableColumn& c) { return c.has_dates(); };
    const auto first = [&](Role role, int up_to = 99) -> Index {
      const auto found = plainest(role, dates, up_to);
      return found.empty() ? std::nullopt : Index(found[0]);
    };
    const auto plainly = [&](Role role) { return first(role, kVague - 1); };
    roles_.begun = plainly(Role::begun);
    roles_.failed = plainly(Role::failed);
    roles_.removed = plainly(Role::removed);
    roles_.restored = plainly(Role::restored);
    if (roles_.restored && roles_.restored == roles_.failed) roles_.failed.reset();
    if (asked_.periods == "outages") {
      if (!roles_.failed) roles_.failed = roles_.begun;
      roles_.begun.reset();
    } else if (asked_.periods.empty() && !outages && !names_lifetimes() && !roles_.repair &&
               !roles_.begun && !roles_.removed && !roles_.restored) {
      // "failed" and "end" bound an outage; "from" and "to" may bound anything.
      outages = roles_.failed ? !first(Role::begun) || first(Role::begun) == roles_.failed
                              : look_like_outages(first(Role::begun), first(Role::removed));
    }
    if (!roles_.begun && (outages || roles_.restored) && asked_.periods != "lifetimes") {
      // From when it was down until it worked again.
      if (!roles_.failed) roles_.failed = first(Role::begun);
      if (!roles_.failed && roles_.restored) roles_.failed = date_called_time();
      if (!roles_.restored) roles_.restored = first(Role::removed);
      if (roles_.failed == roles_.restored) roles_.restored.reset();
      roles_.outages = roles_.failed && roles_.restored;
      if (roles_.outages) return;
    }
    if (!roles_.begun) roles_.begun = first(Role::begun);
    if (!roles_.failed && !roles_.removed) roles_.removed = first(Role::removed);
    if (roles_.removed == roles_.begun) roles_.removed.reset();
    if (roles_.begun && !roles_.failed && !roles_.removed) roles_.begun.reset();
  }

  bool names_lifetimes() const {
    return roles_.life || !plainest(Role::life, may_be_times, kVague - 1).empty();
  }

  /// Returns the column "Time" that stands beside "Recovery time" in the problems of Zabbix.
  Index date_called_time() const {
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      if (columns_[i].has_dates() && subject_of(columns_[i].words).empty()) return i;
    }
    return std::nullopt;
  }

  /// Decides by their length whether periods without a telling name are outages, and warns where
  /// the other reading is possible.
  bool look_like_outages(Index begin, Index end) {
    constexpr double kLongestOutage_s = 2 * 86400.0;
    constexpr double kSureLifetime_s = 30 * 86400.0;
    if (!begin || !end || begin == end) return false;
    const auto says_who_runs = [](const TableColumn& c) {
      return c.different > 1 && c.said + c.answers == c.filled &&
             rank_as(Role::status, c.words) > 0 && !says_incident_is_over({}, c.words.back());
    };
    const auto median_s = median_period_s(columns_[*begin], columns_[*end]);
    if (!median_s || *median_s >= kSureLifetime_s) return false;
    const bool are_outages = *median_s < kLongestOutage_s && !roles_.entry &&
                             std::ranges::none_of(columns_, says_who_runs);
    diagnostics_.warn(columns_[*begin].heading.place,
                      fmt::format("the periods from '{}' to '{}' are read as {}",
                                  columns_[*begin].name, columns_[*end].name,
                                  are_outages ? "outages, because they are short" : "lifetimes"),
                      are_outages ? "add --periods lifetimes if they are times to failure"
                                  : "add --periods outages if they are times to repair");
    return are_outages;
  }

  /// "start date, start time, end date, end time": each date has the time that is about the same,
  /// or else the one that stands behind it. Also dates that are not used: their times are no
  /// lengths.
  void find_clocks() {
    const auto may_be_clock = [&](std::size_t i) {
      return i < columns_.size() && has_clocks(columns_[i]) && !is_taken(i);
    };
    std::vector<std::size_t> dates;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const TableColumn& c = columns_[i];
      if (c.has_dates() && 2 * c.dates_with_time <= c.filled) dates.push_back(i);
    }
    for (const std::size_t date : dates) {
      for (std::size_t i = 0; i < columns_.size(); ++i) {
        const bool alike = subject_of(columns_[i].words) == subject_of(columns_[date].words);
        if (alike && may_be_clock(i)) roles_.clock_of.emplace(date, i);
      }
    }
    for (const std::size_t date : dates) {
      const std::size_t next = date + 1;
      if (!may_be_clock(next)) continue;
      const std::vector<std::string>& words = columns_[next].words;
      const bool length = names_a_length(words) || rank_as(Role::repair, words) > 0;
      // "date, start time, end time": the one date is that of both.
      const bool shared = names_a_moment(words) && !names_a_moment(columns_[date].words);
      if (!length && !shared) roles_.clock_of.emplace(date, next);
    }
  }

  // Delayed entry --------------------------------------------------------------------------------

  /// "none" says that there is no such column, unless one has that name.
  bool says_none(const std::string& option) const {
    return folded(option) == "none" &&
           std::ranges::none_of(columns_, [](const auto& c) { return folded(c.name) == "none"; });
  }

  void find_entry() {
    if (says_none(asked_.entry)) return;
    const auto found = plainest(Role::entry, [](const TableColumn& c) {
      return (may_be_times(c) && !c.numbers_rows) || c.has_dates();
    });
    roles_.entry = !asked_.entry.empty() ? called(asked_.entry)
                   : found.empty()       ? Index()
                                         : found[0];
    if (!roles_.entry) return;
    const TableColumn& entry = columns_[*roles_.entry];
    const bool has_begin = !plainest(Role::begun, std::mem_fn(&TableColumn::has_dates)).empty();
    // 45000 is a date to a spreadsheet, but without a date of installation it can only be an age.
    roles_.entry_is_date = entry.has_dates() && (has_begin || entry.times < entry.dates);
    // Without another date that begins a period, a date of entry is itself the begin.
    if (roles_.entry_is_date && !has_begin && asked_.entry.empty()) roles_.entry.reset();
  }

  /// Drops a column of entry that cannot be used, and warns of columns that may be one.
  void check_entry() {
    if (roles_.entry) {
      const TableColumn& c = columns_[*roles_.entry];
      if (roles_.has_lives() && (!roles_.entry_is_date || roles_.begun)) return;
      roles_.entry.reset();
      if (asked_.entry.empty()) return;
      diagnostics_.add(
          c.heading.place, fmt::format("'{}' cannot be used as the begin of observation", c.name),
          "the table needs lifetimes and, for a date of entry, a date of installation");
      return;
    }
    if (!roles_.life || says_none(asked_.entry)) return;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const TableColumn& c = columns_[i];
      const bool is_number = may_be_times(c) && !c.numbers_rows && !has_clocks(c);
      const bool may_be_entry = rank_as(Role::entry, c.words) > 0
                                    ? !c.numbers_rows
                                    : is_number && rank_as(Role::begun, c.words) >= kVague;
      if (is_taken(i) || !may_be_entry) continue;
      diagnostics_.warn(c.heading.place,
                        fmt::format("'{}' may say when observation began, and is not used", c.name),
                        is_number
                            ? fmt::format("add --entry {} if it is the age then, or --entry none",
                                          shell_word(c.name))
                            : "write a column entry with the age then, or add --entry none");
    }
  }

  // Times ----------------------------------------------------------------------------------------

  static bool may_be_times(const TableColumn& c) {
    return c.has_times() && !(c.has_answers() && c.both_answers);
  }

  void find_repair() {
    if (roles_.repair) return;
    // "age since repair" is an age.
    const auto repairs = plainest(Role::repair, [](const TableColumn& c) {
      const int life = rank_as(Role::life, c.words);
      return may_be_times(c) && !c.numbers_rows && (life == 0 || life >= 3);
    });
    if (repairs.empty()) return;
    // Beside the dates of outages such a name without a unit is that of their numbers.
    if (roles_.outages && !unit_in_name(columns_[repairs[0]].name).size_s) return;
    roles_.repair = repairs[0];
  }

  void find_life(bool outages) {
    std::vector<std::size_t> lives;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const TableColumn& c = columns_[i];
      const int rank = rank_as(Role::life, c.words);
      if (rank > 0 && !is_taken(i) && may_be_times(c) && !c.numbers_rows &&
          (rank < kVague || is_time_alone(c.words)) &&
          (rank <= kVague || !has_clocks(c))) {  // "time" may be one of the day
        lives.push_back(i);
      }
    }
    if (lives.empty()) {
      lives = plainest(Role::life, [](const TableColumn& c) {
        const bool of_day = has_clocks(c) && rank_as(Role::life, c.words) > kVague;
        return may_be_times(c) && !(of_day && names_a_moment(c.words));
      });
    }
    if (lives.empty() && !roles_.repair && !roles_.begun && !roles_.outages) {
      // By its name alone: none of its cells can be read.
      lives = plainest(
          Role::life, [](const TableColumn& c) { return c.filled > 0 && !c.has_dates(); },
          kVague - 1);
    }
    if (lives.empty()) return;
    const auto rank = [&](std::size_t i) { return rank_as(Role::life, columns_[i].words); };
    std::stable_sort(lives.begin(), lives.end(),
                     [&](std::size_t a, std::size_t b) { return rank(a) < rank(b); });
    const std::size_t best = lives[0];
    const bool vague = rank(best) >= kVague;
    if (vague && (outages || roles_.outages)) {
      const bool dates_are_exact = roles_.outages && columns_[*roles_.restored].dates_with_time > 0;
      const bool names_unit = unit_in_name(columns_[best].name).size_s.has_value();
      if (!roles_.repair && (names_unit || !dates_are_exact)) roles_.repair = best;
      return;
    }
    const bool plain_dates = roles_.begun && (roles_.failed || roles_.removed) &&
                             rank_as(Role::begun, columns_[*roles_.begun].words) < kVague;
    if (plain_dates && (vague || !unit_in_name(columns_[best].name).size_s)) return;
    roles_.life = best;
    ask_which(lives);
  }

  /// "start" and "stop" as numbers: a lifetime is their difference, and no other column without a
  /// unit is.
  bool refuse_bounds() {
    if (roles_.begun || (roles_.life && unit_in_name(columns_[*roles_.life].name).size_s)) {
      return false;
    }
    const auto numbers = [](const TableColumn& c) { return may_be_times(c) && !c.has_dates(); };
    const auto begun = plainest(Role::begun, numbers);
    const auto ended = plainest(Role::removed, numbers);
    if (begun.empty() || ended.empty() || begun[0] == ended[0]) return false;
    const TableColumn& from = columns_[begun[0]];
    const TableColumn& to = columns_[ended[0]];
    const bool of_day = has_clocks(from) && has_clocks(to);
    diagnostics_.add(from.heading.place,
                     fmt::format("'{}' and '{}' {}", from.name, to.name,
                                 of_day ? "have no dates of their own" : "are numbers, no dates"),
                     of_day ? "write each with its date, such as 2024-03-01 23:30"
                            : fmt::format("add --entry {} {} if they are ages; else write a column "
                                          "with their difference, such as age_days",
                                          shell_word(from.name), time_option(to)));
    return true;
  }

  /// Two columns may be the times, if they are not the same in two units.
  void ask_which(const std::vector<std::size_t>& lives) {
    const TableColumn& a = columns_[lives[0]];
    for (std::size_t i = 1; i < lives.size(); ++i) {
      const TableColumn& b = columns_[lives[i]];
      if (are_proportional(a, b)) continue;
      if (folded(a.name) == folded(b.name)) {
        diagnostics_.add(b.heading.place, fmt::format("two columns are called '{}'", b.name),
                         "save each table in a file of its own");
      } else {
        diagnostics_.add(b.heading.place,
                         fmt::format("'{}' and '{}' may both be the times", a.name, b.name),
                         fmt::format("add {} or {}", time_option(a), time_option(b)));
      }
      return;
    }
  }

  void tell_missing() {
    std::vector<const TableColumn*> possible;
    for (const TableColumn& c : columns_) {
      const bool bound = rank_as(Role::begun, c.words) > 0 || rank_as(Role::removed, c.words) > 0;
      if (may_be_times(c) && !c.numbers_rows && !c.name.empty() && !bound &&
          (rank_as(Role::life, c.words) > 0 || !is_no_time(c.words))) {
        possible.push_back(&c);
      }
    }
    std::stable_sort(possible.begin(), possible.end(), [](const auto* a, const auto* b) {
      return unit_in_name(a->name).size_s.has_value() > unit_in_name(b->name).size_s.has_value();
    });
    std::string hint;
    for (std::size_t i = 0; i < std::min<std::size_t>(possible.size(), 3); ++i) {
      hint += fmt::format("{} {}", i == 0 ? "add" : " or", time_option(*possible[i]));
    }
    diagnostics_.add(columns_[0].heading.place, "no column has times",
                     hint.empty() ? "a table needs a column such as age_days, or the dates of "
                                    "installation and removal"
                                  : hint);
  }

  // Who has failed -------------------------------------------------------------------------------

  static bool may_be_status(const TableColumn& c) {
    const int rank = rank_as(Role::status, c.words);
    if (c.has_dates() || c.filled == 0) return false;
    if (c.answers + c.said == c.filled || c.said > 0) return true;
    // A few words that are not known are asked for; "state" may be a place.
    const std::size_t most = c.has_times() ? kMostNumbersOfStatus : kMostWordsOfStatus;
    return c.different <= most && rank != 3 && rank < kVague && rank_as(Role::life, c.words) == 0 &&
           !c.numbers_rows;
  }

  void find_status() {
    if (says_none(asked_.status)) return;
    if (!asked_.status.empty()) {
      roles_.status = called(asked_.status);
      return;
    }
    const auto named = plainest(Role::status, may_be_status);
    if (!named.empty()) roles_.status = named[0];
    for (std::size_t i = 0; i < columns_.size() && !roles_.status; ++i) {
      const TableColumn& c = columns_[i];
      if (!is_taken(i) && c.said > 0 && c.said + c.answers == c.filled) roles_.status = i;
    }
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const TableColumn& c = columns_[i];
      if (is_taken(i) || i == roles_.status || c.filled == 0 || c.has_dates()) continue;
      if (roles_.status ? tell_second(c) : ask_whether(c)) return;
    }
  }

  /// Beside lifetimes, a status is about failures; only a column such as "repaired" is about
  /// repairs.
  void find_incident_state() {
    if (!roles_.repair && !(roles_.failed && roles_.restored)) return;
    if (!roles_.has_lives() && !asked_.status.empty()) {
      if (!says_none(asked_.status)) roles_.incident_state = called(asked_.status);
      return;
    }
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const TableColumn& c = columns_[i];
      if (is_taken(i) || i == roles_.status || c.filled == 0 || c.has_dates()) continue;
      if (!names_incident_state(c.words) || c.different > kMostWordsOfStatus) continue;
      if (roles_.has_lives() && rank_as(Role::restored, c.words) == 0) continue;
      // "event" may also be a description.
      if (!c.has_answers() && rank_as(Role::status, c.words) == 2) continue;
      roles_.incident_state = i;
      return;
    }
  }

  /// Goes on.
  bool tell_second(const TableColumn& c) {
    const int rank = rank_as(Role::status, c.words);
    if ((c.said > 0 || (rank > 0 && rank < kVague)) && c.said + c.answers == c.filled) {
      const std::string& used = columns_[*roles_.status].name;
      diagnostics_.warn(c.heading.place,
                        fmt::format("'{}' looks like a status, too, and is not used", c.name),
                        fmt::format("add --status {} to use it in place of {}", shell_word(c.name),
                                    shell_word(used)));
    }
    return false;
  }

  /// Whether there was a question: one is enough.
  bool ask_whether(const TableColumn& c) {
    const bool by_date = roles_.failed || roles_.removed;
    const int rank = rank_as(Role::status, c.words);
    const std::string name = shell_word(c.name);
    if (rank > 0 && rank < kVague && c.has_times() && !c.has_answers() && !c.numbers_rows &&
        rank_as(Role::life, c.words) == 0) {
      diagnostics_.add(
          c.heading.place, fmt::format("'{}' has numbers: is each row one lifetime?", c.name),
          "add --status none if each row is a lifetime that ended; else write a row for "
          "each lifetime");
      return true;
    }
    if (!by_date && c.has_answers() && c.both_answers) {
      ask_which_answers();
      return true;
    }
    if (rank >= kVague && !c.has_times() && c.different <= kMostWordsOfStatus) {
      diagnostics_.warn(c.heading.place,
                        fmt::format("'{}' may say what has failed, and is not used", c.name),
                        fmt::format("add --status {} --failed {} if only that is a failure", name,
                                    shell_word(c.unknown_word)));
    }
    return false;
  }

  /// Columns of 1 and 0 whose names say nothing.
  void ask_which_answers() {
    constexpr std::size_t kMostNamed = 4;
    std::vector<const TableColumn*> possible;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const TableColumn& c = columns_[i];
      if (!is_taken(i) && c.has_answers() && c.both_answers) possible.push_back(&c);
    }
    std::string hint;
    for (std::size_t i = 0; i < std::min(possible.size(), kMostNamed); ++i) {
      hint += fmt::format("{} --status {}", i == 0 ? "add" : " or", shell_word(possible[i]->name));
    }
    diagnostics_.add(possible[0]->heading.place,
                     possible.size() == 1
                         ? fmt::format("does '{}' say which have failed?", possible[0]->name)
                         : "which column says what has failed?",
                     hint + " if that does, or --status none if all have failed");
  }

  const std::vector<TableColumn>& columns_;
  const TableColumns& asked_;
  Diagnostics& diagnostics_;
  ColumnRoles roles_;
};

}  // namespace

ColumnRoles roles_of(const std::vector<TableColumn>& columns, const TableColumns& asked,
                     Diagnostics& diagnostics) {
  return RoleFinder(columns, asked, diagnostics).find();
}

}  // namespace nines
