#include "studies/estimate/cost_estimates.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

/// Returns the sum of independent estimates and a constant.
Estimate sum_of(std::initializer_list<Estimate> parts, double constant) {
  double value = constant;
  double below = 0.0;
  double above = 0.0;
  for (const Estimate& part : parts) {
    value += part.value;
    below = std::hypot(below, part.value - part.low);
    above = std::hypot(above, part.high - part.value);
  }
  return {value, value - below, value + above};
}

}  // namespace

CostEstimates estimate_costs(const System& system, const RunsSummary& summary, double confidence,
                             double assumed_s) {
  const CompiledCosts& compiled = system.costs;
  const double per_year = kYear_s * static_cast<double>(summary.runs) / summary.observed_s;
  const auto yearly = [&](const PairSums& sums, double at_once) {
    if (!(sums.x > 0)) {
      return Estimate{
          0.0, 0.0,
          at_once > 0 ? rate_of_none(summary.runs, confidence) * per_year * at_once : 0.0};
    }
    return scaled(mean_over_runs(sums.x, sums.xx, std::max(sums.largest_x, at_once), sums.added,
                                 summary.runs, confidence),
                  per_year);
  };
  double dearest_repair = 0.0;
  for (const auto& [mode, price] : compiled.repairs) {
    dearest_repair = std::max(dearest_repair, price);
  }
  double dearest_outage = 0.0;
  for (const double per_s : compiled.downtime_per_s) dearest_outage += per_s * assumed_s;
  for (std::size_t s = 0; s < compiled.failed_request.size(); ++s) {
    const double offered_per_s = summary.services[s].offered / summary.observed_s;
    if (compiled.failed_request[s] > 0)
      dearest_outage += compiled.failed_request[s] * offered_per_s * assumed_s;
  }
  const CostSummary& seen = summary.costs;
  CostEstimates costs;
  costs.currency = compiled.currency;
  costs.capital = compiled.capital_per_s * kYear_s;
  costs.running = compiled.running_per_s * kYear_s;
  costs.repairs = yearly(seen.repairs, dearest_repair);
  PairSums visits;
  visits.x = seen.repairs.y;
  visits.xx = seen.repairs.yy;
  // At most so many in a run: the dearest had them at the lowest price, and their square is one of
  // those that were added up.
  double cheapest_repair = dearest_repair;
  for (const auto& [mode, price] : compiled.repairs) {
    cheapest_repair = std::min(cheapest_repair, price);
  }
  visits.largest_x =
      std::max(1.0, std::min(seen.repairs.largest_x / std::max(1e-300, cheapest_repair),
                             std::sqrt(seen.repairs.yy)));
  visits.added = seen.repairs.added;
  costs.repair_visits = yearly(visits, compiled.repairs.empty() ? 0.0 : 1.0);
  costs.downtime = yearly(seen.downtime, dearest_outage);
  // None seen: nobody knows how many writes one loss would have been.
  const bool may_lose = compiled.lost_write > 0;
  costs.lost_writes = yearly(seen.lost, 0.0);
  if (may_lose && !(seen.lost.x > 0)) costs.lost_writes.high = kNever;
  costs.all = yearly(seen.all, dearest_repair + dearest_outage);
  // What was not seen of one sort is not seen in the sum, either.
  if (seen.all.x > 0) {
    if (!(seen.repairs.x > 0)) costs.all.high += costs.repairs.high;
    if (!(seen.downtime.x > 0)) costs.all.high += costs.downtime.high;
  }
  if (may_lose && !(seen.lost.x > 0)) costs.all.high = kNever;
  const double sure = costs.capital + costs.running;
  // What members cost that are there at times is a part of the sum, and of what runs.
  if (!compiled.rents.empty()) {
    costs.capital += seen.all.y * per_year / static_cast<double>(summary.runs);
    costs.running += (seen.all.x - seen.all.y - seen.repairs.x - seen.downtime.x - seen.lost.x) *
                     per_year / static_cast<double>(summary.runs);
  }
  costs.all = map_rising(costs.all, [&](double x) { return sure + x; });
  return costs;
}

void update_costs(const System& system, const Estimates& estimates, CostEstimates& costs) {
  const double rest =
      costs.all.value - costs.repairs.value - costs.downtime.value - costs.lost_writes.value;
  const auto add = [](Estimate& sum, const Estimate& e, double price) {
    if (price > 0)
      sum = {sum.value + price * e.value, sum.low + price * e.low, sum.high + price * e.high};
  };
  costs.downtime = costs.lost_writes = {0.0, 0.0, 0.0};
  for (std::size_t s = 0; s < estimates.services.size(); ++s) {
    add(costs.downtime, priced_downtime_s(estimates.services[s]), system.costs.downtime_per_s[s]);
    if (const auto& failed = estimates.services[s].failed_requests_per_year) {
      add(costs.downtime, *failed, system.costs.failed_request[s]);
    }
  }
  for (const GroupEstimates& group : estimates.groups) {
    if (!group.losses || !group.losses->counted) continue;
    add(costs.lost_writes, group.losses->lost_writes_per_year, system.costs.lost_write);
  }
  const Estimate plain = costs.all;
  costs.all = sum_of({costs.repairs, costs.downtime, costs.lost_writes}, rest);
  // Rents vary, too, and only the interval of the plain sum has their spread.
  if (!system.costs.rents.empty()) {
    const double half = plain.value - plain.low;
    costs.all = sum_of({costs.all, {0.0, -half, half}}, 0.0);
  }
}

}  // namespace nines
