#include "topologies/compiling/even_load.hpp"

#include <algorithm>
#include <set>

namespace nines {
namespace {

/// Searches the groups that requests pass, and all that they call.
class PartialFailureFinder {
 public:
  PartialFailureFinder(const Topology& topology, const System& system)
      : topology_(topology), system_(system) {}

  bool can_fail_partly(ComponentOrGroupRef ref) {
    if (!visited_.insert(ref).second) return false;
    if (!ref.is_group) {
      return returns_errors(system_.components[ref.index]) ||
             can_fail_partly(topology_.components[ref.index].dependencies);
    }
    const TopologyGroup& group = topology_.groups[ref.index];
    return keeps_failed_members(system_.groups[ref.index]) || is_loaded_by_others(ref.index) ||
           can_fail_partly(group.dependencies) ||
           std::ranges::any_of(group.members, [&](auto member) { return can_fail_partly(member); });
  }
  bool can_fail_partly(const std::vector<AnyOfDependency>& clauses) {
    return std::ranges::any_of(clauses, [&](const AnyOfDependency& clause) {
      return std::ranges::any_of(clause, [&](auto target) { return can_fail_partly(target); });
    });
  }

 private:
  static bool returns_errors(const CompiledComponent& component) {
    const auto fails_some = [](const auto& source) { return source.error_share > 0; };
    return std::ranges::any_of(component.failure_modes, fails_some) ||
           std::ranges::any_of(component.bad_release_errors, fails_some);
  }
  /// True if several members get requests, and a failed one keeps its share for a while.
  static bool keeps_failed_members(const CompiledGroup& group) {
    return group.members.size() > 1 && group.roles.active_count != 1 &&
           group.members.front().active != kNone<VariableId>;
  }
  bool is_loaded_by_others(std::size_t g) const {
    const auto has_capacity = [&](std::size_t c) {
      return system_.components[c].capacity_per_s.has_value();
    };
    const auto loads_it = [&](const TopologyService& other) {
      return other.has_workload() && std::ranges::count(other.groups(), g) > 0;
    };
    return std::ranges::any_of(topology_.groups[g].component_members(), has_capacity) &&
           std::ranges::any_of(topology_.services, loads_it);
  }

  const Topology& topology_;
  const System& system_;
  std::set<ComponentOrGroupRef> visited_;
};

}  // namespace

bool can_have_even_load(const TopologyService& service) {
  return std::ranges::none_of(service.paths, [](const auto& p) { return p.queue.has_value(); }) &&
         (!service.spec.serves_at_least.is_explicit() || *service.spec.serves_at_least > 0);
}

bool needs_even_load(const Topology& topology, const System& system,
                     const TopologyService& service) {
  if (!can_have_even_load(service)) return false;
  if (service.spec.serves_at_least.is_explicit()) return true;
  PartialFailureFinder finder(topology, system);
  return finder.can_fail_partly(service.dependencies) ||
         std::ranges::any_of(service.groups(), [&](std::size_t g) {
           return finder.can_fail_partly(ComponentOrGroupRef{true, g});
         });
}

double even_share_of(const TopologyService& service, const RequestPath& path) {
  return 1.0 / static_cast<double>(std::ranges::count(service.paths, path.request_class,
                                                      &RequestPath::request_class));
}

}  // namespace nines
