// Requests in flight: when a member stops, the requests that it has not finished fail. By Little's
// law, their number is the member's request rate times the mean time that a request has left.
#pragma once

#include <string>
#include <vector>

#include "models/declarations/declaration.hpp"
#include "models/services/service.hpp"
#include "models/specs/maintenance_spec.hpp"

namespace nines {

/// Declares the `request_duration` key of a maintenance task.
Parameter request_duration_key();

/// Adds the variable with which `InFlightRequests` measures the component's request rate, unless
/// the component already has it. Call before the services are compiled.
void prepare_request_rate_probe(CompiledComponent& component, ModelBuilder& model);

/// Counts the requests that one maintenance task cuts off. It is part of that task's reaction.
///
/// A service reports only its total rate. To find one component's part, on any route and with any
/// load balancing, a *probe* makes a small share of the component's responses fail, reads the drop
/// in each service's served rate, and is switched off again before any time passes.
/// Each stop fails r * E[min(U, max(0, D - g))] requests, where r is the member's rate, D the
/// request duration, g `grace` minus `clients_follow`, and U the time between two stops. Tasks and
/// tiers count separately, up to the offered requests. The requests are not retried, and affect
/// neither downtime, response times nor the length of the drain. A host's rate is that of its
/// guests, even if a budget delays their eviction.
class InFlightRequests {
 public:
  struct Probe {
    VariableId is_off{};
    /// For a hosted component: true while it runs on the host that stops. kNone: it always stops.
    SignalId is_on_host = kNone<SignalId>;
  };
  /// Returns the probe of a component that `prepare_request_rate_probe` has prepared.
  static Probe probe_of(const CompiledComponent& component, SignalId is_on_host,
                        const ModelBuilder& model);

  /// Adds a measure to each of the `services` that has a workload. `start_timer` starts the task.
  /// `rollouts_per_stop` exceeds 1 if each rollout stops only some of the members.
  InFlightRequests(const std::string& name, const MaintenanceSpec& spec, double rollouts_per_stop,
                   TimerId start_timer, std::vector<CompiledService>& services,
                   ModelBuilder& model);

  /// Counts the requests of the probed components that will outlast the grace period. Call when
  /// their drain begins, while they still get their share of the requests.
  void count_failures(ReactionContext& context, const std::vector<Probe>& probes) const;

 private:
  struct Service {
    SignalFunctionId metrics_source{};
    std::size_t served_rate_index = 0;
    MeasureId failed_requests{};
  };
  std::vector<Service> services_;
  double mean_overrun_s_ = 0.0;  ///< requests that a stop cuts off, divided by the request rate
};

}  // namespace nines
