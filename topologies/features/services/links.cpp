#include "topologies/features/services/links.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/lists.hpp"
#include "topologies/features/hints.hpp"
#include "topologies/features/services/dependencies.hpp"

namespace nines {
namespace {

/// Returns the hint "write between: [a, b]", using `ends` first and then any other components.
Hint link_ends_hint(const Topology& topology, const std::vector<LocatedName>& ends) {
  std::vector<std::string> names;
  for (const LocatedName& end : ends) names.push_back(end.name);
  for (const TopologyComponent& other : topology.components) {
    if (names.size() >= 2) break;
    if (other.is_network_node() && (names.empty() || other.name != names[0]))
      names.push_back(other.name);
  }
  return names.size() < 2 ? "" : write_hint("between: [{}, {}]", names[0], names[1]);
}

bool check_link_end(const Topology& topology, std::size_t c, const LocatedName& name,
                    Diagnostics& diagnostics) {
  const TopologyComponent& end = topology.components[c];
  if (!end.has_network_role(NetworkRole::link)) return true;
  diagnostics.add_error(
      name.span, Message("'{}' is a link; the ends of a link must be components", name.name));
  return false;
}

/// Removes each link to a glob, now replaced by one per match, and renumbers the components.
void drop_links_replaced_by_expansion(Topology& topology, NameResolver& names) {
  std::vector<std::size_t> new_index(topology.components.size());
  std::vector<TopologyComponent> remaining;
  // Two passes keep the replication streams after all links, as in the document.
  for (const bool streams_pass : {false, true}) {
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      TopologyComponent& component = topology.components[c];
      if (component.has_network_role(NetworkRole::stream) != streams_pass) continue;
      new_index[c] = remaining.size();
      if (component.has_network_role(NetworkRole::link) && component.link_end_components.empty()) {
        names.component_by_name.erase(component.name);
      } else {
        remaining.push_back(std::move(component));
      }
    }
  }
  for (TopologyComponent& component : remaining) {
    for (std::size_t& domain : component.failure_domains) domain = new_index[domain];
    for (std::size_t& end : component.link_end_components) end = new_index[end];
  }
  for (auto& [name, index] : names.component_by_name) index = new_index[index];
  topology.components = std::move(remaining);
  names.members_by_domain = topology.members_by_domain();
}

/// True if component `c` affects a service without forwarding: as a member or a dependency.
bool is_used_as_node(const Topology& topology, std::size_t c) {
  const ComponentOrGroupRef ref{false, c};
  const auto uses_in_group = [&](const TopologyGroup& group) {
    return contains(group.members, ref) || std::ranges::count(group.backup_keepers, ref) > 0;
  };
  return std::ranges::any_of(topology.groups, uses_in_group) ||
         topology.depended_on_components_and_groups().contains(ref);
}

/// Reports a network device without a link, unless it serves as a node in a topology without links.
void check_unlinked_device(const Topology& topology, std::size_t c,
                           std::set<std::uint32_t>& reported, Diagnostics& diagnostics) {
  const TopologyComponent& device = topology.components[c];
  if (!topology.has_links() && is_used_as_node(topology, c)) {
    return diagnostics.add_ineffective_key_error(device.spec->latency_s,
                                                 Message("'{}' has no link", device.name));
  }
  if (!reported.insert(device.span.begin).second) return;
  diagnostics.add_error(DiagnosticKind::unused_entry, device.span,
                        Message("{} '{}' has no link, so it cannot forward any traffic",
                                Message(device.kind->schema.name), device.name),
                        missing_link_hint(topology, device, topology.services.front()));
}

}  // namespace

void resolve_links(Topology& topology, NameResolver& names, Diagnostics& diagnostics) {
  if (!topology.has_links()) {  // a network device then acts as a plain node
    for (TopologyComponent& component : topology.components) {
      if (component.has_network_role(NetworkRole::forwarder)) component.forwards_traffic = false;
    }
  }
  std::vector<TopologyComponent> expanded_links;
  for (TopologyComponent& link : topology.components) {
    if (!link.has_network_role(NetworkRole::link) || !link.spec->between) continue;
    const std::vector<LocatedName>& ends = link.spec->between;
    const SourceSpan span = link.spec->between.value_span;
    if (ends.size() != 2) {
      diagnostics.add_error(span,
                            Message({ends.size() == 1, "link '{}' has {} end; expected two",
                                     "link '{}' has {} ends; expected two"},
                                    link.name, ends.size()),
                            link_ends_hint(topology, ends));
      continue;
    }
    const auto is_multiple = [](const LocatedName& name) {
      return name.name.find_first_of("*:[") != std::string::npos;
    };
    if (is_multiple(ends[0]) && is_multiple(ends[1])) {
      diagnostics.add_error(
          span,
          Message(
              "both ends of link '{}' are patterns or domains; one end must be a single component",
              link.name));
      continue;
    }
    const std::size_t single_end = is_multiple(ends[0]) ? 1 : 0;
    const std::vector<std::size_t> a =
        names.find_components(ends[single_end], ends[1 - single_end].name);
    const std::vector<std::size_t> b =
        names.find_components(ends[1 - single_end], ends[single_end].name);
    if (a.empty() || b.empty()) continue;
    if (!check_link_end(topology, a[0], ends[is_multiple(ends[0]) ? 1 : 0], diagnostics)) continue;
    if (!is_multiple(ends[0]) && !is_multiple(ends[1])) {
      if (a[0] == b[0]) {
        diagnostics.add_error(
            ends[1].span, Message("link '{}' connects '{}' to itself", link.name, ends[1].name));
      } else if (check_link_end(topology, b[0], ends[1], diagnostics)) {
        link.link_end_components = {a[0], b[0]};
      }
      continue;
    }
    for (const std::size_t other : b) {
      if (other == a[0]) continue;
      if (topology.components.size() + expanded_links.size() > kMaxComponents) {
        diagnostics.add_error(span, Message("more than {} components", kMaxComponents));
        return;
      }
      TopologyComponent copy = link;
      copy.name = link.name + "." + topology.components[other].name;
      copy.link_end_components = {a[0], other};
      expanded_links.push_back(std::move(copy));
    }
  }
  for (TopologyComponent& link : expanded_links) {
    if (!names.component_by_name.emplace(link.name, topology.components.size()).second) {
      diagnostics.add_error(link.span, Message("two components are named '{}'", link.name));
      continue;
    }
    topology.components.push_back(std::move(link));
  }
  if (!expanded_links.empty()) drop_links_replaced_by_expansion(topology, names);
}

void check_network(const Topology& topology, Diagnostics& diagnostics) {
  const bool any_workload = std::ranges::any_of(topology.services, &TopologyService::has_workload);
  const std::set<std::size_t> linked = topology.link_endpoints();
  std::set<std::uint32_t> reported;  // source offsets, so that a name range is reported once
  for (const TopologyComponent& component : topology.components) {
    const auto c = static_cast<std::size_t>(&component - topology.components.data());
    const ComponentSpec& s = *component.spec;
    if (!any_workload) {
      diagnostics.add_ineffective_key_error(
          s.latency_s, "no service has a workload, so there is no response time");
    }
    if (component.has_network_role(NetworkRole::forwarder) && linked.count(c) == 0)
      check_unlinked_device(topology, c, reported, diagnostics);
    if (s.forwards.is(true) && linked.count(c) == 0 && component.index_in_name_range == 0) {
      diagnostics.add_ineffective_key_error(s.forwards,
                                            Message("'{}' has no link", component.name));
    }
  }
  check_storage_is_used(topology, diagnostics);
  if (!topology.has_links()) return;
  for (const TopologyService& service : topology.services) {
    std::set<std::size_t> required{service.client_component};
    for (const std::size_t g : service.groups()) {
      for (const std::size_t leaf : topology.leaf_components({true, g})) required.insert(leaf);
    }
    const std::set<std::size_t> on_the_path = required;
    std::vector<AnyOfDependency> pending = service.dependencies;
    for (const std::size_t g : service.groups())
      std::ranges::copy(topology.groups[g].check_dependencies, std::back_inserter(pending));
    const auto add_needs = [&](std::size_t c) {
      std::ranges::copy(topology.components[c].dependencies, std::back_inserter(pending));
    };
    std::ranges::for_each(on_the_path, add_needs);
    for (std::size_t i = 0; i < pending.size(); ++i) {
      for (const ComponentOrGroupRef ref : AnyOfDependency(pending[i])) {
        for (const std::size_t leaf : topology.leaf_components(ref)) {
          if (topology.components[leaf].is_network_node() && required.insert(leaf).second)
            add_needs(leaf);
        }
      }
    }
    for (const std::size_t c : required) {
      const TopologyComponent& component = topology.components[c];
      if (linked.count(c) != 0) continue;
      // direct-attached storage needs no link
      if (component.has_network_role(NetworkRole::storage) && on_the_path.count(c) == 0) continue;
      if (!reported.insert(component.span.begin).second) continue;
      diagnostics.add_error(
          DiagnosticKind::missing_link, component.span,
          Message("'{}' has no link, but service '{}' depends on it", component.name, service.name),
          missing_link_hint(topology, component, service));
    }
  }
}

}  // namespace nines
