// Harm attribution: observes a trunk, or one branch after another, and counts the harm that it
// owns.
#pragma once

#include "engine/run/simulate.hpp"
#include "studies/rare_events/attribution/crowding.hpp"
#include "studies/rare_events/attribution/losses.hpp"
#include "studies/rare_events/attribution/requests.hpp"

namespace nines {

class HarmAttribution final : public Observer {
 public:
  /// The ledger must outlive this observer.
  explicit HarmAttribution(Ledger& ledger);

  /// Starts to follow a trunk that has just begun. In a steady state, the harm of earlier onsets is
  /// left out, and branches go on beyond the horizon to count as much in its place.
  void open(Simulator& simulator, Start start);
  /// Clears the ledger, and counts the trunk's own harm from `t_s` on.
  void count_from(double t_s, double horizon_s);
  /// Starts to follow a branch that has just been copied from the trunk.
  void follow(const HarmAttribution& trunk, Simulator& branch, Owner holder, double weight);
  /// Call after each instant.
  void look(const Moment& moment);
  /// Divides the weight of all later harm by `density`, the factor by which importance sampling has
  /// made this path more likely.
  void reweight(double t_s, double density);
  /// Counts the harm that is under way up to the horizon.
  void close(double t_s);
  /// Whether this branch may still own harm.
  bool goes_on() const;

  Owner holder() const { return account_.holder; }
  const ImpairedParts& impaired() const { return impaired_; }
  Episodes& episodes() { return episodes_; }
  const OwnedOutages& outages() const { return outages_; }
  const Crowding& crowding() const { return crowding_; }

  void run_begins(const Moment& moment) override;
  void signal_changed(const Moment& moment, SignalId signal, bool value, SlotId origin) override;
  void evaluated(const Moment& moment, EvaluationId id, std::span<const double> numbers) override;
  void earned(const Moment& moment, MeasureId measure, double amount) override;

 private:
  Ledger& ledger_;
  Account account_;
  ImpairedParts impaired_;
  Episodes episodes_;
  Crowding crowding_;
  OwnedOutages outages_;
  OwnedRequests requests_;
  OwnedLosses losses_;
};

}  // namespace nines
