// Tells the user which columns of a table were used, and how.
#pragma once

#include <string>
#include <vector>

#include "studies/fit/roles.hpp"

namespace nines {

struct ColumnUsage {
  std::string used;                 ///< "times: age_days; ended or not: status"
  std::vector<std::size_t> unused;  ///< columns that have a name and cells
};

ColumnUsage usage_of(const std::vector<TableColumn>& columns, const ColumnRoles& roles);

}  // namespace nines
