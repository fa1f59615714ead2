// Parses CSV and similar tables, as exported by spreadsheets, databases and statistics programs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "topologies/language/yaml_value.hpp"

namespace nines {

struct CsvCell {
  std::string_view text;  ///< without quotes and surrounding spaces
  SourceSpan span;
  bool is_quoted = false;
};

/// How to read a file whose lines all look like "12,5": as one number, or as two cells.
enum class CommaRole : unsigned char { unknown, decimal_mark, separator };

/// A table of the non-empty rows of a text. Follows RFC 4180; a quote is special only at the start
/// of a cell. The separator is the candidate that gives the most rows of equal width.
class CsvTable {
 public:
  /// `text` must outlive the table.
  explicit CsvTable(std::string_view text, CommaRole comma = CommaRole::unknown);

  std::size_t row_count() const { return rows_.size(); }
  std::size_t column_count(std::size_t row) const { return rows_[row].cell_count; }
  /// Returns an empty cell if `column` is past the end of the row.
  CsvCell cell(std::size_t row, std::size_t column) const;
  bool follows_empty_line(std::size_t row) const { return rows_[row].follows_empty_line; }

  /// Returns ',', ';', '\t', '|', ' ' (spaces), '\v' (two or more spaces), or 0 for one column.
  char separator() const { return separator_; }
  /// Returns true if there is no header, and lines such as "12,5" could be one number or two cells.
  bool is_comma_ambiguous() const { return is_comma_ambiguous_; }
  /// Returns the location of an unclosed quote, if any. Parsing stops there.
  const std::optional<SourceSpan>& unclosed_quote() const { return unclosed_quote_; }

 private:
  struct RawCell {
    std::uint32_t begin;
    std::uint32_t length : 30;
    std::uint32_t is_quoted : 1;
    std::uint32_t has_escapes : 1;  ///< contains "" or \" for a quote
  };
  struct RowExtent {
    std::uint32_t first_cell;
    std::uint32_t cell_count : 31;
    std::uint32_t follows_empty_line : 1;
  };

  void choose_separator(CommaRole comma);
  bool has_decimal_commas(CommaRole comma);
  /// Parses the text up to offset `end`, and replaces any rows parsed earlier.
  void parse_rows(char separator, std::size_t end);
  /// Appends a cell, and returns the offset of the separator or line end that follows it.
  std::size_t parse_cell(char separator, std::size_t pos);
  std::optional<std::size_t> parse_quoted_cell(char separator, std::size_t pos);
  bool is_cell_end(char separator, std::size_t pos) const;

  std::string_view text_;
  std::size_t data_offset_ = 0;  ///< skips Excel's "sep=" line
  std::vector<RawCell> cells_;
  std::vector<RowExtent> rows_;
  /// Text of the cells that have escaped quotes.
  std::unordered_map<std::uint32_t, std::string> unescaped_text_by_offset_;
  std::optional<SourceSpan> unclosed_quote_;
  char separator_ = 0;
  bool is_comma_ambiguous_ = false;
};

/// Returns the first byte that shows another encoding than UTF-8, if any.
std::optional<SourceSpan> find_foreign_encoding(std::string_view text);

/// Returns the format of a file that is not a text table, e.g. "an Excel workbook"; otherwise "".
std::string detect_non_csv_format(std::string_view text);

}  // namespace nines
