#include "studies/simulation/estimate/estimators.hpp"

#include <algorithm>
#include <cmath>

namespace nines {

double assumed_outage_length_s(const System& system, const RunsSummary& summary) {
  return std::min(system.longest_mean_recovery_s,
                  summary.total_simulated_s / static_cast<double>(summary.runs));
}

Estimate mean_downtime_per_run_s(const System& system, const RunsSummary& summary,
                                 const ServiceSummary& service, double confidence) {
  BivariateRunSums sums = service.downtime_and_outage_sums;
  sums.runs_added = service.runs_with_downtime;
  return mean_downtime_per_run_s(system, summary, service, sums, confidence);
}

Estimate mean_downtime_per_run_s(const System& system, const RunsSummary& summary,
                                 const ServiceSummary& service, const BivariateRunSums& part,
                                 double confidence) {
  const double unobserved_s =
      service.assumed_unobserved_outage_s.value_or(assumed_outage_length_s(system, summary));
  if (!(part.x > 0))
    return {0.0, 0.0, zero_event_upper_bound(summary.runs, confidence) * unobserved_s};
  // Widen the confidence interval to allow for one more outage, of the largest observed or the
  // assumed length. It then matches the upper limit used when no outage was seen, and allows for
  // long outages even if the runs saw only short ones.
  return estimate_mean(part.x, part.xx, std::max(part.max_x, unobserved_s), part.runs_added,
                       summary.runs, confidence);
}

Estimate mean_outages_per_run(const RunsSummary& summary, const ServiceSummary& service,
                              double confidence) {
  if (!(service.outage_counts.x > 0))
    return {0.0, 0.0, zero_event_upper_bound(summary.runs, confidence)};
  return estimate_mean(service.outage_counts.x, service.outage_counts.xx,
                       service.outage_counts.max_x, service.runs_with_outage, summary.runs,
                       confidence);
}

Quantiles estimate_quantiles(const DurationsWithCensoring& times, double confidence) {
  const std::vector<Estimate> all = times.quantiles({0.50, 0.95, 0.99}, confidence);
  return {all[0], all[1], all[2]};
}

Estimate quantile_over_runs(const QuantileSketch& nonzero_values, std::uint64_t runs, double p,
                            double confidence) {
  const std::uint64_t zero_runs = runs - nonzero_values.count();
  const auto value_at_rank = [&](std::uint64_t rank) {
    return rank <= zero_runs ? 0.0 : nonzero_values.value_at_rank(rank - zero_runs);
  };
  const RankInterval ranks = quantile_interval_ranks(runs, p, confidence);
  const auto point_rank = std::clamp<std::uint64_t>(
      static_cast<std::uint64_t>(std::ceil(p * static_cast<double>(runs))), 1, runs);
  return {value_at_rank(point_rank), ranks.low ? value_at_rank(*ranks.low) : 0.0,
          ranks.high ? value_at_rank(*ranks.high) : HUGE_VAL};
}

}  // namespace nines
