// Parses numbers and durations in table cells: "1.339,5", "3 days", "10 days 05:00:00", "1000+".
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nines {

enum class DecimalMark : char { point = '.', comma = ',' };

/// Parses the number at the start of `text` and removes it from `text`. Thousands may be separated
/// by an apostrophe, a space, or whichever of point and comma is not `mark`.
std::optional<double> consume_number(std::string_view& text, DecimalMark mark);
/// Parses a cell that holds only a number; nullopt if it holds anything else.
std::optional<double> parse_cell_number(std::string_view text, DecimalMark mark);

/// Detects the decimal mark of a column. Add all cells before parsing any of them.
class DecimalMarkDetector {
 public:
  void add_cell(std::string_view cell);
  /// Returns the mark with which more cells parse, or nullopt on a tie. `ambiguous_cell` returns
  /// the first cell whose value depends on the mark, if there is one.
  std::optional<DecimalMark> detected_mark() const;
  std::string_view ambiguous_cell() const { return ambiguous_cell_; }

 private:
  std::size_t cells_needing_decimal_point_ = 0;
  std::size_t cells_needing_decimal_comma_ = 0;
  std::string_view ambiguous_cell_;
};

/// Returns the length of a time unit, given its lower-case English, German or Korean name: "hrs".
std::optional<double> seconds_per_unit(std::string_view word);

/// Returns the time unit in a header such as "age_hrs", "Alter (Tage)" or "thousands of hours".
std::optional<double> parse_header_unit_s(std::string_view name);

struct CellDuration {
  double seconds_or_bare_number = 0.0;  ///< in seconds if `has_unit`, otherwise the bare number
  bool has_unit = false;
  bool is_censored = false;  ///< "100+" or ">100": the true duration is longer
};
/// `unit_s` is the column's unit, or 0. "12:30" is h:min, but min:s if that unit is min or s.
std::optional<CellDuration> parse_cell_duration(std::string_view text, DecimalMark mark,
                                                double unit_s);

/// Returns true for placeholders such as "", "NA", "NULL", "-" and "#N/A".
bool is_missing_value(std::string_view text);
/// Returns true for the label of a totals row, such as "Total", "Summe (3)" or "합계".
bool is_totals_row_label(std::string_view text);

}  // namespace nines
