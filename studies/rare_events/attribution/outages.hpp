// Attributes outages to their owners, and counts their number, downtime and causes.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "studies/rare_events/attribution/account.hpp"

namespace nines {

/// Once several parts together keep a service down, the outage belongs to the oldest of them. Parts
/// whose recovery would not end the outage are ignored. Any other outage belongs to the owner that
/// `EpisodeTracker::single_failure_owner` returns.
class OutageAttribution {
 public:
  OutageAttribution(HarmLedger& ledger, HarmAccount& account, const ImpairedParts& impaired,
                    const EpisodeTracker& episodes);

  void on_run_begin();
  void on_signal_change(const Snapshot& snapshot, SignalId signal, bool value, SlotId root_cause);
  void begin_trunk(const Snapshot& snapshot);
  /// Restarts the count at `t_s`, the end of the warm-up.
  void restart_counting(double t_s);
  void copy_from(const OutageAttribution& trunk, const Snapshot& snapshot);
  /// Opens and ends this instant's outages. New ones that need no second part get `default_owner`.
  void end_instant(const Snapshot& snapshot, HarmOwner default_owner);
  /// Adds the downtime up to `t_s` to the ledger. Call it before the weight changes.
  void accumulate_downtime(double t_s);
  /// Ends the outages in progress at the horizon, and marks them as censored.
  void end_run(double t_s);

  /// Returns whether an outage that this account owns is in progress.
  bool is_counting_outage() const;
  /// Returns the owner of the service's current outage, or null if the service is available.
  const HarmOwner* owner_of(std::size_t service) const;

 private:
  static constexpr std::int32_t kNoService = -1;
  static constexpr auto kNoCause = static_cast<std::uint32_t>(kNone<SlotId>);
  struct Outage {
    std::uint32_t service = 0;
    double start_s = 0.0;
    std::uint32_t cause = 0;
    bool has_observed_start = false;  ///< false if it was in progress when counting began
    bool is_first_in_run = false;
    HarmOwner owner = kTrunk;
    bool is_multi_failure = false;  ///< several parts cause it, so `owner` is final
    std::uint32_t crew_phase = 0;   ///< see `awaited_crew_phase`; 0: it waits for no crew
    bool is_censored = false;
    bool is_unlisted = false;
    bool is_counted = false;
    double counted_until_s = 0.0;  ///< downtime up to this time is in the ledger
    CutSetTracker cut_set_tracker = {};
  };
  /// The outages of one service since counting began, whichever owner they had.
  struct ServiceHistory {
    double downtime_s = 0.0;  ///< that counts against the availability objective
    bool had_outage = false;
  };
  CutSet parts_behind_delay(std::size_t service, const CutSet& delay);
  CutSet responsible_parts(const Outage& outage, const StateView& state_view);
  void assign_multi_failure_owner(Outage& outage, const StateView& state_view);
  void assign_single_failure_owner(Outage& outage) const;
  void update_accounting(Outage& outage, const Snapshot& snapshot);
  void accumulate_downtime(Outage& outage, double t_s);
  void end_outage(Outage& outage, double t_s);
  double service_time_s(double from_s, double to_s) const;

  HarmLedger& ledger_;
  HarmAccount& account_;
  const ImpairedParts& impaired_;
  const EpisodeTracker& episodes_;
  std::vector<std::int32_t> service_by_signal_;
  std::vector<std::uint32_t> last_cause_;  ///< by service
  std::vector<ServiceHistory> history_;    ///< by service
  /// (service, is available) in the current instant.
  std::vector<std::pair<std::uint32_t, bool>> availability_changes_;
  std::vector<Outage> open_outages_;
  CutSet down_parts_;
};

}  // namespace nines
