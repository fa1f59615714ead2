#include "topologies/features/targets.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "engine/base/lists.hpp"

namespace nines {

/// A pattern selects components; if none match, domains; failing that, links. The name of a link
/// that was expanded selects all the resulting links.
std::vector<ComponentOrGroupRef> resolve_selector(const Topology& topology, const LocatedName& name,
                                                  NameResolver& names) {
  const bool is_pattern = name.name.contains('*');
  const bool is_set = name.name.starts_with("domain:");
  std::vector<ComponentOrGroupRef> found;
  if (!is_set && (is_pattern || (!names.component_by_name.contains(name.name) &&
                                 !names.is_group_name(name.name)))) {
    std::array<std::vector<ComponentOrGroupRef>, 3> by_rank;
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      const TopologyComponent& component = topology.components[c];
      const bool is_expanded_link = component.has_network_role(NetworkRole::link) &&
                                    component.name.starts_with(name.name + ".");
      if (!is_expanded_link && !(is_pattern && matches_glob(name.name, component.declared_name())))
        continue;
      by_rank
          .at(component.is_network_node()                       ? 0
              : component.has_network_role(NetworkRole::domain) ? 1
                                                                : 2)
          .push_back({false, c});
    }
    std::ranges::sort(by_rank[1], {},
                      [&](ComponentOrGroupRef ref) { return topology.components[ref.index].name; });
    for (const std::vector<ComponentOrGroupRef>& matches_of_rank : by_rank) {
      if (!matches_of_rank.empty()) return matches_of_rank;
    }
  }
  if (is_pattern || is_set) {
    for (const std::size_t c : names.find_components(name)) found.push_back({false, c});
  } else if (const std::optional<ComponentOrGroupRef> ref = names.resolve_dependency(name, true);
             ref && ref->is_group) {
    for (const std::size_t g : names.shards_of(ref->index)) found.push_back({true, g});
  } else if (ref) {
    found.push_back(*ref);
  }
  return found;
}

std::vector<std::size_t> select_components(const Topology& topology,
                                           const std::vector<LocatedName>& selectors,
                                           NameResolver& names) {
  std::vector<std::size_t> components;
  std::set<ComponentOrGroupRef> visited;  // group membership may be cyclic
  const std::function<void(ComponentOrGroupRef)> add = [&](ComponentOrGroupRef ref) {
    if (!visited.insert(ref).second) return;
    if (ref.is_group)
      return static_cast<void>(std::ranges::for_each(topology.groups[ref.index].members, add));
    if (!topology.components[ref.index].has_network_role(NetworkRole::client))
      components.push_back(ref.index);
  };
  for (const LocatedName& name : selectors)
    std::ranges::for_each(resolve_selector(topology, name, names), add);
  return components;
}

TargetedEvent resolve_targets(const Topology& topology, const ResolvedEntry& entry,
                              const std::vector<LocatedName>& selectors, NameResolver& names) {
  TargetedEvent event{
      entry.name.name, {}, {}, join(selectors, ", ", &LocatedName::name), entry.settings};
  const auto group = selectors.size() == 1 ? names.group_by_name.find(selectors.front().name)
                                           : names.group_by_name.end();
  if (group != names.group_by_name.end()) {
    const std::vector<ComponentOrGroupRef>& members =
        topology.groups[group->second].members_across_shards();
    if (std::ranges::none_of(members, &ComponentOrGroupRef::is_group))
      event.target_group = group->second;
    for (const ComponentOrGroupRef member :
         event.target_group ? members : std::vector<ComponentOrGroupRef>{})
      event.components_by_target.push_back({member.index});
  }
  if (event.target_group) return event;
  for (const std::size_t c : select_components(topology, selectors, names))
    event.components_by_target.push_back({c});
  return event;
}

CompiledGroup& get_or_add_maintenance_target_group(const TargetedEvent& work, System& system) {
  if (work.target_group) return system.groups[*work.target_group];
  const bool is_name_taken = std::ranges::count(system.groups, work.name, &CompiledGroup::name) > 0;
  CompiledGroup& group = system.groups.emplace_back();
  group.name = is_name_taken ? work.name + " on " + work.target_names : work.name;
  group.only_lists_maintenance_targets = true;
  for (const std::vector<std::size_t>& member : work.components_by_target) {
    const CompiledComponent& component = system.components[member.front()];
    group.members.push_back({&component, nullptr, component.usable});
  }
  return group;
}

}  // namespace nines
