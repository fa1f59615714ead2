// Attributes failed requests to their owners, and counts them.
#pragma once

#include <span>
#include <vector>

#include "studies/rare_events/attribution/outages.hpp"

namespace nines {

/// Requests that fail in an outage belong to the owner of the outage. Requests that fail while the
/// service is up belong to the oldest of several impaired members of one group, or else to the
/// owner that `EpisodeTracker::single_failure_owner` returns.
class RequestAttribution {
 public:
  RequestAttribution(HarmLedger& ledger, const HarmAccount& account, const ImpairedParts& impaired,
                     const EpisodeTracker& episodes);

  void on_numbers_change(const Snapshot& snapshot, EvaluationId evaluation,
                         std::span<const double> numbers);
  /// Starts a trunk or a branch in the state of `other`. Call `end_instant` next.
  void copy_from(const RequestAttribution& other);
  /// Decides who owns the requests that are failing now. Call it after each simulated instant.
  void end_instant(double t_s, const OutageAttribution& outages);
  /// Adds the failed requests up to `t_s` to the ledger. Call it before the weight changes.
  void accumulate_requests(double t_s);
  void reset_owners();
  /// Returns whether requests are failing that this account owns now, or may own again.
  bool may_own_failed_requests() const;

 private:
  /// The failing requests of one service that has a workload.
  struct ServiceLoad {
    std::size_t service = 0;
    double failing_per_s = 0.0;
    std::uint32_t cause = 0;  ///< `CauseFinder` id of the cause of the first failed request
    bool has_started_failing = false;  ///< in the current instant
    HarmOwner first_owner = kTrunk;    ///< of the first failed request; outlasts its episode
    // The following hold since `counted_until_s_`.
    double counted_per_s = 0.0;
    std::uint32_t counted_cause = 0;
    bool is_degraded = false;  ///< requests fail although the service is up
  };
  HarmOwner owner_while_up(ServiceLoad& load, bool has_started_failing);

  HarmLedger& ledger_;
  const HarmAccount& account_;
  const ImpairedParts& impaired_;
  const EpisodeTracker& episodes_;
  std::vector<ServiceLoad> service_loads_;
  double counted_until_s_ = 0.0;
};

}  // namespace nines
