// Compiles the components, and the failure domains and scripted faults that make them fail.
#pragma once

#include <vector>

#include "models/mechanisms/crew.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

/// Fills `system.components`, without dependencies. Adds repairs that need a crew to `repair_jobs`.
void compile_components(const Topology& topology, AddManualFaultMode manual_faults,
                        std::vector<CrewJob>& repair_jobs, System& system, ModelBuilder& model);

/// Compiles restarts after a domain's outage, and the common-cause failures of its members.
void compile_failure_domains(const Topology& topology, System& system, ModelBuilder& model);

/// Schedules the scripted faults, and records in `system` which scheduled events the topology has.
void compile_all_scripted_faults(const Topology& topology, System& system, ModelBuilder& model);

}  // namespace nines
