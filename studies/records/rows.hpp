// Selects the data rows of a table, leaving out totals, statistics, remarks and repeated headers.
#pragma once

#include <vector>

#include "studies/records/columns.hpp"
#include "studies/records/messages.hpp"

namespace nines {

struct TableBounds {
  std::size_t header_row = 0;
  std::size_t first_data_row = 0;     ///< follows the header and the optional row of units
  std::size_t end_row = 0;            ///< one past the last row
  std::size_t time_column_index = 0;  ///< position in each row of the main duration or date
};

/// Returns the indices of the data rows, and reports the omitted rows to `diagnostics`.
std::vector<std::size_t> select_data_rows(const CsvTable& csv,
                                          const std::vector<CsvColumnProfile>& columns,
                                          const TableBounds& bounds, const SourceText& source,
                                          TableDiagnostics& diagnostics);

}  // namespace nines
