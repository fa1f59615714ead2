// Load that varies over time: profiles, surges and growth.
#pragma once

#include "models/services/service.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// Adds the weekly load profile, growth and surges of `service` to `spec`.
void add_time_varying_load(const TopologyService& service, ServiceWiring& spec,
                           ModelBuilder& model);
bool has_load_growth(const Topology& topology);
/// True if a group gains members at a scheduled time.
bool has_scheduled_scale_out(const Topology& topology);
void check_workload_settings(const TopologyService& service, Diagnostics& diagnostics);

}  // namespace nines
