// What a system costs, from the prices of its document.
#pragma once

#include "topologies/compiling/compile.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// What stands in the document, per second; repairs by failure mode.
CompiledCosts compile_costs(const Topology& topology, const System& system);
/// Tells each service of the system in which hours its downtime has a price.
void set_priced_hours(const Topology& topology, System& system);

}  // namespace nines
