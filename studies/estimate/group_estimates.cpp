// Estimates a group's failovers, queue and lost writes.
#include <algorithm>
#include <cmath>

#include "studies/estimate/estimators.hpp"
#include "studies/estimate/measures.hpp"

namespace nines {
namespace {

std::optional<DurationEstimate> estimate_duration(const PairSums& sums, const CensoredTimes& times,
                                                  double confidence, Detail detail) {
  if (!(sums.y > 0)) return std::nullopt;
  const Estimate mean = sums.x > 0 ? estimate_ratio(sums, confidence) : Estimate{};
  if (detail != Detail::all) return DurationEstimate{mean, {}};
  DurationEstimate duration{mean, estimate_quantiles(times, confidence)};
  if (!has_long_tail(duration)) return duration;
  double count = 0.0;
  double sum_s = 0.0;
  for (const CensoredTimes::RunGroup& group : times.run_groups()) {
    for (const auto& bin : group.complete.bins()) {
      if (QuantileSketch::bin_value(bin) <= mean.value) continue;
      count += static_cast<double>(bin.second.count);
      sum_s += static_cast<double>(bin.second.count) * QuantileSketch::bin_value(bin);
    }
  }
  duration.tail_share = count / sums.y;
  duration.tail_mean_s = count > 0 ? sum_s / count : 0.0;
  return duration;
}

bool has_workload(const CompiledGroup::InFlightWrites& in_flight) {
  return std::ranges::any_of(
      in_flight.writes, [](const WriteSource& w) { return w.evaluation != kNone<EvaluationId>; });
}

}  // namespace

GroupEstimates estimate_group(const CompiledGroup& compiled, const GroupSummary& group,
                              const RunsSummary& summary, double confidence,
                              double assumed_outage_s, Detail detail) {
  const double per_year = kYear_s * static_cast<double>(summary.runs) / summary.observed_s;
  const auto yearly = [&](const PairSums& sums) {
    if (!(sums.x > 0)) {
      return Estimate{0.0, 0.0, zero_event_upper_bound(summary.runs, confidence) * per_year};
    }
    return scaled(
        estimate_mean(sums.x, sums.xx, sums.max_x, sums.runs_added, summary.runs, confidence),
        per_year);
  };
  GroupEstimates out;
  out.name = compiled.name;
  out.has_failover = compiled.failovers.started != kNone<MeasureId>;
  if (compiled.in_flight && has_workload(*compiled.in_flight)) {
    out.unknown_commits_per_year.emplace();
  }
  if (compiled.replication) out.losses.emplace();
  for (const GroupMeasure& measure : group_measures()) {
    Estimate* const mean = measure.simulation.run_sums ? measure.get_slot(out).mean : nullptr;
    if (mean != nullptr) *mean = yearly(group.*measure.simulation.run_sums);
  }
  // If no split brain was observed, assume the same duration as for an unobserved outage.
  if (!(group.split_brain_s.x > 0)) out.split_brain_per_year_s.high *= assumed_outage_s;
  out.detection_time = estimate_duration(group.detection, group.detection_s, confidence, detail);
  out.failover_time = estimate_duration(group.failover, group.failover_s, confidence, detail);
  out.recovery_time = estimate_duration(group.recovery, group.recovery_s, confidence, detail);
  if (auto& unknown = out.unknown_commits_per_year; unknown && !(group.unknown_commits.x > 0)) {
    unknown->high = HUGE_VAL;
  }
  if (compiled.queue) {
    const PairSums& w = group.queue_wait;
    const Estimate total_wait_s =
        w.x > 0 ? estimate_mean(w.x, w.xx, w.max_x, w.runs_added, summary.runs, confidence)
                : Estimate{};
    // Little's law, L = λW ("A proof for the queuing formula L = λW", 1961).
    out.queue = {scaled(total_wait_s, static_cast<double>(summary.runs) / summary.observed_s),
                 w.y > 0 ? estimate_ratio(w, confidence) : Estimate{}, group.max_backlog};
  }
  for (const auto& [measure, id] : compiled.extra_measures) {
    const auto found = group.keyed_sums.find(std::string(measure->key));
    const bool is_found = found != group.keyed_sums.end();
    out.extra_measures.push_back(
        {measure, yearly(is_found ? found->second.at(0) : PairSums{}), {}});
  }
  if (!compiled.replication) return out;
  LossEstimates& losses = *out.losses;
  losses.has_write_rate = compiled.replication->has_workload();
  losses.can_lose_all_data = compiled.replication->data_losses != kNone<MeasureId>;
  losses.tracks_write_losses = compiled.replication->lost_writes != kNone<MeasureId>;
  // If no loss was observed, its size is unknown, so there is no upper limit.
  if (!(group.lost_writes.x > 0)) losses.lost_writes_per_year.high = HUGE_VAL;
  const auto quantile = [&](double p) {
    return scaled(quantile_over_runs(group.lost_writes_per_run, summary.runs, p, confidence),
                  per_year);
  };
  if (detail == Detail::all) {
    losses.lost_writes_quantiles = {quantile(0.50), quantile(0.95), quantile(0.99)};
  }
  losses.max_writes_per_loss = group.loss_sizes.max_value();
  losses.max_recovery_point_s = group.recovery_points_s.max_value();
  losses.writes_per_loss =
      estimate_duration(group.lost_writes, group.loss_sizes, confidence, detail);
  losses.recovery_point_s =
      estimate_duration(group.recovery_point, group.recovery_points_s, confidence, detail);
  return out;
}

}  // namespace nines
