// Finds the components that can affect a service, and the delays that can keep it down.
#pragma once

#include <set>
#include <unordered_map>

#include "models/services/service.hpp"

namespace nines {

using ComponentSet = std::set<const CompiledComponent*>;

/// Adds the argument's components, and all their transitive dependencies, to `support`.
void add_with_dependencies(const CompiledComponent* component, ComponentSet& support);
void add_with_dependencies(const CompiledGroup* group, ComponentSet& support);
void add_with_dependencies(const std::vector<CompiledAnyOf>& clauses, ComponentSet& support);

/// Returns the components of `support` that can fail or restart, in name order.
RelevantComponents::ComponentList fallible_components(const ComponentSet& support);

/// Finds the components that can affect a service in a network. Switches, routers and their links
/// affect every service, so they are collected once; each service adds its own end points' links.
class RelevantComponentFinder {
 public:
  explicit RelevantComponentFinder(const NetworkGraph& graph);

  /// Returns `direct`, plus the links of `end_points`, plus the shared network.
  RelevantComponents components_for_service(const std::vector<const CompiledComponent*>& end_points,
                                            ComponentSet direct) const;

 private:
  struct Link {
    const CompiledComponent* component;
    const CompiledComponent* peer;
  };
  ComponentSet core_components_;
  std::shared_ptr<const RelevantComponents::ComponentList> fallible_core_components_;
  std::unordered_map<const CompiledComponent*, std::vector<Link>> links_by_end_point_;
};

/// Returns the delays, such as failover or restore, of all that the service depends on.
std::vector<CompiledService::Phase> collect_downtime_phases(const ServiceWiring& spec);

}  // namespace nines
