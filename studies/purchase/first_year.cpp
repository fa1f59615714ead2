// What the growth of the load costs: the plan again, for the first year alone.
#include <algorithm>

#include "studies/purchase/purchase.hpp"
#include "studies/study/runner.hpp"
#include "topologies/compiling/loads.hpp"

namespace nines {
namespace {

constexpr int kMostSmallerCounts = 32;

/// Adds the chosen design with fewer parts, where the study counts parts: its own counts were
/// picked for the whole lifetime.
void add_smaller_counts(Study& study, const Candidate& chosen) {
  const auto counted =
      std::ranges::find(chosen.options, DesignOption::Kind::count, &DesignOption::kind);
  if (counted == chosen.options.end()) return;
  const auto factor = std::ranges::find(study.factors, counted->factor, &Factor::name);
  StudyDesign design = study.designs[chosen.planned.number];
  std::optional<std::size_t>& level =
      design.levels[static_cast<std::size_t>(factor - study.factors.begin())];
  const Level own = factor->levels[level.value_or(0)];
  const auto most = static_cast<int>(own.number.value_or(0.0));
  for (int count = std::max(1, most - kMostSmallerCounts); count < most; ++count) {
    if (std::ranges::count(factor->levels, count, &Level::number) > 0) continue;
    level = factor->levels.size();
    factor->levels.push_back(
        level_of_count(own.changes.front().path, std::to_string(count), count));
    study.designs.push_back(design);
  }
}

}  // namespace

void plan_first_year(Purchase& purchase, const LoadedStudy& loaded, const PurchaseWork& work) {
  if (!purchase.sure || !purchase.chosen || purchase.horizon_s <= kYear_s) return;
  const Candidate& chosen = purchase.designs[*purchase.chosen];
  LoadedStudy shorter = loaded;
  if (!shorter.study || purchase.designs.size() < 2 || !load_grows(*chosen.compiled->topology))
    return;
  add_smaller_counts(*shorter.study, chosen);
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
  if (result.sure && result.chosen && result.chosen != purchase.chosen)
    purchase.of_first_year = options_of_design(*shorter.study, *result.chosen);
}

}  // namespace nines
