// Durability in a quorum group: which members hold each write, and when writes are lost.
#pragma once

#include <memory>
#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

struct QuorumDataPlan {
  struct Member {
    SignalId usable{};                      ///< the member is running, with or without its data
    std::vector<ModeId> data_loss_modes;    ///< failure modes that destroy the member's data
    std::vector<SignalId> can_reach;        ///< by member; kNone or empty: always reachable
    CellId is_leader = kNone<CellId>;       ///< kNone: the group is leaderless
    CellId has_data{};                      ///< 0 from a loss of its data until the resync ends
    CellId missing_writes = kNone<CellId>;  ///< 1 while catching up; kNone: catches up at once
    CellId in_sync{};                       ///< receives new writes and has caught up on old ones
    int votes = 1;
    TimerId resync_timer{};
  };
  static constexpr std::size_t kMaxMembers = 7;  ///< limited because each subset needs a fluid

  std::vector<Member> members;
  std::vector<WriteSource> write_sources;
  /// Acknowledged writes that exactly one subset of the members holds, indexed by its bit mask.
  std::vector<FluidId> writes_by_holders;
  FluidId writes_being_lost{};  ///< temporary sum of the writes that no member holds any more
  FluidId writes_since_backup{};
  DistributionId resync_time{};
  DistributionId backup_interval = kNone<DistributionId>;
  SignalId backups_working = kNone<SignalId>;  ///< false while no backups can be taken
  DistributionId restore_time{};
  bool elects_leader = false;
  bool can_roll_back = false;  ///< a new leader may be missing writes, which are then lost
  /// Time to re-form the group from the surviving members; kNone: no manual recovery.
  DistributionId recovery_time = kNone<DistributionId>;
  int majority_votes = 1;
  CellId data_exists{};        ///< 0 while no member has its data
  CellId majority_has_data{};  ///< 0 while the members with data are too few to elect a leader
  TimerId backup_timer = kNone<TimerId>;
  TimerId restore_timer{};
  TimerId recovery_timer = kNone<TimerId>;
  MeasureId lost_writes{};
  MeasureId data_losses = kNone<MeasureId>;  ///< kNone: no failure destroys data
};

/// Returns the reaction that tracks the writes of a quorum group. A write is held by the members
/// that received it when it was acknowledged (at least a write quorum), and by any member that
/// later syncs with one of them. It is lost when the data of its last holder is destroyed; a member
/// that is merely down keeps its data. If the write quorum is below a majority, a write is also
/// lost when a leader is elected without any of its holders, because they then roll back.
std::unique_ptr<const Reaction> make_quorum_data(QuorumDataPlan plan);

}  // namespace nines
