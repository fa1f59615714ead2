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

/// Compiles a service that has no network, no load, and no group that tracks active members.
CompiledService compile_service_as_gates(const ServiceWiring& spec, ModelBuilder& model);

/// Compiles a service that only needs to reach `group`. `reachable` has one signal per member.
CompiledService compile_single_group_service(const ServiceWiring& spec, const CompiledGroup& group,
                                             const std::vector<SignalId>& reachable,
                                             const RelevantComponentFinder& network,
                                             ModelBuilder& model);

}  // namespace nines
