// Scripted faults.
#pragma once

#include "topologies/features/name_resolver.hpp"
#include "topologies/features/system.hpp"

namespace nines {

void read_scripted_faults(Topology& topology, NameResolver& names, Diagnostics& diagnostics);
/// Schedules the scripted faults, and records in `system` which scheduled events the topology has.
void compile_all_scripted_faults(const Topology& topology, System& system, ModelBuilder& model);

}  // namespace nines
