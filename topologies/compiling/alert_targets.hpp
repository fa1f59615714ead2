// Resolves what an alert watches to signals and numbers of the compiled model.
#pragma once

#include <functional>
#include <set>
#include <vector>

#include "models/compiled/support.hpp"
#include "models/mechanisms/alerts.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

/// The components and groups that a service, group or component depends on.
struct DependencySet {
  ComponentSet components;
  std::set<const CompiledGroup*> groups;

  void add(const CompiledGroup& group) {
    add_support(&group, components);
    groups.insert(&group);
  }
};

/// Returns the dependencies of `service`, including members that only maintenance takes down.
DependencySet dependencies_of(const Topology& topology, const System& system,
                              const CompiledService& service);

/// True for links, forwarders and replication streams: replicated writes may pass through them.
bool carries_replication(const TopologyComponent& component);

/// One component, group, replica or service that an alert watches.
struct AlertTarget {
  AlertCondition watched;
  DependencySet dependencies;
};

/// Returns the targets of `alert`. `availability_of` returns the signal of a component or group.
std::vector<AlertTarget> alert_targets(const Topology& topology, const TopologyAlert& alert,
                                       const std::function<SignalId(EntityRef)>& availability_of,
                                       const System& system);

}  // namespace nines
