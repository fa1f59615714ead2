// The lines and arrows of a table whose boxes have their places.
#pragma once

#include "topologies/layout/table.hpp"

namespace nines {

/// Sets `lines` and `flows`.
void add_ways(Table& table, const Topology& topology, std::vector<Connection> connections);

}  // namespace nines
