#include "models/compiled/support.hpp"

#include <algorithm>

namespace nines {
namespace {

/// Collects the waits of all groups and components that a service depends on.
class WaitCollector {
 public:
  explicit WaitCollector(const ServiceSpec& spec) {
    for (const ServiceSpec::Path& path : spec.paths) {
      for (const ServiceSpec::Step& step : path.steps) visit_all(step.groups);
    }
    visit_clauses(spec.must_reach);
    visit_all(spec.depends_on);
    visit_all(spec.depends_on_groups);
  }
  std::vector<CompiledService::Wait> waits;

 private:
  template <class Range>
  void visit_all(const Range& items) {
    for (const auto* item : items) visit(item);
  }
  void visit_clauses(const std::vector<CompiledAnyOf>& clauses) {
    for (const CompiledAnyOf& clause : clauses) {
      for (const CompiledDependency& dependency : clause) {
        dependency.component != nullptr ? visit(dependency.component) : visit(dependency.group);
      }
    }
  }
  void visit(const CompiledComponent* component) {
    if (!visited_.insert(component).second) return;
    for (const auto& [signal, label] : component->waits) {
      waits.push_back({signal, component->name + ": " + label, true});
    }
    visit_clauses(component->must_reach);
    visit_all(component->depends_on);
    visit_all(component->depends_on_groups);
  }
  void visit(const CompiledGroup* group) {
    if (!visited_.insert(group).second) return;
    const CompiledGroup& owner = group->read_group_of != nullptr ? *group->read_group_of : *group;
    for (const auto& [signal, label] : owner.waits) {
      waits.push_back({signal, owner.name + ": " + label});
    }
    for (const CompiledGroup::Member& member : group->members) {
      member.component != nullptr ? visit(member.component) : visit(member.group);
    }
    visit_clauses(group->must_reach);
    visit_all(group->depends_on);
    visit_all(group->depends_on_groups);
  }

  std::set<const void*> visited_;
};

bool name_less(const CompiledComponent* a, const CompiledComponent* b) { return a->name < b->name; }

}  // namespace

void add_support(const std::vector<CompiledAnyOf>& clauses, ComponentSet& support) {
  for (const CompiledAnyOf& clause : clauses) {
    for (const CompiledDependency& dependency : clause) {
      dependency.component != nullptr ? add_support(dependency.component, support)
                                      : add_support(dependency.group, support);
    }
  }
}

void add_support(const CompiledComponent* component, ComponentSet& support) {
  if (component->id == kNone<ComponentId> || !support.insert(component).second) return;
  for (const CompiledComponent* other : component->depends_on) add_support(other, support);
  add_support(component->must_reach, support);
}

void add_support(const CompiledGroup* group, ComponentSet& support) {
  for (const CompiledGroup::Member& member : group->members) {
    member.component != nullptr ? add_support(member.component, support)
                                : add_support(member.group, support);
  }
  for (const CompiledComponent* other : group->depends_on) add_support(other, support);
  add_support(group->must_reach, support);
}

SupportSet::ComponentList fallible_components(const ComponentSet& support) {
  SupportSet::ComponentList fallible;
  std::copy_if(support.begin(), support.end(), std::back_inserter(fallible),
               [](const CompiledComponent* component) {
                 return !component->modes.empty() || component->has_restart;
               });
  std::sort(fallible.begin(), fallible.end(), name_less);
  return fallible;
}

SupportSet::ComponentList SupportSet::in_name_order() const {
  if (!shared_) return exclusive_;
  ComponentList merged;
  merged.reserve(size());
  std::merge(exclusive_.begin(), exclusive_.end(), shared_->begin(), shared_->end(),
             std::back_inserter(merged), name_less);
  return merged;
}

NetworkSupport::NetworkSupport(const NetworkGraph& graph) {
  for (const CompiledComponent* const component : graph.vertices) {
    if (component->forwards) add_support(component, shared_);
  }
  for (const NetworkGraph::Link& link : graph.links) {
    const CompiledComponent* const a = graph.vertices[link.a];
    const CompiledComponent* const b = graph.vertices[link.b];
    if (a->forwards && b->forwards) add_support(link.component, shared_);
    if (!a->forwards) links_by_end_point_[a].push_back({link.component, b});
    if (!b->forwards) links_by_end_point_[b].push_back({link.component, a});
  }
  shared_fallible_ =
      std::make_shared<const SupportSet::ComponentList>(fallible_components(shared_));
}

SupportSet NetworkSupport::service_support(const std::vector<const CompiledComponent*>& end_points,
                                           ComponentSet direct) const {
  const ComponentSet end_set(end_points.begin(), end_points.end());
  for (const CompiledComponent* const end : end_set) {
    const auto links = links_by_end_point_.find(end);
    if (links == links_by_end_point_.end()) continue;
    for (const Link& link : links->second) {
      if (link.peer->forwards || end_set.count(link.peer) > 0) add_support(link.component, direct);
    }
  }
  std::erase_if(direct, [&](const auto* component) { return shared_.count(component) > 0; });
  return SupportSet(fallible_components(direct), shared_fallible_);
}

bool may_fail_partly(const CompiledAnyOf& dependency) {
  const auto any_partial = [](const std::vector<CompiledAnyOf>& calls) {
    return std::ranges::any_of(calls, may_fail_partly);
  };
  return std::ranges::any_of(dependency, [&](const CompiledDependency& option) {
    if (option.component != nullptr)
      return !option.component->error_sources.empty() || any_partial(option.component->calls);
    return any_partial(option.group->calls) ||
           std::ranges::any_of(option.group->members, [&](const CompiledGroup::Member& member) {
             // A failed member keeps its share of requests until the failure is detected.
             const bool has_share =
                 member.active != kNone<CellId> && option.group->roles.active_count != 1;
             return has_share || may_fail_partly({{member.component, member.group}});
           });
  });
}

std::vector<CompiledService::Wait> collect_waits(const ServiceSpec& spec) {
  return WaitCollector(spec).waits;
}

}  // namespace nines
