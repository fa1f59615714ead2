#include "studies/records/duration_reader.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

constexpr double kDefaultUnit_s = 86400.0;
constexpr double kMaxPlausibleLifetime_d = 20 * 365;
constexpr double kMaxCellNumber = 1e15;

}  // namespace

DurationReader::DurationReader(RecordTable& table, const DurationColumns& columns) : table_(table) {
  const auto [lifetime, repair_time, entry_age] = columns;
  mark_ = detect_decimal_mark({lifetime, repair_time, entry_age});
  if (lifetime != nullptr) {
    reject_minutes_or_months(*lifetime);
    unit_by_column_s_[lifetime] = find_unit_s(*lifetime, ColumnRole::lifetime);
  }
  if (repair_time != nullptr)
    unit_by_column_s_[repair_time] = find_unit_s(*repair_time, ColumnRole::repair_time);
  if (entry_age != nullptr) {
    const bool has_own_unit = lifetime == nullptr || stated_unit_s(*entry_age, UnitScope::column);
    unit_by_column_s_[entry_age] = has_own_unit ? find_unit_s(*entry_age, ColumnRole::entry_age)
                                                : unit_by_column_s_.at(lifetime);
  }
}

DecimalMark DurationReader::detect_decimal_mark(const RecordColumns& columns) {
  if (!table_.options.decimal_mark.empty())
    return table_.options.decimal_mark == "," ? DecimalMark::comma : DecimalMark::point;
  std::vector<CsvCell> cells;
  for (const RecordColumn* column : columns) {
    if (column == nullptr) continue;
    for (const std::size_t row : table_.rows) cells.push_back(table_.cell(row, *column));
  }
  const DecimalMarkEvidence found =
      table_.data().find_decimal_mark(cells, AssumeDecimalPoint::if_comma_separated);
  if (const std::optional<CsvCell> cell = found.ambiguous_cell) {
    const auto value_with = [&](DecimalMark mark) {
      return fmt::format("{:.10g}",
                         parse_cell_duration(cell->text, mark, 0.0).value().seconds_or_bare_number);
    };
    const std::string comma = value_with(DecimalMark::comma);
    const std::string point = value_with(DecimalMark::point);
    table_.diagnostics.add_error(
        cell->span,
        fmt::format("'{}' is ambiguous: it could mean {} or {}", cell->text, comma, point),
        fmt::format("add --decimal , for {}, or --decimal . for {}", comma, point));
  }
  return found.mark.value_or(DecimalMark::point);
}

/// Returns the unit in the header, or else the one in `--unit`, such as "h" or "age=d,repair=h".
std::optional<double> DurationReader::stated_unit_s(const RecordColumn& column, UnitScope scope) {
  const std::string name = fold_text(column.name);
  if (name.contains("mm:ss") && !name.contains("h:mm")) return 60.0;
  if (column.unit_s) return column.unit_s;
  std::optional<double> of_table_s;
  for (const auto part : std::views::split(table_.options.time_unit, ',')) {
    const std::string_view item(part);
    if (item.empty()) continue;
    const std::size_t equals = item.rfind('=');
    const std::string_view word = equals == std::string_view::npos ? item : item.substr(equals + 1);
    const std::optional<double> unit_s = seconds_per_unit(fold_text(word));
    if (!unit_s) {
      table_.diagnostics.add_error(SourceSpan{0, 0},
                                   fmt::format("--unit: '{}' is not a time unit", word),
                                   "write --unit h or --unit d");
    } else if (equals == std::string_view::npos) {
      of_table_s = unit_s;
    } else if (fold_text(item.substr(0, equals)) == name) {
      return unit_s;
    }
  }
  return scope == UnitScope::table ? of_table_s : std::nullopt;
}

double DurationReader::find_unit_s(const RecordColumn& column, ColumnRole role) {
  std::optional<double> max_number;  // of the cells without a unit of their own
  for (const std::size_t row : table_.rows) {
    const auto time = parse_cell_duration(table_.cell(row, column).text, mark_, 0.0);
    if (time && !time->has_unit) max_number = std::max(max_number, {time->seconds_or_bare_number});
  }
  // A unit for the whole table must not turn 1:30 from hours into minutes.
  const auto unit_s = stated_unit_s(column, max_number ? UnitScope::table : UnitScope::column);
  if (!unit_s && max_number) ask_for_unit(column, role, *max_number);
  return unit_s.value_or(kDefaultUnit_s);
}

void DurationReader::ask_for_unit(const RecordColumn& column, ColumnRole role, double max_number) {
  const std::string& given = table_.options.time_unit;
  const bool is_first = given.empty() && !std::exchange(has_asked_for_unit_, true);
  const auto option = [&](const char* unit) {
    const std::string own =
        fmt::format("{}{}{}={}", given, given.empty() ? "" : ",", column.name, unit);
    return "--unit " + platform::shell_quote(is_first ? unit : own);
  };
  if (column.name.empty() && max_number < kMaxPlausibleLifetime_d) {
    return table_.diagnostics.add_warning(column.span,
                                          "the times have no unit and are read as days",
                                          "add --unit h if they are hours");
  }
  table_.diagnostics.add_error(
      column.span,
      column.name.empty() ? "the times have no unit"
                          : fmt::format("column '{}' has no time unit", column.name),
      role == ColumnRole::repair_time
          ? fmt::format("add {} for hours, or {} for minutes", option("h"), option("min"))
          : fmt::format("add {} for hours, or {} for days", option("h"), option("d")));
}

/// A lifetime such as "45m" may be in months, unless another cell has a form such as "1h30m".
void DurationReader::reject_minutes_or_months(const RecordColumn& column) {
  std::optional<CsvCell> first;
  for (const std::size_t row : table_.rows) {
    const CsvCell cell = table_.cell(row, column);
    const std::size_t unit = cell.text.find_first_not_of("0123456789., ");
    if (unit == std::string_view::npos || is_missing_value(cell.text)) continue;
    if (cell.text.substr(unit) != "m") return;
    if (!first) first = cell;
  }
  if (!first) return;
  table_.diagnostics.add_error(
      first->span, fmt::format("'{}' is ambiguous: it could mean minutes or months", first->text),
      fmt::format("write {0}in or {0}onth", first->text));
}

std::optional<Lifetime> DurationReader::parse(std::size_t row, const RecordColumn& column) const {
  const double unit_s = unit_by_column_s_.at(&column);
  const auto time = parse_cell_duration(table_.cell(row, column).text, mark_, unit_s);
  if (!time || time->seconds_or_bare_number < 0 || time->seconds_or_bare_number > kMaxCellNumber)
    return std::nullopt;
  return Lifetime{time->seconds_or_bare_number * (time->has_unit ? 1.0 : unit_s),
                  !time->is_censored};
}

std::optional<Lifetime> DurationReader::read(std::size_t row, const RecordColumn& column) {
  if (const auto time = parse(row, column)) return time;
  const CsvCell cell = table_.cell(row, column);
  if (is_numeric_cell(cell.text) && !parse_cell_duration(cell.text, mark_, 0.0)) {
    table_.diagnostics.add_cell_error(
        cell.span, "uses a different decimal separator from the other cells",
        mark_ == DecimalMark::comma ? "use a decimal comma" : "use a decimal point");
  } else {
    table_.diagnostics.add_cell_error(cell.span, "is not a positive duration",
                                      "write 812.5 or 812.5d");
  }
  return std::nullopt;
}

}  // namespace nines
