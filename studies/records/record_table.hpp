// A table of lifetimes or incidents: its rows of data, and the role that each column may have.
//
// A role follows from the name of a column. The cells only tell whether a name such as "failed"
// stands for dates. Where that leaves a choice, the readers ask for an option.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/records/column_names.hpp"
#include "studies/records/table_diagnostics.hpp"
#include "topologies/language/data_table.hpp"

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

/// In ascending precedence: a single date makes a column one of dates.
enum class CellKind : unsigned char { empty, text, times_of_day, numbers, dates };

struct RecordColumn {
  std::size_t index = 0;
  std::string name;  ///< empty in a file without a header
  SourceSpan span;
  std::vector<std::string> words;  ///< of the name, folded
  std::optional<double> unit_s;    ///< in the name
  ColumnRole role = ColumnRole::none;
  CellKind kind = CellKind::empty;
  bool has_time_of_day = false;
  /// "start time" for "start date". That column has no role of its own.
  const RecordColumn* time_of_day = nullptr;
  /// The "date" for a "start" or "end" that holds only times of day.
  const RecordColumn* day = nullptr;
};

using RecordColumns = std::vector<const RecordColumn*>;

inline constexpr const char* kSkippedTotals = "skipped summary rows (totals or averages)";

class RecordTable {
 public:
  /// The arguments must outlive the table.
  RecordTable(const SourceText& source, const LifetimeTableOptions& table_options);
  RecordTable(const RecordTable&) = delete;  // columns point to each other
  RecordTable& operator=(const RecordTable&) = delete;

  const DataTable& data() const { return data_; }
  /// Returns no columns after an error in the file's format.
  const std::vector<RecordColumn>& columns() const { return columns_; }
  CsvCell cell(std::size_t row, const RecordColumn& column) const {
    return data_.cell(row, column.index);
  }

  /// Returns the column that an option names; null if `name` is empty, or after an error.
  const RecordColumn* find_column(const std::string& name);
  /// Returns the columns that have one of `roles`, and that no option names.
  RecordColumns columns_with(std::initializer_list<ColumnRole> roles) const;
  /// Returns the columns with cells that are neither in `used` nor part of a date in it.
  RecordColumns columns_other_than(const RecordColumns& used) const;

  const LifetimeTableOptions& options;
  TableDiagnostics diagnostics;
  /// The rows of `data()` that hold observations. A reader removes those that it leaves out.
  std::vector<std::size_t> rows;

 private:
  TableConventions layout() const;
  bool is_named_in_options(std::string_view name) const;
  void reject_row_of_units();
  void select_rows();
  RecordColumn describe_column(std::size_t index) const;
  bool counts_rows(const RecordColumn& column) const;
  void pair_times_with_dates();

  DataTable data_;
  std::vector<RecordColumn> columns_;
};

/// Returns the names for a message: "'a', 'b'".
std::string quoted_names(const RecordColumns& columns, std::string_view separator);

}  // namespace nines
