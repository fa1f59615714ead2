// Presents the distributions that `nines fit` finds for a table of lifetimes or repair times.
#pragma once

#include <vector>

#include "studies/records/fit.hpp"
#include "studies/report/page/page.hpp"

namespace nines::report {

enum class FittedTime : unsigned char { to_failure, to_repair };

/// Returns the key of a failure mode that takes the fitted distribution.
inline const char* key_of(FittedTime time) {
  return time == FittedTime::to_failure ? "time_to_failure" : "time_to_repair";
}

struct LifetimeFit {
  std::string group;  ///< empty unless the rows are grouped
  FittedTime time = FittedTime::to_failure;
  const std::vector<Lifetime>& lifetimes;
  double confidence = 0.95;
  std::vector<DistributionFit> fits = {};  ///< best first; empty if too few times are uncensored
  FitRecommendation recommendation = {};   ///< points into `fits`
};

Section lifetime_fit_section(const Localiser& i18n, const LifetimeFit& fit);
std::string too_few_times_text(const Localiser& i18n, const std::vector<Lifetime>& lifetimes);

}  // namespace nines::report
