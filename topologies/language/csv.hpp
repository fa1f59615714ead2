// Tables of text as spreadsheets, databases and statistics programs write them: CSV and its kin.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "topologies/language/located.hpp"

namespace nines {

struct TableCell {
  std::string_view text;  ///< without its quotes and the blanks around it
  Place place;
  bool quoted = false;
};

/// What a comma between two figures is, where each line has one: "12,5".
enum class CommaIn : unsigned char { unknown, number, row };

/// The rows that have any text. Cells are read by RFC 4180: a quote counts where a cell begins, and
/// is text elsewhere. The separator is the one by which most rows have equally many cells.
class CellTable {
 public:
  /// The text must outlive the table.
  explicit CellTable(std::string_view text, CommaIn comma = CommaIn::unknown);

  std::size_t rows() const { return rows_.size(); }
  std::size_t width(std::size_t row) const { return rows_[row].width; }
  /// Empty behind the end of a row.
  TableCell cell(std::size_t row, std::size_t column) const;
  /// An empty line stands before the row.
  bool after_gap(std::size_t row) const { return rows_[row].after_gap; }

  /// ',', ';', '\t' or '|'; 0: there is one column. Blanks may part cells, too.
  char separator() const { return separator_; }
  /// No line has a name above it, and each is two figures with a comma: one number, or two cells?
  bool comma_is_doubtful() const { return doubtful_; }
  /// A cell whose quote is not closed: what follows cannot be read.
  const std::optional<Place>& unclosed_quote() const { return unclosed_; }

 private:
  struct Cell {
    std::uint32_t begin;
    std::uint32_t length : 30;
    std::uint32_t quoted : 1;
    std::uint32_t doubled : 1;  ///< has quotes that stand for one
  };
  struct Row {
    std::uint32_t first;
    std::uint32_t width : 31;
    std::uint32_t after_gap : 1;
  };

  void choose_separator(CommaIn comma);
  bool has_decimal_commas(CommaIn comma);
  /// Reads rows up to `end`.
  void read(char separator, std::size_t end);
  /// Each returns the place behind the cell, at its separator or the end of its line.
  std::size_t read_cell(char separator, std::size_t at);
  std::optional<std::size_t> read_quoted(char separator, std::size_t at);
  bool ends_cell(char separator, std::size_t at) const;

  std::string_view text_;
  std::size_t begin_ = 0;  ///< behind a line that names the separator
  std::vector<Cell> cells_;
  std::vector<Row> rows_;
  std::unordered_map<std::uint32_t, std::string> plain_;  ///< of cells with doubled quotes
  std::optional<Place> unclosed_;
  char separator_ = 0;
  bool doubtful_ = false;
};

/// What a file is that is no table of text: "an Excel workbook"; empty if it may be one.
std::string what_else(std::string_view text);

}  // namespace nines
