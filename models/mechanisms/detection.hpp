// Failure detection: the delays until a failed member is marked down, and marked up again.
//
// Individual checks, advertisements and heartbeats are not simulated. Each delay is drawn from the
// distribution that they would produce if the fault falls uniformly between two of them.
#pragma once

#include <array>
#include <optional>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// How a member that is not serving appears to its health checks or peers.
enum class ObservedSign : unsigned char {
  refused,
  hangs,
  silent,
  released,  ///< the member gives up its VRRP address, because a tracked script has failed
  errors,    ///< the member answers, but with errors
  hidden,    ///< the member appears healthy, because the failure is not monitored
};
inline constexpr std::size_t kSignCount = 6;
inline constexpr int kFalseAlarm = kSignCount;  ///< extra sign value: marked down without a failure
inline constexpr int kAnnounced = kSignCount + 1;  ///< extra sign: drained with notice

/// A health check (HAProxy Configuration Manual, `check`; Kubernetes, `readinessProbe`).
struct HealthCheck {
  double interval_s = 2.0;
  double fast_interval_s = 2.0;  ///< after a first failure, or a first success while marked down
  double down_interval_s = 2.0;  ///< while the member is marked down
  double timeout_s = 2.0;        ///< time to wait for an answer
  double connect_timeout_s = 2.0;
  int fall = 3;
  int rise = 2;
  int layer = 7;
  bool paced_by_start = false;  ///< intervals run from the start of a check, not from its end
  double false_failure_probability = 0.0;  ///< per check of a healthy member
  /// Detection delays of a supervisor that watches the process or the host; null: checks detect it.
  DistributionPtr process_exit_delay = nullptr;
  DistributionPtr host_loss_delay = nullptr;

  double failed_check_duration_s(ObservedSign sign) const;
  /// Returns the time from a fault until the member is marked down; null if it never is.
  DistributionPtr detection_delay(ObservedSign sign) const;
  /// Returns the time from the end of a fault until the member is marked up. Its quantile at the
  /// elapsed fraction of the current check cycle corresponds to the time left in that cycle.
  DistributionPtr recovery_delay(ObservedSign sign) const;
  /// Returns the time between the ends of two failed checks of a member that is marked down.
  double check_cycle_s(ObservedSign sign) const {
    return check_gap_s(sign) + failed_check_duration_s(sign);
  }
  /// Returns the time until `fall` checks in a row fail on a healthy member; null if they never do.
  DistributionPtr time_to_false_alarm() const;
  /// Returns the time from a false alarm until the member is marked up.
  DistributionPtr false_alarm_duration() const;

 private:
  double check_gap_s(ObservedSign sign) const;  ///< idle time between checks while marked down
};

/// The Virtual Router Redundancy Protocol (RFC 3768, RFC 5798), as keepalived implements it.
struct Vrrp {
  double advertisement_interval_s = 1.0;
  int version = 2;
  double script_interval_s = 1.0;
  int script_fall = 1;

  /// Returns (256 - priority) / 256, in seconds (v2) or advertisement intervals (v3); section 6.1.
  double skew_s(double priority) const;
  /// Returns the time from the master's failure until a backup with `priority` takes over.
  DistributionPtr detection_delay(double priority) const;
  /// Returns the time from a failure that a tracked script detects until the backup takes over.
  DistributionPtr script_detection_delay(double priority) const;
  /// Returns the time for which a starting router listens for a master before it becomes master.
  double master_down_s(double priority) const {
    return 3 * advertisement_interval_s + skew_s(priority);
  }
};

/// A group's `detection` settings, compiled into delay distributions by `ObservedSign`.
struct Detection {
  bool is_perfect = false;
  /// True if the members monitor one another over the network between them. False if the previous
  /// group on the request path monitors them.
  bool by_peers = false;
  /// Indexed by observing member (one row if all are alike), then by sign. Null: never detected.
  std::vector<std::array<DistributionPtr, kSignCount>> detection_delays;
  std::array<DistributionPtr, kSignCount> recovery_delays;
  /// By sign: the period at which a member that is marked down is checked or retried, so that its
  /// recovery is detected in step with that cycle. 0: recovery is independent of the cycle.
  std::array<double, kSignCount> check_cycle_s{};
  /// How long a member stays marked down before a request retries it. Null: checks mark it up.
  DistributionPtr ejection_time;
  /// `error_limit` failed requests mark a member down; nullopt: they are not counted. By sign, a
  /// request takes `request_failure_s` to fail; infinity: failures with that sign are not counted.
  std::optional<int> error_limit;
  std::array<double, kSignCount> request_failure_s{};
  DistributionPtr time_to_false_alarm;  ///< null: no false alarms
  DistributionPtr false_alarm_duration;
  /// With heartbeats: the shortest time in which silence is detected.
  double min_detection_s = 0.0;
  /// With VRRP, by member: how long a returning member listens before it becomes master.
  std::vector<double> master_down_s;
  /// Longest extra delay of a returning VRRP member, whose tracked script must succeed first.
  double max_script_delay_s = 0.0;
  bool preempts = false;
  /// With VRRP: the failure modes that a tracked script detects. Other failures that leave the host
  /// alive stay hidden. nullopt: any failure stops the advertisements.
  std::optional<std::vector<std::string>> tracked_modes;
  std::vector<double> priorities;

  const DistributionPtr& detection_delay(std::size_t observer, ObservedSign sign) const {
    return detection_delays[detection_delays.size() == 1 ? 0 : observer]
                           [static_cast<std::size_t>(sign)];
  }
};

/// Declares the `detection` key of a group.
Parameter detection_key();
Detection detection_of(const Settings& group, std::size_t member_count);
/// Returns true if the members monitor one another, by VRRP or heartbeats.
bool detects_by_peers(const Settings& group);
bool detects_perfectly(const Settings& group);
bool counts_failed_requests(const Settings& group);
/// Returns the time from a fault until `error_limit` requests have failed, with Poisson arrivals.
DistributionPtr time_to_error_limit(int error_limit, double rate_per_s, double request_failure_s);

/// Keeps a running detection timer's progress when the failure changes its observed sign, because
/// failed checks and missed heartbeats stay counted.
class DetectionClock {
 public:
  DetectionClock() = default;
  /// `delays` holds the detection delay by sign; kNone if that sign is never detected.
  DetectionClock(const std::string& name, const std::array<DistributionId, kSignCount>& delays,
                 ModelBuilder& model);
  /// Records that the detection timer was just started for the current sign.
  void on_started(Context& context) const;
  /// Scales the rest of the running `timer` in proportion to the mean delay of the new `sign`.
  /// Returns false if the caller must restart the timer instead.
  bool try_rescale(Context& context, TimerId timer, int old_sign, int sign) const;

 private:
  std::array<double, kSignCount> mean_delay_s_{};
  CellId initial_sign_ = kNone<CellId>;  ///< 1 + the sign at timer start; 0: sign not changed
};

/// Derives a member's `ObservedSign` from the state of its failure modes, domains and host.
class SignClassifier {
 public:
  SignClassifier() = default;
  SignClassifier(const CompiledGroup::Member& member, const Detection& detection);
  /// Returns the sign of a member that is not serving. `usable` means that it is only unreachable.
  ObservedSign classify(const StateView& state, bool usable) const;
  bool is_mute(const StateView& state) const;
  /// Returns the failure modes that affect the sign, for reactions that must watch them.
  const std::vector<ModeId>& modes() const { return modes_; }
  const std::vector<ModeId>& mute_modes() const { return mute_modes_; }
  /// Returns the signals of the member's domains (such as power) and host, if it has them.
  std::vector<SignalId> infrastructure_signals() const;

 private:
  struct ModeSign {
    ModeId mode{};
    ObservedSign sign{};
  };
  ComponentId component_ = kNone<ComponentId>;  ///< kNone: the member is a group
  SignalId domains_up_ = kNone<SignalId>;
  SignalId host_usable_ = kNone<SignalId>;
  bool has_tracked_script_ = false;
  std::vector<ModeSign> mode_signs_;
  std::vector<ModeId> modes_;
  std::vector<ModeId> mute_modes_;
};

}  // namespace nines
