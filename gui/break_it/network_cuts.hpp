// Finds the links to cut in order to partition the network between domains.
#pragma once

#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns a minimum set of links (as component indices) whose loss separates two domains. Of equal
/// cuts, picks the one nearest to `domain`. Empty if the domains are unconnected or overlap.
std::vector<std::size_t> min_cut_links(const Topology& topology, std::size_t domain,
                                       std::size_t other_domain);
/// Returns all links that have exactly one end in `domain`.
std::vector<std::size_t> links_crossing_domain_boundary(const Topology& topology,
                                                        std::size_t domain);

}  // namespace nines
