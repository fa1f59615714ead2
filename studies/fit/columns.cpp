#include "studies/fit/columns.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "studies/fit/dates.hpp"
#include "studies/fit/vocabulary.hpp"
#include "topologies/language/words.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostTitles = 100;  // rows above the names of the columns
constexpr std::size_t kSample = 1000;     // cells by which a column is judged

bool is_time(std::string_view text) {
  return time_of_cell(text, DecimalMark::point, 0.0) || time_of_cell(text, DecimalMark::comma, 0.0);
}
bool is_figures(std::string_view text) { return is_time(text) || instants_of(text).any(); }

bool is_asked_for(std::string_view name, const TableColumns& asked) {
  const std::string word = folded(name);
  if (word.empty()) return false;
  for (const std::string& one : {asked.time, asked.status, asked.by, asked.repair, asked.entry}) {
    if (folded(one) == word) return true;
  }
  return false;
}

/// How well a row serves as names: 0 if it does not.
int worth_as_heading(const CellTable& table, std::size_t row, const TableColumns& asked) {
  constexpr std::size_t kMostWords = 8;  // a title has more
  int worth = 0;
  std::size_t filled = 0;
  for (std::size_t c = 0; c < table.width(row); ++c) {
    const std::string_view name = table.cell(row, c).text;
    if (name.empty()) continue;
    ++filled;
    if (is_figures(name)) return 0;
    if (is_asked_for(name, asked)) {
      worth += 10;
      continue;
    }
    const std::vector<std::string> words = words_of(name);
    if (words.size() > kMostWords) continue;
    const bool of_time = rank_as(Role::life, words) > 0 || rank_as(Role::repair, words) > 0 ||
                         rank_as(Role::begun, words) > 0;
    if (!of_time) continue;
    for (std::size_t r = row + 1; r < std::min(row + 6, table.rows()); ++r) {
      const bool named = table.width(r) == table.width(row) + 1;  // R: the rows have names
      if (!is_figures(table.cell(r, c).text) && !(named && is_figures(table.cell(r, c + 1).text))) {
        continue;
      }
      worth += 2;
      break;
    }
  }
  return filled > 1 || table.width(row) == 1 ? worth : 0;
}

/// R writes the names of rows first, and no heading above them. Not so if a number with a decimal
/// comma has become two cells.
std::size_t row_names(const CellTable& table, std::size_t heading,
                      const std::vector<std::size_t>& sample) {
  const std::size_t width = table.width(heading);
  const auto whole = [](const TableCell& cell) {
    return !cell.quoted && !cell.text.empty() &&
           cell.text.find_first_not_of("0123456789") == std::string_view::npos;
  };
  std::vector<bool> split(width, true);
  for (const std::size_t r : sample) {
    if (table.width(r) != width + 1 || table.cell(r, width).text.empty()) return 0;
    for (std::size_t c = 0; c < width; ++c) {
      split[c] = split[c] && whole(table.cell(r, c)) && whole(table.cell(r, c + 1));
    }
  }
  for (std::size_t c = 0; c < width; ++c) {
    const std::vector<std::string> words = words_of(table.cell(heading, c).text);
    if (split[c] && (rank_as(Role::life, words) > 0 || rank_as(Role::repair, words) > 0)) return 0;
  }
  return sample.empty() ? 0 : 1;
}

/// Dates may be numbers: days of a spreadsheet, or seconds or milliseconds since 1970. Below "age",
/// or a unit that is finer than theirs, such a number is a length.
bool is_length(const TableColumn& column, std::string_view text) {
  auto number = number_of_cell(text, DecimalMark::point);
  if (!number) number = number_of_cell(text, DecimalMark::comma);
  if (!number) return false;
  if (names_a_length(column.words)) return true;
  const double step_s = *number < 1e5 ? 86400.0 : *number < 1e11 ? 1.0 : 1e-3;
  return unit_in_name(column.name).size_s.value_or(step_s) < step_s;
}

/// Counts what the cells of a sample are.
void judge(const CellTable& table, const std::vector<std::size_t>& sample, TableColumn& column) {
  bool yes = false;
  bool no = false;
  std::set<std::string_view> different;
  column.numbers_rows = true;
  for (const std::size_t r : sample) {
    const std::string_view text = table.cell(r, column.at).text;
    const auto number = number_of_cell(text, DecimalMark::point);
    column.sample.push_back(number.value_or(0.0));
    column.numbers_rows = column.numbers_rows && number &&
                          *number - column.sample[0] == static_cast<double>(r - sample[0]);
    Instants& instants = column.sample_dates.emplace_back();
    if (is_nothing(text)) continue;
    ++column.filled;
    different.insert(text);
    if (!is_length(column, text)) instants = instants_of(text);
    if (column.planned_work.empty() && mentions_planned_work(text)) column.planned_work = text;
    const Said said = said_by(text);
    column.times += is_time(text) ? 1 : 0;
    column.dates += instants.any() ? 1 : 0;
    column.dates_with_time += instants.any() && instants.with_time ? 1 : 0;
    column.clocks += time_of_day(text) ? 1 : 0;
    column.answers += said == Said::yes || said == Said::no ? 1 : 0;
    column.said += said == Said::failed || said == Said::runs ? 1 : 0;
    yes = yes || said == Said::yes;
    no = no || said == Said::no;
    if (said == Said::unknown && column.unknown_word.empty()) column.unknown_word = text;
  }
  column.numbers_rows =
      column.numbers_rows && sample.size() > 2 && (column.sample[0] == 0 || column.sample[0] == 1);
  column.both_answers = yes && no;
  column.different = different.size();
}

}  // namespace

std::optional<std::size_t> heading_row(const CellTable& table, const TableColumns& asked) {
  std::optional<std::size_t> best;
  int most = 0;
  const std::size_t end = std::min(table.rows(), kMostTitles);
  for (std::size_t r = 0; r < end; ++r) {
    const int worth = worth_as_heading(table, r, asked);
    if (worth <= most) continue;
    most = worth;
    best = r;
  }
  if (best) return best;
  // No name is known: the first row that is as wide as what follows, and has no figures.
  std::size_t widest = 0;
  for (std::size_t r = 0; r < end; ++r) widest = std::max(widest, table.width(r));
  for (std::size_t r = 0; r < end; ++r) {
    bool names = table.width(r) == widest;
    for (std::size_t c = 0; c < table.width(r) && names; ++c) {
      names = !is_figures(table.cell(r, c).text);
    }
    if (names) return r;
  }
  return std::nullopt;
}

bool repeats(const CellTable& table, std::size_t heading, std::size_t row) {
  if (table.cell(row, 0).text != table.cell(heading, 0).text) return false;
  for (std::size_t c = 0; c < std::max(table.width(heading), table.width(row)); ++c) {
    if (table.cell(row, c).text != table.cell(heading, c).text) return false;
  }
  return true;
}

std::size_t end_of_table(const CellTable& table, std::size_t heading) {
  const auto names = [&](std::size_t row) {
    std::size_t filled = 0;
    for (std::size_t c = 0; c < table.width(row); ++c) {
      const std::string_view text = table.cell(row, c).text;
      if (is_figures(text)) return std::size_t{0};
      filled += text.empty() ? 0 : 1;
    }
    return filled;
  };
  const auto has_figures = [&](std::size_t row) { return names(row) == 0; };
  for (std::size_t r = heading + 2; r + 1 < table.rows(); ++r) {
    // A title may stand above the names.
    const bool apart = table.after_gap(r) || (table.after_gap(r - 1) && names(r - 1) == 1);
    if (apart && names(r) > 1 && !repeats(table, heading, r) && has_figures(r + 1)) return r;
  }
  return table.rows();
}

std::vector<TableColumn> columns_below(const CellTable& table, std::size_t heading,
                                       std::size_t end) {
  std::vector<TableColumn> columns;
  std::vector<std::size_t> sample;
  const std::size_t step = std::max<std::size_t>(1, (end - heading - 1) / kSample);
  for (std::size_t r = heading + 1; r < end; r += step) {
    const std::string_view first = table.cell(r, 0).text;
    if (repeats(table, heading, r) || names_a_sum(first) || is_remark(first)) continue;
    if (names_a_statistic(first) && end - r < 10) continue;
    sample.push_back(r);
  }
  const std::size_t names = row_names(table, heading, sample);
  for (std::size_t c = 0; c < table.width(heading); ++c) {
    TableColumn column;
    column.at = c + names;
    column.heading = table.cell(heading, c);
    column.name = column.heading.text;
    column.words = words_of(column.name);
    judge(table, sample, column);
    columns.push_back(std::move(column));
  }
  return columns;
}

}  // namespace nines
