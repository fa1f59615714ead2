// Primary-replica replication: which replica has which writes, and which a failover loses.
#pragma once

#include <array>
#include <limits>
#include <memory>
#include <optional>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/mechanisms/failover/arbiter.hpp"
#include "models/mechanisms/failover/detection.hpp"
#include "models/mechanisms/replication/backups.hpp"

namespace nines {

/// One member, the primary, has the newest writes. Replication streams carry them to the others.
struct ReplicationConfig {
  enum class SyncMode : unsigned char { synchronous, asynchronous, periodic };
  /// A replica in kInSync trails the primary only by the normal lag of its stream. In kCatchingUp
  /// it is connected but has a backlog; in kResyncing it is receiving a full copy of the data.
  enum SyncState : int { kInSync, kDisconnected, kCatchingUp, kResyncing };
  /// A replica's place in the in-sync set. In kTimedOut it is still listed, and is dropped as
  /// soon as a primary can change the set.
  enum SetMembership : int { kOutOfSet, kInSet, kTimedOut };
  /// Whether the group has had another event since a replica's last snapshot was due, and whether
  /// the skipped cycles ship snapshots; see replication_snapshots.hpp.
  enum SnapshotCycle : int { kInterrupted, kUninterrupted, kSkippingIdle, kSkippingTransfers };
  struct Member {
    const CompiledComponent* component = nullptr;
    SignalId usable{};                          ///< the member is running, with or without its data
    SignalId could_serve{};                     ///< usable, and reachable by clients
    SignalId reaches_writer = kNone<SignalId>;  ///< see `PolicyInputs`
    VariableId is_active{};
    VariableId failover_state{};
    VariableId is_superseded{};
    /// True while it is superseded, but still takes the writes of its clients; kNone: never.
    SignalId keeps_writers = kNone<SignalId>;
    SymptomClassifier symptom_classifier;

    /// Failure modes that stop acknowledgements but not heartbeats.
    std::vector<FailureModeId> hang_modes;
    std::vector<SignalId> can_reach;           ///< by peer index; kNone or empty: always reachable
    SignalId stream_usable = kNone<SignalId>;  ///< its replication stream works; kNone: always
    std::optional<std::size_t> upstream;  ///< member that it replicates from; empty: the primary
    SyncMode mode = SyncMode::asynchronous;
    /// Capacity of the member's replication stream.
    double max_writes_per_s = std::numeric_limits<double>::infinity();
    bool can_fall_back = false;  ///< to asynchronous replication, after `async_fallback_delay`
    /// The replica counts as stale even while connected, because it may be missing the last writes.
    bool is_always_stale = false;
    bool can_lead = true;  ///< false if `failover_to` says `never`
    int lag_rank = 0;      ///< among up-to-date replicas, the lowest rank is promoted first
    /// Time from acknowledging a write until the primary sends it.
    DistributionId lag = kNone<DistributionId>;
    /// Time from the primary sending a write until the replica receives it.
    DistributionId network_delay = kNone<DistributionId>;
    DistributionId snapshot_interval{};  ///< only with periodic replication
    /// Time from taking a snapshot until the replica can use it.
    DistributionId snapshot_transfer_time{};
    /// kNone unless both times are constant, and the transfer is no longer than the interval.
    VariableId snapshot_cycle = kNone<VariableId>;
    double constant_snapshot_interval_s = 0.0;
    double constant_transfer_time_s = 0.0;

    VariableId sync_state{};
    /// 0 if the replica is missing no writes beyond its normal lag. Otherwise a rank: 1 for the
    /// replicas that fell behind most recently, 2 for the ones before them, and so on.
    VariableId behind_rank{};
    VariableId known_behind{};  ///< the group knows that this replica is missing writes
    VariableId has_diverged{};  ///< has writes that the primary does not; must rewind or resync
    VariableId has_data{};      ///< 0 from a loss of its data until the resync ends
    VariableId is_promotable{};
    VariableId is_fresh = kNone<VariableId>;  ///< fresh enough to answer reads; kNone: no limit
    VariableId promotion_rank{};      ///< the promotable member with the lowest value is promoted
    FluidId backlog{};                ///< acknowledged writes that the replica is missing
    FluidId unsent = kNone<FluidId>;  ///< acknowledged writes not yet sent to the replica
    FluidId in_flight = kNone<FluidId>;
    // The next two are kNone if writes are on disk when they are acknowledged.
    FluidId unflushed = kNone<FluidId>;  ///< writes that it holds only in memory
    /// 1 from a crash until the member has fetched the unflushed writes again, or has lost them.
    VariableId has_crashed = kNone<VariableId>;
    double excess_lag_probability = 0.0;  ///< P(lag > `max_lag_for_promotion`)
    /// 1 while the replica lags by more than `max_lag_for_promotion`; kNone: no limit.
    VariableId lag_exceeded = kNone<VariableId>;
    TimerId lag_limit_timer = kNone<TimerId>;
    TimerId staleness_timer = kNone<TimerId>;
    TimerId catch_up_timer = kNone<TimerId>;
    TimerId resync_timer = kNone<TimerId>;
    TimerId snapshot_timer = kNone<TimerId>;
    TimerId transfer_timer = kNone<TimerId>;
    VariableId set_membership = kNone<VariableId>;  ///< kNone: never joins an in-sync set
    /// 1 once the replica has missed more writes than `log_retention`; kNone: no limit.
    VariableId is_beyond_log = kNone<VariableId>;
    TimerId log_retention_timer = kNone<TimerId>;
  };
  /// The replicas that each write waits for, if they change over time; see in_sync_set.hpp.
  struct InSyncSet {
    struct Member {
      /// Time until the lost replica is dropped, by `ObservedSymptom`; kNone: never.
      std::array<DistributionId, kSymptomCount> drop_delays{};
      TimerId failure_timer = kNone<TimerId>;
      TimerId lag_timer = kNone<TimerId>;            ///< kNone: no `max_lag`
      SignalId not_leaving = kNone<SignalId>;        ///< false during a drain; kNone: never drained
      SignalId can_reach_witness = kNone<SignalId>;  ///< kNone: always
    };
    std::vector<Member> members;
    int min_replicas = 0;  ///< writes are rejected while the set has fewer replicas
    int max_replicas = 0;
    /// Time until a replica that hangs or is cut off is dropped; kNone: use `drop_delays`.
    DistributionId max_lag = kNone<DistributionId>;
    int majority_votes = 0;  ///< votes that the primary needs to change the set; 0: none
    SignalId witness_usable = kNone<SignalId>;
    VariableId all_replicas_answer{};  ///< 0 while writes wait for a lost replica in the set
  };

  std::vector<Member> members;
  /// Member indices, sorted so that each replica comes after its `upstream`.
  std::vector<std::size_t> upstream_first_order;
  std::vector<WriteSource> write_sources;
  /// By member: true while it has enough connected replicas to accept writes; empty: no minimum.
  std::vector<SignalId> accepts_writes;
  int required_acks = 0;  ///< synchronous replicas that must confirm a write; 0: all
  std::optional<InSyncSet> in_sync_set;
  Arbiter arbiter;
  /// Time span of writes that the replication log holds; kNone: no limit.
  DistributionId log_retention = kNone<DistributionId>;
  /// 0 while a full log blocks writes; kNone: the log discards its oldest writes instead.
  VariableId log_has_space = kNone<VariableId>;
  /// A switchover or failback does not wait for the replica to receive the last writes.
  bool has_lossy_switchover = false;
  /// A failure or a slow resync can leave a member without data.
  bool members_can_lose_data = false;
  /// If false, a standby takes writes without being promoted; those writes are lost at failback.
  bool promotes_standby = true;
  /// A diverged member drops its extra writes instead of resyncing.
  bool rewinds_diverged_members = false;
  /// The replicas drop their data if the primary restarts empty before its failure is detected.
  bool empty_primary_wipes_replicas = false;
  StalePromotion stale_promotion = StalePromotion::never;
  /// With the policy `after`, the wait for a newer replica before a stale one is promoted.
  DistributionId stale_promotion_delay = kNone<DistributionId>;
  /// With the policy `within`, the longest span of writes that a promoted replica may miss.
  DistributionId max_lag_for_promotion = kNone<DistributionId>;
  /// How long the primary waits for missing synchronous replicas; kNone: for ever.
  DistributionId async_fallback_delay = kNone<DistributionId>;
  /// Replaces that delay if their processes have exited; kNone: it does not.
  DistributionId async_fallback_delay_after_crash = kNone<DistributionId>;
  /// No async fallback while a stuck replica sends heartbeats.
  bool waits_for_hung_replica = false;
  /// How long a replica that is missing writes keeps answering reads; kNone: no limit.
  DistributionId max_read_staleness = kNone<DistributionId>;
  DistributionId resync_time{};
  DistributionId disk_lag = kNone<DistributionId>;  ///< kNone: a crash loses nothing
  WriteBuffer write_buffer = WriteBuffer::process;
  Backups backups;

  VariableId primary_index{};
  VariableId primary_alive{};  ///< the primary is running, has its data and holds its role
  /// 1 + index of the member being handed the role; 0: no handover.
  VariableId handover_target_number{};
  VariableId has_rival_primary{};  ///< a member other than the primary is active and takes writes
  VariableId can_acknowledge_writes{};  ///< enough replicas are in sync, or it fell back to async
  VariableId fell_back_to_async{};  ///< the primary has stopped waiting for synchronous replicas
  VariableId stale_promotion_due{};
  VariableId any_member_has_data{};  ///< 0 while no member has its data
  /// 0 while failover is blocked because all usable replicas are too stale.
  VariableId lag_allows_failover{};
  FluidId rival_primary_writes{};  ///< accepted during split brain; lost when the rival steps down

  /// Writes that the current primary acknowledged; caps backlogs. kNone: no cascaded replicas.
  FluidId writes_since_promotion = kNone<FluidId>;
  TimerId end_of_instant_timer{};
  DistributionId zero_delay{};
  TimerId async_fallback_timer = kNone<TimerId>;
  TimerId stale_promotion_timer = kNone<TimerId>;

  MeasureId lost_writes{};
  MeasureId primary_failure_count{};
};

/// Returns the reaction that tracks how far each replica is behind, which replicas may be promoted,
/// whether writes are acknowledged, and how many writes a promotion loses.
///
/// An acknowledged write is lost when a replica is promoted without it: the write was unsent or in
/// flight, or the replica was disconnected. Until a promotion the primary may return with the
/// write, so it does not count as lost.
/// A member without data votes but serves nothing, and never becomes the primary once its failure
/// is detected. Replicas that follow an empty primary lose their data even while they are down.
/// Once the group knows that the newest writes are gone, it promotes a stale replica.
std::unique_ptr<const Reaction> make_replication(ReplicationConfig config);

/// Returns the YAML keys of a replication stream, such as `mode`, `lag` and `bandwidth`.
std::vector<Parameter> replication_stream_keys();

}  // namespace nines
