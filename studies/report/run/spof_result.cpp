#include "studies/report/run/spof_result.hpp"

#include <algorithm>
#include <set>

namespace nines::report {

const SingleFailureEffects& typical_effects_of(const SpofResult& result,
                                               const std::string& service) {
  static const SingleFailureEffects kNone;
  const auto found = result.added_by_typical_values.find(service);
  return found == result.added_by_typical_values.end() ? kNone : found->second;
}

AssumptionList assumptions_behind_effects(const SpofResult& result,
                                          const SingleFailureEffects& added) {
  AssumptionList measured;
  AssumptionList behind;
  std::set<std::string> components;
  for (const SimulatedSpof& spof : added.spofs) components.insert(spof.name);
  for (const SelfRecoveringOutage& pause : added.self_recovering_outages)
    components.insert(pause.component_name);
  for (const Assumption& assumption : result.assumptions) {
    const HiddenHarm harm = assumption.idealisation->harm;
    const bool needs_spof = harm == HiddenHarm::lost_writes || harm == HiddenHarm::failures;
    if (!assumption.has_typical_values() || components.empty() ||
        (needs_spof && added.spofs.empty()))
      continue;
    measured.push_back(&assumption);
    if (std::ranges::any_of(assumption.affected_names,
                            [&](const std::string& name) { return components.contains(name); }))
      behind.push_back(&assumption);
  }
  return behind.empty() ? measured : behind;
}

std::vector<std::string> names_of_spofs(const SingleFailureEffects& effects) {
  std::vector<std::string> names;
  for (const SimulatedSpof& spof : effects.spofs) names.push_back(spof.name);
  return names;
}

}  // namespace nines::report
