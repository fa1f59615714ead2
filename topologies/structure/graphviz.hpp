// Draws a topology with Graphviz: its components, links and domains, with the single points of
// failure (SPOFs) highlighted.
#pragma once

#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the topology in the DOT language. `spofs` holds the indices of components to highlight.
std::string format_dot(const Topology& topology, const std::vector<std::size_t>& spofs);

/// Lays out a DOT graph with Graphviz's "dot" and returns SVG. Not thread-safe, because Graphviz
/// has global state. Throws std::runtime_error if Graphviz cannot be loaded or fails.
std::string render_svg(const std::string& dot);

}  // namespace nines
