// Detects the conventions of a table from whole columns: decimal mark, units, date order and status
// words. If the data are ambiguous, reports an error that names the option to add.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "studies/records/columns.hpp"
#include "studies/records/dates.hpp"
#include "studies/records/messages.hpp"
#include "studies/records/vocabulary.hpp"

namespace nines {

/// The data cells of one column, one per row.
struct ColumnCells {
  std::string name;  ///< empty if the file has no header
  SourceSpan header_span;
  std::vector<CsvCell> cells;
};

class CellFormatDetector {
 public:
  CellFormatDetector(const LifetimeTableOptions& options, char separator,
                     TableDiagnostics& diagnostics)
      : options_(options), separator_(separator), diagnostics_(diagnostics) {}

  /// Returns one decimal mark for all of `columns`, since a table is written in a single locale.
  DecimalMark detect_decimal_mark(const std::vector<const ColumnCells*>& columns);

  enum class TimeKind : unsigned char { lifetime, repair };
  /// Returns the unit of `column`. `unit_row_text` is its cell in the row of units, or empty.
  double detect_unit_s(const ColumnCells& column, TimeKind kind, DecimalMark mark,
                       std::string_view unit_row_text);

  /// Returns the unit of a column of ages at entry, or `lifetime_unit_s` if none is stated.
  double detect_entry_age_unit_s(const ColumnCells& column, DecimalMark mark,
                                 std::string_view unit_row_text,
                                 std::optional<double> lifetime_unit_s);

  /// Returns the field order that parses the most dates. Ties go to the fewest negative periods.
  DateOrder detect_date_order(const std::vector<const ColumnCells*>& columns);

  /// Maps each text of a status column to true for a failure, or to false for a censored time.
  using IsFailureByStatus = std::unordered_map<std::string_view, bool>;
  IsFailureByStatus classify_statuses(const ColumnCells& column);

 private:
  std::optional<double> unit_from_options_s(const std::string& column_name);
  void report_minutes_or_months_ambiguity(const ColumnCells& column);
  using CellByText = std::unordered_map<std::string_view, CsvCell>;
  void report_ambiguous_censoring(const ColumnCells& column, const CellByText& cell_by_text);
  void report_unknown_statuses(const ColumnCells& column, const std::vector<CsvCell>& failed,
                               const std::vector<CsvCell>& unknown);
  IsFailureByStatus classify_by_failed_status_words(const ColumnCells& column);

  const LifetimeTableOptions& options_;
  char separator_;
  TableDiagnostics& diagnostics_;
  bool has_reported_missing_unit_ = false;
};

/// Returns true for a placeholder instead of an end date: empty, "running", "today", 9999-12-31.
bool is_end_date_placeholder(std::string_view text);

}  // namespace nines
