// Finds the columns of an incident list, and asks for the option that decides where it cannot.
#pragma once

#include <optional>
#include <vector>

#include "studies/records/history/records.hpp"
#include "studies/records/roles.hpp"

namespace nines::history {

/// Returns the start as `failure_date`, with an end (`restore_date`), a duration (`repair_time`)
/// or both. The duration is then only a check. After an error, roles may be missing.
ColumnIndicesByRole find_incident_times(const std::vector<CsvColumnProfile>& columns,
                                        const LifetimeTableOptions& options,
                                        Diagnostics& diagnostics);

std::optional<std::size_t> find_component_column(const std::vector<CsvColumnProfile>& columns,
                                                 const RecordOptions& options,
                                                 Diagnostics& diagnostics);

}  // namespace nines::history
