// Host crowding: evicted pods do not move back, so after two hosts were down at once, a third may
// run all replicas of a service for months. Outages in that time are blamed on the older failure.
#pragma once

#include <optional>
#include <vector>

#include "studies/rare_events/attribution/ledger.hpp"

namespace nines {

class ReplicaColocationTracker {
 public:
  ReplicaColocationTracker(DowntimeAndLossLedger& ledger, const ImpactCountingState& counting,
                           const ImpairedElements& impaired);

  void begin_run() { state_ = {}; }
  void copy_from(const ReplicaColocationTracker& trunk) { state_ = trunk.state_; }
  /// Detects the start and the end of crowding. Call it after each simulated instant.
  void end_instant(const StateView& state_view);

  /// Returns when the failure that crowded a host began; `kAttributedToTrunk` if none is crowded.
  CauseTime colocation_cause_time() const { return state_.cause_time; }
  /// Returns the component index of the host that runs all replicas. Valid only while one does.
  std::uint32_t host_with_all_replicas() const { return state_.host_with_all_replicas; }

 private:
  /// Two hosts that were impaired at the same time. Kept until the older one recovers.
  struct HostFailureOverlap {
    double earlier_failure_s;
    std::uint32_t earlier_failed_host;
    std::uint32_t later_failed_host;
  };
  struct ColocationState {
    std::vector<HostFailureOverlap> overlaps;
    CauseTime cause_time = kAttributedToTrunk;
    std::uint32_t host_with_all_replicas = 0;
    std::size_t initial_hosted_count = 0;  ///< crowding ends when the host runs fewer components
  };
  std::size_t hosted_component_count(std::uint32_t host, const StateView& state_view) const;
  void record_host_failure_overlaps();
  void find_host_with_all_replicas(const HostFailureOverlap& overlap, const StateView& state_view);

  DowntimeAndLossLedger& ledger_;
  const ImpactCountingState& counting_;
  const ImpairedElements& impaired_elements_;
  /// By host: one signal per guest, true while the guest runs there.
  std::vector<std::vector<SignalId>> placement_signals_by_host_;
  std::optional<CutFinder> cut_finder_;  ///< nullopt: no host can run two components
  ColocationState state_;
};

}  // namespace nines
