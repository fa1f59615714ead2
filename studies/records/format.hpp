// Formats fitted distributions in the syntax of topology files.
#pragma once

#include "studies/records/fit.hpp"

namespace nines {

/// Formats a duration to three significant digits, in a convenient unit: "815d".
std::string format_fitted_time(double seconds);
/// Formats a fit as a distribution expression, with the confidence interval of its mean if finite.
std::string format_fit(const DistributionFit& fit);

}  // namespace nines
