// Compiles services into the model: the signal that a service is available, and the rates at which
// it serves requests.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/compiled/reachability.hpp"
#include "models/compiled/serving.hpp"

namespace nines {

class ServiceHours;

/// The session measures of a service, for observers.
struct CompiledSessions {
  MeasureId lost_sessions{};
  double population = 0.0;
  SignalId can_start{};       ///< true while new sessions can start
  double starts_per_s = 0.0;  ///< while `can_start`; 0: sessions have no length
};

/// The input for compiling one service: its request paths, dependencies and load.
struct ServiceSpec {
  struct Step {
    ServingGraph::Step::Kind kind = ServingGraph::Step::Kind::one;
    std::vector<const CompiledGroup*> groups;
  };
  struct Path {
    std::vector<Step> steps;
    double offered_per_s = 0.0;
    bool is_read = false;  ///< only reads; several paths of the same class are shards
    /// For cache hits, whose path ends at the cache: the index of the path that the misses take.
    std::optional<std::size_t> miss_path = {};
  };
  std::string name;
  /// For a sub-service (a request class with its own path): the index of its parent's spec.
  std::optional<std::size_t> parent = {};
  std::vector<std::size_t> parent_paths = {};  ///< for each of `paths`: its index in the parent
  /// True for the consumer side of a queue: requests start at the first step, not at the client.
  bool starts_at_queue = false;
  const CompiledComponent* client = nullptr;
  std::vector<Path> paths;
  std::vector<CompiledAnyOf> must_reach;             ///< dependencies of the client
  std::vector<CompiledAnyOf> calls = {};             ///< see `CompiledComponent::calls`
  std::vector<SignalId> conditions;                  ///< further signals that must be true
  std::vector<const CompiledComponent*> depends_on;  ///< components that `conditions` read
  std::vector<const CompiledGroup*> depends_on_groups = {};
  bool has_load = false;
  double min_served_share = 0.0;
  bool allows_partial_outage = false;  ///< shards may fail while the total meets `min_served_share`
  bool reports_overload = false;       ///< adds `not_overloaded`, so overload can count as downtime
  /// Signal and factor of each profile level.
  std::vector<std::pair<SignalId, double>> load_levels;
  /// Surges and growth: each factor multiplies the load while its signal is true.
  std::vector<std::pair<SignalId, double>> load_factors = {};
  std::vector<double> hourly_load;  ///< mean factor of the profile in each hour of the week
};

/// The support of a service: all components that can fail and affect it. The network, which may be
/// most of the support, is stored once and shared by all services.
class SupportSet {
 public:
  using ComponentList = std::vector<const CompiledComponent*>;
  SupportSet() = default;
  /// Both lists must be sorted by name, and disjoint.
  explicit SupportSet(ComponentList exclusive, std::shared_ptr<const ComponentList> shared = {})
      : exclusive_(std::move(exclusive)), shared_(std::move(shared)) {}

  std::size_t size() const { return exclusive_.size() + (shared_ ? shared_->size() : 0); }
  ComponentList in_name_order() const;

 private:
  ComponentList exclusive_;
  std::shared_ptr<const ComponentList> shared_;
};

/// A compiled service: the signals and numbers that observers read, and the data for attribution.
struct CompiledService {
  std::string name;
  std::optional<std::size_t> parent;
  SignalId available{};
  /// True if the service would be available with instant failover. Cut sets are minimised on this.
  SignalId ideally_available{};
  /// Variants of the two signals above that are also false during overload. kNone: not requested.
  SignalId not_overloaded = kNone<SignalId>;
  SignalId ideally_not_overloaded = kNone<SignalId>;
  bool has_load = false;
  /// Failed requests count against the availability objective, as `serves_at_least` is not set.
  bool counts_failed_requests = false;
  bool may_be_stale = false;                      ///< replicas with missing writes may answer
  bool has_response_times = false;                ///< true for a single path with a load
  EvaluationId evaluation = kNone<EvaluationId>;  ///< computes its `ServiceNumbers`; kNone: no load
  std::uint32_t first_number = 0;
  std::shared_ptr<const ResponseRegistry> responses;
  std::shared_ptr<const ServingGraph> serving;  ///< null if the service has no load
  /// By vertex of `serving`: the component, or null if this service's requests never pass it.
  std::vector<const CompiledComponent*> vertices = {};
  /// Groups whose `GroupUsage` the same evaluation computes, each with its first number's index.
  std::vector<std::pair<const CompiledGroup*, std::uint32_t>> group_usages = {};
  std::optional<CompiledSessions> sessions;
  /// The hours in which downtime has a cost. Null: all hours.
  std::shared_ptr<const ServiceHours> priced_hours = {};
  SupportSet support;
  /// A delay, such as a failover or a restore, that can keep the service down with nothing failed.
  struct Wait {
    SignalId signal{};               ///< false during the wait
    std::string label;               ///< e.g. "array: restore"
    bool is_member_absence = false;  ///< one component is out: "web-1: planned work"
  };
  std::vector<Wait> waits;
  /// A job that an on-call crew does for the service. The cell holds the phase of the job.
  struct CrewJobState {
    ModeId repaired_mode = kNone<ModeId>;  ///< kNone: the job is not a repair
    CellId phase{};
  };
  std::vector<CrewJobState> crew_jobs;
  /// Signals of roles, rotation and pauses. The search for cut sets assumes that all are true.
  std::vector<SignalId> role_signals;
  /// All components in the system that can be left without a host, or be scaled in.
  std::shared_ptr<const std::vector<const CompiledComponent*>> movable_components = {};
  std::vector<std::size_t> groups = {};  ///< indices into `System::groups` of the groups it uses
};

/// Labels for outages that no failed component or wait explains; see cut_finder.hpp.
inline constexpr const char* kLoadOnlyLabel = "load";
inline constexpr const char* kMisplacedRoleLabel = "roles that nobody moves";
inline constexpr const char* kNoHostLabel = "waiting for a host";
inline constexpr const char* kNoMembersLabel = "waiting for new members";
inline constexpr const char* kManySetsLabel = "one of many sets, each seldom";

/// Orders groups by name, so that iteration does not depend on addresses.
struct GroupNameLess {
  bool operator()(const CompiledGroup* a, const CompiledGroup* b) const {
    return a->name < b->name;
  }
};
using CouldServeSignals = std::map<const CompiledGroup*, std::vector<SignalId>, GroupNameLess>;

/// Compiles all services. One with no network, load or roles becomes a tree of gates. The others
/// use an evaluation, one for each set of services that share capacity. In a large network, a
/// separate evaluation computes reachability for all of them. Fills `could_serve`, by group and
/// member, for the groups whose members have roles.
std::vector<CompiledService> compile_services(const std::vector<ServiceSpec>& specs,
                                              const NetworkGraph& graph, ModelBuilder& model,
                                              CouldServeSignals& could_serve);

}  // namespace nines
