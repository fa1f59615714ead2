// Decides whether the periods in a table are outages or lifetimes.
#pragma once

#include "studies/records/record_table.hpp"

namespace nines {

/// Follows `--periods`, or else the names of the columns. If those allow both, short periods are
/// outages; a warning then names the option.
bool lists_outages(RecordTable& table);

}  // namespace nines
