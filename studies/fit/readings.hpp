// How the cells of a table are meant: decimal marks, units, the order of dates, words for failures.
// Each is inferred from whole columns, and asked for where two readings fit.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "studies/fit/columns.hpp"
#include "studies/fit/dates.hpp"
#include "studies/fit/messages.hpp"
#include "studies/fit/vocabulary.hpp"

namespace nines {

/// The cells of a column below its heading, one for each row.
struct CellsBelow {
  std::string name;  ///< empty: it has none
  Place heading;
  std::vector<TableCell> cells;
};

class CellReadings {
 public:
  CellReadings(const TableColumns& asked, char separator, TableMessages& messages)
      : asked_(asked), separator_(separator), messages_(messages) {}

  /// One mark for all columns with numbers: a table comes from one place.
  DecimalMark decimal_mark(const std::vector<const CellsBelow*>& columns);

  enum class Unit : unsigned char { of_life, of_repair };
  /// In seconds. `below` is a unit that stands in the first row below the heading.
  double unit_of(const CellsBelow& column, Unit of, DecimalMark mark, std::string_view below);

  /// Ages at entry that name no unit have that of the lifetimes, if those are numbers too.
  double unit_of_entry(const CellsBelow& column, DecimalMark mark, std::string_view below,
                       std::optional<double> unit_of_life_s);

  /// By which no life ends before it begins, if it is between two.
  DateOrder date_order(const std::vector<const CellsBelow*>& columns);

  /// Whether each text of the column says that a component has failed.
  using Ended = std::unordered_map<std::string_view, bool>;
  Ended words_for_failed(const CellsBelow& column);

 private:
  std::optional<double> asked_unit(const std::string& column);
  void ask_for_m(const CellsBelow& column);
  using Texts = std::unordered_map<std::string_view, TableCell>;
  void ask_who_runs(const CellsBelow& column, const Texts& texts);
  void ask_for_words(const CellsBelow& column, const std::vector<TableCell>& failed,
                     const std::vector<TableCell>& unknown);
  Ended asked_words(const CellsBelow& column);

  const TableColumns& asked_;
  char separator_;
  TableMessages& messages_;
  bool asked_before_ = false;  ///< for the unit of another column
};

/// Where there is no date of an end: nothing, "running", "today", 9999-12-31.
bool is_open_end(std::string_view text);

}  // namespace nines
