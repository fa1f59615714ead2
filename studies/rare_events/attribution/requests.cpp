#include "studies/rare_events/attribution/requests.hpp"

#include <algorithm>
#include <utility>

namespace nines {

OwnedRequests::OwnedRequests(Ledger& ledger, const Account& account, const ImpairedParts& impaired,
                             const Episodes& episodes)
    : ledger_(ledger), account_(account), impaired_(impaired), episodes_(episodes) {
  for (std::size_t s = 0; s < ledger.harms.services; ++s) {
    if (ledger.system.services[s].with_load) loads_.push_back({.service = s});
  }
}

void OwnedRequests::evaluated(const Moment& moment, EvaluationId evaluation,
                              std::span<const double> numbers) {
  for (Load& load : loads_) {
    const CompiledService& service = ledger_.system.services[load.service];
    if (service.evaluation != evaluation) continue;
    const ServiceNumbers now = ServiceNumbers::read(numbers.data() + service.first_number);
    const double failing_per_s = std::max(0.0, now.offered_per_s - now.served_per_s);
    load.has_risen = failing_per_s > 0 && load.failing_per_s == 0;
    load.failing_per_s = failing_per_s;
    if (!load.has_risen) continue;
    load.cause = ledger_.causes.find(
        moment, load.service, static_cast<std::uint32_t>(moment.origin), Causes::Of::failing);
  }
}

void OwnedRequests::begin(const OwnedRequests& from) {
  loads_ = from.loads_;
  for (Load& load : loads_) load.counted_per_s = 0.0;
}

void OwnedRequests::forget_owners() {
  for (Load& load : loads_) load.first_owner = kTrunk;
}

Owner OwnedRequests::owner_while_up(Load& load, bool has_risen) {
  const std::size_t harm = ledger_.harms.failed_requests(load.service);
  CutSet parts = ledger_.largest_impaired_group(impaired_);
  ledger_.add_surges(harm, impaired_, parts);
  if (has_risen && ledger_.found && !parts.empty()) ledger_.found(harm, parts);
  const Owner of_several = account_.owner_of(parts, impaired_);
  if (of_several != kTrunk) return of_several;
  return episodes_.owner_of_single(root_of(ledger_.causes, load.cause), load.first_owner);
}

void OwnedRequests::look(double t_s, const OwnedOutages& outages) {
  settle(t_s);
  for (Load& load : loads_) {
    load.counted_per_s = 0.0;
    const bool has_risen = std::exchange(load.has_risen, false);
    if (load.failing_per_s == 0) continue;
    if (has_risen)
      load.first_owner = episodes_.owner_of_single(root_of(ledger_.causes, load.cause));
    const Owner* const of_outage = outages.owner_of(load.service);
    const Owner owner = of_outage != nullptr ? *of_outage : owner_while_up(load, has_risen);
    if (owner != account_.holder) continue;
    load.counted_per_s = load.failing_per_s;
    load.counted_cause = load.cause;
    load.is_degraded = of_outage == nullptr;
  }
}

void OwnedRequests::settle(double t_s) {
  const double span_s = t_s - std::exchange(since_s_, t_s);
  for (const Load& load : loads_) {
    const double requests = load.counted_per_s * span_s;
    if (!(requests > 0)) continue;
    ledger_.count(ledger_.harms.failed_requests(load.service), account_, requests);
    ServiceTotals& totals = ledger_.services[load.service];
    totals.failed_by_cause[load.counted_cause] += account_.weight * requests;
    if (load.is_degraded) totals.degraded_s += account_.weight * span_s;
  }
}

bool OwnedRequests::may_count() const {
  return std::ranges::any_of(loads_, [&](const Load& load) {
    return load.counted_per_s > 0 ||
           (load.failing_per_s > 0 && load.first_owner == account_.holder);
  });
}

}  // namespace nines
