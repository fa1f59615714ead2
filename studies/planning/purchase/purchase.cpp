#include "studies/planning/purchase/purchase.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "models/measures/service_hours.hpp"
#include "studies/planning/plan/plan_design.hpp"
#include "studies/planning/purchase/assumptions.hpp"
#include "studies/planning/purchase/lifetime_costs.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/single_failures.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/sweeps/definition/bounds.hpp"

namespace nines {
namespace {

std::optional<double> downtime_budget_of(const PlanSettings& settings, const std::string& service) {
  std::optional<double> budget_s;
  for (const MeasureBound& bound : settings.bounds) {
    const double limit = bound.for_service(service).limit;
    const bool is_share = bound.measure == "unavailability" && limit < 1.0;
    if (!is_share && bound.measure != "downtime_per_year_s") continue;
    const double limit_s = is_share ? limit * kYear_s : limit;
    budget_s = std::min(budget_s.value_or(limit_s), limit_s);
  }
  return budget_s;
}

/// Returns the downtime that an objective for service hours allows, as a share of those hours.
std::optional<double> service_hours_budget_share(const PlanSettings& settings,
                                                 const std::string& service) {
  const auto bound =
      std::ranges::find(settings.bounds, kAvailabilityInServiceHours.key, &MeasureBound::measure);
  if (bound == settings.bounds.end() || !(bound->for_service(service).limit > 0))
    return std::nullopt;
  return 1.0 - bound->for_service(service).limit;
}

/// Returns the service's unavailability in service hours; nullopt if it has no service hours.
std::optional<Estimate> unavailability_in_service_hours(const ServiceEstimates& service) {
  const auto measure = std::ranges::find(service.extra_measures, &kAvailabilityInServiceHours,
                                         &MeasureEstimate::measure);
  if (measure == service.extra_measures.end()) return std::nullopt;
  return map_decreasing(measure->estimate, [](double available) { return 1.0 - available; });
}

/// True if the factor's choices add or remove components and are called by their number, such as
/// "1" and "2", or by a number and a replication mode, such as "2 synchronous".
bool has_component_counts_as_choices(const Factor& factor) {
  bool changes_components = false;
  for (const FactorLevel& level : factor.levels) {
    const std::size_t end = level.label.find_first_not_of("0123456789");
    const bool has_mode = level.label.ends_with("synchronous") || level.label.ends_with("as drawn");
    if (end == 0 || (end != std::string::npos && !has_mode)) return false;
    for (const DocumentChange& change : level.topology_changes) {
      if (change.path.back() == "level") return false;  // the choices are RAID levels
      changes_components =
          changes_components || (change.path.size() == 2 && change.path.front() == "components");
    }
  }
  return changes_components;
}

/// Returns how far a design is beyond its limits, as the sum of shares of each limit.
double total_relative_miss(const DesignAssessment& design) {
  double total = 0.0;
  for (const RuleVerdict& rule : design.estimates.rules)
    total += rule.is_met ? 0.0 : std::max(1.0, rule.share_of_limit);
  for (const ObjectiveResult& o : design.objectives) {
    if (o.verdict == Verdict::met) continue;
    total += 1.0;
    if (o.mean) {
      const double excess = o.is_minimum ? o.limit - o.mean->value : o.mean->value - o.limit;
      const double allowed = o.is_minimum && o.limit < 1.0 ? 1.0 - o.limit : o.limit;
      total += std::max(0.0, excess / std::max(allowed, 1e-300));
    } else if (const std::optional<Estimate> met = o.share_met(); met && o.required_share > 0) {
      total += std::max(0.0, 1.0 - met->value / o.required_share);
    }
  }
  for (const ObjectiveEstimate* const o : unmet_objectives(design.estimates)) {
    if (judge(*o) != VerdictReason::event || o->kind == ObjectiveKind::rpo_writes) continue;
    const Incident& event = *o->event_verdict->worst;
    const double bad_s = o->is_rpo() ? event.recovery_point_s.bad : event.outage_s.bad;
    total += std::clamp(bad_s / std::max(o->target, 1.0) - 1.0, 0.0, 1e6);
  }
  return total;
}

std::optional<std::size_t> design_closest_to_feasible(const std::vector<CandidateDesign>& designs) {
  const auto sort_key = [&](std::size_t d) {
    return std::tuple(designs[d].verdict(), total_relative_miss(designs[d].assessment),
                      designs[d].assessment.cost_per_year);
  };
  std::optional<std::size_t> nearest;
  for (std::size_t d = 0; d < designs.size(); ++d) {
    if (designs[d].has_estimates() && (!nearest || sort_key(d) < sort_key(*nearest))) nearest = d;
  }
  return nearest;
}

/// Sets the service, downtime budget, downtime price and lifetime from the best design.
void set_reported_service_and_prices(const CandidateDesign& best, PurchaseAnalysis& purchase) {
  const System& system = *best.compiled->system;
  const std::vector<ServiceEstimates>& services = best.assessment.estimates.services;
  const auto sort_key = [&](const ServiceEstimates& s) {
    const std::optional<double> budget_s = downtime_budget_of(purchase.plan_settings, s.name);
    const std::optional<double> share = service_hours_budget_share(purchase.plan_settings, s.name);
    const std::optional<Estimate> in_hours = unavailability_in_service_hours(s);
    if (!budget_s && share && in_hours)
      return std::tuple(!s.parent_service_index, true, in_hours->value / *share);
    return std::tuple(!s.parent_service_index, budget_s.has_value(),
                      s.downtime_per_year_s.value / budget_s.value_or(1.0));
  };
  const auto worst = std::ranges::max_element(services, {}, sort_key);
  purchase.reported_service_name = worst->name;
  purchase.yearly_downtime_budget_s = downtime_budget_of(purchase.plan_settings, worst->name);
  const auto& hours = best.compiled->campaign.measure_options.objectives.service_hours;
  if (const auto share = service_hours_budget_share(purchase.plan_settings, worst->name);
      share && hours && !purchase.yearly_downtime_budget_s) {
    const double service_time_s =
        hours->time_in_service_hours_s(0.0, purchase.horizon_s) * kYear_s / purchase.horizon_s;
    purchase.service_time_per_year_s = service_time_s;
    purchase.yearly_downtime_budget_s = *share * service_time_s;
  }
  const std::vector<double>& prices = system.costs.downtime_cost_per_s;
  const double cost_per_s = prices[static_cast<std::size_t>(worst - services.begin())];
  const auto priced_services =
      std::ranges::count_if(prices, [](double per_s) { return per_s > 0; });
  if (priced_services == (cost_per_s > 0 ? 1 : 0))
    purchase.downtime_cost_per_h = 3600.0 * cost_per_s;
  purchase.prices_service_hours_only = worst->priced_downtime_per_year_s.has_value();
  purchase.asset_lifetime_s = best.compiled->topology->costs.asset_lifetime_s;
}

void compute_all_costs(PurchaseAnalysis& purchase) {
  if (!purchase.chosen_or_closest_design_index) return;
  set_reported_service_and_prices(purchase.designs[*purchase.chosen_or_closest_design_index],
                                  purchase);
  for (CandidateDesign& design : purchase.designs) {
    if (!design.has_estimates()) continue;
    const CompiledCosts& costs = design.compiled->system->costs;
    if (costs.has_prices()) purchase.currency = costs.currency;
    purchase.has_placeholder_prices |= has_placeholder_prices(*design.compiled->topology);
    purchase.varies_by_year = purchase.varies_by_year || !costs.amortised_purchase_costs.empty();
    compute_lifetime_figures(purchase, design);
  }
  compare_designs_with_best(purchase);
}

}  // namespace

std::vector<FactorSetting> factor_settings_of(const Study& study, std::size_t design) {
  std::vector<FactorSetting> settings;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const std::optional<std::size_t>& level_index = study.designs[design].level_index_by_factor[f];
    if (!level_index) continue;
    const Factor& factor = study.factors[f];
    const FactorLevel& level = factor.levels[*level_index];
    const bool is_count = factor.counts_members || resizes_component_range(level) ||
                          has_component_counts_as_choices(factor);
    settings.push_back({factor.name, level.label,
                        is_count ? FactorSetting::Kind::count : FactorSetting::Kind::other,
                        factor.title, level.title});
  }
  return settings;
}

bool CandidateDesign::is_alternative() const {
  const auto is_met_so_far = [](const ObjectiveEstimate& o) {
    return judge_runs(o) == VerdictReason::none &&
           contains(std::array{VerdictReason::none, VerdictReason::too_few_runs,
                               VerdictReason::unchecked_defaults},
                    judge(o));
  };
  return verdict() == Verdict::met ||
         (verdict() == Verdict::not_shown && assessment.status == DesignStatus::costs_more &&
          verdict_of(assessment.estimates) != Verdict::met &&
          std::ranges::all_of(assessment.estimates.objectives, is_met_so_far));
}

const ServiceEstimates* other_service_over_budget(const PurchaseAnalysis& purchase,
                                                  const CandidateDesign& design) {
  if (design.downtime_per_year_s.value > purchase.yearly_downtime_budget_s.value_or(kNever))
    return nullptr;
  for (const ServiceEstimates& s : design.assessment.estimates.services) {
    const double budget_s = downtime_budget_of(purchase.plan_settings, s.name).value_or(kNever);
    if (!s.parent_service_index && s.downtime_per_year_s.value > budget_s) return &s;
  }
  return nullptr;
}

std::size_t reported_service_index(const PurchaseAnalysis& purchase, const Estimates& estimates) {
  return static_cast<std::size_t>(&reported_service_estimates(purchase, estimates) -
                                  estimates.services.data());
}

Estimate reported_downtime_s(const PurchaseAnalysis& purchase, const Estimates& estimates) {
  const ServiceEstimates& service = reported_service_estimates(purchase, estimates);
  const std::optional<Estimate> in_hours = unavailability_in_service_hours(service);
  if (!purchase.service_time_per_year_s || !in_hours) return service.downtime_per_year_s;
  return map_increasing(*in_hours,
                        [&](double share) { return share * *purchase.service_time_per_year_s; });
}

const Assessment& PurchaseAnalysis::checked_assessment() const {
  return typical_choice ? typical_choice->estimates
                        : designs.at(chosen_or_closest_design_index.value()).assessment.estimates;
}

std::optional<std::size_t> PurchaseAnalysis::cheapest_without_spof() const {
  if (spofs.empty()) return chosen_index;
  if (!search || search->designs_without_spof.empty()) return std::nullopt;
  return std::ranges::min(search->designs_without_spof, {},
                          [&](std::size_t d) { return designs[d].assessment.cost_per_year; });
}

bool PurchaseAnalysis::has_orders_by_arithmetic() const {
  return search && chosen_or_closest_design_index &&
         search->sizes_by_design[*chosen_or_closest_design_index].ladder;
}

bool PurchaseAnalysis::is_as_chosen(std::optional<std::size_t> design) const {
  if (!search || !design || !chosen_index || design == chosen_index) return design == chosen_index;
  const auto line_of = [](const PartCosts& p) {
    return std::tuple(p.month, p.quantity, p.unit_price, p.unit_running_cost_per_year);
  };
  const std::vector<PartCosts>& chosen = designs[*chosen_index].costs.parts;
  return !chosen.empty() &&
         std::ranges::is_permutation(designs[*design].costs.parts, chosen, {}, line_of, line_of);
}

const SensitivityTrial* PurchaseAnalysis::find_tipping_point(
    const InputAssumption& assumption) const {
  // Rank trials with a lower load last: overprovisioning matters less than underprovisioning.
  const auto sort_key = [&](const SensitivityTrial& trial) {
    const bool is_smaller_load =
        assumption.kind == InputAssumption::Kind::load && trial.input_multiplier < 1.0;
    return std::pair(is_smaller_load, std::fabs(std::log(trial.input_multiplier)));
  };
  const SensitivityTrial* smallest = nullptr;
  for (const SensitivityTrial& trial : assumption.sensitivity_trials) {
    if (!trial.is_conclusive || trial.chosen_index == chosen_index) continue;
    if (smallest == nullptr || sort_key(trial) < sort_key(*smallest)) smallest = &trial;
  }
  return smallest;
}

PurchaseAnalysis make_analysis_from_plan(DesignCache& designs, const PlanResult& result) {
  const Study& study = designs.study();
  PurchaseAnalysis purchase;
  purchase.study_title = study.title.empty() ? study.name : study.title;
  purchase.topology_title = designs.topology_title();
  purchase.horizon_s = result.horizon.length_s();
  purchase.varies_by_year =
      result.horizon.varies_by_year() || result.horizon.has_one_off_event_in_multi_year_run();
  purchase.seed = study.campaign.seed;
  purchase.plan_settings = study.plan_settings;
  purchase.cost_tolerance_per_year = result.cost_tolerance_per_year;
  purchase.chosen_index = result.chosen_index;
  purchase.is_conclusive = result.is_conclusive;
  purchase.plan_run_count = result.total_runs;
  purchase.plan_cpu_time_s = result.cpu_time_s;
  for (const DesignAssessment& assessment : result.designs) {
    CandidateDesign design{assessment, factor_settings_of(study, assessment.design_index),
                           study.design_title(assessment.design_index)};
    if (assessment.driver) {
      design.compiled = assessment.driver->design_ptr();
      design.cpu_per_run_s =
          estimated_cpu_s(*design.compiled->system, assessment.driver->summary()) /
          static_cast<double>(assessment.runs);
    }
    purchase.designs.push_back(std::move(design));
  }
  purchase.chosen_or_closest_design_index =
      result.chosen_index ? result.chosen_index : design_closest_to_feasible(purchase.designs);
  purchase.search = study.search;
  if (result.chosen_index)
    purchase.spofs = simulated_spof_names(*designs.get(*result.chosen_index)->topology);
  compute_all_costs(purchase);
  compare_leading_designs(purchase);
  return purchase;
}

PurchaseAnalysis make_single_design_analysis(std::shared_ptr<const CompiledDesign> design,
                                             Assessment estimates, const RunsSummary& summary) {
  const Topology& topology = *design->topology;
  PurchaseAnalysis purchase;
  purchase.study_title = topology.title.empty() ? topology.name : topology.title;
  purchase.horizon_s = design->campaign.horizon_s;
  PlanHorizon horizon;
  horizon.update_from_design(topology);
  horizon.set_length(purchase.horizon_s);
  purchase.varies_by_year =
      horizon.varies_by_year() || horizon.has_one_off_event_in_multi_year_run();
  purchase.seed = design->campaign.seed;
  add_objective_bounds(topology, 0.0, purchase.plan_settings.bounds);
  purchase.is_conclusive = true;
  purchase.chosen_or_closest_design_index = 0;
  add_input_assumptions(topology, purchase.assumptions);
  CandidateDesign candidate{.assessment = {}, .compiled = std::move(design), .is_leading = true};
  candidate.assessment.runs = purchase.plan_settings.max_runs_per_design = summary.runs;
  candidate.cpu_per_run_s =
      estimated_cpu_s(*candidate.compiled->system, summary) / static_cast<double>(summary.runs);
  candidate.assessment.estimates = std::move(estimates);
  for (const ObjectiveEstimate& o : candidate.assessment.estimates.objectives) {
    // The downtime budget stands for the mean availability.
    if (o.kind == ObjectiveKind::availability && o.required_share == 0) continue;
    ObjectiveResult& result =
        candidate.assessment.objectives.emplace_back(ObjectiveResult::of_share(o));
    result.is_minimum = o.share_used.has_value();
    if (o.required_share == 0) result.share_of_years_met.reset();
  }
  update_verdict(candidate.assessment);
  purchase.designs.push_back(std::move(candidate));
  compute_all_costs(purchase);
  const Estimates& results = purchase.designs.front().assessment.estimates;
  purchase.designs.front().longest_outages =
      find_longest_outages(summary, results, reported_service_index(purchase, results));
  return purchase;
}

void run_follow_up_analyses(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                            const PurchaseAnalysisOptions& options) {
  const auto deliver = [&] {
    if (options.on_preliminary_result) options.on_preliminary_result(purchase);
  };
  deliver();
  simulate_year_forecasts(purchase, options);

  deliver();
  analyse_choice_sensitivity(purchase, loaded, options);
}

PurchaseAnalysis analyse_purchase(const LoadedStudy& loaded,
                                  const PurchaseAnalysisOptions& options) {
  DesignCache designs(loaded);
  PlanScheduler scheduler(designs, [&](const PlanScheduler::PlanProgress& p) {
    if (!options.progress) return;
    options.progress(
        PurchaseAnalysisOptions::Stage::plan,
        1.0 - static_cast<double>(p.remaining_designs) / static_cast<double>(p.total_designs));
  });
  scheduler.assess_listed_designs();
  scheduler.use_workers(options.workers);
  run_scheduler(scheduler, options.workers);
  PurchaseAnalysis purchase = make_analysis_from_plan(designs, scheduler.result());
  check_choice(purchase, loaded, options);
  if (options.follows_up_on_orders || !purchase.has_orders_by_arithmetic())
    run_follow_up_analyses(purchase, loaded, options);
  return purchase;
}

}  // namespace nines
