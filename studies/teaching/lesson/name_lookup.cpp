#include "studies/teaching/lesson/name_lookup.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/teaching/lesson/lesson.hpp"
#include "studies/teaching/playback/incident_replay.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

using NameList = std::vector<std::string>;

/// Returns the indices of the matching components. Of equal names, a component wins over a domain.
std::vector<std::size_t> match_components(const Topology& topology, const std::string& name) {
  std::vector<std::size_t> found;
  for (const std::string& pattern : {name, "domain:" + name, name + ".*"}) {
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      if (matches_glob(pattern, topology.components[c].name)) found.push_back(c);
    }
    if (!found.empty()) break;
  }
  return found;
}

void report_unknown_name(const Topology& topology, const LocatedName& name, NameList suggestions,
                         Diagnostics& diagnostics) {
  for (const TopologyComponent& c : topology.components) {
    if (!c.has_network_role(NetworkRole::client)) add_unique(suggestions, c.declared_name());
  }
  diagnostics.add_error(name.span,
                        Message("topology '{}' has nothing named '{}'", topology.name, name.name),
                        suggestion_for(name.name, suggestions));
}

std::vector<ComponentOrGroupRef> resolve_refs(const Topology& topology, const LocatedName& name,
                                              NameList suggestions, Diagnostics& diagnostics) {
  std::vector<ComponentOrGroupRef> refs;
  Message range_error;
  const NameList expanded = expand_name_range(name.name, range_error);
  if (expanded.empty()) diagnostics.add_error(name.span, range_error);
  for (const TopologyGroup& group : topology.groups) add_unique(suggestions, group.declared_name());
  for (const std::string& expanded_name : expanded) {
    const std::size_t size_before = refs.size();
    for (const std::size_t c : match_components(topology, expanded_name))
      refs.push_back({false, c});
    const bool is_component = refs.size() > size_before;
    for (std::size_t g = 0; g < topology.groups.size() && !is_component; ++g) {
      if (topology.groups[g].declared_name() == expanded_name) refs.push_back({true, g});
    }
    if (refs.size() > size_before) continue;
    report_unknown_name(topology, {expanded_name, name.span}, suggestions, diagnostics);
    break;
  }
  return refs;
}

Cause failure_mode_of(const TopologyComponent& component, const LocatedName& mode,
                      Diagnostics& diagnostics) {
  NameList modes;
  for (const FailureSpec& spec : component.failure_modes()) modes.push_back(spec.name.name);
  if (!contains(modes, mode.name)) {
    diagnostics.add_error(
        mode.span, Message("'{}' has no failure mode '{}'", component.declared_name(), mode.name),
        suggestion_for(mode.name, modes));
  }
  return {Cause::Kind::event, component.name, mode.name};
}

}  // namespace

std::string resolve_single_component(const Topology& topology, const LocatedName& name,
                                     Diagnostics& diagnostics) {
  const std::vector<std::size_t> found = match_components(topology, name.name);
  if (found.size() == 1) return topology.components[found.front()].name;
  if (found.empty()) {
    report_unknown_name(topology, name, {}, diagnostics);
  } else {
    diagnostics.add_error(
        name.span, Message("'{}' matches {} components; expected one", name.name, found.size()),
        write_hint(topology.components[found.front()].name));
  }
  return {};
}

std::vector<Cause> resolve_failure_targets(const Topology& topology,
                                           const std::vector<LocatedName>& names,
                                           Diagnostics& diagnostics) {
  const std::vector<Cause> disruptions = list_disruptions(topology);
  const auto name_of = [](const Cause& c) { return c.detail.empty() ? c.subject : c.detail; };
  NameList disruption_names;
  for (const Cause& cause : disruptions) disruption_names.push_back(name_of(cause));
  std::vector<Cause> targets;
  for (const LocatedName& name : names) {
    const bool is_element =
        !match_components(topology, name.name).empty() ||
        std::ranges::contains(topology.groups, name.name, &TopologyGroup::declared_name);
    const auto disruption = std::ranges::find(disruptions, name.name, name_of);
    if (!is_element && disruption != disruptions.end()) {
      add_unique(targets, *disruption);
      continue;
    }
    const std::size_t slash = is_element ? std::string::npos : name.name.rfind('/');
    const std::vector<ComponentOrGroupRef> refs = resolve_refs(
        topology, {name.name.substr(0, slash), name.span}, disruption_names, diagnostics);
    for (const ComponentOrGroupRef ref : refs) {
      for (const std::size_t c : topology.leaf_components(ref)) {
        const TopologyComponent& component = topology.components[c];
        if (component.has_network_role(NetworkRole::client)) continue;
        add_unique(targets,
                   slash == std::string::npos
                       ? Cause{Cause::Kind::component, component.name}
                       : failure_mode_of(component, {name.name.substr(slash + 1), name.span},
                                         diagnostics));
      }
    }
    const auto is_client = [&](ComponentOrGroupRef ref) {
      return !ref.is_group && topology.components[ref.index].has_network_role(NetworkRole::client);
    };
    if (!refs.empty() && std::ranges::all_of(refs, is_client)) {
      diagnostics.add_error(name.span,
                            Message("'{}' is a client, and clients cannot fail", name.name));
    }
  }
  return targets;
}

NameList resolve_find_exercise_targets(const Topology& topology,
                                       const std::vector<LocatedName>& names,
                                       Diagnostics& diagnostics) {
  NameList targets;
  for (const LocatedName& name : names) {
    for (const ComponentOrGroupRef ref :
         resolve_refs(topology, name, {kFindSpofs, kFindLargestCause}, diagnostics)) {
      add_unique(targets,
                 ref.is_group ? topology.groups[ref.index].declared_name() : topology.name_of(ref));
    }
  }
  return targets;
}

}  // namespace nines
