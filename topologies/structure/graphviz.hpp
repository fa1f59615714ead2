// Draws a topology with Graphviz: its components, links and domains, with the single points of
// failure (SPOFs) highlighted.
#pragma once

#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the topology in the DOT language. `spofs` holds the indices of components to highlight.
std::string format_dot(const Topology& topology, const std::vector<std::size_t>& spofs);

/// Returns a DOT graph as SVG. Runs Graphviz's program `dot`, because the binary interface of its
/// library differs between versions. Throws std::runtime_error if `dot` is missing or fails.
std::string render_svg(const std::string& dot);

}  // namespace nines
