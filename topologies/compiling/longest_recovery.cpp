#include "topologies/compiling/longest_recovery.hpp"

#include <algorithm>

namespace nines {

double longest_mean_recovery_s(const System& system) {
  const Model& model = *system.model;
  double longest_s = 0.0;
  for (const FailureMode& mode : model.failure_modes) {
    const Component& component = model.components[index(mode.component)];
    const double restart_s = component.restart_time == kNone<DistributionId>
                                 ? 0.0
                                 : model.distribution(component.restart_time).mean();
    const double repair_s = model.distribution(mode.repair_time).mean();
    longest_s = std::max(longest_s, repair_s + restart_s);
  }
  for (const CompiledGroup& group : system.groups) {
    longest_s = std::max(longest_s, group.longest_mean_recovery_delay_s);
  }
  return longest_s;
}

}  // namespace nines
