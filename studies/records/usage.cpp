#include "studies/records/usage.hpp"

#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace nines {

ColumnUsage describe_column_usage(const std::vector<CsvColumnProfile>& columns,
                                  const ColumnIndicesByRole& roles) {
  using ColumnIndex = std::optional<std::size_t>;
  std::set<std::size_t> used;
  const auto use_column = [&](const ColumnIndex& column) {
    used.insert(*column);
    const auto time_column = roles.time_of_day_column_by_date_column.find(*column);
    if (time_column == roles.time_of_day_column_by_date_column.end()) return columns[*column].name;
    used.insert(time_column->second);
    return columns[*column].name + " and " + columns[time_column->second].name;
  };
  std::vector<std::string> phrases;
  const auto add_phrase = [&](const char* label, const ColumnIndex& column) {
    if (column) phrases.push_back(label + use_column(column));
  };
  const ColumnIndex end_column = roles.failure_date ? roles.failure_date : roles.removal_date;
  if (roles.lifetime) {
    add_phrase("lifetimes: ", roles.lifetime);
  } else if (roles.has_lifetimes_from_dates()) {
    const std::string other_end =
        roles.failure_date && roles.removal_date ? " or " + use_column(roles.removal_date) : "";
    phrases.push_back(fmt::format("lifetimes: from {} to {}{}", use_column(roles.start_date),
                                  use_column(end_column), other_end));
  }
  if (roles.status) {
    add_phrase("failure status: ", roles.status);
  } else if (roles.lifetime) {
    phrases.push_back(end_column ? "failed: rows with a date in " + use_column(end_column)
                                 : "all counted as failures");
  } else if (roles.has_lifetimes_from_dates()) {
    phrases.emplace_back("no end date means still running");
  }
  if (roles.delayed_entry && roles.delayed_entry_is_date) {
    phrases.push_back(fmt::format("age at entry: from {} to {}", use_column(roles.start_date),
                                  use_column(roles.delayed_entry)));
  } else {
    add_phrase("age at entry: ", roles.delayed_entry);
  }
  add_phrase("units per row: ", roles.count);
  if (roles.repair_time) {
    add_phrase("repair times: ", roles.repair_time);
    if (roles.failure_date && roles.restore_date) {
      phrases.push_back(fmt::format("open incidents: timed from {} if {} is empty",
                                    use_column(roles.failure_date),
                                    use_column(roles.restore_date)));
    } else {
      add_phrase("open incidents: no date in ", roles.restore_date);
    }
  } else if (roles.failure_date && roles.restore_date) {
    phrases.push_back(fmt::format("repair times: from {} to {}", use_column(roles.failure_date),
                                  use_column(roles.restore_date)));
  }
  add_phrase("incident status: ", roles.incident_state);
  add_phrase("grouped by: ", roles.group);
  ColumnUsage usage{fmt::format("{}", fmt::join(phrases, "; ")), {}};
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (!used.contains(i) && !columns[i].name.empty() && columns[i].non_empty_count > 0) {
      usage.unused_columns.push_back(i);
    }
  }
  return usage;
}

}  // namespace nines
