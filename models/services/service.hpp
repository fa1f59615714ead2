// Compiles services into the model: the signal that a service is available, and the rates at which
// it serves requests.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/serving/reachability.hpp"
#include "models/serving/service_wiring.hpp"
#include "models/serving/serving.hpp"

namespace nines {

class ServedFleet;
class ServiceHours;
enum class EvaluationMethod : std::uint8_t;

/// An immutable list whose copies share their items. Thousands of shards may have the same list.
template <class T>
class SharedList {
 public:
  SharedList() = default;
  // NOLINTNEXTLINE(google-explicit-constructor)
  SharedList(std::vector<T> items)
      : items_(std::make_shared<const std::vector<T>>(std::move(items))) {}
  // NOLINTNEXTLINE(google-explicit-constructor)
  operator const std::vector<T>&() const { return *items_; }

  auto begin() const { return items_->begin(); }
  auto end() const { return items_->end(); }
  const T* data() const { return items_->data(); }
  std::size_t size() const { return items_->size(); }
  bool empty() const { return items_->empty(); }
  const T& operator[](std::size_t i) const { return (*items_)[i]; }

 private:
  std::shared_ptr<const std::vector<T>> items_ = std::make_shared<const std::vector<T>>();
};

/// The session measures of a service, for observers.
struct SessionMeasures {
  MeasureId lost_sessions{};
  double concurrent_sessions = 0.0;
  SignalId can_start_sessions{};  ///< true while new sessions can start
  double starts_per_s = 0.0;      ///< while `can_start_sessions`; 0: no session length is set
};

/// All components that can fail and thereby affect a service. The network, which may be most of
/// them, is stored once and shared by all services.
class RelevantComponents {
 public:
  using ComponentList = std::vector<const CompiledComponent*>;
  RelevantComponents() = default;
  /// Both lists must be sorted by name, and disjoint.
  explicit RelevantComponents(ComponentList exclusive,
                              std::shared_ptr<const ComponentList> shared = {})
      : own_components_(std::move(exclusive)), shared_network_components_(std::move(shared)) {}

  std::size_t size() const {
    return own_components_.size() +
           (shared_network_components_ ? shared_network_components_->size() : 0);
  }
  ComponentList in_name_order() const;
  bool has_failure_mode(const auto& predicate) const {
    const auto has_mode = [&](const CompiledComponent* component) {
      return std::ranges::any_of(component->failure_modes, predicate);
    };
    return std::ranges::any_of(own_components_, has_mode) ||
           (shared_network_components_ &&
            std::ranges::any_of(*shared_network_components_, has_mode));
  }

 private:
  ComponentList own_components_;
  std::shared_ptr<const ComponentList> shared_network_components_;
};

/// A compiled service: the signals and rates that observers read, and data to attribute downtime.
struct CompiledService {
  std::string name;
  std::optional<std::size_t> parent_service_index;
  /// An earlier sub-service that always has the same availability and request rates, such as a
  /// shard with the same replicas.
  std::optional<std::size_t> equal_service_index;
  EvaluationMethod evaluation_method{};
  SignalId available{};
  /// Ignores failover delays. Cut sets are minimised against this signal.
  SignalId available_with_instant_failover{};
  /// If not null, the service is `available` while it has all guests of this fleet, and its
  /// downtime counts with the share of them that is down.
  std::shared_ptr<const ServedFleet> fleet = {};
  bool has_load = false;  ///< it has request rates: of its workload, or else of an even load
  bool has_workload = false;
  /// Failed requests are downtime, in proportion to their share. False with `serves_at_least`.
  bool counts_partial_outages = false;
  bool may_serve_stale_reads = false;   ///< replicas with missing writes may answer
  bool has_response_times = false;      ///< true for a single path with a load
  bool measures_write_latency = false;  ///< writes take that path
  /// Computes the service's `ServiceStateMetrics`; kNone: no load.
  SignalFunctionId metrics_source = kNone<SignalFunctionId>;
  std::uint32_t metrics_offset = 0;
  std::shared_ptr<const ResponseDistributionRegistry> response_time_registry;
  std::shared_ptr<const ServingGraph> serving_graph;  ///< null if the service has no load
  /// By vertex of `serving_graph`: the component, or null if this service's requests never pass it.
  SharedList<const CompiledComponent*> path_component_by_vertex = {};
  /// Groups whose `GroupUsage` is among the outputs of `metrics_source`, each with its offset.
  SharedList<std::pair<const CompiledGroup*, std::uint32_t>> group_usage_offsets = {};
  std::optional<SessionMeasures> sessions;
  /// The requests in flight that fail when one maintenance task stops members.
  struct InFlightFailures {
    MeasureId requests{};
    TimerId maintenance_timer{};  ///< starts the task, and counts as the cause
  };
  std::vector<InFlightFailures> in_flight_failures = {};
  /// The hours in which downtime has a cost. Null: all hours.
  std::shared_ptr<const ServiceHours> downtime_cost_hours = {};
  RelevantComponents relevant_components;
  /// A delay, such as a failover or a restore, that can keep the service down with nothing failed.
  struct Phase {
    SignalId signal{};  ///< false during this delay
    Cause cause;
    bool is_member_absence = false;  ///< the delay is one member's maintenance
  };
  SharedList<Phase> downtime_phases;
  /// A job that an on-call crew does for the service. `phase` holds its `IncidentPhase`.
  struct CrewJobState {
    FailureModeId repaired_mode = kNone<FailureModeId>;  ///< kNone: the job is not a repair
    VariableId phase{};
    bool operator==(const CrewJobState&) const = default;
  };
  std::vector<CrewJobState> crew_jobs;
  /// A stock of spares from which components of the service are repaired.
  struct SpareStock {
    std::string crew;
    MeasureId stockouts{};
  };
  std::vector<SpareStock> spare_stocks = {};
  /// Signals that a member is active or in rotation, or a group unpaused. Cut sets assume all true.
  SharedList<SignalId> active_role_signals;
  /// All components in the system that can be left without a host, or be scaled in.
  std::shared_ptr<const std::vector<const CompiledComponent*>> hosted_or_scaled_components = {};
  std::vector<std::size_t> group_indices =
      {};  ///< indices into `System::groups` of the groups it uses
  std::vector<MeasureId> permanent_losses = {};  ///< of those groups
};

using CouldServeSignals = std::map<const CompiledGroup*, std::vector<SignalId>, GroupNameLess>;

/// Compiles all services, as evaluation_plan.hpp describes. Fills `could_serve`, by group and
/// member, for the groups that track which members are active.
std::vector<CompiledService> compile_services(const std::vector<ServiceWiring>& specs,
                                              const NetworkGraph& graph, ModelBuilder& model,
                                              CouldServeSignals& could_serve);

}  // namespace nines
