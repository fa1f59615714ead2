// Compiles simple services into a tree of gates, which is faster than an evaluation.
#pragma once

#include <vector>

#include "models/compiled/service.hpp"
#include "models/compiled/support.hpp"

namespace nines {

/// True if any group on the service's paths tracks which members are active or in rotation.
bool has_roles(const ServiceSpec& spec);

/// Compiles a service that has no network, no load and no roles.
CompiledService compile_gate_service(const ServiceSpec& spec, ModelBuilder& model);

/// Returns the group if the service only requires its client to reach that one group, with no load,
/// no roles and no network dependencies. Otherwise returns null.
const CompiledGroup* single_group(const ServiceSpec& spec);

/// True if the service's groups have so few members that per-pair reachability signals are cheap.
bool needs_few_pairs(const ServiceSpec& spec);

/// Compiles a service that has a `single_group`. `reachable` has one signal per member.
CompiledService compile_single_group_service(const ServiceSpec& spec, const CompiledGroup& group,
                                             const std::vector<SignalId>& reachable,
                                             const NetworkSupport& network, ModelBuilder& model);

}  // namespace nines
