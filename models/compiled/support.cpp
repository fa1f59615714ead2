#include "models/compiled/support.hpp"

#include <algorithm>

namespace nines {
namespace {

/// What a service may wait for, from all groups that it depends on.
class WaitsOf {
 public:
  explicit WaitsOf(const ServiceSpec& spec) {
    for (const ServiceSpec::Path& path : spec.paths) {
      for (const ServiceSpec::Step& step : path.steps) visit_all(step.groups);
    }
    visit_clauses(spec.needs);
    visit_all(spec.depends);
    visit_all(spec.depends_on_groups);
  }
  std::vector<CompiledService::Wait> waits;

 private:
  template <class Parts>
  void visit_all(const Parts& parts) {
    for (const auto* part : parts) visit(part);
  }
  void visit_clauses(const std::vector<CompiledClause>& clauses) {
    for (const CompiledClause& clause : clauses) {
      for (const CompiledNeed& need : clause) {
        need.component != nullptr ? visit(need.component) : visit(need.group);
      }
    }
  }
  void visit(const CompiledComponent* component) {
    if (!seen_.insert(component).second) return;
    for (const auto& [signal, what] : component->waits) {
      waits.push_back({signal, component->name + ": " + what, true});
    }
    visit_clauses(component->needs);
    visit_all(component->depends);
    visit_all(component->depends_on_groups);
  }
  void visit(const CompiledGroup* group) {
    if (!seen_.insert(group).second) return;
    const CompiledGroup& waiting = group->reads_of != nullptr ? *group->reads_of : *group;
    for (const auto& [signal, what] : waiting.waits) {
      waits.push_back({signal, waiting.name + ": " + what});
    }
    for (const CompiledGroup::Member& member : group->members) {
      member.component != nullptr ? visit(member.component) : visit(member.group);
    }
    visit_clauses(group->needs);
    visit_all(group->depends);
    visit_all(group->depends_on_groups);
  }

  std::set<const void*> seen_;
};

bool by_name(const CompiledComponent* a, const CompiledComponent* b) { return a->name < b->name; }

}  // namespace

void add_support(const std::vector<CompiledClause>& clauses, Components& support) {
  for (const CompiledClause& clause : clauses) {
    for (const CompiledNeed& need : clause) {
      need.component != nullptr ? add_support(need.component, support)
                                : add_support(need.group, support);
    }
  }
}

void add_support(const CompiledComponent* component, Components& support) {
  if (component->id == kNone<ComponentId> || !support.insert(component).second) return;
  for (const CompiledComponent* other : component->depends) add_support(other, support);
  add_support(component->needs, support);
}

void add_support(const CompiledGroup* group, Components& support) {
  for (const CompiledGroup::Member& member : group->members) {
    member.component != nullptr ? add_support(member.component, support)
                                : add_support(member.group, support);
  }
  for (const CompiledComponent* other : group->depends) add_support(other, support);
  add_support(group->needs, support);
}

Support::Parts parts_of(const Components& support) {
  Support::Parts parts;
  std::copy_if(support.begin(), support.end(), std::back_inserter(parts),
               [](const CompiledComponent* component) {
                 return !component->modes.empty() || component->restarts;
               });
  std::sort(parts.begin(), parts.end(), by_name);
  return parts;
}

Support::Parts Support::in_name_order() const {
  if (!common_) return own_;
  Parts all;
  all.reserve(size());
  std::merge(own_.begin(), own_.end(), common_->begin(), common_->end(), std::back_inserter(all),
             by_name);
  return all;
}

NetworkSupport::NetworkSupport(const Graph& graph) {
  for (const CompiledComponent* const component : graph.vertices) {
    if (component->forwards) add_support(component, common_);
  }
  for (const Graph::Link& link : graph.links) {
    const CompiledComponent* const a = graph.vertices[link.a];
    const CompiledComponent* const b = graph.vertices[link.b];
    if (a->forwards && b->forwards) add_support(link.component, common_);
    if (!a->forwards) links_of_[a].push_back({link.component, b});
    if (!b->forwards) links_of_[b].push_back({link.component, a});
  }
  common_parts_ = std::make_shared<const Support::Parts>(parts_of(common_));
}

Support NetworkSupport::with(const std::vector<const CompiledComponent*>& ends,
                             Components own) const {
  const Components part(ends.begin(), ends.end());
  for (const CompiledComponent* const end : part) {
    const auto links = links_of_.find(end);
    if (links == links_of_.end()) continue;
    for (const Link& link : links->second) {
      if (link.other->forwards || part.count(link.other) > 0) add_support(link.component, own);
    }
  }
  std::erase_if(own, [&](const auto* component) { return common_.count(component) > 0; });
  return Support(parts_of(own), common_parts_);
}

bool may_fail_partly(const CompiledClause& dependency) {
  const auto any_may = [](const std::vector<CompiledClause>& calls) {
    return std::ranges::any_of(calls, may_fail_partly);
  };
  return std::ranges::any_of(dependency, [&](const CompiledNeed& need) {
    if (need.component != nullptr)
      return !need.component->errors.empty() || any_may(need.component->calls);
    return any_may(need.group->calls) ||
           std::ranges::any_of(need.group->members, [&](const CompiledGroup::Member& member) {
             // A failed member keeps its share of the requests until that is detected.
             const bool has_share = member.active != kNone<CellId> && need.group->roles.places != 1;
             return has_share || may_fail_partly({{member.component, member.group}});
           });
  });
}

std::vector<CompiledService::Wait> waits_of(const ServiceSpec& spec) { return WaitsOf(spec).waits; }

}  // namespace nines
