// What the growth of the load costs: the plan again, for the first year alone.
#include "studies/purchase/purchase.hpp"
#include "studies/study/runner.hpp"
#include "topologies/compiling/loads.hpp"

namespace nines {

void plan_first_year(Purchase& purchase, const LoadedStudy& loaded, const PurchaseWork& work) {
  if (!purchase.sure || !purchase.chosen || purchase.horizon_s <= kYear_s) return;
  const Candidate& chosen = purchase.designs[*purchase.chosen];
  LoadedStudy shorter = loaded;
  if (!shorter.study || purchase.designs.size() < 2 || !load_grows(*chosen.compiled->topology))
    return;
  PlanQuestion& question = shorter.study->plan;
  question.horizon_s = kYear_s;
  // A year is simulated so much faster than the lifetime.
  const double as_long = static_cast<double>(purchase.runs_of_plan) * purchase.horizon_s / kYear_s;
  question.runs_at_most = std::min(question.runs_at_most, static_cast<std::uint64_t>(as_long));
  CompiledDesigns designs(shorter);
  PlanLeader leader(designs, nullptr);
  const std::atomic<bool> never = false;
  if (!run_on_threads(leader, designs, work.threads,
                      work.interrupted != nullptr ? *work.interrupted : never))
    return;
  const PlanResult result = leader.result();
  if (result.sure && result.chosen != purchase.chosen) purchase.of_first_year = result.chosen;
}

}  // namespace nines
