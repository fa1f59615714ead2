// The sums of a service's incidents over runs of rare-event sampling, as its blocks hold them.
#pragma once

#include <functional>

#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/rare_events/estimates/histogram.hpp"

namespace nines {

struct IncidentSums {
  /// Totals by `IncidentRecord::Quantity`. Lengths and recovery points are counted, not added.
  std::map<std::uint32_t, BivariateRunSums> totals;
  WeightedHistogram outage_lengths_s;
  WeightedHistogram recovery_points_s;

  BivariateRunSums total(IncidentRecord::Quantity quantity) const;
};

/// Adds the records of one run.
void add_incident_records(const std::vector<IncidentRecord>& records, KeyedSums& sums);
/// Takes the incidents out of the sums of `service`, and leaves a reference to it. Equal services
/// that copy those sums then share its incidents, which are large.
KeyedSums extract_incident_sums(std::size_t service, RunsSummary& block);
/// Gives a service its own copy of such sums, under the keys that `rename` returns.
void copy_incident_sums(const KeyedSums& incidents,
                        const std::function<IncidentKey(IncidentKey)>& rename, KeyedSums& to);
std::map<IncidentKey, IncidentSums> read_incident_sums(const RunsSummary& branches,
                                                       std::size_t service);

/// Estimates the permanent losses as the share of the losses of all replicas that they have in the
/// branches. An event that destroys several groups then counts once.
void refine_permanent_losses(const System& system, const Campaign& campaign,
                             const RunsSummary& branches, Estimates& estimates);

}  // namespace nines
