// Flattens the estimates of a campaign into one list of named values, for tables.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/estimate/rows.hpp"

namespace nines {

/// Prefix of the measure key of a `SamplingWarning`. The cause names follow it, and the value is
/// their approximate share of the estimate.
inline constexpr const char* kSamplingWarningKey = "seldom_seen";

struct NamedEstimate {
  std::string service_or_group;  ///< empty if the estimate covers the whole topology
  std::string measure;           ///< key, such as "downtime_per_year_s_p95" or "blame:db-1/disk"
  Estimate estimate;
};

/// Returns the columns "value", "low" and "high", which all outputs share.
Row to_row(const Estimate& estimate);
/// Returns a row with the subject, the measure and the estimate.
Row to_row(const NamedEstimate& named, const char* subject_column = "subject");
/// Returns a row that names an empty subject "topology": data frames drop empty keys when grouping.
Row to_dataframe_row(NamedEstimate named);

/// Returns all estimates in display order. If rates are reported per run, each yearly rate is
/// followed by its per-run value, such as "outages_per_run".
std::vector<NamedEstimate> flatten_estimates(const Estimates& estimates);

/// Writes a list from `flatten_estimates` back into `estimates`. Measures that the list lacks keep
/// their values.
void restore_estimates(const Model& model, const std::vector<NamedEstimate>& saved,
                       Estimates& estimates);

using CausesByMeasureKey = std::map<std::string, std::vector<Cause>>;
/// Returns the causes that the keys of `flatten_estimates` name.
CausesByMeasureKey causes_by_measure_key(const Estimates& estimates);

/// Returns the keys of all measures and objectives, without quantiles, causes and sample times.
const std::vector<std::string>& known_measure_keys();

}  // namespace nines
