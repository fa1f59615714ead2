#include "studies/estimate/objectives.hpp"

#include <algorithm>

#include "models/mechanisms/failures/experiment.hpp"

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

/// What counts against an SLO of one service, as shares of the time and of the requests.
struct CountedShares {
  Estimate downtime = {0.0, 0.0, 0.0};
  Estimate failed_requests = {0.0, 0.0, 0.0};
};

CountedShares shares_counted_against_slo(const Objective& slo, const ServiceEstimates& s) {
  const Estimate failed = failed_request_share(s).value_or(Estimate{0.0, 0.0, 0.0});
  if (slo.kind == ObjectiveKind::requests) return {.failed_requests = failed};
  const auto in_hours =
      std::ranges::find(s.extra_measures, &kAvailabilityInServiceHours, &MeasureEstimate::measure);
  if (!slo.service_hours || in_hours == s.extra_measures.end()) {
    if (!s.failed_requests_count_against_slo || !fails_requests_while_up(s))
      return {s.unavailability};
    return {s.unavailability, failed};
  }
  const Estimate down =
      s.no_downtime_seen
          ? s.unavailability
          : map_decreasing(in_hours->estimate, [](double available) { return 1.0 - available; });
  const Estimate& more = s.failed_while_up_in_service_hours;
  return {down, {down.value + more.value, down.low + more.low, down.high + more.high}};
}

/// Returns the share of the SLO windows without a breach of `kind`. Windows of one run may be
/// correlated, so the confidence interval treats each run as one cluster.
Estimate share_of_windows_met(const Campaign& campaign, std::uint64_t runs,
                              const ServiceSummary& service, ViolationKind kind) {
  BivariateRunSums breaches;
  const auto by_kind = service.extra_measure_sums.find(kBreachedWindows);
  if (by_kind != service.extra_measure_sums.end() &&
      by_kind->second.contains(static_cast<std::uint32_t>(kind)))
    breaches = by_kind->second.at(static_cast<std::uint32_t>(kind));
  const auto per_run = static_cast<double>(
      whole_window_count(campaign.horizon_s, *campaign.measure_options.objectives.window_s));
  const double windows = per_run * static_cast<double>(runs);
  return map_decreasing(
      estimate_share_of_total(breaches, windows, windows * per_run, runs, campaign.confidence),
      [](double breached) { return 1.0 - breached; });
}

/// Replaces the per-run probabilities of an SLO with those per window.
void judge_per_window(const Campaign& campaign, const RunsSummary& summary,
                      const std::vector<ServiceEstimates>& services, ObjectiveEstimate& slo) {
  using enum ViolationKind;
  const bool is_for_all = slo.subject.empty();
  const auto service = is_for_all
                           ? services.begin()
                           : std::ranges::find(services, slo.subject, &ServiceEstimates::name);
  const auto met = [&](ViolationKind of_all, ViolationKind of_one) {
    return share_of_windows_met(
        campaign, summary.runs,
        summary.service(static_cast<std::size_t>(service - services.begin())),
        is_for_all ? of_all : of_one);
  };
  slo.met_probability_with_requests.reset();
  if (slo.kind == ObjectiveKind::requests) {
    slo.met_probability = met(requests_any_service, requests);
    return;
  }
  slo.met_probability = met(availability_any_service, availability);
  const Estimate with_requests = met(availability_by_requests_any, availability_by_requests);
  if (with_requests.value < slo.met_probability.value)
    slo.met_probability_with_requests = with_requests;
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
  objective.failed_requests_exceed_error_budget = false;
  for (const ServiceEstimates& s : services) {
    const auto own = campaign.measure_options.objectives.find(objective.kind, s.name);
    if (!own || s.parent_service_index ||
        (!objective.subject.empty() && s.name != objective.subject))
      continue;
    const double budget = 1.0 - own->target;
    const auto [down, failed] = shares_counted_against_slo(objective, s);
    used = larger_of(used, scaled(larger_of(down, failed), 1.0 / budget));
    objective.failed_requests_exceed_error_budget |=
        objective.kind == ObjectiveKind::availability && failed.value > budget &&
        (down.value <= budget || failed.value - down.value > budget);
  }
  objective.share_used = used;
  ErrorBudget& budget = objective.error_budget.emplace();
  budget.window_s = objective.window_s.value_or(campaign.horizon_s);
  if (objective.kind == ObjectiveKind::availability)
    budget.allowed_downtime_s = objective.allowed_downtime_s(budget.window_s);
}

VerdictReason judge_runs(const ObjectiveEstimate& o) {
  const Verdict on_mean = o.share_used ? verdict_on_limit(*o.share_used, 1.0) : Verdict::met;
  const Verdict on_share = verdict_on_limit(o.share_missed(), 1.0 - o.required_share);
  if (on_mean == Verdict::missed)
    return o.failed_requests_exceed_error_budget ? VerdictReason::failed_requests
                                                 : VerdictReason::mean;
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
  const auto add = [&](const std::optional<Objective>& objective, std::uint64_t missed,
                       std::uint64_t missed_only_by_requests = 0) {
    if (!objective) return;
    const auto runs = static_cast<double>(summary.runs);
    objectives.push_back({*objective, estimate_proportion(runs - static_cast<double>(missed), runs,
                                                          campaign.confidence)});
    objectives.back().has_too_few_runs =
        campaign.sampling == Sampling::as_needed &&
        summary.runs < std::min<std::uint64_t>(kRunsPerBlock, campaign.runs);
    // An SLO is judged over a whole run, and one-off events make no year typical.
    const bool is_one_year = std::fabs(campaign.horizon_s - kYear_s) < 1.0;
    if (!estimates.rate_basis.is_per_run && !objective->window_s &&
        (objective->is_rto_or_rpo() || is_one_year))
      objectives.back().years_per_run = campaign.horizon_s / kYear_s;
    objectives.back().has_assumed_outage_length =
        has_assumed_outage_length(system, targets, *objective);
    evaluate_objective_means(campaign, services, objectives.back());
    if (objective->window_s)
      return judge_per_window(campaign, summary, services, objectives.back());
    if (missed_only_by_requests == 0) return;
    objectives.back().met_probability_with_requests = estimate_proportion(
        runs - static_cast<double>(missed + missed_only_by_requests), runs, campaign.confidence);
  };
  const ServiceSummary& first = summary.services.front();
  add(targets.find(availability), summary.runs_missing_availability_slo,
      runs_with_violation(ViolationKind::availability_by_requests_any, first));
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
    add(targets.find(availability, name), runs_with_violation(ViolationKind::availability, sums),
        runs_with_violation(ViolationKind::availability_by_requests, sums));
    if (system.services[s].has_load)
      add(targets.find(requests, name), runs_with_violation(ViolationKind::requests, sums));
    add(targets.find(rto, name), runs_with_violation(ViolationKind::rto, sums));
  }
  return objectives;
}

}  // namespace nines
