// Compiles the prices in a topology into the cost tables of a system.
#pragma once

#include "topologies/compiling/compile.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the fixed costs per second, and the prices of repairs, downtime and failed requests.
CompiledCosts compile_costs(const Topology& topology, const System& system);
/// Records the service hours in each service whose downtime costs money only during those hours.
void set_downtime_cost_hours(const Topology& topology, System& system);

}  // namespace nines
