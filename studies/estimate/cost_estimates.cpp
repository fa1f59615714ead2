#include "studies/estimate/cost_estimates.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

/// Returns the sum of independent estimates and a constant.
Estimate sum_independent(std::initializer_list<Estimate> terms, double constant) {
  double value = constant;
  double below = 0.0;
  double above = 0.0;
  for (const Estimate& term : terms) {
    value += term.value;
    below = std::hypot(below, term.value - term.low);
    above = std::hypot(above, term.high - term.value);
  }
  return {value, value - below, value + above};
}

}  // namespace

CostEstimates estimate_costs(const System& system, const RunsSummary& summary, double confidence,
                             double assumed_outage_s) {
  const CompiledCosts& compiled = system.costs;
  const double per_year = kYear_s * static_cast<double>(summary.runs) / summary.observed_s;
  const auto yearly = [&](const PairSums& sums, double max_event_cost) {
    if (!(sums.x > 0)) {
      return Estimate{0.0, 0.0,
                      max_event_cost > 0 ? zero_event_upper_bound(summary.runs, confidence) *
                                               per_year * max_event_cost
                                         : 0.0};
    }
    return scaled(estimate_mean(sums.x, sums.xx, std::max(sums.max_x, max_event_cost),
                                sums.runs_added, summary.runs, confidence),
                  per_year);
  };
  double max_repair_cost = 0.0;
  for (const auto& [mode, price] : compiled.repairs) {
    max_repair_cost = std::max(max_repair_cost, price);
  }
  double max_outage_cost = 0.0;
  for (const double per_s : compiled.downtime_cost_per_s)
    max_outage_cost += per_s * assumed_outage_s;
  for (std::size_t s = 0; s < compiled.failed_request_cost.size(); ++s) {
    const double offered_per_s = summary.services[s].offered_requests / summary.observed_s;
    if (compiled.failed_request_cost[s] > 0)
      max_outage_cost += compiled.failed_request_cost[s] * offered_per_s * assumed_outage_s;
  }
  const CostSummary& observed = summary.costs;
  CostEstimates costs;
  costs.currency = compiled.currency;
  costs.capital = compiled.capital_per_s * kYear_s;
  costs.running = compiled.running_per_s * kYear_s;
  costs.repairs = yearly(observed.repairs, max_repair_cost);
  PairSums visits;
  visits.x = observed.repairs.y;
  visits.xx = observed.repairs.yy;
  // Bound the visits in one run: by the highest repair cost of a run over the lowest price, and by
  // the root of the sum of squares.
  double min_repair_cost = max_repair_cost;
  for (const auto& [mode, price] : compiled.repairs) {
    min_repair_cost = std::min(min_repair_cost, price);
  }
  visits.max_x = std::max(1.0, std::min(observed.repairs.max_x / std::max(1e-300, min_repair_cost),
                                        std::sqrt(observed.repairs.yy)));
  visits.runs_added = observed.repairs.runs_added;
  costs.repair_visits_per_year = yearly(visits, compiled.repairs.empty() ? 0.0 : 1.0);
  costs.downtime = yearly(observed.downtime, max_outage_cost);
  // If no loss was observed, its size is unknown, so the cost has no upper limit.
  const bool prices_lost_writes = compiled.lost_write_cost > 0;
  costs.lost_writes = yearly(observed.lost_writes, 0.0);
  if (prices_lost_writes && !(observed.lost_writes.x > 0)) costs.lost_writes.high = kNever;
  costs.total = yearly(observed.total, max_repair_cost + max_outage_cost);
  // The upper limit of the total must also allow for each kind of cost that no run incurred.
  if (observed.total.x > 0) {
    if (!(observed.repairs.x > 0)) costs.total.high += costs.repairs.high;
    if (!(observed.downtime.x > 0)) costs.total.high += costs.downtime.high;
  }
  if (prices_lost_writes && !(observed.lost_writes.x > 0)) costs.total.high = kNever;
  const double fixed_cost = costs.capital + costs.running;
  // Members that exist only part of the time add their mean cost to the capital and running costs.
  if (!compiled.accrued_costs.empty()) {
    costs.capital += observed.total.y * per_year / static_cast<double>(summary.runs);
    costs.running += (observed.total.x - observed.total.y - observed.repairs.x -
                      observed.downtime.x - observed.lost_writes.x) *
                     per_year / static_cast<double>(summary.runs);
  }
  costs.total = map_increasing(costs.total, [&](double x) { return fixed_cost + x; });
  return costs;
}

void update_harm_costs(const System& system, const Estimates& estimates, CostEstimates& costs) {
  const double other_costs =
      costs.total.value - costs.repairs.value - costs.downtime.value - costs.lost_writes.value;
  const auto add = [](Estimate& sum, const Estimate& e, double price) {
    if (price > 0)
      sum = {sum.value + price * e.value, sum.low + price * e.low, sum.high + price * e.high};
  };
  costs.downtime = costs.lost_writes = {0.0, 0.0, 0.0};
  for (std::size_t s = 0; s < estimates.services.size(); ++s) {
    add(costs.downtime, priced_downtime_s(estimates.services[s]),
        system.costs.downtime_cost_per_s[s]);
    if (const auto& failed = estimates.services[s].failed_requests_per_year) {
      add(costs.downtime, *failed, system.costs.failed_request_cost[s]);
    }
  }
  for (const GroupEstimates& group : estimates.groups) {
    if (!group.losses || !group.losses->has_write_rate) continue;
    add(costs.lost_writes, group.losses->lost_writes_per_year, system.costs.lost_write_cost);
  }
  const Estimate plain_total = costs.total;
  costs.total = sum_independent({costs.repairs, costs.downtime, costs.lost_writes}, other_costs);
  // Rents vary between runs too, and only the interval of the plain total includes their variance.
  if (!system.costs.accrued_costs.empty()) {
    const double half_width = plain_total.value - plain_total.low;
    costs.total = sum_independent({costs.total, {0.0, -half_width, half_width}}, 0.0);
  }
}

}  // namespace nines
