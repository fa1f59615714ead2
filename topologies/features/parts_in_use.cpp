#include "topologies/features/parts_in_use.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/document/relations.hpp"
#include "topologies/features/hints.hpp"

namespace nines {
namespace {

/// True if the component matters through something that it shares: a crew, or room on a host.
bool competes_for_resources(const Topology& topology, const TopologyComponent& component) {
  const auto has_room = [&](std::size_t host) {
    return topology.components[host].spec->room.has_value();
  };
  return std::ranges::any_of(component.candidate_hosts, has_room) ||
         std::ranges::any_of(component.failure_modes(),
                             [](const FailureSpec& mode) { return mode.repair.has_value(); });
}

/// Follows the relations from the services, and then finds the devices that traffic must cross.
class UseFinder {
 public:
  explicit UseFinder(const Topology& topology)
      : topology_(topology), targets_(entry_of_service(topology, 0)), is_used_(targets_.size()) {
    std::vector<std::size_t> roots;
    for_each_relation(topology, [&](const Relation& relation) {
      if (relation.kind == Relation::Kind::link_end) return;
      (relation.from < targets_.size() ? targets_[relation.from] : roots).push_back(relation.to);
    });
    for (const std::size_t root : roots) mark_used(root);
    add_links();  // a link that is in use by now can be cut by a fault, or is in a group
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      const TopologyComponent& component = topology.components[c];
      const bool carries_traffic = component.has_network_role(NetworkRole::link) ||
                                   component.has_network_role(NetworkRole::stream);
      if (carries_traffic || component.has_network_role(NetworkRole::client) ||
          competes_for_resources(topology, component))
        mark_used(c);
    }
    if (!neighbours_.empty()) mark_forwarders();
  }

  bool is_used(std::size_t component) const { return is_used_[component]; }

 private:
  void mark_used(std::size_t entry) {
    for (std::vector<std::size_t> pending{entry}; !pending.empty();) {
      const std::size_t next = pending.back();
      pending.pop_back();
      if (is_used_[next]) continue;
      is_used_[next] = true;
      append(pending, targets_[next]);
    }
  }

  void add_links() {
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& link = topology_.components[c];
      if (link.link_end_components.size() != 2) continue;
      const std::size_t a = link.link_end_components[0];
      const std::size_t b = link.link_end_components[1];
      neighbours_.resize(topology_.components.size());
      neighbours_[a].insert(b);
      neighbours_[b].insert(a);
      if (link.failure_modes().empty() && targets_[c].empty() && !is_used_[c])
        perfect_links_.insert(std::minmax(a, b));
    }
  }

  bool forwards(std::size_t c) const { return topology_.components[c].forwards_traffic; }

  void mark_forwarders() {
    const std::vector<bool> is_on_path = find_vertices_between_used_ones();
    for (std::size_t c = 0; c < neighbours_.size(); ++c) {
      if (!is_used_[c] && forwards(c) && is_on_path[c]) undecided_.insert(c);
    }
    if (!perfect_links_.empty() && !undecided_.empty()) search_paths_of_flows();
    // Where the search gave up, no device is reported that might be needed.
    if (perfect_links_.empty() || steps_left_ <= 0) append(needed_, undecided_);
    for (const std::size_t c : needed_) mark_used(c);
  }

  /// A vertex is on a simple path between two used ones if it shares a biconnected component with a
  /// root that is linked to all used ones (Hopcroft and Tarjan, CACM 16, 1973).
  std::vector<bool> find_vertices_between_used_ones() const {
    constexpr std::size_t kUnvisited = 0;
    constexpr std::size_t kRootDepth = 1;
    const std::size_t count = neighbours_.size();
    std::vector<std::size_t> depth(count, kUnvisited), low(count), parent(count), order;
    std::vector<std::pair<std::size_t, std::set<std::size_t>::const_iterator>> stack;
    const auto enter = [&](std::size_t c, std::size_t from) {
      depth[c] = kRootDepth + 1 + stack.size();
      low[c] = is_used_[c] ? kRootDepth : depth[c];
      parent[c] = from;
      order.push_back(c);
      stack.emplace_back(c, neighbours_[c].begin());
    };
    for (std::size_t start = 0; start < count; ++start) {
      if (is_used_[start] && depth[start] == kUnvisited) enter(start, start);
      while (!stack.empty()) {
        auto& [c, next] = stack.back();
        if (next == neighbours_[c].end()) {
          low[parent[c]] = std::min(low[parent[c]], low[c]);
          stack.pop_back();
        } else if (const std::size_t other = *next++; depth[other] == kUnvisited) {
          enter(other, c);
        } else {
          low[c] = std::min(low[c], depth[other]);
        }
      }
    }
    std::vector<bool> is_on_path(count);
    for (const std::size_t c : order)
      is_on_path[c] = parent[c] == c || (is_on_path[parent[c]] && low[c] < depth[parent[c]]);
    return is_on_path;
  }

  void search_paths_of_flows() {
    for (const TrafficFlow& flow : list_traffic_flows(topology_)) {
      if (undecided_.empty() || steps_left_ <= 0) return;
      const std::vector<std::size_t> targets = machines_of(topology_, flow.to);
      steps_left_ -= std::ssize(targets);
      for (const std::size_t source : machines_of(topology_, flow.from)) {
        std::vector<std::size_t> path{source};
        extend_path(path, {targets.begin(), targets.end()});
      }
    }
  }

  /// A device is needed if it is on a path that no link which never fails can shorten.
  void extend_path(std::vector<std::size_t>& path, const std::set<std::size_t>& targets) {
    for (const std::size_t next : neighbours_[path.back()]) {
      if (undecided_.empty() || --steps_left_ <= 0) return;
      const auto is_shortcut = [&](std::size_t earlier) {
        return perfect_links_.contains(std::minmax(earlier, next));
      };
      if (contains(path, next) || std::any_of(path.begin(), path.end() - 1, is_shortcut)) continue;
      for (std::size_t i = 1; targets.contains(next) && i < path.size(); ++i) {
        if (undecided_.erase(path[i]) > 0) needed_.push_back(path[i]);
      }
      if (!forwards(next)) continue;
      path.push_back(next);
      extend_path(path, targets);
      path.pop_back();
    }
  }

  const Topology& topology_;
  std::vector<std::vector<std::size_t>> targets_;  ///< by component and group
  std::vector<bool> is_used_;                      ///< likewise
  std::vector<std::set<std::size_t>> neighbours_;  ///< empty if there are no links
  std::set<std::pair<std::size_t, std::size_t>> perfect_links_;
  std::set<std::size_t> undecided_;  ///< forwarders that are at no dead end
  std::vector<std::size_t> needed_;
  std::ptrdiff_t steps_left_ = 5000;  ///< the paths of a mesh are too many to try
};

}  // namespace

std::vector<TrafficFlow> list_request_flows(const TopologyService& service) {
  std::vector<TrafficFlow> flows;
  for (const RequestPath& path : service.paths) {
    std::vector<RequestStep> steps = path.steps;
    if (path.queue) append(steps, path.queue->downstream_steps);
    std::vector<ComponentOrGroupRef> callers{{false, service.client_component}};
    for (std::size_t s = 0; s < steps.size(); ++s) {
      std::vector<ComponentOrGroupRef> called;
      for (const std::size_t g : steps[s].groups) called.push_back({true, g});
      for (const ComponentOrGroupRef from : callers) {
        for (const ComponentOrGroupRef to : called) flows.push_back({from, to});
        if (path.cache && path.cache->steps_before_cache == s)
          flows.push_back({from, {true, path.cache->group}});
      }
      callers = std::move(called);
    }
  }
  return flows;
}

std::vector<TrafficFlow> list_traffic_flows(const Topology& topology) {
  std::vector<TrafficFlow> flows;
  const std::size_t component_count = topology.components.size();
  const std::size_t first_service = entry_of_service(topology, 0);
  for (const TopologyService& service : topology.services) {
    if (service.client_component < component_count) append(flows, list_request_flows(service));
  }
  const auto ref_of = [&](std::size_t entry) -> ComponentOrGroupRef {
    if (entry >= first_service)
      return {false, topology.services[entry - first_service].client_component};
    return {entry >= component_count, entry - (entry >= component_count ? component_count : 0)};
  };
  for_each_relation(topology, [&](const Relation& relation) {
    using enum Relation::Kind;
    if (relation.from < first_service + topology.services.size() &&
        contains(std::array{dependency, witness, support}, relation.kind))
      flows.push_back({ref_of(relation.from), ref_of(relation.to)});
  });
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const Policy* const policy = topology.groups[g].policy;
    if (policy != nullptr && (policy->has_active_standby_roles || policy->has_peer_traffic ||
                              topology.groups[g].pool_layout))
      flows.push_back({{true, g}, {true, g}});
  }
  for (std::size_t c = 0; c < component_count; ++c) {
    if (topology.components[c].candidate_hosts.size() > 1)
      flows.push_back({{false, c}, {false, c}});
  }
  return flows;
}

std::vector<std::size_t> machines_of(const Topology& topology, ComponentOrGroupRef entry) {
  if (!entry.is_group && entry.index >= topology.components.size()) return {};
  std::vector<std::size_t> machines;
  std::set<std::size_t> seen;
  std::vector<std::size_t> pending = topology.leaf_components(entry);
  for (std::size_t i = 0; i < pending.size(); ++i) {
    const TopologyComponent& component = topology.components[pending[i]];
    if (!component.is_network_node() || !seen.insert(pending[i]).second) continue;
    if (component.candidate_hosts.empty()) machines.push_back(pending[i]);
    append(pending, component.candidate_hosts);
  }
  return machines;
}

std::vector<std::size_t> find_parts_without_effect(const Topology& topology) {
  const UseFinder finder(topology);
  std::vector<std::size_t> unused;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (topology.components[c].is_network_node() && !finder.is_used(c)) unused.push_back(c);
  }
  return unused;
}

void warn_about_parts_without_effect(const Topology& topology, Diagnostics& diagnostics) {
  std::map<std::uint32_t, std::vector<const TopologyComponent*>> by_entry;
  for (const std::size_t c : find_parts_without_effect(topology))
    by_entry[topology.components[c].span.begin].push_back(&topology.components[c]);
  for (const auto& [offset, parts] : by_entry) {
    const TopologyComponent& part = *parts.front();
    diagnostics.add_warning(
        DiagnosticKind::unused_entry, part.span,
        parts.size() == 1 ? Message("{} cannot affect any service", display_name(part))
                          : Message("{} and {} more cannot affect any service", display_name(part),
                                    parts.size() - 1),
        part.forwards_traffic ? Hint("no traffic has to pass through it; check its links")
                              : Hint("make it a member, a host or a dependency, or remove it"));
  }
}

}  // namespace nines
