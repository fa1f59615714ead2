// Support: all that matters to a service, and what it may wait for.
#pragma once

#include <set>
#include <unordered_map>

#include "models/compiled/service.hpp"

namespace nines {

using Components = std::set<const CompiledComponent*>;

/// All that a component or group depends on, and itself.
void add_support(const CompiledComponent* component, Components& support);
void add_support(const CompiledGroup* group, Components& support);
void add_support(const std::vector<CompiledClause>& clauses, Components& support);

/// Those that may fail, in name order.
Support::Parts parts_of(const Components& support);

/// The support of services in a network. All that forwards, and the links between forwarders,
/// matter to every service and are found once; each service adds the links of its own end points.
class NetworkSupport {
 public:
  explicit NetworkSupport(const Graph& graph);

  /// Of a service with these end points, to which `own` matters besides.
  Support with(const std::vector<const CompiledComponent*>& ends, Components own) const;

 private:
  struct Link {
    const CompiledComponent* component;
    const CompiledComponent* other;
  };
  Components common_;
  std::shared_ptr<const Support::Parts> common_parts_;
  std::unordered_map<const CompiledComponent*, std::vector<Link>> links_of_;  ///< by end point
};

/// From all groups that a service depends on.
std::vector<CompiledService::Wait> waits_of(const ServiceSpec& spec);

/// Whether a dependency can be available and still fail some requests.
bool may_fail_partly(const CompiledClause& dependency);

}  // namespace nines
