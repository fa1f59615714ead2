// Load-balancer rotation: which members count as healthy, and the pause while a group fails over.
#pragma once

#include <array>
#include <memory>
#include <vector>

#include "models/mechanisms/detection.hpp"

namespace nines {

/// Describes how a load balancer takes one member out of rotation and puts it back.
struct RotationPlan {
  SignalId is_healthy;
  SignalId usable;
  SignalId not_leaving = kNone<SignalId>;  ///< false during a planned stop
  CellId drain_announced = kNone<CellId>;  ///< not 0: the balancer is notified of a planned stop
  SignClassifier sign_classifier;
  CellId in_rotation;
  CellId no_undetected_failure;   ///< 0 from a failure until its detection
  CellId no_undetected_recovery;  ///< 0 from a recovery until its detection
  CellId last_sign;               ///< how the last failure appeared, or kFalseAlarm or kAnnounced
  TimerId detection_timer;
  DetectionClock detection_clock;
  TimerId mark_up_timer;
  TimerId false_alarm_timer;
  TimerId error_limit_timer = kNone<TimerId>;  ///< fires when enough requests have failed
  std::vector<CellId> rotation_cells;          ///< `in_rotation` of every member of the group
  /// Indexed by the number of members in rotation - 1, then by observed sign.
  std::vector<std::array<DistributionId, kSignCount>> error_limit_delays;
  std::array<DistributionId, kSignCount> mark_down_delays;
  std::array<DistributionId, kSignCount> mark_up_delays;
  /// Check period while the member is marked down; 0: not periodic.
  std::array<double, kSignCount> check_cycle_s{};
  /// Time from marking the member down until a request probes it; kNone: health checks do.
  DistributionId ejection_time = kNone<DistributionId>;
  DistributionId false_alarm_interval = kNone<DistributionId>;
  DistributionId false_alarm_duration = kNone<DistributionId>;
  MeasureId detections{};
  MeasureId false_alarms = kNone<MeasureId>;

  /// Retries on the same member. A request fails only after its last try, so none fails if the
  /// member recovers before then.
  struct RetryPlan {
    /// 0 while no request can fail at this member; kNone: no retries.
    CellId gets_requests = kNone<CellId>;
    CellId is_failing = kNone<CellId>;
    /// Runs while the first requests to hit a failure are retried.
    TimerId first_retry_timer = kNone<TimerId>;
    /// Runs while requests are still retried after the member is marked down.
    TimerId last_retry_timer = kNone<TimerId>;
    /// Time that all tries of one request take, by observed sign.
    std::array<DistributionId, kSignCount> retry_times{};
    /// Retries go to another member once this one is marked down.
    bool redispatch_once_down = false;
  };
  RetryPlan retries;
};
std::unique_ptr<const Reaction> make_rotation_tracker(RotationPlan plan);

/// Describes the pause of a whole group while its other members take over from a failed one.
struct FailoverPausePlan {
  std::vector<SignalId> in_rotation;  ///< by member; same as `is_healthy` if detection is perfect
  std::vector<SignalId> is_healthy;
  CellId not_failing_over;
  CellId not_awaiting_operator;
  TimerId pause_timer;
  DistributionId failover_time{};
  DistributionId manual_failover_time = kNone<DistributionId>;
  double automatic_probability = 1.0;
  std::vector<CellId> was_in_rotation;  ///< by member: `in_rotation` at the previous wake
  MeasureId failovers_started{};
  MeasureId failovers_completed{};
  MeasureId failovers_aborted{};
};
std::unique_ptr<const Reaction> make_failover_pause(FailoverPausePlan plan);

}  // namespace nines
