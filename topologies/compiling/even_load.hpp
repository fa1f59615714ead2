// Without a workload, a service gets an even load if only some of its requests can fail.
#pragma once

#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// False if requests pass a queue, or if the service counts as up however many of them fail.
bool can_have_even_load(const TopologyService& service);

/// False if the service is always either up or down, so that cheaper signals describe it fully.
/// The components and groups of `system` must be wired.
bool needs_even_load(const Topology& topology, const System& system,
                     const TopologyService& service);

/// Returns the share of its class of requests that takes `path`.
double even_share_of(const TopologyService& service, const RequestPath& path);

}  // namespace nines
