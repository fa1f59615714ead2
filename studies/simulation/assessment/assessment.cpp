#include "studies/simulation/assessment/assessment.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <set>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"
#include "studies/simulation/assessment/typical_values.hpp"
#include "studies/simulation/assessment/unseen_causes.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/objectives.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"
#include "studies/simulation/estimate/undersampled.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/incidents/table.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/rare_events/sampling/branches.hpp"

namespace nines {
namespace {

// Whether plain runs contain a violation that is more frequent than this is a matter of their seed.
constexpr double kVisibleViolationShare = 1e-6;

bool is_violated_in_branches(const CampaignOutcome& outcome, const Objective& objective) {
  return outcome.rare_event_summary && objective.subject.empty() &&
         sums_for_key(outcome.rare_event_summary->services.front().extra_measure_sums,
                      kFirstViolationsKey, static_cast<std::uint32_t>(objective.kind))
                 .x >
             kVisibleViolationShare * static_cast<double>(outcome.rare_event_summary->runs);
}

void add_unchecked_assumptions(const Topology& topology, const CampaignOutcome& outcome,
                               Assessment& assessment) {
  AssumptionEffects& effects = assessment.assumption_effects;
  for (Assumption& assumption : find_assumptions(topology))
    effects.assumptions.push_back({std::move(assumption)});
  for (ObjectiveEstimate& objective : assessment.objectives) {
    objective.has_unchecked_assumptions = effects.are_unchecked_for(objective);
    objective.has_unsimulated_violations =
        objective.met_probability.value >= 1.0 && !is_violated_in_branches(outcome, objective) &&
        std::ranges::any_of(effects.assumptions,
                            [&](const Assumption& a) { return hides_violations_of(a, objective); });
  }
}

void add_rare_cause_warnings(const SimulatedDesign& design, Assessment& assessment) {
  const auto& [topology, system, campaign, outcome, check, typical, single_events, stages] = design;
  if (check && check->rare_event_summary)
    return warn_of_undersampled_causes(system, campaign, *check, assessment);
  if (outcome.rare_event_sampling == RareEventSampling::too_costly)
    return mark_rare_causes_as_not_estimated(assessment);
  const bool was_tried = check && check->stop_reason != StopReason::interrupt;
  if (was_tried && check->rare_event_sampling == RareEventSampling::too_costly)
    return warn_of_unchecked_causes(design, SamplingWarning::Reason::not_checked, assessment);
  const bool has_nothing_to_force = was_tried && can_sample_rare_events(system, campaign);
  if (has_nothing_to_force || samples_rare_events(campaign.effort) ||
      campaign.measure_options.until_first_outage)
    return;
  warn_of_unchecked_causes(design, SamplingWarning::Reason::check_skipped, assessment);
  allow_for_unseen_data_losses(design, assessment);
}

void add_fill_rows(const Fill& fill, std::vector<NamedEstimate>& rows) {
  const auto add = [&](const char* suffix, const std::optional<Fill::Use>& use) {
    if (!use || !(use->used > 0 && use->capacity > 0)) return;
    rows.push_back({fill.subject,
                    fmt::format("fill:{}{}", key_of(fill.resource), suffix),
                    {use->share(), use->share(), use->share()}});
  };
  add("", fill.today.all_working);
  add(":after_failure", fill.today.after_worst_failure);
  add(":at_end", fill.at_end.all_working);
  add(":at_end:after_failure", fill.at_end.after_worst_failure);
}

RuleVerdict verdict_from_runs(PurchaseRule rule, Message name, Verdict verdict, Message finding) {
  return {.rule = rule,
          .is_met = verdict != Verdict::missed,
          .finding = verdict == Verdict::met ? Message() : std::move(finding),
          .name = std::move(name),
          .is_withheld = verdict == Verdict::not_shown};
}

RuleVerdict judge_measure_limits(const Topology& topology, const Estimates& estimates) {
  Verdict worst = Verdict::met;
  Message finding;
  for (const auto& [measure, limit] : topology.measure_limits) {
    std::vector<std::optional<Estimate>> figures;
    for (const ServiceEstimates& service : estimates.services) {
      if (const auto sum = sum_over_groups(estimates, service, measure)) figures.emplace_back(sum);
    }
    if (figures.empty()) figures = estimates_for_measure(estimates, measure);
    if (figures.empty()) figures.emplace_back();
    for (const std::optional<Estimate>& figure : figures) {
      const Verdict verdict = figure ? verdict_on_limit(*figure, limit) : Verdict::not_shown;
      if (verdict <= worst) continue;
      worst = verdict;
      finding = figure ? Message("{} is {:.3g}, and may be {:.3g}", measure, figure->value, limit)
                       : Message("no run measured {}", measure);
    }
  }
  return verdict_from_runs(PurchaseRule::measure_limits, "Limits on measures", worst, finding);
}

/// Adds the verdict on the stages, and weights the repairs and losses of all by their length.
void add_earlier_stages(const Topology& topology, const std::vector<StageFigures>* stages,
                        Assessment& assessment) {
  const Message name("Earlier stages");
  if (stages == nullptr) {
    return assessment.rules.push_back(verdict_from_runs(
        PurchaseRule::earlier_stages, name, Verdict::not_shown, "they were not simulated"));
  }
  assessment.earlier_stages = *stages;
  if (stages->empty()) return;
  const StageFigures& worst = *std::ranges::max_element(*stages, {}, &StageFigures::verdict);
  if (topology.objectives.any_set() || !topology.measure_limits.empty()) {
    assessment.rules.push_back(verdict_from_runs(
        PurchaseRule::earlier_stages, name, worst.verdict,
        {"{} in months {} to {}", worst.unmet_objective, worst.first_month, worst.last_month}));
  }
  if (!assessment.costs) return;
  CostEstimates& costs = *assessment.costs;
  const CostEstimates last = costs;
  for (const StageFigures& stage : *stages) {
    if (!stage.costs) continue;
    const int first_month = &stage == &stages->front() ? 0 : stage.first_month;
    const double share = (stage.last_month + 1 - first_month) / topology.costs.lifetime_months();
    const auto blend = [&](Estimate& all, const Estimate& own, const Estimate& of_last,
                           double offset = 0.0) {
      for (const auto end : {&Estimate::value, &Estimate::low, &Estimate::high})
        all.*end += std::isfinite(of_last.*end) ? share * (own.*end + offset - of_last.*end) : 0.0;
    };
    for (const auto cost : {&CostEstimates::repairs, &CostEstimates::repair_visits_per_year,
                            &CostEstimates::downtime, &CostEstimates::lost_writes})
      blend(costs.*cost, *stage.costs.*cost, last.*cost);
    if (costs.data_losses && stage.costs->data_losses)
      blend(*costs.data_losses, *stage.costs->data_losses, *last.data_losses);
    blend(costs.total, stage.costs->total, last.total,
          last.capital + last.operating - stage.costs->capital - stage.costs->operating);
  }
}

void check_interval(const Estimate& e, const std::string& subject) {
  const double rounding = 1e-6 * e.value;
  CHECK(!(e.value < 0 || e.low > e.value + rounding || e.high < e.value - rounding),
        "{}: {} in [{}, {}]", subject, e.value, e.low, e.high);
}

void check_invariants(const SimulatedDesign& design, const Assessment& assessment) {
  CHECK(std::ranges::equal(assessment.services, design.system.services, {}, &ServiceEstimates::name,
                           &CompiledService::name),
        "estimates of {} services", assessment.services.size());
  for (const ObjectiveEstimate& o : assessment.objectives) {
    CHECK(o.has_unchecked_assumptions || !assessment.assumption_effects.are_unchecked_for(o),
          "the verdict on {} ignores the assumptions", key_of(o.kind));
  }
  // At a low confidence level, a skewed interval need not contain its mean.
  if (design.campaign.confidence < 0.9) return;
  for (const ServiceEstimates& s : assessment.services) check_interval(s.unavailability, s.name);
  if (const auto lost = total_lost_writes(assessment)) check_interval(*lost, "lost writes");
  if (assessment.costs) check_interval(assessment.costs->total, "cost");
}

ServiceEstimates figures_for_objectives(const ExactService& exact) {
  const auto exactly = [](double value) { return Estimate{value, value, value}; };
  ServiceEstimates figures;
  figures.name = exact.name;
  figures.parent_service_index = exact.parent_service;
  figures.unavailability = exactly(exact.unavailability);
  if (!exact.load) return figures;
  figures.request_availability = exactly(1.0 - exact.load->unserved_fraction);
  return figures;
}

}  // namespace

Assessment assess(const SimulatedDesign& design, EstimateDetail detail) {
  const auto& [topology, system, campaign, outcome, check, typical, single_events, stages] = design;
  CHECK(!check || check->summary.runs == outcome.summary.runs, "the check is of other runs");
  Assessment assessment{estimate(system, campaign, outcome, detail)};
  if (topology != nullptr) {
    add_unchecked_assumptions(*topology, outcome, assessment);
    assessment.fill = compute_fill(*topology);
    assessment.rules = judge_rules(*topology);
    warn_of_undersampled_cut_sets(*topology, system, campaign, outcome.summary, assessment);
  }
  if (outcome.summary.runs == 0) return assessment;
  add_rare_cause_warnings(design, assessment);
  withhold_slos_within_undersampling_margin(campaign.measure_options.objectives, assessment);
  limit_lost_writes_to_all_writes(system, assessment);
  if (assessment.costs) widen_total_for_its_parts(*assessment.costs);
  if (topology != nullptr && typical) {
    add_typical_values(*topology,
                       {interim_estimates(system, campaign, typical->as_written),
                        interim_estimates(typical->typical_system, campaign, typical->typical)},
                       typical->typical.runs, assessment);
  }
  if (single_events != nullptr)
    add_incidents(system, campaign, outcome, *single_events, assessment);
  if (topology != nullptr && !topology->measure_limits.empty())
    assessment.rules.push_back(judge_measure_limits(*topology, assessment));
  if (topology != nullptr && !topology->earlier_stages.empty())
    add_earlier_stages(*topology, stages, assessment);
  check_invariants(design, assessment);
  return assessment;
}

void add_quick_solution(const Topology& topology, const System& system, const Campaign& campaign,
                        Assessment& assessment) {
  const auto horizon_s = campaign.steady_state ? std::nullopt : std::optional(campaign.horizon_s);
  std::optional<ExactSolution> solution = solve_if_quick(topology, system, horizon_s);
  if (!solution || solution->services.front().horizon.has_value() != horizon_s.has_value()) return;
  std::vector<ServiceEstimates> services = assessment.services;
  for (auto [service, exact] : std::views::zip(services, solution->services)) {
    const double lost = exact.horizon ? exact.horizon->unavailability : exact.unavailability;
    service.unavailability = {lost, lost, lost};
  }
  for (ObjectiveEstimate& o : assessment.objectives) {
    if (o.kind != ObjectiveKind::availability || o.service_hours) continue;
    ObjectiveEstimate solved = o;
    evaluate_objective_means(campaign, services, solved);
    o.share_used = solved.share_used;
    if (o.required_share == 0) o.has_too_few_runs = false;
  }
  assessment.quick_solution = std::make_shared<const ExactSolution>(std::move(*solution));
}

void add_lifetimes(const System& system, const Campaign& lives, const RunsSummary& runs,
                   double horizon_s, Assessment& assessment) {
  const Estimates found = estimate(system, lives, runs, EstimateDetail::means);
  for (std::size_t s = 0; s < found.services.size(); ++s) {
    const ServiceEstimates& from = found.services[s];
    ServiceEstimates& to = assessment.services[s];
    if (!to.is_never_repaired || to.parent_service_index) continue;
    if (from.time_to_first_outage_s) {
      to.time_to_first_outage_s = from.time_to_first_outage_s;
      to.first_outage_quantiles_s = from.first_outage_quantiles_s;
    }
    const auto width = [](const Estimate& e) { return e.high - e.low; };
    if (lives.horizon_s != horizon_s ||
        width(from.no_outage_probability) > width(to.no_outage_probability))
      continue;
    to.no_outage_probability = from.no_outage_probability;
    if (to.outage_probability > 0) to.outage_probability = 1.0 - from.no_outage_probability.value;
  }
}

Estimates interim_estimates(const System& system, const Campaign& campaign,
                            const CampaignOutcome& outcome, EstimateDetail detail) {
  Estimates estimates = estimate(system, campaign, outcome, detail);
  limit_lost_writes_to_all_writes(system, estimates);
  return estimates;
}

Estimates interim_estimates(const System& system, const Campaign& campaign,
                            const RunsSummary& plain_runs, EstimateDetail detail) {
  Estimates estimates = estimate(system, campaign, plain_runs, detail);
  limit_lost_writes_to_all_writes(system, estimates);
  return estimates;
}

std::pair<Estimates, Estimates> interim_estimates_by_sampler(const System& system,
                                                             const Campaign& campaign,
                                                             const CampaignOutcome& outcome) {
  auto [plain, rare] = estimate_separately(system, campaign, outcome, EstimateDetail::means);
  return {std::move(plain), std::move(rare)};
}

bool may_lack_rare_causes(const Assessment& assessment) {
  const auto may_lack_outages = [](const ServiceEstimates& s) {
    return !s.parent_service_index && may_underestimate_downtime(s);
  };
  const auto may_lack_losses = [](const auto& g) { return !sampling_warnings_of(g).empty(); };
  return std::ranges::any_of(assessment.services, may_lack_outages) ||
         std::ranges::any_of(assessment.groups, may_lack_losses);
}

Assessment assess_solution(const Topology& topology, const ExactSolution& solution) {
  Assessment assessment;
  for (const ExactService& service : solution.services)
    assessment.services.push_back(figures_for_objectives(service));
  assessment.rules = judge_rules(topology);
  for (Assumption& assumption : find_assumptions(topology))
    assessment.assumption_effects.assumptions.push_back({std::move(assumption)});
  const AssumptionEffects& effects = assessment.assumption_effects;
  Campaign campaign = default_campaign(topology);
  use_steady_state(campaign);
  const auto add = [&](const std::optional<Objective>& objective) {
    if (!objective) return;
    ObjectiveEstimate& o =
        assessment.objectives.emplace_back(ObjectiveEstimate{*objective, {0.0, 0.0, 1.0}});
    // The steady state has only means, and knows no calendar.
    if (!o.service_hours) evaluate_objective_means(campaign, assessment.services, o);
    o.is_computed = o.share_used && o.required_share == 0;
    o.has_unchecked_assumptions = effects.are_unchecked_for(o);
    o.has_unsimulated_violations = std::ranges::any_of(
        effects.assumptions, [&](const Assumption& a) { return hides_violations_of(a, o); });
  };
  using enum ObjectiveKind;
  for (const ObjectiveKind kind : {availability, requests, rto, rpo_writes, rpo_time, durability})
    add(topology.objectives.find(kind));
  for (const auto& [service, own] : topology.objectives.overrides) {
    for (const ObjectiveKind kind : {availability, requests, rto})
      add(topology.objectives.find(kind, service));
  }
  return assessment;
}

std::vector<NamedVerdict> verdicts_of(const Assessment& assessment) {
  std::vector<NamedVerdict> verdicts;
  for (const ObjectiveEstimate& o : assessment.objectives)
    verdicts.push_back({key_with_subject(o), judge(o)});
  for (const RuleVerdict& rule : assessment.rules)
    verdicts.push_back({key_of(rule.rule), rule.reason()});
  return verdicts;
}

Verdict verdict_of(const Assessment& assessment) {
  Verdict worst = Verdict::met;
  for (const NamedVerdict& named : verdicts_of(assessment))
    worst = std::max(worst, named.verdict());
  return worst;
}

std::vector<const ObjectiveEstimate*> unmet_objectives(const Estimates& estimates) {
  std::vector<const ObjectiveEstimate*> unmet;
  for (const ObjectiveEstimate& o : estimates.objectives) {
    const auto explains_it = [&](const ObjectiveEstimate& own) {
      return own.kind == o.kind && !own.subject.empty() && verdict_of(own) >= verdict_of(o);
    };
    if (verdict_of(o) != Verdict::met &&
        !(o.subject.empty() && std::ranges::any_of(estimates.objectives, explains_it)))
      unmet.push_back(&o);
  }
  return unmet;
}

namespace {

Estimate downtime_of_last_stage_s(const Assessment& assessment) {
  Estimate worst{0.0, 0.0, 0.0};
  for (const ServiceEstimates& s : assessment.services) {
    if (!s.parent_service_index && s.downtime_per_year_s.value >= worst.value)
      worst = s.downtime_per_year_s;
  }
  return worst;
}

}  // namespace

const StageFigures* worse_earlier_stage(const Assessment& assessment) {
  const auto worst = std::ranges::max_element(
      assessment.earlier_stages, {}, [](const auto& s) { return s.downtime_per_year_s.value; });
  const bool is_worse = worst != assessment.earlier_stages.end() &&
                        worst->downtime_per_year_s.low > downtime_of_last_stage_s(assessment).high;
  return is_worse ? &*worst : nullptr;
}

Estimate worst_downtime_per_year_s(const Assessment& assessment) {
  const StageFigures* const stage = worse_earlier_stage(assessment);
  return stage != nullptr ? stage->downtime_per_year_s : downtime_of_last_stage_s(assessment);
}

StageFigures figures_of_stage(const Topology& stage, const Assessment& assessment) {
  StageFigures figures{.first_month = stage.first_month,
                       .last_month = whole_months(stage.costs.asset_lifetime_s),
                       .downtime_per_year_s = {0.0, 0.0, 0.0},
                       .costs = assessment.costs};
  if (assessment.services.empty()) figures.verdict = Verdict::not_shown;
  for (const ServiceEstimates& s : assessment.services) {
    if (!s.parent_service_index)
      figures.downtime_per_year_s = larger_of(figures.downtime_per_year_s, s.downtime_per_year_s);
  }
  // The other rules are judged with the whole topology.
  Assessment of_runs = assessment;
  std::erase_if(of_runs.rules,
                [](const RuleVerdict& rule) { return rule.rule != PurchaseRule::measure_limits; });
  for (const NamedVerdict& named : verdicts_of(of_runs)) {
    if (named.verdict() <= figures.verdict) continue;
    figures.verdict = named.verdict();
    figures.unmet_objective = named.key;
  }
  return figures;
}

std::vector<NamedEstimate> verdict_rows(const Assessment& assessment) {
  std::vector<NamedEstimate> rows;
  for (const NamedVerdict& named : verdicts_of(assessment)) {
    const double is_met = named.verdict() == Verdict::met ? 1.0 : 0.0;
    const double may_be_met = named.verdict() == Verdict::missed ? 0.0 : 1.0;
    rows.push_back({"", "shown:" + named.key, {is_met, is_met, may_be_met}});
  }
  return rows;
}

std::vector<NamedEstimate> flatten_assessment(const Assessment& assessment) {
  std::vector<NamedEstimate> rows =
      assessment.exact_figures.empty() ? flatten_estimates(assessment) : assessment.exact_figures;
  append(rows, verdict_rows(assessment));
  const AssumptionEffects& effects = assessment.assumption_effects;
  std::set<std::string> keys;
  for (const Assumption& a : effects.assumptions) {
    const bool is_checked = a.has_typical_values() && !effects.are_unchecked();
    if (a.has_typical_values() || a.hides_violations) {
      keys.insert(
          fmt::format("{}:{}", is_checked ? "assumed" : "not_checked", a.idealisation->name));
    }
  }
  for (const std::string& key : keys) rows.push_back({"", key, {1.0, 1.0, 1.0}});
  for (const Fill& fill : assessment.fill) add_fill_rows(fill, rows);
  for (const TypicalServiceFigures& s : effects.services) {
    rows.push_back({s.service, "typical:downtime_per_year_s", {s.downtime_s.typical, 0.0, kNever}});
    if (s.lost_writes.typical > 0) {
      rows.push_back(
          {s.service, "typical:lost_writes_per_year", {s.lost_writes.typical, 0.0, kNever}});
    }
  }
  return rows;
}

}  // namespace nines
