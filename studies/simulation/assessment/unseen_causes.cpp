#include "studies/simulation/assessment/unseen_causes.hpp"

#include <algorithm>

#include "models/mechanisms/replication/backups.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/rare_events/attribution/ledger.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/rare_events/estimates/metrics.hpp"

namespace nines {
namespace {

/// With this many losses of all replicas, the variance of the runs shows their effect.
constexpr std::uint64_t kWellSampledDataLosses = 30;

/// Returns the mean age of the oldest backup that a restore can fall back on. On average, a loss
/// comes halfway between two backups.
double oldest_backup_age_s(const CompiledGroup& group, double horizon_s) {
  double longest_s = 0.0;
  for (const CompiledBackup& backup : group.backups) {
    longest_s =
        std::max(longest_s, 0.5 * backup.spec.every->mean() + mean_backup_delay_s(group, backup));
  }
  return std::min(longest_s, 0.5 * horizon_s);
}

}  // namespace

void warn_of_unchecked_causes(const SimulatedDesign& design, SamplingWarning::Reason reason,
                              Estimates& estimates) {
  CampaignOutcome outcome = design.outcome;
  outcome.needs_rare_cause_check = true;
  const Estimates widened =
      estimate(design.system, design.campaign, outcome, EstimateDetail::means);
  const bool is_skipped = reason == SamplingWarning::Reason::check_skipped;
  const auto copy_warnings = [&](const auto& from, auto& to) {
    for (SamplingWarning warning : from.warnings) {
      warning.reason = reason;
      if (is_skipped) warning.causes = {Cause{.detail = "rare causes"}};
      if (std::ranges::count(to.warnings, warning.causes, &SamplingWarning::causes) == 0)
        to.warnings.push_back(std::move(warning));
    }
  };
  for (std::size_t s = 0; s < estimates.services.size(); ++s) {
    ServiceEstimates& service = estimates.services[s];
    const bool needs_no_mark = service.are_all_causes_sampled || service.parent_service_index ||
                               may_underestimate_downtime(service);
    if (!is_skipped || !needs_no_mark) copy_warnings(widened.services[s], service);
  }
  for (std::size_t g = 0; g < estimates.groups.size(); ++g) {
    if (auto& losses = estimates.groups[g].losses)
      copy_warnings(*widened.groups[g].losses, *losses);
  }
}

void mark_rare_causes_as_not_estimated(Estimates& estimates) {
  SamplingWarning warning{
      .causes = {Cause{.detail = "rare causes"}},
      .mean_time_between_occurrences_s =
          estimates.services.front().plain_runs * estimates.rate_basis.run_length_years * kYear_s,
      .reason = SamplingWarning::Reason::not_estimated};
  for (ServiceEstimates& service : estimates.services) {
    if (!service.parent_service_index) service.warnings.insert(service.warnings.begin(), warning);
  }
  for (GroupEstimates& group : estimates.groups) {
    auto& losses = group.losses;
    if (!losses || !(losses->has_write_rate || losses->can_lose_all_data)) continue;
    warning.measure_key = losses->has_write_rate ? "lost_writes_per_year" : "data_losses_per_year";
    losses->warnings.push_back(warning);
  }
}

void withhold_slos_within_undersampling_margin(const Objectives& targets, Estimates& estimates) {
  for (ObjectiveEstimate& objective : estimates.objectives) {
    if (!objective.error_budget) continue;
    const double share_left = 1.0 - objective.share_used->value;
    for (const ServiceEstimates& s : estimates.services) {
      if (s.parent_service_index || (!objective.subject.empty() && objective.subject != s.name))
        continue;
      const double margin = undersampling_margin(s, s.unavailability);
      if (margin == 0 || share_left < 0) continue;
      const std::optional<Objective> own = targets.find(objective.kind, s.name);
      objective.has_too_few_runs |= own && margin > share_left * (1.0 - own->target);
    }
  }
}

void allow_for_unseen_data_losses(const SimulatedDesign& design, Estimates& estimates) {
  const System& system = design.system;
  const RunsSummary& summary = design.outcome.summary;
  for (const RelatedMetrics& related :
       group_related_metrics(system, design.campaign, summary, estimates)) {
    const DowntimeOrLossMetric& metric = related.front();
    if (metric.kind != DowntimeOrLossMetric::Kind::lost_writes) continue;
    const std::size_t g = metric.impact_index - ImpactIndexer(system).lost_writes_index(0);
    LossEstimates& losses = *estimates.groups[metric.service_or_group_index].losses;
    if (!losses.has_write_rate || !losses.can_lose_all_data ||
        !may_destroy_data(system.groups[g]) ||
        summary.groups[g].total_data_losses.runs_added >= kWellSampledDataLosses)
      continue;
    const CompiledGroup& group = system.groups[g];
    const double writes_per_loss =
        group.replication_measures->unrecoverable_losses != kNone<MeasureId>
            ? group.writes_of_lifetime()
            : metric.requests_or_writes_per_s *
                  oldest_backup_age_s(group, design.campaign.horizon_s);
    Estimate& lost = losses.lost_writes_per_year;
    const Estimate& events = losses.data_losses_per_year;
    const double rise = lost.value + writes_per_loss * (events.high - events.value) - lost.high;
    if (!(rise > 0)) continue;
    lost.high += rise;
    if (estimates.costs) estimates.costs->lost_writes.high += system.costs.lost_write_cost * rise;
  }
}

void widen_total_for_its_parts(CostEstimates& costs) {
  for (const Estimate& part : {costs.repairs, costs.downtime, costs.lost_writes,
                               costs.data_losses.value_or(Estimate{0.0, 0.0, 0.0})}) {
    const double high = costs.total.value + (part.high - part.value);
    if (high > (1.0 + 1e-9) * costs.total.high) costs.total.high = high;  // beyond rounding
  }
}

}  // namespace nines
