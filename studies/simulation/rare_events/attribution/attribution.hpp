// Observes an unbiased run (trunk), or the branches split off it, and counts only the impact
// (downtime, failed requests, lost data) attributed to that run's cause. ledger.hpp states the
// rules; outages.hpp, requests.hpp and losses.hpp apply them to each kind of impact.
#pragma once

#include "engine/run/simulator.hpp"
#include "studies/simulation/rare_events/attribution/excursions.hpp"
#include "studies/simulation/rare_events/attribution/losses.hpp"
#include "studies/simulation/rare_events/attribution/requests.hpp"

namespace nines {

class ImpactAttribution final : public Observer {
 public:
  /// The ledger must outlive this observer.
  explicit ImpactAttribution(DowntimeAndLossLedger& ledger);
  /// Ignores outages and failed requests, whose causes are expensive to find. Call before any run.
  void count_only_losses() { counts_only_losses_ = true; }

  /// Starts observing an unbiased run (trunk). In steady state, the impact of failures from before
  /// the run is left out, and branches continue past the horizon to count an equal amount instead.
  void begin_trunk(Simulator& simulator, StartCondition start);
  /// Clears the ledger, and counts the impact attributed to the unbiased run from `t_s` on.
  void start_counting_impact(double t_s, double horizon_s);
  /// Judges objectives afresh from `t_s` on, as for a new run.
  void begin_period(double t_s, double horizon_s);
  /// Starts observing a branch that has just been copied from the trunk.
  void begin_branch(const ImpactAttribution& trunk, Simulator& branch, CauseTime cause_time,
                    double weight);
  /// Call it once a branch has redrawn the repair times of the failures at which it begins.
  void follow_redrawn_repairs();
  /// Updates the impaired elements and the impact totals. Call it after the events of each instant.
  void end_instant(const ObserverRunView& snapshot);
  /// Divides the weight of all later downtime and losses by `inverse_likelihood_ratio`, the factor
  /// by which importance sampling has made this path more likely.
  void reweight(double t_s, double inverse_likelihood_ratio) {
    set_weight(t_s, counting_.sampling_weight / inverse_likelihood_ratio);
  }
  void set_weight(double t_s, double weight);
  /// Counts the outages, failing requests and losses still in progress, up to the horizon `t_s`.
  /// The state of `simulator` is then of no further use, and it may have lost its draw hook.
  void end_run(double t_s, Simulator& simulator);
  bool may_count_more_impact() const;

  CauseTime counted_cause_time() const { return counting_.counted_cause_time; }
  const ImpairedElements& impaired_elements() const { return impaired_elements_; }
  RareDrawAftermathTracker& episodes() { return episodes_; }
  const OutageAttribution& outage_attribution() const { return outage_attribution_; }
  const ExcursionTracker& excursions() const { return excursions_; }
  double sampling_weight() const { return counting_.sampling_weight; }
  /// Returns what has been counted since `begin_branch` or `begin_period`.
  const std::vector<BranchImpact>& own_impacts() const { return own_impacts_; }

  void on_run_begin(const ObserverRunView& snapshot) override;
  void on_signal_change(const ObserverRunView& snapshot, SignalId signal, bool value,
                        EventSourceId root_cause) override;
  void on_numeric_outputs_change(const ObserverRunView& snapshot, SignalFunctionId id,
                                 std::span<const double> numbers) override;
  void on_reward(const ObserverRunView& snapshot, MeasureId measure, double amount) override;

  /// Called with each newly impaired element, before the impact of that instant is counted.
  std::function<void(std::uint32_t element)> on_impairment;

 private:
  DowntimeAndLossLedger& ledger_;
  const StateView* state_ = nullptr;  ///< the simulator that is being observed
  ImpactCountingState counting_;
  ImpairedElements impaired_elements_;
  RareDrawAftermathTracker episodes_;
  ExcursionTracker excursions_;
  OutageAttribution outage_attribution_;
  FailedRequestAttribution request_attribution_;
  DataLossAttribution loss_attribution_;
  std::vector<BranchImpact> own_impacts_;
  bool counts_only_losses_ = false;
  bool are_write_rates_stale_ = false;  ///< a signal or number has changed in this instant
};

}  // namespace nines
