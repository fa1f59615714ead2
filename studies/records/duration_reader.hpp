// Reads the columns of durations in a table of records, with one decimal mark and a unit for each.
#pragma once

#include <map>
#include <optional>

#include "studies/records/fit.hpp"
#include "studies/records/record_table.hpp"

namespace nines {

/// The columns that hold durations; null where the table has none.
struct DurationColumns {
  const RecordColumn* lifetime = nullptr;
  const RecordColumn* repair_time = nullptr;
  const RecordColumn* entry_age = nullptr;  ///< without a unit, it has that of the lifetimes
};

/// Reports what it cannot read to the table's diagnostics, with the option that settles it.
class DurationReader {
 public:
  DurationReader(RecordTable& table, const DurationColumns& columns);

  DecimalMark decimal_mark() const { return mark_; }
  /// Returns nullopt if the cell is no duration. "100+" and ">100" are censored.
  std::optional<Lifetime> parse(std::size_t row, const RecordColumn& column) const;
  /// The same, but reports such a cell.
  std::optional<Lifetime> read(std::size_t row, const RecordColumn& column);

 private:
  /// Whether a `--unit` that names no column counts.
  enum class UnitScope : unsigned char { column, table };

  DecimalMark detect_decimal_mark(const RecordColumns& columns);
  std::optional<double> stated_unit_s(const RecordColumn& column, UnitScope scope);
  double find_unit_s(const RecordColumn& column, ColumnRole role);
  void ask_for_unit(const RecordColumn& column, ColumnRole role, double max_number);
  void reject_minutes_or_months(const RecordColumn& column);

  RecordTable& table_;
  DecimalMark mark_ = DecimalMark::point;
  std::map<const RecordColumn*, double> unit_by_column_s_;
  bool has_asked_for_unit_ = false;
};

}  // namespace nines
