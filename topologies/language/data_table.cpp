#include "topologies/language/data_table.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "engine/base/check.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxRowsAboveHeader = 100;

/// Returns the number of cells in a row, without its trailing empty cells.
std::size_t filled_width(const std::vector<CsvCell>& cells) {
  std::size_t width = cells.size();
  while (width > 0 && cells[width - 1].text.empty()) --width;
  return width;
}

bool cell_has_digit(const CsvCell& cell) {
  return cell.text.find_first_of("0123456789") != std::string_view::npos;
}

bool is_readable_table(std::string_view text, const CsvTable& csv, Diagnostics& diagnostics) {
  if (const std::string format = detect_non_csv_format(text); !format.empty()) {
    diagnostics.add_error(SourceSpan{0, 0}, Message("the table is {}; expected CSV", format),
                          "save it as CSV");
  } else if (const auto byte = find_foreign_encoding(text)) {
    diagnostics.add_error(*byte, "the table is not UTF-8",
                          "save the table as UTF-8; in Excel, as \"CSV UTF-8\"");
  } else if (csv.unclosed_quote()) {
    diagnostics.add_error(*csv.unclosed_quote(), "this quote is never closed",
                          "add the closing quote; double any quote inside a cell");
  } else {
    return true;
  }
  return false;
}

}  // namespace

DataTable::DataTable(std::string_view text, const TableConventions& layout,
                     Diagnostics& diagnostics)
    : csv_(text, layout.comma), column_count_(layout.given_column_count) {
  if (!is_readable_table(text, csv_, diagnostics) || csv_.row_count() == 0) return;
  const std::optional<std::size_t> header_row = find_header(layout);
  if (header_row) read_header(*header_row);
  read_rows(header_row, diagnostics);
}

std::vector<CsvCell> DataTable::cells_of(std::size_t row) const {
  std::vector<CsvCell> cells;
  cells.reserve(csv_.column_count(row));
  for (std::size_t c = 0; c < csv_.column_count(row); ++c) cells.push_back(csv_.cell(row, c));
  return cells;
}

/// Returns the cells of a header, without the "# " that NumPy writes before it.
std::vector<CsvCell> DataTable::names_in(std::size_t row) const {
  std::vector<CsvCell> cells = cells_of(row);
  if (cells.size() > 1 && cells.front().text == "#" && csv_.separator() == ' ') {
    cells.erase(cells.begin());
  } else if (cells.front().text.starts_with("# ")) {
    cells.front().text.remove_prefix(2);
  }
  return cells;
}

std::optional<std::size_t> DataTable::find_header(const TableConventions& layout) const {
  if (layout.given_column_count > 0)
    return layout.is_header(names_in(0)) ? std::optional<std::size_t>(0) : std::nullopt;
  const std::size_t end = std::min(csv_.row_count(), kMaxRowsAboveHeader);
  // A name that is alone in its row is a title if a wider header follows.
  for (const std::size_t min_name_count : {2U, 1U}) {
    for (std::size_t row = 0; row < end; ++row) {
      const std::vector<CsvCell> names = names_in(row);
      if (count_filled(names) >= min_name_count && layout.is_header(names)) return row;
    }
  }
  const std::size_t full_width = filled_width(cells_of(end - 1));
  for (std::size_t row = 0; row < end; ++row) {
    const std::vector<CsvCell> cells = cells_of(row);
    if (is_comment(cells) || filled_width(cells) < full_width) continue;
    if (std::ranges::any_of(cells, is_numeric_cell, &CsvCell::text)) break;
    if (count_filled(cells) > 1 || csv_.separator() == 0) return row;
  }
  return std::nullopt;
}

void DataTable::read_header(std::size_t row) {
  header_ = names_in(row);
  // R's write.table quotes all names, and gives the column of row names no cell in the header.
  if (row + 1 < csv_.row_count() && filled_width(cells_of(row + 1)) == header_.size() + 1 &&
      header_.front().is_quoted && csv_.cell(row + 1, 0).is_quoted)
    header_.insert(header_.begin(), {"", header_.front().span});
  column_count_ = header_.size();
  for (std::size_t above = 0; above < row; ++above) {
    const std::vector<CsvCell> cells = cells_of(above);
    const auto number = std::ranges::find_if(cells, is_numeric_cell, &CsvCell::text);
    if (number != cells.end() && !is_comment(cells)) numbers_above_header_.push_back(*number);
  }
}

void DataTable::read_rows(std::optional<std::size_t> header_row, Diagnostics& diagnostics) {
  const std::vector<CsvCell> header = header_row ? cells_of(*header_row) : std::vector<CsvCell>();
  const bool is_width_open = column_count_ == 0;
  for (std::size_t row = header_row ? *header_row + 1 : 0; row < csv_.row_count(); ++row) {
    const std::vector<CsvCell> cells = cells_of(row);
    if (std::ranges::equal(cells, header, {}, &CsvCell::text, &CsvCell::text)) continue;
    if (is_comment(cells)) {
      comments_.push_back(cells.front());
      continue;
    }
    if (header_row && begins_second_table(row)) {
      second_table_ = cells.front().span;
      return;
    }
    if (is_width_open) column_count_ = std::max(column_count_, cells.size());
    if (filled_width(cells) > column_count_) {
      diagnostics.add_error(
          cells.front().span,
          Message("the row has {} cells; expected {}", filled_width(cells), column_count_),
          "give each column a name, and put quotes around cells that contain the separator");
      rows_.clear();
      return;
    }
    rows_.push_back(row);
  }
}

bool DataTable::is_comment(const std::vector<CsvCell>& cells) const {
  constexpr std::array kLabels{"as of ",  "exported ", "last updated", "stand:", "note:", "notes:",
                               "source:", "hinweis:",  "quelle:",      "출처:",  "참고:"};
  constexpr std::array kMarks{"#", "*", "†", "※"};
  const std::string_view first = cells.front().text;
  // Most rows begin with a number, a date or an identifier, and folding them all is slow.
  const auto initial = static_cast<unsigned char>(first.empty() ? '0' : first.front());
  if (std::isdigit(initial) != 0 ||
      (std::isalpha(initial) != 0 && !first.contains(' ') && !first.contains(':')))
    return false;
  const std::string folded = fold_text(first);
  if (std::ranges::any_of(kLabels, [&](const char* label) { return folded.starts_with(label); }))
    return true;
  // A spreadsheet writes "#N/A", "#DIV/0!" or "#NAME?" for a value.
  if (is_missing_value(first) || (!first.contains(' ') && first.find_first_of("!?") != first.npos))
    return false;
  // In a full row, "#12" is an identifier.
  return std::ranges::any_of(kMarks, [&](const char* mark) { return first.starts_with(mark); }) &&
         (cells.size() != column_count_ || count_filled(cells) == 1 ||
          (first == "#" && csv_.separator() == ' '));
}

/// Another table begins after an empty line and perhaps a title, with a name where the first row
/// of data has a number.
bool DataTable::begins_second_table(std::size_t row) const {
  if (rows_.empty() || row + 1 == csv_.row_count()) return false;
  const bool follows_title =
      csv_.follows_empty_line(row - 1) && count_filled(cells_of(row - 1)) == 1;
  if (!csv_.follows_empty_line(row) && !follows_title) return false;
  const std::vector<CsvCell> names = cells_of(row);
  if (count_filled(names) < 2 || std::ranges::any_of(names, cell_has_digit)) return false;
  for (std::size_t c = 0; c < names.size(); ++c) {
    const bool is_below_number = cell(0, c).text.find_first_of("0123456789") == 0;
    if (is_below_number && !is_missing_value(names[c].text)) return true;
  }
  return names.size() < column_count_;
}

DecimalMarkEvidence DataTable::find_decimal_mark(const std::vector<CsvCell>& cells,
                                                 AssumeDecimalPoint assumption) const {
  DecimalMarkDetector detector;
  for (const CsvCell& cell : cells) detector.add_cell(cell.text);
  const std::string_view ambiguous = detector.ambiguous_cell();
  const char separator = csv_.separator();
  const bool assumes_point = assumption == AssumeDecimalPoint::if_comma_separated
                                 ? separator == ','
                                 : separator != ';' && separator != '\t';
  if (detector.detected_mark() || ambiguous.empty() || (assumes_point && !ambiguous.contains(',')))
    return {detector.detected_mark(), std::nullopt};
  const auto cell = std::ranges::find(cells, ambiguous, &CsvCell::text);
  CHECK(cell != cells.end(), "'{}' is not among the cells", ambiguous);
  return {std::nullopt, *cell};
}

std::size_t count_filled(const std::vector<CsvCell>& cells) {
  return cells.size() - static_cast<std::size_t>(
                            std::ranges::count_if(cells, &std::string_view::empty, &CsvCell::text));
}

bool is_numeric_cell(std::string_view text) {
  return parse_cell_duration(text, DecimalMark::point, 0.0) ||
         parse_cell_duration(text, DecimalMark::comma, 0.0);
}

}  // namespace nines
