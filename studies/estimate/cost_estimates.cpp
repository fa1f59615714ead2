#include "studies/estimate/cost_estimates.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

Estimate sum_independent_estimates(std::initializer_list<Estimate> terms, double constant) {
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
  const double per_year = kYear_s * static_cast<double>(summary.runs) / summary.total_simulated_s;
  const auto yearly = [&](const BivariateRunSums& sums, double max_event_cost) {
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
  for (const auto& [mode, price] : compiled.repair_cost_by_mode) {
    max_repair_cost = std::max(max_repair_cost, price);
  }
  double max_outage_cost = 0.0;
  for (const double per_s : compiled.downtime_cost_per_s)
    max_outage_cost += per_s * assumed_outage_s;
  for (std::size_t s = 0; s < compiled.failed_request_cost.size(); ++s) {
    const double offered_per_s = summary.services[s].offered_requests / summary.total_simulated_s;
    if (compiled.failed_request_cost[s] > 0)
      max_outage_cost += compiled.failed_request_cost[s] * offered_per_s * assumed_outage_s;
  }
  const VariableCostSummary& observed = summary.costs;
  CostEstimates costs;
  costs.currency = compiled.currency;
  costs.capital = compiled.capital_cost_per_s * kYear_s;
  costs.operating = compiled.running_cost_per_s * kYear_s;
  costs.repairs = yearly(observed.repair_costs, max_repair_cost);
  BivariateRunSums visits;
  visits.x = observed.repair_costs.y;
  visits.xx = observed.repair_costs.yy;
  // No run had more repair visits than the highest repair cost of a run divided by the lowest
  // price, nor more than the square root of the sum of squared visits.
  double min_repair_cost = max_repair_cost;
  for (const auto& [mode, price] : compiled.repair_cost_by_mode) {
    min_repair_cost = std::min(min_repair_cost, price);
  }
  visits.max_x =
      std::max(1.0, std::min(observed.repair_costs.max_x / std::max(1e-300, min_repair_cost),
                             std::sqrt(observed.repair_costs.yy)));
  visits.runs_added = observed.repair_costs.runs_added;
  costs.repair_visits_per_year = yearly(visits, compiled.repair_cost_by_mode.empty() ? 0.0 : 1.0);
  costs.downtime = yearly(observed.downtime_costs, max_outage_cost);
  // If no loss was observed, its size is unknown, so the cost has no upper limit.
  const bool prices_lost_writes = compiled.lost_write_cost > 0;
  costs.lost_writes = yearly(observed.lost_write_costs, 0.0);
  if (prices_lost_writes && !(observed.lost_write_costs.x > 0)) costs.lost_writes.high = kNever;
  costs.total = yearly(observed.total, max_repair_cost + max_outage_cost);
  // The upper limit of the total must also allow for each kind of cost that no run incurred.
  if (observed.total.x > 0) {
    if (!(observed.repair_costs.x > 0)) costs.total.high += costs.repairs.high;
    if (!(observed.downtime_costs.x > 0)) costs.total.high += costs.downtime.high;
  }
  if (prices_lost_writes && !(observed.lost_write_costs.x > 0)) costs.total.high = kNever;
  const double fixed_cost = costs.capital + costs.operating;
  // Members that exist only part of the time (autoscaling) add their mean cost to the fixed costs.
  if (!compiled.scaled_member_running_costs.empty()) {
    costs.capital += observed.total.y * per_year / static_cast<double>(summary.runs);
    costs.operating += (observed.total.x - observed.total.y - observed.repair_costs.x -
                        observed.downtime_costs.x - observed.lost_write_costs.x) *
                       per_year / static_cast<double>(summary.runs);
  }
  costs.total = map_increasing(costs.total, [&](double x) { return fixed_cost + x; });
  return costs;
}

void update_downtime_and_loss_costs(const System& system, const Estimates& estimates,
                                    CostEstimates& costs) {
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
  costs.total =
      sum_independent_estimates({costs.repairs, costs.downtime, costs.lost_writes}, other_costs);
  // The running costs of autoscaled members vary between runs too. Only the confidence interval of
  // the total from plain runs includes that variance, so add its half-width.
  if (!system.costs.scaled_member_running_costs.empty()) {
    const double half_width = plain_total.value - plain_total.low;
    costs.total = sum_independent_estimates({costs.total, {0.0, -half_width, half_width}}, 0.0);
  }
}

}  // namespace nines
