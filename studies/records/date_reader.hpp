// Reads the columns of dates in a table of records, all in one order of day and month.
#pragma once

#include <optional>

#include "studies/records/dates.hpp"
#include "studies/records/record_table.hpp"

namespace nines {

/// Reports what it cannot read to the table's diagnostics, and then returns nullopt.
class DateReader {
 public:
  /// `columns` are in the order in which their dates follow each other in a row. Some may be null.
  DateReader(RecordTable& table, RecordColumns columns);

  DateOrder order() const { return order_; }
  /// Returns false if `column` is null, or its cell is empty or a placeholder such as "ongoing".
  bool has_date(std::size_t row, const RecordColumn* column) const;
  /// True for a date without a time of day.
  bool is_whole_day(std::size_t row, const RecordColumn& column) const;
  /// Returns Unix time, and reports nothing.
  std::optional<double> parse_s(std::size_t row, const RecordColumn& column, DateOrder order) const;
  /// The same in the order of the table, but reports a cell that is no date.
  std::optional<double> read_s(std::size_t row, const RecordColumn& column);
  /// Also reports an end before `begin_s`. An end that is only a time of day may be on the next
  /// day.
  std::optional<double> read_end_s(std::size_t row, const RecordColumn& column, double begin_s);
  /// Returns the latest date in all columns.
  std::optional<double> latest_s() const;

 private:
  std::size_t count_faults(std::size_t row, DateOrder order) const;
  DateOrder detect_order();

  RecordTable& table_;
  RecordColumns columns_;
  mutable DateParser parser_;
  DateOrder order_ = DateOrder::year_first;
};

/// Returns true if the cell means "not ended yet": empty, "running", "today" or 9999-12-31.
bool is_end_date_placeholder(std::string_view text);

}  // namespace nines
