// The fields that the JSON and CSV outputs of all commands share.
#pragma once

#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/version/version.hpp"
#include "topologies/document/topology.hpp"

namespace nines::report {

inline constexpr int kJsonSchemaVersion = 2;

/// Returns a CSV row. `subject_column` names the first column, unless `dataframe_csv` is set.
inline Row csv_row(const NamedEstimate& named, bool dataframe_csv,
                   const char* subject_column = "service") {
  return dataframe_csv ? to_dataframe_row(named) : to_row(named, subject_column);
}

}  // namespace nines::report
