// Alerting, modelled on Prometheus and Alertmanager: when an alert fires, and when an operator acts
// on its notification.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"
#include "models/specs/crew_spec.hpp"

namespace nines {

/// Returns the schema of an entry of `alerts`.
std::shared_ptr<const MapSchema> alert_schema();

/// Returns the time from the first evaluation at which the alert's rule holds until it fires.
/// This is `for`, rounded up to a whole number of evaluations.
double alert_pending_duration_s(const AlertSpec& alert);
/// Returns true if a sample expires before the next scrape, which resets a pending alert.
bool sample_expires_before_next_scrape(const AlertSpec& alert);

/// The condition that an alert checks for one target: down, over a threshold, or lagging.
struct AlertCondition {
  std::string target_name;
  /// False while the monitored target is down. kNone if the alert watches a metric instead.
  SignalId target_healthy = kNone<SignalId>;
  /// True unless the target itself has failed, whatever its dependencies. kNone for non-components.
  SignalId component_up = kNone<SignalId>;
  std::vector<FailureModeId> scrape_timeout_modes;  ///< failure modes in which a scrape times out
  /// Each signal is false while the target is stopped on purpose, which silences the alert.
  std::vector<SignalId> not_silenced_signals;
  /// For a metric alert: computes the values (such as latency) that `exceeds_threshold` reads.
  SignalFunctionId metric_source = kNone<SignalFunctionId>;
  std::function<bool(const StateView&)> exceeds_threshold;
  /// For a lag alert: not 0 while the replica is behind.
  VariableId replica_is_behind = kNone<VariableId>;

  bool is_met(const StateView& state) const;
};

struct CompiledAlert {
  struct TargetSignals {
    SignalId acknowledged{};     ///< the alert fires and an operator acts on its notification
    SignalId condition_clear{};  ///< the alert condition is not met
  };
  std::vector<TargetSignals> targets;
  /// Not 0 while a false alarm awaits diagnosis.
  VariableId false_alarm_active = kNone<VariableId>;
};
CompiledAlert compile_alert(const std::string& name, const AlertSpec& alert,
                            std::vector<AlertCondition> conditions,
                            const std::vector<SignalId>& dependencies, ModelBuilder& model);

}  // namespace nines
