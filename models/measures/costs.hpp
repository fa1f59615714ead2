// The cost of a system over a run, in the single currency that its document uses.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/contract/model.hpp"
#include "engine/contract/state.hpp"
#include "engine/statistics/confidence_interval.hpp"
#include "models/declarations/depreciation.hpp"

namespace nines {

struct RunsSummary;

/// The running cost of the members of an autoscaled group.
struct ScaledGroupRunningCost {
  std::size_t group_index = 0;
  FluidId accrued_cost{};
  std::vector<std::size_t> component_indices = {};  ///< the members that have a price
};

/// An autoscaled member that is bought when it is first ordered.
struct OnDemandPurchase {
  std::size_t group_index = 0;
  std::size_t component_index = 0;
  Asset asset;
  VariableId is_bought{};
  FluidId time_owned_s = kNone<FluidId>;  ///< kNone: the asset has no lifetime of its own
};

/// The fixed costs of a system, and the prices of repairs, downtime and losses.
struct CompiledCosts {
  std::string currency;  ///< empty: nothing has a price
  double planning_horizon_s = 0.0;
  /// Purchases minus residual value, spread evenly over the planning horizon.
  double capital_cost_per_s = 0.0;
  double running_cost_per_s = 0.0;
  double lost_write_cost = 0.0;
  double data_loss_cost = 0.0;  ///< per loss of all data of a group
  /// The groups that a service needs and that can lose all data. Empty without `data_loss_cost`.
  std::vector<std::size_t> groups_with_priced_data_loss;
  /// Running costs of autoscaled members, in addition to `running_cost_per_s`.
  std::vector<ScaledGroupRunningCost> scaled_member_running_costs;
  /// Purchases on top of `capital_cost_per_s`. Their groups have `scaled_member_running_costs`.
  std::vector<OnDemandPurchase> amortised_purchase_costs;
  std::vector<std::pair<FailureModeId, double>>
      repair_cost_by_mode;                  ///< price per repair, for modes that have one
  std::vector<double> downtime_cost_per_s;  ///< by service
  std::vector<double> failed_request_cost;  ///< per request, by service
  bool has_prices() const { return !currency.empty(); }
  bool prices_lost_data() const { return lost_write_cost > 0 || data_loss_cost > 0; }
};

/// Returns the cost of all data losses in the runs of `summary`.
double total_data_loss_cost(const CompiledCosts& costs, const RunsSummary& summary);

// Keys in the `extra_measure_sums` of an autoscaled group.
/// At index 0, x: the running cost of the members.
inline constexpr const char* kMemberRunningCost = "member_running_cost";
/// By component index, x: purchases over the planning horizon; y: residual value.
inline constexpr const char* kMemberPurchases = "member_purchases";
/// At index 0, x: purchases of all members until the end of the run; y: residual value.
inline constexpr const char* kMemberPayments = "member_payments";
/// Returns the sums under one of these keys, which are 0 if no run added to them.
BivariateRunSums member_cost_sums(const RunsSummary& summary, std::size_t group, const char* key,
                                  std::size_t index = 0);

/// The variable costs of many runs. A run without such costs adds nothing.
struct VariableCostSummary {
  BivariateRunSums repair_costs;      ///< x: cost of repairs; y: number of repairs with a price
  BivariateRunSums downtime_costs;    ///< x: cost of downtime and failed requests
  BivariateRunSums lost_write_costs;  ///< x: cost of lost writes
  /// x: all variable costs, with data losses, autoscaling and purchases; y: purchases
  BivariateRunSums total;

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
        failure_counts_at_start_(costs.repair_cost_by_mode.size(), 0),
        running_costs_at_start_(costs.scaled_member_running_costs.size(), 0.0) {}

  bool has_nothing_to_price() const { return !costs_.has_prices(); }
  /// `summary` holds the earlier runs. It must include this run's data losses at `stop_counting`.
  void start_counting(const State& state, const RunsSummary& summary);
  /// `downtime_s` and `failed_requests` are by service; `lost_writes` is the total of all groups.
  void stop_counting(const State& state, const std::vector<double>& downtime_s,
                     const std::vector<double>& failed_requests, double lost_writes,
                     RunsSummary& summary);

 private:
  double level(const State& state, FluidId fluid) const;
  double accrued_cost(const State& state) const;
  /// Records the purchases of autoscaled members, and returns this run's share of their net cost.
  double record_purchases(const State& state, RunsSummary& summary) const;

  const Model& model_;
  const CompiledCosts& costs_;
  /// Parallel to `CompiledCosts::repair_cost_by_mode`.
  std::vector<std::uint32_t> failure_counts_at_start_;
  /// Parallel to `CompiledCosts::scaled_member_running_costs`.
  std::vector<double> running_costs_at_start_;
  double accrued_cost_at_start_ = 0.0;
  double earlier_data_loss_cost_ = 0.0;
  double start_s_ = 0.0;
};

}  // namespace nines
