#include "models/services/relevant_components.hpp"

#include <algorithm>

namespace nines {
namespace {

/// Collects the downtime phases, such as failover or restore, of all that a service depends on.
class DowntimePhaseCollector {
 public:
  explicit DowntimePhaseCollector(const ServiceWiring& spec) {
    for (const ServiceWiring::Path& path : spec.paths) {
      for (const ServiceWiring::Step& step : path.steps) visit_all(step.groups);
    }
    visit_dependencies(spec.network_dependencies);
    visit_all(spec.depends_on);
    visit_all(spec.depends_on_groups);
  }
  std::vector<CompiledService::Phase> phases;

 private:
  template <class Range>
  void visit_all(const Range& items) {
    for (const auto* item : items) visit(item);
  }
  void visit_dependencies(const std::vector<CompiledAnyOf>& clauses) {
    for (const CompiledAnyOf& clause : clauses) {
      for (const CompiledDependency& dependency : clause) {
        dependency.component != nullptr ? visit(dependency.component) : visit(dependency.group);
      }
    }
  }
  void visit(const CompiledComponent* component) {
    if (!visited_.insert(component).second) return;
    for (const auto& [signal, phase, deployment] : component->downtime_phases) {
      phases.push_back({signal, {Cause::Kind::phase, component->name, deployment, phase}, true});
    }
    visit_dependencies(component->network_dependencies);
    visit_all(component->depends_on);
    visit_all(component->depends_on_groups);
  }
  void visit(const CompiledGroup* group) {
    if (!visited_.insert(group).second) return;
    const CompiledGroup& owner =
        group->owning_write_group != nullptr ? *group->owning_write_group : *group;
    for (const auto& [signal, phase, deployment] : owner.downtime_phases) {
      phases.push_back({signal, {Cause::Kind::phase, owner.name, deployment, phase}});
    }
    for (const CompiledGroup::Member& member : group->members) {
      member.component != nullptr ? visit(member.component) : visit(member.group);
    }
    visit_dependencies(group->network_dependencies);
    visit_all(group->depends_on);
    visit_all(group->depends_on_groups);
  }

  std::set<const void*> visited_;
};

bool name_less(const CompiledComponent* a, const CompiledComponent* b) { return a->name < b->name; }

}  // namespace

void add_with_dependencies(const std::vector<CompiledAnyOf>& clauses, ComponentSet& support) {
  for (const CompiledAnyOf& clause : clauses) {
    for (const CompiledDependency& dependency : clause) {
      dependency.component != nullptr ? add_with_dependencies(dependency.component, support)
                                      : add_with_dependencies(dependency.group, support);
    }
  }
}

void add_with_dependencies(const CompiledComponent* component, ComponentSet& support) {
  if (component->id == kNone<ComponentId> || !support.insert(component).second) return;
  for (const CompiledComponent* other : component->depends_on)
    add_with_dependencies(other, support);
  add_with_dependencies(component->network_dependencies, support);
}

void add_with_dependencies(const CompiledGroup* group, ComponentSet& support) {
  for (const CompiledGroup::Member& member : group->members) {
    member.component != nullptr ? add_with_dependencies(member.component, support)
                                : add_with_dependencies(member.group, support);
  }
  for (const CompiledComponent* other : group->depends_on) add_with_dependencies(other, support);
  add_with_dependencies(group->network_dependencies, support);
}

RelevantComponents::ComponentList fallible_components(const ComponentSet& support) {
  RelevantComponents::ComponentList fallible;
  std::copy_if(support.begin(), support.end(), std::back_inserter(fallible),
               [](const CompiledComponent* component) {
                 return !component->failure_modes.empty() || component->has_restart_delay;
               });
  std::sort(fallible.begin(), fallible.end(), name_less);
  return fallible;
}

RelevantComponents::ComponentList RelevantComponents::in_name_order() const {
  if (!shared_network_components_) return own_components_;
  ComponentList merged;
  merged.reserve(size());
  std::merge(own_components_.begin(), own_components_.end(), shared_network_components_->begin(),
             shared_network_components_->end(), std::back_inserter(merged), name_less);
  return merged;
}

RelevantComponentFinder::RelevantComponentFinder(const NetworkGraph& graph) {
  for (const CompiledComponent* const component : graph.vertices) {
    if (component->forwards_traffic) add_with_dependencies(component, core_components_);
  }
  for (const NetworkGraph::Link& link : graph.links) {
    const CompiledComponent* const a = graph.vertices[link.a];
    const CompiledComponent* const b = graph.vertices[link.b];
    if (a->forwards_traffic && b->forwards_traffic)
      add_with_dependencies(link.component, core_components_);
    if (!a->forwards_traffic) links_by_end_point_[a].push_back({link.component, b});
    if (!b->forwards_traffic) links_by_end_point_[b].push_back({link.component, a});
  }
  fallible_core_components_ = std::make_shared<const RelevantComponents::ComponentList>(
      fallible_components(core_components_));
}

RelevantComponents RelevantComponentFinder::components_for_service(
    const std::vector<const CompiledComponent*>& end_points, ComponentSet direct) const {
  const ComponentSet end_set(end_points.begin(), end_points.end());
  for (const CompiledComponent* const end : end_set) {
    const auto links = links_by_end_point_.find(end);
    if (links == links_by_end_point_.end()) continue;
    for (const Link& link : links->second) {
      if (link.peer->forwards_traffic || end_set.count(link.peer) > 0)
        add_with_dependencies(link.component, direct);
    }
  }
  std::erase_if(direct,
                [&](const auto* component) { return core_components_.count(component) > 0; });
  return RelevantComponents(fallible_components(direct), fallible_core_components_);
}

std::vector<CompiledService::Phase> collect_downtime_phases(const ServiceWiring& spec) {
  return DowntimePhaseCollector(spec).phases;
}

}  // namespace nines
