// Finds the header and the rows of data in a CSV file as people and programs save it. `nines fit`
// and the tables of designs both read their files through this class.
#pragma once

#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "topologies/language/csv.hpp"
#include "topologies/language/csv_times.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// What the caller knows about a table.
struct TableConventions {
  /// Recognises the header by the names in it. The rows above the header are titles.
  std::function<bool(const std::vector<CsvCell>&)> is_header;
  /// If not 0, the file needs no header, and only its first row may be one.
  std::size_t given_column_count = 0;
  CommaRole comma = CommaRole::unknown;
};

/// Which separators show that "1.500" has a decimal point, if no other cell does.
enum class AssumeDecimalPoint : unsigned char {
  if_comma_separated,
  unless_spreadsheet  ///< all but semicolons and tabs
};

struct DecimalMarkEvidence {
  std::optional<DecimalMark> mark;        ///< nullopt if no cell shows it
  std::optional<CsvCell> ambiguous_cell;  ///< set if the mark must not be assumed
};

class DataTable {
 public:
  /// Reports a file that is no table in UTF-8, and a row with more cells than there are columns.
  /// The table then has no rows. `text` must outlive the table.
  DataTable(std::string_view text, const TableConventions& layout, Diagnostics& diagnostics);

  /// Returns a cell for each column, or none if the file has no header. If `is_header` accepts no
  /// row, this is the first full row without a number, so that a message can offer its names.
  const std::vector<CsvCell>& header() const { return header_; }
  std::size_t column_count() const { return column_count_; }

  /// Counts the rows of data, which exclude empty rows, comments and repeated headers.
  std::size_t row_count() const { return rows_.size(); }
  /// Returns an empty cell if the row ends before `column`.
  CsvCell cell(std::size_t row, std::size_t column) const { return csv_.cell(rows_[row], column); }
  /// Returns the cells that the row has in the file.
  std::vector<CsvCell> cells(std::size_t row) const { return cells_of(rows_[row]); }

  const std::vector<CsvCell>& comments() const { return comments_; }
  /// Returns a cell of each row above the header that has a number, and so may be data.
  const std::vector<CsvCell>& numbers_above_header() const { return numbers_above_header_; }
  /// Returns where another table begins. Reading stops there.
  const std::optional<SourceSpan>& second_table() const { return second_table_; }

  bool is_comma_ambiguous() const { return csv_.is_comma_ambiguous(); }
  /// Pass the cells of all numeric columns, since a table is written in a single locale.
  DecimalMarkEvidence find_decimal_mark(const std::vector<CsvCell>& cells,
                                        AssumeDecimalPoint assumption) const;

 private:
  // The rows that these take and return are those of `csv_`.
  std::vector<CsvCell> cells_of(std::size_t row) const;
  std::vector<CsvCell> names_in(std::size_t row) const;
  std::optional<std::size_t> find_header(const TableConventions& layout) const;
  void read_header(std::size_t row);
  void read_rows(std::optional<std::size_t> header_row, Diagnostics& diagnostics);
  bool is_comment(const std::vector<CsvCell>& cells) const;
  bool begins_second_table(std::size_t row) const;

  CsvTable csv_;
  std::vector<CsvCell> header_;
  std::size_t column_count_ = 0;
  std::vector<std::size_t> rows_;
  std::vector<CsvCell> comments_;
  std::vector<CsvCell> numbers_above_header_;
  std::optional<SourceSpan> second_table_;
};

std::size_t count_filled(const std::vector<CsvCell>& cells);
/// Returns true for a number or a duration, with either decimal mark.
bool is_numeric_cell(std::string_view text);

}  // namespace nines
