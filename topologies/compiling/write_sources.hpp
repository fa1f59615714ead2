// Finds the services whose writes reach a group.
#pragma once

#include <string>

#include "topologies/compiling/compile.hpp"

namespace nines {

/// Returns the name of the child service for the consumers of the queue on `path`: "shop/orders".
std::string queue_consumer_service_name(const Topology& topology, const TopologyService& service,
                                        const RequestPath& path);

/// Sets the offered rate, the usage outputs and the write sources of every group.
void add_traffic_of_services(const Topology& topology, const System& system,
                             std::vector<PolicyInputs>& inputs_by_group);

}  // namespace nines
