#include "studies/fit/usage.hpp"

#include <set>

#include <fmt/format.h>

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
    add_phrase("times: ", roles.lifetime);
  } else if (roles.has_lifetimes_from_dates()) {
    const std::string other_end =
        roles.failure_date && roles.removal_date ? " or " + use_column(roles.removal_date) : "";
    phrases.push_back(fmt::format("times: from {} to {}{}", use_column(roles.start_date),
                                  use_column(end_column), other_end));
  }
  if (roles.status) {
    add_phrase("ended or not: ", roles.status);
  } else if (roles.lifetime) {
    phrases.push_back(end_column ? "ended: what has a date in " + use_column(end_column)
                                 : "all ended");
  } else if (roles.has_lifetimes_from_dates()) {
    phrases.emplace_back("without a date it still runs");
  }
  if (roles.delayed_entry && roles.delayed_entry_is_date) {
    phrases.push_back(fmt::format("age at entry: from {} to {}", use_column(roles.start_date),
                                  use_column(roles.delayed_entry)));
  } else {
    add_phrase("age at entry: ", roles.delayed_entry);
  }
  add_phrase("how many: ", roles.count);
  if (roles.repair_time) {
    add_phrase("repairs: ", roles.repair_time);
    if (roles.failure_date && roles.restore_date) {
      phrases.push_back(fmt::format("still open: since {}, if without {}",
                                    use_column(roles.failure_date),
                                    use_column(roles.restore_date)));
    } else {
      add_phrase("still open: if without ", roles.restore_date);
    }
  } else if (roles.failure_date && roles.restore_date) {
    phrases.push_back(fmt::format("repairs: from {} to {}", use_column(roles.failure_date),
                                  use_column(roles.restore_date)));
  }
  add_phrase("open or not: ", roles.incident_state);
  add_phrase("groups: ", roles.group);
  ColumnUsage usage{fmt::format("{}", fmt::join(phrases, "; ")), {}};
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (!used.contains(i) && !columns[i].name.empty() && columns[i].non_empty_count > 0) {
      usage.unused_columns.push_back(i);
    }
  }
  return usage;
}

}  // namespace nines
