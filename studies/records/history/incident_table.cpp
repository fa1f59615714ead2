// Reads a CSV of incidents, each with a start, an end or a duration, and a component.
#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/records/date_reader.hpp"
#include "studies/records/duration_reader.hpp"
#include "studies/records/history/incident_filter.hpp"
#include "studies/records/outage_columns.hpp"
#include "studies/records/statuses.hpp"
#include "topologies/language/regex.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::history {
namespace {

constexpr double kIncidentDay_s = 86400.0;

/// Folded headers without spaces, the most specific first. "name", "id" or "s" may follow.
constexpr std::array kComponentHeaders{"host",    "server",    "node",       "instance",
                                       "device",  "machine",   "rechner",    "geraet",
                                       "호스트",  "호스트명",  "서버",       "서버명",
                                       "장비",    "장비명",    "cmdbci",     "configurationitem",
                                       "ci",      "component", "komponente", "구성요소",
                                       "asset",   "target",    "monitor",    "system",
                                       "service", "dienst",    "서비스"};

const RecordColumn* find_component_column(const RecordTable& table) {
  for (const std::string header : kComponentHeaders) {
    for (const std::string& name : {header, header + "name", "affected" + header, header + "id",
                                    header + "s", "affected" + header + "s"}) {
      for (const RecordColumn& column : table.columns()) {
        // A number of "servers" is a count.
        const bool is_count = name.ends_with('s') && column.kind == CellKind::numbers;
        if (join(column.words, "") == name && !is_count) return &column;
      }
    }
  }
  return nullptr;
}

/// Names the options for what `found` lacks, with the unused columns that could serve.
void ask_for_outage_columns(RecordTable& table, const OutageColumns& found) {
  RecordColumns dates = table.columns_other_than({found.start, found.end, found.duration});
  std::erase_if(dates, [](const RecordColumn* column) { return column->kind != CellKind::dates; });
  std::string options;
  auto next = dates.begin();
  const auto suggest = [&](const char* option) {
    options += fmt::format(" {} {}", option,
                           next == dates.end() ? "NAME" : platform::shell_quote((*next++)->name));
  };
  if (found.start == nullptr) suggest("--start-column");
  if (found.end == nullptr && found.duration == nullptr)
    suggest(next == dates.end() ? "--duration-column" : "--end-column");
  table.diagnostics.add_error(
      table.columns().front().span,
      fmt::format("cannot tell which column has the {} of an outage",
                  found.start != nullptr ? "end or the duration" : "start"),
      fmt::format("add{}, or name others of: {}\nif there are none, {}", options,
                  join(table.columns(), ", ", &RecordColumn::name), kIncidentCsvHint));
}

/// True unless the duration differs from `length_s` by more than rounding, in every usual unit.
bool is_about(std::string_view duration, double length_s) {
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
      : source_(source), options_(options), records_(records), table_(source, options.table) {}

  /// Returns the warnings. A skipped row would be a failure less, so an unreadable one is an error.
  std::string read() {
    if (!table_.diagnostics.has_errors()) find_columns();
    if (!table_.diagnostics.has_errors()) read_rows();
    std::string text = format_diagnostics(table_.diagnostics.sorted(), source_);
    if (!table_.diagnostics.has_errors()) return text;
    text.pop_back();
    throw std::invalid_argument(text);
  }

 private:
  std::string line_of(std::size_t row) const {
    return fmt::format("{}:{}", source_.path(),
                       source_.position(table_.cell(row, *times_.start).span.begin).line);
  }

  void find_columns() {
    if (table_.data().header().empty())
      return table_.diagnostics.add_error(SourceSpan{0, 0}, "found no header", kIncidentCsvHint);
    component_ = options_.component_column.empty() ? find_component_column(table_)
                                                   : table_.find_column(options_.component_column);
    times_ = find_outage_columns(table_);
    if (table_.diagnostics.has_errors()) return;
    if (times_.start == nullptr || (times_.end == nullptr && times_.duration == nullptr))
      return ask_for_outage_columns(table_, times_);
    details_.columns =
        table_.columns_other_than({component_, times_.start, times_.end, times_.duration});
    std::erase_if(details_.columns, [](const RecordColumn* column) {
      return column->kind == CellKind::dates || column->kind == CellKind::times_of_day;
    });
    details_.state = find_incident_state(
        table_, table_.columns_with({ColumnRole::status, ColumnRole::closed_flag}));
    if (times_.end != nullptr && times_.duration != nullptr && !times_.end->has_time_of_day &&
        options_.table.end_column.empty())
      times_.end = nullptr;
    records_.notes["columns"].push_back(fmt::format(
        "{} from '{}' {} '{}'", component_ != nullptr ? "'" + component_->name + "'" : "outages",
        times_.start->name, times_.end != nullptr ? "to" : "for",
        (times_.end != nullptr ? times_.end : times_.duration)->name));
  }

  void read_rows() {
    for (const std::size_t row : table_.rows) {
      if (component_ != nullptr)
        component_cells_.insert(fold_text(table_.cell(row, *component_).text));
    }
    for (const auto& [row, reason] : leave_out_other_events(table_, details_, options_))
      records_.notes[reason].push_back(line_of(row));
    DateReader dates(table_, {times_.start, times_.end});
    DurationReader durations(table_,
                             {.repair_time = times_.end == nullptr ? times_.duration : nullptr});
    if (table_.diagnostics.has_errors()) return;
    for (const std::size_t row : table_.rows) {
      if (const CsvCell start = table_.cell(row, *times_.start); start.text.empty()) {
        return table_.diagnostics.add_error(
            start.span, "this row has no start",
            fmt::format("fill it in, or leave all such rows out with --where {}",
                        platform::shell_quote(times_.start->name + "!=")));
      }
      const std::optional<double> begin_s = dates.read_s(row, *times_.start);
      if (!begin_s) continue;
      const std::optional<Period> outage = times_.end != nullptr
                                               ? read_until_end(row, *begin_s, dates)
                                               : read_for_duration(row, *begin_s, dates, durations);
      if (outage) add_outage(row, *outage);
    }
  }

  std::optional<Period> read_until_end(std::size_t row, double begin_s, DateReader& dates) {
    if (!dates.has_date(row, times_.end)) return Period{begin_s, HUGE_VAL};
    const std::optional<double> end_s = dates.read_end_s(row, *times_.end, begin_s);
    if (!end_s) return std::nullopt;
    if (*end_s == begin_s && std::fmod(begin_s, kIncidentDay_s) == 0) {
      table_.diagnostics.add_row_warning(
          table_.cell(row, *times_.end).span, "without a time of day, these outages take no time",
          "add the times, or a column of durations with --duration-column");
    }
    if (times_.duration != nullptr && options_.table.end_column.empty() &&
        !is_about(table_.cell(row, *times_.duration).text, *end_s - begin_s)) {
      table_.diagnostics.add_row_warning(
          table_.cell(row, *times_.duration).span,
          fmt::format("'{}' is not the time from start to end", times_.duration->name),
          fmt::format("add --duration-column {} to use it, or --end-column {}",
                      platform::shell_quote(times_.duration->name),
                      platform::shell_quote(times_.end->name)));
    }
    return Period{begin_s, *end_s};
  }

  /// Without a time of day, the outages of one day are taken to follow each other.
  std::optional<Period> read_for_duration(std::size_t row, double begin_s, const DateReader& dates,
                                          DurationReader& durations) {
    constexpr double kGapBetweenOutages_s = 600.0;
    const CsvCell written = table_.cell(row, *times_.duration);
    const std::optional<bool> is_closed = is_incident_closed(table_, row, details_.state);
    if (is_missing_value(written.text) && !is_closed) {
      table_.diagnostics.add_row_warning(written.span,
                                         "without a duration, these count as still down",
                                         "fill it in, or leave the rows out with --where");
    }
    if (is_closed == false ||
        (!is_numeric_cell(written.text) && is_end_date_placeholder(written.text)))
      return Period{begin_s, HUGE_VAL};
    const std::optional<Lifetime> length = durations.read(row, *times_.duration);
    if (!length) return std::nullopt;
    if (!length->is_uncensored) return Period{begin_s, HUGE_VAL};
    if (dates.is_whole_day(row, *times_.start)) {
      double& taken_s = taken_by_day_s_[begin_s];
      if (taken_s + length->time_s < kIncidentDay_s)
        begin_s += std::exchange(taken_s, taken_s + length->time_s + kGapBetweenOutages_s);
    }
    return Period{begin_s, begin_s + length->time_s};
  }

  void add_outage(std::size_t row, Period outage) {
    const std::string line = line_of(row);
    const bool has_end = std::isfinite(outage.end_s);
    if (!has_end && is_incident_closed(table_, row, details_.state) == true)
      return records_.notes["left out, closed without an end"].push_back(line);
    if (std::ranges::any_of(details_.columns, [&](const RecordColumn* column) {
          return fold_text(table_.cell(row, *column).text) == "not observed";
        }))
      return records_.unobserved.push_back(outage);
    if (!has_end) records_.notes["no end, so down until --until"].push_back(line);
    std::vector<std::string> names;
    if (component_ != nullptr && !is_missing_value(table_.cell(row, *component_).text)) {
      names =
          split_component_names(fold_text(table_.cell(row, *component_).text), component_cells_);
    }
    for (std::string& name : names) name = without_control_characters(name);
    if (names.size() > 1) records_.notes["counted for each component in the cell"].push_back(line);
    for (const std::string& name : names.empty() ? std::vector{line} : names) {
      records_.by_component[name].is_unnamed = names.empty();
      records_.by_component[name].down.push_back(outage);
    }
  }

  const SourceText& source_;
  const RecordOptions& options_;
  Records& records_;
  RecordTable table_;
  OutageColumns times_;  ///< with an end, the duration is only a check
  const RecordColumn* component_ = nullptr;
  IncidentDetails details_;
  std::set<std::string> component_cells_;
  std::map<double, double> taken_by_day_s_;
};

}  // namespace

RecordKind add_incident_table(const std::string& path, std::string text,
                              const RecordOptions& options, Records& records) {
  const SourceText source(path, std::move(text));
  records.warnings += IncidentTableReader(source, options, records).read();
  return RecordKind::incidents;
}

}  // namespace nines::history
