// The network devices through which a client's requests reach the hosts of their first step.
#pragma once

#include <set>
#include <utility>
#include <vector>

#include "topologies/layout/connections.hpp"

namespace nines {

/// The shortest paths along the links.
struct NetworkPath {
  std::set<std::pair<std::size_t, std::size_t>> hops;  ///< components, the client's side first
  std::set<std::size_t> last_devices;
};
/// Returns an empty path unless `hop` leads from a client through network devices to guests.
NetworkPath find_network_path(const Topology& topology, const RequestHop& hop);

}  // namespace nines
