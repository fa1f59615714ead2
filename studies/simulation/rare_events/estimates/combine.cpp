#include "studies/simulation/rare_events/estimates/combine.hpp"

#include <algorithm>
#include <cmath>

#include "studies/simulation/estimate/cost_estimates.hpp"
#include "studies/simulation/estimate/objectives.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/rare_events/estimates/branch_estimates.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"
#include "studies/simulation/rare_events/estimates/cross_check.hpp"
#include "studies/simulation/rare_events/estimates/incident_sums.hpp"
#include "studies/simulation/rare_events/estimates/metrics.hpp"
#include "studies/simulation/rare_events/estimates/tail_splice.hpp"
#include "studies/simulation/rare_events/estimates/worst_case_impact.hpp"

namespace nines {
namespace {

// Undersampled causes widen an interval, or add a warning to plain runs, only if its upper half
// would grow by these factors.
constexpr double kMinIntervalGrowthToWiden = 1.15;
constexpr double kMinIntervalGrowthToWarn = 1.5;
constexpr std::size_t kMaxWarningsPerMetric = 2;
constexpr double kMaxSplicedWidthRatio = 0.9;
constexpr double kMinShareOfLastingStates = 0.005;
// If the branches give less of an estimate than this, the plain runs give its causes.
constexpr double kMinTailShareInBreakdown = 0.02;

/// Returns the factor by which raising the upper limit to `high` widens the upper half of `e`.
double upper_interval_growth_factor(const Estimate& e, double high) {
  return high > e.high ? (high - e.value) / (e.high - e.value) : 1.0;
}

/// Returns the sum of the squared relative errors of the metrics' intervals, each capped at 100 %.
/// Only the upper side counts, because an estimator that misses rare events is too low.
double squared_relative_error(const RelatedMetrics& related, const Estimates& estimates) {
  double sum = 0.0;
  for (const DowntimeOrLossMetric& metric : related) {
    const Estimate e = metric.estimate_in(estimates);
    // An estimator that observed no such event scores slightly worse than any that observed some.
    sum += e.value > 0 ? std::pow(std::min(1.0, e.high / e.value - 1.0), 2) : 1.1;
  }
  return sum;
}

void copy_related_estimates(const RelatedMetrics& related, const Estimates& from, Estimates& to) {
  for (const DowntimeOrLossMetric& metric : related) {
    if (metric.is_service_metric()) {
      to.services[metric.service_or_group_index] = from.services[metric.service_or_group_index];
    } else {
      to.groups[metric.service_or_group_index].losses =
          from.groups[metric.service_or_group_index].losses;
    }
  }
}

/// Derives the mean duration of outages from their number and total length, so the three agree.
void derive_outage_duration(double length_per_downtime, ServiceEstimates& service) {
  const Estimate& count = service.outages_per_year;
  const Estimate down_s = scaled(full_outage_time_s(service), length_per_downtime);
  // For independent estimates, the variances of the logarithms add up.
  const auto combine_factors = [](double a, double b) {
    return std::exp(std::hypot(std::log(a), std::log(b)));
  };
  const double duration_s = down_s.value / count.value;
  service.outage_duration_s = {
      duration_s, duration_s / combine_factors(down_s.value / down_s.low, count.high / count.value),
      duration_s * combine_factors(down_s.high / down_s.value, count.value / count.low)};
}

/// Frequent partial outages decide which estimator gives the downtime. Rare full ones may need the
/// other.
void choose_full_outages(const ServiceEstimates& plain, const ServiceEstimates& rare,
                         ServiceEstimates& service) {
  if (!(partial_share_of(service) > 0.01)) return;
  const Estimate& of_plain = *plain.full_outage_per_year_s;
  const Estimate& of_rare = *rare.full_outage_per_year_s;
  const bool is_rare_better =
      of_rare.low > of_plain.high || relative_half_width(of_rare) < relative_half_width(of_plain);
  const ServiceEstimates& from = is_rare_better ? rare : plain;
  service.full_outage_per_year_s = map_increasing(*from.full_outage_per_year_s, [&](double x) {
    return std::min(x, service.downtime_per_year_s.high);
  });
  service.outages_per_year = from.outages_per_year;
  service.outage_duration_s = from.outage_duration_s;
  service.outage_duration_quantiles_s = from.outage_duration_quantiles_s;
  service.time_between_outages_s = from.time_between_outages_s;
  service.no_outage_probability = from.no_outage_probability;
  service.outage_probability = from.outage_probability;
}

/// Uses the outage count of the plain runs, which are more numerous, if its relative error is below
/// `max_error_ratio` times that of the branches.
void prefer_plain_outage_count(const ServiceEstimates& plain, double max_error_ratio,
                               ServiceEstimates& service) {
  const Estimate& count = plain.outages_per_year;
  if (service.rare_event_runs == 0 || count.high < service.outages_per_year.low) return;
  if (!(relative_half_width(count) <
        max_error_ratio * std::min(1.0, relative_half_width(service.outages_per_year))))
    return;
  if (!service.outage_duration_s) return;
  // Above 1 if outages outlast the horizon.
  const double length_per_downtime = service.outage_duration_s->value *
                                     service.outages_per_year.value /
                                     full_outage_time_s(service).value;
  service.outages_per_year = count;
  service.time_between_outages_s = plain.time_between_outages_s;
  derive_outage_duration(length_per_downtime, service);
}

/// Warns if a plain estimate is imprecise and undersampled events are a large share of its value.
void warn_if_imprecise(const System& system, const CampaignOutcome& outcome,
                       const DowntimeOrLossMetric& metric, Estimates& estimates) {
  const UndersampledDowntimeOrLoss undersampled = measure_undersampled_impact(
      *outcome.rare_event_summary, metric.impact_index, outcome.summary.runs);
  const Estimate e = metric.estimate_in(estimates);
  const double impact = undersampled.total_amount_per_run * metric.per_run_to_metric_unit;
  if (!(e.value > 0) || relative_half_width(e) <= kDefaultPrecision ||
      impact <= kDefaultPrecision * e.value)
    return;
  const double horizon_s =
      outcome.summary.total_simulated_s / static_cast<double>(outcome.summary.runs);
  metric.add_warning(estimates, {{most_undersampled_cause(system, outcome, metric.impact_index,
                                                          metric.service_or_group_name)},
                                 horizon_s / undersampled.events_per_run,
                                 impact / (impact + e.value),
                                 SamplingWarning::Reason::not_sampled});
}

/// Chooses plain or rare-event estimates for related metrics. On entry, `combined` must hold the
/// estimates of the plain runs. Returns false if the two estimators disagree.
bool choose_estimator(const System& system, const CampaignOutcome& outcome,
                      const RelatedMetrics& related, const PlainAndRareEventEstimates& separate,
                      Estimates& combined) {
  bool uses_branches = squared_relative_error(related, separate.from_rare_events) <
                       squared_relative_error(related, separate.plain);
  const auto is_above_plain = [&](const DowntimeOrLossMetric& metric) {
    const Estimate from_rare_events = metric.estimate_in(separate.from_rare_events);
    return from_rare_events.low - (from_rare_events.value - from_rare_events.low) >
           metric.estimate_in(separate.plain).high;
  };
  std::vector<std::pair<const DowntimeOrLossMetric*, SamplingWarning>> disagreements;
  for (const DowntimeOrLossMetric& metric : related) {
    if (is_above_plain(metric)) {
      const double share = 1.0 - metric.estimate_in(separate.plain).value /
                                     metric.estimate_in(separate.from_rare_events).value;
      disagreements.emplace_back(
          &metric, SamplingWarning{{most_undersampled_cause(system, outcome, metric.impact_index,
                                                            metric.service_or_group_name)},
                                   outcome.summary.total_simulated_s,
                                   share,
                                   SamplingWarning::Reason::disagreement});
    }
  }
  if (uses_branches) {
    for (const DowntimeOrLossMetric& metric : related) {
      std::vector<SamplingWarning> missed = find_causes_missed_by_branches(
          system, outcome, metric.impact_index, metric.service_or_group_name);
      missed.resize(std::min(missed.size(), kMaxWarningsPerMetric));
      for (SamplingWarning& warning : missed)
        disagreements.emplace_back(&metric, std::move(warning));
    }
  }
  if (!disagreements.empty()) {
    const DowntimeOrLossMetric& first = *disagreements.front().first;
    uses_branches = first.estimate_in(separate.from_rare_events).value >
                    first.estimate_in(separate.plain).value;
  }
  if (uses_branches || std::ranges::any_of(related, is_above_plain)) {
    copy_related_estimates(related, separate.from_rare_events, combined);
  } else {
    warn_if_imprecise(system, outcome, related.front(), combined);
  }
  for (const DowntimeOrLossMetric& metric : related) {
    if (metric.kind != DowntimeOrLossMetric::Kind::downtime) continue;
    prefer_plain_outage_count(separate.plain.services[metric.service_or_group_index], 0.5,
                              combined.services[metric.service_or_group_index]);
  }
  if (disagreements.empty()) return true;
  for (const DowntimeOrLossMetric& metric : related) {
    const Estimate plain = metric.estimate_in(separate.plain);
    const Estimate from_rare_events = metric.estimate_in(separate.from_rare_events);
    metric.widen_interval(
        combined, std::min(plain.low, from_rare_events.low),
        from_rare_events.value > 0 ? std::max(plain.high, from_rare_events.high) : plain.high);
  }
  for (const auto& [metric, warning] : disagreements) {
    metric->add_warning(combined, warning);
    // Warn on the first metric too, because the intervals of all related metrics were widened.
    related.front().add_warning(combined, warning);
  }
  return false;
}

double width_of(const Estimate& e) { return e.high - e.low; }

/// Makes the measures that follow from the downtime agree with a new estimate of it.
void replace_downtime(const Estimate& unavailability, ServiceEstimates& service) {
  const double ratio = unavailability.value / service.unavailability.value;
  set_unavailability(unavailability, service);
  if (auto& priced = service.priced_downtime_per_year_s) priced = scaled(*priced, ratio);
  if (auto& full = service.full_outage_per_year_s) full = scaled(*full, ratio);
  for (YearEstimates& year : service.years) {
    year.downtime_s = scaled(year.downtime_s, ratio);
    year.unavailability_for_slo = scaled(year.unavailability_for_slo, ratio);
  }
  if (auto& duration = service.outage_duration_s) duration = scaled(*duration, ratio);
  for (MeasureEstimate& extra : service.extra_measures) {
    if (extra.measure != &kAvailabilityInServiceHours) continue;
    extra.estimate = map_increasing(
        extra.estimate, [&](double up) { return std::max(0.0, 1.0 - ratio * (1.0 - up)); });
  }
  // The sample size at which a mean of equal events has this relative error.
  service.effective_runs = std::max(
      service.effective_runs,
      std::min(service.plain_runs, std::pow(2.0 / relative_half_width(unavailability), 2)));
}

/// Replaces each metric whose interval is narrower with frequent impact from the plain runs.
void prefer_spliced_estimates(const CampaignOutcome& outcome, double confidence,
                              const RelatedMetrics& related,
                              const PlainAndRareEventEstimates& separate, const Estimates& chosen,
                              Estimates& combined) {
  using Kind = DowntimeOrLossMetric::Kind;
  double max_width_ratio = kMaxSplicedWidthRatio;
  for (const DowntimeOrLossMetric& metric : related) {
    const Estimate current = metric.estimate_in(chosen);
    const Estimate rare = metric.estimate_in(separate.from_rare_events);
    const std::optional<SplicedEstimate> spliced =
        splice_tail(outcome, metric.impact_index, confidence);
    Estimate e = spliced ? scaled(spliced->per_run, metric.per_run_to_metric_unit) : Estimate{};
    const Estimate plain = metric.estimate_in(separate.plain);
    const bool is_plain_too_low = e.value - plain.value > plain.value - plain.low;
    if (!is_plain_too_low && kMaxSplicedWidthRatio * width_of(plain) <= width_of(e)) e = plain;
    const bool is_better = width_of(e) < max_width_ratio * width_of(current) ||
                           (is_plain_too_low && current.value == plain.value);
    if (!spliced || !is_better || 2.0 * rare.low - rare.value > e.high) {
      // Its service may have got the breakdown of the other estimator.
      if (metric.estimate_in(combined).high != current.high) metric.set_estimate(combined, current);
      continue;
    }
    // Downtime and failed requests should come from the same estimator, even if it is no better.
    max_width_ratio = 1.0 / kMaxSplicedWidthRatio;
    const bool needs_rare_causes = spliced->tail_share >= kMinTailShareInBreakdown;
    if (metric.kind != Kind::downtime) {
      if (needs_rare_causes && &metric == &related.front())
        copy_related_estimates({metric}, separate.from_rare_events, combined);
      metric.set_estimate(combined, e);
      continue;
    }
    copy_related_estimates({metric}, needs_rare_causes ? separate.from_rare_events : separate.plain,
                           combined);
    ServiceEstimates& service = combined.services[metric.service_or_group_index];
    replace_downtime(e, service);
    prefer_plain_outage_count(separate.plain.services[metric.service_or_group_index], 1.0, service);
  }
}

/// Raises the upper limit for harmful excursions that were cut short, and adds a warning. They are
/// taken to go on ending at the rate of the second half of their time, which may be never.
void widen_for_cut_short_excursions(const CampaignOutcome& outcome,
                                    const DowntimeOrLossMetric& metric, Estimates& estimates) {
  const RunsSummary& branches = *outcome.rare_event_summary;
  const KeyedSums& keyed_sums = branches.services.front().extra_measure_sums;
  const auto impact_index = static_cast<std::uint32_t>(metric.impact_index);
  const BivariateRunSums cut = sums_for_key(keyed_sums, kCutShortExcursionsKey, impact_index);
  const BivariateRunSums half = sums_for_key(keyed_sums, kHalfFollowedExcursionsKey, impact_index);
  if (!(cut.x > 0)) return;
  const Estimate e = metric.estimate_in(estimates);
  const Estimate in_excursion = scaled(estimate_ratio(cut, 0.999), metric.per_run_to_metric_unit);
  if (in_excursion.value <= e.high) return;
  const double survival = std::min(1.0, 0.5 * cut.y / half.y);
  const double time_share =
      1.0 / (1.0 - std::log(survival) * static_cast<double>(branches.runs) / (0.5 * cut.y));
  const double high =
      std::lerp(e.high, std::min(in_excursion.high, 2.0 * in_excursion.value), time_share);
  if (upper_interval_growth_factor(e, high) < kMinIntervalGrowthToWarn) return;
  metric.widen_interval(estimates, e.low, high);
  metric.add_warning(estimates, {{Cause{.detail = "lasting state"}},
                                 branches.total_simulated_s / cut.y,
                                 1.0 - e.value / high,
                                 SamplingWarning::Reason::cut_short});
}

/// Excursions are few and of very unequal impact, so their variance is usually underestimated. As
/// in Fay and Feuer's interval, the upper limit allows for one more like the largest.
void allow_for_another_excursion(const RunsSummary& branches, const DowntimeOrLossMetric& metric,
                                 Estimates& estimates) {
  const double largest =
      sums_for_key(branches.services.front().extra_measure_sums, kAllExcursionsKey,
                   static_cast<std::uint32_t>(metric.impact_index))
          .max_x;
  if (largest == 0) return;
  const Estimate e = metric.estimate_in(estimates);
  metric.widen_interval(
      estimates, e.low,
      e.high + largest * metric.per_run_to_metric_unit / static_cast<double>(branches.runs));
}

/// Branches hit an unknown cut set only by chance, and the less often the more failure modes there
/// are. What they found of such sets may then be a small part.
void allow_for_unknown_cut_sets(const System& system, const DowntimeOrLossMetric& metric,
                                Estimates& estimates) {
  constexpr double kFewModes = 40.0;
  constexpr double kMaxFactor = 15.0;
  if (!metric.is_service_metric()) return;
  const ServiceEstimates& service = estimates.services[metric.service_or_group_index];
  const double factor = std::min(
      kMaxFactor, (static_cast<double>(system.model->failure_modes.size()) - kFewModes) / 3);
  const double share = service.unforeseen_cut_set_downtime_share.value;
  const Estimate e = metric.estimate_in(estimates);
  const double while_down =
      service.unavailability.value * (metric.kind == DowntimeOrLossMetric::Kind::downtime
                                          ? 1.0
                                          : metric.requests_or_writes_per_s * kYear_s);
  if (factor <= 0 || !has_unforeseen_cut_sets(service) || service.parent_service_index) return;
  metric.widen_interval(estimates, e.low, e.high + factor * share * while_down);
  metric.add_warning(estimates, {{Cause{.detail = "unlisted cut sets"}},
                                 kYear_s / (share * service.outages_per_year.value),
                                 share,
                                 SamplingWarning::Reason::not_sampled});
}

/// True if lasting states change a steady-state metric. The warm-up of plain runs is too short for
/// such states to become as frequent as they are in the long run.
bool depends_on_lasting_states(const RunsSummary& branches, const DowntimeOrLossMetric& metric,
                               const PlainAndRareEventEstimates& separate) {
  const KeyedSums& sums = branches.services.front().extra_measure_sums;
  const double in_excursions =
      sums_for_key(sums, kAllExcursionsKey, static_cast<std::uint32_t>(metric.impact_index)).x *
      metric.per_run_to_metric_unit / static_cast<double>(branches.runs);
  const double time_share = sums_for_key(sums, kExcursionTimeKey).y / branches.total_simulated_s;
  return in_excursions > (2.0 * time_share + kMinShareOfLastingStates) *
                             metric.estimate_in(separate.from_rare_events).value;
}

/// Combines the estimators for all metrics. On entry, `combined` must hold the plain estimates.
void combine_estimators(const System& system, const Campaign& campaign,
                        const CampaignOutcome& outcome, const PlainAndRareEventEstimates& separate,
                        Estimates& combined) {
  const std::vector<RelatedMetrics> all =
      group_related_metrics(system, campaign, outcome.summary, combined);
  std::vector<const RelatedMetrics*> agreeing;
  for (const RelatedMetrics& related : all) {
    if (campaign.steady_state &&
        std::ranges::any_of(related, [&](const DowntimeOrLossMetric& metric) {
          return depends_on_lasting_states(*outcome.rare_event_summary, metric, separate);
        })) {
      copy_related_estimates(related, separate.from_rare_events, combined);
    } else if (choose_estimator(system, outcome, related, separate, combined)) {
      agreeing.push_back(&related);
    }
  }
  const Estimates chosen = combined;
  for (const RelatedMetrics* related : agreeing)
    prefer_spliced_estimates(outcome, campaign.confidence, *related, separate, chosen, combined);
  for (std::size_t s = 0; s < combined.services.size(); ++s) {
    choose_full_outages(separate.plain.services[s], separate.from_rare_events.services[s],
                        combined.services[s]);
  }
  combined.has_missed_impacts = true;
  for (const RelatedMetrics& related : all) {
    for (const DowntimeOrLossMetric& metric : related) {
      metric.missed_impact_in(combined) =
          measure_missed_impact(outcome, metric.impact_index, metric.per_run_to_metric_unit);
      widen_for_cut_short_excursions(outcome, metric, combined);
    }
  }
}

/// Raises the metric's upper limit by the worst case of the random sources that were not sampled,
/// and adds a warning. Returns false if that worst case is negligible.
bool widen_for_worst_case_impact(const Campaign& campaign, const RunsSummary& summary,
                                 double largest_observed_impact,
                                 const std::vector<UnsampledSourceWorstCase>& sources,
                                 const DowntimeOrLossMetric& metric, Estimates& estimates) {
  if (metric.kind == DowntimeOrLossMetric::Kind::data_losses) return false;
  const auto amount_of = [&](const UnsampledSourceWorstCase& source) {
    const bool loses_all_data =
        metric.kind == DowntimeOrLossMetric::Kind::lost_writes && source.destroys_data;
    return metric.requests_or_writes_per_s *
           (loses_all_data ? campaign.horizon_s : source.outage_per_event_s);
  };
  const ImpactUpperBound bound =
      compute_impact_upper_bound(sources, amount_of, largest_observed_impact,
                                 zero_event_upper_bound(summary.runs, campaign.confidence));
  const Estimate e = metric.estimate_in(estimates);
  const double impact = bound.impact_per_run * metric.per_run_to_metric_unit;
  // If most runs have no downtime or loss, the interval already allows for one long repair.
  const double high = std::max(e.high, e.value + impact + (e.value - e.low));
  if (upper_interval_growth_factor(e, high) < kMinIntervalGrowthToWiden) return false;
  metric.widen_interval(estimates, e.low, high);
  metric.add_warning(estimates, {{bound.worst_source},
                                 campaign.horizon_s / bound.worst_source_events_per_run,
                                 impact / (impact + e.value),
                                 SamplingWarning::Reason::not_sampled});
  return true;
}

}  // namespace

PlainAndRareEventEstimates estimate_separately(const System& system, const Campaign& campaign,
                                               const CampaignOutcome& outcome,
                                               EstimateDetail detail) {
  PlainAndRareEventEstimates separate{estimate(system, campaign, outcome.summary, detail), {}};
  separate.from_rare_events =
      estimate_from_branches(system, campaign, outcome, separate.plain, detail);
  if (outcome.summary.runs == 0) return {separate.from_rare_events, separate.from_rare_events};
  for (const RelatedMetrics& related :
       group_related_metrics(system, campaign, outcome.summary, separate.plain)) {
    for (const DowntimeOrLossMetric& metric : related) {
      const UndersampledDowntimeOrLoss undersampled = measure_undersampled_impact(
          *outcome.rare_event_summary, metric.impact_index, outcome.summary.runs);
      allow_for_another_excursion(*outcome.rare_event_summary, metric, separate.from_rare_events);
      allow_for_unknown_cut_sets(system, metric, separate.from_rare_events);
      const Estimate plain = metric.estimate_in(separate.plain);
      const double high = widened_upper_limit(plain, undersampled, metric.per_run_to_metric_unit,
                                              campaign.confidence);
      if (upper_interval_growth_factor(plain, high) >= kMinIntervalGrowthToWiden)
        metric.widen_interval(separate.plain, plain.low, high);
      metric.set_unsampled_impact(
          separate.plain, undersampled.unsampled_amount_per_run * metric.per_run_to_metric_unit);
    }
  }
  for (ServiceEstimates& service : separate.plain.services)
    service.are_all_causes_sampled = are_all_rare_causes_covered(outcome);
  return separate;
}

void warn_of_undersampled_causes(const System& system, const Campaign& campaign,
                                 const CampaignOutcome& outcome, Estimates& plain) {
  const Estimates from_rare_events =
      estimate_from_branches(system, campaign, outcome, plain, EstimateDetail::means);
  for (const RelatedMetrics& related :
       group_related_metrics(system, campaign, outcome.summary, plain)) {
    for (const DowntimeOrLossMetric& metric : related) {
      const UndersampledDowntimeOrLoss undersampled = measure_undersampled_impact(
          *outcome.rare_event_summary, metric.impact_index, outcome.summary.runs);
      const Estimate e = metric.estimate_in(plain);
      metric.set_unsampled_impact(
          plain, undersampled.unsampled_amount_per_run * metric.per_run_to_metric_unit);
      // Without a workload, lost writes are not reported.
      if (metric.kind == DowntimeOrLossMetric::Kind::lost_writes &&
          !plain.groups[metric.service_or_group_index].losses->has_write_rate)
        continue;
      if (upper_interval_growth_factor(
              e, widened_upper_limit(e, undersampled, metric.per_run_to_metric_unit,
                                     campaign.confidence)) < kMinIntervalGrowthToWarn)
        continue;
      if (metric.is_service_metric() &&
          !plain.services[metric.service_or_group_index].warnings.empty())
        continue;
      metric.add_warning(
          plain, {{most_undersampled_cause(system, outcome, metric.impact_index,
                                           metric.service_or_group_name)},
                  campaign.horizon_s / undersampled.events_per_run,
                  std::min(1.0, undersampled.total_amount_per_run * metric.per_run_to_metric_unit /
                                    metric.estimate_in(from_rare_events).value),
                  SamplingWarning::Reason::undersampled,
                  metric.measure_key(),
                  undersampled.total_amount_per_run * metric.per_run_to_metric_unit / e.high});
    }
  }
}

Estimates estimate(const System& system, const Campaign& campaign, const CampaignOutcome& outcome,
                   EstimateDetail detail) {
  std::optional<PlainAndRareEventEstimates> separate;
  if (outcome.rare_event_summary) separate = estimate_separately(system, campaign, outcome, detail);
  Estimates estimates =
      separate ? separate->plain : estimate(system, campaign, outcome.summary, detail);
  const std::vector<UnsampledSourceWorstCase> uncovered =
      worst_cases_of_unsampled_sources(system, campaign, outcome);
  if (!separate && uncovered.empty()) return estimates;
  if (separate && outcome.summary.runs > 0)
    combine_estimators(system, campaign, outcome, *separate, estimates);
  bool is_changed = separate.has_value();
  for (const RelatedMetrics& related :
       outcome.summary.runs > 0
           ? group_related_metrics(system, campaign, outcome.summary, estimates)
           : std::vector<RelatedMetrics>()) {
    for (const DowntimeOrLossMetric& metric : related) {
      if (uncovered.empty() ||
          (metric.is_service_metric() && can_never_go_down(system, metric.service_or_group_index)))
        continue;
      const double largest =
          impact_sums_of(system, outcome.summary, metric.impact_index).total.max_x;
      is_changed |= widen_for_worst_case_impact(campaign, outcome.summary, largest, uncovered,
                                                metric, estimates);
    }
  }
  for (ServiceEstimates& service : estimates.services) set_worst_year(campaign.confidence, service);
  if (estimates.costs && is_changed)
    update_downtime_and_loss_costs(system, estimates, *estimates.costs);
  for (ObjectiveEstimate& objective : estimates.objectives) {
    if (objective.kind == ObjectiveKind::durability) continue;
    if (separate) refine_objective_probability(system, campaign, outcome, objective);
    evaluate_objective_means(campaign, estimates.services, objective);
  }
  if (separate) refine_permanent_losses(system, campaign, *outcome.rare_event_summary, estimates);
  return estimates;
}

}  // namespace nines
