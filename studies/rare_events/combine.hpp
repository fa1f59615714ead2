// Combines the two estimators, plain runs and branches, into one result: `estimate()` of an
// Outcome.
//
// Related figures form a family and come from one estimator: the downtime, outages, failed requests
// and causes of a service and its classes; the losses of a group. The estimator with the narrower
// intervals is used, after those of the plain runs were widened by what they undersample. Where the
// two disagree beyond chance, the higher one is used, its interval spans both, and a warning says
// so.
#pragma once

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Returns the estimates of the plain runs, combined with those of the branches if there are any.
Estimates estimate(const System& system, const Campaign& campaign, const Outcome& outcome,
                   Detail detail = Detail::all);

struct Estimators {
  Estimates plain;  ///< with upper limits that allow for undersampled harm
  Estimates rare;
};

/// The outcome must have branches.
Estimators estimate_apart(const System& system, const Campaign& campaign, const Outcome& outcome,
                          Detail detail);

/// Warns of each figure of `plain` whose interval the branches of the outcome show to be too
/// narrow. It changes no figure.
void warn_of_undersampled(const System& system, const Campaign& campaign, const Outcome& outcome,
                          Estimates& plain);

}  // namespace nines
