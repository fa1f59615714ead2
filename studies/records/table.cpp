#include "studies/records/table.hpp"

#include <algorithm>
#include <cmath>
#include <unordered_map>
#include <unordered_set>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/records/date_reader.hpp"
#include "studies/records/duration_reader.hpp"
#include "studies/records/event_kinds.hpp"
#include "studies/records/lifetime_columns.hpp"
#include "studies/records/statuses.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxLifetimes = 20'000'000;
constexpr const char* kUntilHint = "add --until with the date and time of the export";

/// Turns each row into a lifetime, a repair time or both.
class LifetimeReader {
 public:
  LifetimeReader(RecordTable& table, const LifetimeColumns& columns)
      : table_(table),
        diagnostics_(table.diagnostics),
        columns_(columns),
        durations_(table, {columns.lifetime, columns.repair_time, columns.entry_age}),
        dates_(table, {columns.installed, columns.failed, columns.restored, columns.removed}) {}

  std::vector<LifetimeGroup> read() {
    skip_unlabelled_total();
    read_observation_end();
    read_statuses();
    if (diagnostics_.has_errors()) return {};
    for (const std::size_t row : table_.rows) read_row(row);
    replace_zero_times(&LifetimeGroup::lifetimes);
    replace_zero_times(&LifetimeGroup::repair_times);
    return std::move(groups_);
  }

 private:
  CsvCell cell(std::size_t row, const RecordColumn* column) const {
    CHECK(column != nullptr, "row {} is read from a column that the table lacks", row);
    return table_.cell(row, *column);
  }
  bool has_value(std::size_t row, const RecordColumn* column) const {
    return column != nullptr && !is_missing_value(cell(row, column).text);
  }
  std::nullopt_t skip_missing(std::size_t row, const RecordColumn* column) {
    diagnostics_.add_row_warning(cell(row, column).span, "skipped rows with a missing time");
    return std::nullopt;
  }

  /// A spreadsheet's AutoSum puts a sum or a mean below a column, without a label.
  void skip_unlabelled_total() {
    const RecordColumn* column =
        columns_.lifetime != nullptr ? columns_.lifetime : columns_.repair_time;
    if (column == nullptr || table_.rows.size() < 3) return;
    const std::size_t last = table_.rows.back();
    double sum_s = 0.0;
    double count = 0.0;
    for (const std::size_t row : table_.rows) {
      const std::optional<Lifetime> time = durations_.parse(row, *column);
      if (!time || row == last) continue;
      sum_s += time->time_s;
      ++count;
    }
    const double last_s = durations_.parse(last, *column).value_or(Lifetime{}).time_s;
    const auto is_last = [&](double value_s) {
      return std::fabs(last_s - value_s) < 1e-3 * value_s;
    };
    const bool lacks_label =
        table_.data().cell(last, 0).text.empty() && !table_.data().cell(last - 1, 0).text.empty();
    if (lacks_label && (is_last(sum_s) || is_last(sum_s / count))) {
      diagnostics_.add_row_warning(cell(last, column).span, kSkippedTotals);
      table_.rows.pop_back();
    } else if (column->index == 0 && count > 2 && is_last(sum_s)) {
      diagnostics_.add_warning(cell(last, column).span,
                               "the last value equals the sum of the others, so it may be a total",
                               "remove the line if it is a total");
    }
  }

  /// Returns `--until`, or else the latest date, which a table without open periods never needs.
  double observation_end_s() {
    if (!observation_end_s_) observation_end_s_ = dates_.latest_s().value_or(0.0);
    return *observation_end_s_;
  }

  void read_observation_end() {
    const std::string& until = table_.options.observation_end_date;
    if (until.empty()) return;
    if (const auto date = parse_date(until, dates_.order())) {
      observation_end_s_ = date->unix_s;
    } else {
      diagnostics_.add_error(SourceSpan{0, 0},
                             fmt::format("--until: '{}' is not a valid date", until),
                             "write --until 2024-12-31");
    }
  }

  void read_statuses() {
    if (columns_.status != nullptr) {
      std::vector<std::size_t> rows = table_.rows;
      std::erase_if(rows, [&](std::size_t row) { return !has_value(row, lifetime_source()); });
      is_failure_by_status_ = classify_statuses(table_, *columns_.status, rows);
    } else if (!columns_.has_lifetimes() && columns_.incident_state != nullptr &&
               !table_.options.failed_status_words.empty()) {
      // In a list of incidents, `--failed` names the statuses that mean closed.
      is_failure_by_status_ = classify_statuses(table_, *columns_.incident_state, table_.rows);
    }
  }

  /// Returns the column without which a row has no lifetime.
  const RecordColumn* lifetime_source() const {
    return columns_.lifetime != nullptr ? columns_.lifetime : columns_.installed;
  }

  LifetimeGroup& group_of(std::size_t row) {
    const std::string_view name = columns_.group != nullptr ? cell(row, columns_.group).text : "";
    const auto [entry, is_new] = group_index_by_name_.emplace(name, groups_.size());
    if (is_new) groups_.push_back({without_control_characters(std::string(name)), {}, {}});
    return groups_[entry->second];
  }

  void read_row(std::size_t row) {
    if (const RecordColumn* const state = columns_.incident_state;
        state != nullptr && !columns_.has_lifetimes() &&
        marks_void_ticket(*state, cell(row, state).text)) {
      return diagnostics_.add_row_warning(cell(row, state).span,
                                          "skipped cancelled and duplicate tickets");
    }
    LifetimeGroup& group = group_of(row);
    std::optional<Lifetime> lifetime = columns_.has_lifetimes() ? read_lifetime(row) : std::nullopt;
    if (lifetime && read_entry_age(row, *lifetime))
      group.lifetimes.insert(group.lifetimes.end(), read_count(row), *lifetime);
    // A repair time of 0 beside a censored lifetime means that there was no repair.
    if (lifetime && !lifetime->is_uncensored && is_zero(row, columns_.repair_time)) return;
    if (const auto repair = read_repair_time(row)) group.repair_times.push_back(*repair);
  }

  // ---- Lifetimes ----

  std::optional<Lifetime> read_lifetime(std::size_t row) {
    if (!has_value(row, lifetime_source())) return skip_missing(row, lifetime_source());
    if (columns_.lifetime == nullptr) return read_lifetime_from_dates(row);
    std::optional<Lifetime> lifetime = read_duration(row, columns_.lifetime);
    if (lifetime && !ends_in_failure(row)) lifetime->is_uncensored = false;
    return lifetime;
  }

  bool ends_in_failure(std::size_t row) const {
    if (columns_.status != nullptr)
      return is_failure_by_status_.at(cell(row, columns_.status).text);
    // If the table has a column of failure dates, a removal without a failure is censored.
    const RecordColumn* const end = columns_.failed != nullptr ? columns_.failed : columns_.removed;
    return end == nullptr || dates_.has_date(row, end);
  }

  std::optional<Lifetime> read_lifetime_from_dates(std::size_t row) {
    const RecordColumn* const end =
        dates_.has_date(row, columns_.failed) ? columns_.failed : columns_.removed;
    const bool is_failure = ends_in_failure(row);
    if (is_failure && !dates_.has_date(row, end)) return skip_missing(row, columns_.installed);
    const std::optional<double> time_s = read_period_s(row, columns_.installed, end);
    return time_s ? std::optional(Lifetime{*time_s, is_failure}) : std::nullopt;
  }

  /// Sets the age at which observation of `lifetime` began. Returns false to leave the row out.
  bool read_entry_age(std::size_t row, Lifetime& lifetime) {
    const RecordColumn* entry =
        columns_.entry_age != nullptr ? columns_.entry_age : columns_.entry_date;
    if (!has_value(row, entry)) return true;
    if (entry == columns_.entry_date) {
      const auto installed_s = dates_.read_s(row, *columns_.installed);
      const auto entry_s = dates_.read_s(row, *entry);
      if (!installed_s || !entry_s) return false;
      lifetime.left_truncation_age_s = std::max(0.0, *entry_s - *installed_s);
    } else {
      lifetime.left_truncation_age_s = durations_.read(row, *entry).value_or(Lifetime{}).time_s;
    }
    if (lifetime.left_truncation_age_s == 0 || lifetime.left_truncation_age_s < lifetime.time_s)
      return true;
    diagnostics_.add_row_warning(
        cell(row, entry).span, "skipped lifetimes that ended before their observation began",
        fmt::format("lifetimes count from when the unit was new; add --entry none if '{}' is "
                    "something else",
                    entry->name));
    return false;
  }

  std::size_t read_count(std::size_t row) {
    if (columns_.count == nullptr) return 1;
    const CsvCell written = cell(row, columns_.count);
    const double count = parse_cell_number(written.text, durations_.decimal_mark()).value_or(-1.0);
    if (count >= 0 && count == std::floor(count) && unit_count_ + count <= kMaxLifetimes) {
      unit_count_ += count;
      return static_cast<std::size_t>(count);
    }
    diagnostics_.add_cell_error(written.span, "is not a valid number of units",
                                "write whole numbers, of up to 20 million in all");
    return 0;
  }

  // ---- Repairs ----

  /// Returns the row's repair time, if any. That of an open incident is censored.
  std::optional<Lifetime> read_repair_time(std::size_t row) {
    const bool has_end = dates_.has_date(row, columns_.restored);
    const bool is_open = !has_end && !is_closed(row).value_or(columns_.restored == nullptr);
    // Some ticket systems write a duration of 0 until the incident is closed.
    if (has_value(row, columns_.repair_time) && !(is_open && is_zero(row, columns_.repair_time))) {
      std::optional<Lifetime> repair = read_duration(row, columns_.repair_time);
      if (repair && is_open) repair->is_uncensored = false;
      return repair;
    }
    if (columns_.has_repair_dates() && dates_.has_date(row, columns_.failed)) {
      if (is_open) return read_open_repair_time(row);
      if (has_end) {
        const std::optional<double> time_s = read_period_s(row, columns_.failed, columns_.restored);
        return time_s ? std::optional(Lifetime{*time_s}) : std::nullopt;
      }
    }
    if (columns_.has_lifetimes()) return std::nullopt;
    return skip_missing(row,
                        columns_.repair_time != nullptr ? columns_.repair_time : columns_.failed);
  }

  /// Returns a repair time censored at the unit's removal, or else at the end of observation.
  std::optional<Lifetime> read_open_repair_time(std::size_t row) {
    const std::optional<double> time_s = read_period_s(row, columns_.failed, columns_.removed);
    const SourceSpan span = cell(row, columns_.failed).span;
    if (!time_s) {
      diagnostics_.add_row_warning(
          span, "skipped open incidents that began on the latest date in the table", kUntilHint);
      return std::nullopt;
    }
    if (!dates_.has_date(row, columns_.removed) && table_.options.observation_end_date.empty()) {
      diagnostics_.add_row_warning(
          span,
          fmt::format("an incident without an end date counts as still open on {}, the latest date "
                      "in the table",
                      format_long_date(observation_end_s())),
          kUntilHint);
    }
    return Lifetime{*time_s, false};
  }

  /// Returns nullopt if the table does not say.
  std::optional<bool> is_closed(std::size_t row) {
    const RecordColumn* const state = columns_.incident_state;
    if (state == nullptr) return std::nullopt;
    if (!columns_.has_lifetimes() && !is_failure_by_status_.empty())
      return is_failure_by_status_.at(cell(row, state).text);
    const std::optional<bool> closed = is_incident_closed(table_, row, state);
    if (!closed && has_value(row, state)) {
      diagnostics_.add_row_warning(cell(row, state).span,
                                   "ignored statuses that are not recognised as open or closed",
                                   "add --failed with the status values that mean closed");
    }
    return closed;
  }

  // ---- Times ----

  bool is_zero(std::size_t row, const RecordColumn* column) const {
    return column != nullptr && durations_.parse(row, *column).value_or(Lifetime{1.0}).time_s == 0;
  }

  std::optional<Lifetime> read_duration(std::size_t row, const RecordColumn* column) {
    const std::optional<Lifetime> time = durations_.read(row, *column);
    if (time && time->time_s == 0) note_zero_time(cell(row, column).span);
    return time;
  }

  /// Without a date in `end`, the period lasts until the end of observation, and must not be empty.
  std::optional<double> read_period_s(std::size_t row, const RecordColumn* begin,
                                      const RecordColumn* end) {
    const std::optional<double> begin_s = dates_.read_s(row, *begin);
    if (!begin_s) return std::nullopt;
    if (dates_.has_date(row, end)) {
      const std::optional<double> end_s = dates_.read_end_s(row, *end, *begin_s);
      if (end_s == begin_s) note_zero_time(cell(row, end).span);
      return end_s ? std::optional(*end_s - *begin_s) : std::nullopt;
    }
    const double until_s = observation_end_s();
    if (*begin_s > until_s) {
      diagnostics_.add_cell_error(cell(row, begin).span,
                                  "is after --until " + table_.options.observation_end_date,
                                  "pass a later date to --until");
    }
    return *begin_s < until_s ? std::optional(until_s - *begin_s) : std::nullopt;
  }

  void note_zero_time(SourceSpan span) {
    diagnostics_.add_row_warning(span,
                                 "times of 0 are replaced by half of the shortest positive time");
    if (!first_zero_time_) first_zero_time_ = span;
  }

  /// A time of 0 is below the resolution of the data, and has no likelihood.
  void replace_zero_times(std::vector<Lifetime> LifetimeGroup::*series) {
    double shortest_s = HUGE_VAL;
    std::vector<Lifetime*> zeros;
    for (LifetimeGroup& group : groups_) {
      for (Lifetime& time : group.*series) {
        if (time.time_s == 0) zeros.push_back(&time);
        if (time.time_s > 0) shortest_s = std::min(shortest_s, time.time_s);
      }
    }
    for (Lifetime* const zero : zeros) zero->time_s = shortest_s / 2;
    if (!zeros.empty() && std::isinf(shortest_s)) {
      diagnostics_.add_cell_error(first_zero_time_.value(), "is not a positive duration",
                                  "write 812.5 or 812.5d");
    }
  }

  RecordTable& table_;
  TableDiagnostics& diagnostics_;
  LifetimeColumns columns_;
  DurationReader durations_;
  DateReader dates_;
  std::optional<double> observation_end_s_;
  IsFailureByStatus is_failure_by_status_;
  std::vector<LifetimeGroup> groups_;
  std::unordered_map<std::string_view, std::size_t> group_index_by_name_;
  double unit_count_ = 0.0;
  std::optional<SourceSpan> first_zero_time_;
};

/// Reports a table that has no rows to read, and then returns false.
bool has_rows_to_read(RecordTable& table) {
  const DataTable& data = table.data();
  if (table.diagnostics.has_errors()) return false;
  if (table.columns().empty()) {
    table.diagnostics.add_error(SourceSpan{0, 0}, "the file has no rows",
                                "write one time per line, or a table with a header");
    return false;
  }
  const SourceSpan first = table.columns().front().span;
  if (data.header().empty() && data.column_count() > 1) {
    table.diagnostics.add_error(first, "the table has no header row",
                                "write the column names in the first line, such as days,status");
  } else if (data.is_comma_ambiguous()) {
    table.diagnostics.add_error(
        first,
        fmt::format("'{}' is ambiguous: it could be one number or two cells", data.cell(0, 0).text),
        "add --decimal , if it is one number; otherwise add a header row");
  } else if (table.rows.empty()) {
    table.diagnostics.add_error(first, "the table has no rows below the header");
  }
  return !table.diagnostics.has_errors();
}

/// True for "ZA0012345". Looking for words in a column of these would take longer than the fit.
bool is_serial_number(std::string_view text) {
  const auto digits = std::ranges::count_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return digits > 4 && !text.contains(' ');
}

void warn_of_maintenance(RecordTable& table, const RecordColumn& column) {
  std::unordered_set<std::string_view> seen;
  for (const std::size_t row : table.rows) {
    const std::string_view text = table.cell(row, column).text;
    if (is_serial_number(text) || !seen.insert(text).second) continue;
    if (!mentions_maintenance(text) && !marks_planned_work(column, text)) continue;
    return table.diagnostics.add_warning(
        column.span,
        fmt::format("column '{}' contains '{}', which suggests maintenance, but such rows are "
                    "counted as failures",
                    column.name, text),
        fmt::format("remove the maintenance rows, or add --by {}",
                    platform::shell_quote(column.name)));
  }
}

void read_table(RecordTable& table, ParsedLifetimeTable& result) {
  const bool is_plain_list = table.data().header().empty();
  const LifetimeColumns columns = is_plain_list
                                      ? LifetimeColumns{.lifetime = &table.columns().front()}
                                      : find_lifetime_columns(table);
  const bool has_dates =
      std::ranges::contains(table.columns(), CellKind::dates, &RecordColumn::kind);
  result.is_outage_log = has_dates && !columns.has_lifetimes() &&
                         (columns.are_outages || columns.repair_time != nullptr);
  if (table.diagnostics.has_errors()) return;
  result.groups = LifetimeReader(table, columns).read();
  result.column_usage_summary = is_plain_list
                                    ? "a single column of lifetimes, all counted as failures"
                                    : describe_columns(columns);
  for (const RecordColumn* unused : table.columns_other_than(columns.used())) {
    if (!unused->name.empty()) result.unused_columns.push_back(unused->name);
    if (columns.group == nullptr) warn_of_maintenance(table, *unused);
  }
}

}  // namespace

ParsedLifetimeTable read_lifetimes(const std::string& path, std::string text,
                                   const LifetimeTableOptions& options) {
  ParsedLifetimeTable result{SourceText(path, normalize_text(std::move(text))), {}, {}, {}, {}};
  RecordTable table(result.source, options);
  if (has_rows_to_read(table)) read_table(table, result);
  result.diagnostics = table.diagnostics.sorted();
  if (table.diagnostics.has_errors()) result.groups.clear();
  return result;
}

}  // namespace nines
