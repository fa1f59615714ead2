// Durability in a quorum or multi-primary group: which members hold each write, and when writes are
// lost.
#pragma once

#include <optional>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/mechanisms/replication/backups.hpp"
#include "models/mechanisms/replication/primaries.hpp"
#include "models/mechanisms/replication/write_holders.hpp"
#include "models/specs/group_spec.hpp"

namespace nines {

struct DurabilityConfig {
  struct Member {
    const CompiledComponent* component = nullptr;
    SignalId usable{};                         ///< the member is running, with or without its data
    std::vector<SignalId> can_reach = {};      ///< by peer index; kNone or empty: always reachable
    SignalId stream_usable = kNone<SignalId>;  ///< its replication stream works; kNone: always
    VariableId is_leader = kNone<VariableId>;  ///< kNone: the group is leaderless
    VariableId has_data{};                     ///< 0 from a loss of its data until the resync ends
    /// 1 while the member catches up on missed writes; kNone: it catches up at once.
    VariableId missing_writes = kNone<VariableId>;
    VariableId log_state = kNone<VariableId>;  ///< a `LogState`; kNone: always kLogCurrent
    /// True while the member is part of a dynamic quorum; kNone: the quorum is fixed.
    SignalId in_quorum = kNone<SignalId>;
    VariableId in_sync{};  ///< receives new writes and has caught up on old ones
    int votes = 1;
    TimerId resync_timer{};
    // The next two are kNone without a lag.
    FluidId unsent = kNone<FluidId>;  ///< writes that it has acknowledged within the lag
    /// The `MemberSet` for which those writes are counted; 0: the member takes no writes.
    VariableId sends_to = kNone<VariableId>;
    /// Writes acknowledged since it last was in `buffer_holders`; kNone without a disk lag.
    FluidId missed = kNone<FluidId>;
  };

  std::vector<Member> members;
  std::vector<WriteSource> write_sources;
  WriteHolders holders;
  Backups backups;
  bool is_multi_primary = false;       ///< each side of a partition takes its own writes
  std::optional<Primaries> primaries;  ///< set if `is_multi_primary`
  DistributionId resync_time{};
  DistributionId lag = kNone<DistributionId>;
  int write_quorum = 1;  ///< votes that hold a write when it is acknowledged
  // The next five are kNone if writes are on disk when they are acknowledged.
  DistributionId disk_lag = kNone<DistributionId>;
  FluidId unflushed = kNone<FluidId>;
  FluidId crashed_writes = kNone<FluidId>;  ///< those that only `buffer_holders` still have
  /// The `MemberSet` that has the latest writes and has not crashed since it received them.
  VariableId buffer_holders = kNone<VariableId>;
  /// The `MemberSet` that has fallen behind without crashing, and so keeps the earlier writes.
  VariableId earlier_holders = kNone<VariableId>;
  WriteBuffer write_buffer = WriteBuffer::process;
  /// The members that take writes may lack some that others have acknowledged.
  bool acknowledges_early = false;
  bool elects_leader = false;
  /// A new leader may be missing writes, which are then lost.
  bool election_can_lose_writes = false;
  /// Time to re-form the group from the surviving members; kNone: no manual recovery.
  DistributionId manual_quorum_recovery_time = kNone<DistributionId>;
  int votes_for_majority = 1;
  VariableId any_member_has_data{};  ///< 0 while no member has its data
  VariableId majority_has_data{};  ///< 0 while the members with data are too few to elect a leader
  TimerId manual_quorum_recovery_timer = kNone<TimerId>;
  MeasureId lost_writes{};
  std::shared_ptr<const KeyRing> ring;  ///< null unless the group is a shard of one
  bool counts_losses_of_ring = false;
};

/// Adds the state and the measures of the tracker. A member without data neither votes nor serves.
/// `recovery` is the time that an operator needs to re-form the group, if that is necessary.
DurabilityConfig prepare_durability(CompiledGroup& group, const GroupSpec& spec,
                                    const TimeField& recovery, ModelBuilder& model);

/// Adds the reaction that tracks the writes. A write is held by the members that received it, and
/// by any member that later syncs with one of them. Within the replication lag, only a write quorum
/// has received it. It is lost when its last copy is destroyed, or when all that hold it crash
/// before it is on disk; a member that is merely down keeps its data. If the write quorum is below
/// a majority, a write is also lost when a leader is elected by members that all lack it, because
/// the others then roll back.
void add_durability_reaction(CompiledGroup& group, DurabilityConfig config,
                             const PolicyInputs& inputs, const GroupSpec& spec,
                             ModelBuilder& model);

}  // namespace nines
