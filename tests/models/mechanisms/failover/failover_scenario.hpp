// Test helper: one run of a topology with scripted faults, which a test advances step by step.
#pragma once

#include <algorithm>
#include <memory>
#include <string>

#include "engine/run/simulator.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "tests/support/support.hpp"

namespace nines::test {

/// Inspects the group named "g" and the first service.
class FailoverScenario {
 public:
  explicit FailoverScenario(const std::string& text)
      : system_(compile(topology_from_yaml(text))), simulator_(*system_->model, {}) {
    simulator_.begin_run(0);
  }
  FailoverScenario& at(double t_s) {
    simulator_.advance(t_s);
    return *this;
  }
  bool is_up() const { return simulator_.value(system_->services[0].available); }
  /// Returns the names of the active members, separated by spaces.
  std::string active() const {
    std::string names;
    for (const CompiledGroup::Member& member : group().members) {
      if (simulator_.variable(member.active) == 0) continue;
      if (!names.empty()) names += ' ';
      names += member.name();
    }
    return names;
  }
  /// Returns the first downtime phase that the group is in, or "".
  std::string phase() const {
    for (const PhaseSignal& wait : group().downtime_phases) {
      if (!simulator_.value(wait.signal)) return key_of(wait.phase);
    }
    return "";
  }

 private:
  const CompiledGroup& group() const {
    return *std::ranges::find(system_->groups, "g", &CompiledGroup::name);
  }

  std::unique_ptr<System> system_;
  Simulator simulator_;
};

/// Returns the steady-state unavailability of the first service, with all times exponential.
inline double markov_unavailability(const std::string& text) {
  const auto system = compile(topology_from_yaml(text), DistributionForm::memoryless);
  return solve_exact(*system, {}).services[0].unavailability;
}

}  // namespace nines::test
