// Attributes failed requests to the failures that caused them, and counts them. While the service
// is up, they are also its partial downtime.
#pragma once

#include <span>
#include <vector>

#include "studies/simulation/rare_events/attribution/outages.hpp"

namespace nines {

/// Requests that fail in an outage are attributed to the cause of the outage. Requests that fail
/// while the service is up are attributed to the oldest of several impaired members of one group,
/// or else as `RareDrawAftermathTracker::single_failure_cause_time` decides.
class FailedRequestAttribution {
 public:
  FailedRequestAttribution(DowntimeAndLossLedger& ledger, const ImpactCountingState& counting,
                           const ImpairedElements& impaired,
                           const RareDrawAftermathTracker& episodes, OutageAttribution& outages);

  void on_numeric_outputs_change(const ObserverRunView& snapshot, SignalFunctionId evaluation,
                                 std::span<const double> numbers);
  /// Notes requests in flight that a stopping member cuts off. `end_instant` counts them.
  void on_reward(MeasureId measure, double amount);
  /// Copies the current rates of failing requests from `other`. Call `end_instant` next.
  void copy_from(const FailedRequestAttribution& other);
  /// Attributes the requests that are failing now to a cause. Call it after each simulated instant.
  void end_instant(double t_s);
  /// Adds failed requests up to `t_s` to the ledger. Call it before the sampling weight changes.
  void accumulate_failed_requests(double t_s);
  void on_run_begin();
  void end_run(double t_s);
  void reset_cause_times();
  /// Returns the failing requests of this cause to the trunk.
  void forget_cause(CauseTime cause_time);
  /// Returns whether requests are failing that are, or may again be, blamed on this branch's cause.
  bool may_count_failed_requests() const;
  bool has_failing_requests() const;

 private:
  /// The failing requests of one service that has a load.
  struct FailingRequests {
    std::size_t service = 0;
    double failing_per_s = 0.0;
    double offered_per_s = 0.0;
    FailedShare failed = {};
    ImpairmentClock impairment = {};  ///< of the partial outage that this run or branch counts
    std::uint32_t cause = 0;  ///< `RootCauseFinder` id of the cause of the first failed request
    bool has_started_failing = false;  ///< requests began to fail in the current instant
    /// Cause time of the first failed request; kept after that cause's episode has ended.
    CauseTime first_cause_time = kAttributedToTrunk;
    // The partial outage since `counted_until_s_`, whichever run or branch counts it.
    double partial_share = 0.0;
    CauseTime cause_time = kAttributedToTrunk;
    // The failing requests that this run or branch counts, constant since `counted_until_s_`.
    double counted_failures_per_s = 0.0;
    FailedShare counted = {};
    const IncidentKey* combination = nullptr;  ///< null while one event explains the failures
    bool is_degraded = false;                  ///< requests fail although the service is up
    /// The longest state of the partial outage, whose combination the outage counts for.
    double longest_state_s = 0.0;
    const IncidentKey* longest_combination = nullptr;
  };
  struct InFlightFailure {
    std::size_t service = 0;
    EventSourceId cause{};
    double requests = 0.0;
  };
  void count_in_flight_failures(double t_s);
  void add_partial_downtime(const FailingRequests& load, const FailedShare::Part& part,
                            double from_s, double to_s);
  void record_incident(std::size_t service, const IncidentKey* combination, EventSourceId event,
                       IncidentRecord::Quantity quantity, double value);
  void time_impairment(FailingRequests& load, double t_s, bool is_impaired);
  CauseTime cause_time_while_service_up(FailingRequests& load, bool has_started_failing,
                                        const IncidentKey*& combination);

  DowntimeAndLossLedger& ledger_;
  const ImpactCountingState& counting_;
  const ImpairedElements& impaired_elements_;
  const RareDrawAftermathTracker& episodes_;
  OutageAttribution& outages_;
  std::vector<FailingRequests> failing_requests_by_service_;
  std::vector<InFlightFailure> in_flight_failures_;  ///< of the current instant
  double counted_until_s_ = 0.0;
};

}  // namespace nines
