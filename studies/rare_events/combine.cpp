#include "studies/rare_events/combine.hpp"

#include <algorithm>
#include <cmath>

#include "studies/estimate/cost_estimates.hpp"
#include "studies/estimate/objectives.hpp"
#include "studies/rare_events/branch_estimates.hpp"
#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/cross_check.hpp"
#include "studies/rare_events/possible_harm.hpp"

namespace nines {
namespace {

// Thresholds for `upper_growth_factor`. docs/trust/rare-outages.md explains them.
constexpr double kMinGrowthToWiden = 1.15;
constexpr double kMinGrowthToWarn = 1.5;
constexpr std::size_t kMaxWarningsPerMetric = 2;

/// One kind of harm of a service or a group, with access to its value in `Estimates`.
class HarmMetric {
 public:
  enum class Kind : std::uint8_t { downtime, failed_requests, lost_writes, data_losses };
  Kind kind{};
  std::size_t harm = 0;            ///< index from `HarmIndex`
  std::size_t estimate_index = 0;  ///< in `Estimates::services` or `Estimates::groups`
  std::string subject_name;
  double unit_scale = 1.0;    ///< converts an amount per run to the metric's unit
  double demand_per_s = 1.0;  ///< rate of requests or writes; 1 for downtime

  bool is_service_metric() const { return kind <= Kind::failed_requests; }
  const char* measure_key() const {
    constexpr std::array kKeys{"unavailability", "failed_requests_per_year", "lost_writes_per_year",
                               "data_losses_per_year"};
    return kKeys.at(static_cast<std::size_t>(kind));
  }

  Estimate estimate_in(const Estimates& estimates) const {
    if (kind == Kind::downtime) return estimates.services[estimate_index].unavailability;
    if (kind == Kind::failed_requests)
      return *estimates.services[estimate_index].failed_requests_per_year;
    const LossEstimates& losses = *estimates.groups[estimate_index].losses;
    return kind == Kind::lost_writes ? losses.lost_writes_per_year : losses.data_losses_per_year;
  }

  void widen_interval(Estimates& estimates, double low, double high) const {
    const Estimate previous = estimate_in(estimates);
    const Estimate wider{previous.value, std::min(previous.low, low),
                         std::max(previous.high, high)};
    if (kind == Kind::downtime) {
      ServiceEstimates& service = estimates.services[estimate_index];
      set_unavailability({wider.value, wider.low, std::min(1.0, wider.high)}, service);
      if (auto& priced = service.priced_downtime_per_year_s)
        priced->high += (wider.high - previous.high) * kYear_s;
    } else if (kind == Kind::failed_requests) {
      set_failed_requests(wider, demand_per_s * kYear_s, estimates.services[estimate_index]);
    } else {
      LossEstimates& losses = *estimates.groups[estimate_index].losses;
      (kind == Kind::lost_writes ? losses.lost_writes_per_year : losses.data_losses_per_year) =
          wider;
    }
  }

  void set_unseen_harm(Estimates& estimates, double amount) const {
    if (kind == Kind::downtime)
      estimates.services[estimate_index].unsampled_unavailability = amount;
    if (kind == Kind::failed_requests)
      estimates.services[estimate_index].unsampled_requests_per_year = amount;
    if (kind == Kind::lost_writes)
      estimates.groups[estimate_index].losses->unsampled_writes_per_year = amount;
  }

  /// Adds a warning, unless the same service or group already has one for the same causes.
  void add_warning(Estimates& estimates, SamplingWarning warning) const {
    std::vector<SamplingWarning>& warnings =
        is_service_metric() ? estimates.services[estimate_index].warnings
                            : estimates.groups[estimate_index].losses->warnings;
    warning.measure_key = measure_key();
    if (std::ranges::count(warnings, warning.cause_names, &SamplingWarning::cause_names) == 0)
      warnings.push_back(std::move(warning));
  }
};
using MetricFamily = std::vector<HarmMetric>;

double writes_per_s(const CompiledGroup::ReplicationMeasures& replication) {
  double total_per_s = 0.0;
  for (const WriteSource& writes : replication.writes)
    total_per_s += writes.offered_per_s * writes.write_share;
  return total_per_s;
}

std::vector<MetricFamily> make_metric_families(const System& system, const Campaign& campaign,
                                               const RunsSummary& summary, const Estimates& plain) {
  using Kind = HarmMetric::Kind;
  const HarmIndex harm_index(system);
  const double runs_per_year = kYear_s / campaign.horizon_s;
  std::vector<MetricFamily> families(system.services.size());
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    const std::string& name = system.services[s].name;
    MetricFamily& family = families[system.services[s].parent.value_or(s)];
    family.push_back({Kind::downtime, HarmIndex::downtime(s), s, name, 1.0 / campaign.horizon_s});
    if (!plain.services[s].failed_requests_per_year) continue;
    family.push_back({Kind::failed_requests, harm_index.failed_requests(s), s, name, runs_per_year,
                      summary.services[s].offered_requests / summary.observed_s});
  }
  for (std::size_t g = 0, estimate_index = 0; g < system.groups.size(); ++g) {
    const CompiledGroup& group = system.groups[g];
    if (!group.has_measures()) continue;
    if (const auto& losses = plain.groups[estimate_index].losses) {
      MetricFamily& family = families.emplace_back();
      // Without a workload, losses are counted as if there were one write per second.
      const double write_rate_per_s =
          losses->has_write_rate ? writes_per_s(*group.replication) : 1.0;
      if (losses->tracks_write_losses) {
        family.push_back({Kind::lost_writes, harm_index.lost_writes(g), estimate_index, group.name,
                          runs_per_year, write_rate_per_s});
      }
      if (losses->can_lose_all_data)
        family.push_back({Kind::data_losses, harm_index.data_loss(g), estimate_index, group.name,
                          runs_per_year});
    }
    ++estimate_index;
  }
  std::erase_if(families, [](const MetricFamily& family) { return family.empty(); });
  return families;
}

/// Returns the factor by which raising the upper limit to `high` widens the upper half of `e`.
double upper_growth_factor(const Estimate& e, double high) {
  return high > e.high ? (high - e.value) / (e.high - e.value) : 1.0;
}

/// Returns the sum of the squared relative errors of a family's intervals, each capped at 100 %.
/// Only the upper side counts, because an estimator that misses harm is too low.
double squared_relative_error(const MetricFamily& family, const Estimates& estimates) {
  double sum = 0.0;
  for (const HarmMetric& metric : family) {
    const Estimate e = metric.estimate_in(estimates);
    // An estimator that saw none of the harm scores slightly worse than any that saw some.
    sum += e.value > 0 ? std::pow(std::min(1.0, e.high / e.value - 1.0), 2) : 1.1;
  }
  return sum;
}

void copy_family(const MetricFamily& family, const Estimates& from, Estimates& to) {
  for (const HarmMetric& metric : family) {
    if (metric.is_service_metric()) {
      to.services[metric.estimate_index] = from.services[metric.estimate_index];
    } else {
      to.groups[metric.estimate_index].losses = from.groups[metric.estimate_index].losses;
    }
  }
}

/// Uses the outage count of the plain runs, which are more numerous, if it is much more precise.
/// The mean duration then follows from that count and the branches' downtime, so the three agree.
void prefer_plain_outage_count(const ServiceEstimates& plain, ServiceEstimates& service) {
  const Estimate& count = plain.outages_per_year;
  const Estimate& down_s = service.downtime_per_year_s;
  if (service.runs_with_branches == 0 || count.high < service.outages_per_year.low) return;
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

/// Warns if a plain estimate is imprecise and undersampled harm is a large share of its value.
void warn_if_imprecise(const System& system, const CampaignOutcome& outcome,
                       const HarmMetric& metric, Estimates& estimates) {
  const UndersampledHarm undersampled =
      measure_undersampled_harm(*outcome.branches, metric.harm, outcome.summary.runs);
  const Estimate e = metric.estimate_in(estimates);
  const double harm = undersampled.total_harm * metric.unit_scale;
  if (!(e.value > 0) || relative_half_width(e) <= kDefaultPrecision ||
      harm <= kDefaultPrecision * e.value)
    return;
  const double horizon_s = outcome.summary.observed_s / static_cast<double>(outcome.summary.runs);
  metric.add_warning(estimates,
                     {{most_undersampled_cause(system, outcome, metric.harm, metric.subject_name)},
                      horizon_s / undersampled.events_per_run,
                      harm / (harm + e.value),
                      SamplingWarning::Reason::not_sampled});
}

/// Chooses the estimator for one family. On entry, `combined` holds the plain estimates.
void choose_estimator(const System& system, const CampaignOutcome& outcome,
                      const MetricFamily& family, const SeparateEstimates& separate,
                      Estimates& combined) {
  bool uses_branches = squared_relative_error(family, separate.from_branches) <
                       squared_relative_error(family, separate.plain);
  const auto is_above_plain = [&](const HarmMetric& metric) {
    const Estimate from_branches = metric.estimate_in(separate.from_branches);
    return from_branches.low - (from_branches.value - from_branches.low) >
           metric.estimate_in(separate.plain).high;
  };
  std::vector<std::pair<const HarmMetric*, SamplingWarning>> disagreements;
  for (const HarmMetric& metric : family) {
    if (!uses_branches && is_above_plain(metric) && !is_legacy_block(*outcome.branches)) {
      const double share = 1.0 - metric.estimate_in(separate.plain).value /
                                     metric.estimate_in(separate.from_branches).value;
      disagreements.emplace_back(
          &metric, SamplingWarning{
                       {most_undersampled_cause(system, outcome, metric.harm, metric.subject_name)},
                       outcome.summary.observed_s,
                       share,
                       SamplingWarning::Reason::disagreement});
    }
  }
  if (uses_branches) {
    for (const HarmMetric& metric : family) {
      std::vector<SamplingWarning> missed =
          find_causes_missed_by_branches(system, outcome, metric.harm, metric.subject_name);
      missed.resize(std::min(missed.size(), kMaxWarningsPerMetric));
      for (SamplingWarning& warning : missed)
        disagreements.emplace_back(&metric, std::move(warning));
    }
  }
  if (!disagreements.empty()) {
    const HarmMetric& first = *disagreements.front().first;
    uses_branches =
        first.estimate_in(separate.from_branches).value > first.estimate_in(separate.plain).value;
  }
  if (uses_branches || std::ranges::any_of(family, is_above_plain)) {
    copy_family(family, separate.from_branches, combined);
  } else {
    warn_if_imprecise(system, outcome, family.front(), combined);
  }
  for (const HarmMetric& metric : family) {
    if (metric.kind != HarmMetric::Kind::downtime) continue;
    prefer_plain_outage_count(separate.plain.services[metric.estimate_index],
                              combined.services[metric.estimate_index]);
  }
  if (disagreements.empty()) return;
  for (const HarmMetric& metric : family) {
    const Estimate plain = metric.estimate_in(separate.plain);
    const Estimate from_branches = metric.estimate_in(separate.from_branches);
    metric.widen_interval(
        combined, std::min(plain.low, from_branches.low),
        from_branches.value > 0 ? std::max(plain.high, from_branches.high) : plain.high);
  }
  for (const auto& [metric, warning] : disagreements) {
    metric->add_warning(combined, warning);
    family.front().add_warning(combined, warning);  // the whole family's intervals were widened
  }
}

/// Adds the possible harm of unchecked sources to the metric's upper limit, with a warning. Returns
/// false if that harm is negligible.
bool add_possible_harm(const Campaign& campaign, const RunsSummary& summary, double largest_seen,
                       const std::vector<PossibleHarm>& sources, const HarmMetric& metric,
                       Estimates& estimates) {
  if (metric.kind == HarmMetric::Kind::data_losses) return false;
  const auto amount_of = [&](const PossibleHarm& source) {
    const bool loses_all_data =
        metric.kind == HarmMetric::Kind::lost_writes && source.destroys_data;
    return metric.demand_per_s * (loses_all_data ? campaign.horizon_s : source.duration_s);
  };
  const HarmBound bound = compute_harm_bound(
      sources, amount_of, largest_seen, zero_event_upper_bound(summary.runs, campaign.confidence));
  const Estimate e = metric.estimate_in(estimates);
  const double harm = bound.harm_per_run * metric.unit_scale;
  // If most runs have no harm, the interval already allows for one long repair.
  const double high = std::max(e.high, e.value + harm + (e.value - e.low));
  if (upper_growth_factor(e, high) < kMinGrowthToWiden) return false;
  metric.widen_interval(estimates, e.low, high);
  metric.add_warning(estimates, {{bound.worst_source_name},
                                 campaign.horizon_s / bound.worst_source_per_run,
                                 harm / (harm + e.value),
                                 SamplingWarning::Reason::not_sampled});
  return true;
}

}  // namespace

SeparateEstimates estimate_separately(const System& system, const Campaign& campaign,
                                      const CampaignOutcome& outcome, Detail detail) {
  SeparateEstimates separate{estimate(system, campaign, outcome.summary, detail), {}};
  separate.from_branches =
      estimate_from_branches(system, campaign, outcome, separate.plain, detail);
  if (outcome.summary.runs == 0) return {separate.from_branches, separate.from_branches};
  for (const MetricFamily& family :
       make_metric_families(system, campaign, outcome.summary, separate.plain)) {
    for (const HarmMetric& metric : family) {
      const UndersampledHarm undersampled =
          measure_undersampled_harm(*outcome.branches, metric.harm, outcome.summary.runs);
      const Estimate plain = metric.estimate_in(separate.plain);
      const double high =
          widened_upper_limit(plain, undersampled, metric.unit_scale, campaign.confidence);
      if (upper_growth_factor(plain, high) >= kMinGrowthToWiden)
        metric.widen_interval(separate.plain, plain.low, high);
      metric.set_unseen_harm(separate.plain, undersampled.unseen_harm * metric.unit_scale);
    }
  }
  for (ServiceEstimates& service : separate.plain.services)
    service.all_causes_checked = are_rare_causes_checked(outcome);
  return separate;
}

void warn_of_undersampled(const System& system, const Campaign& campaign,
                          const CampaignOutcome& outcome, Estimates& plain) {
  const Estimates from_branches =
      estimate_from_branches(system, campaign, outcome, plain, Detail::means);
  for (const MetricFamily& family :
       make_metric_families(system, campaign, outcome.summary, plain)) {
    for (const HarmMetric& metric : family) {
      const UndersampledHarm undersampled =
          measure_undersampled_harm(*outcome.branches, metric.harm, outcome.summary.runs);
      const Estimate e = metric.estimate_in(plain);
      metric.set_unseen_harm(plain, undersampled.unseen_harm * metric.unit_scale);
      // Without a workload, lost writes are not reported.
      if (metric.kind == HarmMetric::Kind::lost_writes &&
          !plain.groups[metric.estimate_index].losses->has_write_rate)
        continue;
      if (upper_growth_factor(e, widened_upper_limit(e, undersampled, metric.unit_scale,
                                                     campaign.confidence)) < kMinGrowthToWarn)
        continue;
      if (metric.is_service_metric() && !plain.services[metric.estimate_index].warnings.empty())
        continue;
      metric.add_warning(
          plain, {{most_undersampled_cause(system, outcome, metric.harm, metric.subject_name)},
                  campaign.horizon_s / undersampled.events_per_run,
                  std::min(1.0, undersampled.total_harm * metric.unit_scale /
                                    metric.estimate_in(from_branches).value)});
    }
  }
}

Estimates estimate(const System& system, const Campaign& campaign, const CampaignOutcome& outcome,
                   Detail detail) {
  std::optional<SeparateEstimates> separate;
  if (outcome.branches) separate = estimate_separately(system, campaign, outcome, detail);
  Estimates estimates =
      separate ? separate->plain : estimate(system, campaign, outcome.summary, detail);
  const std::vector<PossibleHarm> unaccounted = unchecked_sources(system, campaign, outcome);
  if (!separate && unaccounted.empty()) return estimates;
  bool is_changed = separate.has_value();
  for (const MetricFamily& family :
       outcome.summary.runs > 0 ? make_metric_families(system, campaign, outcome.summary, estimates)
                                : std::vector<MetricFamily>()) {
    if (separate) choose_estimator(system, outcome, family, *separate, estimates);
    for (const HarmMetric& metric : family) {
      if (unaccounted.empty() ||
          (metric.is_service_metric() && is_never_down(system, metric.estimate_index)))
        continue;
      const double largest = sums_of_harm(system, outcome.summary, metric.harm).total.max_x;
      is_changed |=
          add_possible_harm(campaign, outcome.summary, largest, unaccounted, metric, estimates);
    }
  }
  if (estimates.costs && is_changed) update_harm_costs(system, estimates, *estimates.costs);
  for (ObjectiveEstimate& objective : estimates.objectives) {
    if (separate) refine_objective(system, campaign, outcome, objective);
    evaluate_objective_means(campaign.measure_options, estimates.services, objective);
  }
  return estimates;
}

}  // namespace nines
