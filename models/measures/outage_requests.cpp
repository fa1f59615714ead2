// The part of OutageObserver that integrates the request rates of services.
#include <algorithm>
#include <array>
#include <cmath>
#include <span>
#include <string>
#include <utility>

#include "engine/base/check.hpp"
#include "models/measures/outages.hpp"

namespace nines {
namespace {

/// A string, so that a look-up in `extra_measure_sums` does not allocate.
const std::string kFailedRequestsByCauseKey = kFailedRequestsByCause;

}  // namespace

void OutageObserver::accumulate_requests(double t_s, std::size_t service) {
  RequestRatesAndTotals& requests = request_states_[service];
  const double elapsed_s = t_s - requests.since_s;
  requests.since_s = t_s;
  const ServiceStateMetrics& rates = requests.rates;
  if (!(elapsed_s > 0) || !(rates.offered_per_s > 0)) return;
  requests.offered += rates.offered_per_s * elapsed_s;
  requests.stale += rates.stale_per_s * elapsed_s;
  const double failed_per_s = rates.offered_per_s - rates.served_per_s;
  if (slo_windows_) {
    slo_windows_->add_requests(
        service, t_s - elapsed_s, t_s,
        {rates.offered_per_s, std::max(0.0, failed_per_s), rates.available > 0});
  }
  if (options_.objectives.service_hours && services_[service].failed_requests_count_against_slo) {
    const double in_hours_s = time_in_service_hours_s(t_s - elapsed_s, t_s);
    requests.offered_in_hours += rates.offered_per_s * in_hours_s;
    requests.failed_in_hours += std::max(0.0, failed_per_s) * in_hours_s;
  }
  if (failed_per_s > 0) {
    requests.failed += failed_per_s * elapsed_s;
    breakdowns_[service].failed_requests_by_cause[requests.cause] += failed_per_s * elapsed_s;
    if (rates.available > 0) requests.degraded_s += elapsed_s;
  }
  if (std::isinf(rates.mean_response_s)) {
    requests.saturated_s += elapsed_s;
    if (!(rates.available > 0)) requests.saturated_down_s += elapsed_s;
  } else if (services_[service].has_response_times && rates.served_per_s > 0) {
    const double served = rates.served_per_s * elapsed_s;
    requests.responses += served;
    requests.response_sum_s += served * rates.mean_response_s;
    if (rates.response_distribution_id == 0.0) return;
    if (requests.weights == nullptr) {
      requests.weights = &summary_->services[service]
                              .requests_by_response_distribution[rates.response_distribution_id];
    }
    (*requests.weights)[run_index_ % DurationsWithCensoring::kRunGroupCount] += served;
  }
}

void OutageObserver::add_failed_requests_in_service_hours(std::size_t service, double until_s) {
  const RequestRatesAndTotals& requests = request_states_[service];
  const double failed_s = requests.failed_in_hours / requests.offered_in_hours *
                          time_in_service_hours_s(measurement_start_s_, until_s);
  const double excess_s = failed_s - outage_states_[service].service_hours_downtime_s;
  if (excess_s > 0)
    summary_->services[service].extra_measure_sums[kFailedRequestsInServiceHours][0].add(excess_s,
                                                                                         0.0);
}

void OutageObserver::on_reward(const ObserverRunView& snapshot, MeasureId measure, double amount) {
  cause_finder_.on_reward(snapshot, measure);
  if (!in_measurement_window_) return;
  for (auto [it, end] = services_by_permanent_loss_.equal_range(measure); it != end; ++it)
    count_permanent_loss(snapshot, it->second);
  for (const std::uint32_t i : services_with_in_flight_failures_) {
    for (const CompiledService::InFlightFailures& failures : services_[i].in_flight_failures) {
      if (failures.requests != measure) continue;
      RequestRatesAndTotals& requests = request_states_[i];
      const EventSourceId cause = model_.event_source(failures.maintenance_timer);
      requests.failed += amount;
      breakdowns_[i].failed_requests_by_cause[static_cast<std::uint32_t>(cause)] += amount;
      requests.has_in_flight_failures = true;
      // SLOs count these requests as failing over the next second.
      const double t_s = snapshot.time_s;
      requests.failed_in_hours += amount * time_in_service_hours_s(t_s, t_s + 1.0);
      if (slo_windows_) slo_windows_->add_requests(i, t_s, t_s + 1.0, {0.0, amount, true});
    }
  }
}

void OutageObserver::on_numeric_outputs_change(const ObserverRunView& snapshot,
                                               SignalFunctionId evaluation,
                                               std::span<const double> numbers) {
  const std::vector<std::uint32_t>& readers = services_by_metrics_source_[index(evaluation)];
  const std::span<const std::uint32_t> changed = snapshot.changed_numeric_outputs;
  if (changed.empty() || changed.size() >= readers.size()) {
    for (const std::uint32_t i : readers) update_request_rates(snapshot, i, numbers);
    return;
  }
  std::int32_t previous = kNoService;
  for (const std::uint32_t output : changed) {
    std::int32_t service = service_of_numeric_output_[index(evaluation)][output];
    if (std::exchange(previous, service) == service) continue;
    for (; service != kNoService;
         service = next_with_same_numbers_[static_cast<std::size_t>(service)])
      update_request_rates(snapshot, static_cast<std::uint32_t>(service), numbers);
  }
}

void OutageObserver::update_request_rates(const ObserverRunView& snapshot, std::uint32_t service,
                                          std::span<const double> numbers) {
  RequestRatesAndTotals& requests = request_states_[service];
  const double* const service_numbers = numbers.data() + services_[service].metrics_offset;
  std::array<double, ServiceStateMetrics::kFieldCount> old_numbers{};
  requests.rates.write(old_numbers.data());
  if (std::equal(old_numbers.begin(), old_numbers.end(), service_numbers)) return;
  if (in_measurement_window_) accumulate_requests(snapshot.time_s, service);
  const auto is_failing = [](const ServiceStateMetrics& rates) {
    return rates.offered_per_s > rates.served_per_s;
  };
  const ServiceStateMetrics old_rates =
      std::exchange(requests.rates, ServiceStateMetrics::read(service_numbers));
  DCHECK(std::fabs(2.0 * requests.rates.served_per_s - requests.rates.offered_per_s) <=
             (1.0 + 1e-6) * requests.rates.offered_per_s,
         "{} serves {} of {} requests a second", services_[service].name,
         requests.rates.served_per_s, requests.rates.offered_per_s);
  if (!options_.only_totals && !is_failing(old_rates) && is_failing(requests.rates)) {
    requests.cause =
        cause_finder_.find_cause(snapshot, service, static_cast<std::uint32_t>(snapshot.root_cause),
                                 RootCauseFinder::AttributedImpact::failed_requests);
  }
  if (requests.rates.response_distribution_id != old_rates.response_distribution_id)
    requests.weights = nullptr;
}

void OutageObserver::flush_request_totals(double t_s, std::uint32_t i) {
  accumulate_requests(t_s, i);
  RequestRatesAndTotals& requests = request_states_[i];
  // A long request may be cut off by several tasks or in several tiers, but it fails only once.
  if (requests.has_in_flight_failures && requests.failed > requests.offered) {
    AmountsById& by_cause = breakdowns_[i].failed_requests_by_cause;
    for (const auto& [cause, failed] : by_cause)
      by_cause[cause] *= requests.offered / requests.failed;
    requests.failed = requests.offered;
  }
  ServiceSummary& sums = summary_->services[i];
  sums.offered_requests += requests.offered;
  last_run_failed_requests_[i] = requests.failed;
  sums.response_time.add(requests.response_sum_s, requests.responses);
  if (requests.degraded_s > 0) sums.degraded_time.add(requests.degraded_s, 0.0);
  if (requests.failed > 0) sums.failed_requests.add(requests.failed, 0.0);
  if (!options_.only_totals && !breakdowns_[i].failed_requests_by_cause.empty()) {
    cause_finder_.split_by_root_fault(breakdowns_[i].failed_requests_by_cause, by_root_fault_);
    auto& sums_by_fault = sums.extra_measure_sums[kFailedRequestsByCauseKey];
    for (const auto& [cause, failed] : by_root_fault_)
      sums_by_fault[cause].add(failed, requests.failed);
  }
  if (requests.stale > 0) sums.stale_responses.add(requests.stale, 0.0);
  if (requests.saturated_s > 0)
    sums.saturated_time.add(requests.saturated_s, requests.saturated_down_s);
}

}  // namespace nines
