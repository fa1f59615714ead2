// Records for each compiled service which groups it uses and which components can change hosts.
#pragma once

#include "topologies/compiling/compile.hpp"

namespace nines {

/// Gives each service a list of the groups it uses and one of all hosted or autoscaled components.
void record_groups_used_by_services(const Topology& topology, System& system);

}  // namespace nines
