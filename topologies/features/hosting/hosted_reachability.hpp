// Puts hosted components on the network of their current host, and finds the hosts that are cut
// off.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// Adds the hosted components to `graph`. Each link of a host gets a port: a switch that never
/// fails, to which the host and its current guests are attached. Guests thus share the host's links
/// and reach each other, but no traffic passes from one link of the host to another. Returns the
/// added ports and links, which must outlive `graph`.
std::deque<CompiledComponent> attach_guests_to_hosts(const Topology& topology, const System& system,
                                                     NetworkGraph& graph, ModelBuilder& model);

/// Compiles the signals that tell a scheduler whether it can use a host.
class HostConnectivity {
 public:
  HostConnectivity(const Topology& topology, const System& system, const NetworkGraph& graph,
                   ModelBuilder& model);

  /// Returns a signal for each host of `guest`: true while the host reaches a quorum of the guest's
  /// `scheduler` or, without one, has a working link. Empty if the topology has no links.
  std::vector<SignalId> signals_for(const TopologyComponent& guest);

 private:
  SignalId has_working_link(std::size_t host);
  void add_scheduler_signals(std::size_t group, const std::vector<std::size_t>& hosts);

  const Topology& topology_;
  const System& system_;
  const NetworkGraph& graph_;
  ModelBuilder& model_;
  std::map<std::size_t, std::vector<std::size_t>> links_by_component_;
  /// By scheduler group and host.
  std::map<std::pair<std::optional<std::size_t>, std::size_t>, SignalId> signals_;
};

}  // namespace nines
