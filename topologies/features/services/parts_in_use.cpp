#include "topologies/features/services/parts_in_use.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/biconnected_components.hpp>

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

/// Internet lines exchange no heartbeats: the gateway probes each of them.
bool members_talk_to_each_other(const Topology& topology, const TopologyGroup& group) {
  const auto is_line = [&](ComponentOrGroupRef member) {
    return !member.is_group && is_carrier_network(topology.components[member.index]);
  };
  return group.policy != nullptr && !std::ranges::all_of(group.members, is_line) &&
         (group.policy->has_active_standby_roles || group.policy->has_peer_traffic ||
          group.pool_layout);
}

/// True if every request of the service takes each of its flows.
bool needs_all_flows(const TopologyService& service) {
  return std::ranges::all_of(service.paths, [](const RequestPath& path) {
    return !path.cache && !path.queue && std::ranges::all_of(path.steps, [](const auto& step) {
      return step.kind != RequestStep::Kind::any;
    });
  });
}

/// Follows the relations from the services, and then finds the devices that traffic must cross.
class UseFinder {
 public:
  explicit UseFinder(const Topology& topology)
      : topology_(topology),
        links_(topology),
        targets_(entry_of_service(topology, 0)),
        is_used_(targets_.size()) {
    std::vector<std::size_t> roots;
    for_each_relation(topology, [&](const Relation& relation) {
      if (relation.kind == Relation::Kind::link_end) return;
      (relation.from < targets_.size() ? targets_[relation.from] : roots).push_back(relation.to);
    });
    for (const std::size_t root : roots) mark_used(root);
    find_perfect_links();  // a link that is in use by now can be cut by a fault, or is in a group
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      const TopologyComponent& component = topology.components[c];
      const bool carries_traffic = component.has_network_role(NetworkRole::link) ||
                                   component.has_network_role(NetworkRole::stream);
      if (carries_traffic || component.has_network_role(NetworkRole::client) ||
          competes_for_resources(topology, component))
        mark_used(c);
    }
    if (!links_.is_empty()) mark_forwarders();
  }

  bool is_used(std::size_t component) const { return is_used_[component]; }

 private:
  using Devices = std::vector<std::size_t>;

  void mark_used(std::size_t entry) {
    for (std::vector<std::size_t> pending{entry}; !pending.empty();) {
      const std::size_t next = pending.back();
      pending.pop_back();
      if (is_used_[next]) continue;
      is_used_[next] = true;
      append(pending, targets_[next]);
    }
  }

  void find_perfect_links() {
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& link = topology_.components[c];
      const std::vector<std::size_t>& ends = link.link_end_components;
      if (ends.size() == 2 && link.failure_modes().empty() && targets_[c].empty() && !is_used_[c])
        perfect_links_.insert(std::minmax(ends[0], ends[1]));
    }
  }

  bool forwards(std::size_t c) const { return topology_.components[c].forwards_traffic; }

  void mark_forwarders() {
    const std::vector<bool> is_on_path = find_vertices_between_used_ones();
    for (std::size_t c = 0; c < is_on_path.size(); ++c) {
      if (!is_used_[c] && forwards(c) && is_on_path[c]) undecided_.insert(c);
    }
    if (!perfect_links_.empty() && !undecided_.empty()) {
      find_unavoidable_devices();
      search_paths_of_flows();
    }
    // Where the search gave up, no device is reported that might be needed.
    if (perfect_links_.empty() || steps_left_ <= 0) append(needed_, undecided_);
    for (const std::size_t c : needed_) mark_used(c);
  }

  /// A vertex is on a simple path between two used ones if it shares a biconnected component with a
  /// root that is linked to all used ones.
  std::vector<bool> find_vertices_between_used_ones() const {
    using Graph = boost::adjacency_list<boost::vecS, boost::vecS, boost::undirectedS,
                                        boost::no_property, std::size_t>;
    const std::size_t root = topology_.components.size();
    Graph graph(root + 1);
    for (std::size_t c = 0; c < root; ++c) {
      if (is_used_[c]) boost::add_edge(root, c, 0, graph);
      for (const std::size_t other : links_.neighbours_of(c)) {
        if (c < other) boost::add_edge(c, other, 0, graph);
      }
    }
    std::vector<bool> has_root(
        boost::biconnected_components(graph, boost::get(boost::edge_bundle, graph)));
    for (const auto edge : boost::make_iterator_range(boost::out_edges(root, graph)))
      has_root[graph[edge]] = true;
    std::vector<bool> is_on_path(root);
    for (std::size_t c = 0; c < root; ++c) {
      for (const auto edge : boost::make_iterator_range(boost::out_edges(c, graph)))
        is_on_path[c] = is_on_path[c] || has_root[graph[edge]];
    }
    return is_on_path;
  }

  /// Finds the devices, and groups of devices, without which every service is down. One device of
  /// each is up whenever a path matters.
  void find_unavoidable_devices() {
    constexpr std::size_t kMaxComponents = 200;  // each device and flow costs a search
    if (topology_.components.size() > kMaxComponents || topology_.services.empty()) return;
    std::vector<Devices> candidates;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) candidates.push_back({c});
    for (const TopologyGroup& group : topology_.groups)
      candidates.push_back(group.component_members());
    std::erase_if(candidates, [&](const Devices& devices) {
      return !std::ranges::all_of(devices, [&](std::size_t c) { return forwards(c); });
    });
    for (const TopologyService& service : topology_.services) {
      if (service.client_component >= topology_.components.size() || !needs_all_flows(service))
        return;
      const std::vector<TrafficFlow> flows = list_request_flows(service);
      std::erase_if(candidates, [&](const Devices& devices) {
        return std::ranges::none_of(
            flows, [&](const TrafficFlow& flow) { return links_.must_cross(flow, devices); });
      });
    }
    unavoidable_ = std::move(candidates);
  }

  /// True if perfect links and unavoidable devices alone lead from `from` to `to`.
  bool has_perfect_path(std::size_t from, std::size_t to) const {
    const auto are_all_linked = [&](const Devices& these, const Devices& those) {
      return std::ranges::all_of(these, [&](std::size_t a) {
        return std::ranges::all_of(
            those, [&](std::size_t b) { return perfect_links_.contains(std::minmax(a, b)); });
      });
    };
    std::vector<Devices> reached{{from}};
    for (std::size_t i = 0; i < reached.size(); ++i) {
      if (are_all_linked(reached[i], {to})) return true;
      for (const Devices& devices : unavoidable_) {
        if (are_all_linked(reached[i], devices)) add_unique(reached, devices);
      }
    }
    return false;
  }

  /// True if an earlier vertex of `path` has a way to `next` that needs fewer devices to be up.
  bool has_shortcut(const std::vector<std::size_t>& path, std::size_t next) const {
    bool skips_avoidable_device = false;
    for (std::size_t i = path.size() - 1; i-- > 0;) {
      const auto has_it = [&](const Devices& devices) { return contains(devices, path[i + 1]); };
      skips_avoidable_device = skips_avoidable_device || std::ranges::none_of(unavoidable_, has_it);
      if (skips_avoidable_device ? has_perfect_path(path[i], next)
                                 : perfect_links_.contains(std::minmax(path[i], next)))
        return true;
    }
    return false;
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

  /// A device is needed if it is on a path that has no shortcut.
  void extend_path(std::vector<std::size_t>& path, const std::set<std::size_t>& targets) {
    for (const std::size_t next : links_.neighbours_of(path.back())) {
      if (undecided_.empty() || --steps_left_ <= 0) return;
      if (contains(path, next) || has_shortcut(path, next)) continue;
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
  LinkGraph links_;
  std::vector<std::vector<std::size_t>> targets_;  ///< by component and group
  std::vector<bool> is_used_;                      ///< likewise
  std::set<std::pair<std::size_t, std::size_t>> perfect_links_;
  std::set<std::size_t> undecided_;  ///< forwarders that are at no dead end
  std::vector<Devices> unavoidable_;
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
    if (members_talk_to_each_other(topology, topology.groups[g]))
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

bool is_carrier_network(const TopologyComponent& component) {
  return component.kind != nullptr &&
         (component.kind->schema.name == "internet" || component.kind->schema.name == "wan");
}

LinkGraph::LinkGraph(const Topology& topology) : topology_(topology) {
  for (const TopologyComponent& link : topology.components) {
    const std::vector<std::size_t>& ends = link.link_end_components;
    if (ends.size() != 2) continue;
    neighbours_.resize(topology.components.size());
    neighbours_[ends[0]].insert(ends[1]);
    neighbours_[ends[1]].insert(ends[0]);
  }
}

std::vector<bool> LinkGraph::reached_from(ComponentOrGroupRef sender,
                                          const std::vector<std::size_t>& avoided) const {
  std::vector<bool> is_reached(neighbours_.size());
  std::vector<std::size_t> pending = machines_of(topology_, sender);
  for (const std::size_t c : pending) is_reached[c] = true;
  for (std::size_t i = 0; i < pending.size(); ++i) {
    for (const std::size_t next : neighbours_[pending[i]]) {
      if (!is_reached[next] && topology_.components[next].forwards_traffic &&
          !contains(avoided, next))
        pending.push_back(next);
      is_reached[next] = true;
    }
  }
  return is_reached;
}

bool LinkGraph::must_cross(const TrafficFlow& flow, const std::vector<std::size_t>& devices) const {
  const auto arrives = [&](const std::vector<bool>& is_reached) {
    return std::ranges::any_of(machines_of(topology_, flow.to),
                               [&](std::size_t c) { return is_reached[c]; });
  };
  return !arrives(reached_from(flow.from, devices)) && arrives(reached_from(flow.from));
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

void warn_about_unreachable_servers(const Topology& topology, Diagnostics& diagnostics) {
  const LinkGraph links(topology);
  if (links.is_empty()) return;
  std::map<ComponentOrGroupRef, std::set<std::size_t>> groups_by_sender;
  for (const TopologyService& service : topology.services) {
    for (const TrafficFlow& flow : list_request_flows(service)) {
      if (!members_talk_to_each_other(topology, topology.groups[flow.to.index]))
        groups_by_sender[flow.from].insert(flow.to.index);
    }
  }
  std::map<std::size_t, bool> gets_requests;  // by member
  for (const auto& [sender, groups] : groups_by_sender) {
    const std::vector<bool> is_reached = links.reached_from(sender);
    for (const std::size_t g : groups) {
      for (const std::size_t member : topology.groups[g].component_members()) {
        // A machine without links is direct-attached storage, or has an error of its own.
        for (const std::size_t c : machines_of(topology, {false, member}))
          gets_requests[member] |= is_reached[c] || links.neighbours_of(c).empty();
      }
    }
  }
  for (const auto& [member, is_reached] : gets_requests) {
    if (is_reached) continue;
    const TopologyComponent& server = topology.components[member];
    diagnostics.add_warning(
        DiagnosticKind::missing_link, server.span,
        Message("no request can reach '{}', even when all components are up", server.name),
        "link it as the other members of its group are linked");
  }
}

}  // namespace nines
