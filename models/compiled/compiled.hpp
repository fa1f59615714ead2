// The compiled form of a topology: its components and groups, with their signals and state
// variables. Policies, mechanisms and measures build on these structs, so start here. ../services
// adds services, and ../serving computes their availability and throughput in a given state.
#pragma once

#include <algorithm>
#include <array>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/compiled/cause.hpp"
#include "models/compiled/redispatch.hpp"
#include "models/compiled/replica_placement.hpp"
#include "models/declarations/depreciation.hpp"
#include "models/declarations/measure.hpp"
#include "models/specs/replication_spec.hpp"

namespace nines {

/// The properties of a failure mode that services, crews and domains need.
struct CompiledFailureMode {
  std::string name;                 ///< e.g. "disk"
  std::string effective_mode_name;  ///< `name`, or the mode that a scripted fault imitates
  FailureModeId id{};
  double capacity_factor = 1.0;  ///< below 1: the mode only degrades the component
  double error_share = 0.0;      ///< above 0: the mode only fails this share of the requests
  double repair_cost = 0.0;      ///< per repair
  double mean_repair_s = 0.0;
  bool has_assumed_repair_time = false;  ///< the file gives only its availability
  bool destroys_data = false;
  bool human_caused = false;  ///< triggered by human error or by a chaos experiment
  /// How the failed component appears to its peers and clients.
  enum class FailureSymptom : unsigned char {
    refused,  ///< the process is gone, and its host refuses connections
    hangs,    ///< accepts connections but never responds
    silent,   ///< sends no packets at all
    errors,   ///< responds with errors
    mute,     ///< keeps serving, but stops sending heartbeats and advertisements
  };
  FailureSymptom symptom = FailureSymptom::refused;
  bool only_degrades() const { return capacity_factor < 1.0 || error_share > 0; }
  bool takes_component_down() const {
    return !only_degrades() && triggered_member_mode.empty() && symptom != FailureSymptom::mute;
  }
  /// For a domain: the failure mode that this failure triggers in the members. Empty: the members
  /// are only unusable while the domain is down.
  std::string triggered_member_mode;
  double common_cause_probability = 1.0;
};

struct CompiledComponent;
struct CompiledGroup;
struct KeyRing;
struct StoragePool;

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
  std::vector<SignalId>
      placed_on_host_signals;  ///< by candidate host: true while placed on that host
  std::vector<const CompiledComponent*> candidate_hosts;  ///< as in `placed_on_host_signals`
  VariableId host_number = kNone<VariableId>;  ///< 1 + index into `candidate_hosts`; 0: not placed
  VariableId placement_state = kNone<VariableId>;  ///< see `HostedComponent::PlacementState`
  /// Change when its host stops it in an orderly way, even if that host was not usable before.
  std::vector<SignalId> stopped_by_host_signals;
  /// Returns null if the component is not placed, or does not run on hosts.
  const CompiledComponent* current_host(const StateView& state) const {
    const int number = host_number == kNone<VariableId> ? 0 : state.variable(host_number);
    return number == 0 ? nullptr : candidate_hosts[static_cast<std::size_t>(number - 1)];
  }
  /// Signals that are false while the component's data is incomplete, which makes it unhealthy.
  std::vector<SignalId> data_complete_signals;
  // The next six fields are kNone unless maintenance or scaling can stop the component.
  SignalId is_provisioned = kNone<SignalId>;    ///< false while autoscaling has removed it
  SignalId in_service = kNone<SignalId>;        ///< false while out of service for maintenance
  SignalId not_leaving = kNone<SignalId>;       ///< false once a drain is requested, for any reason
  VariableId keep_running = kNone<VariableId>;  ///< 0: asked to stop for maintenance
  VariableId host_still_needed = kNone<VariableId>;  ///< 0: an underused host that is to be removed
  VariableId drain_announced =
      kNone<VariableId>;  ///< not 0: the load balancer is notified of a drain
  /// A change of capacity, which takes effect when the named maintenance has updated the component.
  struct CapacityChange {
    std::string maintenance_name;
    SignalId has_old_capacity{};
    double capacity_factor = 1.0;
  };
  std::vector<CapacityChange> capacity_changes;
  double client_switch_delay_s =
      0.0;  ///< time for which clients keep writing to a primary that is being drained
  /// On a host: one signal per movable workload, true while the workload runs here.
  std::vector<SignalId> hosted_workloads;
  /// A release that makes `error_share` of the component's responses fail while `is_ok` is false.
  struct BadReleaseErrors {
    std::string release;  ///< name of the release that has the bad version
    SignalId is_ok{};
    double error_share = 0.0;
    DowntimePhase phase = DowntimePhase::bad_deployment;
  };
  std::vector<BadReleaseErrors> bad_release_errors;
  /// Downtime that is not a failure, such as maintenance.
  std::vector<PhaseSignal> downtime_phases;
  std::optional<double> capacity_per_s;
  int concurrency = 1;  ///< number of requests processed at once
  double running_cost_per_s = 0.0;
  Asset asset;
  double latency_s = 0.0;  ///< one-way latency of a link or network device
  bool has_restart_delay = false;
  bool forwards_traffic = false;
  bool is_switch = false;        ///< forwards within one network segment
  bool direct_attached = false;  ///< storage without a link, which all its users reach
  std::vector<CompiledFailureMode> failure_modes;
  /// The modes that destroy its data: its own, and those of its domains and of its `data_on`.
  std::vector<FailureModeId> data_loss_modes;
  /// False while the group at the end of its `data_on` has lost all data; kNone: never.
  SignalId storage_has_data = kNone<SignalId>;
  /// 1 from leaving a host until starting on the next, if that destroys its data; otherwise kNone.
  VariableId has_left_its_data = kNone<VariableId>;
  /// False once its reserve has run out, if that stops it in an orderly way; otherwise kNone.
  SignalId reserve_before_shutdown = kNone<SignalId>;
  std::vector<const CompiledComponent*> depends_on;  ///< other components that `usable` reads
  std::vector<const CompiledGroup*> depends_on_groups;
  std::vector<CompiledAnyOf> network_dependencies;  ///< dependencies to reach over the network
  /// All dependencies, local or remote. Requests that fail there also fail at this component.
  std::vector<CompiledAnyOf> called_dependencies;
};

/// A source of writes to a group. With a workload, the rate per second is `write_share` of the
/// numeric output `served_rate_index` of `rate_source`. Without one, it is 1/s while
/// `service_available` is true.
struct WriteSource {
  SignalFunctionId rate_source = kNone<SignalFunctionId>;
  std::size_t served_rate_index = 0;
  /// Index of the numeric output that gives the rate of requests that reach only former primaries.
  std::optional<std::size_t> former_primary_rate_index = {};
  SignalId service_available = kNone<SignalId>;
  double offered_per_s = 0.0;
  double write_share = 1.0;  ///< fraction of the served requests that are writes to the group
  /// True if the service routes requests to the group's members. False if it has no workload, or
  /// only depends on the group.
  bool is_routed() const { return former_primary_rate_index.has_value(); }
};

/// A backup of a group, and the state of the component, domain or group that keeps it.
struct CompiledBackup {
  BackupSpec spec;
  SignalId is_working = kNone<SignalId>;  ///< false while no backups are taken; kNone: always
  std::vector<FailureModeId> destroying_modes = {};
  SignalId keeper_has_data = kNone<SignalId>;  ///< only if a group keeps it, and can lose its data
  std::vector<ComponentId> destroyers = {};    ///< the components whose failures may destroy it
  /// 0 from its destruction until the next backup; kNone: nothing destroys it.
  VariableId exists = kNone<VariableId>;
  bool can_be_destroyed() const {
    return !destroying_modes.empty() || keeper_has_data != kNone<SignalId>;
  }
};

/// A group is available while `min_healthy` members are, and all `availability_conditions` hold.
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
    /// False while the member runs but may not serve until it has caught up; kNone: never.
    SignalId not_catching_up = kNone<SignalId>;
    /// False while the host of a disk is cut off from the others; kNone: links do not matter.
    SignalId is_connected = kNone<SignalId>;
    VariableId active =
        kNone<VariableId>;  ///< not 0 while active or in rotation; kNone: always active
    /// Not 0 while the load balancer sends the member its share of requests, including retries on
    /// the same member. kNone: use `active`.
    VariableId receives_requests = kNone<VariableId>;
    /// Not 0 while marked up. Differs from `active` while the group fails open; kNone: never does.
    VariableId marked_up = kNone<VariableId>;
    // The next three signals are kNone unless a working member can fail its health checks.
    SignalId answers_checks = kNone<SignalId>;         ///< false during a `mute` failure
    SignalId check_dependencies_up = kNone<SignalId>;  ///< the targets of `check_depends_on`
    SignalId not_held_out = kNone<SignalId>;  ///< false while those targets keep it out of rotation
    int ack_votes = 1;  ///< number of votes that this member's acknowledgement counts for
    VariableId failover_state = kNone<VariableId>;  ///< a `FailoverState`, in a group with failover
    VariableId superseded = kNone<VariableId>;      ///< not 0 while still active after a failover
    SignalId keeps_clients = kNone<SignalId>;       ///< superseded, but preferred by its clients
    VariableId cache_warm = kNone<VariableId>;      ///< 0 while the member's cache is empty
    VariableId missing_writes = kNone<VariableId>;  ///< not 0 while its responses are stale
    VariableId is_lagging = kNone<VariableId>;      ///< not 0 while missing writes; read by alerts
    /// The route by which writes reach a replica.
    struct ReplicationFeed {
      const CompiledComponent* stream = nullptr;      ///< null: no replication stream is declared
      const StreamSpec* spec = nullptr;               ///< of `stream`
      std::optional<std::size_t> source_member = {};  ///< nullopt: fed by the primary
      /// Acknowledged writes that this replica has not yet received; kNone: not tracked.
      FluidId backlog = kNone<FluidId>;
      FluidId unsent_writes = kNone<FluidId>;  ///< writes an async stream has yet to send
    };
    ReplicationFeed feed = {};
    const std::string& name() const { return component != nullptr ? component->name : group->name; }
  };
  std::vector<Member> members;
  int min_healthy = 1;
  /// If not 0, each consecutive set of this many members needs `min_healthy` of them (RAID 10).
  std::size_t members_per_set = 0;
  bool is_disk_array = false;
  std::vector<double> disk_sizes_bytes;  ///< by member of a disk array; empty: unknown
  double mean_fill = 1.0;                ///< of a disk array over its lifetime; 1: unknown
  double read_errors_per_bit = 0.0;      ///< the mean over its disks
  std::shared_ptr<StoragePool> pool;     ///< null unless the group is a storage pool
  /// A second group with the same members, which reads or a queue's consumers use if their
  /// availability requirements differ from those of writes; otherwise null.
  std::unique_ptr<CompiledGroup> group_for_reads;
  /// In a `group_for_reads`: the group that owns it, whose `downtime_phases` apply.
  const CompiledGroup* owning_write_group = nullptr;
  /// True if this is not a real group, but lists the targets of maintenance or a chaos experiment.
  bool only_lists_maintenance_targets = false;
  bool has_network = false;      ///< links are modelled, so members can be partitioned
  double cache_hit_ratio = 0.0;  ///< fraction of reads that a cache group can answer
  bool needs_utilisation = false;
  /// If true, the compiler fills `PolicyInputs::member_could_serve` even without standbys.
  bool needs_could_serve_signals = false;
  /// Votes that a serving member waits for, including its own; 0: all members that it reaches.
  int required_acks = 1;
  ReplicaPlacement key_placement = {};  ///< used if a key's replicas may be on any member
  /// Set in the first shard, if keys may be on any member: all shards as one group, for routing.
  std::unique_ptr<CompiledGroup> merged_shards;
  std::shared_ptr<const KeyRing> key_ring;  ///< set in each such shard that can lose its data
  /// Settings of a group with active and standby members.
  struct ActiveStandbyRoles {
    int active_count = 0;            ///< target number of active members; 0: no standbys, all serve
    bool has_fencing = false;        ///< a live member may be powered off
    bool has_fence_devices = false;  ///< fencing a member needs a device that can fail
  };
  ActiveStandbyRoles roles;
  std::vector<SignalId> availability_conditions;
  std::vector<const CompiledComponent*> depends_on;  ///< inputs of `availability_conditions`
  std::vector<const CompiledGroup*> depends_on_groups;
  std::vector<CompiledAnyOf> network_dependencies;  ///< dependencies that each member must reach
  /// Dependencies whose errors also fail this group's requests.
  std::vector<CompiledAnyOf> called_dependencies;
  /// How a load balancer distributes requests over the members in rotation, even failed ones.
  struct LoadBalancing {
    enum class Algorithm : unsigned char { even, weighted, least_connections };
    Algorithm algorithm = Algorithm::even;
    std::vector<double> weights;          ///< by member; empty for `least_connections`
    std::vector<std::uint8_t> is_backup;  ///< by member: used only if no other is in rotation
    double skew = 0.0;  ///< extra load, beyond an even share, on the first member in rotation
    /// By `FailureSymptom`, except `mute`: whether a request that hits a failed member is retried
    /// on another member before the client gives up.
    std::array<bool, 4> retried_elsewhere{};
    /// By `FailureSymptom`, except `mute`: how long a request stays connected to a failed member.
    std::array<double, 4> fails_after_s{};
    RedispatchLimits redispatch = {};
  };
  LoadBalancing balancing;
  /// The delays, such as a restore, that can keep the group down without a failed component.
  std::vector<PhaseSignal> downtime_phases;
  /// The `availability_conditions` that recover without a repair.
  std::vector<SignalId> self_recovering_conditions;
  double longest_mean_recovery_delay_s = 0.0;  ///< excludes the repair times of components
  /// The size and limit of a group that scales with its load.
  struct AutoscalingState {
    VariableId desired_size{};
    int max_size = 0;
    /// Load, in units of one member's capacity, above which `max_size` members are too few.
    double max_tolerated_load = 0.0;
  };
  std::optional<AutoscalingState> autoscaling;
  /// The running cost so far of autoscaled members; kNone if there is no such cost.
  FluidId accrued_cost = kNone<FluidId>;
  /// An autoscaled member with a running cost or a purchase price.
  struct BilledMember {
    ComponentId component{};
    VariableId is_bought = kNone<VariableId>;  ///< turns 1 on its first order; kNone: never bought
    FluidId time_owned_s = kNone<FluidId>;     ///< kNone: it has no lifetime of its own
  };
  std::vector<BilledMember> billed_members;
  /// State and retry settings of a group whose overload can sustain itself through retries.
  struct RetryStormState {
    SignalId on_time{};      ///< false while all responses arrive after the client's timeout
    SignalId has_backlog{};  ///< true while requests are queued
    double retry_load_factor = 1.0;    ///< multiplies the load while responses are late
    double extra_retries_per_s = 0.0;  ///< added to the load while responses are late
    double max_load_factor = 1.0;      ///< caps the load with retries, relative to the normal load
    SignalId queue_has_space = kNone<SignalId>;  ///< false while full; kNone: unbounded queue
    /// False while members restart to clear the overload.
    SignalId not_restarting = kNone<SignalId>;
    FluidId queue_delay = kNone<FluidId>;  ///< in seconds
  };
  std::optional<RetryStormState> overload;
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
  FailoverMeasures failover_measures;
  /// The measures and write sources from which data-loss statistics are collected.
  struct ReplicationMeasures {
    MeasureId lost_writes = kNone<MeasureId>;  ///< acknowledged writes; kNone: not tracked
    MeasureId data_losses = kNone<MeasureId>;  ///< losses of all replicas; kNone: cannot happen
    std::vector<WriteSource> writes = {};
    /// Losses of all replicas that no backup survives, which miss any RTO and RPO; kNone: cannot
    /// happen.
    MeasureId unrecoverable_losses = kNone<MeasureId>;
    SignalId has_data = kNone<SignalId>;  ///< false while all replicas are lost; kNone: never
    /// The share of the keys whose writes the loss of this instant affects; kNone: always all.
    MeasureId lost_key_share = kNone<MeasureId>;
    SignalId all_shards_have_data = kNone<SignalId>;  ///< kNone: the group is no shard
    /// Counters of writes, of which `share` will be lost, and so counts as lost when a run ends.
    struct DoomedWrites {
      FluidId writes{};
      double share = 1.0;
      /// They are doomed only while this variable has `doomed_value`; kNone: always.
      VariableId condition = kNone<VariableId>;
      int doomed_value = 0;
      /// The time for which their holder has been down while others serve; kNone: it never is.
      FluidId holder_away_s = kNone<FluidId>;

      /// After a week, or most of a shorter run, the service has gone on without any of them.
      double lost_if_run_ends(const StateView& state, double t_s) const {
        if (condition != kNone<VariableId> && state.variable(condition) != doomed_value) return 0.0;
        const bool is_away =
            holder_away_s != kNone<FluidId> &&
            state.observed_level(holder_away_s, t_s) > std::min(7 * 86'400.0, t_s / 2);
        return (is_away ? 1.0 : share) * state.observed_level(writes, t_s);
      }
    };
    std::vector<DoomedWrites> doomed = {};
    bool loses_split_writes = true;  ///< writes that reach only a former primary are lost
    bool clients_leave_former_primary = false;  ///< while the split brain still lasts
    double max_mean_lag_s = 0.0;                ///< mean lag of the slowest replica
    /// True if any source has a workload, so that lost writes can be counted.
    bool has_workload() const {
      return std::ranges::any_of(writes, [](const WriteSource& w) { return w.offered_per_s > 0; });
    }
  };
  std::optional<ReplicationMeasures> replication_measures;
  std::vector<CompiledBackup> backups;
  /// True if the group only stores the replicas or backups of other groups. Those groups decide
  /// whether the loss of its data is permanent.
  bool only_stores_copies = false;
  double offered_writes_per_s = 0.0;
  double lifetime_s = 0.0;  ///< `costs.lifetime`
  /// Returns what a permanent loss destroys. The writes since the start of the run would depend on
  /// its length. Without a workload, losses are counted at one write a second.
  double writes_of_lifetime() const {
    return (offered_writes_per_s > 0 ? offered_writes_per_s : 1.0) * lifetime_s;
  }
  /// Only permanent losses can count a write twice.
  double most_lost_writes_per_s() const {
    const bool can_lose_all =
        replication_measures && replication_measures->unrecoverable_losses != kNone<MeasureId>;
    return can_lose_all ? offered_writes_per_s : std::numeric_limits<double>::infinity();
  }
  /// Components outside the group whose failures act through its mechanisms: the storage of its
  /// members, and the arbiter of its lease.
  std::vector<ComponentId> suppliers;
  /// Tracks the writes in flight when a primary or leader fails: their outcome is in doubt.
  /// None are counted during overload, behind a queue, or for commits that wait for a replica.
  struct InFlightWrites {
    MeasureId leader_failures{};
    std::vector<WriteSource> writes = {};  ///< writes that pass through the leader
  };
  std::optional<InFlightWrites> in_flight_writes;
  /// The backlog of a message queue, and the flows into and out of it.
  struct QueueMeasures {
    FluidId backlog{};
    double capacity = 0.0;                  ///< infinite: unbounded
    std::vector<WriteSource> inflow = {};   ///< writes that the queue acknowledges
    std::vector<WriteSource> outflow = {};  ///< writes that the consumers could accept
  };
  std::optional<QueueMeasures> queue_measures;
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
  /// Result measures that only this group's policy reports, such as pauses per year.
  std::vector<std::pair<const Measure*, MeasureId>> policy_measures;
  /// Adds `measure` to `policy_measures` unless it is already listed, and returns its id.
  MeasureId add_measure(const Measure& measure, ModelBuilder& model);
  /// True if maintenance or scaling can drain a member, which must then hand over its role.
  bool members_may_be_drained() const {
    return std::ranges::any_of(members, [](const Member& member) {
      return member.component != nullptr && member.component->not_leaving != kNone<SignalId>;
    });
  }
  bool has_measures() const {
    return failover_measures.any() || replication_measures.has_value() ||
           queue_measures.has_value() || !policy_measures.empty();
  }
  /// The policy's private data, passed from `Policy::prepare` to `Policy::add_reactions`.
  std::shared_ptr<void> policy_data;
  /// Whether the group is available, ignoring network partitions. kNone: no signal was needed.
  SignalId is_available = kNone<SignalId>;
};

/// Requests a drain of `component` while `not_leaving` is false, in addition to earlier triggers.
void add_drain_trigger(CompiledComponent& component, SignalId not_leaving, ModelBuilder& model);

/// Returns all components in `member`, descending into nested groups.
std::vector<const CompiledComponent*> leaf_components(const CompiledGroup::Member& member);

/// The signals and rates that a group's policy needs from the network and from the services.
struct PolicyInputs {
  /// By member: true if it could serve when given the active role. It must be usable and, in a
  /// network, connected to the previous and next steps of the request path.
  std::vector<SignalId> member_could_serve;
  /// [i][j]: members i and j reach each other (kNone: always). Empty if members need no contact.
  std::vector<std::vector<SignalId>> peer_reachability;
  double offered_per_s = 0.0;  ///< total of all services that use the group, at 100 % load
  /// The cached function that computes the group's `GroupUsage`; kNone without `needs_utilisation`.
  SignalFunctionId group_usage_function = kNone<SignalFunctionId>;
  std::size_t group_usage_output_offset = 0;  ///< index into the numeric outputs of `usage_source`
  std::vector<WriteSource> write_sources;
  std::vector<WriteSource>
      queue_consumer_writes;  ///< for a queue: the writes that its consumers accept
  const CompiledComponent* witness = nullptr;
  std::vector<SignalId> witness_reachable;  ///< by member; kNone: always reachable
  /// By member: true while it can use all of `failover_depends_on`. Empty: there is no such key.
  std::vector<SignalId> reaches_failover_dependencies;
  bool has_path_to_arbiter = false;  ///< links decide whether a member reaches those dependencies
  /// By member: true while it reaches what writes to the group as a dependency. Empty or kNone:
  /// always.
  std::vector<SignalId> reaches_writer;
  /// [i][level][j]: member j can fence member i with that level. Empty: no fence devices.
  std::vector<std::vector<std::vector<SignalId>>> fencing_levels;
  /// By member: true while it reaches a majority of the primaries of all shards. Empty: they do not
  /// vote on a failover.
  std::vector<SignalId> reaches_shard_majority;
};

}  // namespace nines
