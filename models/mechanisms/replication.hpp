// Primary-replica replication: which replica has which writes, and which a failover loses.
#pragma once

#include <limits>
#include <memory>
#include <optional>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// One member, the primary, has the newest writes. Replication streams carry them to the others.
struct ReplicationPlan {
  enum class SyncMode : unsigned char { synchronous, asynchronous, periodic };
  /// A replica in kInSync trails the primary only by the normal lag of its stream. In kCatchingUp
  /// it is connected but has a backlog; in kResyncing it is receiving a full copy of the data.
  enum SyncState : int { kInSync, kDisconnected, kCatchingUp, kResyncing };
  struct Member {
    SignalId usable{};       ///< the member is running, with or without its data
    SignalId could_serve{};  ///< usable, and reachable by clients
    CellId is_active{};
    CellId failover_state{};
    CellId is_superseded{};
    std::vector<ModeId> data_loss_modes;  ///< failure modes that destroy the member's data
    /// Failure modes that stop acknowledgements but not heartbeats.
    std::vector<ModeId> hang_modes;
    std::vector<SignalId> can_reach;           ///< by member; kNone or empty: always reachable
    SignalId stream_usable = kNone<SignalId>;  ///< its replication stream works; kNone: always
    std::optional<std::size_t> upstream;  ///< member that it replicates from; empty: the primary
    SyncMode mode = SyncMode::asynchronous;
    /// Capacity of the member's replication stream.
    double max_writes_per_s = std::numeric_limits<double>::infinity();
    bool can_degrade = false;  ///< the primary stops waiting for this replica after `degrade_delay`
    /// The replica counts as stale even while connected, because it may be missing the last writes.
    bool is_always_stale = false;
    int lag_rank = 0;  ///< among up-to-date replicas, the lowest rank is promoted first
    DistributionId lag = kNone<DistributionId>;  ///< how long a write stays in `unsent`
    /// How long a write stays in `in_flight`.
    DistributionId network_delay = kNone<DistributionId>;
    DistributionId snapshot_interval{};  ///< only with periodic replication
    DistributionId ship_time{};          ///< from taking a snapshot until the replica can use it

    CellId sync_state{};
    /// 0 if the replica is missing no writes beyond its normal lag. Otherwise a rank: 1 for the
    /// replicas that fell behind most recently, 2 for the ones before them, and so on.
    CellId missing_writes{};
    CellId known_behind{};  ///< the group knows that this replica is missing writes
    CellId has_diverged{};  ///< has writes that the primary does not; must rewind or resync
    CellId has_data{};      ///< 0 from a loss of its data until the resync ends
    CellId is_promotable{};
    CellId is_fresh = kNone<CellId>;  ///< fresh enough to answer reads; kNone: no limit
    CellId promotion_order{};         ///< the promotable member with the lowest value is promoted
    FluidId backlog{};                ///< acknowledged writes that the replica is missing
    FluidId unsent = kNone<FluidId>;  ///< acknowledged writes not yet sent to the replica
    FluidId in_flight = kNone<FluidId>;
    double excess_lag_probability = 0.0;  ///< P(lag > `promotion_lag_limit`)
    CellId lag_exceeded = kNone<CellId>;  ///< 1 beyond `promotion_lag_limit`; kNone: no limit
    TimerId lag_limit_timer = kNone<TimerId>;
    TimerId staleness_timer = kNone<TimerId>;
    TimerId catch_up_timer = kNone<TimerId>;
    TimerId resync_timer = kNone<TimerId>;
    TimerId snapshot_timer = kNone<TimerId>;
    TimerId ship_timer = kNone<TimerId>;
  };
  enum class StalePromotion : unsigned char { never, at_once, after, within };

  std::vector<Member> members;
  /// Member indices, sorted so that each replica comes after its `upstream`.
  std::vector<std::size_t> cascade_order;
  std::vector<WriteSource> write_sources;
  std::vector<SignalId> accepts_writes;  ///< by member: `min_replicas` is met; empty: not required
  int required_acks = 0;                 ///< from synchronous replicas; 0: from all of them
  bool can_lack_data = false;  ///< a failure or a slow resync can leave a member without data
  /// If false, a standby takes writes without being promoted, and they are lost at failback.
  bool promotes_standby = true;
  bool rewinds_diverged = false;  ///< a diverged member drops its extra writes instead of resyncing
  /// The replicas drop their data if the primary restarts empty before its failure is detected.
  bool copies_empty_primary = false;
  StalePromotion stale_promotion = StalePromotion::never;
  /// With StalePromotion::after, the wait for a newer replica before a stale one is promoted.
  DistributionId stale_wait_time = kNone<DistributionId>;
  /// With StalePromotion::within, the longest span of writes that a promoted replica may miss.
  DistributionId promotion_lag_limit = kNone<DistributionId>;
  /// How long the primary waits for missing synchronous replicas; kNone: for ever.
  DistributionId degrade_delay = kNone<DistributionId>;
  bool waits_for_hung = false;  ///< never degrade while a missing replica still sends heartbeats
  /// How long a replica that is missing writes keeps answering reads; kNone: no limit.
  DistributionId max_staleness = kNone<DistributionId>;
  DistributionId resync_time{};
  DistributionId backup_interval = kNone<DistributionId>;
  SignalId backups_working = kNone<SignalId>;  ///< false while no backups can be taken
  DistributionId restore_time = kNone<DistributionId>;

  CellId primary_index{};
  CellId primary_alive{};      ///< the primary is running, has its data and holds its role
  CellId handover_target{};    ///< 1 + index of the member being handed the role; 0: no handover
  CellId has_second_writer{};  ///< a member other than the primary is active and takes writes
  CellId can_acknowledge{};    ///< enough synchronous replicas are in sync, or degraded
  CellId is_degraded{};        ///< the primary has stopped waiting for synchronous replicas
  CellId stale_wait_over{};
  CellId data_exists{};  ///< 0 while no member has its data
  /// 0 while failover is blocked because all usable replicas are too stale.
  CellId not_blocked_by_lag{};
  FluidId doomed_writes{};  ///< acknowledged by a second writer, and lost when it steps down
  FluidId since_backup = kNone<FluidId>;
  /// Writes acknowledged since the last promotion; kNone: no cascading replicas.
  FluidId primary_writes = kNone<FluidId>;
  TimerId settle_timer{};
  DistributionId zero_delay{};
  TimerId degrade_timer = kNone<TimerId>;
  TimerId stale_wait_timer = kNone<TimerId>;
  TimerId backup_timer = kNone<TimerId>;
  TimerId restore_timer = kNone<TimerId>;
  MeasureId lost_writes{};
  MeasureId data_losses{};
  MeasureId primary_failures{};
};

/// Returns the reaction that tracks how far each replica is behind, which replicas may be promoted,
/// whether writes are acknowledged, and how many writes a promotion loses.
///
/// An acknowledged write is lost when a replica is promoted without it: the write was unsent or in
/// flight, or the replica was disconnected. Until a promotion the primary may return with the
/// write, so it does not count as lost.
std::unique_ptr<const Reaction> make_replication(ReplicationPlan plan);

/// Returns the YAML keys of a replication stream, such as `mode`, `lag` and `bandwidth`.
std::vector<Parameter> stream_keys();

}  // namespace nines
