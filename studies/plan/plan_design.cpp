#include "studies/plan/plan_design.hpp"

#include <algorithm>
#include <cmath>

namespace nines {

std::optional<ComparedMeasure> find_per_block_measure(const std::string& name) {
  for (std::size_t m = 0; m < kComparedMeasureCount; ++m) {
    if (name == name_of(static_cast<ComparedMeasure>(m))) return static_cast<ComparedMeasure>(m);
  }
  return std::nullopt;
}

bool has_measure(const System& system, const CompiledService& service, ComparedMeasure measure) {
  switch (measure) {
    case ComparedMeasure::failed_requests_per_year:
      return service.has_load;
    case ComparedMeasure::lost_writes_per_year:
      return std::ranges::any_of(system.groups, [](const CompiledGroup& group) {
        return group.replication_measures && group.replication_measures->has_workload();
      });
    default:
      return true;
  }
}

std::vector<Objective> recovery_objectives(const MeasureOptions& options) {
  std::vector<Objective> objectives;
  // Pick one RTO for reports to display. Feasibility tests use each service's own RTO.
  for (const ObjectiveKind kind :
       {ObjectiveKind::rto, ObjectiveKind::rpo_writes, ObjectiveKind::rpo_time}) {
    if (const auto objective = options.objectives.find_any(kind)) objectives.push_back(*objective);
  }
  return objectives;
}

Estimate estimate_share_of_lifetimes_met(const CompiledDesign& design, const RunsSummary& summary,
                                         ObjectiveKind objective, double confidence) {
  const std::uint64_t violated = objective == ObjectiveKind::rto ? summary.runs_missing_rto
                                 : objective == ObjectiveKind::rpo_writes
                                     ? summary.runs_missing_rpo_writes
                                     : summary.runs_missing_rpo_time;
  const Topology& topology = *design.topology;
  // A chaos experiment is one trial per run, so its result is not scaled to the asset lifetime.
  const bool is_experiment =
      std::ranges::any_of(topology.chaos_experiments, &TopologyExperiment::is_selected);
  const double runs_per_lifetime =
      is_experiment ? 1.0 : topology.costs.asset_lifetime_s / design.campaign.horizon_s;
  return map_increasing(estimate_proportion(static_cast<double>(summary.runs - violated),
                                            static_cast<double>(summary.runs), confidence),
                        [&](double p) { return std::pow(p, runs_per_lifetime); });
}

std::optional<MeasureBound> bound_on_failed_requests(const DesignResultAccumulator& design,
                                                     std::size_t service,
                                                     const MeasureBound& bound) {
  const CampaignOutcome& outcome = design.outcome();
  const ServiceSummary& summary = outcome.summary.service(service);
  const bool fails_while_up = summary.degraded_time.x > 0 ||
                              (design.per_block_means().uses_rare_event_blocks() &&
                               outcome.rare_event_summary->services[service].degraded_time.x > 0);
  if (bound.measure != "unavailability" || !fails_while_up ||
      !design.compiled_design().system->services[service].failed_requests_count_against_slo)
    return std::nullopt;
  const double offered_per_year =
      summary.offered_requests * kYear_s / outcome.summary.total_simulated_s;
  return MeasureBound{kRequestAvailabilityKey, bound.limit * offered_per_year,
                      bound.tolerance * offered_per_year};
}

std::vector<ObjectiveResult> evaluate_slo_windows(const PlanSettings& settings,
                                                  const Estimates& estimates) {
  // Windows are counted against the topology's request SLO, even if the study replaces that.
  const auto is_replaced = [&](const Objective& slo) {
    return slo.kind == ObjectiveKind::requests &&
           std::ranges::any_of(settings.bounds, [&](const MeasureBound& bound) {
             return bound.measure == kRequestAvailabilityKey &&
                    bound.for_service(slo.subject).limit != slo.target;
           });
  };
  std::vector<ObjectiveResult> results;
  for (const ObjectiveKind kind : {ObjectiveKind::availability, ObjectiveKind::requests}) {
    const ObjectiveEstimate* worst = nullptr;
    for (const ObjectiveEstimate& slo : estimates.objectives) {
      // A plan gives the target 0 to services without an SLO.
      if (slo.kind != kind || !slo.window_s || slo.target == 0 || is_replaced(slo)) continue;
      if (worst == nullptr ||
          slo.effective_met_probability().value < worst->effective_met_probability().value)
        worst = &slo;
    }
    if (worst != nullptr) results.push_back(ObjectiveResult::per_window(*worst));
  }
  return results;
}

double count_violating_runs(const Campaign& campaign, const RunsSummary& summary,
                            ObjectiveKind objective) {
  const KeyedSums& keyed_sums = summary.services.front().extra_measure_sums;
  const auto missed = keyed_sums.find(kViolatedPeriods);
  if (missed == keyed_sums.end()) return 0.0;
  const auto sums = missed->second.find(static_cast<std::uint32_t>(objective));
  if (sums == missed->second.end()) return 0.0;
  return sums->second.x * campaign.measure_options.slo_period_s / campaign.horizon_s;
}

}  // namespace nines
