// Builds the graph of a topology's network nodes and links.
#pragma once

#include <cstddef>
#include <vector>

#include "topologies/compiling/compile.hpp"

namespace nines {

NetworkGraph build_network_graph(const Topology& topology, const System& system, bool has_network,
                                 NetworkThresholds size_limits);

/// Returns `graph` without the links that end at a forwarder not listed in `forwarders`.
NetworkGraph restrict_graph(const NetworkGraph& graph, const System& system,
                            const std::vector<std::size_t>& forwarders);

}  // namespace nines
