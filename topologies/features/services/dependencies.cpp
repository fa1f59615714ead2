#include "topologies/features/services/dependencies.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/features/hints.hpp"

namespace nines {
namespace {

/// Detects cycles and excessive depth among domains, hosts, nested groups and dependencies.
class DependencyCycleChecker {
 public:
  DependencyCycleChecker(const Topology& topology, Diagnostics& diagnostics)
      : topology_(topology), diagnostics_(diagnostics) {}

  bool is_acyclic() {
    for (std::size_t c = 0; c < topology_.components.size() && !has_error_; ++c) visit({false, c});
    for (std::size_t g = 0; g < topology_.groups.size() && !has_error_; ++g) visit({true, g});
    return !has_error_;
  }

 private:
  void report(ComponentOrGroupRef ref, Message message) {
    const SourceSpan span =
        ref.is_group ? topology_.groups[ref.index].span : topology_.components[ref.index].span;
    diagnostics_.add_error(span, std::move(message));
    has_error_ = true;
  }

  void visit(ComponentOrGroupRef ref) {
    const std::string& name = topology_.name_of(ref);
    std::string cycle;
    for (auto it = std::ranges::find(stack_, ref); it != stack_.end(); ++it)
      cycle += topology_.name_of(*it) + " → ";
    if (!cycle.empty()) {
      return report(
          ref,
          Message("dependency cycle: {}{}; each one contains, belongs to or depends on the next",
                  cycle, name));
    }
    if (!visited_.insert(ref).second) return;
    if (stack_.size() == kMaxDepth) {
      return report(
          ref, Message("'{}' is in a chain of nesting or dependencies more than {} levels deep",
                       name, kMaxDepth));
    }
    stack_.push_back(ref);
    const auto visit_all = [&](const std::vector<AnyOfDependency>& clauses) {
      for (const AnyOfDependency& clause : clauses) {
        for (const ComponentOrGroupRef other : clause) visit(other);
      }
    };
    if (ref.is_group) {
      for (const ComponentOrGroupRef member : topology_.groups[ref.index].members) visit(member);
      visit_all(topology_.groups[ref.index].dependencies);
    } else {
      for (const std::size_t d : topology_.components[ref.index].failure_domains) visit({false, d});
      const std::vector<std::size_t>& hosts = topology_.components[ref.index].candidate_hosts;
      if (hosts != last_visited_hosts_) {
        for (const std::size_t h : hosts) visit({false, h});
        if (!hosts.empty() && !has_error_) last_visited_hosts_ = hosts;
      }
      visit_all(topology_.components[ref.index].dependencies);
    }
    stack_.pop_back();
  }

  static constexpr std::size_t kMaxDepth = 100;

  const Topology& topology_;
  Diagnostics& diagnostics_;
  std::vector<ComponentOrGroupRef> stack_;
  std::set<ComponentOrGroupRef> visited_;
  std::vector<std::size_t> last_visited_hosts_;  ///< most hosted components share a list of hosts
  bool has_error_ = false;
};

}  // namespace

std::vector<AnyOfDependency> resolve_dependencies(const NamesField& all_of,
                                                  const NamesField& any_of, bool report_errors,
                                                  NameResolver& names, Diagnostics& diagnostics) {
  std::vector<AnyOfDependency> clauses;
  const auto read_key = [&](const NamesField& listed, bool needs_all) {
    if (!listed) return;
    if (!needs_all) clauses.emplace_back();
    for (const LocatedName& name : listed) {
      const std::optional<ComponentOrGroupRef> ref = names.resolve_dependency(name, report_errors);
      if (!ref) continue;
      const std::vector<std::size_t> shards =
          ref->is_group ? names.shards_of(ref->index) : std::vector<std::size_t>{};
      if (needs_all && shards.size() > 1) {
        for (const std::size_t g : shards) clauses.push_back({{true, g}});
      } else if (needs_all) {
        clauses.push_back({*ref});
      } else if (shards.size() > 1) {
        diagnostics.add_error(
            name.span,
            Message("'{}' has shards, so it cannot be an alternative in 'depends_on_any'",
                    name.name));
      } else {
        clauses.back().push_back(*ref);
      }
    }
  };
  read_key(all_of, true);
  read_key(any_of, false);
  return clauses;
}

void resolve_all_dependencies(Topology& topology, NameResolver& names, Diagnostics& diagnostics) {
  for (TopologyComponent& component : topology.components) {
    const DependencySpec& spec = component.spec->dependencies;
    component.dependencies =
        resolve_dependencies(spec.depends_on, spec.depends_on_any,
                             component.index_in_name_range == 0, names, diagnostics);
  }
  for (TopologyGroup& group : topology.groups) {
    group.dependencies =
        resolve_dependencies(group.spec.dependencies.depends_on, {}, true, names, diagnostics);
    group.check_dependencies =
        resolve_dependencies(group.spec.check_depends_on, {}, true, names, diagnostics);
  }
}

void check_capacity_is_used(const Topology& topology, Diagnostics& diagnostics) {
  std::set<std::size_t> serving_groups;
  for (const TopologyService& service : topology.services) {
    for (const RequestPath& path : service.paths) {
      for (const std::size_t g : path.groups()) serving_groups.insert(g);
    }
  }
  // By source offset, because a type or a name range may also give it to a component that serves.
  std::set<std::uint32_t> settled;
  const auto offset_of = [](const TopologyComponent& c) {
    return c.spec->capacity_per_s.value_span.begin;
  };
  for (const std::size_t g : serving_groups) {
    for (const std::size_t c : topology.leaf_components({true, g}))
      settled.insert(offset_of(topology.components[c]));
  }
  // A component that nothing uses yet may be there for a design of a study.
  std::set<std::size_t> used;
  for (const ComponentOrGroupRef ref : topology.depended_on_components_and_groups()) {
    for (const std::size_t c : topology.leaf_components(ref)) used.insert(c);
  }
  for (const TopologyComponent& guest : topology.components)
    used.insert(guest.candidate_hosts.begin(), guest.candidate_hosts.end());
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    if (!component.spec->capacity_per_s ||
        !(used.contains(c) || component.has_network_role(NetworkRole::storage)) ||
        !settled.insert(offset_of(component)).second)
      continue;
    diagnostics.add_ineffective_key_error(
        component.spec->capacity_per_s,
        Message("no request goes through {}", display_name(component)));
  }
}

void check_storage_is_used(const Topology& topology, Diagnostics& diagnostics) {
  std::set<ComponentOrGroupRef> used = topology.depended_on_components_and_groups();
  std::set<ComponentOrGroupRef> group_members;
  for (const TopologyComponent& component : topology.components) {
    for (const auto& [mode, start] : component.repair_preconditions_by_mode)
      used.insert(start.prerequisites.begin(), start.prerequisites.end());
  }
  for (const TopologyAlert& alert : topology.alerts)
    used.insert(alert.dependencies.begin(), alert.dependencies.end());
  for (const TopologyGroup& group : topology.groups) {
    if (group.quorum_witness) used.insert({false, *group.quorum_witness});
    for (const std::optional<ComponentOrGroupRef>& keeper : group.backup_keepers) {
      if (keeper) used.insert(*keeper);
    }
    group_members.insert(group.members.begin(), group.members.end());
  }
  std::set<std::uint32_t> reported;  // source offsets, so that a name range is reported once
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    if (!component.has_network_role(NetworkRole::storage)) continue;
    const auto is_in_it = [&](const TopologyComponent& disk) {
      return contains(disk.candidate_hosts, c);
    };
    if (used.contains({false, c}) || group_members.contains({false, c}) ||
        std::ranges::any_of(topology.components, is_in_it))
      continue;
    if (!reported.insert(component.span.begin).second) continue;
    const TopologyComponent* const node = first_server_node(topology);
    diagnostics.add_error(DiagnosticKind::unused_entry, component.span,
                          Message("nothing depends on {}", display_name(component)),
                          node == nullptr
                              ? ""
                              : write_hint_in(NameKind::component, node->name,
                                              fmt::format("depends_on: {}", component.name)));
  }
}

bool check_dependencies_are_acyclic(const Topology& topology, Diagnostics& diagnostics) {
  return DependencyCycleChecker(topology, diagnostics).is_acyclic();
}

}  // namespace nines
