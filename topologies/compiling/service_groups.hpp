// Records for each compiled service which groups it uses and which components can move.
#pragma once

#include "topologies/compiling/compile.hpp"

namespace nines {

/// Sets the list of used groups and the list of movable components in every `CompiledService`.
void set_service_groups(const Topology& topology, System& system);

}  // namespace nines
