// Compiles simple services into a tree of logic gates, which is faster than a `ServingGraph`.
#pragma once

#include <string>
#include <vector>

#include "models/services/relevant_components.hpp"
#include "models/services/service.hpp"

namespace nines {

/// Returns a gate that is true while `group` has `min_healthy` of `members`, in each of its sets.
SignalId add_min_healthy_gate(const std::string& name, const CompiledGroup& group,
                              const std::vector<SignalId>& members, ModelBuilder& model);

/// True if any group on the service's paths tracks which members are active or in rotation.
bool tracks_active_members(const ServiceWiring& spec);

/// Compiles a service that has no network, no load, and no group that tracks active members.
CompiledService compile_service_as_gates(const ServiceWiring& spec, ModelBuilder& model);

/// Returns the group if the service only requires its client to reach that one group, with no load,
/// no standbys and no network dependencies. Otherwise returns null.
const CompiledGroup* sole_group_of_simple_service(const ServiceWiring& spec);

/// True if the service's groups have so few members that per-pair reachability signals are cheap.
bool needs_few_reachability_pairs(const ServiceWiring& spec);

/// Compiles a service that has a `sole_group_of_simple_service`. `reachable` has one signal per
/// member.
CompiledService compile_single_group_service(const ServiceWiring& spec, const CompiledGroup& group,
                                             const std::vector<SignalId>& reachable,
                                             const RelevantComponentFinder& network,
                                             ModelBuilder& model);

}  // namespace nines
