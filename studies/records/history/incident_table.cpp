// Reads a CSV of incidents, each with a start, an end or a duration, and a component.
#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/records/date_ranges.hpp"
#include "studies/records/history/incident_columns.hpp"
#include "studies/records/rows.hpp"
#include "topologies/language/regex.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::history {
namespace {

/// Page sizes at which PagerDuty, Jira and ServiceNow cut an export.
constexpr std::array<std::size_t, 3> kExportLimits{100, 1'000, 10'000};
constexpr double kIncidentDay_s = 86400.0;

/// A cell is a list if its parts are numbered, as in "web-7, web-8", or if one of them is among the
/// `whole_cells` of its column. "Frankfurt, DE", "DC1 web01" and "Backup & Restore" are one name.
std::vector<std::string> split_component_names(const std::string& cell,
                                               const std::set<std::string>& whole_cells) {
  static const std::regex kSeparator = make_regex(R"( *[,;|&+\n] *| (and|und|/) )");
  constexpr std::size_t kMaxListBytes = 2'000;
  if (cell.size() > kMaxListBytes || contains(cell, '(')) return {cell};
  std::vector<std::string> parts(
      std::sregex_token_iterator(cell.begin(), cell.end(), kSeparator, -1), {});
  std::erase(parts, "");
  const auto is_numbered = [](const std::string& part) {
    return part.find_first_of("0123456789") != std::string::npos;
  };
  const bool is_list = std::ranges::all_of(parts, is_numbered) ||
                       std::ranges::any_of(parts, [&](const std::string& part) {
                         return whole_cells.contains(part);
                       });
  return is_list && !parts.empty() ? parts : std::vector{cell};
}

class IncidentTableReader {
 public:
  IncidentTableReader(const SourceText& source, const RecordOptions& options, Records& records)
      : source_(source), options_(options), records_(records) {}

  void read() {
    if (csv_.unclosed_quote()) {
      diagnostics_.add_error(*csv_.unclosed_quote(), "this cell has no closing quote",
                             "add the closing quote; double any quote inside a cell");
    } else if (!is_header_alone()) {
      read_rows(without_other_events(find_rows()));
    }
    // A skipped row would be a failure less, so these are errors.
    diagnostics_.add_error(problems_.invalid_dates, "is not a valid date",
                           "write dates as 2025-03-01 14:05, or choose other columns with "
                           "--start-column and --end-column");
    diagnostics_.add_error(problems_.missing_times, "is not a time of day", "write 14:05");
    diagnostics_.add_error(problems_.invalid_times, "is not a duration", "write 45min or 1h 30min");
    diagnostics_.add_error(
        problems_.reversed_dates, "is earlier than the start",
        "correct the date, or swap the columns with --start-column and --end-column; if "
        "the clocks changed, export the times in UTC");
    std::string text = format_diagnostics(diagnostics_.sorted(), source_);
    records_.warnings += text;
    if (!diagnostics_.has_errors()) return;
    text.pop_back();
    throw std::invalid_argument(text);
  }

 private:
  CsvCell cell(std::size_t row, std::size_t column) const {
    return csv_.cell(row, columns_[column].csv_column_index);
  }
  const std::string& name_of(std::optional<std::size_t> column) const {
    return columns_[column.value()].name;
  }
  std::string line_of(std::size_t row) const {
    return fmt::format("{}:{}", source_.path(),
                       source_.position(cell(row, *roles_.failure_date).span.begin).line);
  }

  /// True for the export of a period without incidents.
  bool is_header_alone() const {
    bool names_end = false;
    for (std::size_t c = 1; csv_.row_count() == 1 && c < csv_.column_count(0); ++c) {
      if (parse_date(csv_.cell(0, c).text).is_valid()) return false;
      const std::vector<std::string> words = split_folded_words(csv_.cell(0, c).text);
      names_end = names_end || is_outage_end_name(words) || is_duration_column_name(words);
    }
    return names_end;
  }

  /// Assigns the columns, and returns the rows with data; none after an error.
  std::vector<std::size_t> find_rows() {
    const auto header = csv_.row_count() > 1 ? find_header_row(csv_, options_.table) : std::nullopt;
    const std::size_t end = header ? find_table_end(csv_, *header) : 0;
    if (!header || end <= *header + 1) {
      diagnostics_.add_error(SourceSpan{0, 0}, "found no header with rows below it",
                             kIncidentCsvHint);
      return {};
    }
    columns_ = profile_columns(csv_, *header, end);
    Diagnostics of_columns;
    roles_ = find_incident_times(columns_, options_.table, of_columns);
    component_ = find_component_column(columns_, options_, of_columns);
    for (const RecordFilter& filter : options_.filters)
      filtered_[filter.column] = find_column_by_name(columns_, filter.column, of_columns);
    diagnostics_.add_all(of_columns);
    if (diagnostics_.has_errors()) return {};
    if (end < csv_.row_count()) {
      diagnostics_.add_warning(csv_.cell(end, 0).span, "another table begins here and is skipped",
                               "save it in a separate file");
    }
    records_.notes["columns"].push_back(fmt::format(
        "{} from '{}' {} '{}'", component_ ? "'" + name_of(component_) + "'" : "outages",
        name_of(roles_.failure_date), roles_.restore_date ? "to" : "for",
        name_of(roles_.restore_date ? roles_.restore_date : roles_.repair_time)));
    std::vector<std::size_t> rows = select_data_rows(
        csv_, columns_,
        {*header, *header + 1, end, columns_[*roles_.failure_date].csv_column_index}, source_,
        diagnostics_);
    if (contains(kExportLimits, rows.size()))
      records_.notes["a round number of rows, so the export may be cut"].push_back(source_.path());
    return rows;
  }

  // ---- Rows that are no failures ----

  /// True if the column may say what kind of event a row is, and `--where` does not choose values.
  bool may_be_category(std::size_t c) const {
    return c != component_ && c != roles_.repair_time && !columns_[c].is_mostly_dates() &&
           !is_party_column_name(columns_[c].name_words) &&
           std::ranges::none_of(options_.filters, [&](const RecordFilter& filter) {
             return !filter.is_negated && filtered_.at(filter.column) == c;
           });
  }

  /// Returns the note under which the row is left out, or "".
  std::string reason_to_leave_out(std::size_t row) {
    const auto value = [&](const std::string& name) { return cell(row, *filtered_[name]).text; };
    if (!passes_filters(options_.filters, value)) return "left out by --where";
    for (const std::size_t c : categories_) {
      const std::string_view text = cell(row, c).text;
      const bool is_planned =
          !options_.keeps_planned_work &&
          (is_planned_work_label(text) || is_planned_work_flag(columns_[c].name_words, text));
      if (!is_planned && !is_void_incident(columns_[c].name_words, text)) continue;
      return without_control_characters(fmt::format("left out, {} (--where {} keeps it)",
                                                    is_planned ? "planned work" : "no outage",
                                                    shell_quote(name_of(c) + "=*")));
    }
    return "";
  }

  std::vector<std::size_t> without_other_events(std::vector<std::size_t> rows) {
    for (std::size_t c = 0; c < columns_.size() && !rows.empty(); ++c) {
      if (may_be_category(c)) categories_.push_back(c);
    }
    std::erase_if(rows, [&](std::size_t row) {
      const std::string reason = reason_to_leave_out(row);
      if (!reason.empty()) records_.notes[reason].push_back(line_of(row));
      return !reason.empty();
    });
    warn_of_counted_categories(rows);
    return rows;
  }

  /// Only the user knows whether a "Warning" or a host in "staging" is an outage.
  void warn_of_counted_categories(const std::vector<std::size_t>& rows) {
    constexpr std::size_t kMaxValues = 6;
    std::vector<std::string> kinds;
    std::optional<CsvCell> example;
    for (const std::size_t c : categories_) {
      ProblemCellTally mentions;
      std::set<std::string_view> values;
      for (const std::size_t row : rows) {
        const std::string_view text = cell(row, c).text;
        if (may_be_no_failure(text) || (!options_.keeps_planned_work && mentions_maintenance(text)))
          mentions.add(cell(row, c).span, source_);
        const bool is_state = c == roles_.incident_state && is_marked_closed(row).has_value() &&
                              classify_status_cell(text) == StatusCellMeaning::unknown;
        if (values.size() <= kMaxValues && !text.empty() && !is_state) values.insert(text);
      }
      const auto filter_for = [&](std::string_view text) {
        return without_control_characters(
            shell_quote(fmt::format("{}!={}", name_of(c), text.substr(0, text.find('\n'))) +
                        (contains(text, '\n') ? "*" : "")));
      };
      diagnostics_.add_warning(mentions, "counted as failures, but may be planned work or tests",
                               fmt::format("--where {} leaves out the first; * matches any text",
                                           filter_for(source_.text_at(mentions.first_span))));
      const CsvColumnProfile& column = columns_[c];
      if (values.size() < 2 || values.size() > std::min(kMaxValues, rows.size() - 1) ||
          (column.is_mostly_durations() && !column.is_boolean()) || column.is_mostly_times_of_day())
        continue;
      kinds.push_back(fmt::format("'{}' ({})", column.name, join(values, ", ")));
      if (!example) example = column.header_cell;
    }
    if (!example || !options_.filters.empty()) return;
    diagnostics_.add_warning(
        example->span,
        "rows count as failures whatever their " + without_control_characters(join(kinds, ", ")),
        "choose rows with --where COLUMN=VALUE or --where 'COLUMN!=VALUE'");
  }

  // ---- Times ----

  void read_rows(const std::vector<std::size_t>& rows) {
    if (rows.empty()) return;
    const auto cells_of = [&](std::optional<std::size_t> column) {
      ColumnCells cells{name_of(column), columns_[*column].header_cell.span, {}};
      for (const std::size_t row : rows) cells.cells.push_back(cell(row, *column));
      return cells;
    };
    const ColumnCells begins =
        cells_of(roles_.shared_date ? roles_.shared_date : roles_.failure_date);
    const ColumnCells ends =
        cells_of(roles_.restore_date ? roles_.restore_date : roles_.repair_time);
    CellFormatDetector detector(options_.table, csv_.separator(), diagnostics_);
    std::vector<const ColumnCells*> dates{&begins, &ends};
    if (!roles_.restore_date) {
      dates.pop_back();
      decimal_mark_ = detector.detect_decimal_mark({&ends});
      unit_s_ =
          detector.detect_unit_s(ends, CellFormatDetector::TimeKind::repair, decimal_mark_, {});
    }
    dates_.set_observation_end(detector.detect_date_order(dates), "", {}, {});
    if (diagnostics_.has_errors()) return;
    for (std::size_t row = 0; component_ && row < csv_.row_count(); ++row)
      component_cells_.insert(fold_text(cell(row, *component_).text));
    for (const std::size_t row : rows) read_row(row);
    diagnostics_.add_warning(missing_durations_, "without a duration, these count as still down",
                             "fill it in, or leave the rows out with --where");
    if (missing_starts_.count > 0) {
      diagnostics_.add_error(missing_starts_.first_span, "this row has no start",
                             fmt::format("fill it in, or leave all such rows out with --where {}",
                                         shell_quote(name_of(roles_.failure_date) + "!=")));
    }
    if (other_durations_.count > 0 && options_.table.end_column.empty()) {
      diagnostics_.add_warning(
          other_durations_,
          fmt::format("'{}' is not the time from start to end", name_of(roles_.repair_time)),
          fmt::format("add --duration-column {} to use it, or --end-column {}",
                      shell_quote(name_of(roles_.repair_time)), shell_quote(ends.name)));
    }
    diagnostics_.add_warning(whole_days_, "without a time of day, these outages take no time",
                             "add the times, or a column of durations with --duration-column");
  }

  std::optional<double> read_time_s(std::size_t row, std::size_t column) {
    const auto time_of_day_s = parse_time_of_day(cell(row, column).text);
    if (!time_of_day_s || !roles_.shared_date) return dates_.read_timestamp_s(row, column);
    const auto day_s = dates_.read_timestamp_s(row, *roles_.shared_date);
    if (!day_s) return std::nullopt;
    return std::floor(*day_s / kIncidentDay_s) * kIncidentDay_s + *time_of_day_s;
  }

  std::optional<bool> is_marked_closed(std::size_t row) const {
    const std::optional<std::size_t> state = roles_.incident_state;
    return state ? parse_incident_closed(columns_[*state].name_words, cell(row, *state).text)
                 : std::nullopt;
  }

  /// Returns infinity if the row has no end, and nullopt after an error.
  std::optional<double> read_end_s(std::size_t row, double begin_s) {
    if (!dates_.has_date(row, roles_.restore_date)) return HUGE_VAL;
    const CsvCell end = cell(row, *roles_.restore_date);
    std::optional<double> end_s = read_time_s(row, *roles_.restore_date);
    if (!end_s) return std::nullopt;
    if (*end_s < begin_s && parse_time_of_day(end.text)) *end_s += kIncidentDay_s;
    if (*end_s < begin_s) problems_.reversed_dates.add(end.span, source_);
    if (*end_s == begin_s && std::fmod(begin_s, kIncidentDay_s) == 0)
      whole_days_.add(end.span, source_);
    if (roles_.repair_time && !is_about(cell(row, *roles_.repair_time).text, *end_s - begin_s))
      other_durations_.add(cell(row, *roles_.repair_time).span, source_);
    return end_s;
  }

  /// True unless the duration differs from `length_s` by more than rounding, in every usual unit.
  static bool is_about(std::string_view duration, double length_s) {
    for (const DecimalMark mark : {DecimalMark::point, DecimalMark::comma}) {
      for (const double unit_s : {1e-3, 1.0, 60.0, 3600.0, kIncidentDay_s}) {
        const auto time = parse_cell_duration(duration, mark, unit_s);
        if (time && std::fabs(time->seconds_or_bare_number * (time->has_unit ? 1.0 : unit_s) -
                              length_s) <= 60.0 + 0.1 * length_s)
          return true;
      }
    }
    return is_missing_value(duration);
  }

  /// Without a time of day, the outages of one day are taken to follow each other.
  std::optional<double> read_end_from_duration_s(std::size_t row, double& begin_s) {
    constexpr double kGapBetweenOutages_s = 600.0;
    const CsvCell written = cell(row, *roles_.repair_time);
    const auto time = parse_cell_duration(written.text, decimal_mark_, unit_s_);
    if (is_missing_value(written.text) && !is_marked_closed(row))
      missing_durations_.add(written.span, source_);
    if (!is_marked_closed(row).value_or(true) ||
        (time ? time->is_censored : is_end_date_placeholder(written.text)))
      return HUGE_VAL;
    if (!time || !(time->seconds_or_bare_number >= 0)) {
      problems_.invalid_times.add(written.span, source_);
      return std::nullopt;
    }
    const double length_s = time->seconds_or_bare_number * (time->has_unit ? 1.0 : unit_s_);
    if (std::fmod(begin_s, kIncidentDay_s) == 0 &&
        !parse_date(cell(row, *roles_.failure_date).text).has_time_of_day) {
      double& taken_s = taken_by_day_s_[begin_s];
      if (taken_s + length_s < kIncidentDay_s)
        begin_s += std::exchange(taken_s, taken_s + length_s + kGapBetweenOutages_s);
    }
    return begin_s + length_s;
  }

  void read_row(std::size_t row) {
    if (const CsvCell start = cell(row, *roles_.failure_date); start.text.empty())
      return missing_starts_.add(start.span, source_);
    std::optional<double> begin_s = read_time_s(row, *roles_.failure_date);
    if (!begin_s) return;
    const auto end_s =
        roles_.restore_date ? read_end_s(row, *begin_s) : read_end_from_duration_s(row, *begin_s);
    if (!end_s) return;
    const std::string line = line_of(row);
    if (std::isinf(*end_s) && is_marked_closed(row).value_or(false))
      return records_.notes["left out, closed without an end"].push_back(line);
    if (std::ranges::any_of(categories_, [&](std::size_t c) {
          return fold_text(cell(row, c).text) == "not observed";
        }))
      return records_.unobserved.push_back({*begin_s, *end_s});
    if (std::isinf(*end_s)) records_.notes["no end, so down until --until"].push_back(line);
    std::vector<std::string> names;
    if (component_ && !is_missing_value(cell(row, *component_).text))
      names = split_component_names(fold_text(cell(row, *component_).text), component_cells_);
    for (std::string& name : names) name = without_control_characters(name);
    if (names.size() > 1) records_.notes["counted for each component in the cell"].push_back(line);
    for (const std::string& name : names.empty() ? std::vector{line} : names) {
      records_.by_component[name].is_unnamed = names.empty();
      records_.by_component[name].down.push_back({*begin_s, *end_s});
    }
  }

  const SourceText& source_;
  const RecordOptions& options_;
  Records& records_;
  CsvTable csv_{source_.text()};
  TableDiagnostics diagnostics_{source_};
  std::vector<CsvColumnProfile> columns_;
  ColumnIndicesByRole roles_;
  std::optional<std::size_t> component_;
  std::map<std::string, std::optional<std::size_t>> filtered_;  ///< by the name in `--where`
  std::vector<std::size_t> categories_;
  std::set<std::string> component_cells_;
  DecimalMark decimal_mark_ = DecimalMark::point;
  double unit_s_ = 0.0;
  std::map<double, double> taken_by_day_s_;
  ProblemCellsByKind problems_;
  ProblemCellTally other_durations_, whole_days_, missing_starts_, missing_durations_;
  DateRangeReader dates_{{csv_, columns_, roles_, source_}, problems_, diagnostics_};
};

}  // namespace

RecordKind add_incident_table(const std::string& path, std::string text,
                              const RecordOptions& options, Records& records) {
  if (const std::string format = detect_non_csv_format(text); !format.empty()) {
    throw std::invalid_argument(
        fmt::format("{}: the file is {}\nhint: {}", path, format, kIncidentCsvHint));
  }
  const SourceText source(path, std::move(text));
  if (const auto byte = find_foreign_encoding(source.text())) {
    throw std::invalid_argument(fmt::format("{}:{}: the table is not UTF-8\nhint: {}", path,
                                            source.position(byte->begin).line, kEncodingHint));
  }
  IncidentTableReader(source, options, records).read();
  return RecordKind::incidents;
}

}  // namespace nines::history
