#include "studies/rare_events/attribution/requests.hpp"

#include <algorithm>
#include <utility>

namespace nines {

RequestAttribution::RequestAttribution(HarmLedger& ledger, const HarmAccount& account,
                                       const ImpairedParts& impaired,
                                       const EpisodeTracker& episodes)
    : ledger_(ledger), account_(account), impaired_(impaired), episodes_(episodes) {
  for (std::size_t s = 0; s < ledger.harm_index.service_count; ++s) {
    if (ledger.system.services[s].has_load) service_loads_.push_back({.service = s});
  }
}

void RequestAttribution::on_numbers_change(const Snapshot& snapshot, EvaluationId evaluation,
                                           std::span<const double> numbers) {
  for (ServiceLoad& load : service_loads_) {
    const CompiledService& service = ledger_.system.services[load.service];
    if (service.evaluation != evaluation) continue;
    const ServiceNumbers rates = ServiceNumbers::read(numbers.data() + service.first_number);
    const double failing_per_s = std::max(0.0, rates.offered_per_s - rates.served_per_s);
    load.has_started_failing = failing_per_s > 0 && load.failing_per_s == 0;
    load.failing_per_s = failing_per_s;
    if (!load.has_started_failing) continue;
    load.cause = ledger_.cause_finder.find_cause(snapshot, load.service,
                                                 static_cast<std::uint32_t>(snapshot.root_cause),
                                                 CauseFinder::Harm::failed_requests);
  }
}

void RequestAttribution::copy_from(const RequestAttribution& other) {
  service_loads_ = other.service_loads_;
  for (ServiceLoad& load : service_loads_) load.counted_per_s = 0.0;
}

void RequestAttribution::reset_owners() {
  for (ServiceLoad& load : service_loads_) load.first_owner = kTrunk;
}

HarmOwner RequestAttribution::owner_while_up(ServiceLoad& load, bool has_started_failing) {
  const std::size_t harm = ledger_.harm_index.failed_requests(load.service);
  CutSet parts = ledger_.largest_impaired_group(impaired_);
  ledger_.add_surges(harm, impaired_, parts);
  if (has_started_failing && ledger_.on_set_found && !parts.empty())
    ledger_.on_set_found(harm, parts);
  const HarmOwner multi_failure_owner = account_.owner_of(parts, impaired_);
  if (multi_failure_owner != kTrunk) return multi_failure_owner;
  return episodes_.single_failure_owner(root_fault_of(ledger_.cause_finder, load.cause),
                                        load.first_owner);
}

void RequestAttribution::end_instant(double t_s, const OutageAttribution& outages) {
  accumulate_requests(t_s);
  for (ServiceLoad& load : service_loads_) {
    load.counted_per_s = 0.0;
    const bool has_started_failing = std::exchange(load.has_started_failing, false);
    if (load.failing_per_s == 0) continue;
    if (has_started_failing)
      load.first_owner =
          episodes_.single_failure_owner(root_fault_of(ledger_.cause_finder, load.cause));
    const HarmOwner* const outage_owner = outages.owner_of(load.service);
    const HarmOwner owner =
        outage_owner != nullptr ? *outage_owner : owner_while_up(load, has_started_failing);
    if (owner != account_.counted_owner) continue;
    load.counted_per_s = load.failing_per_s;
    load.counted_cause = load.cause;
    load.is_degraded = outage_owner == nullptr;
  }
}

void RequestAttribution::accumulate_requests(double t_s) {
  const double elapsed_s = t_s - std::exchange(counted_until_s_, t_s);
  for (const ServiceLoad& load : service_loads_) {
    const double requests = load.counted_per_s * elapsed_s;
    if (!(requests > 0)) continue;
    ledger_.add_harm(ledger_.harm_index.failed_requests(load.service), account_, requests);
    ServiceTotals& totals = ledger_.services[load.service];
    totals.failed_requests_by_cause[load.counted_cause] += account_.weight * requests;
    if (load.is_degraded) totals.degraded_time_s += account_.weight * elapsed_s;
  }
}

bool RequestAttribution::may_own_failed_requests() const {
  return std::ranges::any_of(service_loads_, [&](const ServiceLoad& load) {
    return load.counted_per_s > 0 ||
           (load.failing_per_s > 0 && load.first_owner == account_.counted_owner);
  });
}

}  // namespace nines
