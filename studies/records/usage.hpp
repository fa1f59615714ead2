// Tells the user which columns of a table were used, and how.
#pragma once

#include <string>
#include <vector>

#include "studies/records/roles.hpp"

namespace nines {

struct ColumnUsage {
  std::string summary;                      ///< for example "times: age_days; ended or not: status"
  std::vector<std::size_t> unused_columns;  ///< indices; omits unnamed and empty columns
};

ColumnUsage describe_column_usage(const std::vector<CsvColumnProfile>& columns,
                                  const ColumnIndicesByRole& roles);

}  // namespace nines
