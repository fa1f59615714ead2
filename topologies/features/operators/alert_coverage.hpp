// Alert coverage: finds out at compile time which failures and bad releases an alert can detect.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <utility>

#include "engine/contract/what_if_state.hpp"
#include "topologies/features/operators/alert_targets.hpp"

namespace nines {

using CompileTopology = std::unique_ptr<System> (*)(const Topology&);

/// Evaluates alert conditions on a copy of the model without crews, in the worst state that a
/// single cause can produce. If the condition is false even then, the alert misses that cause.
class AlertDetectionChecker {
 public:
  AlertDetectionChecker(const Topology& topology, CompileTopology compile);

  /// True if `alert` fires when every component that it watches has the non-fatal failure `mode`.
  bool detects_failure(std::size_t alert, std::size_t component, const std::string& mode);
  /// True if `alert` fires once the bad release has spread as far as it can.
  bool detects_bad_release(std::size_t alert, const PlannedWork& release);

 private:
  bool condition_holds(std::size_t alert, const WhatIfState& state) const;

  Topology topology_;
  std::unique_ptr<System> system_;
  std::vector<std::vector<AlertTarget>> targets_by_alert_;
  std::map<std::pair<std::size_t, std::string>, bool> detects_failure_cache_;
};

}  // namespace nines
