// Costs: what a system has cost by the end of a run, in the one currency of its document.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/contract/model.hpp"
#include "engine/contract/state.hpp"
#include "engine/statistics/interval.hpp"

namespace nines {

/// What a system costs by itself, and what befalls it.
struct CompiledCosts {
  std::string currency;        ///< empty: nothing has a price
  double capital_per_s = 0.0;  ///< what was bought, over its lifetime
  double running_per_s = 0.0;
  double lost_write = 0.0;
  /// What members cost that are not always there; beside `running_per_s`.
  std::vector<FluidId> rents;
  /// Members that are bought when they first come: a cell that says so, and the price over the
  /// lifetime, a second. Beside `capital_per_s`; their groups are among the `rents`.
  std::vector<std::pair<CellId, double>> purchases;
  std::vector<std::pair<ModeId, double>> repairs;  ///< modes whose repairs have a price
  std::vector<double> downtime_per_s;              ///< by service
  std::vector<double> failed_request;              ///< price of one, by service
  bool any() const { return !currency.empty(); }
};

/// What befell runs, as money. Runs without any are only counted, elsewhere.
struct CostSummary {
  PairSums repairs;   ///< x: what they cost; y: how many had a price
  PairSums downtime;  ///< x: of downtime and failed requests
  PairSums lost;      ///< x: of lost writes
  PairSums all;       ///< x: the three together, rents and purchases; y: the purchases

  static void fields(const auto& a, auto&... s) {
    a(s.repairs...), a(s.downtime...), a(s.lost...), a(s.all...);
  }
};

/// Adds up what the runs cost.
class CostMeter {
 public:
  CostMeter(const Model& model, const CompiledCosts& costs)
      : model_(model), costs_(costs), before_(costs.repairs.size(), 0) {}

  bool idle() const { return !costs_.any(); }
  /// Starts to count.
  void open(const State& state);
  /// `down_s`, `failed_requests`: by service; `lost_writes`: of all groups.
  void close(const State& state, const std::vector<double>& down_s,
             const std::vector<double>& failed_requests, double lost_writes, CostSummary& summary);

 private:
  double rents_of(const State& state) const;

  const Model& model_;
  const CompiledCosts& costs_;
  std::vector<std::uint32_t> before_;  ///< failures, by priced mode
  double rents_before_ = 0.0;
  double opened_s_ = 0.0;
};

}  // namespace nines
