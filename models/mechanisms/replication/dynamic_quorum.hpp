// Dynamic quorum: a group needs a majority of its last known members (the view), not of all
// members. The partition that has this majority is the primary component, in Galera's terms.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/mechanisms/failover/quorum_rule.hpp"

namespace nines {

struct DynamicQuorumConfig {
  /// A kSuspected voter is in the view but out of contact. A kForgotten one has also lost its
  /// identity in a restart, so its vote stays missing until it has been expelled and joins again.
  enum ViewState : int { kOutOfView, kInView, kSuspected, kForgotten };
  /// Whom a partition needs to get the quorum. kExactView: the whole view and no other voter.
  enum AwaitedMembers : int { kMajority, kWholeView, kExactView };
  struct Voter {
    const CompiledComponent* component = nullptr;
    SignalId usable{};                         ///< the voter is running, with or without its data
    std::vector<SignalId> can_reach = {};      ///< by voter; kNone or empty: always reachable
    SignalId has_data = kNone<SignalId>;       ///< kNone: always
    VariableId log_state = kNone<VariableId>;  ///< a `LogState`; kNone: it catches up at once
    VariableId view_state{};
    TimerId expel_timer{};
  };

  QuorumRule rule;
  std::vector<Voter> voters;
  bool shrinks_on_shutdown = true;      ///< a planned stop takes the voter out of the view at once
  bool forgets_stopped_voters = false;  ///< otherwise only a loss of data makes it kForgotten
  /// While the witness is in the view, the view keeps at least two members that have votes.
  bool witness_keeps_two_members = false;
  /// Expelled voters that reach a member of the view vote at once, so they can restore a quorum.
  bool counts_returning_voters = false;
  DistributionId expel_delay{};
  /// Time an operator needs to force a new view; kNone: the group waits for its members.
  DistributionId recovery_time = kNone<DistributionId>;
  TimerId recovery_timer = kNone<TimerId>;
  VariableId has_quorum{};
  VariableId awaited_members = kNone<VariableId>;  ///< kNone: always kMajority
  /// 0 while writes wait for a voter to be expelled; kNone: writes never wait.
  VariableId not_paused = kNone<VariableId>;
};

/// Returns one signal per member, true while the member is in the partition that has a majority of
/// the view. Requests also need `has_quorum`.
///
/// If no partition has that majority, the running voters outside the view are counted as if they
/// had never left. This changes no availability, since `has_quorum` is then 0. It lets the search
/// for an outage's causes see that the failures that shrank the view contributed, too.
std::vector<SignalId> add_primary_component_signals(const std::string& group_name,
                                                    const DynamicQuorumConfig& config,
                                                    ModelBuilder& model);

/// Adds the timers and the reaction that maintain the view.
///
/// While a partition has a majority of the view and a member of the view with all data, voters
/// that reach it join the view at once, and the others are expelled after `expel_delay`. Without
/// such a partition the view does not change, until an operator forces a new one or, with
/// `counts_returning_voters`, enough voters return.
/// The operator picks the partition with the most votes, then the one with the first member. A
/// member votes while it receives data. After losing its data, it regains no vote without a
/// quorum. Except with Corosync, a member that stops in an orderly way leaves the view at once.
void add_dynamic_quorum_reaction(CompiledGroup& group, DynamicQuorumConfig config,
                                 const std::string& recovery_crew, ModelBuilder& model);

}  // namespace nines
