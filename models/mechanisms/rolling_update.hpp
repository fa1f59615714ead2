// Rolling update: takes the members of a group out of service a few at a time, within
// max_unavailable. Models deployments, patching and node drains.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "engine/contract/model.hpp"
#include "models/declarations/how_many.hpp"
#include "models/mechanisms/release.hpp"

namespace nines {

/// The `maxUnavailable` and `maxSurge` of a Kubernetes Deployment.
struct RollingLimits {
  HowMany max_unavailable;
  HowMany max_surge;
  bool at_least_one = false;  ///< if both limits round to 0, allow one unavailable member

  int max_surge_of(std::size_t members) const { return max_surge.count_of(members, Rounding::up); }
  int max_unavailable_of(std::size_t members) const;
};

struct RollingPlan {
  /// The usual cycle is kIdle, kPending, kDraining, kUpdating (out of service), kIdle. A member
  /// that the previous rollout did not reach is kOverdue, and goes before the pending ones.
  enum Phase : unsigned char { kIdle, kPending, kOverdue, kDraining, kUpdating };
  /// A role that the member hands over before it stops. One of the two cells is kNone.
  struct Role {
    CellId failover_state = kNone<CellId>;  ///< a `FailoverState`, in a group with failover
    CellId is_leader = kNone<CellId>;       ///< in a group that elects a leader
  };
  /// A component that stops with the member. A failure domain, such as a rack, has several.
  struct Part {
    ComponentId component{};
    /// 0 while draining or updating.
    CellId keep_running{};
    /// 0 while the load balancer has not been notified of a drain.
    CellId announced{};
    /// 0 while updating.
    CellId in_service{};
    SignalId is_present = kNone<SignalId>;
  };
  struct Member {
    std::vector<Part> parts;
    SignalId usable{};
    SignalId in_rotation = kNone<SignalId>;  ///< at the load balancer; kNone: not tracked
    SignalId available{};  ///< not draining or updating; with `wait_for_healthy`, also healthy
    SignalId is_present = kNone<SignalId>;  ///< false while scaled in; kNone: no autoscaling
    CellId has_old_size = kNone<CellId>;    ///< kNone: the update does not resize the member
    std::vector<ModeId> renewed_modes;      ///< failure modes whose age the update resets
    CellId phase{};
    std::vector<Role> roles;
    std::vector<SignalId> hosted;  ///< on a host: true for each workload not yet evicted
    TimerId grace_timer{};
    TimerId update_timer{};
    TimerId propagation_timer = kNone<TimerId>;  ///< runs until all clients have the new endpoints
    CellId endpoints_current = kNone<CellId>;    ///< 0 while requests go to the replaced instance
  };
  /// A canary step. The pause starts when the last member of the step is back in service.
  struct Step {
    int cumulative_members = 0;
    DistributionId pause{};
  };
  enum class Order : unsigned char { declared, random, failed_first };

  std::vector<Member> members;
  /// The number of members in each phase. With `phase_first`, it saves scanning all members.
  std::array<CellId, kUpdating + 1> phase_count{};
  std::array<CellId, kUpdating + 1> phase_first{};  ///< lowest member index, or members.size()
  CellId window_open{};
  TimerId start_timer{};
  TimerId window_timer = kNone<TimerId>;  ///< end of the maintenance window; if `one_off`, deadline
  DistributionId first_start{};
  DistributionId interval{};
  DistributionId window_length = kNone<DistributionId>;
  bool one_off = false;
  DistributionId grace_period = kNone<DistributionId>;
  DistributionId update_time{};
  DistributionId propagation_delay{};
  DistributionId stale_endpoint_time{};  ///< max(0, propagation_delay - grace_period)
  RollingLimits limits;
  /// `within_limit`: unavailable <= max_unavailable. `below_limit`: unavailable < max_unavailable.
  /// Both are kNone if the group autoscales, because the limit then depends on its current size.
  SignalId within_limit = kNone<SignalId>;
  SignalId below_limit = kNone<SignalId>;
  std::vector<TimerId> replacement_timers;  ///< start-up of replacements; empty if max_surge is 0
  CellId replacements_starting = kNone<CellId>;
  int members_per_rollout = 0;
  CellId next_member = kNone<CellId>;  ///< where the next partial rollout starts, round-robin
  Order order = Order::declared;
  bool wait_for_healthy = true;
  bool announce_drain = true;
  std::vector<Step> steps;
  CellId current_step = kNone<CellId>;
  TimerId pause_timer = kNone<TimerId>;
  std::optional<Release> release;
  MeasureId unfinished_rollouts{};
};

/// Returns the reaction that runs the rollouts. With max_surge > 0, replacements start alongside
/// the old members and are interchangeable: one that becomes ready may replace any of them.
std::unique_ptr<const Reaction> make_rolling_update(RollingPlan plan);

}  // namespace nines
