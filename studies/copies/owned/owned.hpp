// Owned harm: follows a run, or one copy after the other, and counts what belongs to it.
#pragma once

#include "engine/run/simulate.hpp"
#include "studies/copies/owned/crowding.hpp"
#include "studies/copies/owned/losses.hpp"
#include "studies/copies/owned/requests.hpp"

namespace nines {

class OwnedHarm final : public Observer {
 public:
  /// The ledger must outlive this observer.
  explicit OwnedHarm(Ledger& ledger);

  /// Follows a run from its beginning. In the long run, harm of earlier onsets is left out: copies
  /// that go on beyond the horizon count as much in its place.
  void open(const Moment& moment, Start start);
  /// Clears the ledger, and counts from here on what belongs to the run itself.
  void count_from(double t_s, double horizon_s, double weight);
  /// Counts what belongs to the onsets of this instant, in one of so many copies of that run.
  void follow(const OwnedHarm& run, const Moment& moment, double copies);
  /// Lets the next instant of the observed simulator happen, if there is one before that time.
  bool step(Simulator& simulator, double until_s);
  /// After each instant that has happened otherwise.
  void look(const Moment& moment);
  /// The future was made so many times as likely as it is: harm counts that much less from now on.
  void discount(double t_s, double density);
  /// Cuts off what is under way.
  void close(double t_s);
  /// Of a copy: whether harm may still come that it owns.
  bool goes_on() const;

  const UnwellParts& unwell() const { return unwell_; }
  const OwnedOutages& outages() const { return outages_; }
  const Crowding& crowding() const { return crowding_; }

  void run_begins(const Moment& moment) override;
  void signal_changed(const Moment& moment, SignalId signal, bool value, SlotId origin) override;
  void evaluated(const Moment& moment, EvaluationId id, std::span<const double> numbers) override;
  void earned(const Moment& moment, MeasureId measure, double amount) override;

 private:
  Ledger& ledger_;
  Account account_;
  UnwellParts unwell_;
  Crowding crowding_;
  OwnedOutages outages_;
  OwnedRequests requests_;
  OwnedLosses losses_;
};

}  // namespace nines
