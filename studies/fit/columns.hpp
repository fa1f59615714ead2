// Finds the header row of a lifetime table, and profiles each column from a sample of its cells.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/fit/dates.hpp"
#include "topologies/language/csv.hpp"
#include "topologies/language/csv_times.hpp"

namespace nines {

/// The options of `nines fit` that describe a table. An empty option is inferred from the data.
struct TableOptions {
  std::string time_column = {};
  std::string status_column = {};  ///< "none": no lifetime is censored
  std::string group_column = {};   ///< each value is fitted separately; empty: one group
  std::string until_date = {};     ///< end of observation; empty: the table's last date
  std::string repair_column = {};
  std::string failure_words = {};  ///< comma-separated: "scrapped,returned"
  std::string time_unit = {};      ///< for times without a unit: "h", or "age=d,repair=h"
  std::string decimal_mark = {};   ///< "." or ","
  std::string date_order = {};     ///< "dmy", "mdy" or "ymd"
  std::string entry_column = {};  ///< age or date at which observation began; "none": no truncation
  std::string period_kind = {};   ///< what start and end dates enclose: "outages" or "lifetimes"
};

struct TableColumn {
  std::string name;
  std::vector<std::string> name_words;
  CsvCell header_cell;
  std::size_t cell_index = 0;  ///< position of this column's cell in each data row
  // Counts of the sampled cells by type. A cell may count as several types.
  std::size_t filled_count = 0;
  std::size_t duration_count = 0;
  std::size_t date_count = 0;
  std::size_t boolean_count = 0;      ///< cells with yes, no, 1 or 0
  std::size_t status_word_count = 0;  ///< cells such as "failed" or "running"
  std::size_t time_of_day_count = 0;  ///< cells with a time of day and no date
  std::size_t datetime_count = 0;     ///< dates that include a time of day
  std::size_t distinct_count = 0;
  bool has_yes_and_no = false;
  bool is_row_number = false;            ///< the cells count up from 0 or 1
  std::string first_unknown_word;        ///< first cell that is neither a boolean nor a status word
  std::vector<double> sample_numbers;    ///< one per sampled row; 0 if the cell is not a number
  std::vector<ParsedDate> sample_dates;  ///< one per sampled row
  std::string maintenance_text;          ///< first cell that mentions planned maintenance, if any

  bool has_durations() const {
    return filled_count > 0 && 2 * duration_count >= filled_count && 2 * date_count < filled_count;
  }
  bool has_dates() const { return filled_count > 0 && 2 * date_count >= filled_count; }
  bool is_boolean() const { return filled_count > 0 && boolean_count == filled_count; }
};

/// Returns the row that holds the column names, or nullopt if no row qualifies.
std::optional<std::size_t> find_header_row(const CsvTable& table, const TableOptions& options);

/// Returns one past the table's last row. A different header after an empty line ends the table.
std::size_t find_table_end(const CsvTable& table, std::size_t header_row);
bool repeats_header(const CsvTable& table, std::size_t header_row, std::size_t row);

std::vector<TableColumn> profile_columns(const CsvTable& table, std::size_t header_row,
                                         std::size_t end_row);

}  // namespace nines
