// Finds the columns that give the start and the length of each outage in a table.
#pragma once

#include "studies/records/record_table.hpp"

namespace nines {

/// Null where the table has no such column.
struct OutageColumns {
  const RecordColumn* start = nullptr;
  const RecordColumn* end = nullptr;
  const RecordColumn* duration = nullptr;
};

/// Asks for the option that decides if several columns could have a role. Warns of other columns
/// of dates, unless the options name the ones to use.
OutageColumns find_outage_columns(RecordTable& table);

}  // namespace nines
