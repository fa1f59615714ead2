// Edge routing: adds the edges and arrows to a table layout whose boxes are already placed.
#pragma once

#include "topologies/layout/table_layout.hpp"

namespace nines {

/// Fills `layout.edges` and `layout.request_arrows`.
void route_edges_and_arrows(TableLayout& layout, const Topology& topology,
                            std::vector<DiagramConnection> connections);

}  // namespace nines
