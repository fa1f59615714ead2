#include "studies/simulation/rare_events/attribution/requests.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace nines {

FailedRequestAttribution::FailedRequestAttribution(DowntimeAndLossLedger& ledger,
                                                   const ImpactCountingState& counting,
                                                   const ImpairedElements& impaired,
                                                   const RareDrawAftermathTracker& episodes,
                                                   OutageAttribution& outages)
    : ledger_(ledger),
      counting_(counting),
      impaired_elements_(impaired),
      episodes_(episodes),
      outages_(outages) {
  for (std::size_t s = 0; s < ledger.impact_indexer.service_count; ++s) {
    if (ledger.system.services[s].has_load && representative_of(s, ledger.system.services) == s)
      failing_requests_by_service_.push_back({.service = s});
  }
}

void FailedRequestAttribution::on_numeric_outputs_change(const ObserverRunView& snapshot,
                                                         SignalFunctionId evaluation,
                                                         std::span<const double> numbers) {
  for (FailingRequests& load : failing_requests_by_service_) {
    const CompiledService& service = ledger_.system.services[load.service];
    if (service.metrics_source != evaluation) continue;
    const ServiceStateMetrics rates =
        ServiceStateMetrics::read(numbers.data() + service.metrics_offset);
    const double failing_per_s = rates.failed_share() * rates.offered_per_s;
    load.offered_per_s = rates.offered_per_s;
    if (ledger_.rules != nullptr)
      load.failed.update(snapshot, load.service, rates.failed_share(), ledger_.cause_finder);
    load.has_started_failing = failing_per_s > 0 && load.failing_per_s == 0;
    load.failing_per_s = failing_per_s;
    if (!load.has_started_failing || ledger_.rules == nullptr) continue;
    load.cause = ledger_.cause_finder.find_cause(
        snapshot, load.service, static_cast<std::uint32_t>(snapshot.root_cause),
        RootCauseFinder::AttributedImpact::failed_requests);
  }
}

void FailedRequestAttribution::on_reward(MeasureId measure, double amount) {
  for (const FailingRequests& load : failing_requests_by_service_) {
    for (const auto& failures : ledger_.system.services[load.service].in_flight_failures) {
      if (failures.requests != measure) continue;
      in_flight_failures_.push_back(
          {load.service, ledger_.system.model->event_source(failures.maintenance_timer), amount});
    }
  }
}

void FailedRequestAttribution::count_in_flight_failures(double t_s) {
  for (const auto& [service, cause, requests] : in_flight_failures_) {
    const FailingRequests& load =
        *std::ranges::find(failing_requests_by_service_, service, &FailingRequests::service);
    const double downtime_s = requests / load.offered_per_s;
    const CauseTime cause_time = episodes_.single_failure_cause_time(cause);
    if (std::isnormal(downtime_s) && ledger_.system.services[service].counts_partial_outages) {
      outages_.spend_error_budget(
          service, downtime_s * outages_.time_in_service_hours_s(t_s, t_s + 1.0), cause_time);
    }
    if (cause_time != counting_.counted_cause_time) continue;
    ledger_.add_impact(ledger_.impact_indexer.failed_requests_index(service), counting_, requests);
    ledger_.service_totals[service].failed_requests_by_cause[static_cast<std::uint32_t>(cause)] +=
        counting_.sampling_weight * requests;
    if (std::isnormal(downtime_s))
      add_partial_downtime(load, {static_cast<std::uint32_t>(cause), downtime_s}, t_s, t_s + 1.0);
  }
  in_flight_failures_.clear();
}

void FailedRequestAttribution::record_incident(std::size_t service, const IncidentKey* combination,
                                               EventSourceId event,
                                               IncidentRecord::Quantity quantity, double value) {
  if (!ledger_.records_incidents() || ledger_.system.services[service].parent_service_index) return;
  ledger_.service_totals[service].incidents.push_back(
      {combination != nullptr ? combination : ledger_.incident_keys.of_event(event), quantity,
       value, counting_.sampling_weight});
}

void FailedRequestAttribution::add_partial_downtime(const FailingRequests& load,
                                                    const FailedShare::Part& part, double from_s,
                                                    double to_s) {
  if (!ledger_.system.services[load.service].counts_partial_outages ||
      !(counting_.sampling_weight > 0))
    return;
  ledger_.add_downtime(load.service, counting_, from_s, to_s, part.share);
  const double downtime_s = part.share * (to_s - from_s);
  WeightedServiceTotals& totals = ledger_.service_totals[load.service];
  totals.downtime_by_cause[part.root_fault] += counting_.sampling_weight * downtime_s;
  totals.downtime_by_cut_set[cut_set_of_partial_outage(*ledger_.system.model, part.root_fault)] +=
      counting_.sampling_weight * downtime_s;
  record_incident(load.service, load.combination, EventSourceId(part.root_fault),
                  IncidentRecord::Quantity::downtime, downtime_s);
}

void FailedRequestAttribution::time_impairment(FailingRequests& load, double t_s,
                                               bool is_impaired) {
  const std::optional<double> length_s = load.impairment.update(t_s, is_impaired);
  if (length_s && counting_.sampling_weight > 0 &&
      load.counted.largest_cause() != kNone<EventSourceId>) {
    record_incident(load.service, load.longest_combination, load.counted.largest_cause(),
                    IncidentRecord::Quantity::partial_outage_length, *length_s);
  }
  if (is_impaired) return;
  load.longest_state_s = 0.0;
  load.longest_combination = nullptr;
}

void FailedRequestAttribution::on_run_begin() {
  for (FailingRequests& load : failing_requests_by_service_) {
    load.failed.reset();
    load.partial_share = 0.0;
    load.impairment = {};
    load.longest_state_s = 0.0;
    load.longest_combination = nullptr;
  }
}

void FailedRequestAttribution::end_run(double t_s) {
  accumulate_failed_requests(t_s);
  for (FailingRequests& load : failing_requests_by_service_) {
    time_impairment(load, t_s, false);
    load.counted_failures_per_s = load.partial_share = 0.0;
  }
}

void FailedRequestAttribution::copy_from(const FailedRequestAttribution& other) {
  in_flight_failures_.clear();
  failing_requests_by_service_ = other.failing_requests_by_service_;
  counted_until_s_ = other.counted_until_s_;
  for (FailingRequests& load : failing_requests_by_service_) {
    load.counted_failures_per_s = load.longest_state_s = 0.0;
    load.longest_combination = nullptr;
    load.impairment = {};
  }
}

void FailedRequestAttribution::reset_cause_times() {
  for (FailingRequests& load : failing_requests_by_service_)
    load.first_cause_time = kAttributedToTrunk;
}

void FailedRequestAttribution::forget_cause(CauseTime cause_time) {
  for (FailingRequests& load : failing_requests_by_service_) {
    if (load.first_cause_time == cause_time) load.first_cause_time = kAttributedToTrunk;
    if (load.cause_time == cause_time) load.cause_time = kAttributedToTrunk;
  }
}

CauseTime FailedRequestAttribution::cause_time_while_service_up(FailingRequests& load,
                                                                bool has_started_failing,
                                                                const IncidentKey*& combination) {
  const std::size_t impact_index = ledger_.impact_indexer.failed_requests_index(load.service);
  CutSet elements = ledger_.members_of_most_impaired_group(impaired_elements_);
  ledger_.add_active_load_surges(impact_index, impaired_elements_, elements);
  if (has_started_failing && ledger_.on_failure_set_found && !elements.empty())
    ledger_.on_failure_set_found(impact_index, elements);
  const CauseTime multi_failure_cause_time =
      counting_.oldest_cause_time(elements, impaired_elements_);
  if (multi_failure_cause_time != kAttributedToTrunk) {
    if (ledger_.records_incidents() && multi_failure_cause_time == counting_.counted_cause_time)
      combination = ledger_.incident_keys.of_combination(elements, impaired_elements_);
    return multi_failure_cause_time;
  }
  return episodes_.single_failure_cause_time(root_fault_of(ledger_.cause_finder, load.cause),
                                             load.first_cause_time);
}

void FailedRequestAttribution::end_instant(double t_s) {
  accumulate_failed_requests(t_s);
  count_in_flight_failures(t_s);
  for (FailingRequests& load : failing_requests_by_service_) {
    const bool has_started_failing = std::exchange(load.has_started_failing, false);
    if (load.failing_per_s > 0 && has_started_failing) {
      load.first_cause_time =
          episodes_.single_failure_cause_time(root_fault_of(ledger_.cause_finder, load.cause));
    }
    const CauseTime* const outage_cause = outages_.outage_cause_time(load.service);
    const IncidentKey* combination = nullptr;
    if (outage_cause != nullptr) {
      load.cause_time = *outage_cause;
    } else if (load.failing_per_s > 0) {
      load.cause_time = cause_time_while_service_up(load, has_started_failing, combination);
    }
    const bool is_counted =
        load.failing_per_s > 0 && load.cause_time == counting_.counted_cause_time;
    load.is_degraded = is_counted && outage_cause == nullptr;
    if (ledger_.system.services[load.service].counts_partial_outages) {
      load.partial_share = outage_cause == nullptr ? load.failed.total() : 0.0;
      outages_.update_impairment(load.service, t_s, load.failed, load.cause_time);
      time_impairment(load, t_s, load.is_degraded && load.failed.total() > kOutageShare);
    }
    load.counted_failures_per_s = is_counted ? load.failing_per_s : 0.0;
    load.combination = combination;
    if (is_counted) load.counted = load.failed;
  }
}

void FailedRequestAttribution::accumulate_failed_requests(double t_s) {
  const double from_s = std::exchange(counted_until_s_, t_s);
  const double elapsed_s = t_s - from_s;
  for (FailingRequests& load : failing_requests_by_service_) {
    if (load.partial_share * elapsed_s > 0) {
      outages_.spend_error_budget(
          load.service, load.partial_share * outages_.time_in_service_hours_s(from_s, t_s),
          load.cause_time);
    }
    const double requests = load.counted_failures_per_s * elapsed_s;
    if (!(counting_.sampling_weight * requests > 0)) continue;
    ledger_.add_impact(ledger_.impact_indexer.failed_requests_index(load.service), counting_,
                       requests);
    WeightedServiceTotals& totals = ledger_.service_totals[load.service];
    for (const FailedShare::Part& part : load.counted.parts()) {
      totals.failed_requests_by_cause[part.root_fault] +=
          counting_.sampling_weight * requests * part.share / load.counted.total();
      if (load.is_degraded) add_partial_downtime(load, part, from_s, t_s);
    }
    if (!load.is_degraded) continue;
    totals.degraded_time_s += counting_.sampling_weight * elapsed_s;
    if (load.counted.total() > kOutageShare && elapsed_s > load.longest_state_s) {
      load.longest_state_s = elapsed_s;
      load.longest_combination = load.combination;
    }
  }
}

bool FailedRequestAttribution::has_failing_requests() const {
  return std::ranges::any_of(failing_requests_by_service_,
                             [](const FailingRequests& load) { return load.failing_per_s > 0; });
}

bool FailedRequestAttribution::may_count_failed_requests() const {
  return std::ranges::any_of(failing_requests_by_service_, [&](const FailingRequests& load) {
    return load.counted_failures_per_s > 0 ||
           (load.failing_per_s > 0 && load.first_cause_time == counting_.counted_cause_time);
  });
}

}  // namespace nines
