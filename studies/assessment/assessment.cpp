#include "studies/assessment/assessment.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "studies/estimate/objectives.hpp"
#include "studies/estimate/undersampled.hpp"
#include "studies/rare_events/estimates/combine.hpp"

namespace nines {
namespace {

void add_unchecked_assumptions(const Topology& topology, Assessment& assessment) {
  AssumptionEffects& effects = assessment.assumption_effects;
  for (Assumption& assumption : find_assumptions(topology))
    effects.assumptions.push_back({std::move(assumption)});
  for (ObjectiveEstimate& objective : assessment.objectives) {
    objective.has_unchecked_assumptions = effects.are_unchecked();
    objective.has_unsimulated_violations =
        objective.effective_met_probability().value >= 1.0 &&
        std::ranges::any_of(effects.assumptions,
                            [&](const Assumption& a) { return hides_violations_of(a, objective); });
  }
}

}  // namespace

Assessment assess(const SimulatedDesign& design, EstimateDetail detail) {
  const auto& [topology, system, campaign, outcome, check] = design;
  CHECK(!check || check->summary.runs == outcome.summary.runs, "the check is of other runs");
  Assessment assessment{estimate(system, campaign, outcome, detail)};
  CHECK(outcome.summary.runs == 0 || assessment.services.size() == system.services.size(),
        "estimates of {} services", assessment.services.size());
  if (topology != nullptr) {
    add_unchecked_assumptions(*topology, assessment);
    warn_of_undersampled_cut_sets(*topology, system, campaign, outcome.summary, assessment);
  }
  if (check && check->rare_event_summary) {
    warn_of_undersampled_causes(system, campaign, *check, assessment);
  } else if (check && !check->branch_plan && check->stop_reason != StopReason::interrupt) {
    warn_of_unchecked_causes(system, campaign, *check, assessment);
  }
  return assessment;
}

}  // namespace nines
