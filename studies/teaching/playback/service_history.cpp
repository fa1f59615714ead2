#include "studies/teaching/playback/service_history.hpp"

#include <algorithm>

#include "engine/base/check.hpp"

namespace nines {

void ServiceHistory::record(const ServicePeriod& period) {
  if (!periods_.empty() && periods_.back().start_s == period.start_s) periods_.pop_back();
  if (!periods_.empty()) {
    ServicePeriod continued = periods_.back();
    CHECK(continued.start_s < period.start_s, "a period starts at {} s", period.start_s);
    continued.start_s = period.start_s;
    if (continued == period) return;
  }
  periods_.push_back(period);
}

void ServiceHistory::discard_after(double t_s) { periods_.resize(index_at(t_s) + 1); }

std::size_t ServiceHistory::index_at(double t_s) const {
  const auto later = std::ranges::upper_bound(periods_, t_s, {}, &ServicePeriod::start_s);
  CHECK(later != periods_.begin(), "{} s precedes the run", t_s);
  return static_cast<std::size_t>(later - periods_.begin()) - 1;
}

ServiceHarm ServiceHistory::harm_between(double from_s, double to_s) const {
  const std::size_t first = index_at(from_s);
  const std::size_t last = index_at(to_s);
  const ServicePeriod before = periods_[first].start_s < from_s ? periods_[first]
                               : first > 0                      ? periods_[first - 1]
                                                                : ServicePeriod();
  ServiceHarm harm{periods_[last].interrupted_requests - before.interrupted_requests,
                   periods_[last].lost_writes - before.lost_writes};
  for (std::size_t i = first; i <= last; ++i) {
    const ServicePeriod& period = periods_[i];
    const double length_s =
        (i == last ? to_s : periods_[i + 1].start_s) - std::max(from_s, period.start_s);
    harm.failed_requests += length_s * period.offered_per_s * period.failed_share;
    if (period.failed_share > 0) harm.failing_s += length_s;
    if (!period.is_available) harm.outage_s += length_s;
  }
  return harm;
}

}  // namespace nines
