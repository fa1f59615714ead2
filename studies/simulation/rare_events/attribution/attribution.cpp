#include "studies/simulation/rare_events/attribution/attribution.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "engine/base/check.hpp"

namespace nines {

ImpactAttribution::ImpactAttribution(DowntimeAndLossLedger& ledger)
    : ledger_(ledger),
      impaired_elements_(ledger.system, ledger.sources),
      episodes_(*ledger.system.model, ledger.sources, ledger.rules, impaired_elements_),
      excursions_(ledger, counting_, impaired_elements_, episodes_),
      outage_attribution_(ledger, counting_, impaired_elements_, episodes_),
      request_attribution_(ledger, counting_, impaired_elements_, episodes_, outage_attribution_),
      loss_attribution_(ledger, counting_, impaired_elements_, episodes_) {}

void ImpactAttribution::on_run_begin(const ObserverRunView& snapshot) {
  ledger_.cause_finder.on_run_begin();
  outage_attribution_.on_run_begin();
  request_attribution_.on_run_begin();
  loss_attribution_.reset_write_history(snapshot.time_s);
  loss_attribution_.update_write_rates(snapshot);
}

void ImpactAttribution::on_signal_change(const ObserverRunView& snapshot, SignalId signal,
                                         bool value, EventSourceId root_cause) {
  if (!counts_only_losses_)
    outage_attribution_.on_signal_change(snapshot, signal, value, root_cause);
  are_write_rates_stale_ = true;
}

void ImpactAttribution::on_numeric_outputs_change(const ObserverRunView& snapshot,
                                                  SignalFunctionId id,
                                                  std::span<const double> numbers) {
  if (!counts_only_losses_) request_attribution_.on_numeric_outputs_change(snapshot, id, numbers);
  are_write_rates_stale_ = true;
}

void ImpactAttribution::on_reward(const ObserverRunView& snapshot, MeasureId measure,
                                  double amount) {
  ledger_.cause_finder.on_reward(snapshot, measure);
  loss_attribution_.on_reward(snapshot, measure, amount);
  request_attribution_.on_reward(measure, amount);
}

void ImpactAttribution::begin_trunk(Simulator& simulator, StartCondition start) {
  const ObserverRunView snapshot = simulator.snapshot();
  state_ = &snapshot.state;
  counting_ = {.attribution_start_s =
                   start == StartCondition::equilibrium ? kAttributedToTrunk : snapshot.time_s};
  impaired_elements_.begin_run(snapshot.state);
  episodes_.begin_run(simulator, counting_.attribution_start_s);
  excursions_.begin_run(simulator);
  loss_attribution_.begin_trunk(snapshot);
  outage_attribution_.begin_trunk(snapshot);
  request_attribution_.copy_from(request_attribution_);
  request_attribution_.reset_cause_times();
  request_attribution_.end_instant(snapshot.time_s);
}

void ImpactAttribution::start_counting_impact(double t_s, double horizon_s) {
  // Flushes the warm-up's downtime and failed requests, which `clear` then discards.
  reweight(t_s, 1.0);
  ledger_.clear();
  begin_period(t_s, horizon_s);
}

void ImpactAttribution::begin_period(double t_s, double horizon_s) {
  own_impacts_.clear();
  outage_attribution_.restart_counting(t_s);
  counting_.warm_up_end_s = t_s;
  counting_.horizon_s = horizon_s;
  counting_.is_objective_violated = {};
}

void ImpactAttribution::begin_branch(const ImpactAttribution& trunk, Simulator& branch,
                                     CauseTime cause_time, double weight) {
  const ObserverRunView snapshot = branch.snapshot();
  state_ = &snapshot.state;
  own_impacts_.clear();
  ledger_.cause_finder.on_run_begin();  // forgets the faults of the previous branch
  DCHECK(weight >= 0 && std::isfinite(weight), "a branch begins with the weight {}", weight);
  counting_ = trunk.counting_;
  counting_.counted_cause_time = cause_time;
  counting_.sampling_weight = weight;
  counting_.own_impacts = &own_impacts_;
  impaired_elements_.copy_from(trunk.impaired_elements_);
  episodes_.copy_from(trunk.episodes_, branch);
  excursions_.copy_from(trunk.excursions_, branch);
  loss_attribution_.copy_from(trunk.loss_attribution_);
  outage_attribution_.copy_from(trunk.outage_attribution_, snapshot);
  request_attribution_.copy_from(trunk.request_attribution_);
  request_attribution_.end_instant(snapshot.time_s);
}

void ImpactAttribution::follow_redrawn_repairs() {
  if (const std::optional<CauseTime> dropped = episodes_.follow_redrawn_repairs()) {
    outage_attribution_.forget_cause(*dropped);
    request_attribution_.forget_cause(*dropped);
  }
}

void ImpactAttribution::end_instant(const ObserverRunView& snapshot) {
  if (std::exchange(are_write_rates_stale_, false)) loss_attribution_.update_write_rates(snapshot);
  const std::size_t first_new = impaired_elements_.add_newly_impaired(snapshot);
  episodes_.end_instant(snapshot, first_new);
  for (std::size_t i = first_new; i < impaired_elements_.all().size() && on_impairment; ++i)
    on_impairment(impaired_elements_.all()[i].id);
  loss_attribution_.end_instant(snapshot.time_s, &snapshot.state);
  excursions_.update_deviations(snapshot.root_cause);
  impaired_elements_.remove_recovered(snapshot.state);
  outage_attribution_.end_instant(snapshot);
  request_attribution_.end_instant(snapshot.time_s);
  episodes_.remove_finished_episodes();
  excursions_.update_excursions(outage_attribution_.has_open_outage() ||
                                request_attribution_.has_failing_requests());
}

void ImpactAttribution::set_weight(double t_s, double weight) {
  DCHECK(weight >= 0 && std::isfinite(weight), "the weight becomes {} at {} s", weight, t_s);
  outage_attribution_.accumulate_downtime(t_s);
  request_attribution_.accumulate_failed_requests(t_s);
  counting_.sampling_weight = weight;
}

void ImpactAttribution::end_run(double t_s, Simulator& simulator) {
  request_attribution_.end_run(t_s);
  const bool is_steady_state = counting_.attribution_start_s == kAttributedToTrunk;
  loss_attribution_.end_run(t_s, is_steady_state ? nullptr : state_);
  outage_attribution_.end_run(t_s, simulator);
}

bool ImpactAttribution::may_count_more_impact() const {
  const CauseTime cause_time = counting_.counted_cause_time;
  return outage_attribution_.is_counting_outage() || loss_attribution_.may_count_later_loss() ||
         std::ranges::count(impaired_elements_.all(), cause_time,
                            &ImpairedElements::Impairment::cause_time) > 0 ||
         episodes_.has_episode_or_spare_order(cause_time) ||
         request_attribution_.may_count_failed_requests();
}

}  // namespace nines
