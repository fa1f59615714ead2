#include "studies/rare_events/attribution/requests.hpp"

#include <algorithm>
#include <utility>

namespace nines {

FailedRequestAttribution::FailedRequestAttribution(DowntimeAndLossLedger& ledger,
                                                   const ImpactCountingState& counting,
                                                   const ImpairedElements& impaired,
                                                   const RareDrawAftermathTracker& episodes)
    : ledger_(ledger), counting_(counting), impaired_elements_(impaired), episodes_(episodes) {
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
    const double failing_per_s = std::max(0.0, rates.offered_per_s - rates.served_per_s);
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

void FailedRequestAttribution::count_in_flight_failures() {
  for (const auto& [service, cause, requests] : in_flight_failures_) {
    if (episodes_.single_failure_cause_time(cause) != counting_.counted_cause_time) continue;
    ledger_.add_impact(ledger_.impact_indexer.failed_requests_index(service), counting_, requests);
    ledger_.service_totals[service].failed_requests_by_cause[static_cast<std::uint32_t>(cause)] +=
        counting_.sampling_weight * requests;
  }
  in_flight_failures_.clear();
}

void FailedRequestAttribution::copy_from(const FailedRequestAttribution& other) {
  in_flight_failures_.clear();
  failing_requests_by_service_ = other.failing_requests_by_service_;
  for (FailingRequests& load : failing_requests_by_service_) load.counted_failures_per_s = 0.0;
}

void FailedRequestAttribution::reset_cause_times() {
  for (FailingRequests& load : failing_requests_by_service_)
    load.first_cause_time = kAttributedToTrunk;
}

void FailedRequestAttribution::forget_cause(CauseTime cause_time) {
  for (FailingRequests& load : failing_requests_by_service_) {
    if (load.first_cause_time == cause_time) load.first_cause_time = kAttributedToTrunk;
  }
}

CauseTime FailedRequestAttribution::cause_time_while_service_up(FailingRequests& load,
                                                                bool has_started_failing) {
  const std::size_t impact_index = ledger_.impact_indexer.failed_requests_index(load.service);
  CutSet elements = ledger_.members_of_most_impaired_group(impaired_elements_);
  ledger_.add_active_load_surges(impact_index, impaired_elements_, elements);
  if (has_started_failing && ledger_.on_failure_set_found && !elements.empty())
    ledger_.on_failure_set_found(impact_index, elements);
  const CauseTime multi_failure_cause_time =
      counting_.oldest_cause_time(elements, impaired_elements_);
  if (multi_failure_cause_time != kAttributedToTrunk) return multi_failure_cause_time;
  return episodes_.single_failure_cause_time(root_fault_of(ledger_.cause_finder, load.cause),
                                             load.first_cause_time);
}

void FailedRequestAttribution::end_instant(double t_s, const OutageAttribution& outages) {
  accumulate_failed_requests(t_s);
  count_in_flight_failures();
  for (FailingRequests& load : failing_requests_by_service_) {
    load.counted_failures_per_s = 0.0;
    const bool has_started_failing = std::exchange(load.has_started_failing, false);
    if (load.failing_per_s == 0) continue;
    if (has_started_failing) {
      load.first_cause_time =
          episodes_.single_failure_cause_time(root_fault_of(ledger_.cause_finder, load.cause));
    }
    const CauseTime* const outage_cause = outages.outage_cause_time(load.service);
    const CauseTime cause_time = outage_cause != nullptr
                                     ? *outage_cause
                                     : cause_time_while_service_up(load, has_started_failing);
    if (cause_time != counting_.counted_cause_time) continue;
    load.counted_failures_per_s = load.failing_per_s;
    load.counted_cause = load.cause;
    load.is_degraded = outage_cause == nullptr;
  }
}

void FailedRequestAttribution::accumulate_failed_requests(double t_s) {
  const double elapsed_s = t_s - std::exchange(counted_until_s_, t_s);
  for (const FailingRequests& load : failing_requests_by_service_) {
    const double requests = load.counted_failures_per_s * elapsed_s;
    if (!(counting_.sampling_weight * requests > 0)) continue;
    ledger_.add_impact(ledger_.impact_indexer.failed_requests_index(load.service), counting_,
                       requests);
    WeightedServiceTotals& totals = ledger_.service_totals[load.service];
    totals.failed_requests_by_cause[load.counted_cause] += counting_.sampling_weight * requests;
    if (load.is_degraded) totals.degraded_time_s += counting_.sampling_weight * elapsed_s;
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
