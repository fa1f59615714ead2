// Hosts: components that run on other components and are rescheduled when their host is lost, as
// Kubernetes pods are on worker nodes.
#pragma once

#include <array>
#include <functional>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

Parameter runs_on_key();
/// Declares the `room` key of a host.
Parameter host_capacity_key();

/// A host's capacity, or a component's request for it: {components, CPUs, bytes of memory}.
using HostResources = std::array<double, 3>;
/// Returns the host's capacity (YAML key `room`). A limit that is not given is infinite.
HostResources host_capacity_of(const Settings& host);
HostResources resource_requests_of(const Settings& runs_on);

/// A component that runs on one of several hosts.
struct HostedComponent {
  const CompiledComponent* component = nullptr;
  std::vector<const CompiledComponent*> candidate_hosts;
  VariableId current_host_number =
      kNone<VariableId>;                    ///< 1 + index into `candidate_hosts`; 0: not placed
  VariableId is_ready = kNone<VariableId>;  ///< 0 while the component starts on its host
  std::vector<SignalId> is_on_host = {};    ///< by host: true while the component is placed there
  HostResources resource_requests = {1.0, 0.0, 0.0};
  bool can_move = true;
  /// For a component that cannot move: 1 until it is evicted from a draining host. kNone if it can
  /// move or has no disruption budget.
  VariableId blocks_host_drain = kNone<VariableId>;
  /// Start-up time, once placed, of a member that autoscaling adds. Null: no autoscaling.
  DistributionPtr scale_out_startup_time = nullptr;
  /// Probability that one attempt to start a member added by autoscaling fails.
  double start_failure_probability = 0.0;
  /// A PodDisruptionBudget: a drain evicts the component only if enough members stay healthy.
  struct DisruptionBudget {
    std::function<int(std::size_t member_count)> min_healthy;
    std::vector<SignalId> healthy;            ///< by member: it is serving and has all its data
    SignalId self_healthy = kNone<SignalId>;  ///< this component's entry of `healthy`
    std::vector<SignalId> is_present = {};    ///< by member; empty: no autoscaling
  };
  std::vector<DisruptionBudget> disruption_budgets = {};
};

/// Places `component` on `hosts[first_host]`, and adds its host-up and started signals.
HostedComponent place_on_host(CompiledComponent& component,
                              std::vector<const CompiledComponent*> hosts, std::size_t first_host,
                              ModelBuilder& model);

/// Adds the reaction that moves `hosted` to the host with the fewest components when its own host
/// is lost or drained. `all_hosted` includes `hosted`. A move needs `scheduler_up` (kNone: always).
/// `capacities` is by host. `capacity_freed_toggle` flips when a component leaves a host; it is
/// kNone if no host has a capacity limit.
void compile_rescheduling(const HostedComponent& hosted,
                          const std::vector<const HostedComponent*>& all_hosted,
                          SignalId scheduler_up, const std::vector<HostResources>& capacities,
                          VariableId capacity_freed_toggle, const Settings& settings,
                          ModelBuilder& model);

}  // namespace nines
