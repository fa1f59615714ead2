// Rolling update: takes the members of a group out of service a few at a time, within
// max_unavailable. Models deployments, patching and node drains.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "engine/contract/model.hpp"
#include "models/declarations/count_or_share.hpp"
#include "models/mechanisms/maintenance/in_flight.hpp"
#include "models/mechanisms/maintenance/release.hpp"

namespace nines {

/// The `maxUnavailable` and `maxSurge` of a Kubernetes Deployment.
struct RollingUpdateLimits {
  CountOrShare max_unavailable;
  CountOrShare max_surge;
  bool allows_one_unavailable_if_both_zero =
      false;  ///< if both limits round to 0, allow one unavailable member

  int max_surge_of(std::size_t members) const { return max_surge.to_count(members, Rounding::up); }
  int max_unavailable_of(std::size_t members) const;
};

struct RollingUpdateConfig {
  /// The usual cycle is kIdle, kPending, kDraining, kUpdating (out of service), kIdle. A member
  /// that the previous rollout did not reach is kOverdue, and goes before the pending ones.
  enum Phase : unsigned char { kIdle, kPending, kOverdue, kDraining, kUpdating };
  /// A primary or leader role that the member hands over before it stops. One field is kNone.
  struct LeaderRole {
    VariableId failover_state = kNone<VariableId>;  ///< a `FailoverState`, in a group with failover
    VariableId is_leader = kNone<VariableId>;       ///< in a group that elects a leader
  };
  /// A component that stops with the member. A failure domain, such as a rack, has several.
  struct MemberComponent {
    ComponentId id{};
    /// 0 while draining or updating.
    VariableId keep_running{};
    /// 0 while the load balancer has not been notified of a drain.
    VariableId drain_announced{};
    /// 0 while updating.
    VariableId in_service{};
    SignalId is_present = kNone<SignalId>;
  };
  struct Member {
    std::vector<MemberComponent> components;
    SignalId usable{};
    SignalId in_rotation = kNone<SignalId>;  ///< the load balancer routes to it; kNone: not tracked
    SignalId available{};  ///< not draining or updating; with `waits`, also healthy
    SignalId is_present = kNone<SignalId>;        ///< false while scaled in; kNone: no autoscaling
    VariableId has_old_size = kNone<VariableId>;  ///< kNone: the update does not resize the member
    std::vector<FailureModeId> renewed_modes;     ///< failure modes whose age the update resets
    VariableId phase{};
    std::vector<LeaderRole> roles;
    /// True while any workload has yet to be evicted; kNone: the member is not a host.
    SignalId has_workloads = kNone<SignalId>;
    TimerId grace_timer{};
    TimerId update_timer{};
    TimerId deadline_timer = kNone<TimerId>;      ///< kNone: the drain has no deadline
    std::vector<InFlightRequests::Probe> probes;  ///< of its components and of those it may host
    TimerId propagation_timer = kNone<TimerId>;   ///< runs until all clients have the new endpoints
    /// 0 while requests go to the replaced instance.
    VariableId endpoints_current = kNone<VariableId>;
  };
  /// A canary step. The pause starts when the last member of the step is back in service.
  struct CanaryStep {
    int cumulative_members = 0;
    DistributionId pause{};
  };

  /// What happens to a drain that is still blocked at its deadline.
  /// The deadline counts from the start of each drain, and does not limit the wait for healthy
  /// members before it. `force` stops even an active member without a standby, and its guests skip
  /// `evicted_after`. `abort` completes a switchover that is under way, and the member goes first
  /// in the next round.
  enum class AtDeadline : unsigned char { force, abort };

  std::vector<Member> members;
  /// The number of members in each rollout phase, kept so that events need not scan all members.
  std::array<VariableId, kUpdating + 1> phase_count{};
  /// The lowest index of a member in each rollout phase; members.size() if there is none.
  std::array<VariableId, kUpdating + 1> first_member_in_phase{};
  VariableId maintenance_window_open{};
  TimerId rollout_start_timer{};
  /// For a one-off rollout, the deadline after which it counts as unfinished.
  TimerId window_end_timer = kNone<TimerId>;
  DistributionId time_to_first_rollout{};
  DistributionId rollout_interval{};
  DistributionId window_length = kNone<DistributionId>;
  bool is_one_off = false;
  DistributionId grace_period = kNone<DistributionId>;
  DistributionId deadline = kNone<DistributionId>;  ///< from the start of a member's drain
  AtDeadline at_deadline = AtDeadline::force;
  std::optional<InFlightRequests> in_flight;  ///< nullopt: no request in flight fails
  DistributionId member_update_time{};
  DistributionId endpoint_propagation_delay{};
  /// How long clients still call a stopped instance: propagation delay minus grace period.
  DistributionId stale_endpoint_time{};
  RollingUpdateLimits limits;
  SignalId available_count{};  ///< a gate of the members that are present and available
  // The next three fields are for autoscaled members. Without any, the two signals are kNone.
  SignalId present_count = kNone<SignalId>;  ///< a gate of the autoscaled members that are present
  int fixed_member_count = 0;                ///< members that are always present
  SignalId absent_members_are_idle = kNone<SignalId>;
  /// One per starting instance; empty if max_surge is 0.
  std::vector<TimerId> surge_startup_timers;
  VariableId starting_surge_count = kNone<VariableId>;
  int members_per_rollout = 0;
  /// Where the next partial rollout starts, round-robin.
  VariableId next_member_index = kNone<VariableId>;
  UpdateOrder order = UpdateOrder::declared;
  bool waits_for_standby = true;  ///< an active member stops only after handing over its role
  bool announce_drain = true;
  std::vector<CanaryStep> canary_steps;
  VariableId current_canary_step = kNone<VariableId>;
  TimerId canary_pause_timer = kNone<TimerId>;
  std::optional<BadReleaseModel> release;
  MeasureId unfinished_rollouts{};
};

/// Returns the reaction that runs the rollouts. With max_surge > 0, replacements start alongside
/// the old members and are interchangeable: one that becomes ready may replace any of them.
std::unique_ptr<const Reaction> make_rolling_update(RollingUpdateConfig config);

}  // namespace nines
