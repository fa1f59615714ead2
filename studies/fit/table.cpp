#include "studies/fit/table.hpp"

#include <algorithm>
#include <cmath>
#include <unordered_map>

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "studies/fit/messages.hpp"
#include "studies/fit/periods.hpp"
#include "studies/fit/rows.hpp"
#include "studies/fit/usage.hpp"
#include "topologies/language/words.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostLives = 20'000'000;

CommaIn comma_by(const std::string& decimal) {
  return decimal == "," ? CommaIn::number : decimal == "." ? CommaIn::row : CommaIn::unknown;
}

class LifetimeReader {
 public:
  LifetimeReader(const std::string& path, std::string text, const TableColumns& asked)
      : other_file_(what_else(text)),
        table_{Source(path, as_utf8(std::move(text))), {}, {}, {}, {}},
        asked_(asked),
        cells_(table_.source.text(), comma_by(asked.decimal)),
        messages_(table_.source),
        readings_(asked, cells_.separator(), messages_) {}

  ObservedTable read() {
    if (!other_file_.empty()) {
      messages_.error(Place{0, 0}, fmt::format("the file is {}", other_file_),
                      "save the table as CSV");
    } else if (cells_.unclosed_quote()) {
      messages_.error(*cells_.unclosed_quote(), "the quote of this cell is not closed",
                      "close the quote; a quote inside a text is written twice");
    } else if (cells_.rows() == 0) {
      messages_.error(Place{0, 0}, "there is no row",
                      "write a time in each line, or a table with a header");
    } else if (is_list()) {
      read_list();
    } else {
      read_table();
    }
    tell_cells();
    table_.diagnostics = messages_.sorted();
    if (messages_.has_errors()) table_.groups.clear();
    return std::move(table_);
  }

 private:
  using Index = std::optional<std::size_t>;

  /// A few faults in a long table are left out; more may mean that it is read wrongly.
  void refuse(const CellsToTell& cells, const std::string& what, const std::string& hint) {
    constexpr std::size_t kFew = 50;  // rows for each fault
    if (cells.count * kFew > rows_.size()) {
      messages_.error(cells, what, hint);
    } else if (cells.count > 0) {
      messages_.warn(
          cells, fmt::format("'{}' {} and is left out", table_.source.at(cells.first), what), hint);
    }
  }

  void tell_cells() {
    messages_.warn(faults_.without_time, "what has no time is left out");
    refuse(faults_.no_times, "is no time above 0", "write 812.5 or 812.5d");
    refuse(faults_.other_marks, "has another decimal mark than the others",
           mark_ == DecimalMark::comma ? "write a comma there" : "write a point there");
    refuse(faults_.no_dates, "is no date", "write dates as 2024-03-01");
    refuse(faults_.backwards, "is before it began", "correct the date");
    refuse(no_ages_, "is no age", "write 0 for what was observed from new");
    messages_.warn(never_observed_, "what ended before its observation began is left out");
    tell_incidents();
    if (faults_.zeros.count == 0 || messages_.has_errors()) return;
    const bool some = lift_zeros(&ObservedGroup::lives) && lift_zeros(&ObservedGroup::repairs);
    if (some) {
      messages_.warn(faults_.zeros, "a time of 0 is read as half of the shortest other");
    } else {
      messages_.error(faults_.zeros, "is no time above 0", "write 812.5 or 812.5d");
    }
  }

  void tell_incidents() {
    if (open_incidents_.count > 0 && asked_.until.empty() && periods_.end_of_observation_s()) {
      messages_.warn(
          open_incidents_,
          fmt::format(
              "an incident without an end counts as still open on {}, the last date of the table",
              spelled_date(*periods_.end_of_observation_s())),
          "add --until with the date and time of the export");
    }
    messages_.warn(just_opened_, "an incident that is open since the last date is left out",
                   "add --until with the date and time of the export");
    if (unknown_states_.count == 0) return;
    messages_.warn(unknown_states_,
                   fmt::format("'{}' says neither open nor closed, and is not used",
                               table_.source.at(unknown_states_.first)),
                   "add --failed with the words that mean closed");
  }

  /// A time that is 0 was less than the smallest step. False: there is no other.
  bool lift_zeros(std::vector<Lifetime> ObservedGroup::*lives) {
    bool some = false;
    double shortest_s = 1e300;
    for (const ObservedGroup& group : table_.groups) {
      for (const Lifetime& life : group.*lives) {
        some = some || life.time_s == 0;
        if (life.time_s > 0) shortest_s = std::min(shortest_s, life.time_s);
      }
    }
    for (ObservedGroup& group : table_.groups) {
      for (Lifetime& life : group.*lives) {
        if (life.time_s == 0) life.time_s = 0.5 * shortest_s;
      }
    }
    return !some || shortest_s < 1e300;
  }

  // Times alone ----------------------------------------------------------------------------------

  /// "# hours", "# days to failure": above times it is their name, and no comment.
  static bool names_unit(std::string_view comment) {
    const std::vector<std::string> words = words_of(comment);
    const bool of_times = rank_as(Role::life, words) > 0 || rank_as(Role::repair, words) > 0;
    return (of_times && unit_in_name(comment).size_s) ||
           (!words.empty() && seconds_of_unit(words.back()));
  }

  bool is_list() const {
    std::size_t first = 0;
    for (; first + 1 < cells_.rows() && is_remark(cells_.cell(first, 0).text); ++first) {
      for (std::size_t c = 0; c < cells_.width(first); ++c) {
        if (names_unit(cells_.cell(first, c).text)) return false;
      }
    }
    for (std::size_t c = 0; c < cells_.width(first); ++c) {
      const std::string_view text = cells_.cell(first, c).text;
      if (!time_of_cell(text, DecimalMark::point, 0.0) &&
          !time_of_cell(text, DecimalMark::comma, 0.0)) {
        return false;
      }
    }
    const bool below_names = first > 0 && cells_.width(first) == cells_.width(first - 1);
    return cells_.width(first) == 1 || (cells_.rows() == first + 1 && !below_names);
  }

  void read_list() {
    CellsBelow list;
    CellsToTell remarks;
    for (std::size_t r = 0; r < cells_.rows(); ++r) {
      for (std::size_t c = 0; c < cells_.width(r); ++c) {
        const TableCell cell = cells_.cell(r, c);
        if (is_remark(cell.text)) {
          remarks.add(cell.place, table_.source);
          break;  // a comment may have commas
        }
        list.cells.push_back(cell);
      }
    }
    list.heading = list.cells[0].place;
    if (cells_.comma_is_doubtful()) {
      messages_.error(list.heading,
                      fmt::format("'{}' is one number or two cells", list.cells[0].text),
                      "add --decimal , if it is one; else write the names of the columns above");
      return;
    }
    messages_.warn(remarks, "a remark is left out");
    mark_ = readings_.decimal_mark({&list});
    const double unit_s = readings_.unit_of(list, CellReadings::Unit::of_life, mark_, {});
    for (const TableCell& cell : list.cells) {
      if (is_nothing(cell.text)) {
        faults_.without_time.add(cell.place, table_.source);
      } else if (const auto life = time_in(cell, mark_, unit_s)) {
        group("").lives.push_back(*life);
      }
    }
    ask_for_sum(list);
    table_.read_as = "one column of times that ended";
  }

  // A table --------------------------------------------------------------------------------------

  void read_table() {
    const auto heading = heading_row(cells_, asked_);
    if (!heading) {
      messages_.error(cells_.cell(0, 0).place, "the columns have no names",
                      "write them in the first line, such as days,status");
      return;
    }
    const std::size_t end = end_of_table(cells_, *heading);
    columns_ = columns_below(cells_, *heading, end);
    if (end == *heading + 1) {
      messages_.error(columns_[0].heading.place, "there is no row below the names of the columns");
      return;
    }
    Diagnostics found;
    roles_ = roles_of(columns_, asked_, found);
    messages_.take(found);
    if (messages_.has_errors()) return;
    if (end < cells_.rows()) {
      messages_.warn(cells_.cell(end, 0).place, "another table begins here and is left out",
                     "save it in a file of its own");
    }
    // An open incident has a begin, but perhaps no duration yet.
    const Index time = roles_.life                        ? roles_.life
                       : roles_.repair && !roles_.outages ? roles_.repair
                       : roles_.begun                     ? roles_.begun
                                                          : roles_.failed;
    std::size_t first = *heading + 1;
    if (has_units(first)) units_row_ = first++;
    rows_ = rows_of_lives(cells_, columns_, {*heading, first, end, columns_[*time].at},
                          table_.source, messages_);
    tell_above(*heading);
    if (!messages_.has_errors()) read_rows();
  }

  /// Titles are no news; a table above may be.
  void tell_above(std::size_t heading) {
    CellsToTell above;
    for (std::size_t r = 0; r < heading; ++r) {
      const TableCell last = cells_.cell(r, cells_.width(r) - 1);
      if (cells_.width(r) > 1 && number_of_cell(last.text, mark_)) {
        above.add(cells_.cell(r, 0).place, table_.source);
      }
    }
    if (above.count > 1)
      messages_.warn(above, "what is above the names of the columns is left out");
  }

  TableCell cell(std::size_t row, std::size_t column) const {
    return cells_.cell(row, columns_[column].at);
  }

  /// "days" below "age": a second row of the heading.
  bool has_units(std::size_t row) const {
    for (const Index column : {roles_.life, roles_.repair}) {
      if (!column) continue;
      const auto words = words_of(cell(row, *column).text);
      if (words.size() == 1 && seconds_of_unit(words[0])) return true;
    }
    return false;
  }

  CellsBelow below(std::size_t column) const {
    CellsBelow cells{columns_[column].name, columns_[column].heading.place, {}};
    cells.cells.reserve(rows_.size());
    for (const std::size_t row : rows_) cells.cells.push_back(cell(row, column));
    return cells;
  }

  /// A column with times, ready to be read.
  struct Times {
    CellsBelow column;
    double unit_s = 0.0;
  };

  void read_rows() {
    read_numbers();
    read_dates();
    if (roles_.status) read_status();
    if (roles_.incident_state && !asked_.failed.empty() && !roles_.has_lives()) {
      ended_ = readings_.words_for_failed(below(*roles_.incident_state));
    }
    if (messages_.has_errors()) return;
    drop_implausible_entry();
    for (std::size_t i = 0; i < rows_.size(); ++i) read_row(i);
    tell_usage();
    if (columns_.size() == 1) ask_for_sum(life_.column);
  }

  /// Finds the decimal mark and the units of the columns with times.
  void read_numbers() {
    const Index entry = roles_.entry_is_date ? Index() : roles_.entry;
    std::vector<const CellsBelow*> numbers;
    for (const auto& [at, times] :
         {std::pair(roles_.life, &life_), {roles_.repair, &repair_}, {entry, &entry_}}) {
      if (!at) continue;
      times->column = below(*at);
      numbers.push_back(&times->column);
    }
    if (!numbers.empty()) mark_ = readings_.decimal_mark(numbers);
    const auto unit_below = [&](std::size_t column) {
      return units_row_ ? cell(*units_row_, column).text : std::string_view();
    };
    using Unit = CellReadings::Unit;
    if (roles_.life) {
      life_.unit_s =
          readings_.unit_of(life_.column, Unit::of_life, mark_, unit_below(*roles_.life));
    }
    if (roles_.repair) {
      repair_.unit_s =
          readings_.unit_of(repair_.column, Unit::of_repair, mark_, unit_below(*roles_.repair));
    }
    if (!entry) return;
    const auto has_no_unit = [&](const TableCell& one) {
      const auto time = time_of_cell(one.text, mark_, 0.0);
      return time && !time->has_unit;
    };
    const bool life_has_unit = std::ranges::any_of(life_.column.cells, has_no_unit);
    entry_.unit_s =
        readings_.unit_of_entry(entry_.column, mark_, unit_below(*entry),
                                life_has_unit ? std::optional(life_.unit_s) : std::nullopt);
  }

  /// A column "entry" that often exceeds the lifetimes is something else, such as a serial number.
  void drop_implausible_entry() {
    constexpr std::size_t kRowsForEachMistake = 10;
    if (!asked_.entry.empty() || entry_.column.cells.empty() || !roles_.life) return;
    const auto seconds = [&](const Times& times, std::size_t i) {
      const auto time = time_of_cell(times.column.cells[i].text, mark_, times.unit_s);
      return time ? time->amount * (time->has_unit ? 1.0 : times.unit_s) : std::nan("");
    };
    std::size_t later = 0;
    for (std::size_t i = 0; i < rows_.size(); ++i)
      later += seconds(entry_, i) > seconds(life_, i) ? 1 : 0;
    if (later < 2 || later * kRowsForEachMistake <= rows_.size()) return;
    messages_.warn(entry_.column.heading,
                   fmt::format("'{}' is not used as the age at which observation began: it exceeds "
                               "'{}' in {} rows",
                               entry_.column.name, life_.column.name, later),
                   "if the times count from that age, add it to them; else add --entry none");
    roles_.entry.reset();
  }

  void tell_usage() {
    const ColumnUsage usage = usage_of(columns_, roles_);
    table_.read_as = usage.used;
    for (const std::size_t i : usage.unused) {
      const TableColumn& c = columns_[i];
      table_.unused.push_back(c.name);
      if (c.planned_work.empty() || roles_.by) continue;
      messages_.warn(
          c.heading.place,
          fmt::format("'{}' has '{}', which is fitted together with the failures", c.name,
                      c.planned_work),
          fmt::format("remove the rows of planned work, or add --by {}", shell_word(c.name)));
    }
  }

  /// A last number without a name that is the sum of the others.
  void ask_for_sum(const CellsBelow& column) {
    double sum = 0.0;
    double last = 0.0;
    for (const TableCell& cell : column.cells) {
      sum += last;
      last = time_of_cell(cell.text, mark_, 0.0).value_or(CellTime{}).amount;
    }
    if (column.cells.size() > 3 && std::fabs(last - sum) < 1e-9 * sum) {
      messages_.warn(column.cells.back().place, "the last time is the sum of the others",
                     "take the line out if it is no lifetime");
    }
  }

  void read_dates() {
    std::vector<std::size_t> dates;  // in the order in which they should follow each other
    for (const Index column : {roles_.begun, roles_.failed, roles_.removed, roles_.restored}) {
      if (column) dates.push_back(*column);
    }
    if (dates.empty()) return;
    std::vector<CellsBelow> columns;
    for (const std::size_t column : dates) columns.push_back(below(column));
    std::vector<const CellsBelow*> pointers;
    for (const CellsBelow& column : columns) pointers.push_back(&column);
    periods_.prepare(readings_.date_order(pointers), asked_.until, rows_, dates);
  }

  void read_status() {
    CellsBelow status = below(*roles_.status);
    if (roles_.life) {  // what has no time need not say more
      std::size_t kept = 0;
      for (std::size_t i = 0; i < status.cells.size(); ++i) {
        if (!is_nothing(life_.column.cells[i].text)) status.cells[kept++] = status.cells[i];
      }
      status.cells.resize(kept);
    }
    ended_ = readings_.words_for_failed(status);
  }

  void read_row(std::size_t i) {
    const std::size_t row = rows_[i];
    ObservedGroup& of = group(roles_.by ? cell(row, *roles_.by).text : std::string_view());
    std::optional<Lifetime> lived;
    if (roles_.life) {
      const TableCell& time = life_.column.cells[i];
      if (is_nothing(time.text)) {
        faults_.without_time.add(time.place, table_.source);
      } else {
        lived = time_in(time, mark_, life_.unit_s);
        if (lived && lived->ended) lived->ended = has_ended(row);
      }
    } else if (roles_.has_lives_by_dates()) {
      lived = between_dates(row);
    }
    if (lived && read_entry(row, *lived)) add(of.lives, *lived, row);
    // Where nothing was repaired, people write 0.
    const bool has_none =
        roles_.repair && lived && !lived->ended && cell(row, *roles_.repair).text == "0";
    if (has_none) return;
    if (const auto repair = repair_in(row)) of.repairs.push_back(*repair);
  }

  /// Sets the age at which observation began. Returns false if the row must be left out.
  bool read_entry(std::size_t row, Lifetime& life) {
    if (!roles_.entry) return true;
    const TableCell entry = cell(row, *roles_.entry);
    if (is_nothing(entry.text)) return true;  // observed from new
    if (roles_.entry_is_date) {
      const auto begun = periods_.instant(row, *roles_.begun);
      const auto entered = periods_.instant(row, *roles_.entry);
      if (!begun || !entered) return false;
      life.entry_s = std::max(0.0, *entered - *begun);
    } else {
      const auto age = time_of_cell(entry.text, mark_, entry_.unit_s);
      if (!age || !(age->amount >= 0)) {
        no_ages_.add(entry.place, table_.source);
        return false;
      }
      life.entry_s = age->amount * (age->has_unit ? 1.0 : entry_.unit_s);
    }
    if (life.entry_s == 0 || life.entry_s < life.time_s) return true;
    never_observed_.add(entry.place, table_.source);
    return false;
  }

  /// Returns the time to repair of a row. That of an open incident is right-censored.
  std::optional<Lifetime> repair_in(std::size_t row) {
    const bool has_begin = periods_.has_date(row, roles_.failed);
    const bool has_end = periods_.has_date(row, roles_.restored);
    const std::optional<bool> is_over = has_end ? true : incident_is_over(row);
    if (roles_.repair && !is_nothing(cell(row, *roles_.repair).text)) {
      const TableCell time = cell(row, *roles_.repair);
      // Some systems write a duration of 0 until the incident is closed.
      const bool is_open = !is_over.value_or(!roles_.restored);
      if (!is_open || time.text != "0") {
        auto took = time_in(time, mark_, repair_.unit_s);
        if (took && is_open) took->ended = false;
        return took;
      }
    } else if (!roles_.repair && has_begin && has_end) {
      const auto took_s = periods_.between(row, *roles_.failed, *roles_.restored);
      return took_s ? std::optional(Lifetime{*took_s}) : std::nullopt;
    }
    if (has_begin && roles_.restored && !is_over.value_or(false)) return open_incident(row);
    if (!roles_.has_lives()) {
      const std::size_t column = roles_.repair ? *roles_.repair : *roles_.failed;
      faults_.without_time.add(cell(row, column).place, table_.source);
    }
    return std::nullopt;
  }

  /// A component that was removed instead of repaired was down until then.
  std::optional<Lifetime> open_incident(std::size_t row) {
    const bool was_removed =
        roles_.removed != roles_.restored && periods_.has_date(row, roles_.removed);
    const auto time_s = was_removed ? periods_.between(row, *roles_.failed, *roles_.removed)
                                    : periods_.until_end(row, *roles_.failed);
    CellsToTell& kind = time_s ? open_incidents_ : just_opened_;
    if (!was_removed) kind.add(cell(row, *roles_.failed).place, table_.source);
    return time_s ? std::optional(Lifetime{*time_s, false}) : std::nullopt;
  }

  /// Returns nullopt if the table does not say.
  std::optional<bool> incident_is_over(std::size_t row) {
    if (!roles_.incident_state) return std::nullopt;
    const TableCell state = cell(row, *roles_.incident_state);
    if (!roles_.has_lives() && !ended_.empty()) return ended_.at(state.text);
    const auto is_over = says_incident_is_over(columns_[*roles_.incident_state].words, state.text);
    if (!is_over && !is_nothing(state.text) && !roles_.has_lives()) {
      unknown_states_.add(state.place, table_.source);
    }
    return is_over;
  }

  void add(std::vector<Lifetime>& lives, const Lifetime& life, std::size_t row) {
    double count = 1.0;
    if (roles_.count) {
      const TableCell times = cell(row, *roles_.count);
      count = number_of_cell(times.text, mark_).value_or(-1.0);
      if (count < 0 || count != std::floor(count) ||
          count + static_cast<double>(lives.size()) > kMostLives) {
        messages_.error(times.place, fmt::format("'{}' is no count of lifetimes", times.text));
        return;
      }
    }
    lives.insert(lives.end(), static_cast<std::size_t>(count), life);
  }

  bool has_ended(std::size_t row) const {
    if (roles_.status) {
      const auto said = ended_.find(cell(row, *roles_.status).text);
      return said == ended_.end() || said->second;
    }
    const Index end = roles_.failed ? roles_.failed : roles_.removed;
    return !end || !is_open_end(cell(row, *end).text);
  }

  /// From the day on which it began to its failure, its removal or the last day of the table.
  std::optional<Lifetime> between_dates(std::size_t row) {
    const TableCell begun = cell(row, *roles_.begun);
    if (is_nothing(begun.text)) {
      faults_.without_time.add(begun.place, table_.source);
      return std::nullopt;
    }
    const Index failed = periods_.has_date(row, roles_.failed) ? roles_.failed : Index();
    const Index end = failed || !periods_.has_date(row, roles_.removed) ? failed : roles_.removed;
    // Of what has both dates, a removal alone is no failure.
    const bool ended = roles_.status ? ended_.at(cell(row, *roles_.status).text)
                                     : end && (failed || !roles_.failed);
    if (ended && !end) {  // it has failed, and nobody wrote when
      faults_.without_time.add(begun.place, table_.source);
      return std::nullopt;
    }
    const auto time_s =
        end ? periods_.between(row, *roles_.begun, *end) : periods_.until_end(row, *roles_.begun);
    return time_s ? std::optional(Lifetime{*time_s, ended}) : std::nullopt;
  }

  std::optional<Lifetime> time_in(const TableCell& cell, DecimalMark mark, double unit_s) {
    const auto time = time_of_cell(cell.text, mark, unit_s);
    if (!time || !(time->amount >= 0) || time->amount > 1e15) {
      const DecimalMark other =
          mark == DecimalMark::comma ? DecimalMark::point : DecimalMark::comma;
      (time_of_cell(cell.text, other, unit_s) && !time ? faults_.other_marks : faults_.no_times)
          .add(cell.place, table_.source);
      return std::nullopt;
    }
    if (time->amount == 0) faults_.zeros.add(cell.place, table_.source);
    return Lifetime{time->amount * (time->has_unit ? 1.0 : unit_s), !time->and_more};
  }

  ObservedGroup& group(std::string_view name) {
    const auto [at, fresh] = group_of_.emplace(name, table_.groups.size());
    if (fresh) table_.groups.push_back({std::string(name), {}, {}});
    return table_.groups[at->second];
  }

  std::string other_file_;  ///< what the file is, if it is no table
  ObservedTable table_;
  const TableColumns& asked_;
  CellTable cells_;
  TableMessages messages_;
  CellReadings readings_;
  std::vector<TableColumn> columns_;
  ColumnRoles roles_;
  std::vector<std::size_t> rows_;  ///< of cells_, those with lives
  Index units_row_;
  std::unordered_map<std::string_view, std::size_t> group_of_;
  CellReadings::Ended ended_;
  DecimalMark mark_ = DecimalMark::point;
  Times life_, repair_, entry_;
  CellFaults faults_;
  CellsToTell no_ages_, never_observed_, open_incidents_, just_opened_, unknown_states_;
  Periods periods_{{cells_, columns_, roles_, table_.source}, faults_, messages_};
};

}  // namespace

ObservedTable read_lifetimes(const std::string& path, std::string text,
                             const TableColumns& columns) {
  return LifetimeReader(path, plain_text(std::move(text)), columns).read();
}

}  // namespace nines
