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
  std::string currency;        ///< empty: nothing has a price
  double capital_per_s = 0.0;  ///< purchase prices, amortised over their lifetime
  double running_per_s = 0.0;
  double lost_write_cost = 0.0;
  /// Running costs of members that come and go, in addition to `running_per_s`.
  std::vector<FluidId> accrued_costs;
  /// Members that are bought on first use: a cell that turns 1 then, and the amortised price per
  /// second, in addition to `capital_per_s`. Their groups also appear in `accrued_costs`.
  std::vector<std::pair<CellId, double>> purchases;
  std::vector<std::pair<ModeId, double>> repairs;  ///< price per repair, for modes that have one
  std::vector<double> downtime_cost_per_s;         ///< by service
  std::vector<double> failed_request_cost;         ///< per request, by service
  bool has_prices() const { return !currency.empty(); }
};

/// The variable costs of many runs. A run without such costs adds nothing.
struct CostSummary {
  PairSums repairs;      ///< x: cost of repairs; y: number of repairs with a price
  PairSums downtime;     ///< x: cost of downtime and failed requests
  PairSums lost_writes;  ///< x: cost of lost writes
  PairSums total;        ///< x: the above, plus accrued costs and purchases; y: purchases

  static void fields(const auto& a, auto&... s) {
    a(s.repairs...), a(s.downtime...), a(s.lost_writes...), a(s.total...);
  }
};

/// Adds up the variable costs of each run.
class CostMeter {
 public:
  CostMeter(const Model& model, const CompiledCosts& costs)
      : model_(model), costs_(costs), failures_at_start_(costs.repairs.size(), 0) {}

  bool is_idle() const { return !costs_.has_prices(); }
  void start_counting(const State& state);
  /// `downtime_s` and `failed_requests` are by service; `lost_writes` is the total of all groups.
  void stop_counting(const State& state, const std::vector<double>& downtime_s,
                     const std::vector<double>& failed_requests, double lost_writes,
                     CostSummary& summary);

 private:
  double accrued_cost(const State& state) const;

  const Model& model_;
  const CompiledCosts& costs_;
  std::vector<std::uint32_t> failures_at_start_;  ///< parallel to `CompiledCosts::repairs`
  double accrued_at_start_ = 0.0;
  double start_s_ = 0.0;
};

}  // namespace nines
