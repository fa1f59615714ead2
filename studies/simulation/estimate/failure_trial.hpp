// Failure trial: injects one failure into an otherwise healthy system.
#pragma once

#include <string>
#include <vector>

#include "engine/run/simulator.hpp"
#include "models/mechanisms/hosting/fleet.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

inline constexpr double kLoadProfileWeek_s = 7 * 86400.0;
inline constexpr SimulatorOptions kWithoutFailures{.failure_acceleration = 1e-200};

struct FailureTrialOutcome {
  bool stays_down = false;
  double downtime_s = 0.0;
  /// First recovery step after detection, such as a failover; or a later step, if the first was
  /// over within a tenth of the outage.
  DowntimePhase awaited_recovery_step = DowntimePhase::none;
  double recovery_step_ended_s = 0.0;  ///< `downtime_s` when that step was last awaited
  bool is_overloaded = false;          ///< the service stays down but serves some requests
  double failed_share = 0.0;  ///< if above 0, it stays down only by failing this share of requests
  bool has_members_in_reserve = false;  ///< it does so although autoscaling could start more
  double impaired_s = 0.0;              ///< the time in full outages, and in lasting partial ones
  bool has_evicted_component_without_host =
      false;  ///< the service stays down and an evicted component has no host
  /// If the service stays down after a reserve ran out: for how long it stayed up before.
  double ridden_through_s = 0.0;
  // Only for a service through a fleet.
  int most_guests_down = 0;
  ServedFleet::Guests guests_left_down = {};
};

/// Makes a run deterministic: delays take their means, and choices their most likely outcome.
/// Maintenance, scripted faults and surges never start.
class DeterministicDrawHook final : public DrawHook {
 public:
  explicit DeterministicDrawHook(const Model& model);
  void set_event_suppressed(EventSourceId event, bool is_suppressed) {
    is_event_suppressed_[index(event)] = is_suppressed;
  }
  /// If `is_random`, delays keep their drawn values instead of taking their means.
  void set_random_delays(bool is_random) { has_random_delays_ = is_random; }
  EventSourceId most_recent_event() const { return most_recent_event_; }

  void on_event_begin(double, EventSourceId event) override { most_recent_event_ = event; }
  double override_duration_s(const DrawContext& site, DistributionId distribution,
                             double drawn_s) override;
  std::size_t override_choice(const DrawContext&, ReactionId, std::span<const double> weights,
                              std::size_t) override;

 private:
  const Model& model_;
  std::vector<bool> is_event_suppressed_;  ///< by `EventSourceId`: true if the event never fires
  bool has_random_delays_ = false;
  EventSourceId most_recent_event_ = kNone<EventSourceId>;
};

/// `run` must have the options `kWithoutFailures`.
void begin_healthy_run(const Model& model, DeterministicDrawHook& draws, Simulator& run);
/// Returns the timers of load profiles, of growth, and of scaling by a schedule or in stages.
std::vector<EventSourceId> load_change_events(const Model& model);

class FailureInjectionTrial {
 public:
  /// Runs the healthy system until `start_s`, then holds the load constant.
  FailureInjectionTrial(const System& system, double start_s);

  /// Fails `modes` together. Returns one outcome per top-level service, valid until the next call.
  /// Attempt 0 uses the mean of each delay; other attempts draw the delays at random.
  const std::vector<FailureTrialOutcome>& fail_permanently(const std::vector<FailureModeId>& modes,
                                                           std::uint64_t attempt = 0);
  /// Like attempt 0 of `fail_permanently`, but each repair ends after its mean time.
  const std::vector<FailureTrialOutcome>& fail_until_repaired(
      const std::vector<FailureModeId>& modes);
  /// Fails `modes` for good at time 0, so that autoscaling must reach the load of `start_s` without
  /// them. The outcomes have no durations.
  const std::vector<FailureTrialOutcome>& fail_before_load_rises(
      const std::vector<FailureModeId>& modes);
  /// True if any mechanism, such as detection or failover, responded to the last injected failure.
  bool has_reacted_to_failure() const { return has_reacted_to_failure_; }

 private:
  /// Advances until only background timers, such as those of backups and shifts, are pending.
  template <class BeforeStep>
  void run_until_settled(Simulator& run, const BeforeStep& before_step);
  bool has_recovery_timer_pending(const Simulator& run) const;
  /// Repairs `modes` and lets the system recover. Returns true if it is then in the healthy state.
  bool undo_by_repair(const std::vector<FailureModeId>& modes);
  /// Returns how much larger a share of the requests fails than in the healthy run.
  double added_failed_share(const CompiledService& service) const;
  void add_downtime(double until_s);
  void count_lasting_impairments();
  void classify_outcome(const CompiledService& service, FailureTrialOutcome& outcome) const;

  const Model& model_;
  double start_s_;
  std::vector<const CompiledService*> services_;
  DeterministicDrawHook draws_;
  Simulator healthy_run_;
  Simulator run_with_failure_;
  bool has_reacted_to_failure_ = false;
  bool must_reset_run_with_failure_ = true;  ///< `run_with_failure_` differs from `healthy_run_`
  bool can_undo_by_repair_ = false;  ///< the model is large, and its healthy state is timeless
  std::vector<std::uint32_t> lasting_variables_;  ///< all but those for bookkeeping
  /// By `EventSourceId`: the timer is pending even without a failure.
  std::vector<bool> is_background_timer_;
  std::vector<FailureTrialOutcome> outcomes_;
};

}  // namespace nines
