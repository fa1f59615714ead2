#include "studies/planning/plan/plan_design.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <stdexcept>

#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"
#include "studies/simulation/run/stopping.hpp"

namespace nines {
namespace {

constexpr double kFirstRareEventBlocksOfPlan = 2.0;

/// Returns the assumed size of a write loss that no run has observed: the writes offered during the
/// longest mean repair time or the longest mean replication lag, whichever is longer.
double assumed_writes_per_loss(const System& system,
                               const CompiledGroup::ReplicationMeasures& replication,
                               double horizon_s) {
  const double assumed_s =
      std::min(std::max(system.longest_mean_recovery_s, replication.max_mean_lag_s), horizon_s);
  double loss = 0.0;
  for (const WriteSource& writes : replication.writes) {
    loss += writes.offered_per_s * writes.write_share * assumed_s;
  }
  return loss;
}

}  // namespace

bool PlanScheduler::DesignState::is_below_run_limit() const {
  const CompiledDesign& design = result->design();
  return result->summary().runs < design.campaign.runs &&
         estimated_cpu_s(*design.system, result->outcome()) < max_cpu_s;
}

void PlanScheduler::DesignState::request_blocks_up_to(std::uint32_t total) {
  const auto limit = static_cast<std::uint32_t>(result->design().campaign.runs / kRunsPerBlock);
  requested_block_count = std::max(requested_block_count, std::min(total, limit));
  result->request_plain_runs(std::uint64_t{requested_block_count} * kRunsPerBlock);
  if (!uses_rare_event_sampling) return;
  // A block with branches can cost a hundred plain ones, and the first few often decide.
  const CampaignOutcome& outcome = result->outcome();
  const auto done = static_cast<double>(outcome.rare_event_blocks);
  const double growth =
      done > 0 ? std::max(2.0, kCaveatCpuBudget_s / rare_event_cpu_s(outcome)) : 0;
  result->request_rare_event_blocks(static_cast<std::uint64_t>(std::min<double>(
      requested_block_count, std::max(kFirstRareEventBlocksOfPlan, growth * done))));
}

void PlanScheduler::DesignState::request_rare_event_check(std::uint32_t min_blocks) {
  if (!result->has_requested_rare_events())
    result->request_rare_event_blocks(min_blocks, kCommandCpuBudget_s);
}

void PlanScheduler::DesignState::use_rare_event_sampling() {
  request_rare_event_check();
  uses_rare_event_sampling = true;
  result->prefer_rare_event_blocks();
  request_blocks_up_to(requested_block_count);
  status = DesignStatus::undecided;
}

bool PlanScheduler::DesignState::request_runs_to_pair() {
  const double years = result->summary().total_simulated_s / kYear_s;
  if (result->paired_runs() || 4.0 * years >= kMaxInitialPlainRuns ||
      !any_has_typical_values(find_assumptions(*result->design().topology)))
    return false;
  request_blocks_up_to(2 * block_count());
  return result->has_pending_blocks();
}

std::optional<ComparedMeasure> find_per_block_measure(const std::string& name) {
  for (std::size_t m = 0; m < kComparedMeasureCount; ++m) {
    if (name == name_of(static_cast<ComparedMeasure>(m))) return static_cast<ComparedMeasure>(m);
  }
  return std::nullopt;
}

bool has_measure(const System& system, const CompiledService& service, ComparedMeasure measure) {
  switch (measure) {
    case ComparedMeasure::failed_requests_per_year:
      return service.has_workload;
    case ComparedMeasure::lost_writes_per_year:
      return std::ranges::any_of(system.groups, [](const CompiledGroup& group) {
        return group.replication_measures && group.replication_measures->has_workload();
      });
    default:
      return true;
  }
}

Estimate estimate_total_lost_writes(const System& system, const Estimates& estimates,
                                    const RunsSummary& summary, double confidence) {
  const double horizon_s = summary.total_simulated_s / static_cast<double>(summary.runs);
  Estimate total{0.0, 0.0, 0.0};
  for (const GroupEstimates& group : estimates.groups) {
    const auto& losses = group.losses;
    if (!losses || !losses->has_write_rate) continue;
    const auto compiled = std::ranges::find(system.groups, group.name, &CompiledGroup::name);
    Estimate group_loss = losses->lost_writes_per_year;
    if (!std::isfinite(group_loss.high)) {
      group_loss.high = zero_event_upper_bound(summary.runs, confidence) * kYear_s / horizon_s *
                        assumed_writes_per_loss(system, *compiled->replication_measures, horizon_s);
      group_loss.high = std::max(group_loss.high, group_loss.value);
    }
    total = {total.value + group_loss.value, total.low + group_loss.low,
             total.high + group_loss.high};
  }
  return total;
}

std::vector<EstimateWithBound> bounded_estimates(const MeasureBound& bound, const System& system,
                                                 const Estimates& estimates) {
  const std::optional<ComparedMeasure> measure = find_per_block_measure(bound.measure);
  if (!measure) return estimates_for_bound(bound, estimates);
  std::vector<EstimateWithBound> found;
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    const CompiledService& service = system.services[s];
    if (!service.parent_service_index && has_measure(system, service, *measure)) {
      found.push_back(
          {&bound.for_service(service.name), compared_estimate(estimates, s, *measure)});
    }
  }
  return found;
}

std::string missed_objective_key(const ObjectiveEstimate& objective) {
  const VerdictReason reason = judge_runs(objective);
  if (objective.kind == ObjectiveKind::durability) return kPermanentLossesMeasure;
  if (!objective.is_slo() || reason == VerdictReason::share) return key_of(objective.kind);
  if (objective.kind == ObjectiveKind::requests) return kRequestAvailabilityKey;
  return objective.service_hours ? std::string(kAvailabilityInServiceHours.key) : "unavailability";
}

std::vector<LimitedFigure> find_limited_figures(const PlanSettings& settings,
                                                const DesignDriver& design,
                                                double error_probability) {
  const System& system = *design.design().system;
  Campaign campaign = design.design().campaign;
  campaign.confidence = std::max(campaign.confidence, 1.0 - 2.0 * error_probability);
  const Estimates estimates = interim_estimates(system, campaign, design.outcome());
  std::vector<LimitedFigure> figures;
  for (const MeasureBound& overall : settings.bounds) {
    const std::vector<EstimateWithBound> bounded = bounded_estimates(overall, system, estimates);
    if (bounded.empty()) {
      throw std::invalid_argument(
          fmt::format("'objectives' sets a limit on {}, but a design does not have that measure",
                      overall.measure));
    }
    for (const auto& [bound, estimate] : bounded) {
      const Estimate e =
          find_per_block_measure(overall.measure) == ComparedMeasure::lost_writes_per_year
              ? estimate_total_lost_writes(system, estimates, design.summary(), campaign.confidence)
              : estimate.value_or(Estimate{0.0, -kNever, kNever});
      figures.push_back({overall.measure,
                         bound->is_minimum ? map_decreasing(e, std::negate<>()) : e,
                         bound->is_minimum ? -bound->limit : bound->limit, bound->tolerance});
    }
  }
  for (const ObjectiveEstimate& o : estimates.objectives) {
    if (o.has_assumed_outage_length) continue;
    const auto add = [&](const Estimate& figure, double limit) {
      figures.push_back(
          {missed_objective_key(o), figure, limit, settings.relative_tolerance * limit});
    };
    if (o.share_used) add(*o.share_used, 1.0);
    if (o.required_share > 0) add(o.share_missed(), 1.0 - o.required_share);
  }
  return figures;
}

Estimate share_of_years_meeting_slos(const Campaign& campaign, const RunsSummary& summary) {
  const Years years = years_of(campaign);
  const auto runs = static_cast<double>(summary.runs);
  const double missed =
      years.are_several()
          ? sums_for_key(summary.services.front().extra_measure_sums, kViolatingYears,
                         violation_key(ViolationKind::availability_any_service, kAllYears))
                    .x /
                static_cast<double>(years.count)
          : static_cast<double>(summary.runs_missing_availability_slo);
  return estimate_proportion(runs - missed, runs, campaign.confidence);
}

}  // namespace nines
