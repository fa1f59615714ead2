// The part of `PlanScheduler` that judges designs on the events that their objectives cover.
#include <algorithm>
#include <functional>

#include "engine/base/lists.hpp"
#include "studies/planning/plan/plan_design.hpp"
#include "studies/simulation/incidents/verdicts.hpp"

namespace nines {

/// A covered event that misses an objective rejects the design; so does an open verdict.
void PlanScheduler::judge_single_events(DesignState& design) const {
  const CompiledDesign& compiled = design.result->design();
  const SingleEvents& events = *design.result->single_events();
  const std::vector<EventVerdict> misses =
      find_event_misses(*compiled.system, compiled.campaign.measure_options.objectives, events);
  design.are_events_judged = true;
  if (!misses.empty() && misses.front().status == Verdict::missed) {
    design.mark_infeasible(key_of(misses.front().objective.kind));
  } else if (!misses.empty() || !events.has_enough_trials) {
    if (design.is_contender()) design.status = DesignStatus::not_shown;
  }
}

/// Makes sure that the events of all contenders up to the cheapest feasible one are judged, a few
/// designs at a time. Returns true if the caller must wait for their trials.
bool PlanScheduler::request_event_trials_of_cheapest() {
  constexpr std::size_t kDesignsTriedTogether = 16;
  std::vector<DesignState*> contenders;
  for (const auto& design : design_states_) {
    if (design->is_contender()) contenders.push_back(design.get());
  }
  std::ranges::stable_sort(contenders, {}, &DesignState::mean_cost_per_year);
  const auto first = std::ranges::find_if(contenders, [](const DesignState* design) {
    return design->awaits_event_verdict() || design->is_feasible();
  });
  if (first == contenders.end() || !(*first)->awaits_event_verdict()) return false;
  std::erase_if(contenders, std::not_fn(&DesignState::awaits_event_verdict));
  for (DesignState* const design : first_n(contenders, kDesignsTriedTogether))
    design->result->request_event_trials();
  return true;
}

}  // namespace nines
