// Finds the services whose writes reach a group.
#pragma once

#include <string>

#include "topologies/compiling/compile.hpp"

namespace nines {

/// Returns the name of the child service for the consumers of the queue on `path`: "shop/orders".
std::string queue_consumer_service_name(const Topology& topology, const TopologyService& service,
                                        const RequestPath& path);

/// Adds to `inputs` the services that write to `group`. Behind a queue, these are its consumers.
void add_services_writing_to_group(const Topology& topology, const System& system,
                                   std::size_t group, PolicyInputs& inputs);

}  // namespace nines
