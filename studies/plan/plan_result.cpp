// Builds the result of a plan, finished or not: each design's estimates and its verdict.
#include <algorithm>

#include "studies/estimate/undersampled.hpp"
#include "studies/plan/plan_design.hpp"
#include "studies/study/bounds.hpp"
#include "studies/uncertainty/perturbed_inputs.hpp"

namespace nines {
namespace {

/// Returns the mean that is furthest beyond its limit or, if all comply, closest to it. For a
/// measure with per-block values only top-level services count, as in the feasibility test.
ObjectiveResult worst_result(const MeasureBound& bound, const System& system,
                             const Estimates& estimates) {
  const std::optional<ComparedMeasure> measure = find_block_measure(bound.measure);
  std::vector<BoundEstimate> bound_estimates =
      measure ? std::vector<BoundEstimate>{} : estimates_for_bound(bound, estimates);
  for (std::size_t s = 0; measure && s < system.services.size(); ++s) {
    if (system.services[s].parent || !has_measure(system, system.services[s], *measure)) continue;
    bound_estimates.push_back(
        {&bound.for_service(system.services[s].name), compared_estimate(estimates, s, *measure)});
  }
  ObjectiveResult worst{bound.measure, bound.limit, bound.is_minimum, {}, {}};
  for (const auto& [service_bound, e] : bound_estimates) {
    if (!e) continue;
    const double extra_excess =
        worst.mean ? (e->value - worst.mean->value) - (service_bound->limit - worst.limit) : 0.0;
    if (worst.mean && (bound.is_minimum ? extra_excess >= 0 : extra_excess <= 0)) continue;
    worst.mean = e;
    worst.limit = service_bound->limit;
  }
  return worst;
}

bool is_availability_bound(const MeasureBound& bound) {
  return bound.measure == "unavailability" || bound.measure == kAvailabilityInServiceHours.key;
}

/// Returns the cause of overload if overload makes up most of the worst service's downtime.
std::optional<OverloadCause> find_overload_cause(const CompiledDesign& design,
                                                 const Estimates& estimates) {
  const ServiceEstimates* worst = nullptr;
  for (const ServiceEstimates& s : estimates.services) {
    const bool is_worse =
        !s.parent && (worst == nullptr || s.unavailability.value > worst->unavailability.value);
    if (is_worse) worst = &s;
  }
  if (worst == nullptr || !worst->saturated_per_year_s ||
      worst->saturated_per_year_s->value <= 0.5 * worst->downtime_per_year_s.value) {
    return std::nullopt;
  }
  std::map<std::size_t, double> share_by_set_size;  // share of the downtime, by cut-set size
  for (const CauseShare& share : worst->downtime_by_cut_set) {
    share_by_set_size[share.names.front() == kLoadOnlyLabel ? 0 : share.names.size()] +=
        share.share.value;
  }
  const auto largest = std::ranges::max_element(
      share_by_set_size, [](const auto& a, const auto& b) { return a.second < b.second; });
  OverloadCause cause;
  if (largest != share_by_set_size.end()) cause.components_down = largest->first;
  if (cause.components_down > 0) return cause;
  cause.bottleneck = find_bottleneck(*design.topology, design.campaign.horizon_s);
  if (cause.bottleneck && cause.bottleneck->load_per_s < cause.bottleneck->capacity_per_s) {
    cause.bottleneck.reset();
  }
  return cause;
}

/// Returns the unavailability of `design` for a comparison with `other`. No observed downtime ties
/// with a downtime so small that only rare-event sampling could observe it.
double comparable_unavailability(const DesignAssessment& design, const DesignAssessment& other) {
  const auto& design_services = design.estimates.services;
  const auto& other_services = other.estimates.services;
  const bool other_uses_branches =
      std::ranges::any_of(other_services, [](const auto& s) { return s.runs_with_branches > 0; });
  const bool too_rare = other.unavailability < 0.1 * design_services.front().unavailability.high;
  return design.unavailability == 0 && other_uses_branches && too_rare ? other.unavailability
                                                                       : design.unavailability;
}

/// True if harm from undersampled cut sets could push an estimate beyond its bound and tolerance.
bool may_miss_if_undersampled(const PlanSettings& settings, const Estimates& estimates) {
  const auto may_exceed = [](const Estimate& e, double unobserved, const MeasureBound& bound) {
    return unobserved > 0 && e.value + unobserved > bound.limit + bound.tolerance;
  };
  double unobserved_writes = 0.0;
  for (const GroupEstimates& group : estimates.groups) {
    if (group.losses && group.losses->has_write_rate)
      unobserved_writes +=
          warning_margin(group.losses->warnings, group.losses->lost_writes_per_year);
  }
  for (const MeasureBound& bound : settings.bounds) {
    const std::optional<ComparedMeasure> measure = find_block_measure(bound.measure);
    for (std::size_t s = 0; measure && s < estimates.services.size(); ++s) {
      const ServiceEstimates& service = estimates.services[s];
      const std::optional<Estimate> e = compared_estimate(estimates, s, *measure);
      if (!e || service.parent || *measure == ComparedMeasure::outages_per_year) continue;
      const double unobserved = *measure == ComparedMeasure::lost_writes_per_year
                                    ? unobserved_writes
                                    : warning_margin(service, *e);
      if (may_exceed(*e, unobserved, bound.for_service(service.name))) return true;
    }
  }
  return false;
}

void mark_pareto_front(std::vector<DesignAssessment>& designs) {
  for (DesignAssessment& a : designs) {
    a.is_pareto_optimal =
        a.runs > 0 && std::ranges::none_of(designs, [&](const DesignAssessment& b) {
          if (b.runs == 0) return false;
          const double extra_unavailability =
              comparable_unavailability(b, a) - comparable_unavailability(a, b);
          const bool no_worse = b.cost_per_year <= a.cost_per_year && extra_unavailability <= 0;
          const bool better = b.cost_per_year < a.cost_per_year || extra_unavailability < 0;
          return no_worse && (better || b.index < a.index);
        });
  }
}

}  // namespace

std::vector<ObjectiveResult> evaluate_objectives(const PlanSettings& settings,
                                                 const CompiledDesign& design,
                                                 const RunsSummary& summary,
                                                 const Estimates& estimates) {
  const auto share_of_years_met = [&](Objective objective) {
    const auto runs = static_cast<double>(summary.runs);
    return estimate_proportion(runs - count_violating_runs(design.campaign, summary, objective),
                               runs, design.campaign.confidence);
  };
  std::vector<ObjectiveResult> results;
  for (const MeasureBound& bound : settings.bounds) {
    results.push_back(worst_result(bound, *design.system, estimates));
    if (is_availability_bound(bound))
      results.back().share_of_years_met = share_of_years_met(Objective::availability);
  }
  for (const RecoveryObjective& recovery : recovery_objectives(design.campaign.measure_options)) {
    results.push_back(
        {recovery.name,
         recovery.limit,
         false,
         {},
         share_of_years_met(recovery.kind),
         estimate_violation_free_share(design, summary, recovery.kind, design.campaign.confidence),
         settings.min_violation_free_share});
  }
  return results;
}

DesignAssessment PlanScheduler::assess_design(const DesignState& design) const {
  DesignAssessment assessment;
  assessment.index = design.index;
  assessment.invalid_reason = design.invalid_reason;
  assessment.verdict = design.verdict;
  assessment.missed_objective = design.missed_objective;
  if (!design.is_valid() || design.result->summary().runs == 0) return assessment;
  const DesignResult& result = *design.result;
  const CompiledDesign& compiled = result.compiled();
  assessment.runs = result.summary().runs;
  assessment.estimates = result.estimates(Detail::with_causes);
  if (design.is_contender()) {
    warn_from_cut_sets(*compiled.topology, *compiled.system, compiled.campaign, result.summary(),
                       assessment.estimates);
  }
  assessment.cost_per_year = design.estimated_cost();
  for (const ServiceEstimates& s : assessment.estimates.services) {
    if (s.parent) continue;
    assessment.unavailability = std::max(assessment.unavailability, s.unavailability.value);
  }
  assessment.overload_cause = find_overload_cause(compiled, assessment.estimates);
  assessment.objectives =
      evaluate_objectives(settings_, compiled, result.summary(), assessment.estimates);
  if (std::ranges::any_of(settings_.bounds, is_availability_bound)) {
    assessment.share_of_runs_met = 1.0 - static_cast<double>(result.summary().missed_availability) /
                                             static_cast<double>(assessment.runs);
  }
  return assessment;
}

PlanResult PlanScheduler::result() const {
  PlanResult result;
  for (const auto& design : states_) {
    result.designs.push_back(assess_design(*design));
    result.runs += result.designs.back().runs;
    if (result.designs.back().runs == 0) continue;
    result.effort_s +=
        estimated_cpu_s(*design->result->compiled().system, design->result->outcome());
  }
  result.chosen = is_done_ ? chosen_ : best_guess();
  result.is_conclusive =
      is_done_ && !hit_run_limit_ &&
      !(chosen_ && may_miss_if_undersampled(settings_, result.designs[*chosen_].estimates));
  result.horizon = designs_.plan_horizon();
  result.cost_tolerance = cost_tolerance_;
  for (DesignAssessment& assessment : result.designs) {
    if (!result.chosen || assessment.verdict != DesignVerdict::costs_more) continue;
    assessment.extra_cost_per_year =
        yearly_cost_difference(*states_[assessment.index], *states_[*result.chosen]);
    assessment.cost_per_year =
        states_[*result.chosen]->estimated_cost() + *assessment.extra_cost_per_year;
  }
  mark_pareto_front(result.designs);
  return result;
}

}  // namespace nines
