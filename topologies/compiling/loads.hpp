// The load of a service over time.
#pragma once

#include "models/compiled/service.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// Adds the profile of a service, its growth and its surges.
void add_loads(const TopologyService& service, ServiceSpec& spec, ModelBuilder& model);

// None of these has a long run.
bool load_grows(const Topology& topology);
/// A group gets more members at a stated time.
bool has_stages(const Topology& topology);
/// Planned work or a surge comes at one stated time.
bool comes_once(const Topology& topology);

}  // namespace nines
