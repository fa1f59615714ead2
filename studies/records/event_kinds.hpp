// Recognises the rows of failure records that are planned work, or no outage at all.
#pragma once

#include <string_view>

#include "studies/records/record_table.hpp"

namespace nines {

/// True for a category such as "Planned maintenance window", for "yes" in a column such as
/// "planned", and for "no" in "unplanned". A description may only mention such work, as a cause.
bool marks_planned_work(const RecordColumn& column, std::string_view cell);
/// True for the mark of a ticket without an outage, such as "Duplicate" or "False positive".
bool marks_void_ticket(const RecordColumn& column, std::string_view cell);

/// True if a cell mentions planned work, as in "scheduled reboot".
bool mentions_maintenance(std::string_view cell);
/// True if a cell mentions a test, a drill or a false alarm.
bool mentions_test(std::string_view cell);

}  // namespace nines
