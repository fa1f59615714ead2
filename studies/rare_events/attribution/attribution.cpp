#include "studies/rare_events/attribution/attribution.hpp"

#include <algorithm>

namespace nines {

HarmAttribution::HarmAttribution(Ledger& ledger)
    : ledger_(ledger),
      impaired_(ledger.system, ledger.sources),
      episodes_(*ledger.system.model, ledger.sources, ledger.rules, impaired_),
      crowding_(ledger, account_, impaired_),
      outages_(ledger, account_, impaired_, episodes_),
      requests_(ledger, account_, impaired_, episodes_),
      losses_(ledger, account_, impaired_, episodes_) {}

void HarmAttribution::run_begins(const Moment& moment) {
  ledger_.causes.run_begins();
  outages_.run_begins();
  losses_.run_begins(moment.t_s);
  losses_.follow_writes(moment);
}

void HarmAttribution::signal_changed(const Moment& moment, SignalId signal, bool value,
                                     SlotId origin) {
  outages_.signal_changed(moment, signal, value, origin);
  losses_.follow_writes(moment);
}

void HarmAttribution::evaluated(const Moment& moment, EvaluationId id,
                                std::span<const double> numbers) {
  requests_.evaluated(moment, id, numbers);
  losses_.follow_writes(moment);
}

void HarmAttribution::earned(const Moment& moment, MeasureId measure, double amount) {
  ledger_.causes.earned(moment, measure);
  losses_.earned(moment, measure, amount);
}

void HarmAttribution::open(Simulator& simulator, Start start) {
  const Moment moment = simulator.moment();
  account_ = {.owners_after_s = start == Start::equilibrium ? kTrunk : moment.t_s};
  impaired_.open(moment.reading);
  episodes_.open(simulator, account_.owners_after_s);
  crowding_.open();
  losses_.open(moment);
  outages_.open(moment);
  requests_.begin(requests_);
  requests_.forget_owners();
  requests_.look(moment.t_s, outages_);
}

void HarmAttribution::count_from(double t_s, double horizon_s) {
  reweight(t_s, 1.0);  // settles the harm of the warm-up, which is then dropped
  ledger_.clear();
  outages_.reopen(t_s);
  account_.opened_s = t_s;
  account_.horizon_s = horizon_s;
  account_.violated = {};
}

void HarmAttribution::follow(const HarmAttribution& trunk, Simulator& branch, Owner holder,
                             double weight) {
  const Moment moment = branch.moment();
  ledger_.of_branch.clear();
  ledger_.causes.run_begins();  // forgets the faults of the previous branch
  account_ = trunk.account_;
  account_.holder = holder;
  account_.weight = weight;
  impaired_.copy_from(trunk.impaired_);
  episodes_.copy_from(trunk.episodes_, branch);
  crowding_.copy_from(trunk.crowding_);
  losses_.copy_from(trunk.losses_);
  outages_.copy_from(trunk.outages_, moment);
  requests_.begin(trunk.requests_);
  requests_.look(moment.t_s, outages_);
}

void HarmAttribution::look(const Moment& moment) {
  episodes_.end_instant(moment, impaired_.add_new(moment));
  losses_.look(moment.t_s);
  impaired_.drop_recovered(moment.reading);
  outages_.look(moment, crowding_.owner());
  crowding_.look(moment.reading);
  requests_.look(moment.t_s, outages_);
  episodes_.drop_finished();
}

void HarmAttribution::reweight(double t_s, double density) {
  outages_.settle(t_s);
  requests_.settle(t_s);
  account_.weight /= density;
}

void HarmAttribution::close(double t_s) {
  requests_.settle(t_s);
  outages_.close(t_s);
  losses_.close(t_s);
}

bool HarmAttribution::goes_on() const {
  const Owner holder = account_.holder;
  return outages_.any_counted() || losses_.awaits_any() || crowding_.owner() == holder ||
         std::ranges::count(impaired_.all(), holder, &ImpairedParts::Part::owner) > 0 ||
         episodes_.lasts(holder) || requests_.may_count();
}

}  // namespace nines
