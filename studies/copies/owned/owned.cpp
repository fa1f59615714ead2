#include "studies/copies/owned/owned.hpp"

#include <algorithm>

namespace nines {

OwnedHarm::OwnedHarm(Ledger& ledger)
    : ledger_(ledger),
      unwell_(ledger.system),
      crowding_(ledger, account_, unwell_),
      outages_(ledger, account_, unwell_),
      requests_(ledger, account_, unwell_),
      losses_(ledger, account_, unwell_) {}

void OwnedHarm::run_begins(const Moment& moment) {
  ledger_.causes.run_begins();
  outages_.run_begins();
  losses_.run_begins(moment.t_s);
  losses_.follow_writes(moment);
}

void OwnedHarm::signal_changed(const Moment& moment, SignalId signal, bool value, SlotId origin) {
  outages_.signal_changed(moment, signal, value, origin);
  losses_.follow_writes(moment);
}

void OwnedHarm::evaluated(const Moment& moment, EvaluationId id, std::span<const double> numbers) {
  requests_.evaluated(id, numbers);
  losses_.follow_writes(moment);
}

void OwnedHarm::earned(const Moment& moment, MeasureId measure, double amount) {
  ledger_.causes.earned(moment, measure);
  losses_.earned(measure, amount);
}

void OwnedHarm::open(const Moment& moment, Start start) {
  account_ = {.owners_after_s = start == Start::equilibrium ? kTheRun : moment.t_s};
  unwell_.open(moment.reading);
  crowding_.open();
  losses_.open(moment);
  outages_.open(moment);
  requests_.begin(requests_);
  requests_.look(moment.t_s, outages_);
}

void OwnedHarm::count_from(double t_s, double horizon_s, double weight) {
  discount(t_s, 1.0 / weight);
  ledger_.clear();
  outages_.reopen(t_s);
  account_.opened_s = t_s;
  account_.horizon_s = horizon_s;
  account_.missed = {};
}

void OwnedHarm::follow(const OwnedHarm& run, const Moment& moment, double copies) {
  account_ = run.account_;
  account_.holder = moment.t_s;
  account_.weight /= copies;
  unwell_.copy_from(run.unwell_);
  crowding_.copy_from(run.crowding_);
  losses_.copy_from(run.losses_);
  outages_.copy_from(run.outages_, moment);
  requests_.begin(run.requests_);
  requests_.look(moment.t_s, outages_);
}

bool OwnedHarm::step(Simulator& simulator, double until_s) {
  const State& state = simulator.now();
  const double weight = state.weight;
  if (!simulator.step(until_s)) return false;
  if (state.weight != weight) discount(state.now_s, weight / state.weight);
  look(simulator.moment());
  return true;
}

void OwnedHarm::look(const Moment& moment) {
  unwell_.add_new(moment);
  losses_.look(moment.t_s);
  unwell_.drop_well(moment.reading);
  outages_.look(moment, crowding_.owner());
  crowding_.look(moment.reading);
  requests_.look(moment.t_s, outages_);
}

void OwnedHarm::discount(double t_s, double density) {
  outages_.settle(t_s);
  requests_.settle(t_s);
  account_.weight /= density;
}

void OwnedHarm::close(double t_s) {
  requests_.settle(t_s);
  outages_.close(t_s);
  losses_.close(t_s);
}

bool OwnedHarm::goes_on() const {
  return outages_.any_counted() || losses_.awaits_any() || crowding_.owner() == account_.holder ||
         std::any_of(
             unwell_.all().begin(), unwell_.all().end(),
             [&](const UnwellParts::Part& part) { return part.since_s == account_.holder; });
}

}  // namespace nines
