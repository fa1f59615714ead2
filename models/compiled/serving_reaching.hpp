// First pass of the evaluation of a pattern: finds which vertices reach each other, and which
// routes are available.
#pragma once

#include <boost/pending/disjoint_sets.hpp>

#include "models/compiled/serving_internal.hpp"

namespace nines {

struct ServingGraph::ReachPass {
  // Moving these small vectors of numbers cannot throw, whatever the container declares.
  // NOLINTBEGIN(bugprone-exception-escape)
  /// The vertices that a set of source vertices can reach.
  struct ReachSet {
    Small<std::uint8_t> adjacent;  ///< by vertex: a source, or directly linked to one
    Small<std::uint8_t> segments;  ///< by `segment` id: reached
    Small<int> sources;            ///< used instead with `uses_pair_signals`
  };
  /// The leaves (member components) of a route in step order, and which of them can serve.
  struct LiveLeaves {
    Small<std::uint8_t> is_live;
    Small<int> vertex;  ///< by leaf
    bool is_available = false;
    double key_share = 1.0;  ///< share of the keys that have a quorum
  };
  // NOLINTEND(bugprone-exception-escape)
  using ReachSets = boost::container::small_vector<ReachSet, 2>;
  using RoleMask = Small<std::uint8_t>;  ///< by group: 1 if only its active members may serve

  /// With `respect_roles`, only the active members of a group can satisfy a dependency on it.
  ReachPass(const ServingGraph& serving_graph, const std::uint64_t* inputs, bool respect_roles)
      : graph(serving_graph),
        pattern(inputs),
        dependency_roles(serving_graph.groups.size(), respect_roles ? 1 : 0) {
    is_up.assign(graph.vertices.size(), 0);
    segment.assign(graph.vertices.size(), -1);
    if (graph.has_network && !graph.uses_pair_signals) find_segments();
    for (const int v : graph.dependency_order_) {
      is_up[to_index(v)] =
          is_on(pattern, vertex_at(v).usable) && dependencies_met(v, vertex_at(v).must_reach);
    }
  }

  const Vertex& vertex_at(int v) const { return graph.vertices[to_index(v)]; }
  const Group& group_at(int g) const { return graph.groups[to_index(g)]; }
  bool is_forwarding(int forwarder) const { return segment[to_index(forwarder)] >= 0; }

  /// Labels the connected sets of working forwarders. A forwarder has no network dependencies, so
  /// its `usable` bit is enough.
  void find_segments() {
    const std::size_t n = graph.vertices.size();
    Small<int> rank(n);
    Small<int> parent(n);
    boost::disjoint_sets<int*, int*> sets(rank.data(), parent.data());
    for (std::size_t v = 0; v < n; ++v) {
      if (!graph.vertices[v].forwards || !is_on(pattern, graph.vertices[v].usable)) continue;
      segment[v] = 0;
      sets.make_set(static_cast<int>(v));
    }
    for (const Edge& edge : graph.edges) {
      if (is_on(pattern, edge.usable) && is_forwarding(edge.a) && is_forwarding(edge.b)) {
        sets.union_set(edge.a, edge.b);
      }
    }
    for (std::size_t v = 0; v < n; ++v) {
      if (segment[v] >= 0) segment[v] = sets.find_set(static_cast<int>(v));
    }
  }

  template <class Vertices>
  ReachSet reach_of(const Vertices& from) const {
    if (graph.uses_pair_signals) return {{}, {}, Small<int>(from.begin(), from.end())};
    ReachSet reach{
        Small<std::uint8_t>(graph.vertices.size()), Small<std::uint8_t>(graph.vertices.size()), {}};
    for (const int v : from) {
      reach.adjacent[to_index(v)] = 1;
      if (is_forwarding(v)) reach.segments[to_index(segment[static_cast<std::size_t>(v)])] = 1;
      for (const auto& [edge, other] : graph.neighbours_[to_index(v)]) {
        if (!is_on(pattern, graph.edges[to_index(edge)].usable)) continue;
        reach.adjacent[to_index(other)] = 1;
        if (!is_forwarding(other)) continue;
        reach.segments[to_index(segment[static_cast<std::size_t>(other)])] = 1;
      }
    }
    return reach;
  }

  bool reaches(const ReachSet& reach, int v) const {
    const auto i = to_index(v);
    if (graph.uses_pair_signals) {
      const Bit* const group = graph.pair_bits_.data() + i * graph.vertices.size();
      return std::any_of(reach.sources.begin(), reach.sources.end(),
                         [&](int other) { return other == v || is_on(pattern, group[other]); });
    }
    if (reach.adjacent[i] != 0) return true;
    if (is_forwarding(v) && reach.segments[to_index(segment[i])] != 0) return true;
    return std::any_of(
        graph.neighbours_[i].begin(), graph.neighbours_[i].end(),
        [&](const std::pair<int, int>& n) {
          return is_forwarding(n.second) && is_on(pattern, graph.edges[to_index(n.first)].usable) &&
                 reach.segments[static_cast<std::size_t>(segment[to_index(n.second)])] != 0;
        });
  }

  /// True if every clause has a target that is available, and reachable from vertex `v`.
  bool dependencies_met(int v, const std::vector<AnyOf>& clauses) const {
    if (clauses.empty()) return true;
    std::optional<ReachSet> reach;
    if (graph.has_network && !vertex_at(v).direct_attached) reach = reach_of(Small<int>{v});
    const auto reached = [&](int other) {
      return !reach || vertex_at(other).direct_attached || reaches(*reach, other);
    };
    return std::all_of(clauses.begin(), clauses.end(), [&](const AnyOf& clause) {
      return std::any_of(clause.begin(), clause.end(), [&](const Target& target) {
        if (target.vertex >= 0) {
          return is_up[to_index(target.vertex)] != 0 && reached(target.vertex);
        }
        LiveLeaves live;
        add_leaves(target.group, dependency_roles, live);
        for (std::size_t i = 0; i < live.is_live.size(); ++i) {
          if (!reached(live.vertex[i])) live.is_live[i] = 0;
        }
        std::size_t first = 0;
        return check_group(target.group, dependency_roles, first, live) &&
               served_key_share(group_at(target.group), 0, live) == 1.0;
      });
    });
  }

  /// Returns the share of keys that have a quorum under `key_placement`. In a network, this is the
  /// share for the best coordinator among the live members.
  double served_key_share(const Group& group, std::size_t first, const LiveLeaves& live) const {
    if (group.key_placement.replicas == 0) return 1.0;
    double best = 0.0;
    const auto try_members = [&](const auto& is_available) {
      std::vector<int> by_rack(group.key_placement.rack_sizes.size(), 0);
      for (std::size_t m = 0; m < group.members.size(); ++m) {
        if (is_available(m)) ++by_rack[to_index(group.key_placement.rack_of_member[m])];
      }
      best = std::max(best, group.key_placement.served_key_share(by_rack));
    };
    if (!graph.has_network) {
      try_members([&](std::size_t m) { return live.is_live[first + m] != 0; });
      return best;
    }
    for (std::size_t coordinator = 0; coordinator < group.members.size() && best < 1.0;
         ++coordinator) {
      if (live.is_live[first + coordinator] == 0) continue;
      const ReachSet reach = reach_of(Small<int>{group.members[coordinator].vertex});
      try_members([&](std::size_t m) {
        const Member& member = group.members[m];
        return is_up[to_index(member.vertex)] != 0 && all_on(pattern, member.conditions) &&
               reaches(reach, member.vertex);
      });
    }
    return best;
  }

  /// Clears `roles` for group `g` and all groups nested in it.
  void ignore_roles(int g, RoleMask& roles) const {
    roles[to_index(g)] = 0;
    for (const Member& member : group_at(g).members) {
      if (member.group >= 0) ignore_roles(member.group, roles);
    }
  }

  /// Lets a single member suffice in group `target`, and in the groups between it and `g`. Returns
  /// false if `g` does not contain `target`.
  bool relax_min_healthy(int g, int target) {
    const auto& members = group_at(g).members;
    const bool found =
        g == target || std::any_of(members.begin(), members.end(), [&](const Member& m) {
          return m.group >= 0 && relax_min_healthy(m.group, target);
        });
    if (found) any_member_suffices[to_index(g)] = 1;
    return found;
  }

  void add_leaves(int g, const RoleMask& roles, LiveLeaves& live, bool parent_ok = true) const {
    const Group& group = group_at(g);
    const bool by_role = !roles.empty() && roles[to_index(g)] != 0;
    for (const Member& member : group.members) {
      const bool serves =
          parent_ok && all_on(pattern, member.conditions) &&
          (!by_role || (is_on(pattern, member.active) && is_selected(group, member)));
      const std::size_t first = live.is_live.size();
      if (member.vertex >= 0) {
        live.vertex.push_back(member.vertex);
        live.is_live.push_back(serves && is_up[to_index(member.vertex)] != 0 ? 1 : 0);
      } else {
        add_leaves(member.group, roles, live, serves);
      }
      if (group.must_reach.empty()) continue;
      for (std::size_t i = first; i < live.is_live.size(); ++i) {
        if (live.is_live[i] != 0 && !dependencies_met(live.vertex[i], group.must_reach))
          live.is_live[i] = 0;
      }
    }
  }

  /// False for a backup member while a regular member or an earlier backup is in rotation.
  bool is_selected(const Group& group, const Member& member) const {
    if (!member.is_backup) return true;
    return std::none_of(group.members.begin(), group.members.end(), [&](const Member& other) {
      return (!other.is_backup || &other < &member) && is_on(pattern, other.active);
    });
  }

  /// Returns whether group `g`, whose leaves start at `first`, is available, and advances `first`.
  /// Clears the leaves of every unavailable group.
  bool check_group(int g, const RoleMask& roles, std::size_t& first, LiveLeaves& live) const {
    const Group& group = group_at(g);
    const std::size_t begin = first;
    int available = 0;
    for (const Member& member : group.members) {
      if (member.vertex >= 0) {
        available += live.is_live[first++] != 0 ? 1 : 0;
      } else {
        available += check_group(member.group, roles, first, live) ? 1 : 0;
      }
    }
    const bool paused = roles[to_index(g)] != 0 && !all_on(pattern, group.pause_conditions);
    const int required = any_member_suffices.empty() || any_member_suffices[to_index(g)] == 0
                             ? group.min_healthy
                             : 1;
    if (available >= required && all_on(pattern, group.conditions) && !paused) return true;
    std::fill(live.is_live.begin() + static_cast<std::ptrdiff_t>(begin),
              live.is_live.begin() + static_cast<std::ptrdiff_t>(first), std::uint8_t{0});
    return false;
  }

  Small<int> live_vertices(const LiveLeaves& live, std::size_t begin, std::size_t end) const {
    Small<int> result;
    for (std::size_t i = begin; i < end; ++i) {
      if (live.is_live[i] != 0) result.push_back(live.vertex[i]);
    }
    return result;
  }

  /// Clears the leaves of `step` that are not reachable from every one of `sets`. Returns whether
  /// the step is still available.
  bool prune_step(const Step& step, const RoleMask& roles, std::size_t begin, const ReachSets& sets,
                  LiveLeaves& live, bool& changed) const {
    bool all = true;
    bool any = false;
    std::size_t first = begin;
    for (const int g : step.groups) {
      const auto end = first + static_cast<std::size_t>(group_at(g).leaf_count);
      for (std::size_t i = first; i < end; ++i) {
        if (live.is_live[i] == 0) continue;
        for (const ReachSet& set : sets) {
          if (reaches(set, live.vertex[i])) continue;
          live.is_live[i] = 0;
          changed = true;
          break;
        }
      }
      const bool is_available = check_group(g, roles, first, live);
      all = all && is_available;
      any = any || is_available;
    }
    return step.kind == Step::Kind::any ? any : all;
  }

  /// Returns the sets that adjacent steps must reach: one per group for `all`, else their union.
  ReachSets required_sets(const Step& step, std::size_t first, const LiveLeaves& live) const {
    ReachSets sets;
    Small<int> combined;
    for (const int g : step.groups) {
      const auto end = first + static_cast<std::size_t>(group_at(g).leaf_count);
      const Small<int> leaves = live_vertices(live, first, end);
      first = end;
      if (step.kind == Step::Kind::all) {
        sets.push_back(reach_of(leaves));
      } else {
        combined.insert(combined.end(), leaves.begin(), leaves.end());
      }
    }
    if (step.kind != Step::Kind::all) sets.push_back(reach_of(combined));
    return sets;
  }

  /// Prunes unreachable leaves forward from the client, then backward, until nothing changes.
  LiveLeaves find_live_leaves(const Route& route, const RoleMask& roles) const {
    LiveLeaves live;
    const std::size_t steps = route.steps.size();
    Small<std::size_t> step_starts;
    for (const Step& step : route.steps) {
      step_starts.push_back(live.is_live.size());
      for (const int g : step.groups) add_leaves(g, roles, live);
    }
    // If a sweep changes nothing, the result of the opposite sweep before it still holds.
    bool changed = true;
    for (int sweeps = 0; changed || sweeps < 2; ++sweeps) {
      const bool forward = sweeps % 2 == 0;
      changed = false;
      ReachSets sets;
      if (graph.has_network && forward && !route.starts_at_queue) {
        sets.push_back(reach_of(Small<int>{route.client}));
      }
      for (std::size_t k = 0; k < steps; ++k) {
        const std::size_t i = forward ? k : steps - 1 - k;
        if (!prune_step(route.steps[i], roles, step_starts[i], sets, live, changed)) return live;
        if (graph.has_network && k + 1 < steps)
          sets = required_sets(route.steps[i], step_starts[i], live);
      }
      if (!graph.has_network) break;
    }
    std::size_t first = 0;
    for (const Step& step : route.steps) {
      for (const int g : step.groups) {
        live.key_share *= served_key_share(group_at(g), first, live);
        first += static_cast<std::size_t>(group_at(g).leaf_count);
      }
    }
    live.is_available = live.key_share > 0;
    return live;
  }

  const ServingGraph& graph;
  const std::uint64_t* pattern;
  const std::vector<double>* loads = nullptr;  ///< load factor by route; null: the current load
  RoleMask dependency_roles;
  std::vector<std::uint8_t> any_member_suffices;  ///< by group; overrides `min_healthy`
  Small<std::uint8_t> is_up;
  Small<int> segment;  ///< by vertex: its connected set of forwarders; -1: not a working forwarder
};

}  // namespace nines
