// Finds the margins of the chosen design, and checks whether it wins only through an ideal default.
#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/planning/purchase/purchase.hpp"
#include "studies/simulation/run/assumption_check.hpp"
#include "studies/simulation/run/runner.hpp"

namespace nines {
namespace {

bool typical_values_do_harm(const Assessment& estimates) {
  constexpr double kNotableChange = 0.01;
  const auto has_grown = [](const TypicalServiceFigures& s) {
    return s.downtime_s.has_grown_by(0.0) || s.failed_request_time_s.has_grown_by(0.0) ||
           s.loses_more_writes();
  };
  const auto is_met_less_often = [](const ObjectiveEstimate& o) {
    return o.with_typical_values &&
           o.with_typical_values->met_probability.value < o.met_probability.value - kNotableChange;
  };
  return std::ranges::any_of(estimates.assumption_effects.services, has_grown) ||
         std::ranges::any_of(estimates.objectives, is_met_less_often);
}

/// Returns nullopt if interrupted.
std::optional<PlanResult> select_with_typical_values(const PurchaseAnalysis& purchase,
                                                     LoadedStudy loaded,
                                                     const PurchaseAnalysisOptions& options) {
  loaded.study->uses_typical_values = true;
  loaded.study->plan_settings.max_runs_per_design = max_runs_per_trial(purchase);
  DesignCache designs(loaded);
  PlanScheduler scheduler(designs, nullptr);
  if (!run_scheduler(scheduler, options.workers)) return std::nullopt;
  return scheduler.result();
}

}  // namespace

void check_choice(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                  const PurchaseAnalysisOptions& options) {
  if (!purchase.chosen_index && purchase.has_orders_by_arithmetic()) {
    purchase.budget_changes = find_budget_changes(
        *purchase.search->sizes_by_design[*purchase.chosen_or_closest_design_index].ladder,
        options.workers);
  }
  if (!purchase.chosen_index || !loaded.study) return;
  if (purchase.search) {
    const SearchSummary::Size& size = purchase.search->sizes_by_design[*purchase.chosen_index];
    if (size.ladder) purchase.margins = find_margins(*size.ladder, size.position, options.workers);
    append(purchase.margins.decided_by, size.reasons);
  }
  const CandidateDesign& chosen = purchase.designs[*purchase.chosen_index];
  TypicalChoice& typical =
      purchase.typical_choice.emplace(TypicalChoice{chosen.assessment.estimates});
  name_assumptions_that_matter(*chosen.assessment.driver, options.workers, typical.estimates);
  // Typical values only make designs worse, so a design that they leave alone still wins.
  if (!typical_values_do_harm(typical.estimates)) return;
  const auto result = select_with_typical_values(purchase, loaded, options);
  if (!result) return;
  const DesignStatus status = result->designs[*purchase.chosen_index].status;
  typical.is_different = status == DesignStatus::infeasible || status == DesignStatus::costs_more;
  typical.chosen_index = result->chosen_index;
}

}  // namespace nines
