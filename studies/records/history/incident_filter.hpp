// Leaves out the rows of an incident list that are no failures, or that `--where` excludes.
#pragma once

#include "studies/records/history/records.hpp"

namespace nines::history {

/// The columns that say more of an incident than when it was and what it hit.
struct IncidentDetails {
  RecordColumns columns;
  const RecordColumn* state = nullptr;  ///< the column that marks an incident open or closed
};

/// Removes rows from `table.rows`, and returns the reason for each. Warns of the remaining rows
/// that may be no failures.
std::map<std::size_t, std::string> leave_out_other_events(RecordTable& table,
                                                          const IncidentDetails& details,
                                                          const RecordOptions& options);

}  // namespace nines::history
