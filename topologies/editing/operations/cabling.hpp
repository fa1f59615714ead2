// Edits of a design's network: linking what has no link yet, and putting devices into the path.
#pragma once

#include "topologies/editing/operations/topology_edits.hpp"

namespace nines {

using ComponentIndices = std::vector<std::size_t>;

/// Returns the linked network devices in sets that stand in for each other: the members of a group,
/// or devices of one kind with the same neighbours.
std::vector<ComponentIndices> find_device_layers(const Topology& topology);
/// Returns the machines that send or get traffic, without clients and network devices.
ComponentIndices find_servers_with_traffic(const Topology& topology);

/// Adds the links that leave no choice. Without network devices, these join whatever exchanges
/// traffic. With devices, they attach a server to the only layer that has servers, in its rack or
/// else anywhere. What could be attached in several places stays unlinked.
bool add_missing_links(EditableDocument& edit);

/// Replaces the links between `before` and `after` with links through `devices`. Servers that are
/// attached to a switch or firewall lose their direct links, unless those have settings.
bool put_devices_between(EditableDocument& edit, const ElementNames& devices,
                         const ElementNames& before, const ElementNames& after);
/// Gives `devices` the neighbours of `peers`, and a failover where the product would have one.
bool put_devices_beside(EditableDocument& edit, const ElementNames& devices,
                        const ElementNames& peers);
/// Makes two firewalls, routers or internet lines an active and a standby, unless they are grouped.
bool pair_devices(EditableDocument& edit, const ElementNames& devices);
/// Lets each service depend on the groups of devices that its requests cannot avoid, so that it
/// waits for their failover. Leaves out a group that a component or another group depends on.
/// A service loses a dependency that it needed in `before`, if its requests can now avoid the
/// group.
bool depend_on_device_groups(EditableDocument& edit, const Topology& before);

}  // namespace nines
