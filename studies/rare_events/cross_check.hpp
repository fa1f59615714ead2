// Cross-checks between plain Monte Carlo and rare-event sampling. Both are unbiased, but both can
// miss events that they have not sampled, so each is used to find the gaps of the other.
#pragma once

#include <vector>

#include "studies/estimate/estimates.hpp"

namespace nines {

/// The harm that plain runs sample too rarely for their own variance to reveal it, as measured by
/// the branches. Amounts are per run.
struct UndersampledHarm {
  double unseen_harm = 0.0;     ///< from events expected less than twice in all plain runs
  double standard_error = 0.0;  ///< of the plain mean, due to events expected 2 to 30 times
  double total_harm = 0.0;      ///< from all events expected less than 30 times
  double events_per_run = 0.0;  ///< frequency of the events behind `total_harm`
};

/// Returns how much of `harm` (see `HarmIndex`) a sample of `plain_runs` runs would undersample.
UndersampledHarm measure_undersampled_harm(const RunsSummary& branches, std::size_t harm,
                                           std::uint64_t plain_runs);

/// Returns the upper confidence limit of `plain`, raised to allow for the undersampled harm.
/// `scale` converts an amount per run to the unit of `plain`.
double widened_upper_limit(const Estimate& plain, const UndersampledHarm& undersampled,
                           double scale, double confidence);

/// One estimator's sums of one kind of harm, over all its runs.
struct HarmSums {
  PairSums total;
  std::map<std::uint32_t, PairSums> by_cause;  ///< by the slot of the root fault; may be empty
  std::uint64_t runs = 0;
};
HarmSums sums_of_harm(const System& system, const RunsSummary& summary, std::size_t harm);

/// Returns the causes of which the plain runs saw significantly and materially more than the
/// branches. A difference that no single cause explains is reported under `fallback_name`.
std::vector<SamplingWarning> find_causes_missed_by_branches(const System& system,
                                                            const CampaignOutcome& outcome,
                                                            std::size_t harm,
                                                            const std::string& fallback_name);

/// Returns the name of the cause whose harm in the branches most exceeds that in the plain runs, or
/// `fallback_name` if there is none or the causes of `harm` are not recorded.
std::string most_undersampled_cause(const System& system, const CampaignOutcome& outcome,
                                    std::size_t harm, const std::string& fallback_name);

}  // namespace nines
