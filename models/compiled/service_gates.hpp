// Services that are simple enough to be a tree of gates, which is faster than an evaluation.
#pragma once

#include <vector>

#include "models/compiled/service.hpp"
#include "models/compiled/support.hpp"

namespace nines {

/// Whether it matters which member of one of its groups is active.
bool has_roles(const ServiceSpec& spec);

/// Compiles a service that has no network, no load and no roles.
CompiledService of_gates(const ServiceSpec& spec, ModelBuilder& model);

/// The one group that the client reaches, if nothing else matters: no load, no roles, no needs that
/// go over the network. Otherwise null.
const CompiledGroup* only_group(const ServiceSpec& spec);

/// Whether the service asks about few pairs of components.
bool asks_about_few(const ServiceSpec& spec);

/// Compiles a service that has an `only_group`. `reached` has a signal for each member.
CompiledService of_reached(const ServiceSpec& spec, const CompiledGroup& group,
                           const std::vector<SignalId>& reached, const NetworkSupport& network,
                           ModelBuilder& model);

}  // namespace nines
