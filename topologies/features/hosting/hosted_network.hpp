// Hosted components in a topology with links: they use the links of their current host.
#pragma once

#include <set>
#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// Returns the dependencies of `host` that name a group or a component in `linked`.
std::vector<AnyOfDependency> dependencies_across_network(const TopologyComponent& host,
                                                         const std::set<std::size_t>& linked);

/// Gives each hosted component the dependencies that its hosts reach over the network, such as a
/// SAN. The component then stops working while its current host has no path to them.
void inherit_network_dependencies_of_hosts(Topology& topology);

/// Checks that hosts have links and hosted components have none, and rejects the dependencies and
/// schedulers that cannot follow a component from host to host.
void check_links_of_hosts(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
