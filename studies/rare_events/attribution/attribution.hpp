// Harm attribution: observes a trunk, or one branch after another, and counts only the harm
// (downtime, failed requests, lost data) that it owns. account.hpp states the ownership rules;
// outages.hpp, requests.hpp and losses.hpp apply them to each kind of harm.
#pragma once

#include "engine/run/simulator.hpp"
#include "studies/rare_events/attribution/crowding.hpp"
#include "studies/rare_events/attribution/losses.hpp"
#include "studies/rare_events/attribution/requests.hpp"

namespace nines {

class HarmAttribution final : public Observer {
 public:
  /// The ledger must outlive this observer.
  explicit HarmAttribution(HarmLedger& ledger);

  /// Starts observing a trunk that has just begun. In a steady state, the harm of onsets before the
  /// run is left out, and branches continue past the horizon to count an equal amount instead.
  void begin_trunk(Simulator& simulator, StartCondition start);
  /// Clears the ledger and counts the trunk's own harm from `t_s` on.
  void start_counting(double t_s, double horizon_s);
  /// Starts observing a branch that has just been copied from the trunk.
  void begin_branch(const HarmAttribution& trunk, Simulator& branch, HarmOwner owner,
                    double weight);
  /// Updates the impaired parts and the harm totals. Call it after each simulated instant.
  void end_instant(const Snapshot& snapshot);
  /// Divides the weight of all later harm by `inverse_ratio` (1 / likelihood ratio), the factor by
  /// which importance sampling has made this path more likely.
  void reweight(double t_s, double inverse_ratio);
  /// Counts the harm still in progress, up to the horizon `t_s`.
  void end_run(double t_s);
  bool may_own_more_harm() const;

  HarmOwner counted_owner() const { return account_.counted_owner; }
  const ImpairedParts& impaired() const { return impaired_; }
  EpisodeTracker& episodes() { return episodes_; }
  const OutageAttribution& outages() const { return outages_; }
  const HostCrowding& crowding() const { return crowding_; }

  void on_run_begin(const Snapshot& snapshot) override;
  void on_signal_change(const Snapshot& snapshot, SignalId signal, bool value,
                        SlotId root_cause) override;
  void on_numbers_change(const Snapshot& snapshot, EvaluationId id,
                         std::span<const double> numbers) override;
  void on_reward(const Snapshot& snapshot, MeasureId measure, double amount) override;

 private:
  HarmLedger& ledger_;
  HarmAccount account_;
  ImpairedParts impaired_;
  EpisodeTracker episodes_;
  HostCrowding crowding_;
  OutageAttribution outages_;
  RequestAttribution requests_;
  LossAttribution losses_;
};

}  // namespace nines
