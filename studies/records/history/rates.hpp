// Estimates a failure mode from outages, as keys and values of a topology.
#pragma once

#include "engine/statistics/confidence_interval.hpp"
#include "studies/records/history/outages.hpp"

namespace nines::history {

struct MeasuredKey {
  std::string key;
  std::string value;     ///< with its uncertainty range
  std::string evidence;  ///< "26 failures"
};

/// Returns the mean time between events of a Poisson process, with a profile likelihood interval.
/// Without events, only `low` is finite: the one-sided limit.
Estimate mean_time_between(std::uint64_t events, double exposure_s, double confidence);

/// The records do not give the ages of the components, so the failure rate is taken as constant.
/// Without a failure, `mttf` is its lower limit. Without a finished repair, there is no repair
/// time.
std::vector<MeasuredKey> measure_failure_mode(const OutageHistory& history, double confidence);
/// Returns nothing if there was no outage of all components.
std::vector<MeasuredKey> measure_common_cause(const OutageHistory& history, double confidence);

/// The moment at which most components were down, apart from common causes.
struct Burst {
  double time_s = 0.0;
  std::uint64_t down_count = 0;
  std::uint64_t independent_limit = 0;  ///< independent failures exceed it in 1 of 100 such records
};
/// Returns nullopt if independent failures explain how many components were down at once.
std::optional<Burst> find_burst(const OutageHistory& history);

}  // namespace nines::history
