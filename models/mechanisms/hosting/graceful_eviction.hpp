// Eviction from a draining host of a component that first hands over its role, as Kafka, Patroni
// and etcd do on SIGTERM.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

/// The scheduler sets kHandingOver, and evicts the component at kReadyToStop. From kHandingOver
/// until it runs again, the component counts as leaving.
/// It is then unavailable for its disruption budgets.
enum EvictionStage : int { kNotEvicted, kHandingOver, kReadyToStop, kEvicted };

/// Returns the component's `EvictionStage` variable. Call this before its groups are prepared.
VariableId prepare_graceful_eviction(CompiledComponent& component, ModelBuilder& model);

/// Adds the reaction that advances `stage`. Call this after the reactions of the component's
/// `groups` have been added, so that their timers fire first.
void compile_graceful_eviction(const CompiledComponent& component, VariableId stage,
                               const std::vector<const CompiledGroup*>& groups,
                               ModelBuilder& model);

}  // namespace nines
