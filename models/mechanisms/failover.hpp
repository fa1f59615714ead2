// Failover: which members of a group are active, which stand by, and how the active role moves.
#pragma once

#include <array>
#include <memory>
#include <string_view>
#include <vector>

#include "models/mechanisms/detection.hpp"

namespace nines {

/// Prefix of the measure that counts how often a standby failed when asked to take over. The name
/// of the failure mode follows, so that observers can attribute the downtime to it.
inline constexpr std::string_view kFailedOnDemandPrefix = "did not take over: ";

enum FailoverState : int {
  kStandby,
  kActive,
  kTakingOver,        ///< automatic failover in progress
  kFillingVacancy,    ///< taking a role that was vacant because no standby was ready
  kAwaitingOperator,  ///< will become active through a manual failover
  kBeingReplaced,     ///< failed while active; may resume until the manual failover ends
  kFailingBack,       ///< getting its role back; no member serves in that role meanwhile
  // Only in groups that undergo maintenance:
  kSwitchingOver,   ///< taking over from a running member that is about to stop
  kAwaitingClients  ///< promoted in a switchover, but clients still use the old primary
};
/// True during a failback or an orderly switchover, neither of which loses writes.
constexpr bool is_handover(int failover_state) {
  return failover_state == kFailingBack || failover_state == kSwitchingOver;
}

struct FailoverPlan {
  struct Member {
    std::vector<ComponentId> components;              ///< including those of nested groups
    std::vector<ComponentId> restartable_components;  ///< components that have a restart time
    SignalId usable{};
    SignalId could_serve{};
    SignClassifier sign_classifier;
    CellId is_active{};  ///< the member believes that it is the one to serve
    CellId failover_state{};
    CellId is_superseded{};  ///< still active, although another member has taken its role
    TimerId detection_timer{};
    TimerId false_alarm_timer = kNone<TimerId>;
    TimerId activation_timer{};
    TimerId failback_timer{};
    TimerId step_down_timer = kNone<TimerId>;
    TimerId mark_up_timer = kNone<TimerId>;  ///< runs from a recovery until it is detected
    CellId has_joined{};                     ///< has heard a peer since it last started
    CellId is_marked_up{};                   ///< health checks consider the member healthy
    CellId last_sign{};                      ///< how its last failure appeared, or kFalseAlarm
    CellId no_undetected_failure{};          ///< 0 from a failure until its detection
    MeasureId detections{};
    /// Time to detect the active member's failure, by observed sign, when this member watches it.
    std::array<DistributionId, kSignCount> detection_delays{};
    DetectionClock detection_clock;
    DistributionId failover_time{};
    DistributionId vacancy_fill_time{};  ///< replaces `failover_time` in kFillingVacancy
    DistributionId failback_delay{};     ///< wait before the member gets its role back
    std::vector<SignalId> can_reach;
    SignalId can_reach_witness = kNone<SignalId>;
    /// The failure mode that fails if this member does not start when asked to take over.
    ModeId on_demand_mode = kNone<ModeId>;
    MeasureId on_demand_failures = kNone<MeasureId>;  ///< see `kFailedOnDemandPrefix`
    SignalId has_data = kNone<SignalId>;              ///< kNone: always has its data
    SignalId is_promotable = kNone<SignalId>;         ///< kNone: always promotable
    CellId promotion_order = kNone<CellId>;           ///< the lowest value is promoted first
    SignalId not_leaving = kNone<SignalId>;           ///< false during a planned stop
    /// In a switchover, time until clients move to this member's successor; kNone: at once.
    DistributionId client_switch_delay = kNone<DistributionId>;
  };
  /// A member of any shard. It votes on failovers while it is the primary of its shard.
  struct ShardVoter {
    SignalId usable{};
    CellId failover_state{};
    CellId is_superseded{};
    std::vector<SignalId> can_reach = {};  ///< by member of the plan; kNone or empty: always
  };

  std::vector<Member> members;
  /// The members of each shard. Empty: a failover needs no votes from other shards.
  std::vector<std::vector<ShardVoter>> shards;
  int active_count = 1;
  double standby_ageing_rate = 1.0;
  bool detection_by_peers = false;
  double automatic_probability = 1.0;
  DistributionId manual_failover_time = kNone<DistributionId>;
  double fail_on_demand_probability = 0.0;
  bool has_failback = false;
  DistributionId failback_outage_time{};
  DistributionId false_alarm_interval = kNone<DistributionId>;
  bool detects_recovery = false;
  /// Time to detect a recovery, by observed sign. The last entry applies after a false alarm.
  std::array<DistributionId, kSignCount + 1> mark_up_delays{};
  bool uses_fencing = false;
  bool requires_quorum = false;
  /// Of two active members, the one listed first stays (VRRP).
  bool first_wins_split_brain = false;
  SignalId witness_usable = kNone<SignalId>;
  DistributionId step_down_delay{};
  bool restarts_on_step_down = false;
  /// An active member that restarts without data before its failure is detected stays active.
  bool empty_stays_active = false;
  CellId vacancies{};       ///< active roles that are unfilled because no standby was ready
  CellId no_split_brain{};  ///< 0 while more than `active_count` members are active
  // Each of these cells is 0 during its phase, so that downtime can be attributed to the phase.
  CellId not_detecting{};
  CellId not_failing_over{};
  CellId not_awaiting_operator{};
  CellId not_failing_back{};
  CellId not_marking_up{};
  CellId not_awaiting_quorum{};
  CompiledGroup::FailoverMeasures measures;
  MeasureId switchovers = kNone<MeasureId>;  ///< planned switchovers; kNone: no planned stops
};

/// Returns the reaction that keeps `active_count` members active.
///
/// An active member is suspected when it stops serving or, with `detection_by_peers`, when a
/// standby stops hearing it. After the detection delay it loses its role to a standby. If it is in
/// fact still running and is not fenced, it stays active next to its successor: split brain.
///
/// With `shards`, a member can become or stay active only while it reaches a majority of the
/// primaries of all shards, and no member is declared dead without that majority.
std::unique_ptr<const Reaction> make_failover(FailoverPlan plan);

}  // namespace nines
