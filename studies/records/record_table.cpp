#include "studies/records/record_table.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/records/dates.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

/// The form in which an option and a header are compared.
std::string comparable_name(std::string_view name) {
  const std::string words = join(split_folded_words(name), "");
  return words.empty() ? fold_text(name) : words;
}

bool is_statistic_label(std::string_view text) {
  const std::string label = fold_text(text.substr(0, text.find_first_of(" :(")));
  return has_any_word(
      {label}, {"average",      "avg",    "mean", "median", "min",  "max",  "minimum", "maximum",
                "count",        "n",      "std",  "stdev",  "mtbf", "mttf", "mttr",    "mittelwert",
                "durchschnitt", "anzahl", "평균", "최대",   "최소"});
}

/// True if a name such as "failure time" or "time (h)" may stand for a length of time.
bool may_name_length(const RecordColumn& column) {
  return (column.role == ColumnRole::failed || column.role == ColumnRole::date) &&
         (column.unit_s || has_any_word(column.words, {"time", "age", "zeit", "시간"}));
}

/// `column.role` is still that of the name. A number is a date only under the name of one.
CellKind kind_of_cell(std::string_view text, const RecordColumn& column) {
  const bool expects_date = is_point_in_time(column.role) && !may_name_length(column);
  const bool is_date = parse_date_in_any_order(text).has_value();
  if (parse_time_of_day(text)) return CellKind::times_of_day;
  if (is_numeric_cell(text)) return is_date && expects_date ? CellKind::dates : CellKind::numbers;
  // A date in an unknown format counts, so that the error points at the cell.
  const auto digit_count = std::ranges::count_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return is_date || (expects_date && digit_count >= 4) ? CellKind::dates : CellKind::text;
}

/// Returns the role that the name has with such cells.
ColumnRole role_with_cells(const RecordColumn& column) {
  using enum ColumnRole;
  const ColumnRole role = column.role;
  if (column.kind == CellKind::empty) return is_point_in_time(role) ? role : none;
  if (column.kind == CellKind::dates) {
    if (role == repair_time) return restored;
    if (role == entry_age) return observed_since;
    return is_point_in_time(role) || role == lifetime ? role : none;
  }
  if (column.kind == CellKind::times_of_day && is_point_in_time(role) && !column.unit_s)
    return role;
  const bool has_lengths = column.kind != CellKind::text;
  if (has_lengths && may_name_length(column)) return role == failed ? lifetime : duration;
  if (role == failed) return status;
  if (role == restored || role == end) return closed_flag;
  if (is_point_in_time(role)) return none;
  return has_lengths || (role != repair_time && role != entry_age) ? role : none;
}

}  // namespace

RecordTable::RecordTable(const SourceText& source, const LifetimeTableOptions& table_options)
    : options(table_options),
      diagnostics(source),
      data_(source.text(), layout(), diagnostics.errors()) {
  if (diagnostics.has_errors()) return;
  reject_row_of_units();
  select_rows();
  for (std::size_t c = 0; c < data_.column_count(); ++c) columns_.push_back(describe_column(c));
  pair_times_with_dates();
}

TableConventions RecordTable::layout() const {
  const auto names_times = [this](std::string_view name) {
    const ColumnRole role = role_of_name(name);
    return is_named_in_options(name) || is_point_in_time(role) || role == ColumnRole::lifetime ||
           role == ColumnRole::repair_time || role == ColumnRole::duration;
  };
  const auto is_value = [](std::string_view text) {
    return is_numeric_cell(text) || parse_date_in_any_order(text);
  };
  const auto is_header = [=](const std::vector<CsvCell>& cells) {
    return std::ranges::none_of(cells, is_value, &CsvCell::text) &&
           std::ranges::any_of(cells, names_times, &CsvCell::text);
  };
  return {.is_header = is_header,
          .comma = options.decimal_mark == ","   ? CommaRole::decimal_mark
                   : options.decimal_mark == "." ? CommaRole::separator
                                                 : CommaRole::unknown};
}

bool RecordTable::is_named_in_options(std::string_view name) const {
  const std::array named{options.time_column,          options.status_column, options.repair_column,
                         options.delayed_entry_column, options.start_column,  options.end_column};
  return !name.empty() && std::ranges::contains(named, comparable_name(name), comparable_name);
}

void RecordTable::reject_row_of_units() {
  for (std::size_t c = 0; data_.row_count() > 1 && c < data_.column_count(); ++c) {
    const CsvCell unit = data_.cell(0, c);
    if (!seconds_per_unit(fold_text(unit.text)) || !is_numeric_cell(data_.cell(1, c).text))
      continue;
    return diagnostics.add_error(unit.span, "this row holds units, not data",
                                 "remove it, and put each unit in the header, as in age (h)");
  }
}

void RecordTable::select_rows() {
  const auto label_of = [&](std::size_t row) {
    return data_.cell(row, data_.cell(row, 0).text.empty() ? 1 : 0);
  };
  const auto is_remark = [&](std::size_t row) {
    const std::string_view text = label_of(row).text;
    return data_.column_count() > 1 && count_filled(data_.cells(row)) == 1 && !text.empty() &&
           !is_numeric_cell(text) && !parse_date_in_any_order(text);
  };
  // Statistics count only below the data, because a host may be named "max".
  std::size_t data_end = data_.row_count();
  while (data_end > 0 &&
         (is_statistic_label(label_of(data_end - 1).text) ||
          is_totals_row_label(label_of(data_end - 1).text) || is_remark(data_end - 1)))
    --data_end;
  std::vector<CsvCell> comments = data_.comments();
  for (std::size_t row = 0; row < data_.row_count(); ++row) {
    if (is_remark(row)) {
      comments.push_back(label_of(row));
    } else if (row >= data_end || is_totals_row_label(label_of(row).text)) {
      diagnostics.add_row_warning(label_of(row).span, kSkippedTotals);
    } else {
      rows.push_back(row);
    }
  }
  std::ranges::sort(comments, {}, [](const CsvCell& cell) { return cell.span.begin; });
  for (const CsvCell& cell : comments) diagnostics.add_row_warning(cell.span, "skipped comments");
  for (const CsvCell& cell : data_.numbers_above_header())
    diagnostics.add_row_warning(cell.span, "skipped rows above the header");
  if (data_.second_table()) {
    diagnostics.add_warning(*data_.second_table(), "another table begins here and is skipped",
                            "save it in a separate file");
  }
}

RecordColumn RecordTable::describe_column(std::size_t index) const {
  constexpr std::size_t kSampleSize = 100;
  const CsvCell name =
      data_.header().empty() ? CsvCell{"", data_.cell(0, index).span} : data_.header()[index];
  RecordColumn column{.index = index,
                      .name = std::string(name.text),
                      .span = name.span,
                      .words = split_folded_words(name.text),
                      .unit_s = parse_header_unit_s(name.text),
                      .role = role_of_name(name.text)};
  std::size_t sampled = 0;
  for (auto row = rows.begin(); row != rows.end() && sampled < kSampleSize; ++row) {
    const std::string_view text = cell(*row, column).text;
    if (is_missing_value(text)) continue;
    ++sampled;
    const CellKind kind = kind_of_cell(text, column);
    column.kind = std::max(column.kind, kind);
    const Timestamp date = parse_date_in_any_order(text).value_or(Timestamp{});
    if (date.has_time_of_day || kind == CellKind::times_of_day) column.has_time_of_day = true;
  }
  if (!rows.empty()) column.role = role_with_cells(column);
  // An "entry" or an "outage" may be the number of a row.
  const bool may_count_rows =
      column.role == ColumnRole::entry_age || column.role == ColumnRole::repair_time;
  if (may_count_rows && !column.unit_s && counts_rows(column)) column.role = ColumnRole::none;
  return column;
}

bool RecordTable::counts_rows(const RecordColumn& column) const {
  const auto is_counter = [&](std::size_t row) {
    return cell(row, column).text == std::to_string(row + 1);
  };
  return rows.size() > 2 && std::ranges::all_of(rows, is_counter);
}

void RecordTable::pair_times_with_dates() {
  const auto lacks_times = [](const RecordColumn& column) {
    return column.kind == CellKind::dates && !column.has_time_of_day;
  };
  for (RecordColumn& times : columns_) {
    if (times.kind != CellKind::times_of_day || !is_point_in_time(times.role)) continue;
    auto dates = std::ranges::find_if(columns_, [&](const RecordColumn& column) {
      return column.role == times.role && lacks_times(column);
    });
    // A mere "time" belongs to the date before it.
    if (times.role == ColumnRole::date && times.index > 0 && lacks_times(columns_[times.index - 1]))
      dates = columns_.begin() + static_cast<std::ptrdiff_t>(times.index - 1);
    if (dates != columns_.end()) {
      dates->time_of_day = &times;
      dates->has_time_of_day = true;
      times.role = ColumnRole::none;
      continue;
    }
    const auto day = std::ranges::find(columns_, CellKind::dates, &RecordColumn::kind);
    if (day != columns_.end()) times.day = &*day;
  }
}

const RecordColumn* RecordTable::find_column(const std::string& name) {
  if (name.empty()) return nullptr;
  auto found = std::ranges::find(columns_, name, &RecordColumn::name);
  if (found == columns_.end()) {
    found = std::ranges::find(columns_, comparable_name(name),
                              [](const RecordColumn& c) { return comparable_name(c.name); });
  }
  if (found == columns_.end()) {
    std::vector<std::string> names;
    for (const RecordColumn& column : columns_) names.push_back(column.name);
    diagnostics.add_error(columns_.front().span, fmt::format("no column named '{}'", name),
                          suggestion_for(name, names).text.english());
    return nullptr;
  }
  // "Start time" stands for the "Start date" that it is paired with.
  const auto dates = std::ranges::find(columns_, &*found, &RecordColumn::time_of_day);
  return dates != columns_.end() ? &*dates : &*found;
}

RecordColumns RecordTable::columns_with(std::initializer_list<ColumnRole> roles) const {
  RecordColumns found;
  for (const RecordColumn& column : columns_) {
    const bool is_named = is_named_in_options(column.name) ||
                          (column.time_of_day && is_named_in_options(column.time_of_day->name));
    if (contains(roles, column.role) && !is_named) found.push_back(&column);
  }
  return found;
}

RecordColumns RecordTable::columns_other_than(const RecordColumns& used) const {
  RecordColumns others;
  for (const RecordColumn& column : columns_) {
    const auto uses_it = [&](const RecordColumn* c) {
      return c != nullptr && (c == &column || c->time_of_day == &column || c->day == &column);
    };
    if (column.kind != CellKind::empty && std::ranges::none_of(used, uses_it))
      others.push_back(&column);
  }
  return others;
}

std::string quoted_names(const RecordColumns& columns, std::string_view separator) {
  return join(columns, separator, [](const RecordColumn* c) { return "'" + c->name + "'"; });
}

}  // namespace nines
