// Finds the services whose writes reach a group.
#pragma once

#include <string>

#include "topologies/compiling/compile.hpp"

namespace nines {

/// Returns the name of the sub-service for the consumers of the queue on `path`: "shop/orders".
std::string consumer_name(const Topology& topology, const TopologyService& service,
                          const RequestPath& path);

/// Adds to `view` the writes that pass `group`. Behind a queue, these come from its consumers.
void add_write_sources(const Topology& topology, const System& system, std::size_t group,
                       PolicyInputs& view);

}  // namespace nines
