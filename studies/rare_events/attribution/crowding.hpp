// Host crowding: evicted pods do not move back, so after two hosts were impaired at once, a third
// may run all replicas of a service for months. Outages in that time belong to the older failure.
#pragma once

#include <optional>
#include <vector>

#include "studies/rare_events/attribution/account.hpp"

namespace nines {

class HostCrowding {
 public:
  HostCrowding(HarmLedger& ledger, const HarmAccount& account, const ImpairedParts& impaired);

  void begin_run() { state_ = {}; }
  void copy_from(const HostCrowding& trunk) { state_ = trunk.state_; }
  /// Detects the start and the end of crowding. Call it after each simulated instant.
  void end_instant(const StateView& state_view);

  /// Returns the owner of the outages during the crowding, or kTrunk if no host is crowded.
  HarmOwner owner() const { return state_.owner; }
  /// Returns the crowded host's component index. Valid only if `owner() != kTrunk`.
  std::uint32_t crowded_host() const { return state_.host; }

 private:
  /// Two hosts that were impaired at the same time. Kept until the older one recovers.
  struct HostOverlap {
    double older_onset_s;
    std::uint32_t older_host;
    std::uint32_t younger_host;
  };
  struct CrowdingState {
    std::vector<HostOverlap> overlaps;
    HarmOwner owner = kTrunk;
    std::uint32_t host = 0;
    std::size_t initial_hosted_count = 0;  ///< crowding ends when the host runs fewer components
  };
  std::size_t hosted_count(std::uint32_t host, const StateView& state_view) const;
  void record_overlaps();
  void find_crowded_host(const HostOverlap& overlap, const StateView& state_view);

  HarmLedger& ledger_;
  const HarmAccount& account_;
  const ImpairedParts& impaired_;
  std::vector<std::vector<SignalId>> hosted_signals_;  ///< by host: true for each component it runs
  std::optional<CutFinder> cut_finder_;                ///< nullopt: no host can run two components
  CrowdingState state_;
};

}  // namespace nines
