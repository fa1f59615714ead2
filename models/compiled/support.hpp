// Computes the support of a service (the components that can affect it) and its possible waits.
#pragma once

#include <set>
#include <unordered_map>

#include "models/compiled/service.hpp"

namespace nines {

using ComponentSet = std::set<const CompiledComponent*>;

/// Adds the argument's components, and all their transitive dependencies, to `support`.
void add_support(const CompiledComponent* component, ComponentSet& support);
void add_support(const CompiledGroup* group, ComponentSet& support);
void add_support(const std::vector<CompiledAnyOf>& clauses, ComponentSet& support);

/// Returns the components of `support` that can fail or restart, in name order.
SupportSet::ComponentList fallible_components(const ComponentSet& support);

/// Computes the support of services in a network. Forwarders and the links between them affect
/// every service, so they are collected once; each service adds the links of its own end points.
class NetworkSupport {
 public:
  explicit NetworkSupport(const NetworkGraph& graph);

  /// Returns `direct`, plus the links of `end_points`, plus the shared network.
  SupportSet service_support(const std::vector<const CompiledComponent*>& end_points,
                             ComponentSet direct) const;

 private:
  struct Link {
    const CompiledComponent* component;
    const CompiledComponent* peer;
  };
  ComponentSet shared_;
  std::shared_ptr<const SupportSet::ComponentList> shared_fallible_;
  std::unordered_map<const CompiledComponent*, std::vector<Link>> links_by_end_point_;
};

/// Returns the waits of all groups and components that the service depends on.
std::vector<CompiledService::Wait> collect_waits(const ServiceSpec& spec);

/// True if `dependency` can be available and still fail some requests.
bool may_fail_partly(const CompiledAnyOf& dependency);

}  // namespace nines
