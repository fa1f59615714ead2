#include "studies/records/columns.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/records/dates.hpp"
#include "studies/records/vocabulary.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

constexpr std::size_t kHeaderSearchRows = 100;  // the header is searched for in this many rows
constexpr std::size_t kSampleRows = 1000;       // approximate size of the sample of a long table

bool is_duration(std::string_view text) {
  return parse_cell_duration(text, DecimalMark::point, 0.0) ||
         parse_cell_duration(text, DecimalMark::comma, 0.0);
}
bool is_duration_or_date(std::string_view text) {
  return is_duration(text) || parse_date(text).is_valid();
}

bool is_named_in_options(std::string_view name, const LifetimeTableOptions& options) {
  const std::string folded = fold_text(name);
  if (folded.empty()) return false;
  for (const std::string& column_name :
       {options.time_column, options.status_column, options.group_column, options.repair_column,
        options.delayed_entry_column, options.start_column, options.end_column}) {
    if (fold_text(column_name) == folded) return true;
  }
  return false;
}

/// Scores how likely `row` is to be the header. Returns 0 if nothing suggests that it is.
int header_score(const CsvTable& table, std::size_t row, const LifetimeTableOptions& options) {
  constexpr std::size_t kMaxNameWords = 8;  // a longer cell is a title, not a column name
  int score = 0;
  std::size_t filled = 0;
  for (std::size_t c = 0; c < table.column_count(row); ++c) {
    const std::string_view name = table.cell(row, c).text;
    if (name.empty()) continue;
    ++filled;
    if (is_duration_or_date(name)) return 0;
    if (is_named_in_options(name, options)) {
      score += 10;
      continue;
    }
    const std::vector<std::string> words = split_folded_words(name);
    if (words.size() > kMaxNameWords) continue;
    const bool names_time = name_match_rank(ColumnRole::lifetime, words) > 0 ||
                            name_match_rank(ColumnRole::repair_time, words) > 0 ||
                            name_match_rank(ColumnRole::start_date, words) > 0;
    if (!names_time) continue;
    for (std::size_t r = row + 1; r < std::min(row + 6, table.row_count()); ++r) {
      // Tables exported from the R language start each data row with an extra cell, the row name.
      const bool has_row_name = table.column_count(r) == table.column_count(row) + 1;
      if (!is_duration_or_date(table.cell(r, c).text) &&
          !(has_row_name && is_duration_or_date(table.cell(r, c + 1).text))) {
        continue;
      }
      score += 2;
      break;
    }
  }
  return filled > 1 || table.column_count(row) == 1 ? score : 0;
}

/// Returns 1 if each data row starts with a row name that has no header cell, as R writes them.
/// Returns 0 otherwise, also if the extra cell comes from a number split at its decimal comma.
std::size_t count_row_name_columns(const CsvTable& table, std::size_t header_row,
                                   const std::vector<std::size_t>& sample_rows) {
  const std::size_t width = table.column_count(header_row);
  const auto is_integer = [](const CsvCell& cell) {
    return !cell.is_quoted && !cell.text.empty() &&
           cell.text.find_first_not_of("0123456789") == std::string_view::npos;
  };
  std::vector<bool> is_split_decimal(width, true);
  for (const std::size_t r : sample_rows) {
    if (table.column_count(r) != width + 1 || table.cell(r, width).text.empty()) return 0;
    for (std::size_t c = 0; c < width; ++c) {
      is_split_decimal[c] =
          is_split_decimal[c] && is_integer(table.cell(r, c)) && is_integer(table.cell(r, c + 1));
    }
  }
  for (std::size_t c = 0; c < width; ++c) {
    const std::vector<std::string> words = split_folded_words(table.cell(header_row, c).text);
    if (is_split_decimal[c] && (name_match_rank(ColumnRole::lifetime, words) > 0 ||
                                name_match_rank(ColumnRole::repair_time, words) > 0))
      return 0;
  }
  return sample_rows.empty() ? 0 : 1;
}

/// Returns true if a number must not be read as a date (a spreadsheet serial or a Unix timestamp):
/// the column name implies a duration ("age"), or a unit finer than that date's resolution.
bool is_duration_not_date(const CsvColumnProfile& column, std::string_view text) {
  auto number = parse_cell_number(text, DecimalMark::point);
  if (!number) number = parse_cell_number(text, DecimalMark::comma);
  if (!number) return false;
  if (is_duration_column_name(column.name_words)) return true;
  const double resolution_s = *number < 1e5 ? 86400.0 : *number < 1e11 ? 1.0 : 1e-3;
  return parse_header_unit(column.name).unit_s.value_or(resolution_s) < resolution_s;
}

/// Fills in the counts and samples of `column` from the cells in `sample_rows`.
void profile_column(const CsvTable& table, const std::vector<std::size_t>& sample_rows,
                    CsvColumnProfile& column) {
  bool has_yes = false;
  bool has_no = false;
  std::set<std::string_view> distinct;
  column.is_row_number = true;
  double first_number = 0.0;
  for (const std::size_t r : sample_rows) {
    const std::string_view text = table.cell(r, column.csv_column_index).text;
    const auto number = parse_cell_number(text, DecimalMark::point);
    if (r == sample_rows[0]) first_number = number.value_or(0.0);
    column.is_row_number = column.is_row_number && number &&
                           *number - first_number == static_cast<double>(r - sample_rows[0]);
    ParsedDate& parsed_date = column.sample_dates.emplace_back();
    if (is_missing_value(text)) continue;
    ++column.non_empty_count;
    distinct.insert(text);
    if (!is_duration_not_date(column, text)) parsed_date = parse_date(text);
    if (column.first_maintenance_mention.empty() &&
        (mentions_maintenance(text) || is_planned_work_flag(column.name_words, text)))
      column.first_maintenance_mention = text;
    if (const auto duration = parse_cell_duration(
            text, DecimalMark::point, parse_header_unit(column.name).unit_s.value_or(0.0)))
      column.sample_durations.push_back(*duration);
    const StatusCellMeaning meaning = classify_status_cell(text);
    column.duration_cell_count += is_duration(text) ? 1 : 0;
    column.date_cell_count += parsed_date.is_valid() ? 1 : 0;
    column.datetime_count += parsed_date.is_valid() && parsed_date.has_time_of_day ? 1 : 0;
    column.time_of_day_count += parse_time_of_day(text) ? 1 : 0;
    column.boolean_cell_count +=
        meaning == StatusCellMeaning::yes || meaning == StatusCellMeaning::no ? 1 : 0;
    column.status_word_count +=
        meaning == StatusCellMeaning::failed || meaning == StatusCellMeaning::running ? 1 : 0;
    has_yes = has_yes || meaning == StatusCellMeaning::yes;
    has_no = has_no || meaning == StatusCellMeaning::no;
    if (meaning == StatusCellMeaning::unknown && column.first_non_status_cell_text.empty())
      column.first_non_status_cell_text = text;
  }
  column.is_row_number =
      column.is_row_number && sample_rows.size() > 2 && (first_number == 0 || first_number == 1);
  column.has_yes_and_no = has_yes && has_no;
  column.distinct_value_count = distinct.size();
}

}  // namespace

std::optional<std::size_t> find_header_row(const CsvTable& table,
                                           const LifetimeTableOptions& options) {
  std::optional<std::size_t> best_row;
  int best_score = 0;
  const std::size_t end = std::min(table.row_count(), kHeaderSearchRows);
  for (std::size_t r = 0; r < end; ++r) {
    const int score = header_score(table, r, options);
    if (score <= best_score) continue;
    best_score = score;
    best_row = r;
  }
  if (best_row) return best_row;
  // No column name was recognised: use the first full-width row without a duration or a date.
  std::size_t max_width = 0;
  for (std::size_t r = 0; r < end; ++r) max_width = std::max(max_width, table.column_count(r));
  for (std::size_t r = 0; r < end; ++r) {
    bool is_header = table.column_count(r) == max_width;
    for (std::size_t c = 0; c < table.column_count(r) && is_header; ++c) {
      is_header = !is_duration_or_date(table.cell(r, c).text);
    }
    if (is_header) return r;
  }
  return std::nullopt;
}

bool repeats_header(const CsvTable& table, std::size_t header_row, std::size_t row) {
  if (table.cell(row, 0).text != table.cell(header_row, 0).text) return false;
  for (std::size_t c = 0; c < std::max(table.column_count(header_row), table.column_count(row));
       ++c) {
    if (table.cell(row, c).text != table.cell(header_row, c).text) return false;
  }
  return true;
}

std::size_t find_table_end(const CsvTable& table, std::size_t header_row) {
  const auto count_names = [&](std::size_t row) {
    std::size_t filled = 0;
    for (std::size_t c = 0; c < table.column_count(row); ++c) {
      const std::string_view text = table.cell(row, c).text;
      if (is_duration_or_date(text)) return std::size_t{0};
      filled += text.empty() ? 0 : 1;
    }
    return filled;
  };
  const auto is_data_row = [&](std::size_t row) { return count_names(row) == 0; };
  for (std::size_t r = header_row + 2; r + 1 < table.row_count(); ++r) {
    // A one-cell title may come between the empty line and the next table's header.
    const bool is_separated =
        table.follows_empty_line(r) || (table.follows_empty_line(r - 1) && count_names(r - 1) == 1);
    if (is_separated && count_names(r) > 1 && !repeats_header(table, header_row, r) &&
        is_data_row(r + 1))
      return r;
  }
  return table.row_count();
}

std::vector<CsvColumnProfile> profile_columns(const CsvTable& table, std::size_t header_row,
                                              std::size_t end_row) {
  std::vector<CsvColumnProfile> columns;
  std::vector<std::size_t> sample_rows;
  const std::size_t step = std::max<std::size_t>(1, (end_row - header_row - 1) / kSampleRows);
  for (std::size_t r = header_row + 1; r < end_row; r += step) {
    const std::string_view first_cell = table.cell(r, 0).text;
    // "#101" and "#INC-7" are the numbers of tickets.
    const bool is_ticket =
        first_cell.starts_with('#') && !contains(first_cell, ' ') && table.column_count(r) > 1;
    if (repeats_header(table, header_row, r) || is_totals_row_label(first_cell) ||
        (is_comment_or_footnote(first_cell) && !is_ticket))
      continue;
    if (is_summary_row_label(first_cell) && end_row - r < 10) continue;
    sample_rows.push_back(r);
  }
  const std::size_t row_name_columns = count_row_name_columns(table, header_row, sample_rows);
  for (std::size_t c = 0; c < table.column_count(header_row); ++c) {
    CsvColumnProfile column;
    column.csv_column_index = c + row_name_columns;
    column.header_cell = table.cell(header_row, c);
    column.name = column.header_cell.text;
    column.name_words = split_folded_words(column.name);
    profile_column(table, sample_rows, column);
    columns.push_back(std::move(column));
  }
  return columns;
}

}  // namespace nines
