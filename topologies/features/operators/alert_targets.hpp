// Resolves what an alert watches to conditions on the state of the compiled model.
#pragma once

#include <functional>
#include <set>
#include <vector>

#include "models/mechanisms/operators/alerts.hpp"
#include "models/services/relevant_components.hpp"
#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// The components and groups that a service, group or component depends on.
struct DependencySet {
  ComponentSet components;
  std::set<const CompiledGroup*> groups;

  void add(const CompiledGroup& group) {
    add_with_dependencies(&group, components);
    groups.insert(&group);
  }
};

/// Returns the dependencies of `service`, including members that only maintenance takes down.
DependencySet dependencies_of(const Topology& topology, const System& system,
                              const CompiledService& service);

/// True for links, network devices and replication streams: replicated writes may pass them.
bool can_carry_replication_traffic(const TopologyComponent& component);

/// One component, group, replica or service that an alert watches.
struct AlertTarget {
  AlertCondition condition;
  DependencySet dependencies;
};

/// Returns what `alert` watches. `availability_of` gives a component's or group's "is up" signal.
std::vector<AlertTarget> alert_targets(
    const Topology& topology, const TopologyAlert& alert,
    const std::function<SignalId(ComponentOrGroupRef)>& availability_of, const System& system);

}  // namespace nines
