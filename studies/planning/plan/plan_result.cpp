// Builds the result of a plan, finished or not: each design's estimates and its verdict.
#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/planning/plan/plan_design.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/work_budgets.hpp"
#include "studies/sweeps/definition/bounds.hpp"

namespace nines {
namespace {

/// Returns the worst verdict on an objective of this kind, for any service.
Verdict verdict_on_kind(const Estimates& estimates, ObjectiveKind kind) {
  Verdict worst = Verdict::met;
  for (const ObjectiveEstimate& o : estimates.objectives) {
    if (o.kind == kind) worst = std::max(worst, verdict_of(o));
  }
  return worst;
}

/// Returns the result of the service whose mean is furthest beyond the bound, or else closest to
/// it.
ObjectiveResult worst_objective_result(const MeasureBound& bound, const System& system,
                                       const Estimates& estimates) {
  ObjectiveResult worst{bound.measure, bound.limit, bound.is_minimum, {}, {}};
  const std::optional<ObjectiveKind> kind = objective_kind_of(bound);
  worst.verdict = kind ? verdict_on_kind(estimates, *kind) : Verdict::met;
  for (const auto& [service_bound, e] : bounded_estimates(bound, system, estimates)) {
    if (!e) continue;
    if (!kind) {
      worst.verdict = std::max(
          worst.verdict, bound.is_minimum ? verdict_on_limit(map_decreasing(*e, std::negate<>()),
                                                             -service_bound->limit)
                                          : verdict_on_limit(*e, service_bound->limit));
    }
    const double extra_excess =
        worst.mean ? (e->value - worst.mean->value) - (service_bound->limit - worst.limit) : 0.0;
    if (worst.mean && (bound.is_minimum ? extra_excess >= 0 : extra_excess <= 0)) continue;
    worst.mean = e;
    worst.limit = service_bound->limit;
  }
  return worst;
}

bool is_availability_bound(const MeasureBound& bound) {
  return objective_kind_of(bound) == ObjectiveKind::availability;
}

/// Returns the cause of overload if overload makes up most of the worst service's downtime.
std::optional<OverloadCause> find_overload_cause(const CompiledDesign& design,
                                                 const Estimates& estimates) {
  const ServiceEstimates* worst = nullptr;
  for (const ServiceEstimates& s : estimates.services) {
    const bool is_worse =
        !s.parent_service_index &&
        (worst == nullptr || s.unavailability.value > worst->unavailability.value);
    if (is_worse) worst = &s;
  }
  if (worst == nullptr || !worst->saturated_per_year_s ||
      worst->saturated_per_year_s->value <= 0.5 * worst->downtime_per_year_s.value) {
    return std::nullopt;
  }
  double of_load_alone = 0.0;
  for (const CauseShare& set : worst->downtime_by_cut_set)
    of_load_alone += set.causes.front().kind == Cause::Kind::load_only ? set.share.value : 0.0;
  OverloadCause cause;
  cause.needs_failure = of_load_alone < 0.5;
  if (cause.needs_failure) return cause;
  cause.bottleneck = find_bottleneck(*design.topology, design.campaign.horizon_s);
  if (cause.bottleneck && cause.bottleneck->load_per_s < cause.bottleneck->capacity_per_s) {
    cause.bottleneck.reset();
  }
  return cause;
}

/// Returns the unavailability of `design`, for ranking it against `other`. An estimate of 0 is
/// replaced by `other`'s, making a tie, if only rare-event sampling could observe so small a value.
double comparable_unavailability(const DesignAssessment& design, const DesignAssessment& other) {
  const auto& design_services = design.estimates.services;
  const auto& other_services = other.estimates.services;
  const bool other_uses_branches =
      std::ranges::any_of(other_services, [](const auto& s) { return s.rare_event_runs > 0; });
  const bool too_rare = other.unavailability < 0.1 * design_services.front().unavailability.high;
  return design.unavailability == 0 && other_uses_branches && too_rare ? other.unavailability
                                                                       : design.unavailability;
}

/// True if failures that the runs undersampled could push an estimate beyond its bound.
bool undersampling_may_hide_violation(const PlanSettings& settings, const Estimates& estimates) {
  const auto may_exceed = [](const Estimate& e, double unobserved, const MeasureBound& bound) {
    return unobserved > 0 && e.value + unobserved > bound.limit;
  };
  double unobserved_writes = 0.0;
  for (const GroupEstimates& group : estimates.groups) {
    if (group.losses && group.losses->has_write_rate) {
      unobserved_writes +=
          undersampling_margin(group.losses->warnings, group.losses->lost_writes_per_year);
    }
  }
  for (const MeasureBound& bound : settings.bounds) {
    const std::optional<ComparedMeasure> measure = find_per_block_measure(bound.measure);
    for (std::size_t s = 0; measure && s < estimates.services.size(); ++s) {
      const ServiceEstimates& service = estimates.services[s];
      const std::optional<Estimate> e = compared_estimate(estimates, s, *measure);
      if (!e || service.parent_service_index || *measure == ComparedMeasure::outages_per_year)
        continue;
      const double unobserved = *measure == ComparedMeasure::lost_writes_per_year
                                    ? unobserved_writes
                                    : undersampling_margin(service, *e);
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
          return no_worse && (better || b.design_index < a.design_index);
        });
  }
}

/// A near miss is one of the most available infeasible designs that cost less than the chosen one.
void mark_listed_designs(const Study& study, PlanResult& result) {
  constexpr std::size_t kMaxDesignsToListAll = 12;
  constexpr std::size_t kMaxNearMisses = 3;
  const double chosen_cost =
      result.chosen_index ? result.designs[*result.chosen_index].cost_per_year : kNever;
  std::vector<DesignAssessment*> misses;
  for (DesignAssessment& d : result.designs) {
    d.is_listed = study.search || result.designs.size() <= kMaxDesignsToListAll ||
                  d.is_pareto_optimal || result.chosen_index == d.design_index;
    const bool is_miss = d.status == DesignStatus::infeasible && d.runs > 0;
    if (is_miss && !d.is_listed && d.cost_per_year < chosen_cost) misses.push_back(&d);
  }
  std::ranges::stable_sort(misses, {}, &DesignAssessment::unavailability);
  for (DesignAssessment* const d : first_n(misses, kMaxNearMisses)) d->is_listed = true;
}

BlockMeanSeries blocks_to_compare(const DesignAssessment& design) {
  BlockMeanSeries blocks = design.driver->block_means();
  blocks.prefer_rare_event_blocks();
  return blocks;
}

}  // namespace

std::vector<DesignDifference> differences_between(const DesignAssessment& baseline,
                                                  const DesignAssessment& alternative,
                                                  double confidence) {
  return compute_measure_differences(
      {*baseline.driver->design().system, baseline.estimates, blocks_to_compare(baseline)},
      {*alternative.driver->design().system, alternative.estimates, blocks_to_compare(alternative)},
      confidence);
}

ObjectiveResult ObjectiveResult::of_share(const ObjectiveEstimate& objective) {
  ObjectiveResult result{key_of(objective.kind),  objective.target, objective.is_slo(), {}, {},
                         objective.required_share};
  (objective.window_s ? result.share_of_windows_met : result.share_of_years_met) =
      objective.share_met();
  result.window_s = objective.window_s.value_or(0.0);
  result.verdict = verdict_of(objective);
  return result;
}

void update_verdict(DesignAssessment& design) {
  design.verdict = verdict_of(design.estimates);
  for (ObjectiveResult& result : design.objectives) {
    // The selection also bounds what the estimates leave open, such as writes that no run lost.
    if (design.status == DesignStatus::feasible && design.verdict == Verdict::met &&
        result.verdict == Verdict::not_shown)
      result.verdict = Verdict::met;
    design.verdict = std::max(design.verdict, result.verdict);
  }
  if (design.status == DesignStatus::not_shown)
    design.verdict = std::max(design.verdict, Verdict::not_shown);
  if (design.status == DesignStatus::infeasible) design.verdict = Verdict::missed;
}

std::vector<ObjectiveResult> evaluate_objectives(const PlanSettings& settings,
                                                 const CompiledDesign& design,
                                                 const RunsSummary& summary,
                                                 const Estimates& estimates) {
  std::vector<ObjectiveResult> results;
  for (const MeasureBound& bound : settings.bounds) {
    results.push_back(worst_objective_result(bound, *design.system, estimates));
    if (is_availability_bound(bound) &&
        (years_of(design.campaign).are_several() || design.campaign.horizon_s == kYear_s)) {
      results.back().share_of_years_met = share_of_years_meeting_slos(design.campaign, summary);
    }
  }
  using enum ObjectiveKind;
  for (const ObjectiveKind kind : {rto, rpo_writes, rpo_time, availability, requests}) {
    const ObjectiveEstimate* worst = nullptr;
    for (const ObjectiveEstimate& o : estimates.objectives) {
      if (o.kind == kind && o.required_share > 0 &&
          (worst == nullptr || o.share_met().value < worst->share_met().value))
        worst = &o;
    }
    if (worst == nullptr) continue;
    results.push_back(ObjectiveResult::of_share(*worst));
    results.back().verdict = verdict_on_kind(estimates, kind);
    results.back().counts_runs =
        !worst->years_per_run && !worst->window_s && design.campaign.horizon_s != kYear_s;
  }
  return results;
}

void PlanScheduler::request_blocks_for_assessment(DesignState& design, bool is_choice) {
  constexpr double kMaxGrowthOfScreeningRuns = 4.0;
  constexpr std::uint32_t kMinRareEventBlocks = 2;
  if (std::exchange(design.is_assessed, true)) return;
  DesignDriver& result = *design.result;
  if (design.status != DesignStatus::infeasible) result.request_typical_runs();
  const CompiledDesign& compiled = result.design();
  if (is_choice || compiled.campaign.measure_options.objectives.has_rto_or_rpo())
    result.request_event_trials();
  if (!samples_rare_events(compiled.campaign.effort)) return;
  design.request_rare_event_check(kMinRareEventBlocks);
  if (!designs_.study().search) return;
  const double affordable_blocks = design.block_count() * kCaveatCpuBudget_s /
                                   estimated_cpu_s(*compiled.system, result.outcome());
  if (affordable_blocks < design.block_count() + 1) return;
  design.request_blocks_up_to(static_cast<std::uint32_t>(
      std::min(affordable_blocks, kMaxGrowthOfScreeningRuns * screening_block_count_)));
}

/// Rare causes can put other designs on the Pareto front, so this is repeated until none is new.
void PlanScheduler::request_blocks_for_assessment() {
  const auto is_left = [&](const auto& design) {
    return design->is_valid() &&
           (!design->is_assessed || (settings_.precision && !design->is_precision_requested));
  };
  if (!assesses_listed_designs_ || std::ranges::none_of(design_states_, is_left)) return;
  const PlanResult so_far = result();
  for (const auto& design : design_states_) {
    if (!is_left(design) || !so_far.designs[design->design_index].is_listed) continue;
    // Without a choice, a report describes the closest design, which may be any of these.
    request_blocks_for_assessment(*design, !so_far.chosen_index);
    design->is_precision_requested = true;
    if (settings_.precision) design->result->follow_stopping_rules();
  }
}

/// Returns how much more `design` costs a year, as `nines compare` defines it.
double PlanScheduler::assessed_cost_difference(const DesignAssessment& design,
                                               const DesignAssessment& chosen) const {
  const BlockMeanSeries chosen_blocks = blocks_to_compare(chosen);
  const BlockMeanSeries design_blocks = blocks_to_compare(design);
  // Designs that differ only in price have equal blocks, though not equally many.
  const auto& a = chosen_blocks.rare_event_or_plain_means(0, ComparedMeasure::cost_per_year);
  const auto& b = design_blocks.rare_event_or_plain_means(0, ComparedMeasure::cost_per_year);
  if (const auto [i, j] = std::ranges::mismatch(a, b); i == a.end() || j == b.end()) {
    return fixed_cost_per_year(*design.driver->design().system) -
           fixed_cost_per_year(*chosen.driver->design().system);
  }
  for (const DesignDifference& d : differences_between(chosen, design, settings_.confidence)) {
    if (d.measure == ComparedMeasure::cost_per_year) return d.difference.value;
  }
  return design.cost_per_year - chosen.cost_per_year;
}

DesignAssessment PlanScheduler::assess_design(const DesignState& design) const {
  DesignAssessment assessment;
  assessment.design_index = design.design_index;
  assessment.invalid_reason = design.invalid_reason;
  assessment.status = design.status;
  if (design.status == DesignStatus::infeasible) assessment.verdict = Verdict::missed;
  assessment.missed_objective = design.missed_objective;
  if (!design.is_valid() || design.result->summary().runs == 0) return assessment;
  const DesignDriver& result = *design.result;
  const CompiledDesign& compiled = result.design();
  assessment.driver = design.result;
  assessment.runs = result.summary().runs;
  assessment.estimates = result.assessment(EstimateDetail::with_causes);
  // A design that was too expensive to be judged on events may turn out to miss on one.
  for (const ObjectiveEstimate& o : assessment.estimates.objectives) {
    if (judge(o) != VerdictReason::event || assessment.status == DesignStatus::infeasible) continue;
    assessment.status = DesignStatus::infeasible;
    assessment.missed_objective = key_of(o.kind);
  }
  const std::optional<CostEstimates>& costs = assessment.estimates.costs;
  assessment.cost_per_year =
      design.is_assessed && costs ? costs->total.value : design.estimate_cost_per_year();
  for (const ServiceEstimates& s : assessment.estimates.services) {
    if (s.parent_service_index) continue;
    assessment.unavailability = std::max(assessment.unavailability, s.unavailability.value);
  }
  assessment.overload_cause = find_overload_cause(compiled, assessment.estimates);
  assessment.objectives =
      evaluate_objectives(settings_, compiled, result.summary(), assessment.estimates);
  update_verdict(assessment);
  if (std::ranges::any_of(settings_.bounds, is_availability_bound)) {
    assessment.share_of_runs_meeting_availability =
        1.0 - static_cast<double>(result.summary().runs_missing_availability_slo) /
                  static_cast<double>(assessment.runs);
  }
  return assessment;
}

PlanResult PlanScheduler::result() const {
  PlanResult result;
  for (const auto& design : design_states_) {
    result.designs.push_back(assess_design(*design));
    result.total_runs += result.designs.back().runs;
    if (result.designs.back().runs == 0) continue;
    result.cpu_time_s +=
        estimated_cpu_s(*design->result->design().system, design->result->outcome());
  }
  result.chosen_index = is_decided_ ? chosen_index_ : best_design_so_far();
  result.is_conclusive =
      is_decided_ && !hit_run_limit_ &&
      !(chosen_index_ &&
        undersampling_may_hide_violation(settings_, result.designs[*chosen_index_].estimates));
  result.horizon = designs_.plan_horizon();
  result.cost_tolerance_per_year = cost_tolerance_per_year_;
  for (DesignAssessment& assessment : result.designs) {
    if (!result.chosen_index || assessment.status != DesignStatus::costs_more) continue;
    const DesignAssessment& chosen = result.designs[*result.chosen_index];
    // Pairing would add the noise of outages that a far more available finalist does not have.
    double extra_cost = assessment.cost_per_year - chosen.cost_per_year;
    if (!design_states_[assessment.design_index]->is_assessed) {
      extra_cost = yearly_cost_difference(*design_states_[assessment.design_index],
                                          *design_states_[chosen.design_index]);
    } else if (assessment.unavailability >= 0.5 * chosen.unavailability) {
      extra_cost = assessed_cost_difference(assessment, chosen);
    }
    assessment.yearly_cost_above_chosen_design = extra_cost;
    assessment.cost_per_year = chosen.cost_per_year + extra_cost;
  }
  mark_pareto_front(result.designs);
  mark_listed_designs(designs_.study(), result);
  return result;
}

}  // namespace nines
