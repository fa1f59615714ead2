#include "studies/plan/plan_design.hpp"

#include <algorithm>
#include <cmath>

namespace nines {

std::optional<Compared> by_block(const std::string& name) {
  for (std::size_t m = 0; m < kComparedMeasures; ++m) {
    if (name == name_of(static_cast<Compared>(m))) return static_cast<Compared>(m);
  }
  return std::nullopt;
}

bool has(const System& system, const CompiledService& service, Compared measure) {
  switch (measure) {
    case Compared::failed_requests_per_year:
      return service.with_load;
    case Compared::lost_writes_per_year:
      return std::ranges::any_of(system.groups, [](const CompiledGroup& group) {
        return group.copies && group.copies->counted();
      });
    default:
      return true;
  }
}

std::vector<YearlyObjective> yearly_objectives(const Questions& questions) {
  std::vector<YearlyObjective> all;
  std::optional<double> rto_s = questions.rto_s;  // it is told; each service is judged by its own
  for (const auto& [service, own] : questions.own) rto_s = rto_s ? rto_s : own.rto_s;
  if (rto_s) all.push_back({"rto_s", Objective::rto, *rto_s});
  if (questions.rpo_writes) {
    all.push_back({"rpo_writes", Objective::rpo_writes, *questions.rpo_writes});
  }
  if (questions.rpo_s) all.push_back({"rpo_s", Objective::rpo_s, *questions.rpo_s});
  return all;
}

Estimate lifetimes_without_violation(const CompiledDesign& design, const RunsSummary& summary,
                                     Objective objective, double confidence) {
  const std::uint64_t violated = objective == Objective::rto          ? summary.missed_rto
                                 : objective == Objective::rpo_writes ? summary.missed_rpo_writes
                                                                      : summary.missed_rpo_s;
  const Topology& topology = *design.topology;
  // A run of one experiment is no span of time.
  const bool is_experiment = std::ranges::any_of(topology.experiments, &TopologyWork::is_asked);
  const double runs_per_lifetime =
      is_experiment ? 1.0 : topology.costs.lifetime_s / design.campaign.horizon_s;
  return map_rising(share(static_cast<double>(summary.runs - violated),
                          static_cast<double>(summary.runs), confidence),
                    [&](double p) { return std::pow(p, runs_per_lifetime); });
}

std::optional<Bound> bound_on_failed_requests(const DesignResult& design, std::size_t service,
                                              const Bound& bound) {
  const Outcome& outcome = design.outcome();
  const ServiceSummary& seen = outcome.summary.services[service];
  const bool fails_while_up =
      seen.degraded.x > 0 ||
      (design.series().has_branches() && outcome.branches->services[service].degraded.x > 0);
  if (bound.measure != "unavailability" || !fails_while_up ||
      !design.compiled().system->services[service].counts_failed_requests)
    return std::nullopt;
  const double offered_per_year = seen.offered * kYear_s / outcome.summary.observed_s;
  return Bound{kMissedByRequests, bound.limit * offered_per_year,
               bound.tolerance * offered_per_year};
}

double runs_that_missed(const Campaign& campaign, const RunsSummary& summary, Objective objective) {
  const FigureSums& figures = summary.services.front().figures;
  const auto missed = figures.find(kMissedParts);
  if (missed == figures.end()) return 0.0;
  const auto sums = missed->second.find(static_cast<std::uint32_t>(objective));
  if (sums == missed->second.end()) return 0.0;
  return sums->second.x * campaign.questions.part_s / campaign.horizon_s;
}

}  // namespace nines
