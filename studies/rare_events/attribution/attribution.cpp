#include "studies/rare_events/attribution/attribution.hpp"

#include <algorithm>

namespace nines {

HarmAttribution::HarmAttribution(HarmLedger& ledger)
    : ledger_(ledger),
      impaired_(ledger.system, ledger.sources),
      episodes_(*ledger.system.model, ledger.sources, ledger.rules, impaired_),
      crowding_(ledger, account_, impaired_),
      outages_(ledger, account_, impaired_, episodes_),
      requests_(ledger, account_, impaired_, episodes_),
      losses_(ledger, account_, impaired_, episodes_) {}

void HarmAttribution::on_run_begin(const Snapshot& snapshot) {
  ledger_.cause_finder.on_run_begin();
  outages_.on_run_begin();
  losses_.reset_write_history(snapshot.time_s);
  losses_.update_write_rates(snapshot);
}

void HarmAttribution::on_signal_change(const Snapshot& snapshot, SignalId signal, bool value,
                                       SlotId root_cause) {
  outages_.on_signal_change(snapshot, signal, value, root_cause);
  losses_.update_write_rates(snapshot);
}

void HarmAttribution::on_numbers_change(const Snapshot& snapshot, EvaluationId id,
                                        std::span<const double> numbers) {
  requests_.on_numbers_change(snapshot, id, numbers);
  losses_.update_write_rates(snapshot);
}

void HarmAttribution::on_reward(const Snapshot& snapshot, MeasureId measure, double amount) {
  ledger_.cause_finder.on_reward(snapshot, measure);
  losses_.on_reward(snapshot, measure, amount);
}

void HarmAttribution::begin_trunk(Simulator& simulator, StartCondition start) {
  const Snapshot snapshot = simulator.snapshot();
  account_ = {.ownership_start_s = start == StartCondition::equilibrium ? kTrunk : snapshot.time_s};
  impaired_.begin_run(snapshot.state);
  episodes_.begin_run(simulator, account_.ownership_start_s);
  crowding_.begin_run();
  losses_.begin_trunk(snapshot);
  outages_.begin_trunk(snapshot);
  requests_.copy_from(requests_);
  requests_.reset_owners();
  requests_.end_instant(snapshot.time_s, outages_);
}

void HarmAttribution::start_counting(double t_s, double horizon_s) {
  reweight(t_s, 1.0);  // accumulates the harm of the warm-up, which `clear` then discards
  ledger_.clear();
  outages_.restart_counting(t_s);
  account_.count_start_s = t_s;
  account_.horizon_s = horizon_s;
  account_.is_violated = {};
}

void HarmAttribution::begin_branch(const HarmAttribution& trunk, Simulator& branch, HarmOwner owner,
                                   double weight) {
  const Snapshot snapshot = branch.snapshot();
  ledger_.branch_harms.clear();
  ledger_.cause_finder.on_run_begin();  // forgets the faults of the previous branch
  account_ = trunk.account_;
  account_.counted_owner = owner;
  account_.weight = weight;
  impaired_.copy_from(trunk.impaired_);
  episodes_.copy_from(trunk.episodes_, branch);
  crowding_.copy_from(trunk.crowding_);
  losses_.copy_from(trunk.losses_);
  outages_.copy_from(trunk.outages_, snapshot);
  requests_.copy_from(trunk.requests_);
  requests_.end_instant(snapshot.time_s, outages_);
}

void HarmAttribution::end_instant(const Snapshot& snapshot) {
  episodes_.end_instant(snapshot, impaired_.add_newly_impaired(snapshot));
  losses_.end_instant(snapshot.time_s);
  impaired_.remove_recovered(snapshot.state);
  outages_.end_instant(snapshot, crowding_.owner());
  crowding_.end_instant(snapshot.state);
  requests_.end_instant(snapshot.time_s, outages_);
  episodes_.remove_finished();
}

void HarmAttribution::reweight(double t_s, double inverse_ratio) {
  outages_.accumulate_downtime(t_s);
  requests_.accumulate_requests(t_s);
  account_.weight /= inverse_ratio;
}

void HarmAttribution::end_run(double t_s) {
  requests_.accumulate_requests(t_s);
  outages_.end_run(t_s);
  losses_.end_run(t_s);
}

bool HarmAttribution::may_own_more_harm() const {
  const HarmOwner owner = account_.counted_owner;
  return outages_.is_counting_outage() || losses_.may_own_later_loss() ||
         crowding_.owner() == owner ||
         std::ranges::count(impaired_.all(), owner, &ImpairedParts::Part::owner) > 0 ||
         episodes_.has_episode_or_order(owner) || requests_.may_own_failed_requests();
}

}  // namespace nines
