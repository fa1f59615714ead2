// Removes a key that is set for a whole name range from the components on which it has no effect.
#pragma once

#include "topologies/document/topology.hpp"

namespace nines {

/// If a key of a name range affects only some of its components, removes it from the others, as if
/// each had been declared separately.
void drop_ineffective_keys(Topology& topology);

}  // namespace nines
