#include "topologies/compiling/costs.hpp"

#include "models/measures/service_hours.hpp"
#include "models/mechanisms/failing.hpp"

namespace nines {

CompiledCosts compile_costs(const Topology& topology, const System& system) {
  CompiledCosts costs;
  std::set<std::size_t> scaled;  // their costs are followed
  for (const auto& [c, how] : topology.scaled()) scaled.insert(c);
  for (const CompiledGroup& group : system.groups) {
    if (group.rent != kNone<FluidId>) costs.rents.push_back(group.rent);
    for (const auto& [cell, price] : group.purchases) {
      costs.purchases.emplace_back(cell, price / topology.costs.lifetime_s);
    }
  }
  costs.currency = topology.costs.currency;
  costs.lost_write = topology.costs.lost_write;
  for (const TopologyComponent& component : topology.components) {
    if (!component.settings->has("cost")) continue;
    const Settings& cost = component.settings->record("cost");
    const auto at = static_cast<std::size_t>(&component - topology.components.data());
    if (scaled.count(at) != 0) continue;
    costs.capital_per_s += purchase_price(*component.settings) / topology.costs.lifetime_s;
    costs.running_per_s += cost.number_or("run", 0.0);
  }
  for (const TopologyCrew& crew : topology.crews) {
    if (!crew.settings.has("cost")) continue;
    const Settings& cost = crew.settings.record("cost");
    costs.capital_per_s += crew.settings.number_or("spares", 0.0) * cost.number_or("spare", 0.0) /
                           topology.costs.lifetime_s;
    costs.running_per_s += cost.number_or("run", 0.0);
  }
  for (const CompiledComponent& component : system.components) {
    for (const CompiledMode& mode : component.modes) {
      if (mode.repair_cost > 0) costs.repairs.emplace_back(mode.id, mode.repair_cost);
    }
  }
  std::size_t next = 0;
  for (const CompiledService& service : system.services) {
    // Of classes with paths of their own the whole service has been counted.
    const Settings* const own = service.part_of ? nullptr : &topology.services[next++].settings;
    costs.downtime_per_s.push_back(own != nullptr ? own->number_or("downtime_cost", 0.0) : 0.0);
    costs.failed_request.push_back(own != nullptr ? own->number_or("request_cost", 0.0) : 0.0);
  }
  return costs;
}

void set_priced_hours(const Topology& topology, System& system) {
  std::size_t next = 0;
  for (CompiledService& service : system.services) {
    if (service.part_of || !is_priced_in_service_hours(topology.services[next++].settings))
      continue;
    service.priced_hours = ServiceHours::of(topology.objectives.settings);
  }
}

}  // namespace nines
