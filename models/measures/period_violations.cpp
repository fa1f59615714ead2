#include "models/measures/period_violations.hpp"

#include <algorithm>

namespace nines {

void PeriodViolations::start_run(double start_s) {
  start_s_ = start_s;
  violated_.clear();
}

std::size_t PeriodViolations::period_at(double t_s) const {
  return static_cast<std::size_t>(std::max(0.0, t_s - start_s_) / period_s_);
}

void PeriodViolations::flush(Objective objective, KeyedSums& sums) {
  if (violated_.empty()) return;
  sums[kViolatedPeriods][static_cast<std::uint32_t>(objective)].add(
      static_cast<double>(violated_.size()), 0.0);
  violated_.clear();
}

}  // namespace nines
