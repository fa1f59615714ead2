#include "studies/study/plan_design.hpp"

#include <algorithm>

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

double runs_that_missed(const Campaign& campaign, const RunsSummary& summary, Objective objective) {
  const FigureSums& figures = summary.services.front().figures;
  const auto missed = figures.find(kMissedParts);
  if (missed == figures.end()) return 0.0;
  const auto sums = missed->second.find(static_cast<std::uint32_t>(objective));
  if (sums == missed->second.end()) return 0.0;
  return sums->second.x * campaign.questions.part_s / campaign.horizon_s;
}

}  // namespace nines
