// The fields that the JSON and CSV outputs of all commands share.
#pragma once

#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/version/version.hpp"
#include "topologies/document/topology.hpp"

namespace nines::report {

inline constexpr int kJsonSchemaVersion = 2;

/// Returns the first fields of a command's JSON output. `leading_fields` go before "topology".
inline Json json_header(const char* command, const Topology& topology,
                        const Row& leading_fields = {}) {
  Row header{{{"schema_version", kJsonSchemaVersion}, {"command", command}}};
  header.add(leading_fields).add("topology", topology.name).add("input_hash", topology.input_hash);
  return header.add("version", version()).to_json();
}
inline Json estimate_json(const Estimate& estimate) { return to_row(estimate).to_json(); }
/// Returns a CSV row. `subject_column` names the first column, unless `dataframe_csv` is set.
inline Row csv_row(const NamedEstimate& named, bool dataframe_csv,
                   const char* subject_column = "service") {
  return dataframe_csv ? to_dataframe_row(named) : to_row(named, subject_column);
}

}  // namespace nines::report
