#include "studies/fit/usage.hpp"

#include <set>

#include <fmt/format.h>

namespace nines {

ColumnUsage usage_of(const std::vector<TableColumn>& columns, const ColumnRoles& roles) {
  using Index = std::optional<std::size_t>;
  std::set<std::size_t> used;
  const auto use = [&](const Index& column) {
    used.insert(*column);
    const auto clock = roles.clock_of.find(*column);
    if (clock == roles.clock_of.end()) return columns[*column].name;
    used.insert(clock->second);
    return columns[*column].name + " and " + columns[clock->second].name;
  };
  std::vector<std::string> parts;
  const auto add = [&](const char* role, const Index& column) {
    if (column) parts.push_back(role + use(column));
  };
  const Index end = roles.failed ? roles.failed : roles.removed;
  if (roles.life) {
    add("times: ", roles.life);
  } else if (roles.has_lives_by_dates()) {
    const std::string other_end = roles.failed && roles.removed ? " or " + use(roles.removed) : "";
    parts.push_back(fmt::format("times: from {} to {}{}", use(roles.begun), use(end), other_end));
  }
  if (roles.status) {
    add("ended or not: ", roles.status);
  } else if (roles.life) {
    parts.push_back(end ? "ended: what has a date in " + use(end) : "all ended");
  } else if (roles.has_lives_by_dates()) {
    parts.emplace_back("without a date it still runs");
  }
  if (roles.entry && roles.entry_is_date) {
    parts.push_back(fmt::format("age at entry: from {} to {}", use(roles.begun), use(roles.entry)));
  } else {
    add("age at entry: ", roles.entry);
  }
  add("how many: ", roles.count);
  if (roles.repair) {
    add("repairs: ", roles.repair);
    if (roles.failed && roles.restored) {
      parts.push_back(fmt::format("still open: since {}, if without {}", use(roles.failed),
                                  use(roles.restored)));
    } else {
      add("still open: if without ", roles.restored);
    }
  } else if (roles.failed && roles.restored) {
    parts.push_back(fmt::format("repairs: from {} to {}", use(roles.failed), use(roles.restored)));
  }
  add("open or not: ", roles.incident_state);
  add("groups: ", roles.by);
  ColumnUsage usage{fmt::format("{}", fmt::join(parts, "; ")), {}};
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (!used.contains(i) && !columns[i].name.empty() && columns[i].filled > 0) {
      usage.unused.push_back(i);
    }
  }
  return usage;
}

}  // namespace nines
