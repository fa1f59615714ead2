#include "studies/review/unseen_outages.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace nines {
namespace {

// The runs' own confidence interval covers a fault that they are expected to contain this often.
constexpr double kMinEventsOfSeenFault = 8.0;

}  // namespace

UnseenOutageBound::UnseenOutageBound(const System& system, const Campaign& campaign) {
  std::map<double, double> rate_per_s_by_duration;
  const RareEventSourceList sources(system);
  for (const RareEventSource& source : sources.all()) {
    const double duration_s = std::min(source.impact_duration_s, campaign.horizon_s);
    if (source.kind == RareEventSource::Kind::long_tail || !(duration_s > 0)) continue;
    const double rate_per_s = source.rate_per_s * source.outcome_probability;
    faults_.push_back({{}, rate_per_s * campaign.horizon_s, duration_s});
    rate_per_s_by_duration[duration_s] += rate_per_s;
  }
  // Independent faults with rates r and s and exponential durations d and e overlap at the rate
  // r s (d + e), for d e / (d + e) on average.
  for (const auto& [d, r] : rate_per_s_by_duration) {
    for (const auto& [e, s] : rate_per_s_by_duration) {
      if (e > d) break;
      const double rate_per_s = r * s * (e < d ? d + e : d);
      overlaps_.push_back({{}, rate_per_s * campaign.horizon_s, d * e / (d + e)});
    }
  }
}

double UnseenOutageBound::per_run_s(std::uint64_t runs, double confidence) const {
  std::vector<UnsampledSourceWorstCase> causes = overlaps_;
  for (const UnsampledSourceWorstCase& fault : faults_) {
    if (fault.events_per_run * static_cast<double>(runs) < kMinEventsOfSeenFault)
      causes.push_back(fault);
  }
  return compute_impact_upper_bound(std::move(causes),
                                    &UnsampledSourceWorstCase::outage_per_event_s, 0.0,
                                    zero_event_upper_bound(runs, confidence))
      .impact_per_run;
}

}  // namespace nines
