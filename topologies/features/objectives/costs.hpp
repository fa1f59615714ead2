// Prices: their currency and depreciation, and the cost tables of a system.
#pragma once

#include <vector>

#include "models/serving/large/service_parts.hpp"
#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

enum class PricedItemKind : unsigned char { component, spare, crew, extra };

/// A cost that is the same in every run: a component that is not autoscaled, a crew, its spares, or
/// an entry of `costs.extras`.
struct FixedCost {
  PricedItemKind kind = PricedItemKind::component;
  std::size_t index = 0;  ///< in `Topology::components`, `Topology::crews` or the extras
  double quantity = 1.0;
  Asset asset = {};
  double running_cost_per_s = 0.0;
};

void read_costs(Topology& topology);
/// Takes the currency from the first price, and reports prices in any other currency.
void resolve_currency(Topology& topology, Diagnostics& diagnostics);
bool has_placeholder_prices(const Topology& topology);
/// The same for the price that is written at `value`.
bool is_placeholder_price(const Topology& topology, SourceSpan value);
std::vector<FixedCost> fixed_costs(const Topology& topology);
/// Returns the sum of the cash flows of all `fixed_costs` until `until_s`.
AssetCashFlow fixed_cash_flow(const Topology& topology, double until_s);
void check_depreciation(const Topology& topology, Diagnostics& diagnostics);
/// Makes each component that wears out new again whenever it is bought again. Leaves out the
/// components that last the whole planning horizon. Requires `system.costs`.
void compile_end_of_life_renewals(const Topology& topology, System& system, ModelBuilder& model);
/// Returns the fixed costs per second, and the prices of repairs, downtime and failed requests.
CompiledCosts compile_costs(const Topology& topology, const System& system);
/// Records the service hours in each service whose downtime costs money only during those hours.
void set_downtime_cost_hours(const Topology& topology, System& system);

}  // namespace nines
