// The columns of a table: their names, and what their cells are.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/fit/dates.hpp"
#include "topologies/language/csv.hpp"
#include "topologies/language/csv_times.hpp"

namespace nines {

/// What the command line says of a table; what is empty is inferred from it.
struct TableColumns {
  std::string time = {};     ///< name of a column
  std::string status = {};   ///< likewise; "none": all have ended
  std::string by = {};       ///< a law for each value of this column; empty: one for all
  std::string until = {};    ///< a date: what has none of removal was running then
  std::string repair = {};   ///< column with times to repair
  std::string failed = {};   ///< words of the status that mean a failure: "scrapped,returned"
  std::string unit = {};     ///< of times that have none: "h", or "age=d,repair=h"
  std::string decimal = {};  ///< "." or ","
  std::string dates = {};    ///< "dmy", "mdy" or "ymd"
  std::string entry = {};    ///< column with the age or date at which observation began; "none"
  std::string periods = {};  ///< "outages" or "lifetimes": what lies between a begin and an end
};

struct TableColumn {
  std::string name;
  std::vector<std::string> words;
  TableCell heading;
  std::size_t at = 0;  ///< where its cells stand in a row
  // Of a sample of the cells: how many are what. One may be several.
  std::size_t filled = 0;
  std::size_t times = 0;
  std::size_t dates = 0;
  std::size_t answers = 0;          ///< yes, no, 1 or 0
  std::size_t said = 0;             ///< "failed", "running"
  std::size_t clocks = 0;           ///< times of a day, without a date
  std::size_t dates_with_time = 0;  ///< of the dates
  std::size_t different = 0;
  bool both_answers = false;
  bool numbers_rows = false;           ///< 1, 2, 3, …
  std::string unknown_word;            ///< the first that is neither an answer nor known
  std::vector<double> sample;          ///< of numbers; 0 where there is none
  std::vector<Instants> sample_dates;  ///< of the same rows
  std::string planned_work;            ///< the first cell that speaks of planned work

  bool has_times() const { return filled > 0 && 2 * times >= filled && 2 * dates < filled; }
  bool has_dates() const { return filled > 0 && 2 * dates >= filled; }
  bool has_answers() const { return filled > 0 && answers == filled; }
};

/// The row with the names of the columns; nothing if no row can be it.
std::optional<std::size_t> heading_row(const CellTable& table, const TableColumns& asked);

/// The row behind the table: below an empty line another one may begin, with other names.
std::size_t end_of_table(const CellTable& table, std::size_t heading);
/// Whether a row repeats the names of the columns.
bool repeats(const CellTable& table, std::size_t heading, std::size_t row);

std::vector<TableColumn> columns_below(const CellTable& table, std::size_t heading,
                                       std::size_t end);

}  // namespace nines
