// Compiles the prices in a topology into the cost tables of a system.
#pragma once

#include "topologies/compiling/compile.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the fixed costs per second, and the prices of repairs, downtime and failed requests.
CompiledCosts compile_costs(const Topology& topology, const System& system);
/// Sets `priced_hours` of each service whose downtime costs money only during service hours.
void set_priced_hours(const Topology& topology, System& system);

}  // namespace nines
