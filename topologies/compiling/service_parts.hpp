// Tells each compiled service which parts of the system it rests on.
#pragma once

#include "topologies/compiling/compile.hpp"

namespace nines {

/// Sets `groups` and `movable` of all services.
void describe_services(const Topology& topology, System& system);

}  // namespace nines
