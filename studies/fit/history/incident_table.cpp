// Reads a CSV of incidents, each with a begin, an end and a component.
#include <algorithm>
#include <array>
#include <cmath>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/fit/date_ranges.hpp"
#include "studies/fit/history/records.hpp"
#include "studies/fit/rows.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::history {
namespace {

/// Headers without spaces and punctuation, the most specific first. "name" or "id" may follow.
constexpr std::array kComponentHeaders{"host",     "server",    "node",       "instance",
                                       "device",   "machine",   "rechner",    "geraet",
                                       "호스트",   "호스트명",  "서버",       "서버명",
                                       "장비",     "장비명",    "cmdbci",     "configurationitem",
                                       "ci",       "component", "components", "komponente",
                                       "구성요소", "asset",     "target",     "monitor",
                                       "system",   "service",   "dienst",     "서비스"};
/// Page sizes at which PagerDuty, Jira and ServiceNow cut an export.
constexpr std::array<std::size_t, 3> kExportLimits{100, 1'000, 10'000};

class IncidentTableReader {
 public:
  IncidentTableReader(const SourceText& source, RecordOptions options, Records& records)
      : source_(source), options_(std::move(options)), records_(records) {
    options_.table.date_range_meaning = "outages";
  }

  void read() {
    if (csv_.unclosed_quote()) {
      diagnostics_.add_error(*csv_.unclosed_quote(), "this cell has no closing quote",
                             "add the closing quote; double any quote inside a cell");
    } else if (!is_header_alone()) {
      read_rows(find_rows());
    }
    // A skipped row would be a failure less, so these are errors.
    diagnostics_.add_error(problems_.invalid_dates, "is not a valid date",
                           "write dates as 2025-03-01 14:05");
    diagnostics_.add_error(problems_.missing_times, "is not a time of day", "write 14:05");
    diagnostics_.add_error(problems_.reversed_dates, "is earlier than the start",
                           "correct the date; if the clocks changed, export the times in UTC");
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

  /// True for the export of a period without incidents.
  bool is_header_alone() const {
    bool names_end = false;
    for (std::size_t c = 1; csv_.row_count() == 1 && c < csv_.column_count(0); ++c) {
      if (parse_date(csv_.cell(0, c).text).is_valid()) return false;
      names_end = names_end || names_an_end(split_folded_words(csv_.cell(0, c).text));
    }
    return names_end;
  }
  static bool names_an_end(const std::vector<std::string>& words) {
    return name_match_rank(ColumnRole::restore_date, words) > 0 ||
           name_match_rank(ColumnRole::removal_date, words) > 0;
  }

  /// Assigns the columns, and returns the rows with incidents; none after an error.
  std::vector<std::size_t> find_rows() {
    const auto header = csv_.row_count() > 1 ? find_header_row(csv_, options_.table) : std::nullopt;
    const std::size_t end = header ? find_table_end(csv_, *header) : 0;
    if (header && end > *header + 1) {
      columns_ = profile_columns(csv_, *header, end);
      Diagnostics of_lifetimes;
      roles_ = assign_roles(columns_, options_.table, of_lifetimes);
    }
    if (!header || !roles_.is_outage_log) {
      diagnostics_.add_error(SourceSpan{0, 0}, "found no columns with the start and end of outages",
                             kIncidentCsvHint);
      return {};
    }
    if (end < csv_.row_count()) {
      diagnostics_.add_warning(csv_.cell(end, 0).span, "another table begins here and is skipped",
                               "save it in a separate file");
    }
    find_component_column();
    records_.notes["columns"].push_back(fmt::format(
        "{} from '{}' to '{}'", component_ ? "'" + columns_[*component_].name + "'" : "outages",
        columns_[*roles_.failure_date].name, columns_[*roles_.restore_date].name));
    return select_data_rows(
        csv_, columns_,
        {*header, *header + 1, end, columns_[*roles_.failure_date].csv_column_index}, source_,
        diagnostics_);
  }

  void find_component_column() {
    const auto look_for = [&](const std::string& wanted) {
      for (std::size_t c = 0; c < columns_.size() && !component_; ++c) {
        if (join(columns_[c].name_words, "") == wanted) component_ = c;
      }
    };
    if (options_.component_column.empty()) {
      for (const std::string header : kComponentHeaders) {
        for (const std::string& name :
             {header, header + "name", "affected" + header, header + "id"})
          look_for(name);
      }
      return;
    }
    look_for(join(split_folded_words(options_.component_column), ""));
    if (component_) return;
    diagnostics_.add_error(columns_[0].header_cell.span,
                           fmt::format("no column named '{}'", options_.component_column),
                           "one of: " + join(columns_, ", ", &CsvColumnProfile::name));
  }

  void read_rows(const std::vector<std::size_t>& rows) {
    if (rows.empty()) return;
    const auto cells_of = [&](std::size_t column) {
      ColumnCells cells{columns_[column].name, columns_[column].header_cell.span, {}};
      for (const std::size_t row : rows) cells.cells.push_back(cell(row, column));
      return cells;
    };
    const ColumnCells begins = cells_of(*roles_.failure_date);
    const ColumnCells ends = cells_of(*roles_.restore_date);
    CellFormatDetector detector(options_.table, csv_.separator(), diagnostics_);
    dates_.set_observation_end(detector.detect_date_order({&begins, &ends}), "", {}, {});
    if (diagnostics_.has_errors()) return;
    for (const std::size_t row : rows) read_row(row);
    if (contains(kExportLimits, rows.size()))
      records_.notes["a round number of rows, so the export may be cut"].push_back(source_.path());
  }

  /// Looks only at short cells, which are categories. A description may mention work as a cause.
  bool has_category(std::size_t row, bool (*matches)(std::string_view)) const {
    for (std::size_t c = 0; c < columns_.size(); ++c) {
      const std::string_view text = cell(row, c).text;
      if (c != component_ && !columns_[c].is_mostly_dates() && std::ranges::count(text, ' ') < 2 &&
          matches(text))
        return true;
    }
    return false;
  }

  bool is_marked_closed(std::size_t row) const {
    const std::optional<std::size_t> state = roles_.incident_state;
    return state && parse_incident_closed(columns_[*state].name_words, cell(row, *state).text)
                        .value_or(false);
  }

  void read_row(std::size_t row) {
    const bool has_end = dates_.has_date(row, roles_.restore_date);
    const auto begin_s = dates_.read_timestamp_s(row, *roles_.failure_date);
    const auto end_s = has_end ? dates_.read_timestamp_s(row, *roles_.restore_date) : HUGE_VAL;
    if (!begin_s || !end_s) return;
    if (*end_s < *begin_s)
      return problems_.reversed_dates.add(cell(row, *roles_.restore_date).span, source_);
    ProblemCellTally place;
    place.add(cell(row, *roles_.failure_date).span, source_);
    const std::string line = fmt::format("{}:{}", source_.path(), place.first_line_numbers[0]);
    if (!has_end && is_marked_closed(row))
      return records_.notes["left out, closed without an end"].push_back(line);
    if (has_category(row, [](std::string_view text) { return fold_text(text) == "not observed"; }))
      return records_.unobserved.push_back({*begin_s, *end_s});
    if (!options_.keeps_planned_work && has_category(row, mentions_maintenance))
      return records_.notes["left out, planned work"].push_back(line);
    const bool is_named = component_ && !is_missing_value(cell(row, *component_).text);
    ComponentRecords& component =
        records_.by_component[is_named ? without_control_characters(
                                             fold_text(cell(row, *component_).text))
                                       : line];
    component.is_unnamed = !is_named;
    component.down.push_back({*begin_s, *end_s});
  }

  const SourceText& source_;
  RecordOptions options_;
  Records& records_;
  CsvTable csv_{source_.text()};
  TableDiagnostics diagnostics_{source_};
  std::vector<CsvColumnProfile> columns_;
  ColumnIndicesByRole roles_;
  std::optional<std::size_t> component_;
  ProblemCellsByKind problems_;
  DateRangeReader dates_{{csv_, columns_, roles_, source_}, problems_, diagnostics_};
};

}  // namespace

RecordKind add_incident_table(const std::string& path, std::string text,
                              const RecordOptions& options, Records& records) {
  if (const std::string format = detect_non_csv_format(text); !format.empty()) {
    throw std::invalid_argument(
        fmt::format("{}: the file is {}\nhint: {}", path, format, kIncidentCsvHint));
  }
  const SourceText source(path, convert_to_utf8(std::move(text)));
  IncidentTableReader(source, options, records).read();
  return RecordKind::incidents;
}

}  // namespace nines::history
