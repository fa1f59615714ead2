// Attributes outages to the failures that caused them, and sums their number and downtime.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "models/measures/open_outages.hpp"
#include "studies/simulation/rare_events/attribution/ledger.hpp"

namespace nines {

/// Once several impaired elements together keep a service down, the outage is attributed to the
/// oldest. Elements whose recovery would not end the outage are ignored. For any other outage,
/// `RareDrawAftermathTracker::single_failure_cause_time` gives the cause.
///
/// If a service has many sub-services (shards), their downtime during its multi-failure outages
/// gets the cause of the parent's outage. The branches of that cause are still running, so the
/// estimate stays unbiased, and no cut set has to be found for each shard.
class OutageAttribution {
 public:
  OutageAttribution(DowntimeAndLossLedger& ledger, ImpactCountingState& counting,
                    const ImpairedElements& impaired, const RareDrawAftermathTracker& episodes);

  void on_run_begin();
  void on_signal_change(const ObserverRunView& snapshot, SignalId signal, bool value,
                        EventSourceId root_cause);
  void begin_trunk(const ObserverRunView& snapshot);
  /// Restarts the counting of outages at `t_s`, the end of the warm-up.
  void restart_counting(double t_s);
  void copy_from(const OutageAttribution& trunk, const ObserverRunView& snapshot);
  /// Returns the outages of this cause to the trunk.
  void forget_cause(CauseTime cause_time);
  /// Opens and ends this instant's outages.
  void end_instant(const ObserverRunView& snapshot);
  /// Adds the downtime up to `t_s` to the ledger. Call it before the sampling weight changes.
  void accumulate_downtime(double t_s);
  /// Counts `downtime_s`, in service hours, against the availability objective of a service.
  void spend_error_budget(std::size_t service, double downtime_s, CauseTime cause_time);
  /// Times the full and partial outages of a service together, for its RTO. Call it after each
  /// instant with what fails from now on, whichever run or branch counts that.
  void update_impairment(std::size_t service, double t_s, const FailedShare& failed,
                         CauseTime cause_time);
  /// Ends the outages in progress at the horizon. `simulator` runs on, to find their lengths.
  void end_run(double t_s, Simulator& simulator);

  double time_in_service_hours_s(double from_s, double to_s) const;
  /// Returns whether an outage that is attributed to this run or branch is in progress.
  bool is_counting_outage() const;
  bool has_open_outage() const { return !open_outages_.empty(); }
  /// Returns when the cause of the service's outage began, or null if the service is available.
  const CauseTime* outage_cause_time(std::size_t service) const;

 private:
  static constexpr std::int32_t kNoService = -1;
  static constexpr std::uint32_t kNoOutage = 0xFFFFFFFFU;
  static constexpr auto kNoCause = static_cast<std::uint32_t>(kNone<EventSourceId>);
  struct Outage {
    std::uint32_t service = 0;
    double start_s = 0.0;
    std::uint32_t cause = 0;
    /// False if the outage was already in progress when the warm-up ended.
    bool has_observed_start = false;
    bool is_first_in_run = false;
    CauseTime cause_time = kAttributedToTrunk;
    bool is_multi_failure = false;  ///< several failures cause the outage, so `cause_time` is final
    /// An `IncidentPhase`; 0: the outage waits for no repair crew.
    std::uint32_t awaited_incident_phase = 0;
    bool is_censored = false;
    bool has_unforeseen_cut_set = false;
    bool is_counted_by_this_run = false;
    double counted_until_s = 0.0;  ///< downtime up to this time is in the ledger
    CutSetTracker cut_set_tracker = {};
    /// At the last search for its cut sets; empty: any event may change them.
    std::vector<ImpairedElements::Impairment> examined_impairments = {};
    const IncidentKey* combination = nullptr;  ///< null while one event explains the outage
    double combination_start_s = 0.0;
    /// If the daily load begins the outage: the failure without which it would not.
    std::optional<EventSourceId> earlier_failure = {};
    double share_down = 1.0;  ///< below 1 only for a fleet: of its guests
    int most_guests_down = 0;
    double share_since_s = 0.0;
    double earlier_downtime_s = 0.0;  ///< in service hours, before `share_since_s`
  };
  /// The outages of one service since the warm-up ended, whatever their cause.
  struct ServiceOutageHistory {
    double downtime_s = 0.0;  ///< downtime that counts against the availability objective
    bool had_outage = false;
    ImpairmentClock impairment = {};
    bool is_impairment_covered = false;
    CauseTime impairment_cause_time = kAttributedToTrunk;  ///< of its latest part
  };
  std::optional<double> rto_s_of(std::size_t service) const;
  std::vector<OpenOutage> outages_to_follow(double t_s) const;
  void open_outage(Outage outage);
  void apply_availability_changes(double t_s);
  bool needs_new_cut_sets(Outage& outage, const StateView& state) const;
  bool take_over_cause_of_parent(Outage& outage) const;
  CutSet elements_causing_recovery_delay(std::size_t service, const CutSet& delay);
  CutSet elements_causing_outage(const Outage& outage, const StateView& state_view);
  void find_combination(Outage& outage, CutSet elements, const ObserverRunView& snapshot);
  void attribute_to_multiple_failures(Outage& outage, const ObserverRunView& snapshot);
  void attribute_to_single_failure(Outage& outage) const;
  double update_share_down(Outage& outage, const ObserverRunView& snapshot);
  void update_outage_totals(Outage& outage, const ObserverRunView& snapshot,
                            bool has_new_cut_sets = true);
  void accumulate_downtime(Outage& outage, double t_s);
  void record_incident(const Outage& outage, double t_s, IncidentRecord::Quantity quantity,
                       double value);
  /// The outage goes on for `later_s` after the horizon.
  void end_outage(Outage& outage, double t_s, double later_s = 0.0);
  CutSetTracker::Account account_of(const Outage& outage);

  DowntimeAndLossLedger& ledger_;
  ImpactCountingState& counting_;
  const ImpairedElements& impaired_elements_;
  const RareDrawAftermathTracker& episodes_;
  std::vector<std::int32_t> service_by_signal_;
  std::vector<std::uint32_t> last_cause_by_service_;
  std::vector<ServiceOutageHistory> history_by_service_;
  /// Services that went up (true) or down (false) in the current instant.
  std::vector<std::pair<std::uint32_t, bool>> availability_changes_;
  std::vector<Outage> open_outages_;
  std::vector<std::uint32_t> outage_by_service_;  ///< index in `open_outages_`, or kNoOutage
  bool has_many_sub_services_;
  CutSet down_elements_;
};

}  // namespace nines
