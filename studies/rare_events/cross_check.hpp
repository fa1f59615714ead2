// Cross-checks between the two estimators. Both are unbiased, and both err by what they have not
// sampled, so each is used to find the gaps of the other.
#pragma once

#include <vector>

#include "studies/estimate/estimates.hpp"

namespace nines {

/// The harm that plain runs sample too rarely for their own variance to show it, as the branches
/// have measured it. Amounts are per run.
struct Undersampled {
  double unseen = 0.0;          ///< by events that all plain runs together expect less than twice
  double standard_error = 0.0;  ///< of the plain mean, from events that they expect 2 to 30 times
  double harm = 0.0;            ///< by both kinds of events
  double per_run = 0.0;         ///< how often those events occur
};

/// `harm` is numbered by `Harms`.
Undersampled undersampled(const RunsSummary& branches, std::size_t harm, std::uint64_t plain_runs);

/// Returns the upper limit of a plain estimate that allows for the undersampled harm. `scale` turns
/// an amount per run into the unit of `plain`.
double upper_limit(const Estimate& plain, const Undersampled& gap, double scale, double confidence);

/// What one estimator has summed of one kind of harm.
struct HarmSums {
  PairSums total;
  std::map<std::uint32_t, PairSums> by_cause;  ///< by the slot of the root fault; may be empty
  std::uint64_t runs = 0;
};
HarmSums sums_of_harm(const System& system, const RunsSummary& summary, std::size_t harm);

/// Returns the causes of which the plain runs have seen more than the branches allow, beyond chance
/// and by enough to matter. A difference that no single cause explains has the name `otherwise`.
std::vector<SeldomSeen> missed_by_branches(const System& system, const Outcome& outcome,
                                           std::size_t harm, const std::string& otherwise);

/// Returns the name of the cause that the branches have seen more of than the plain runs by the
/// largest amount, or `otherwise` if causes of that harm are not recorded.
std::string most_undersampled_cause(const System& system, const Outcome& outcome, std::size_t harm,
                                    const std::string& otherwise);

}  // namespace nines
