// Finds the header row of a lifetime table, and profiles each column from a sample of its cells.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/records/dates.hpp"
#include "topologies/language/csv.hpp"
#include "topologies/language/csv_times.hpp"

namespace nines {

/// The options of `nines fit` that describe a table. An empty option is inferred from the data.
struct LifetimeTableOptions {
  std::string time_column = {};
  std::string status_column = {};         ///< "none": no lifetime is censored
  std::string group_column = {};          ///< each value is fitted separately; empty: one group
  std::string observation_end_date = {};  ///< end of observation; empty: the table's last date
  std::string repair_column = {};
  std::string failed_status_words = {};  ///< comma-separated: "scrapped,returned"
  std::string time_unit = {};            ///< unit of bare numbers: "h", or "age=d,repair=h"
  std::string decimal_mark = {};         ///< "." or ","
  std::string date_order = {};           ///< "dmy", "mdy" or "ymd"
  std::string delayed_entry_column =
      {};  ///< column of the age or date at which observation began; "none": no left truncation
  std::string date_range_meaning =
      {};                         ///< what start and end dates enclose: "outages" or "lifetimes"
  std::string start_column = {};  ///< of outages, like `end_column`
  std::string end_column = {};
};

struct CsvColumnProfile {
  std::string name;
  std::vector<std::string> name_words;
  CsvCell header_cell;
  std::size_t csv_column_index = 0;  ///< position of this column's cell in each data row
  // Counts of the sampled cells by type. A cell may count as several types.
  std::size_t non_empty_count = 0;
  std::size_t duration_cell_count = 0;
  std::size_t date_cell_count = 0;
  std::size_t boolean_cell_count = 0;  ///< cells with yes, no, 1 or 0
  std::size_t status_word_count = 0;   ///< cells such as "failed" or "running"
  std::size_t time_of_day_count = 0;   ///< cells with a time of day and no date
  std::size_t datetime_count = 0;      ///< dates that include a time of day
  std::size_t distinct_value_count = 0;
  bool has_yes_and_no = false;
  bool is_row_number = false;  ///< the cells count up from 0 or 1
  std::string
      first_non_status_cell_text;        ///< first cell that is neither a boolean nor a status word
  std::vector<ParsedDate> sample_dates;  ///< one per sampled row
  std::vector<CellDuration> sample_durations;
  std::string first_maintenance_mention;  ///< first cell that mentions planned maintenance, if any

  bool is_mostly_durations() const {
    return non_empty_count > 0 && 2 * duration_cell_count >= non_empty_count &&
           2 * date_cell_count < non_empty_count;
  }
  bool is_mostly_dates() const {
    return non_empty_count > 0 && 2 * date_cell_count >= non_empty_count;
  }
  bool is_mostly_times_of_day() const { return 2 * time_of_day_count > non_empty_count; }
  bool is_boolean() const { return non_empty_count > 0 && boolean_cell_count == non_empty_count; }
};

/// Returns the row that holds the column names, or nullopt if no row qualifies.
std::optional<std::size_t> find_header_row(const CsvTable& table,
                                           const LifetimeTableOptions& options);

/// Returns one past the table's last row. A different header after an empty line ends the table.
std::size_t find_table_end(const CsvTable& table, std::size_t header_row);
bool repeats_header(const CsvTable& table, std::size_t header_row, std::size_t row);

std::vector<CsvColumnProfile> profile_columns(const CsvTable& table, std::size_t header_row,
                                              std::size_t end_row);

}  // namespace nines
