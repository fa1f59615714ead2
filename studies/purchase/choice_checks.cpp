// Checks whether the chosen design wins only through an ideal default.
#include <algorithm>

#include "studies/purchase/purchase.hpp"
#include "studies/run/assumption_check.hpp"
#include "studies/study/runner.hpp"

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
  const std::atomic<bool> never_interrupted = false;
  if (!run_on_threads(scheduler, designs, options.threads,
                      options.interrupted != nullptr ? *options.interrupted : never_interrupted))
    return std::nullopt;
  return scheduler.result();
}

}  // namespace

void check_choice(PurchaseAnalysis& purchase, const LoadedStudy& loaded,
                  const PurchaseAnalysisOptions& options) {
  if (!purchase.chosen_index || !loaded.study) return;
  CandidateDesign& chosen = purchase.designs[*purchase.chosen_index];
  const LazilyCompiledTopology& topology = *chosen.compiled->topology;
  Campaign campaign = chosen.compiled->campaign;
  campaign.threads = options.threads;
  campaign.interrupted = options.interrupted;
  TypicalChoice& typical =
      purchase.typical_choice.emplace(TypicalChoice{chosen.assessment.estimates});
  // The check repeats a quarter of the runs. It must not have fewer than the plan's own check.
  const std::uint64_t runs =
      std::max(chosen.assessment.runs, 4 * typical.estimates.assumption_effects.runs);
  check_assumptions(topology, campaign, runs, typical.estimates);
  typical.estimates.objectives =
      chosen.assessment.estimates.objectives;  // the plan has judged them
  // Typical values only make designs worse, so a design that they leave alone still wins.
  if (!typical_values_do_harm(typical.estimates)) return;
  const auto result = select_with_typical_values(purchase, loaded, options);
  if (!result) return;
  const DesignStatus status = result->designs[*purchase.chosen_index].status;
  typical.is_different = status == DesignStatus::infeasible || status == DesignStatus::costs_more;
  typical.chosen_index = result->chosen_index;
}

}  // namespace nines
