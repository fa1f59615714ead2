#include "studies/simulation/rare_events/estimates/branch_estimates.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/rare_events/estimates/histogram.hpp"

namespace nines {
namespace {

/// Below this effective sample size, a probability and its confidence interval are unreliable.
constexpr double kMinEffectiveSampleSize = 10.0;

Estimate complement_of(const Estimate& e) {
  return map_decreasing(e, [](double x) { return 1.0 - std::min(1.0, x); });
}

class RareEventEstimateReplacer {
 public:
  RareEventEstimateReplacer(const Campaign& campaign, const CampaignOutcome& outcome,
                            EstimateDetail detail)
      : campaign_(campaign),
        outcome_(outcome),
        branch_summary_(*outcome.rare_event_summary),
        detail_(detail) {}

  void replace_downtime_estimates(std::size_t s, const ServiceEstimates& from,
                                  ServiceEstimates& to) const {
    if (from.no_downtime_seen) {
      to.no_downtime_seen = true;
      set_unavailability({0.0, 0.0, kNever}, to);
      return;
    }
    to.rare_event_runs = branch_summary_.runs;
    to.no_downtime_seen = false;
    to.effective_runs = from.effective_runs;
    set_unavailability(from.unavailability, to);
    to.priced_downtime_per_year_s = from.priced_downtime_per_year_s;
    for (std::size_t year = 0; year < to.years.size(); ++year) {
      to.years[year].downtime_s = from.years[year].downtime_s;
      to.years[year].unavailability_for_slo = from.years[year].unavailability_for_slo;
    }
    to.downtime_by_cause = from.downtime_by_cause;
    to.downtime_by_category = from.downtime_by_category;
    to.downtime_by_cut_set = from.downtime_by_cut_set;
    to.minor_shares.downtime_by_cause = from.minor_shares.downtime_by_cause;
    to.minor_shares.downtime_by_cut_set = from.minor_shares.downtime_by_cut_set;
    to.downtime_by_crew_phase = from.downtime_by_crew_phase;
    for (MeasureEstimate& metric : to.extra_measures) {
      if (metric.measure == &kAvailabilityInServiceHours) metric = from.extra_measures.back();
    }
    const ServiceSummary& branch_sums = branch_summary_.services[s];
    to.unforeseen_cut_set_downtime_share = estimate_share_of_total(
        sums_for_key(branch_sums.extra_measure_sums, kUnforeseenCutSetDowntimeKey),
        branch_sums.downtime_and_outage_sums.x, branch_sums.downtime_and_outage_sums.xx,
        branch_sums.runs_with_downtime, campaign_.confidence);
    to.unforeseen_cut_set_downtime_share.high = std::min(
        1.0, to.unforeseen_cut_set_downtime_share.high +
                 sums_for_key(branch_sums.extra_measure_sums, kUndiscoveredOutageShareKey).max_x);
    if (from.outages_per_year.value > 0 || !from.full_outage_per_year_s)
      replace_outage_estimates(branch_sums.extra_measure_sums, from, to);
  }

  void replace_request_estimates(std::size_t s, const ServiceEstimates& from,
                                 ServiceEstimates& to) const {
    if (!to.failed_requests_per_year) return;
    const ServiceSummary& branch_sums = branch_summary_.services[s];
    const RunsSummary& plain = outcome_.summary;
    if (!(branch_sums.failed_requests.x > 0) && !(plain.service(s).failed_requests.x > 0)) return;
    set_failed_requests(estimate_per_year(branch_sums.failed_requests),
                        plain.service(s).offered_requests * kYear_s / plain.total_simulated_s, to);
    to.failed_requests_by_cause = from.failed_requests_by_cause;
    to.minor_shares.failed_requests_by_cause = from.minor_shares.failed_requests_by_cause;
    if (branch_sums.degraded_time.x > 0)
      to.degraded_per_year_s = estimate_per_year(branch_sums.degraded_time);
  }

  void replace_loss_estimates(std::size_t g, const LossEstimates& from, LossEstimates& to) const {
    const GroupSummary& branch_sums = branch_summary_.groups[g];
    const GroupSummary& plain = outcome_.summary.groups[g];
    to.from_rare_events =
        branch_sums.total_data_losses.x > 0 || branch_sums.write_loss_events.x > 0;
    if (branch_sums.total_data_losses.x > 0 || plain.total_data_losses.x > 0)
      to.data_losses_per_year = estimate_per_year(branch_sums.total_data_losses);
    if (!(branch_sums.write_loss_events.x > 0) && !(plain.write_loss_events.x > 0)) return;
    to.lost_writes_per_year = estimate_per_year(branch_sums.lost_writes);
    const Estimate plain_events = to.write_loss_events_per_year;
    to.write_loss_events_per_year = estimate_per_year(branch_sums.write_loss_events);
    if (plain_events.value > 0 && to.write_loss_events_per_year.value > 0 &&
        relative_half_width(plain_events) < relative_half_width(to.write_loss_events_per_year))
      to.plain_event_count_ratio = plain_events.value / to.write_loss_events_per_year.value;
    if (!branch_sums.extra_measure_sums.contains(kWritesPerLossKey)) return;
    to.writes_per_loss =
        with_quantiles(from.writes_per_loss, branch_sums.extra_measure_sums.at(kWritesPerLossKey));
    to.recovery_point_s = with_quantiles(from.recovery_point_s,
                                         branch_sums.extra_measure_sums.at(kRecoveryPointsKey));
    to.max_writes_per_loss = std::max(
        to.max_writes_per_loss,
        top_percent_of_sum_threshold(branch_sums.extra_measure_sums.at(kWritesPerLossKey)));
    to.max_recovery_point_s = std::max(
        to.max_recovery_point_s,
        top_percent_of_sum_threshold(branch_sums.extra_measure_sums.at(kRecoveryPointsKey)));
  }

  /// Replaces the probability `plain` with that of rare-event sampling if that is narrower or
  /// significantly higher, and is neither undersampled nor missing events that plain runs saw.
  /// Returns true if replaced.
  bool replace_probability_if_better(const BivariateRunSums& runs_with_event,
                                     Estimate& plain) const {
    const Estimate from_rare_events = estimate_per_run(runs_with_event);
    const bool is_higher = from_rare_events.low > plain.high;
    const bool is_undersampled = effective_sample_size(runs_with_event) < kMinEffectiveSampleSize &&
                                 from_rare_events.value <= plain.high;
    const bool has_missed_events =
        branch_summary_.runs < outcome_.summary.runs && from_rare_events.high < plain.low;
    if (is_undersampled || has_missed_events) return false;
    if (!is_higher && relative_half_width(from_rare_events) >= relative_half_width(plain))
      return false;
    plain = from_rare_events;
    return true;
  }

 private:
  Estimate estimate_per_run(const BivariateRunSums& sums) const {
    return estimate_mean(sums.x, sums.xx, sums.max_x, sums.runs_added, branch_summary_.runs,
                         campaign_.confidence);
  }
  Estimate estimate_per_year(const BivariateRunSums& sums) const {
    return scaled(estimate_per_run(sums), kYear_s / (branch_summary_.total_simulated_s /
                                                     static_cast<double>(branch_summary_.runs)));
  }

  void replace_outage_estimates(const KeyedSums& keyed_sums, const ServiceEstimates& from,
                                ServiceEstimates& to) const {
    to.full_outage_per_year_s = from.full_outage_per_year_s;
    to.outages_per_year = from.outages_per_year;
    to.outage_duration_s = from.outage_duration_s;
    to.time_between_outages_s = from.time_between_outages_s;
    Estimate any_outage =
        outcome_.summary.runs > 0 ? complement_of(to.no_outage_probability) : Estimate{};
    if (any_outage.value < 0.5 &&
        replace_probability_if_better(sums_for_key(keyed_sums, kFirstOutagesKey), any_outage)) {
      to.outage_probability = any_outage.value;
      to.no_outage_probability = complement_of(any_outage);
    }
    // If most runs have outages, the plain runs have already sampled all but the rarest durations.
    if (detail_ != EstimateDetail::all || any_outage.value >= 0.5) return;
    const auto quantiles =
        weighted_quantiles(keyed_sums.at(kOutageDurationsKey), campaign_.confidence);
    if (quantiles) to.outage_duration_quantiles_s = quantiles;
  }

  /// Returns `estimate_of_mean` with the quantiles and the tail share of `histogram` added.
  std::optional<DurationEstimate> with_quantiles(std::optional<DurationEstimate> estimate_of_mean,
                                                 const WeightedHistogram& histogram) const {
    if (!estimate_of_mean || detail_ != EstimateDetail::all) return estimate_of_mean;
    estimate_of_mean->quantiles_s =
        weighted_quantiles(histogram, campaign_.confidence).value_or(Quantiles{});
    if (!has_long_tail(*estimate_of_mean)) return estimate_of_mean;
    const auto share_and_mean_above = [&](double threshold) {
      const HistogramTail tail = tail_above(histogram, threshold);
      return std::pair(tail.weight / tail_above(histogram, -1.0).weight,
                       tail.weight > 0 ? tail.weighted_sum / tail.weight : 0.0);
    };
    DurationEstimate& e = *estimate_of_mean;
    std::tie(e.share_above_mean, e.mean_of_tail_s) = share_and_mean_above(e.mean_s.value);
    std::tie(e.share_of_outliers, e.mean_of_outliers_s) =
        share_and_mean_above(kOutlierFactor * e.quantiles_s.p50.value);
    return estimate_of_mean;
  }

  const Campaign& campaign_;
  const CampaignOutcome& outcome_;
  const RunsSummary& branch_summary_;
  EstimateDetail detail_;
};

/// Returns whether rare-event sampling counts violations of `objective` as the plain runs do.
bool can_estimate_objective_from_branches(const System& system, const Campaign& campaign,
                                          const ObjectiveEstimate& objective) {
  // Rare-event sampling does not count violations per service, nor check request objectives.
  const auto service_count =
      std::ranges::count_if(system.services, [](const auto& s) { return !s.parent_service_index; });
  if ((!objective.subject.empty() && service_count > 1) ||
      objective.kind == ObjectiveKind::requests)
    return false;
  // Rare-event sampling does not judge SLO windows or single years.
  if (objective.window_s || objective.is_of_worst_year ||
      (objective.is_slo() && years_of(campaign).are_several()))
    return false;
  // Rare-event sampling checks the lost writes of each group separately, not their sum.
  const auto replicated_groups = std::ranges::count_if(
      system.groups, [](const auto& g) { return g.replication_measures.has_value(); });
  if (objective.kind == ObjectiveKind::rpo_writes && objective.target > 0 && replicated_groups > 1)
    return false;
  // In steady state, rare-event sampling counts downtime past the horizon, outside the run.
  return objective.kind != ObjectiveKind::availability || !campaign.steady_state ||
         system.longest_mean_recovery_s <= 0.01 * campaign.horizon_s;
}

}  // namespace

void set_unavailability(const Estimate& unavailability, ServiceEstimates& service) {
  service.unavailability = unavailability;
  service.availability = complement_of(unavailability);
  service.nines =
      map_decreasing(unavailability, [](double u) { return 0.0 - std::log10(std::min(1.0, u)); });
  service.downtime_per_year_s = scaled(unavailability, kYear_s);
}

void set_failed_requests(const Estimate& failed_per_year, double offered_per_year,
                         ServiceEstimates& service) {
  service.failed_requests_per_year = map_increasing(
      failed_per_year, [&](double failed) { return std::min(failed, offered_per_year); });
  service.request_availability = complement_of(scaled(failed_per_year, 1.0 / offered_per_year));
}

Estimates estimate_from_branches(const System& system, const Campaign& campaign,
                                 const CampaignOutcome& outcome, const Estimates& plain,
                                 EstimateDetail detail) {
  Campaign adjusted_campaign = campaign;
  adjusted_campaign.measure_options.point_availability_times_s.clear();
  const Estimates branch_estimates =
      estimate(system, adjusted_campaign, *outcome.rare_event_summary,
               std::min(detail, EstimateDetail::with_causes));
  Estimates result = outcome.summary.runs > 0 ? plain : branch_estimates;
  const RareEventEstimateReplacer estimator(campaign, outcome, detail);
  for (std::size_t s = 0; s < result.services.size(); ++s) {
    if (!branch_estimates.services[s].no_downtime_seen || !result.services[s].no_downtime_seen) {
      estimator.replace_downtime_estimates(s, branch_estimates.services[s], result.services[s]);
    }
    estimator.replace_request_estimates(s, branch_estimates.services[s], result.services[s]);
  }
  for (std::size_t g = 0, estimate_index = 0; g < system.groups.size() && outcome.summary.runs > 0;
       ++g) {
    if (!system.groups[g].has_measures()) continue;
    if (auto& losses = result.groups[estimate_index].losses)
      estimator.replace_loss_estimates(g, *branch_estimates.groups[estimate_index].losses, *losses);
    ++estimate_index;
  }
  return result;
}

void refine_objective_probability(const System& system, const Campaign& campaign,
                                  const CampaignOutcome& outcome, ObjectiveEstimate& objective) {
  if (!can_estimate_objective_from_branches(system, campaign, objective)) return;
  const auto kind = static_cast<std::uint32_t>(objective.kind);
  const KeyedSums& keyed_sums = outcome.rare_event_summary->services.front().extra_measure_sums;
  const Estimate plain = complement_of(objective.met_probability);
  Estimate violated = plain;
  const RareEventEstimateReplacer estimator(campaign, outcome, EstimateDetail::means);
  if (plain.value >= 0.5 || !estimator.replace_probability_if_better(
                                sums_for_key(keyed_sums, kFirstViolationsKey, kind), violated))
    return;
  // Single-failure outages or losses may also violate the objective, though no run showed it.
  if (sums_for_key(keyed_sums, kRunsWithSingleFailureImpactKey, objective.is_rpo() ? 1 : 0).x > 0) {
    violated.high += zero_event_upper_bound(outcome.rare_event_summary->runs, campaign.confidence);
  }
  if (violated.high - violated.low < plain.high - plain.low)
    objective.met_probability = complement_of(violated);
}

}  // namespace nines
