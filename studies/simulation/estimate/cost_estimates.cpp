#include "studies/simulation/estimate/cost_estimates.hpp"

#include <algorithm>
#include <cmath>

#include "studies/simulation/estimate/data_loss.hpp"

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

/// Returns the yearly data losses of the groups that services use, times their price.
std::optional<Estimate> estimate_data_loss_cost(const CompiledCosts& prices,
                                                const Estimates& estimates) {
  if (!(prices.data_loss_cost > 0)) return std::nullopt;
  ServiceEstimates all_services;
  all_services.group_indices = groups_used_by_any_service(estimates);
  return scaled(sum_over_groups(estimates, all_services, "data_losses_per_year")
                    .value_or(Estimate{0.0, 0.0, 0.0}),
                prices.data_loss_cost);
}

/// Returns the cost of an outage of all services that lasts `outage_s`.
double cost_of_outage(const CompiledCosts& prices, const RunsSummary& summary, double outage_s) {
  double cost = 0.0;
  for (const double per_s : prices.downtime_cost_per_s) cost += per_s * outage_s;
  for (std::size_t s = 0; s < prices.failed_request_cost.size(); ++s) {
    const double offered_per_s = summary.service(s).offered_requests / summary.total_simulated_s;
    if (prices.failed_request_cost[s] > 0)
      cost += prices.failed_request_cost[s] * offered_per_s * outage_s;
  }
  return cost;
}

/// Returns the sums of the number of priced repairs in each run.
BivariateRunSums repair_visit_sums(const CompiledCosts& prices, const BivariateRunSums& repairs) {
  double min_repair_cost = kNever;
  for (const auto& [mode, price] : prices.repair_cost_by_mode)
    min_repair_cost = std::min(min_repair_cost, price);
  // No run had more repair visits than the highest repair cost of a run divided by the lowest
  // price, nor more than the square root of the sum of squared visits.
  const double max_visits = std::min(repairs.max_x / min_repair_cost, std::sqrt(repairs.yy));
  return {.x = repairs.y,
          .xx = repairs.yy,
          .max_x = std::max(1.0, max_visits),
          .runs_added = repairs.runs_added};
}

/// Appends the mean costs of each member of `group`. The running cost is measured for the group,
/// and is divided in proportion to the members' prices. If no run recorded the members, all
/// count as present from the start.
void append_on_demand_members(const System& system, const RunsSummary& summary,
                              const ScaledGroupRunningCost& group,
                              std::vector<OnDemandMemberCosts>& members) {
  const BivariateRunSums running = member_cost_sums(summary, group.group_index, kMemberRunningCost);
  const auto runs = static_cast<double>(running.runs_added);
  const double run_s = summary.total_simulated_s / static_cast<double>(summary.runs);
  double full_cost = 0.0;
  for (const std::size_t c : group.component_indices)
    full_cost += system.components[c].running_cost_per_s * run_s * runs;
  const double used_share = full_cost > 0 ? running.x / full_cost : 1.0;
  for (const std::size_t c : group.component_indices) {
    const CompiledComponent& component = system.components[c];
    const Asset& asset = component.asset;
    AssetCashFlow flow = cash_flow(asset, system.costs.planning_horizon_s);
    if (runs > 0 && asset.may_be_bought()) {
      const BivariateRunSums bought =
          member_cost_sums(summary, group.group_index, kMemberPurchases, c);
      const double first_purchases = asset.is_owned ? 0.0 : static_cast<double>(bought.runs_added);
      flow = {(std::round(bought.x / asset.price) - first_purchases) / runs, bought.x / runs,
              bought.y / runs};
    }
    members.push_back({c, used_share * component.running_cost_per_s * kYear_s, flow});
  }
}

}  // namespace

CostEstimates estimate_costs(const System& system, const RunsSummary& summary,
                             const Estimates& estimates, double confidence) {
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
  const double max_outage_cost =
      cost_of_outage(compiled, summary, estimates.assumed_unobserved_outage_length_s);
  const VariableCostSummary& observed = summary.costs;
  CostEstimates costs;
  costs.currency = compiled.currency;
  costs.capital = compiled.capital_cost_per_s * kYear_s;
  costs.operating = compiled.running_cost_per_s * kYear_s;
  costs.repairs = yearly(observed.repair_costs, max_repair_cost);
  costs.repair_visits_per_year = yearly(repair_visit_sums(compiled, observed.repair_costs),
                                        compiled.repair_cost_by_mode.empty() ? 0.0 : 1.0);
  costs.downtime = yearly(observed.downtime_costs, max_outage_cost);
  // If no loss was observed, its size is unknown, so the cost has no upper limit.
  const bool prices_lost_writes = compiled.lost_write_cost > 0;
  costs.lost_writes = yearly(observed.lost_write_costs, 0.0);
  if (prices_lost_writes && !(observed.lost_write_costs.x > 0)) costs.lost_writes.high = kNever;
  costs.data_losses = estimate_data_loss_cost(compiled, estimates);
  const double observed_data_loss_cost = total_data_loss_cost(compiled, summary);
  const double max_data_loss_cost =
      compiled.groups_with_priced_data_loss.empty() ? 0.0 : compiled.data_loss_cost;
  costs.total = yearly(observed.total, max_repair_cost + max_outage_cost + max_data_loss_cost);
  // The upper limit of the total must also allow for each kind of cost that no run incurred.
  if (observed.total.x > 0) {
    if (!(observed.repair_costs.x > 0)) costs.total.high += costs.repairs.high;
    if (!(observed.downtime_costs.x > 0)) costs.total.high += costs.downtime.high;
    if (costs.data_losses && !(observed_data_loss_cost > 0))
      costs.total.high += costs.data_losses->high;
  }
  if (prices_lost_writes && !(observed.lost_write_costs.x > 0)) costs.total.high = kNever;
  const double fixed_cost = costs.capital + costs.operating;
  // Members that exist only part of the time (autoscaling) add their mean cost to the fixed costs.
  if (!compiled.scaled_member_running_costs.empty()) {
    const double capital = observed.total.y * per_year / static_cast<double>(summary.runs);
    const double operating =
        (observed.total.x - observed.total.y - observed.repair_costs.x - observed.downtime_costs.x -
         observed.lost_write_costs.x - observed_data_loss_cost) *
        per_year / static_cast<double>(summary.runs);
    costs.capital += capital;
    costs.operating += operating;
    for (const ScaledGroupRunningCost& group : compiled.scaled_member_running_costs)
      append_on_demand_members(system, summary, group, costs.on_demand_members);
  }
  costs.total = map_increasing(costs.total, [&](double x) { return fixed_cost + x; });
  return costs;
}

void update_downtime_and_loss_costs(const System& system, const Estimates& estimates,
                                    CostEstimates& costs) {
  constexpr Estimate kZero{0.0, 0.0, 0.0};
  const double other_costs = costs.total.value - costs.repairs.value - costs.downtime.value -
                             costs.lost_writes.value - costs.data_losses.value_or(kZero).value;
  const auto add = [](Estimate& sum, const Estimate& e, double price) {
    if (price > 0)
      sum = {sum.value + price * e.value, sum.low + price * e.low, sum.high + price * e.high};
  };
  costs.downtime = costs.lost_writes = kZero;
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
  costs.data_losses = estimate_data_loss_cost(system.costs, estimates);
  const Estimate plain_total = costs.total;
  costs.total =
      sum_independent_estimates({costs.repairs, costs.downtime, costs.lost_writes}, other_costs);
  // A data loss also causes downtime and loses writes, so the errors add up in full.
  if (costs.data_losses) add(costs.total, *costs.data_losses, 1.0);
  // The running costs of autoscaled members vary between runs too. Only the confidence interval of
  // the total from plain runs includes that variance, so add its half-width.
  if (!system.costs.scaled_member_running_costs.empty()) {
    const double half_width = plain_total.value - plain_total.low;
    costs.total = sum_independent_estimates({costs.total, {0.0, -half_width, half_width}}, 0.0);
  }
}

}  // namespace nines
