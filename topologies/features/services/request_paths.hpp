// Services, and the paths that their requests take through the groups.
//
// With latencies, links between end points or dependencies over the network, each new state
// evaluates a whole path, not just the group that changed. Each event evaluates the whole service
// during a backlog, late responses or a partition, while least connections sends requests to a
// failed member, and always if a request passes a member with a `capacity` twice.
#pragma once

#include "topologies/features/name_resolver.hpp"

namespace nines {

void read_services(Topology& topology, NameResolver& names, Diagnostics& diagnostics);

}  // namespace nines
