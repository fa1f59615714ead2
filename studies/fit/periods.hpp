// Reads the time between two columns of dates, or from one to the end of observation.
#pragma once

#include <optional>
#include <vector>

#include "studies/fit/readings.hpp"
#include "studies/fit/roles.hpp"

namespace nines {

/// Cells that are no dates, or in the wrong order, are added to `faults`. All references must
/// outlive this object.
class Periods {
 public:
  struct Table {
    const CellTable& cells;
    const std::vector<TableColumn>& columns;
    const ColumnRoles& roles;
    const Source& source;
  };
  Periods(const Table& table, CellFaults& faults, TableMessages& messages)
      : table_(table), faults_(faults), messages_(messages) {}

  /// Sets the order of day and month, and the end of observation: `until`, or if that is empty the
  /// last date in `rows` of `date_columns`.
  void prepare(DateOrder order, const std::string& until, const std::vector<std::size_t>& rows,
               const std::vector<std::size_t>& date_columns);

  /// Returns whether there is such a column and the row has a date in it, not "ongoing" or nothing.
  bool has_date(std::size_t row, std::optional<std::size_t> column) const;
  /// Returns seconds since 1970, with the time of day from the column beside the date, if any.
  std::optional<double> instant(std::size_t row, std::size_t column);
  std::optional<double> between(std::size_t row, std::size_t begin, std::size_t end);
  /// Returns the time from a date to the end of observation; nullopt if that is not above 0.
  std::optional<double> until_end(std::size_t row, std::size_t begin);
  std::optional<double> end_of_observation_s() const { return end_s_; }

 private:
  TableCell cell(std::size_t row, std::size_t column) const {
    return table_.cells.cell(row, table_.columns[column].at);
  }
  std::optional<double> time_of_day_s(std::size_t row, std::size_t column) const;

  Table table_;
  CellFaults& faults_;
  TableMessages& messages_;
  DateOrder order_ = DateOrder::year_first;
  std::string until_;
  std::optional<double> end_s_;
};

}  // namespace nines
