// Groups of links: the uplinks of one device, of which a standby carries traffic only after a
// failover, as with a spanning tree or an active-backup bond.
//
// The links remain in the network graph. The group is a dependency that is down during a failover.
#pragma once

#include "topologies/document/topology.hpp"

namespace nines {

/// True if the group has members, and all of them are links.
bool is_link_group(const Topology& topology, const TopologyGroup& group);
/// Makes each link of a link group depend on its far end, whose loss then starts a failover too.
void add_far_end_dependencies(Topology& topology);
/// Reports settings and uses that a link group does not support. Ignores other groups.
void check_link_group(const Topology& topology, std::size_t group_index, Diagnostics& diagnostics);

}  // namespace nines
