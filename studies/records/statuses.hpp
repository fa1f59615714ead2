// Reads status columns: whether a unit failed, and whether an incident is closed.
#pragma once

#include <optional>
#include <string_view>
#include <unordered_map>

#include "studies/records/record_table.hpp"

namespace nines {

enum class StatusCellMeaning : unsigned char { missing, failed, running, yes, no, unknown };
StatusCellMeaning classify_status_cell(std::string_view cell);

/// Maps each text of a status column to true for a failure, or to false for a censored time.
using IsFailureByStatus = std::unordered_map<std::string_view, bool>;
/// Covers all of `rows`, or asks for `--failed` if it does not know what a status means.
IsFailureByStatus classify_statuses(RecordTable& table, const RecordColumn& column,
                                    const std::vector<std::size_t>& rows);

/// Returns true if the row's incident is closed, false if it is open, and nullopt if `state` is
/// null or does not say.
std::optional<bool> is_incident_closed(const RecordTable& table, std::size_t row,
                                       const RecordColumn* state);
/// Returns the first of `candidates` that says of an incident whether it is closed, or null.
const RecordColumn* find_incident_state(const RecordTable& table, const RecordColumns& candidates);

}  // namespace nines
