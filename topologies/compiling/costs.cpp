#include "topologies/compiling/costs.hpp"

#include "models/measures/service_hours.hpp"
#include "models/mechanisms/failure_modes.hpp"

namespace nines {

CompiledCosts compile_costs(const Topology& topology, const System& system) {
  CompiledCosts costs;
  std::set<std::size_t> autoscaled;  // components whose costs accrue during the simulation
  for (const auto& [c, scaling] : topology.autoscaled_components()) autoscaled.insert(c);
  for (const CompiledGroup& group : system.groups) {
    if (group.accrued_cost != kNone<FluidId>)
      costs.scaled_member_running_costs.push_back(group.accrued_cost);
    for (const auto& [cell, price] : group.member_purchase_prices) {
      costs.amortised_purchase_costs.emplace_back(cell, price / topology.costs.asset_lifetime_s);
    }
  }
  costs.currency = topology.costs.currency;
  costs.lost_write_cost = topology.costs.lost_write_cost;
  for (const TopologyComponent& component : topology.components) {
    if (!component.settings->has("cost")) continue;
    const Settings& cost = component.settings->map("cost");
    const auto index = static_cast<std::size_t>(&component - topology.components.data());
    if (autoscaled.count(index) != 0) continue;
    costs.capital_cost_per_s +=
        unpaid_purchase_price(*component.settings) / topology.costs.asset_lifetime_s;
    costs.running_cost_per_s += cost.number_or("run", 0.0);
  }
  for (const TopologyCrew& crew : topology.crews) {
    if (!crew.settings.has("cost")) continue;
    const Settings& cost = crew.settings.map("cost");
    costs.capital_cost_per_s += crew.settings.number_or("spares", 0.0) *
                                cost.number_or("spare", 0.0) / topology.costs.asset_lifetime_s;
    costs.running_cost_per_s += cost.number_or("run", 0.0);
  }
  for (const CompiledComponent& component : system.components) {
    for (const CompiledFailureMode& mode : component.failure_modes) {
      if (mode.repair_cost > 0) costs.repair_cost_by_mode.emplace_back(mode.id, mode.repair_cost);
    }
  }
  std::size_t next_service = 0;
  for (const CompiledService& service : system.services) {
    // A child service, such as "shop/reads", costs nothing: its parent is already charged.
    const Settings* const settings =
        service.parent_service_index ? nullptr : &topology.services[next_service++].settings;
    costs.downtime_cost_per_s.push_back(
        settings != nullptr ? settings->number_or("downtime_cost", 0.0) : 0.0);
    costs.failed_request_cost.push_back(
        settings != nullptr ? settings->number_or("request_cost", 0.0) : 0.0);
  }
  return costs;
}

void set_downtime_cost_hours(const Topology& topology, System& system) {
  std::size_t next_service = 0;
  for (CompiledService& service : system.services) {
    if (service.parent_service_index ||
        !downtime_costs_only_in_service_hours(topology.services[next_service++].settings))
      continue;
    service.downtime_cost_hours = ServiceHours::from_settings(topology.objectives.settings);
  }
}

}  // namespace nines
