// Shows what load growth costs, by repeating the plan with a horizon of one year.
#include <algorithm>

#include "studies/planning/purchase/purchase.hpp"
#include "studies/simulation/run/runner.hpp"
#include "topologies/features/load/load.hpp"

namespace nines {
namespace {

constexpr int kMaxSmallerDesigns = 32;

/// Adds variants of the chosen design with fewer components, if the study has a `count` factor. The
/// study's own counts were picked for the whole asset lifetime, so they may all be too large.
void add_designs_with_fewer_components(Study& study, const CandidateDesign& chosen) {
  const auto count_setting =
      std::ranges::find(chosen.factor_settings, FactorSetting::Kind::count, &FactorSetting::kind);
  if (count_setting == chosen.factor_settings.end()) return;
  const auto factor = std::ranges::find(study.factors, count_setting->factor_name, &Factor::name);
  StudyDesign design = study.designs[chosen.assessment.design_index];
  std::optional<std::size_t>& level =
      design.level_index_by_factor[static_cast<std::size_t>(factor - study.factors.begin())];
  const FactorLevel chosen_level = factor->levels[level.value_or(0)];
  if (!resizes_component_range(chosen_level)) return;
  const auto chosen_count = static_cast<int>(chosen_level.numeric_value.value_or(0.0));
  for (int count = std::max(1, chosen_count - kMaxSmallerDesigns); count < chosen_count; ++count) {
    if (std::ranges::count(factor->levels, count, &FactorLevel::numeric_value) > 0) continue;
    level = factor->levels.size();
    factor->levels.push_back(make_component_count_level(chosen_level.topology_changes.front().path,
                                                        std::to_string(count), count));
    study.designs.push_back(design);
  }
}

}  // namespace

void find_best_design_for_one_year_horizon(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                                           const PurchaseAnalysisOptions& options) {
  if (!purchase.is_conclusive || !purchase.chosen_index || purchase.horizon_s <= kYear_s) return;
  const CandidateDesign& chosen = purchase.designs[*purchase.chosen_index];
  LoadedStudy one_year_study = loaded;
  if (!one_year_study.study || purchase.designs.size() < 2 ||
      !has_load_growth(*chosen.compiled->topology))
    return;
  add_designs_with_fewer_components(*one_year_study.study, chosen);
  PlanSettings& settings = one_year_study.study->plan_settings;
  settings.horizon_s = kYear_s;
  // One-year runs are shorter, so more of them fit in the simulated time that the plan used.
  const double equivalent_runs =
      static_cast<double>(purchase.plan_run_count) * purchase.horizon_s / kYear_s;
  settings.max_runs_per_design =
      std::min(settings.max_runs_per_design, static_cast<std::uint64_t>(equivalent_runs));
  DesignCache designs(one_year_study);
  PlanScheduler scheduler(designs, nullptr);
  if (!run_scheduler(scheduler, options.workers)) return;
  const PlanResult result = scheduler.result();
  if (result.is_conclusive && result.chosen_index && result.chosen_index != purchase.chosen_index) {
    purchase.best_design_for_first_year =
        factor_settings_of(*one_year_study.study, *result.chosen_index);
  }
}

}  // namespace nines
