// The compiled form of a topology: its components and groups, with their signals and cells in the
// model. Policies, mechanisms and measures build on these structs, so start here. service.hpp adds
// services, and serving.hpp computes their availability and throughput from the current state.
#pragma once

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/compiled/replica_placement.hpp"
#include "models/declarations/measure.hpp"
#include "models/declarations/settings.hpp"

namespace nines {

/// The properties of a failure mode that services, crews and domains need.
struct CompiledMode {
  std::string name;          ///< e.g. "disk"
  std::string behaves_like;  ///< `name`, or the mode that a scripted fault imitates
  ModeId id{};
  double capacity_factor = 1.0;  ///< below 1: the mode only degrades the component
  double repair_cost = 0.0;      ///< per repair
  double mean_repair_s = 0.0;
  bool destroys_data = false;
  bool human_caused = false;  ///< triggered by human error or by a chaos experiment
  /// How the failed component appears to its peers and clients.
  enum class FailureSign : unsigned char {
    refused,  ///< the process is gone, and its host refuses connections
    hangs,    ///< accepts connections but never responds
    silent,   ///< sends no packets at all
    errors,   ///< responds with errors
    mute,     ///< keeps serving, but stops sending heartbeats and advertisements
  };
  FailureSign sign = FailureSign::refused;
  bool takes_down() const {
    return capacity_factor == 1.0 && common_cause_mode.empty() && sign != FailureSign::mute;
  }
  /// For a domain: the failure mode that this failure triggers in the members. Empty: the members
  /// are only unusable while the domain is down.
  std::string common_cause_mode;
  double common_cause_probability = 1.0;
};

struct CompiledComponent;
struct CompiledGroup;

/// A dependency on a component or on a group. Exactly one pointer is set.
struct CompiledDependency {
  const CompiledComponent* component = nullptr;
  const CompiledGroup* group = nullptr;
};
/// Alternative dependencies, of which at least one must be available and reachable.
using CompiledAnyOf = std::vector<CompiledDependency>;

struct CompiledComponent {
  std::string name;
  ComponentId id = kNone<ComponentId>;  ///< kNone: not part of the model (a client)
  SignalId up = kNone<SignalId>;
  SignalId domains_up = kNone<SignalId>;  ///< all its failure domains are up; kNone: in no domain
  SignalId usable = kNone<SignalId>;      ///< up, with its domains, host and dependencies available
  SignalId host_usable = kNone<SignalId>;  ///< kNone: the component has no host
  SignalId started_on_host = kNone<SignalId>;
  std::vector<SignalId> placed_on;  ///< by candidate host: true while placed on that host
  /// Signals that are false while its data is incomplete, which makes it an unhealthy member.
  std::vector<SignalId> has_data;
  // For a component that can be taken out of service on purpose; otherwise kNone.
  SignalId is_present = kNone<SignalId>;   ///< false while scaled in
  SignalId in_service = kNone<SignalId>;   ///< false while out of service for maintenance
  SignalId not_leaving = kNone<SignalId>;  ///< false once asked to leave, for any reason
  CellId keep_running = kNone<CellId>;     ///< 0: asked to stop for maintenance
  CellId still_needed = kNone<CellId>;     ///< 0: an underused host that is to be removed
  CellId drain_announced = kNone<CellId>;  ///< not 0: the load balancer is notified of a drain
  /// A change of capacity, which takes effect when the named maintenance has updated the component.
  struct Resize {
    std::string maintenance_name;
    SignalId has_old_size{};
    double capacity_factor = 1.0;
  };
  std::vector<Resize> resizes;
  double propagation_delay_s = 0.0;  ///< time for which clients still write to a departing primary
  /// On a host: one signal per movable workload, true while the workload runs here.
  std::vector<SignalId> hosted;
  /// A release that makes `error_share` of the component's responses fail while `is_ok` is false.
  struct ErrorSource {
    std::string release;  ///< name of the release that has the bad version
    SignalId is_ok{};
    double error_share = 0.0;
    std::string cause_label = "bad " + release;
  };
  std::vector<ErrorSource> error_sources;
  /// Signals that are false while the component waits with nothing down, each with a label.
  std::vector<std::pair<SignalId, std::string>> waits;
  std::optional<double> capacity_per_s;
  int concurrency = 1;  ///< number of requests processed at once
  double running_cost_per_s = 0.0;
  double purchase_price = 0.0;  ///< 0 if already owned
  double latency_s = 0.0;       ///< one-way latency of a link or network device
  bool has_restart = false;
  bool forwards = false;
  bool is_switch = false;        ///< forwards within one network segment
  bool direct_attached = false;  ///< storage without a link, which all its users reach
  std::vector<CompiledMode> modes;
  std::vector<const CompiledComponent*> depends_on;  ///< other components that `usable` reads
  std::vector<const CompiledGroup*> depends_on_groups;
  std::vector<CompiledAnyOf> must_reach;  ///< dependencies to reach over the network
  /// All dependencies, local or remote. Requests that fail there also fail at this component.
  std::vector<CompiledAnyOf> calls;
};

/// A source of writes to a group. With a workload, the rate per second is number `rate_number` of
/// `evaluation`. Without one, the rate is one write per second while `available` is true.
struct WriteSource {
  EvaluationId evaluation = kNone<EvaluationId>;
  std::size_t rate_number = 0;
  /// Index of the number for the part of that rate that only former primaries get.
  std::size_t former_primary_number = 0;
  SignalId available = kNone<SignalId>;
  double offered_per_s = 0.0;
  double write_share = 1.0;  ///< fraction of that rate that is writes rather than reads
};

/// A group. It is available while `min_healthy` members are available and all `conditions` hold.
struct CompiledGroup {
  std::string name;
  struct Member {
    const CompiledComponent* component = nullptr;  ///< null if the member is a nested group
    const CompiledGroup* group = nullptr;          ///< null if the member is a component
    SignalId usable{};  ///< the component is usable, or the nested group is available
    std::vector<SignalId> conditions = {};  ///< further requirements, such as complete data
    /// False while the member's data is lost or not fully restored, which makes it unhealthy even
    /// if it runs. kNone: it always has its data.
    SignalId has_data = kNone<SignalId>;
    /// False while the member is missing writes or has a cold cache. It still serves, but
    /// maintenance waits for it. kNone: it never lags.
    SignalId has_caught_up = kNone<SignalId>;
    CellId active = kNone<CellId>;  ///< not 0 while active or in rotation; kNone: always active
    /// Not 0 while the member's share of requests is sent to it, including retries on the same
    /// member. kNone: use `active`.
    CellId receives_requests = kNone<CellId>;
    int ack_votes = 1;  ///< number of votes that this member's acknowledgement counts for
    CellId failover_state = kNone<CellId>;  ///< a `FailoverState`, in a group with failover
    CellId superseded = kNone<CellId>;      ///< not 0 while still active although another took over
    CellId cache_warm = kNone<CellId>;      ///< 0 while the member's cache is empty
    CellId missing_writes = kNone<CellId>;  ///< not 0 while its responses are stale
    CellId is_lagging = kNone<CellId>;      ///< not 0 while missing writes; read by alerts
    /// The route by which writes reach a replica.
    struct ReplicationFeed {
      const CompiledComponent* stream = nullptr;      ///< null: no replication stream is declared
      const Settings* settings = nullptr;             ///< the settings of `stream`
      std::optional<std::size_t> source_member = {};  ///< nullopt: fed by the primary
      /// Acknowledged writes not yet received; kNone: not tracked.
      FluidId backlog = kNone<FluidId>;
      FluidId unsent_writes = kNone<FluidId>;  ///< not yet sent by an asynchronous stream
    };
    ReplicationFeed feed = {};
    const std::string& name() const { return component != nullptr ? component->name : group->name; }
  };
  std::vector<Member> members;
  int min_healthy = 1;
  /// The same members as seen by reads or by a queue's consumers, if their requirements differ from
  /// those of writes; otherwise null.
  std::unique_ptr<CompiledGroup> read_group;
  /// In a `read_group`: the owner, whose `waits` apply.
  const CompiledGroup* read_group_of = nullptr;
  bool is_target_list = false;     ///< only lists the targets of maintenance or an experiment
  bool has_network = false;        ///< links are modelled, so members can be partitioned
  double hit_ratio = 0.0;          ///< fraction of reads that a cache group can answer
  bool needs_usage = false;        ///< the utilisation of its members must be computed
  bool needs_could_serve = false;  ///< needs `PolicyInputs::could_serve` despite having no roles
  int required_acks = 1;           ///< votes that a serving member waits for, including its own
  ReplicaPlacement key_placement = {};  ///< for shards whose keys may be on any member
  /// In the first shard with `key_placement`: all the shards as one group, as requests see them.
  std::unique_ptr<CompiledGroup> merged_shards;
  /// Settings of a group with active and standby members.
  struct Roles {
    int active_count = 0;      ///< target number of active members; 0: no roles, all serve
    bool has_fencing = false;  ///< a live member may be powered off
  };
  Roles roles;
  std::vector<SignalId> conditions;
  std::vector<const CompiledComponent*> depends_on;  ///< components that `conditions` read
  std::vector<const CompiledGroup*> depends_on_groups;
  std::vector<CompiledAnyOf> must_reach;  ///< dependencies that each member must reach
  std::vector<CompiledAnyOf> calls;       ///< see `CompiledComponent::calls`
  /// How a load balancer distributes requests over the members in rotation, even failed ones.
  struct LoadBalancing {
    enum class Algorithm : unsigned char { even, weighted, least_connections };
    Algorithm algorithm = Algorithm::even;
    std::vector<double> weights;          ///< by member; empty for `least_connections`
    std::vector<std::uint8_t> is_backup;  ///< by member: used only if no other is in rotation
    double skew = 0.0;  ///< extra load, beyond an even share, on the first member in rotation
    /// By `FailureSign`, except `mute`: whether a request that hits a failed member is retried on
    /// another member before the client gives up.
    std::array<bool, 4> retried_elsewhere{};
    /// By `FailureSign`, except `mute`: how long a request stays connected to a failed member.
    std::array<double, 4> fails_after_s{};
  };
  LoadBalancing balancing;
  /// Signals that are false while the group waits with nothing down, each with the label under
  /// which that downtime is reported, such as "restore".
  std::vector<std::pair<SignalId, std::string>> waits;
  std::vector<SignalId> pause_conditions;  ///< the `conditions` that recover by themselves
  double longest_mean_wait_s = 0.0;        ///< excludes the repair times of components
  /// The size and limit of a group that scales with its load.
  struct AutoscalingState {
    CellId desired_size{};
    int max_size = 0;
    /// Load, in units of one member's capacity, above which `max_size` members are too few.
    double max_tolerated_load = 0.0;
  };
  std::optional<AutoscalingState> autoscaling;
  /// The running cost so far of members that come and go; kNone if there is no such cost.
  FluidId accrued_cost = kNone<FluidId>;
  /// Purchase prices of members that come and go. The cell turns 1 when the member is first
  /// ordered.
  std::vector<std::pair<CellId, double>> purchases;
  /// State and retry settings of a group whose overload can sustain itself through retries.
  struct OverloadState {
    SignalId on_time{};      ///< false while all responses arrive after the client's timeout
    SignalId has_backlog{};  ///< true while requests are queued
    double retry_load_factor = 1.0;    ///< multiplies the load while responses are late
    double extra_retries_per_s = 0.0;  ///< added to the load while responses are late
    double max_load_factor = 1.0;      ///< caps the load with retries, relative to the normal load
    SignalId queue_has_space = kNone<SignalId>;  ///< false while full; kNone: unbounded queue
    /// False while members restart to clear the overload.
    SignalId not_restarting = kNone<SignalId>;
  };
  std::optional<OverloadState> overload;
  /// The measures and signals from which failover statistics are collected.
  struct FailoverMeasures {
    struct MonitoredMember {
      SignalId no_undetected_failure{};
      MeasureId detections{};
    };
    std::vector<MonitoredMember> monitored;
    MeasureId started = kNone<MeasureId>;  ///< failovers started, whatever their outcome
    MeasureId completed = kNone<MeasureId>;
    MeasureId failed = kNone<MeasureId>;
    MeasureId false_alarms = kNone<MeasureId>;  ///< failovers or ejections with no real failure
    MeasureId failbacks = kNone<MeasureId>;
    SignalId no_split_brain = kNone<SignalId>;  ///< false while too many members are active
    SignalId not_electing = kNone<SignalId>;    ///< false during a leader election
    bool any() const { return !monitored.empty() || started != kNone<MeasureId>; }
  };
  FailoverMeasures failovers;
  /// The measures and write sources from which data-loss statistics are collected.
  struct ReplicationMeasures {
    MeasureId lost_writes = kNone<MeasureId>;  ///< acknowledged writes; kNone: not tracked
    MeasureId data_losses = kNone<MeasureId>;  ///< losses of all replicas; kNone: cannot happen
    std::vector<WriteSource> writes = {};
    bool unbounded_loss = false;     ///< no backup, so a total loss takes every write ever made
    bool loses_split_writes = true;  ///< writes that reach only a former primary are lost
    double max_mean_lag_s = 0.0;     ///< mean lag of the slowest replica
    /// True if any source has a workload, so that lost writes can be counted.
    bool has_workload() const {
      return std::ranges::any_of(writes, [](const WriteSource& w) { return w.offered_per_s > 0; });
    }
  };
  std::optional<ReplicationMeasures> replication;
  SignalId backups_running = kNone<SignalId>;  ///< false while no backups are made; kNone: always
  /// Tracks the writes in flight when a primary or leader fails, whose outcome is unknown.
  struct InFlightWrites {
    MeasureId leader_failures{};
    std::vector<WriteSource> writes = {};  ///< writes that pass through the leader
  };
  std::optional<InFlightWrites> in_flight;
  /// The backlog of a message queue, and the flows into and out of it.
  struct QueueMeasures {
    FluidId backlog{};
    double capacity = 0.0;                  ///< infinite: unbounded
    std::vector<WriteSource> inflow = {};   ///< writes that the queue acknowledges
    std::vector<WriteSource> outflow = {};  ///< writes that the consumers could accept
  };
  std::optional<QueueMeasures> queue;
  /// A manual task on the group. When `timer` is started with `duration`, it stays paused until a
  /// member of `crew` works on the task.
  struct CrewTask {
    std::string crew;
    TimerId timer{};
    DistributionId duration{};
  };
  std::vector<CrewTask> crew_tasks;
  /// Does nothing if `crew` is empty: the timer then runs unattended.
  void add_crew_task(const std::string& crew, TimerId timer, DistributionId duration) {
    if (!crew.empty()) crew_tasks.push_back({crew, timer, duration});
  }
  /// Further measures that the group's policy declares.
  std::vector<std::pair<const Measure*, MeasureId>> extra_measures;
  /// Adds `measure` to `extra_measures` unless it is already listed, and returns its id.
  MeasureId add_measure(const Measure& measure, ModelBuilder& model);
  /// True if any member can be asked to leave, and so to hand over its role.
  bool members_may_leave() const {
    return std::ranges::any_of(members, [](const Member& member) {
      return member.component != nullptr && member.component->not_leaving != kNone<SignalId>;
    });
  }
  bool has_measures() const {
    return failovers.any() || replication.has_value() || queue.has_value() ||
           !extra_measures.empty();
  }
  /// The policy's private data, passed from `Policy::prepare` to `Policy::add_reactions`.
  std::shared_ptr<void> policy_data;
  /// Whether the group is available, ignoring network partitions. kNone: no signal was needed.
  SignalId is_available = kNone<SignalId>;
};

/// Adds a reason for `component` to leave service: it is asked to leave while `not_leaving` is
/// false.
void add_leave_reason(CompiledComponent& component, SignalId not_leaving, ModelBuilder& model);

/// Returns all components in `member`, descending into nested groups.
std::vector<const CompiledComponent*> leaf_components(const CompiledGroup::Member& member);

/// The signals and rates that a group's policy needs from the network and from the services.
struct PolicyInputs {
  /// By member: true if it could serve when given the active role. It must be usable and, in a
  /// network, connected to the previous and next steps of the request path.
  std::vector<SignalId> could_serve;
  /// [i][j]: members i and j reach each other (kNone: always). Empty if members need no contact.
  std::vector<std::vector<SignalId>> reachable;
  double offered_per_s = 0.0;  ///< total of all services that use the group, at 100 % load
  /// The evaluation that computes the group's `GroupUsage`; kNone unless `needs_usage` is set.
  EvaluationId usage_evaluation = kNone<EvaluationId>;
  std::size_t first_usage_number = 0;  ///< index into the numbers of `usage_evaluation`
  std::vector<WriteSource> writes;
  std::vector<WriteSource> consumer_writes;  ///< for a queue: the writes that its consumers accept
  const CompiledComponent* witness = nullptr;
  std::vector<SignalId> witness_reachable;  ///< by member; kNone: always reachable
  /// A member of any shard, in a cluster where the primaries of all shards vote on a failover.
  struct Voter {
    const CompiledGroup::Member* member = nullptr;
    std::vector<SignalId> reachable = {};  ///< by member of this group; kNone or empty: always
  };
  std::vector<std::vector<Voter>> shard_voters;
};

}  // namespace nines
