// Estimates how well a design meets each objective (SLO, RTO, RPO), in all and by service, and
// gives the verdict.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"
#include "topologies/assumptions/assumptions.hpp"

namespace nines {

/// Returns the topology-wide objectives first. Entries for each service follow if there are several
/// services, or if a service has objectives of its own.
std::vector<ObjectiveEstimate> evaluate_objectives(const System& system, const Campaign& campaign,
                                                   const RunsSummary& summary,
                                                   const Estimates& estimates);

/// Sets `share_used`, `failed_requests_exceed_error_budget` and `error_budget`.
void evaluate_objective_means(const Campaign& campaign,
                              const std::vector<ServiceEstimates>& services,
                              ObjectiveEstimate& objective);

/// Returns the reason for the verdict on an objective. Nothing else decides a verdict.
VerdictReason judge(const ObjectiveEstimate& objective);
inline Verdict verdict_of(const ObjectiveEstimate& objective) {
  return verdict_for(judge(objective));
}
/// The part of `judge` that more runs can change: the mean, and the share of years or windows.
VerdictReason judge_runs(const ObjectiveEstimate& objective);

/// True if `assumption` may hide every violation of `objective`.
bool hides_violations_of(const Assumption& assumption, const Objective& objective);

/// Returns "rto_s", or "rto_s:shop" for the objective of one service.
inline std::string key_with_subject(const Objective& objective) {
  return key_of(objective.kind) + (objective.subject.empty() ? "" : ":" + objective.subject);
}

}  // namespace nines
