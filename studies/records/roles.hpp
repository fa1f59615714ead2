// Assigns a role to each column of a table, from the column's name and the types of its cells.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "studies/records/columns.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// The index of the column that has each role; nullopt if the table has no such column.
struct ColumnIndicesByRole {
  std::optional<std::size_t> lifetime, repair_time, start_date, failure_date, removal_date,
      restore_date, status, count, group;
  std::optional<std::size_t> delayed_entry;  ///< age or date at which observation began
  /// Column that says whether an incident is open or closed.
  std::optional<std::size_t> incident_state;
  /// Column with the day of those outage columns that hold only a time of day.
  std::optional<std::size_t> shared_date;
  bool delayed_entry_is_date = false;
  /// The date columns give outages, from `failure_date` to `restore_date`, instead of lifetimes.
  bool is_outage_log = false;
  /// Maps a date column to the separate column that holds its time of day.
  std::map<std::size_t, std::size_t> time_of_day_column_by_date_column;

  /// Returns true if lifetimes run from `start_date` to `failure_date` or `removal_date`.
  bool has_lifetimes_from_dates() const { return !lifetime && start_date && !is_outage_log; }
  bool has_lifetimes() const { return lifetime || has_lifetimes_from_dates(); }
};

/// Returns the column that an option names, or nullopt if `name` is empty. An unknown one is an
/// error.
std::optional<std::size_t> find_column_by_name(const std::vector<CsvColumnProfile>& columns,
                                               const std::string& name, Diagnostics& diagnostics);

/// Returns the roles of `columns`. Missing or ambiguous columns are reported to `diagnostics`.
ColumnIndicesByRole assign_roles(const std::vector<CsvColumnProfile>& columns,
                                 const LifetimeTableOptions& options, Diagnostics& diagnostics);

}  // namespace nines
