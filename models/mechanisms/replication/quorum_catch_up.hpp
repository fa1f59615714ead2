// Catching up from a replication log, in a quorum group with a leader or a dynamic quorum. Unlike
// in a leaderless group (missed_writes.hpp), a member that lacks writes does not serve at all.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

enum LogState : int {
  kLogCurrent,  ///< the member has all acknowledged writes
  kLogBehind,   ///< it has missed writes that are still in the log
  kLogExpired,  ///< it has missed writes that the log no longer holds
  kLogCopying,  ///< it has discarded its data, and is receiving a full copy
};

struct QuorumCatchUpConfig {
  struct Member {
    SignalId usable{};  ///< the member is running, with or without its data
    /// The member is running and, with a dynamic quorum, is part of that quorum.
    SignalId is_connected{};
    std::vector<SignalId> can_reach = {};      ///< by peer index; kNone or empty: always reachable
    VariableId is_leader = kNone<VariableId>;  ///< kNone: every connected member gets the writes
    VariableId has_data = kNone<VariableId>;   ///< kNone: losses of data are not tracked
    VariableId log_state{};
    /// 0 while the member runs but lacks writes. It is 1 while the member is down, so that an
    /// outage is attributed to the member's failure.
    VariableId is_ready{};
    VariableId can_lead = kNone<VariableId>;
    TimerId retention_timer = kNone<TimerId>;
    TimerId catch_up_timer{};
  };
  std::vector<Member> members;
  std::vector<WriteSource> write_sources;
  DistributionId catch_up_time = kNone<DistributionId>;  ///< kNone: instant
  DistributionId log_retention = kNone<DistributionId>;  ///< kNone: no limit
  DistributionId resync_time = kNone<DistributionId>;
};

/// Adds the timers and the reaction that maintain each member's `LogState`.
///
/// The log advances only while the group takes writes. A member catches up from the leader or,
/// while there is none, from any current member. A member that is behind and has no such source
/// may be elected, which is possible only if the write quorum is below a majority.
/// An interrupted transfer starts over. A full copy first discards the member's data, so that it
/// can no longer be elected.
void add_quorum_catch_up_reaction(const CompiledGroup& group, QuorumCatchUpConfig config,
                                  ModelBuilder& model);

}  // namespace nines
