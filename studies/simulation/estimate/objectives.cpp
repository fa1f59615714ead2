#include "studies/simulation/estimate/objectives.hpp"

#include <algorithm>

#include "models/mechanisms/failures/experiment.hpp"
#include "studies/simulation/estimate/period.hpp"

namespace nines {
namespace {

std::uint64_t runs_recorded_under_key(const KeyedSums& keyed_sums, const std::string& key,
                                      std::uint32_t subkey) {
  const auto by_subkey = keyed_sums.find(key);
  if (by_subkey == keyed_sums.end()) return 0;
  const auto sums = by_subkey->second.find(subkey);
  return sums == by_subkey->second.end() ? 0 : sums->second.runs_added;
}

std::uint64_t runs_with_violation(ViolationKind violation, const ServiceSummary& service) {
  return runs_recorded_under_key(service.extra_measure_sums, kViolatingRuns,
                                 static_cast<std::uint32_t>(violation));
}

/// Returns the share of the time, or of the requests, that counts against an SLO of one service.
Estimate share_counted_against(const Objective& slo, const ServiceEstimates& s) {
  if (slo.kind == ObjectiveKind::requests)
    return failed_request_share(s).value_or(Estimate{0.0, 0.0, 0.0});
  const auto in_hours =
      std::ranges::find(s.extra_measures, &kAvailabilityInServiceHours, &MeasureEstimate::measure);
  if (!slo.service_hours || in_hours == s.extra_measures.end() || s.no_downtime_seen)
    return s.unavailability;
  return map_decreasing(in_hours->estimate, [](double available) { return 1.0 - available; });
}

void note_missed_year(std::size_t year, ObjectiveEstimate& objective) {
  objective.first_missed_year = std::min(year + 1, objective.first_missed_year.value_or(SIZE_MAX));
}

ViolationKind violation_kind_of(const Objective& objective) {
  using enum ViolationKind;
  const bool is_for_all = objective.subject.empty();
  switch (objective.kind) {
    case ObjectiveKind::availability:
      return is_for_all ? availability_any_service : availability;
    case ObjectiveKind::requests:
      return is_for_all ? requests_any_service : requests;
    case ObjectiveKind::rto:
      return is_for_all ? rto_any_service : rto;
    default:
      return objective.kind == ObjectiveKind::rpo_writes ? rpo_writes : rpo_time;
  }
}

/// Returns the share of the years or SLO windows that miss `objective`, in one year or `kAllYears`.
/// Those of one run may be correlated, so the confidence interval treats each run as one cluster.
Estimate share_of_periods_missed(const Campaign& campaign, std::uint64_t runs,
                                 const ServiceSummary& service, const Objective& objective,
                                 std::size_t year) {
  const Years years = years_of(campaign);
  const auto periods_before = [&](std::size_t end) {
    return objective.window_s ? whole_window_count(years.start_s(end), *objective.window_s) : end;
  };
  const auto per_run =
      static_cast<double>(year == kAllYears ? periods_before(years.count)
                                            : periods_before(year + 1) - periods_before(year));
  if (per_run == 0) return {0.0, 0.0, 0.0};
  const BivariateRunSums missed = sums_for_key(
      service.extra_measure_sums, objective.window_s ? kBreachedWindows : kViolatingYears,
      violation_key(violation_kind_of(objective), year));
  const double periods = per_run * static_cast<double>(runs);
  return per_run == 1 ? estimate_proportion(missed.x, periods, campaign.confidence)
                      : estimate_share_of_total(missed, periods, periods * per_run, runs,
                                                campaign.confidence);
}

/// Replaces the probability per run with that per SLO window or year; if the years differ, with
/// that of the worst.
void judge_per_period(const System& system, const Campaign& campaign, const RunsSummary& summary,
                      ObjectiveEstimate& objective) {
  const Years years = years_of(campaign);
  const bool do_years_differ = years.are_several() && system.yearly_change != YearlyChange::none;
  if (objective.kind == ObjectiveKind::experiments ||
      !(objective.window_s || do_years_differ || (years.are_several() && objective.is_slo())))
    return;
  const auto service =
      objective.subject.empty()
          ? system.services.begin()
          : std::ranges::find(system.services, objective.subject, &CompiledService::name);
  const auto missed_in = [&](std::size_t year) {
    return share_of_periods_missed(
        campaign, summary.runs,
        summary.service(static_cast<std::size_t>(service - system.services.begin())), objective,
        year);
  };
  std::vector<Estimate> by_year;
  for (std::size_t year = 0; do_years_differ && year < years.count; ++year) {
    by_year.push_back(missed_in(year));
    if (by_year.back().value > 1.0 - objective.required_share) note_missed_year(year, objective);
  }
  objective.is_of_worst_year = do_years_differ;
  objective.met_probability = map_decreasing(
      do_years_differ ? highest_of(by_year, campaign.confidence) : missed_in(kAllYears),
      [](double missed) { return 1.0 - missed; });
  if (!objective.window_s) objective.years_per_run = 1.0;
}

bool has_assumed_outage_length(const System& system, const Objectives& targets,
                               const Objective& objective) {
  return objective.kind == ObjectiveKind::rto &&
         std::ranges::any_of(system.services, [&](const CompiledService& s) {
           return !s.parent_service_index &&
                  (objective.subject.empty() || objective.subject == s.name) &&
                  targets.find(ObjectiveKind::rto, s.name) &&
                  s.relevant_components.has_failure_mode(
                      &CompiledFailureMode::has_assumed_repair_time);
         });
}

/// Typical values are tried in few runs, so their estimates decide, and not their intervals.
bool is_missed_with_typical_values(const ObjectiveEstimate& objective) {
  const auto& typical = objective.with_typical_values;
  const auto seems_missed = [](const ObjectiveEstimate& o) {
    return (o.share_used && o.share_used->value > 1.0) || o.share_met().value < o.required_share;
  };
  return (typical && seems_missed(*typical) && !seems_missed(objective)) ||
         (objective.event_verdict && objective.event_verdict->needs_typical_values);
}

}  // namespace

void evaluate_objective_means(const Campaign& campaign,
                              const std::vector<ServiceEstimates>& services,
                              ObjectiveEstimate& objective) {
  if (!objective.is_slo()) return;
  Estimate used{0.0, 0.0, 0.0};
  for (const ServiceEstimates& s : services) {
    const auto own = campaign.measure_options.objectives.find(objective.kind, s.name);
    if (!own || s.parent_service_index ||
        (!objective.subject.empty() && s.name != objective.subject))
      continue;
    const double budget = 1.0 - own->target;
    used = larger_of(used, scaled(share_counted_against(objective, s), 1.0 / budget));
    std::vector<Estimate> by_year;
    for (const YearEstimates& year : s.years) {
      const bool is_of_requests = objective.kind == ObjectiveKind::requests;
      by_year.push_back(scaled(
          is_of_requests ? year.failed_request_share : year.unavailability_for_slo, 1.0 / budget));
      if (by_year.back().value > 1.0) note_missed_year(by_year.size() - 1, objective);
    }
    if (!by_year.empty()) used = larger_of(used, highest_of(by_year, campaign.confidence));
  }
  objective.share_used = used;
  ErrorBudget& budget = objective.error_budget.emplace();
  budget.window_s = objective.window_s.value_or(years_of(campaign).length_s);
  if (objective.kind == ObjectiveKind::availability)
    budget.allowed_downtime_s = objective.allowed_downtime_s(budget.window_s);
}

VerdictReason judge_runs(const ObjectiveEstimate& o) {
  const Verdict on_mean = o.share_used ? verdict_on_limit(*o.share_used, 1.0) : Verdict::met;
  const Verdict on_share = verdict_on_limit(o.share_missed(), 1.0 - o.required_share);
  if (on_mean == Verdict::missed) return VerdictReason::mean;
  if (on_share == Verdict::missed) return VerdictReason::share;
  if (on_mean == Verdict::not_shown) return VerdictReason::mean_undecided;
  return on_share == Verdict::not_shown ? VerdictReason::share_undecided : VerdictReason::none;
}

VerdictReason judge(const ObjectiveEstimate& o) {
  const std::optional<EventVerdict>& events = o.event_verdict;
  if (events && events->status == Verdict::missed) return VerdictReason::event;
  if (o.has_assumed_outage_length) return VerdictReason::unknown_outage_length;
  const VerdictReason of_runs = judge_runs(o);
  if (verdict_for(of_runs) == Verdict::missed) return of_runs;
  if (!o.is_computed) return VerdictReason::not_computed;
  if (is_missed_with_typical_values(o)) return VerdictReason::typical_values;
  if (o.has_too_few_runs) return VerdictReason::too_few_runs;
  if (of_runs != VerdictReason::none) return of_runs;
  if (o.is_rto_or_rpo() && (!events || events->status != Verdict::met))
    return events && events->worst ? VerdictReason::event_undecided : VerdictReason::too_few_runs;
  if (o.has_unsimulated_violations) return VerdictReason::not_simulated;
  return o.has_unchecked_assumptions ? VerdictReason::unchecked_defaults : VerdictReason::none;
}

bool hides_violations_of(const Assumption& assumption, const Objective& objective) {
  return assumption.hides_violations && objective.kind != ObjectiveKind::experiments &&
         objective.is_about_data() == (assumption.idealisation->harm == HiddenHarm::lost_writes);
}

std::vector<ObjectiveEstimate> evaluate_objectives(const System& system, const Campaign& campaign,
                                                   const RunsSummary& summary,
                                                   const Estimates& estimates) {
  using enum ObjectiveKind;
  const std::vector<ServiceEstimates>& services = estimates.services;
  const Objectives& targets = campaign.measure_options.objectives;
  std::vector<ObjectiveEstimate> objectives;
  const auto add = [&](const std::optional<Objective>& objective, std::uint64_t missed) {
    if (!objective) return;
    const auto runs = static_cast<double>(summary.runs);
    objectives.push_back({*objective, estimate_proportion(runs - static_cast<double>(missed), runs,
                                                          campaign.confidence)});
    objectives.back().has_too_few_runs =
        campaign.effort == Effort::standard &&
        summary.runs < std::min<std::uint64_t>(kRunsPerBlock, campaign.runs);
    // An SLO is judged over a whole run, and one-off events make no year typical.
    const bool is_one_year = std::fabs(campaign.horizon_s - kYear_s) < 1.0;
    if (!estimates.rate_basis.is_per_run && !objective->window_s &&
        (objective->is_rto_or_rpo() || is_one_year))
      objectives.back().years_per_run = campaign.horizon_s / kYear_s;
    objectives.back().has_assumed_outage_length =
        has_assumed_outage_length(system, targets, *objective);
    judge_per_period(system, campaign, summary, objectives.back());
    evaluate_objective_means(campaign, services, objectives.back());
  };
  const ServiceSummary& first = summary.services.front();
  add(targets.find(availability), summary.runs_missing_availability_slo);
  add(targets.find(requests), runs_with_violation(ViolationKind::requests_any_service, first));
  add(targets.find(rto), summary.runs_missing_rto);
  add(targets.find(rpo_writes), summary.runs_missing_rpo_writes);
  add(targets.find(rpo_time), summary.runs_missing_rpo_time);
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    const bool has_experiments =
        std::ranges::any_of(system.groups[g].policy_measures,
                            [](const auto& extra) { return extra.first == &kExperimentsFailed; });
    if (!has_experiments) continue;
    add(Objective{.kind = experiments,
                  .target = 1.0,
                  .subject = system.groups[g].name,
                  .required_share = targets.required_share_for_others},
        runs_recorded_under_key(summary.groups[g].extra_measure_sums,
                                std::string(kExperimentsFailed.key), 0));
  }
  const auto top_level_count =
      std::ranges::count_if(services, [](const auto& s) { return !s.parent_service_index; });
  if (runs_with_violation(ViolationKind::runs_checked, first) != summary.runs ||
      (top_level_count == 1 && targets.overrides.empty()))
    return objectives;
  for (std::size_t s = 0; s < services.size(); ++s) {
    if (services[s].parent_service_index) continue;
    const std::string& name = services[s].name;
    const ServiceSummary& sums = summary.service(s);
    add(targets.find(availability, name), runs_with_violation(ViolationKind::availability, sums));
    if (system.services[s].has_workload)
      add(targets.find(requests, name), runs_with_violation(ViolationKind::requests, sums));
    add(targets.find(rto, name), runs_with_violation(ViolationKind::rto, sums));
  }
  return objectives;
}

}  // namespace nines
