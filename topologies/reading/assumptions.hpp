// Warns about defaults that nines assumes although real products differ widely.
#pragma once

#include "topologies/document/topology.hpp"

namespace nines {

/// Warns about failover votes, replicated groups of one member, and `max_surge` on stateful groups.
void warn_about_stateful_group_pitfalls(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
