// Which column of a table is what: by the words of its name, and by what its cells are.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "studies/fit/columns.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// By their numbers among the columns.
struct ColumnRoles {
  std::optional<std::size_t> life, repair, begun, failed, removed, restored, status, count, by;
  std::optional<std::size_t> entry;           ///< age or date at which observation began
  std::optional<std::size_t> incident_state;  ///< says which incidents are still open
  bool entry_is_date = false;
  /// The table has no lives, but outages from `failed` to `restored`.
  bool outages = false;
  /// Times of day that stand in a column beside their dates.
  std::map<std::size_t, std::size_t> clock_of;

  /// Lifetimes are the time from `begun` to `failed` or `removed`.
  bool has_lives_by_dates() const { return !life && begun && !outages; }
  bool has_lives() const { return life || has_lives_by_dates(); }
};

/// Says what is wrong, and asks where two readings fit.
ColumnRoles roles_of(const std::vector<TableColumn>& columns, const TableColumns& asked,
                     Diagnostics& diagnostics);

}  // namespace nines
