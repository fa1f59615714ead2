#include "models/measures/costs.hpp"

#include "engine/run/fluids.hpp"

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

double VariableCostMeter::accrued_cost(const State& state) const {
  double total = 0.0;
  for (const FluidId fluid : costs_.scaled_member_running_costs) {
    total += level_at(state.fluids[index(fluid)], model_.fluids[index(fluid)], state.now_s);
  }
  return total;
}

void VariableCostMeter::start_counting(const State& state) {
  accrued_cost_at_start_ = accrued_cost(state);
  start_s_ = state.now_s;
  for (std::size_t i = 0; i < failure_counts_at_start_.size(); ++i) {
    failure_counts_at_start_[i] = failure_count(state, costs_.repair_cost_by_mode[i].first);
  }
}

void VariableCostMeter::stop_counting(const State& state, const std::vector<double>& downtime_s,
                                      const std::vector<double>& failed_requests,
                                      double lost_writes, VariableCostSummary& summary) {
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
  double purchases = 0.0;
  for (const auto& [cell, per_s] : costs_.amortised_purchase_costs) {
    if (state.variables[index(cell)] != 0) purchases += per_s * (state.now_s - start_s_);
  }
  const double lost = lost_writes * costs_.lost_write_cost;
  add_if_positive(summary.repair_costs, repairs, repair_count);
  add_if_positive(summary.downtime_costs, downtime, 0.0);
  add_if_positive(summary.lost_write_costs, lost, 0.0);
  add_if_positive(
      summary.total,
      repairs + downtime + lost + accrued_cost(state) - accrued_cost_at_start_ + purchases,
      purchases);
}

}  // namespace nines
