// Detects undersampled causes: failures, alone or overlapping, that the runs have rarely or never
// seen, but that are severe enough to dominate the downtime.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the expected number of failures in a run: the cumulative hazard, capped by the long-run
/// renewal count (Cox, "Renewal Theory", 1962, section 4.2).
double expected_failures(const Distribution& lifetime, double age_s, double cycle_s,
                         double horizon_s, StartCondition start);

/// Returns the minimal cut sets of a service that can be found in milliseconds, each sorted by
/// component id. They have up to 3 components; up to 2 in a large topology; none in a huge one. If
/// a small topology has no such sets, returns its smallest ones, of up to `max_lowest_order`
/// components.
std::vector<CutSet> small_cut_sets(const Topology& topology, const System& system,
                                   std::size_t service, std::size_t max_lowest_order,
                                   const std::atomic<bool>* interrupted);

/// Compares the downtime of each service with the prediction of its `small_cut_sets`, unless
/// rare-event sampling has checked it. Adds to `ServiceEstimates::warnings` the failures that are
/// expected only a few times in all runs and whose missing variance makes the confidence interval
/// too narrow. Takes milliseconds.
void warn_of_undersampled_cut_sets(const Topology& topology, const System& system,
                                   const Campaign& campaign, const RunsSummary& summary,
                                   Estimates& estimates);

/// Returns roughly how many runs are needed until no service has a confidence interval that is too
/// narrow; 0 if none has now.
double runs_to_clear_warnings(const Topology& topology, const System& system,
                              const Campaign& campaign, const RunsSummary& summary);

}  // namespace nines
