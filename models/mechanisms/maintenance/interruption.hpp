// Interruptions with notice, as of spot and preemptible instances. Unlike a rolling update, an
// interruption waits for nothing: its members stop at the deadline, drained or not.
#pragma once

#include <memory>

#include "models/mechanisms/maintenance/rolling_update.hpp"

namespace nines {

struct InterruptionConfig {
  /// The members, their selection and the schedule. `deadline` is the notice period. A member is
  /// kPending from its notice until its drain. Its `update_timer` runs from the notice until the
  /// replacement is ready, and its `grace_timer` until the grace period begins.
  RollingUpdateConfig rollout;
  /// From the notice until the grace period begins; kNone: there is no grace period.
  DistributionId time_to_grace_period = kNone<DistributionId>;
  DistributionId zero_delay{};
  /// Fires after all member timers that are due at the same instant.
  TimerId end_of_instant_timer{};
};

/// A member without guests or a role serves until `grace` before the deadline. Its replacement gets
/// requests once health checks pass or, if ready before the deadline, when the drain ends.
std::unique_ptr<const Reaction> make_interruption(InterruptionConfig config);

}  // namespace nines
