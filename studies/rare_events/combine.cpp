#include "studies/rare_events/combine.hpp"

#include <algorithm>
#include <cmath>

#include "studies/estimate/cost_estimates.hpp"
#include "studies/estimate/objectives.hpp"
#include "studies/rare_events/branch_estimates.hpp"
#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/cross_check.hpp"
#include "studies/rare_events/worst_case_impact.hpp"

namespace nines {
namespace {

// Thresholds for `upper_interval_growth_factor`. docs/methods/rare-event-sampling.md explains them.
constexpr double kMinIntervalGrowthToWiden = 1.15;
constexpr double kMinIntervalGrowthToWarn = 1.5;
constexpr std::size_t kMaxWarningsPerMetric = 2;

/// The downtime, failed requests or losses of one service or group, and where `Estimates` has it.
class DowntimeOrLossMetric {
 public:
  enum class Kind : std::uint8_t { downtime, failed_requests, lost_writes, data_losses };
  Kind kind{};
  std::size_t impact_index = 0;            ///< see `ImpactIndexer`
  std::size_t service_or_group_index = 0;  ///< in `Estimates::services` or `Estimates::groups`
  std::string service_or_group_name;
  double per_run_to_metric_unit = 1.0;    ///< factor from an amount per run to the metric's unit
  double requests_or_writes_per_s = 1.0;  ///< 1 for the downtime metric

  bool is_service_metric() const { return kind <= Kind::failed_requests; }
  const char* measure_key() const {
    constexpr std::array kKeys{"unavailability", "failed_requests_per_year", "lost_writes_per_year",
                               "data_losses_per_year"};
    return kKeys.at(static_cast<std::size_t>(kind));
  }

  Estimate estimate_in(const Estimates& estimates) const {
    if (kind == Kind::downtime) return estimates.services[service_or_group_index].unavailability;
    if (kind == Kind::failed_requests)
      return *estimates.services[service_or_group_index].failed_requests_per_year;
    const LossEstimates& losses = *estimates.groups[service_or_group_index].losses;
    return kind == Kind::lost_writes ? losses.lost_writes_per_year : losses.data_losses_per_year;
  }

  void widen_interval(Estimates& estimates, double low, double high) const {
    const Estimate previous = estimate_in(estimates);
    const Estimate wider{previous.value, std::min(previous.low, low),
                         std::max(previous.high, high)};
    if (kind == Kind::downtime) {
      ServiceEstimates& service = estimates.services[service_or_group_index];
      set_unavailability({wider.value, wider.low, std::min(1.0, wider.high)}, service);
      if (auto& priced = service.priced_downtime_per_year_s)
        priced->high += (wider.high - previous.high) * kYear_s;
    } else if (kind == Kind::failed_requests) {
      set_failed_requests(wider, requests_or_writes_per_s * kYear_s,
                          estimates.services[service_or_group_index]);
    } else {
      LossEstimates& losses = *estimates.groups[service_or_group_index].losses;
      (kind == Kind::lost_writes ? losses.lost_writes_per_year : losses.data_losses_per_year) =
          wider;
    }
  }

  void set_unsampled_impact(Estimates& estimates, double amount) const {
    if (kind == Kind::downtime)
      estimates.services[service_or_group_index].unsampled_unavailability = amount;
    if (kind == Kind::failed_requests)
      estimates.services[service_or_group_index].unsampled_failed_requests_per_year = amount;
    if (kind == Kind::lost_writes)
      estimates.groups[service_or_group_index].losses->unsampled_lost_writes_per_year = amount;
    if (kind == Kind::data_losses)
      estimates.groups[service_or_group_index].losses->unsampled_data_losses_per_year = amount;
  }

  /// Adds a warning, unless the same service or group already has one for the same causes.
  void add_warning(Estimates& estimates, SamplingWarning warning) const {
    std::vector<SamplingWarning>& warnings =
        is_service_metric() ? estimates.services[service_or_group_index].warnings
                            : estimates.groups[service_or_group_index].losses->warnings;
    warning.measure_key = measure_key();
    if (std::ranges::count(warnings, warning.cause_names, &SamplingWarning::cause_names) == 0)
      warnings.push_back(std::move(warning));
  }
};
using RelatedMetrics = std::vector<DowntimeOrLossMetric>;

double writes_per_s(const CompiledGroup::ReplicationMeasures& replication) {
  double total_per_s = 0.0;
  for (const WriteSource& writes : replication.writes)
    total_per_s += writes.offered_per_s * writes.write_share;
  return total_per_s;
}

std::vector<RelatedMetrics> group_related_metrics(const System& system, const Campaign& campaign,
                                                  const RunsSummary& summary,
                                                  const Estimates& plain) {
  using Kind = DowntimeOrLossMetric::Kind;
  const ImpactIndexer impact_indexer(system);
  const double runs_per_year = kYear_s / campaign.horizon_s;
  std::vector<RelatedMetrics> related_metrics(system.services.size());
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    const std::string& name = system.services[s].name;
    RelatedMetrics& related = related_metrics[system.services[s].parent_service_index.value_or(s)];
    related.push_back(
        {Kind::downtime, ImpactIndexer::downtime_index(s), s, name, 1.0 / campaign.horizon_s});
    if (!plain.services[s].failed_requests_per_year) continue;
    related.push_back({Kind::failed_requests, impact_indexer.failed_requests_index(s), s, name,
                       runs_per_year,
                       summary.services[s].offered_requests / summary.total_simulated_s});
  }
  for (std::size_t g = 0, service_or_group_index = 0; g < system.groups.size(); ++g) {
    const CompiledGroup& group = system.groups[g];
    if (!group.has_measures()) continue;
    if (const auto& losses = plain.groups[service_or_group_index].losses) {
      RelatedMetrics& related = related_metrics.emplace_back();
      // Without a workload, losses are counted as if there were one write per second.
      const double write_rate_per_s =
          losses->has_write_rate ? writes_per_s(*group.replication_measures) : 1.0;
      if (losses->tracks_write_losses) {
        related.push_back({Kind::lost_writes, impact_indexer.lost_writes_index(g),
                           service_or_group_index, group.name, runs_per_year, write_rate_per_s});
      }
      if (losses->can_lose_all_data) {
        related.push_back({Kind::data_losses, impact_indexer.data_loss_index(g),
                           service_or_group_index, group.name, runs_per_year});
      }
    }
    ++service_or_group_index;
  }
  std::erase_if(related_metrics, [](const RelatedMetrics& related) { return related.empty(); });
  return related_metrics;
}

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

/// Uses the outage count of the plain runs, which are more numerous, if it is much more precise.
/// The mean duration then follows from that count and the rare-event downtime, so the three agree.
void prefer_plain_outage_count(const ServiceEstimates& plain, ServiceEstimates& service) {
  const Estimate& count = plain.outages_per_year;
  const Estimate& down_s = service.downtime_per_year_s;
  if (service.rare_event_runs == 0 || count.high < service.outages_per_year.low) return;
  if (!(relative_half_width(count) <
        0.5 * std::min(1.0, relative_half_width(service.outages_per_year))))
    return;
  service.outages_per_year = count;
  service.time_between_outages_s = plain.time_between_outages_s;
  // For independent estimates, the variances of the logarithms add up.
  const auto combine_factors = [](double a, double b) {
    return std::exp(std::hypot(std::log(a), std::log(b)));
  };
  const double duration_s = down_s.value / count.value;
  service.outage_duration_s = {
      duration_s, duration_s / combine_factors(down_s.value / down_s.low, count.high / count.value),
      duration_s * combine_factors(down_s.high / down_s.value, count.value / count.low)};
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
/// estimates of the plain runs.
void choose_estimator(const System& system, const CampaignOutcome& outcome,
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
    if (!uses_branches && is_above_plain(metric) &&
        !is_legacy_block_without_forced_draws(*outcome.rare_event_summary)) {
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
    prefer_plain_outage_count(separate.plain.services[metric.service_or_group_index],
                              combined.services[metric.service_or_group_index]);
  }
  if (disagreements.empty()) return;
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
  metric.add_warning(estimates, {{bound.worst_source_name},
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
                                    metric.estimate_in(from_rare_events).value)});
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
  bool is_changed = separate.has_value();
  for (const RelatedMetrics& related :
       outcome.summary.runs > 0
           ? group_related_metrics(system, campaign, outcome.summary, estimates)
           : std::vector<RelatedMetrics>()) {
    if (separate) choose_estimator(system, outcome, related, *separate, estimates);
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
  if (estimates.costs && is_changed)
    update_downtime_and_loss_costs(system, estimates, *estimates.costs);
  for (ObjectiveEstimate& objective : estimates.objectives) {
    if (separate) refine_objective_probability(system, campaign, outcome, objective);
    evaluate_objective_means(campaign, estimates.services, objective);
  }
  return estimates;
}

}  // namespace nines
