// Which components can affect a service, and which of them must reach each other over the network.
#pragma once

#include <cstddef>
#include <set>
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
/// True for an internet line or a WAN, to which servers are not attached as they are to a switch.
bool is_carrier_network(const TopologyComponent& component);

/// The links of a topology, for questions about paths while all components are up.
class LinkGraph {
 public:
  explicit LinkGraph(const Topology& topology);
  bool is_empty() const { return neighbours_.empty(); }
  const std::set<std::size_t>& neighbours_of(std::size_t component) const {
    return neighbours_[component];
  }
  /// Returns, by component, whether traffic from `sender` gets there without the `avoided` devices.
  std::vector<bool> reached_from(ComponentOrGroupRef sender,
                                 const std::vector<std::size_t>& avoided = {}) const;
  /// True if `flow` has a path, but none without `devices`.
  bool must_cross(const TrafficFlow& flow, const std::vector<std::size_t>& devices) const;

 private:
  const Topology& topology_;
  std::vector<std::set<std::size_t>> neighbours_;  ///< by component; empty if there are no links
};

/// Returns the servers, storage and network devices whose failure no service would notice: nothing
/// in use refers to them, and no traffic has to pass through them. In a large network, a device
/// that is only bypassed, not at a dead end, may be missed.
std::vector<std::size_t> find_parts_without_effect(const Topology& topology);
void warn_about_parts_without_effect(const Topology& topology, Diagnostics& diagnostics);
/// Warns about a member that only serves requests, but has no path from whatever sends them.
void warn_about_unreachable_servers(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
