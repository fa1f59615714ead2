#include "studies/records/table.hpp"

#include <algorithm>
#include <cmath>
#include <unordered_map>

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "studies/records/date_ranges.hpp"
#include "studies/records/messages.hpp"
#include "studies/records/rows.hpp"
#include "studies/records/usage.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxLifetimes = 20'000'000;

CommaRole comma_role_for(const std::string& decimal) {
  return decimal == ","   ? CommaRole::decimal_mark
         : decimal == "." ? CommaRole::separator
                          : CommaRole::unknown;
}

class LifetimeReader {
 public:
  LifetimeReader(const std::string& path, std::string text, const LifetimeTableOptions& options)
      : non_csv_format_name_(detect_non_csv_format(text)),
        result_{SourceText(path, std::move(text)), {}, {}, {}, {}},
        options_(options),
        csv_(result_.source.text(), comma_role_for(options.decimal_mark)),
        diagnostics_(result_.source),
        detector_(options, csv_.separator(), diagnostics_) {}

  ParsedLifetimeTable read() {
    if (!non_csv_format_name_.empty()) {
      diagnostics_.add_error(SourceSpan{0, 0}, fmt::format("the file is {}", non_csv_format_name_),
                             "save the table as CSV");
    } else if (const auto byte = find_foreign_encoding(result_.source.text())) {
      diagnostics_.add_error(*byte, "the table is not UTF-8", kEncodingHint);
    } else if (csv_.unclosed_quote()) {
      diagnostics_.add_error(*csv_.unclosed_quote(), "this cell has no closing quote",
                             "add the closing quote; double any quote inside a cell");
    } else if (csv_.row_count() == 0) {
      diagnostics_.add_error(SourceSpan{0, 0}, "the file has no rows",
                             "write one time per line, or a table with a header");
    } else if (is_headerless_list()) {
      read_headerless_list();
    } else {
      read_table();
    }
    report_cell_problems();
    result_.is_outage_log =
        roles_.is_outage_log || (roles_.repair_time && !roles_.has_lifetimes() &&
                                 std::ranges::any_of(columns_, &CsvColumnProfile::is_mostly_dates));
    result_.diagnostics = diagnostics_.sorted();
    if (diagnostics_.has_errors()) result_.groups.clear();
    return std::move(result_);
  }

 private:
  using ColumnIndex = std::optional<std::size_t>;

  /// Reports bad cells: a warning for up to 2 % of rows, else an error (the table may be misread).
  void report_bad_cells(const ProblemCellTally& cells, const std::string& message,
                        const std::string& hint) {
    constexpr std::size_t kMinRowsPerBadCell = 50;
    if (cells.count * kMinRowsPerBadCell > data_rows_.size()) {
      diagnostics_.add_error(cells, message, hint);
    } else if (cells.count > 0) {
      diagnostics_.add_warning(cells,
                               fmt::format("'{}' {}, so it is skipped",
                                           result_.source.text_at(cells.first_span), message),
                               hint);
    }
  }

  void report_cell_problems() {
    diagnostics_.add_warning(problems_.missing_times, "skipped rows with a missing time");
    report_bad_cells(problems_.invalid_times, "is not a positive duration",
                     "write 812.5 or 812.5d");
    report_bad_cells(
        problems_.wrong_decimal_marks, "uses a different decimal separator from the other cells",
        decimal_mark_ == DecimalMark::comma ? "use a decimal comma" : "use a decimal point");
    report_bad_cells(problems_.invalid_dates, "is not a valid date", "write dates as 2024-03-01");
    report_bad_cells(problems_.reversed_dates, "is earlier than the start date",
                     "correct the date");
    report_bad_cells(invalid_entry_ages_, "is not a valid age",
                     "write 0 for units observed since installation");
    diagnostics_.add_warning(ended_before_entry_,
                             "skipped lifetimes that ended before their observation began");
    report_incident_warnings();
    if (problems_.zero_times.count == 0 || diagnostics_.has_errors()) return;
    const bool replaced = replace_zero_times_with_half_shortest(&LifetimeGroup::lifetimes) &&
                          replace_zero_times_with_half_shortest(&LifetimeGroup::repair_times);
    if (replaced) {
      diagnostics_.add_warning(problems_.zero_times,
                               "times of 0 are replaced by half of the shortest positive time");
    } else {
      diagnostics_.add_error(problems_.zero_times, "is not a positive duration",
                             "write 812.5 or 812.5d");
    }
  }

  void report_incident_warnings() {
    if (open_incidents_.count > 0 && options_.observation_end_date.empty() &&
        date_range_reader_.end_of_observation_s()) {
      diagnostics_.add_warning(
          open_incidents_,
          fmt::format("an incident without an end date counts as still open on {}, the latest date "
                      "in the table",
                      format_long_date(*date_range_reader_.end_of_observation_s())),
          "add --until with the date and time of the export");
    }
    diagnostics_.add_warning(opened_at_observation_end_,
                             "skipped open incidents that began on the latest date in the table",
                             "add --until with the date and time of the export");
    if (unknown_states_.count == 0) return;
    diagnostics_.add_warning(
        unknown_states_,
        fmt::format("ignored status '{}', which is not recognised as open or closed",
                    result_.source.text_at(unknown_states_.first_span)),
        "add --failed with the status values that mean closed");
  }

  /// Replaces each time of 0, which is below the data's resolution, by half the shortest positive
  /// time. Returns false if there are zeros but no positive time.
  bool replace_zero_times_with_half_shortest(std::vector<Lifetime> LifetimeGroup::*series) {
    bool has_zero = false;
    double shortest_s = 1e300;
    for (const LifetimeGroup& group : result_.groups) {
      for (const Lifetime& lifetime : group.*series) {
        has_zero = has_zero || lifetime.time_s == 0;
        if (lifetime.time_s > 0) shortest_s = std::min(shortest_s, lifetime.time_s);
      }
    }
    for (LifetimeGroup& group : result_.groups) {
      for (Lifetime& lifetime : group.*series) {
        if (lifetime.time_s == 0) lifetime.time_s = 0.5 * shortest_s;
      }
    }
    return !has_zero || shortest_s < 1e300;
  }

  // ---- Plain lists of times ----

  /// Returns true for a comment, such as "# hours" or "# days to failure", that acts as a header.
  static bool is_unit_comment(std::string_view comment) {
    const std::vector<std::string> words = split_folded_words(comment);
    const bool mentions_duration = name_match_rank(ColumnRole::lifetime, words) > 0 ||
                                   name_match_rank(ColumnRole::repair_time, words) > 0;
    return (mentions_duration && parse_header_unit(comment).unit_s) ||
           (!words.empty() && seconds_per_unit(words.back()));
  }

  bool is_headerless_list() const {
    std::size_t first = 0;
    for (; first + 1 < csv_.row_count() && is_comment_or_footnote(csv_.cell(first, 0).text);
         ++first) {
      for (std::size_t c = 0; c < csv_.column_count(first); ++c) {
        if (is_unit_comment(csv_.cell(first, c).text)) return false;
      }
    }
    for (std::size_t c = 0; c < csv_.column_count(first); ++c) {
      const std::string_view text = csv_.cell(first, c).text;
      if (!parse_cell_duration(text, DecimalMark::point, 0.0) &&
          !parse_cell_duration(text, DecimalMark::comma, 0.0)) {
        return false;
      }
    }
    const bool follows_header =
        first > 0 && csv_.column_count(first) == csv_.column_count(first - 1);
    return csv_.column_count(first) == 1 || (csv_.row_count() == first + 1 && !follows_header);
  }

  void read_headerless_list() {
    ColumnCells list;
    ProblemCellTally remarks;
    for (std::size_t r = 0; r < csv_.row_count(); ++r) {
      for (std::size_t c = 0; c < csv_.column_count(r); ++c) {
        const CsvCell cell = csv_.cell(r, c);
        if (is_comment_or_footnote(cell.text)) {
          remarks.add(cell.span, result_.source);
          break;  // the remaining cells belong to the comment
        }
        list.cells.push_back(cell);
      }
    }
    list.header_span = list.cells[0].span;
    if (csv_.is_comma_ambiguous()) {
      diagnostics_.add_error(
          list.header_span,
          fmt::format("'{}' is ambiguous: it could be one number or two cells", list.cells[0].text),
          "add --decimal , if it is one number; otherwise add a header row");
      return;
    }
    diagnostics_.add_warning(remarks, "skipped comments");
    decimal_mark_ = detector_.detect_decimal_mark({&list});
    const double unit_s =
        detector_.detect_unit_s(list, CellFormatDetector::TimeKind::lifetime, decimal_mark_, {});
    for (const CsvCell& cell : list.cells) {
      if (is_missing_value(cell.text)) {
        problems_.missing_times.add(cell.span, result_.source);
      } else if (const auto lifetime = read_duration(cell, decimal_mark_, unit_s)) {
        find_or_add_group("").lifetimes.push_back(*lifetime);
      }
    }
    warn_if_last_value_is_total(list);
    result_.column_usage_summary = "a single column of lifetimes, all counted as failures";
  }

  // ---- Tables with a header ----

  void read_table() {
    const auto header_row = find_header_row(csv_, options_);
    if (!header_row) {
      diagnostics_.add_error(csv_.cell(0, 0).span, "the table has no header row",
                             "write the column names in the first line, such as days,status");
      return;
    }
    const std::size_t end_row = find_table_end(csv_, *header_row);
    columns_ = profile_columns(csv_, *header_row, end_row);
    if (end_row == *header_row + 1) {
      diagnostics_.add_error(columns_[0].header_cell.span,
                             "the table has no rows below the header");
      return;
    }
    Diagnostics role_diagnostics;
    roles_ = assign_roles(columns_, options_, role_diagnostics);
    diagnostics_.add_all(role_diagnostics);
    if (diagnostics_.has_errors()) return;
    if (end_row < csv_.row_count()) {
      diagnostics_.add_warning(csv_.cell(end_row, 0).span,
                               "another table begins here and is skipped",
                               "save it in a separate file");
    }
    // In an outage log, identify data rows by date: an open incident may have no duration yet.
    const ColumnIndex time_column = roles_.lifetime ? roles_.lifetime
                                    : roles_.repair_time && !roles_.is_outage_log
                                        ? roles_.repair_time
                                    : roles_.start_date ? roles_.start_date
                                                        : roles_.failure_date;
    std::size_t first_data_row = *header_row + 1;
    if (is_units_row(first_data_row)) units_row_index_ = first_data_row++;
    data_rows_ = select_data_rows(
        csv_, columns_,
        {*header_row, first_data_row, end_row, columns_[*time_column].csv_column_index},
        result_.source, diagnostics_);
    warn_of_rows_above_header(*header_row);
    if (!diagnostics_.has_errors()) read_rows();
  }

  /// Warns if the skipped rows above the header look like data rather than titles.
  void warn_of_rows_above_header(std::size_t header_row) {
    ProblemCellTally above;
    for (std::size_t r = 0; r < header_row; ++r) {
      const CsvCell last = csv_.cell(r, csv_.column_count(r) - 1);
      if (csv_.column_count(r) > 1 && parse_cell_number(last.text, decimal_mark_)) {
        above.add(csv_.cell(r, 0).span, result_.source);
      }
    }
    if (above.count > 1) diagnostics_.add_warning(above, "skipped rows above the header");
  }

  CsvCell cell(std::size_t row, std::size_t column) const {
    return csv_.cell(row, columns_[column].csv_column_index);
  }

  /// Returns true if `row` is a second header row that holds units, such as "days" under "age".
  bool is_units_row(std::size_t row) const {
    for (const ColumnIndex column : {roles_.lifetime, roles_.repair_time}) {
      if (!column) continue;
      const auto words = split_folded_words(cell(row, *column).text);
      if (words.size() == 1 && seconds_per_unit(words[0])) return true;
    }
    return false;
  }

  ColumnCells column_cells(std::size_t column) const {
    ColumnCells cells{columns_[column].name, columns_[column].header_cell.span, {}};
    cells.cells.reserve(data_rows_.size());
    for (const std::size_t row : data_rows_) cells.cells.push_back(cell(row, column));
    return cells;
  }

  /// The cells of a column of durations, and the unit for cells that do not state one.
  struct DurationColumn {
    ColumnCells column_data;
    double unit_s = 0.0;
  };

  void read_rows() {
    prepare_duration_columns();
    prepare_date_columns();
    if (roles_.status) prepare_status_column();
    if (roles_.incident_state && !options_.failed_status_words.empty() && !roles_.has_lifetimes()) {
      is_failure_by_status_ = detector_.classify_statuses(column_cells(*roles_.incident_state));
    }
    if (diagnostics_.has_errors()) return;
    drop_implausible_entry_age_column();
    for (std::size_t i = 0; i < data_rows_.size(); ++i) read_row(i);
    report_column_usage();
    if (columns_.size() == 1) warn_if_last_value_is_total(lifetime_column_.column_data);
  }

  /// Loads the lifetime, repair and entry columns, and detects their decimal mark and units.
  void prepare_duration_columns() {
    const ColumnIndex entry = roles_.delayed_entry_is_date ? ColumnIndex() : roles_.delayed_entry;
    std::vector<const ColumnCells*> numeric_columns;
    for (const auto& [column_index, durations] : {std::pair(roles_.lifetime, &lifetime_column_),
                                                  {roles_.repair_time, &repair_column_},
                                                  {entry, &entry_age_column_}}) {
      if (!column_index) continue;
      durations->column_data = column_cells(*column_index);
      numeric_columns.push_back(&durations->column_data);
    }
    if (!numeric_columns.empty()) decimal_mark_ = detector_.detect_decimal_mark(numeric_columns);
    const auto unit_row_text = [&](std::size_t column) {
      return units_row_index_ ? cell(*units_row_index_, column).text : std::string_view();
    };
    using TimeKind = CellFormatDetector::TimeKind;
    if (roles_.lifetime) {
      lifetime_column_.unit_s =
          detector_.detect_unit_s(lifetime_column_.column_data, TimeKind::lifetime, decimal_mark_,
                                  unit_row_text(*roles_.lifetime));
    }
    if (roles_.repair_time) {
      repair_column_.unit_s =
          detector_.detect_unit_s(repair_column_.column_data, TimeKind::repair, decimal_mark_,
                                  unit_row_text(*roles_.repair_time));
    }
    if (!entry) return;
    const auto has_no_unit = [&](const CsvCell& csv_cell) {
      const auto time = parse_cell_duration(csv_cell.text, decimal_mark_, 0.0);
      return time && !time->has_unit;
    };
    const bool uses_column_unit =
        std::ranges::any_of(lifetime_column_.column_data.cells, has_no_unit);
    entry_age_column_.unit_s = detector_.detect_entry_age_unit_s(
        entry_age_column_.column_data, decimal_mark_, unit_row_text(*entry),
        uses_column_unit ? std::optional(lifetime_column_.unit_s) : std::nullopt);
  }

  /// Drops a guessed entry-age column whose values often exceed the lifetimes, e.g. serial numbers.
  void drop_implausible_entry_age_column() {
    constexpr std::size_t kMinRowsPerLateEntry = 10;
    if (!options_.delayed_entry_column.empty() || entry_age_column_.column_data.cells.empty() ||
        !roles_.lifetime)
      return;
    const auto seconds = [&](const DurationColumn& durations, std::size_t i) {
      const auto time =
          parse_cell_duration(durations.column_data.cells[i].text, decimal_mark_, durations.unit_s);
      return time ? time->seconds_or_bare_number * (time->has_unit ? 1.0 : durations.unit_s)
                  : std::nan("");
    };
    std::size_t late_entries = 0;
    for (std::size_t i = 0; i < data_rows_.size(); ++i)
      late_entries += seconds(entry_age_column_, i) > seconds(lifetime_column_, i) ? 1 : 0;
    if (late_entries < 2 || late_entries * kMinRowsPerLateEntry <= data_rows_.size()) return;
    diagnostics_.add_warning(entry_age_column_.column_data.header_span,
                             fmt::format("column '{}' is not used as the age at which observation "
                                         "began: it exceeds '{}' in {} rows",
                                         entry_age_column_.column_data.name,
                                         lifetime_column_.column_data.name, late_entries),
                             "if the lifetimes are measured from that age, add the age to them; "
                             "otherwise add --entry none");
    roles_.delayed_entry.reset();
  }

  void report_column_usage() {
    const ColumnUsage usage = describe_column_usage(columns_, roles_);
    result_.column_usage_summary = usage.summary;
    for (const std::size_t i : usage.unused_columns) {
      const CsvColumnProfile& c = columns_[i];
      result_.unused_columns.push_back(c.name);
      if (c.first_maintenance_mention.empty() || roles_.group) continue;
      diagnostics_.add_warning(
          c.header_cell.span,
          fmt::format("column '{}' contains '{}', which suggests maintenance, but such rows are "
                      "counted as failures",
                      c.name, c.first_maintenance_mention),
          fmt::format("remove the maintenance rows, or add --by {}", shell_quote(c.name)));
    }
  }

  /// Warns if the last value equals the sum of the others, and so may be an unlabelled total.
  void warn_if_last_value_is_total(const ColumnCells& column) {
    double sum = 0.0;
    double last = 0.0;
    for (const CsvCell& cell : column.cells) {
      sum += last;
      last = parse_cell_duration(cell.text, decimal_mark_, 0.0)
                 .value_or(CellDuration{})
                 .seconds_or_bare_number;
    }
    if (column.cells.size() > 3 && std::fabs(last - sum) < 1e-9 * sum) {
      diagnostics_.add_warning(column.cells.back().span,
                               "the last value equals the sum of the others, so it may be a total",
                               "remove the line if it is a total");
    }
  }

  void prepare_date_columns() {
    std::vector<std::size_t> dates;  // in the expected chronological order
    for (const ColumnIndex column :
         {roles_.start_date, roles_.failure_date, roles_.removal_date, roles_.restore_date}) {
      if (column) dates.push_back(*column);
    }
    if (dates.empty()) return;
    std::vector<ColumnCells> columns;
    for (const std::size_t column : dates) columns.push_back(column_cells(column));
    std::vector<const ColumnCells*> pointers;
    for (const ColumnCells& column : columns) pointers.push_back(&column);
    date_range_reader_.set_observation_end(detector_.detect_date_order(pointers),
                                           options_.observation_end_date, data_rows_, dates);
  }

  void prepare_status_column() {
    ColumnCells status = column_cells(*roles_.status);
    if (roles_.lifetime) {  // ignore the status of rows without a lifetime
      std::size_t kept = 0;
      for (std::size_t i = 0; i < status.cells.size(); ++i) {
        if (!is_missing_value(lifetime_column_.column_data.cells[i].text))
          status.cells[kept++] = status.cells[i];
      }
      status.cells.resize(kept);
    }
    is_failure_by_status_ = detector_.classify_statuses(status);
  }

  void read_row(std::size_t i) {
    const std::size_t row = data_rows_[i];
    LifetimeGroup& row_group =
        find_or_add_group(roles_.group ? cell(row, *roles_.group).text : std::string_view());
    std::optional<Lifetime> lifetime;
    if (roles_.lifetime) {
      const CsvCell& time = lifetime_column_.column_data.cells[i];
      if (is_missing_value(time.text)) {
        problems_.missing_times.add(time.span, result_.source);
      } else {
        lifetime = read_duration(time, decimal_mark_, lifetime_column_.unit_s);
        if (lifetime && lifetime->is_uncensored) lifetime->is_uncensored = ends_in_failure(row);
      }
    } else if (roles_.has_lifetimes_from_dates()) {
      lifetime = read_lifetime_from_dates(row);
    }
    if (lifetime && read_entry_age(row, *lifetime))
      append_copies_per_count_column(row_group.lifetimes, *lifetime, row);
    // A repair time of 0 beside a censored lifetime means that there was no repair.
    const bool has_no_repair = roles_.repair_time && lifetime && !lifetime->is_uncensored &&
                               cell(row, *roles_.repair_time).text == "0";
    if (has_no_repair) return;
    if (const auto repair = read_repair_time(row)) row_group.repair_times.push_back(*repair);
  }

  /// Sets the age at which observation of `lifetime` began. Returns false to leave the row out.
  bool read_entry_age(std::size_t row, Lifetime& lifetime) {
    if (!roles_.delayed_entry) return true;
    const CsvCell entry = cell(row, *roles_.delayed_entry);
    if (is_missing_value(entry.text)) return true;  // empty cell: observed from age 0
    if (roles_.delayed_entry_is_date) {
      const auto start_s = date_range_reader_.read_timestamp_s(row, *roles_.start_date);
      const auto entry_date_s = date_range_reader_.read_timestamp_s(row, *roles_.delayed_entry);
      if (!start_s || !entry_date_s) return false;
      lifetime.left_truncation_age_s = std::max(0.0, *entry_date_s - *start_s);
    } else {
      const auto age = parse_cell_duration(entry.text, decimal_mark_, entry_age_column_.unit_s);
      if (!age || !(age->seconds_or_bare_number >= 0)) {
        invalid_entry_ages_.add(entry.span, result_.source);
        return false;
      }
      lifetime.left_truncation_age_s =
          age->seconds_or_bare_number * (age->has_unit ? 1.0 : entry_age_column_.unit_s);
    }
    if (lifetime.left_truncation_age_s == 0 || lifetime.left_truncation_age_s < lifetime.time_s)
      return true;
    ended_before_entry_.add(entry.span, result_.source);
    return false;
  }

  /// Returns the row's repair time, if any. The time of an open incident is right-censored.
  std::optional<Lifetime> read_repair_time(std::size_t row) {
    const bool has_begin = date_range_reader_.has_date(row, roles_.failure_date);
    const bool has_end = date_range_reader_.has_date(row, roles_.restore_date);
    const std::optional<bool> is_closed = has_end ? true : is_incident_closed(row);
    if (roles_.repair_time && !is_missing_value(cell(row, *roles_.repair_time).text)) {
      const CsvCell time = cell(row, *roles_.repair_time);
      // Some ticket systems write a duration of 0 until the incident is closed.
      const bool is_open = !is_closed.value_or(!roles_.restore_date);
      if (!is_open || time.text != "0") {
        auto repair = read_duration(time, decimal_mark_, repair_column_.unit_s);
        if (repair && is_open) repair->is_uncensored = false;
        return repair;
      }
    } else if (!roles_.repair_time && has_begin && has_end) {
      const auto repair_s = date_range_reader_.read_time_between_dates_s(row, *roles_.failure_date,
                                                                         *roles_.restore_date);
      return repair_s ? std::optional(Lifetime{*repair_s}) : std::nullopt;
    }
    if (has_begin && roles_.restore_date && !is_closed.value_or(false))
      return read_unresolved_repair_time(row);
    if (!roles_.has_lifetimes()) {
      const std::size_t column = roles_.repair_time ? *roles_.repair_time : *roles_.failure_date;
      problems_.missing_times.add(cell(row, column).span, result_.source);
    }
    return std::nullopt;
  }

  /// Returns a repair time censored at the component's removal, or else at the end of observation.
  std::optional<Lifetime> read_unresolved_repair_time(std::size_t row) {
    const bool was_removed = roles_.removal_date != roles_.restore_date &&
                             date_range_reader_.has_date(row, roles_.removal_date);
    const auto time_s = was_removed ? date_range_reader_.read_time_between_dates_s(
                                          row, *roles_.failure_date, *roles_.removal_date)
                                    : date_range_reader_.read_time_until_observation_end_s(
                                          row, *roles_.failure_date);
    ProblemCellTally& flagged = time_s ? open_incidents_ : opened_at_observation_end_;
    if (!was_removed) flagged.add(cell(row, *roles_.failure_date).span, result_.source);
    return time_s ? std::optional(Lifetime{*time_s, false}) : std::nullopt;
  }

  /// Returns whether the row's incident is closed, or nullopt if the table does not say.
  std::optional<bool> is_incident_closed(std::size_t row) {
    if (!roles_.incident_state) return std::nullopt;
    const CsvCell state = cell(row, *roles_.incident_state);
    if (!roles_.has_lifetimes() && !is_failure_by_status_.empty())
      return is_failure_by_status_.at(state.text);
    const auto is_closed =
        parse_incident_closed(columns_[*roles_.incident_state].name_words, state.text);
    if (!is_closed && !is_missing_value(state.text) && !roles_.has_lifetimes()) {
      unknown_states_.add(state.span, result_.source);
    }
    return is_closed;
  }

  void append_copies_per_count_column(std::vector<Lifetime>& lifetimes, const Lifetime& lifetime,
                                      std::size_t row) {
    double count = 1.0;
    if (roles_.count) {
      const CsvCell count_cell = cell(row, *roles_.count);
      count = parse_cell_number(count_cell.text, decimal_mark_).value_or(-1.0);
      if (count < 0 || count != std::floor(count) ||
          count + static_cast<double>(lifetimes.size()) > kMaxLifetimes) {
        diagnostics_.add_error(count_cell.span,
                               fmt::format("'{}' is not a valid number of units", count_cell.text));
        return;
      }
    }
    lifetimes.insert(lifetimes.end(), static_cast<std::size_t>(count), lifetime);
  }

  bool ends_in_failure(std::size_t row) const {
    if (roles_.status) {
      const auto it = is_failure_by_status_.find(cell(row, *roles_.status).text);
      return it == is_failure_by_status_.end() || it->second;
    }
    const ColumnIndex end = roles_.failure_date ? roles_.failure_date : roles_.removal_date;
    return !end || !is_end_date_placeholder(cell(row, *end).text);
  }

  /// Returns the lifetime from the start date to the failure, removal or end of observation.
  std::optional<Lifetime> read_lifetime_from_dates(std::size_t row) {
    const CsvCell start_cell = cell(row, *roles_.start_date);
    if (is_missing_value(start_cell.text)) {
      problems_.missing_times.add(start_cell.span, result_.source);
      return std::nullopt;
    }
    const ColumnIndex failure_column =
        date_range_reader_.has_date(row, roles_.failure_date) ? roles_.failure_date : ColumnIndex();
    const ColumnIndex end = failure_column || !date_range_reader_.has_date(row, roles_.removal_date)
                                ? failure_column
                                : roles_.removal_date;
    // If the table has a column of failure dates, a removal without a failure is censored.
    const bool is_event = roles_.status ? is_failure_by_status_.at(cell(row, *roles_.status).text)
                                        : end && (failure_column || !roles_.failure_date);
    if (is_event && !end) {  // a failure without a date
      problems_.missing_times.add(start_cell.span, result_.source);
      return std::nullopt;
    }
    const auto time_s =
        end ? date_range_reader_.read_time_between_dates_s(row, *roles_.start_date, *end)
            : date_range_reader_.read_time_until_observation_end_s(row, *roles_.start_date);
    return time_s ? std::optional(Lifetime{*time_s, is_event}) : std::nullopt;
  }

  std::optional<Lifetime> read_duration(const CsvCell& cell, DecimalMark mark, double unit_s) {
    const auto time = parse_cell_duration(cell.text, mark, unit_s);
    if (!time || !(time->seconds_or_bare_number >= 0) || time->seconds_or_bare_number > 1e15) {
      const DecimalMark other =
          mark == DecimalMark::comma ? DecimalMark::point : DecimalMark::comma;
      (parse_cell_duration(cell.text, other, unit_s) && !time ? problems_.wrong_decimal_marks
                                                              : problems_.invalid_times)
          .add(cell.span, result_.source);
      return std::nullopt;
    }
    if (time->seconds_or_bare_number == 0) problems_.zero_times.add(cell.span, result_.source);
    return Lifetime{time->seconds_or_bare_number * (time->has_unit ? 1.0 : unit_s),
                    !time->is_censored};
  }

  LifetimeGroup& find_or_add_group(std::string_view name) {
    const auto [it, inserted] = group_index_by_name_.emplace(name, result_.groups.size());
    if (inserted) result_.groups.push_back({without_control_characters(std::string(name)), {}, {}});
    return result_.groups[it->second];
  }

  std::string non_csv_format_name_;  ///< description of the file's format; empty if it may be CSV
  ParsedLifetimeTable result_;
  const LifetimeTableOptions& options_;
  CsvTable csv_;
  TableDiagnostics diagnostics_;
  CellFormatDetector detector_;
  std::vector<CsvColumnProfile> columns_;
  ColumnIndicesByRole roles_;
  std::vector<std::size_t> data_rows_;  ///< indices of the rows of `csv_` that hold observations
  ColumnIndex units_row_index_;
  std::unordered_map<std::string_view, std::size_t> group_index_by_name_;
  CellFormatDetector::IsFailureByStatus is_failure_by_status_;
  DecimalMark decimal_mark_ = DecimalMark::point;
  DurationColumn lifetime_column_, repair_column_, entry_age_column_;
  ProblemCellsByKind problems_;
  ProblemCellTally invalid_entry_ages_, ended_before_entry_, open_incidents_,
      opened_at_observation_end_, unknown_states_;
  DateRangeReader date_range_reader_{
      {csv_, columns_, roles_, result_.source}, problems_, diagnostics_};
};

}  // namespace

ParsedLifetimeTable read_lifetimes(const std::string& path, std::string text,
                                   const LifetimeTableOptions& options) {
  return LifetimeReader(path, normalize_text(std::move(text)), options).read();
}

}  // namespace nines
