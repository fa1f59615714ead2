// Alerting, modelled on Prometheus and Alertmanager: when an alert fires, and when an operator acts
// on its notification.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// Returns the schema of an entry of `alerts`.
std::shared_ptr<const MapSchema> alert_schema();

/// Returns the time from the first evaluation at which the alert's rule holds until it fires.
double pending_duration_s(const Settings& alert);
/// Returns true if a sample expires before the next scrape, which resets a pending alert.
bool has_sample_gaps(const Settings& alert);

/// The condition that an alert checks for one target: down, over a threshold, or lagging.
struct AlertCondition {
  std::string name;
  /// False while the target is down; kNone: a metric is watched.
  SignalId is_healthy = kNone<SignalId>;
  SignalId up = kNone<SignalId>;  ///< the component has not failed itself; kNone for other targets
  std::vector<ModeId> timeout_modes;  ///< failure modes in which a scrape times out
  /// The alert is silenced while one of these is false: the target was taken out on purpose.
  std::vector<SignalId> expected_up;
  /// For a metric alert: the evaluation whose numbers `exceeds_threshold` reads.
  EvaluationId evaluation = kNone<EvaluationId>;
  std::function<bool(const StateView&)> exceeds_threshold;
  CellId missing_writes = kNone<CellId>;  ///< for a lag alert: not 0 while the replica is behind

  bool is_met(const StateView& state) const;
};

struct CompiledAlert {
  struct TargetSignals {
    SignalId acknowledged{};     ///< the alert fires and an operator acts on its notification
    SignalId condition_clear{};  ///< the alert condition is not met
  };
  std::vector<TargetSignals> targets;
  CellId false_alarm = kNone<CellId>;  ///< not 0 while a false alarm awaits diagnosis
};
CompiledAlert compile_alert(const std::string& name, const Settings& alert,
                            std::vector<AlertCondition> conditions,
                            const std::vector<SignalId>& dependencies, ModelBuilder& model);

}  // namespace nines
