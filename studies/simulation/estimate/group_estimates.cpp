// Estimates a group's failovers, queue and lost writes.
#include <algorithm>
#include <cmath>
#include <tuple>

#include "studies/simulation/estimate/estimators.hpp"
#include "studies/simulation/estimate/measures.hpp"

namespace nines {
namespace {

std::optional<DurationEstimate> estimate_duration(const BivariateRunSums& sums,
                                                  const DurationsWithCensoring& times,
                                                  double confidence, EstimateDetail detail) {
  if (!(sums.y > 0)) return std::nullopt;
  const Estimate mean = sums.x > 0 ? estimate_ratio(sums, confidence) : Estimate{};
  if (detail != EstimateDetail::all) return DurationEstimate{mean, {}};
  DurationEstimate duration{mean, estimate_quantiles(times, confidence)};
  if (!has_long_tail(duration)) return duration;
  const auto share_and_mean_above = [&](double threshold_s) {
    double count = 0.0;
    double sum_s = 0.0;
    for (const DurationsWithCensoring::RunGroup& group : times.run_groups()) {
      for (const auto& bin : group.complete.bins()) {
        if (QuantileSketch::bin_value(bin) <= threshold_s) continue;
        count += static_cast<double>(bin.second.count);
        sum_s += static_cast<double>(bin.second.count) * QuantileSketch::bin_value(bin);
      }
    }
    return std::pair(count / sums.y, count > 0 ? sum_s / count : 0.0);
  };
  std::tie(duration.share_above_mean, duration.mean_of_tail_s) = share_and_mean_above(mean.value);
  std::tie(duration.share_of_outliers, duration.mean_of_outliers_s) =
      share_and_mean_above(kOutlierFactor * duration.quantiles_s.p50.value);
  return duration;
}

bool has_workload(const CompiledGroup::InFlightWrites& in_flight) {
  return std::ranges::any_of(in_flight.writes, &WriteSource::is_routed);
}

QueueEstimates estimate_queue(const GroupSummary& group, const RunsSummary& summary,
                              double confidence) {
  const BivariateRunSums& w = group.queue_wait_sums;
  const Estimate total_wait_s =
      w.x > 0 ? estimate_mean(w.x, w.xx, w.max_x, w.runs_added, summary.runs, confidence)
              : Estimate{};
  // Little's law, L = λW ("A proof for the queuing formula L = λW", 1961).
  return {scaled(total_wait_s, static_cast<double>(summary.runs) / summary.total_simulated_s),
          w.y > 0 ? estimate_ratio(w, confidence) : Estimate{}, group.max_backlog};
}

/// Adds the quantiles of lost writes, and the size and recovery point of a single loss.
void add_loss_distributions(const GroupSummary& group, const RunsSummary& summary,
                            double confidence, double per_year, EstimateDetail detail,
                            LossEstimates& losses) {
  const auto quantile = [&](double p) {
    return scaled(quantile_over_runs(group.lost_writes_per_run, summary.runs, p, confidence),
                  per_year);
  };
  if (detail == EstimateDetail::all) {
    losses.lost_writes_quantiles = {quantile(0.50), quantile(0.95), quantile(0.99)};
  }
  losses.max_writes_per_loss = group.writes_per_loss.max_value();
  losses.max_recovery_point_s = group.recovery_points_s.max_value();
  losses.writes_per_loss =
      estimate_duration(group.lost_writes, group.writes_per_loss, confidence, detail);
  losses.recovery_point_s =
      estimate_duration(group.recovery_point_sums, group.recovery_points_s, confidence, detail);
}

}  // namespace

GroupEstimates estimate_group(const CompiledGroup& compiled, const GroupSummary& group,
                              const RunsSummary& summary, double confidence,
                              double assumed_outage_s, EstimateDetail detail) {
  const double per_year = kYear_s * static_cast<double>(summary.runs) / summary.total_simulated_s;
  const auto yearly = [&](const BivariateRunSums& sums) {
    if (!(sums.x > 0)) {
      return Estimate{0.0, 0.0, zero_event_upper_bound(summary.runs, confidence) * per_year};
    }
    return scaled(
        estimate_mean(sums.x, sums.xx, sums.max_x, sums.runs_added, summary.runs, confidence),
        per_year);
  };
  GroupEstimates out;
  out.name = compiled.name;
  out.has_failover = compiled.failover_measures.started != kNone<MeasureId>;
  if (compiled.in_flight_writes && has_workload(*compiled.in_flight_writes)) {
    out.unknown_commits_per_year.emplace();
  }
  if (compiled.replication_measures) out.losses.emplace();
  for (const GroupMeasure& measure : group_measures()) {
    Estimate* const mean = measure.simulation.run_sums ? measure.get_fields(out).mean : nullptr;
    if (mean != nullptr) *mean = yearly(group.*measure.simulation.run_sums);
  }
  // If no split brain was observed, assume the same duration as for an unobserved outage.
  if (!(group.split_brain_s.x > 0)) out.split_brain_per_year_s.high *= assumed_outage_s;
  out.detection_time =
      estimate_duration(group.detection_time_sums, group.detection_s, confidence, detail);
  out.failover_time =
      estimate_duration(group.failover_time_sums, group.failover_s, confidence, detail);
  out.recovery_time =
      estimate_duration(group.recovery_time_sums, group.recovery_s, confidence, detail);
  if (auto& unknown = out.unknown_commits_per_year; unknown && !(group.in_doubt_commits.x > 0)) {
    unknown->high = HUGE_VAL;
  }
  if (compiled.queue_measures) out.queue = estimate_queue(group, summary, confidence);
  for (const auto& [measure, id] : compiled.policy_measures) {
    const auto found = group.extra_measure_sums.find(std::string(measure->key));
    const bool is_found = found != group.extra_measure_sums.end();
    out.extra_measures.push_back(
        {measure, yearly(is_found ? found->second.at(0) : BivariateRunSums{}), {}});
  }
  if (!compiled.replication_measures) return out;
  LossEstimates& losses = *out.losses;
  losses.has_write_rate = compiled.replication_measures->has_workload();
  losses.can_lose_all_data = compiled.replication_measures->data_losses != kNone<MeasureId>;
  losses.tracks_write_losses = compiled.replication_measures->lost_writes != kNone<MeasureId>;
  // If no loss was observed, its size is unknown, so there is no upper limit.
  if (!(group.lost_writes.x > 0)) losses.lost_writes_per_year.high = HUGE_VAL;
  add_loss_distributions(group, summary, confidence, per_year, detail, losses);
  return out;
}

}  // namespace nines
