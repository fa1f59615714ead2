// Which components can affect a service, and which of them must reach each other over the network.
#pragma once

#include <cstddef>
#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// Traffic between two entries: requests, a dependency, heartbeats or replication. If both are the
/// same group, its members talk to each other; if both are the same guest, its hosts do.
struct TrafficFlow {
  ComponentOrGroupRef from;
  ComponentOrGroupRef to;
};
/// Returns the requests of `service`, from its client to the last step.
std::vector<TrafficFlow> list_request_flows(const TopologyService& service);
/// Returns the flows of all entries. `topology` may have errors.
std::vector<TrafficFlow> list_traffic_flows(const Topology& topology);
/// Returns the machines and devices whose links `entry` uses: for a guest, those of its hosts.
std::vector<std::size_t> machines_of(const Topology& topology, ComponentOrGroupRef entry);

/// Returns the servers, storage and network devices whose failure no service would notice: nothing
/// in use refers to them, and no traffic has to pass through them. In a large network, a device
/// that is only bypassed, not at a dead end, may be missed.
std::vector<std::size_t> find_parts_without_effect(const Topology& topology);
void warn_about_parts_without_effect(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
