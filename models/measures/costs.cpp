#include "models/measures/costs.hpp"

#include <algorithm>

#include "engine/run/fluids.hpp"
#include "models/measures/outages.hpp"

namespace nines {
namespace {

/// Returns how often `mode` has failed since the run began. Every repair and every renewal advances
/// the mode's `draw_index`, so renewals are subtracted and a current failure is added.
std::uint32_t failure_count(const State& state, FailureModeId mode) {
  const std::uint32_t renewals =
      state.age_reset_counts.empty() ? 0U : state.age_reset_counts[index(mode)];
  return state.scheduled_events[index(mode)].draw_index - renewals +
         (state.mode_failed[index(mode)] != 0 ? 1U : 0U);
}

void add_if_positive(BivariateRunSums& sums, double x, double y) {
  if (x > 0) sums.add(x, y);
}

}  // namespace

double total_data_loss_cost(const CompiledCosts& costs, const RunsSummary& summary) {
  double losses = 0.0;
  for (const std::size_t g : costs.groups_with_priced_data_loss)
    losses += summary.groups[g].total_data_losses.x;
  return losses * costs.data_loss_cost;
}

BivariateRunSums member_cost_sums(const RunsSummary& summary, std::size_t group, const char* key,
                                  std::size_t index) {
  const KeyedSums& all = summary.groups[group].extra_measure_sums;
  const auto by_index = all.find(key);
  if (by_index == all.end()) return {};
  const auto sums = by_index->second.find(static_cast<std::uint32_t>(index));
  return sums == by_index->second.end() ? BivariateRunSums{} : sums->second;
}

double VariableCostMeter::level(const State& state, FluidId fluid) const {
  return level_at(state.fluids[index(fluid)], model_.fluids[index(fluid)], state.now_s);
}

double VariableCostMeter::accrued_cost(const State& state) const {
  double total = 0.0;
  for (const ScaledGroupRunningCost& group : costs_.scaled_member_running_costs)
    total += level(state, group.accrued_cost);
  return total;
}

double VariableCostMeter::record_purchases(const State& state, RunsSummary& summary) const {
  const double run_s = state.now_s - start_s_;
  double share = 0.0;
  for (const OnDemandPurchase& member : costs_.amortised_purchase_costs) {
    if (state.variables[index(member.is_bought)] == 0) continue;
    const double owned_s = member.time_owned_s == kNone<FluidId>
                               ? run_s
                               : std::min(run_s, level(state, member.time_owned_s));
    const double remaining_horizon_s = std::max(0.0, costs_.planning_horizon_s - (run_s - owned_s));
    const AssetCashFlow all = cash_flow(member.asset, remaining_horizon_s);
    const AssetCashFlow so_far = cash_flow(member.asset, remaining_horizon_s, owned_s);
    KeyedSums& sums = summary.groups[member.group_index].extra_measure_sums;
    sums[kMemberPurchases][static_cast<std::uint32_t>(member.component_index)].add(
        all.purchases, all.residual_value);
    sums[kMemberPayments][0].add(so_far.purchases, so_far.residual_value);
    share += all.net_cost() / costs_.planning_horizon_s * run_s;
  }
  return share;
}

void VariableCostMeter::start_counting(const State& state, const RunsSummary& summary) {
  accrued_cost_at_start_ = accrued_cost(state);
  for (std::size_t i = 0; i < running_costs_at_start_.size(); ++i)
    running_costs_at_start_[i] = level(state, costs_.scaled_member_running_costs[i].accrued_cost);
  earlier_data_loss_cost_ = total_data_loss_cost(costs_, summary);
  start_s_ = state.now_s;
  for (std::size_t i = 0; i < failure_counts_at_start_.size(); ++i) {
    failure_counts_at_start_[i] = failure_count(state, costs_.repair_cost_by_mode[i].first);
  }
}

void VariableCostMeter::stop_counting(const State& state, const std::vector<double>& downtime_s,
                                      const std::vector<double>& failed_requests,
                                      double lost_writes, RunsSummary& summary) {
  double repairs = 0.0;
  double repair_count = 0.0;
  for (std::size_t i = 0; i < failure_counts_at_start_.size(); ++i) {
    const auto& [mode, price] = costs_.repair_cost_by_mode[i];
    const double failures = failure_count(state, mode) - failure_counts_at_start_[i];
    repair_count += failures;
    repairs += failures * price;
  }
  double downtime = 0.0;
  for (std::size_t s = 0; s < downtime_s.size(); ++s)
    downtime += downtime_s[s] * costs_.downtime_cost_per_s[s];
  for (std::size_t s = 0; s < failed_requests.size(); ++s) {
    downtime += failed_requests[s] * costs_.failed_request_cost[s];
  }
  for (std::size_t i = 0; i < running_costs_at_start_.size(); ++i) {
    const ScaledGroupRunningCost& group = costs_.scaled_member_running_costs[i];
    summary.groups[group.group_index].extra_measure_sums[kMemberRunningCost][0].add(
        level(state, group.accrued_cost) - running_costs_at_start_[i], 0.0);
  }
  const double purchases = record_purchases(state, summary);
  const double lost = lost_writes * costs_.lost_write_cost;
  const double data_losses = total_data_loss_cost(costs_, summary) - earlier_data_loss_cost_;
  add_if_positive(summary.costs.repair_costs, repairs, repair_count);
  add_if_positive(summary.costs.downtime_costs, downtime, 0.0);
  add_if_positive(summary.costs.lost_write_costs, lost, 0.0);
  add_if_positive(summary.costs.total,
                  repairs + downtime + lost + data_losses + accrued_cost(state) -
                      accrued_cost_at_start_ + purchases,
                  purchases);
}

}  // namespace nines
