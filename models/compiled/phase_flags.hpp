// The state variables with which a reaction tells that its group is in a downtime phase.
#pragma once

#include <string>

#include "engine/contract/builder.hpp"
#include "models/compiled/compiled.hpp"

namespace nines {

/// Adds `phase` to `group`, with a flag that is 0 during the phase, and returns the flag's signal.
/// `name_suffix` tells the flags of the members apart.
inline SignalId add_downtime_phase(CompiledGroup& group, DowntimePhase phase, ModelBuilder& model,
                                   const std::string& name_suffix = "") {
  const VariableId flag =
      model.add_variable({group.name + "/" + key_of(phase) + name_suffix, 0, 1, 1});
  group.downtime_phases.push_back({model.nonzero_signal(flag), phase});
  return group.downtime_phases.back().signal;
}

/// Returns the flag that was added for `phase` after `earlier` others, or kNone if there is none.
inline VariableId phase_flag(const CompiledGroup& group, DowntimePhase phase,
                             const ModelBuilder& model, std::size_t earlier = 0) {
  for (const PhaseSignal& added : group.downtime_phases) {
    if (added.phase == phase && earlier-- == 0) return model.variable_tested_by(added.signal);
  }
  return kNone<VariableId>;
}

}  // namespace nines
