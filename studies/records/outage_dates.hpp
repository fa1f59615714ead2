// Asks for the start and end of outages in a table that has more than two columns of dates.
#pragma once

#include <vector>

#include "studies/records/roles.hpp"

namespace nines {

/// Reports an error, and returns true, if a column that `options` leave open could as well be the
/// start or the end. `roles` must have a start.
bool reject_ambiguous_dates(const std::vector<CsvColumnProfile>& columns,
                            const ColumnIndicesByRole& roles, const LifetimeTableOptions& options,
                            Diagnostics& diagnostics);

/// True for a column of dates or times of day, also if they are written in an unknown way.
bool may_hold_points_in_time(const CsvColumnProfile& column);

/// Names the columns that could be the start or end instead, and the options that decide.
void warn_of_unused_times(const std::vector<CsvColumnProfile>& columns,
                          const ColumnIndicesByRole& roles, Diagnostics& diagnostics);

}  // namespace nines
