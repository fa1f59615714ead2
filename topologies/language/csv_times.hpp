// Numbers and times in the cells of a table: "1.339,5", "3 days", "10 days 05:00:00", "1000+".
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nines {

enum class DecimalMark : char { point = '.', comma = ',' };

/// The number that a cell begins with, which is cut off. The other mark, an apostrophe or a blank
/// may part its thousands.
std::optional<double> take_number(std::string_view& text, DecimalMark mark);
/// The same of a whole cell.
std::optional<double> number_of_cell(std::string_view text, DecimalMark mark);

/// Which decimal mark do the cells of a column have? All are seen before one is read.
class DecimalMarks {
 public:
  void see(std::string_view cell);
  /// The mark by which all cells, or else most, are numbers. Nothing if either will do; then
  /// `doubtful` is a cell that each reads differently, if there is one.
  std::optional<DecimalMark> mark() const;
  std::string_view doubtful() const { return doubtful_; }

 private:
  std::size_t point_alone_ = 0;
  std::size_t comma_alone_ = 0;
  std::string_view doubtful_;
};

/// Seconds of a unit of time by its name in English, German or Korean, folded: "hrs", "std".
std::optional<double> seconds_of_unit(std::string_view word);

/// The unit in the name of a column: "age_hrs", "Alter (Tage)", "thousands of hours".
struct NamedUnit {
  std::optional<double> size_s;
  std::string unknown;  ///< a word that may be a unit, and is none that is known
};
NamedUnit unit_in_name(std::string_view name);

struct CellTime {
  double amount = 0.0;  ///< in seconds if the cell has a unit
  bool has_unit = false;
  bool and_more = false;  ///< "100+", ">100": it had not ended then
};
/// `unit_s` is that of the column, or 0: 12:30 is hours and minutes but in a column of minutes.
std::optional<CellTime> time_of_cell(std::string_view text, DecimalMark mark, double unit_s);

/// What people and programs write where there is nothing: "", "NA", "NULL", "-", "#N/A".
bool is_nothing(std::string_view text);
/// "Total", "Summe (3)", "합계": what a row with the sum of others is called.
bool names_a_sum(std::string_view text);

}  // namespace nines
