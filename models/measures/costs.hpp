// The cost of a system over a run, in the single currency that its document uses.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/contract/model.hpp"
#include "engine/contract/state.hpp"
#include "engine/statistics/confidence_interval.hpp"

namespace nines {

/// The fixed costs of a system, and the prices of repairs, downtime and losses.
struct CompiledCosts {
  std::string currency;             ///< empty: nothing has a price
  double capital_cost_per_s = 0.0;  ///< purchase prices, amortised over their lifetime
  double running_cost_per_s = 0.0;
  double lost_write_cost = 0.0;
  /// Running costs of autoscaled members, in addition to `running_cost_per_s`.
  std::vector<FluidId> scaled_member_running_costs;
  /// Members bought on first use: a state variable that then turns 1, and the amortised price per
  /// second, on top of `capital_cost_per_s`. Their groups also have `scaled_member_running_costs`.
  std::vector<std::pair<VariableId, double>> amortised_purchase_costs;
  std::vector<std::pair<FailureModeId, double>>
      repair_cost_by_mode;                  ///< price per repair, for modes that have one
  std::vector<double> downtime_cost_per_s;  ///< by service
  std::vector<double> failed_request_cost;  ///< per request, by service
  bool has_prices() const { return !currency.empty(); }
};

/// The variable costs of many runs. A run without such costs adds nothing.
struct VariableCostSummary {
  BivariateRunSums repair_costs;      ///< x: cost of repairs; y: number of repairs with a price
  BivariateRunSums downtime_costs;    ///< x: cost of downtime and failed requests
  BivariateRunSums lost_write_costs;  ///< x: cost of lost writes
  BivariateRunSums total;  ///< x: all variable costs, with autoscaling and purchases; y: purchases

  static void visit_fields(const auto& visit, auto&... s) {
    visit(s.repair_costs...), visit(s.downtime_costs...), visit(s.lost_write_costs...),
        visit(s.total...);
  }
};

/// Adds up the variable costs of each run.
class VariableCostMeter {
 public:
  VariableCostMeter(const Model& model, const CompiledCosts& costs)
      : model_(model),
        costs_(costs),
        failure_counts_at_start_(costs.repair_cost_by_mode.size(), 0) {}

  bool has_nothing_to_price() const { return !costs_.has_prices(); }
  void start_counting(const State& state);
  /// `downtime_s` and `failed_requests` are by service; `lost_writes` is the total of all groups.
  void stop_counting(const State& state, const std::vector<double>& downtime_s,
                     const std::vector<double>& failed_requests, double lost_writes,
                     VariableCostSummary& summary);

 private:
  double accrued_cost(const State& state) const;

  const Model& model_;
  const CompiledCosts& costs_;
  /// Parallel to `CompiledCosts::repair_cost_by_mode`.
  std::vector<std::uint32_t> failure_counts_at_start_;
  double accrued_cost_at_start_ = 0.0;
  double start_s_ = 0.0;
};

}  // namespace nines
