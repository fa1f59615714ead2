#include "topologies/features/failures/faults.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/mechanisms/failures/scripted_faults.hpp"
#include "topologies/features/targets.hpp"

namespace nines {
namespace {

/// Adds a scripted fault on component `c`. Returns false if it is rejected with an error.
bool add_scripted_fault(Topology& topology, const ResolvedEntry& entry, const FaultSpec& s,
                        std::size_t c, Diagnostics& diagnostics) {
  const TopologyComponent& component = topology.components[c];
  const FailureSpec* imitated = nullptr;
  if (s.mode) {
    std::vector<std::string> modes;
    for (const FailureSpec& mode : component.failure_modes()) {
      modes.push_back(mode.name.name);
      if (mode.name.name == *s.mode) imitated = &mode;
    }
    if (imitated == nullptr) {
      diagnostics.add_error(
          s.mode.value_span,
          Message("'{}' has no failure mode '{}'", component.declared_name(), *s.mode),
          suggestion_for(*s.mode, modes));
      return false;
    }
    if (s.effect) {
      diagnostics.add_error(s.effect.key_span,
                            "a fault has both 'mode' and 'effect'; expected only one of them");
    }
  } else if (!s.duration.has_value_or_is_invalid()) {
    diagnostics.add_error(
        entry.name.span,
        "a fault without 'mode' requires 'for', the time until the fault is repaired",
        write_hint("for: 10min"));
    return false;
  }
  if (imitated != nullptr && imitated->strike) {
    diagnostics.add_ineffective_key_error(s.duration,
                                          "a common-cause failure ('strike') is instantaneous");
  }
  topology.scripted_faults.push_back({c, s, entry.settings, scripted_failure_mode(s, imitated)});
  return true;
}

}  // namespace

void read_scripted_faults(Topology& topology, NameResolver& names, Diagnostics& diagnostics) {
  for (const ResolvedEntry& entry : topology.resolved_document->section_entries("faults")) {
    const auto s = read_spec<FaultSpec>(*entry.settings);
    const std::vector<std::size_t> components = select_components(topology, s.of, names);
    for (const std::size_t c : components) {
      if (!add_scripted_fault(topology, entry, s, c, diagnostics)) break;
      topology.scripted_faults.back().shares_schedule_with_previous_fault = c != components.front();
    }
  }
}

void compile_all_scripted_faults(const Topology& topology, System& system, ModelBuilder& model) {
  std::map<std::size_t, std::size_t> fault_count_by_component;  // scripted faults compiled so far
  std::vector<ScriptedFault> faults;
  for (const TopologyScriptedFault& fault : topology.scripted_faults) {
    const CompiledComponent& component = system.components[fault.component];
    const std::size_t first_scripted = topology.components[fault.component].spec->failures.size();
    const CompiledFailureMode& mode =
        component.failure_modes[first_scripted + fault_count_by_component[fault.component]++];
    if (!fault.shares_schedule_with_previous_fault) {
      faults.push_back(
          {component.name + "/" + mode.name + " begins", schedule_of(*fault.spec.when)});
    }
    faults.back().failure_modes.push_back(mode.id);
    model.allow_reaction_control(component.id);
  }
  compile_scripted_faults(faults, model);
}

}  // namespace nines
