// Builds the graph of a topology's network nodes and links.
#pragma once

#include <cstddef>
#include <vector>

#include "topologies/compiling/compile.hpp"

namespace nines {

NetworkGraph build_network_graph(const Topology& topology, const System& system, bool has_network,
                                 LargeNetworkThresholds thresholds);

/// Returns `graph` without the links that end at a switch or router not listed in `forwarders`.
NetworkGraph restrict_to_forwarders(const NetworkGraph& graph, const System& system,
                                    const std::vector<std::size_t>& forwarders);

}  // namespace nines
