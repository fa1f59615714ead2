// Helpers of `estimate`, which turns the sums of many runs into estimates. For this folder only.
#pragma once

#include <cstddef>
#include <cstdint>

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// Returns the duration assumed for an unobserved outage: min(longest mean repair time, horizon).
double assumed_outage_length_s(const System& system, const RunsSummary& summary);
Estimate mean_downtime_per_run_s(const System& system, const RunsSummary& summary,
                                 const ServiceSummary& service, double confidence);
/// The same for a part of the downtime, such as that of one year.
Estimate mean_downtime_per_run_s(const System& system, const RunsSummary& summary,
                                 const ServiceSummary& service, const BivariateRunSums& part,
                                 double confidence);
Estimate mean_outages_per_run(const RunsSummary& summary, const ServiceSummary& service,
                              double confidence);
Quantiles estimate_quantiles(const DurationsWithCensoring& times, double confidence);
/// Returns the p-quantile over all `runs`. Runs that are not in `nonzero_values` count as 0.
Estimate quantile_over_runs(const QuantileSketch& nonzero_values, std::uint64_t runs, double p,
                            double confidence);

ServiceEstimates estimate_service(const System& system, const Campaign& campaign,
                                  const RunsSummary& summary, std::size_t service_index,
                                  EstimateDetail detail);
/// Estimates the request measures: failed requests, degraded time and response times.
void estimate_requests(const System& system, const CompiledService& compiled,
                       const RunsSummary& summary, const ServiceSummary& service, double confidence,
                       EstimateDetail detail, ServiceEstimates& out);
void estimate_sessions(const SessionMeasures& sessions, const RunsSummary& summary,
                       const ServiceSummary& service, double confidence, ServiceEstimates& out);
GroupEstimates estimate_group(const CompiledGroup& compiled, const GroupSummary& group,
                              const RunsSummary& summary, double confidence,
                              double assumed_outage_s, EstimateDetail detail);

}  // namespace nines
