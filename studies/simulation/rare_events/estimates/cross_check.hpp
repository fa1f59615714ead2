// Cross-checks between plain Monte Carlo and rare-event sampling. Both are unbiased, but both can
// miss events that they have not sampled, so each is used to find the gaps of the other.
#pragma once

#include <vector>

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// The downtime or loss from events that plain runs sample too rarely for their own variance to
/// reveal it, as measured by rare-event sampling. Amounts are per run.
struct UndersampledDowntimeOrLoss {
  /// Amount from events expected less than twice in all plain runs together.
  double unsampled_amount_per_run = 0.0;
  /// Error of the plain mean due to events expected 2 to 30 times in all runs.
  double standard_error = 0.0;
  /// Amount from all events expected less than 30 times in all plain runs.
  double total_amount_per_run = 0.0;
  double events_per_run = 0.0;  ///< frequency of the events behind `total_amount_per_run`
};

/// Returns how much of one kind of downtime or loss `plain_runs` plain runs would undersample.
UndersampledDowntimeOrLoss measure_undersampled_impact(const RunsSummary& branches,
                                                       std::size_t impact_index,
                                                       std::uint64_t plain_runs);

/// Returns the upper confidence limit of `plain`, raised to allow for the undersampled events.
/// `scale` converts an amount per run to the unit of `plain`.
double widened_upper_limit(const Estimate& plain, const UndersampledDowntimeOrLoss& undersampled,
                           double scale, double confidence);

/// One estimator's sums of one kind of downtime or loss, over all its runs.
struct ImpactSums {
  BivariateRunSums total;
  /// By `EventSourceId` of the root fault; may be empty.
  std::map<std::uint32_t, BivariateRunSums> by_cause;
  std::uint64_t runs = 0;
};
ImpactSums impact_sums_of(const System& system, const RunsSummary& summary,
                          std::size_t impact_index);

/// Returns the causes of which plain runs saw significantly and materially more than rare-event
/// sampling. A difference that no single cause explains is reported under `fallback_name`.
std::vector<SamplingWarning> find_causes_missed_by_branches(const System& system,
                                                            const CampaignOutcome& outcome,
                                                            std::size_t impact_index,
                                                            const std::string& fallback_name);

/// Returns the cause whose impact in rare-event sampling most exceeds that in the plain runs, or
/// `fallback_name` if there is none or this kind of impact has no breakdown by cause.
Cause most_undersampled_cause(const System& system, const CampaignOutcome& outcome,
                              std::size_t impact_index, const std::string& fallback_name);

}  // namespace nines
