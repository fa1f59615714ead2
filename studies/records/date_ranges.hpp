// Reads periods from date columns: between two dates, or from a date to the end of observation.
#pragma once

#include <optional>
#include <vector>

#include "studies/records/format_detector.hpp"
#include "studies/records/roles.hpp"

namespace nines {

/// Reads the periods of a table's rows, and records invalid or reversed dates in `problems`. All
/// references passed to the constructor must outlive the reader.
class DateRangeReader {
 public:
  struct TableView {
    const CsvTable& csv;
    const std::vector<CsvColumnProfile>& columns;
    const ColumnIndicesByRole& roles;
    const SourceText& source;
  };
  DateRangeReader(const TableView& table, ProblemCellsByKind& problems,
                  TableDiagnostics& diagnostics)
      : table_(table), problems_(problems), diagnostics_(diagnostics) {}

  /// Sets the date order and the end of observation. The end is `observation_end_date` or, if
  /// that is empty, the latest date in the given rows and columns.
  void set_observation_end(DateOrder order, const std::string& observation_end_date,
                           const std::vector<std::size_t>& rows,
                           const std::vector<std::size_t>& date_columns);

  /// Returns true if `column` is set and its cell is neither empty nor a placeholder ("ongoing").
  bool has_date(std::size_t row, std::optional<std::size_t> column) const;
  /// Returns the cell's Unix time, including the time of day from a paired column, if any.
  std::optional<double> read_timestamp_s(std::size_t row, std::size_t column);
  std::optional<double> read_time_between_dates_s(std::size_t row, std::size_t begin_column,
                                                  std::size_t end_column);
  /// Returns the time from the cell's date to the end of observation; nullopt unless positive.
  std::optional<double> read_time_until_observation_end_s(std::size_t row,
                                                          std::size_t begin_column);
  std::optional<double> end_of_observation_s() const { return observation_end_s_; }

 private:
  CsvCell cell(std::size_t row, std::size_t column) const {
    return table_.csv.cell(row, table_.columns[column].csv_column_index);
  }
  std::optional<double> time_of_day_s(std::size_t row, std::size_t column) const;

  TableView table_;
  ProblemCellsByKind& problems_;
  TableDiagnostics& diagnostics_;
  DateOrder date_order_ = DateOrder::year_first;
  std::string observation_end_text_;
  std::optional<double> observation_end_s_;
};

}  // namespace nines
