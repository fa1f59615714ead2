// Objectives: in which share of the runs each is met, by all services together and by each.
#pragma once

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Those of the topology first. Services have entries of their own where there are several, or
/// where they state objectives.
std::vector<ObjectiveEstimate> judge_objectives(const System& system, const Campaign& campaign,
                                                const RunsSummary& summary,
                                                const std::vector<ServiceEstimates>& services);

/// Sets `met_on_average` and `requests_miss_on_average`.
void judge_means(const Questions& questions, const std::vector<ServiceEstimates>& services,
                 ObjectiveEstimate& objective);

/// Whether an availability target is missed on average because of requests that fail while the
/// service is up: either its downtime meets the target, or those requests alone miss it.
bool do_requests_miss(double target, double unavailability, double failed_share);

/// The verdict on an objective. The summary, `--details`, JSON, `--check` and the GUI all use it.
enum class ObjectiveStatus : unsigned char {
  met,
  missed_on_average,   ///< though enough runs meet it
  missed,              ///< too few runs meet it
  missed_by_requests,  ///< availability that is met only as long as failed requests do not count
};
/// Returns "met", "missed_on_average", "missed" or "missed_by_requests".
const char* name_of(ObjectiveStatus status);

inline constexpr double kDefaultGate = 0.5;
/// `gate`: the share of the runs that must meet the objective.
ObjectiveStatus status_of(const ObjectiveEstimate& objective, double gate = kDefaultGate);
inline bool fails_check(ObjectiveStatus status) { return status >= ObjectiveStatus::missed; }

/// Whether it is an RTO or an RPO: a limit on each single outage or loss.
inline bool is_recovery_objective(const std::string& name) {
  return name == "rto_s" || name.starts_with("rpo");
}

}  // namespace nines
