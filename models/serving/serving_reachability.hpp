// First pass over a `ServingGraph`: finds which members can serve, and which routes work.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "models/serving/route_shares.hpp"
#include "models/serving/serving_internal.hpp"
#include "models/serving/serving_network.hpp"

namespace nines {

/// A pass keeps its work arrays from one evaluation to the next, so that it does not allocate. No
/// result depends on what they held before.
struct ReachabilityPass {
  using Bit = ServingGraph::Bit;
  using AnyOf = ServingGraph::AnyOf;
  using Vertex = ServingGraph::Vertex;
  using Member = ServingGraph::Member;
  using Group = ServingGraph::Group;
  using RouteStep = ServingGraph::RouteStep;
  using Route = ServingGraph::Route;
  static constexpr Bit kAlwaysOnBit = ServingGraph::kAlwaysOnBit;

  /// Starts the evaluation of `serving_graph` in the state `inputs`. Call `set_failover` next.
  void start(const ServingGraph& serving_graph, const std::uint64_t* inputs) {
    graph = &serving_graph;
    tables = &serving_graph.tables();
    input_bits = inputs;
    grow_to(vertex_is_up, graph->vertices.size());
    grow_to(is_live, tables->vertex_by_leaf.size());
    grow_to(key_share_by_route, graph->routes.size());
    any_member_suffices.clear();
    if (graph->has_network || tables->has_latency) network.label_segments(*graph, inputs);
  }

  /// Finds the vertices that are up, which depends on who may satisfy a dependency on a group.
  void set_failover(FailoverTiming failover) {
    respects_roles = failover == FailoverTiming::actual;
    forget_dependency_states();
    for (std::size_t v = 0; v < graph->vertices.size(); ++v)
      vertex_is_up[v] = is_on(graph->vertices[v].usable) ? 1 : 0;
    for (const int v : tables->dependent_vertices) {
      if (is_up(v) && !dependencies_met(v, vertex_at(v).network_dependencies))
        vertex_is_up[to_index(v)] = 0;
    }
  }

  const Vertex& vertex_at(int v) const { return graph->vertices[to_index(v)]; }
  const Group& group_at(int g) const { return graph->groups[to_index(g)]; }
  int vertex_of_leaf(std::size_t leaf) const { return tables->vertex_by_leaf[leaf]; }
  bool is_on(Bit bit) const { return is_bit_on(input_bits, bit); }
  bool are_on(const std::vector<Bit>& bits) const { return all_bits_on(input_bits, bits); }
  bool is_up(int v) const { return vertex_is_up[to_index(v)] != 0; }
  bool is_route_available(std::size_t r) const { return key_share_by_route[r] > 0; }

  /// Returns the number of members that vertex `v` stands for.
  int count_of(int v) const {
    const int word = vertex_at(v).count_word;
    return word < 0 ? 1 : static_cast<int>(input_bits[word] >> kMemberStateBits);
  }
  int count_of(const Member& member) const {
    return member.vertex < 0 ? 1 : count_of(member.vertex);
  }

  LeafRange leaves_of(int g, std::size_t first_leaf) const {
    return {first_leaf, first_leaf + to_index(group_at(g).leaf_count)};
  }
  LeafRange leaves_of(const Member& member, std::size_t first_leaf) const {
    return member.vertex >= 0 ? LeafRange{first_leaf, first_leaf + 1}
                              : leaves_of(member.group, first_leaf);
  }
  std::size_t leaf_count_of(const RouteStep& step) const {
    std::size_t count = 0;
    for (const int g : step.groups) count += to_index(group_at(g).leaf_count);
    return count;
  }
  bool any_leaf_live(LeafRange leaves) const {
    for (std::size_t i = leaves.begin; i < leaves.end; ++i) {
      if (is_live[i] != 0) return true;
    }
    return false;
  }
  void clear_leaves(LeafRange leaves) {
    for (std::size_t i = leaves.begin; i < leaves.end; ++i) is_live[i] = 0;
  }

  // ---- Routes ----

  /// Finds the leaves of route `r` that can serve, and the share of its keys that have a quorum.
  /// `ignores_roles` marks the groups whose standbys serve too; null: none.
  void find_serving_leaves(std::size_t r, const std::uint8_t* ignores_roles = nullptr) {
    const Route& route = graph->routes[r];
    const LeafRange leaves = tables->leaves_by_route[r];
    std::size_t leaf = leaves.begin;
    for (const RouteStep& step : route.steps) {
      for (const int g : step.groups) leaf = set_leaf_liveness(g, ignores_roles, leaf);
    }
    key_share_by_route[r] = 0.0;
    if (!prune_route(route, leaves, ignores_roles)) return;
    key_share_by_route[r] = 1.0;
    if (!tables->has_key_placement) return;
    leaf = leaves.begin;
    for (const RouteStep& step : route.steps) {
      for (const int g : step.groups) {
        key_share_by_route[r] *= served_key_share(group_at(g), leaf);
        leaf = leaves_of(g, leaf).end;
      }
    }
  }

  /// Prunes unreachable leaves forward from the client, then backward, until nothing changes.
  /// Returns false at the first step that is unavailable.
  bool prune_route(const Route& route, LeafRange leaves, const std::uint8_t* ignores_roles) {
    const std::size_t steps = route.steps.size();
    // After one sweep in each direction, stop at the first sweep that prunes no leaf.
    bool changed = true;
    for (int sweeps = 0; changed || sweeps < 2; ++sweeps) {
      const bool forward = sweeps % 2 == 0;
      changed = false;
      LeafRange previous = forward ? LeafRange{0, leaves.begin} : LeafRange{leaves.end, 0};
      for (std::size_t k = 0; k < steps; ++k) {
        const std::size_t i = forward ? k : steps - 1 - k;
        const std::size_t size = leaf_count_of(route.steps[i]);
        const std::size_t begin = forward ? previous.end : previous.begin - size;
        const LeafRange current{begin, begin + size};
        bool cleared = false;
        if (graph->has_network && k > 0) {
          cleared = clear_unreachable(route.steps[forward ? i - 1 : i + 1], previous, current);
        } else if (graph->has_network && forward && !route.starts_at_queue) {
          cleared = clear_unreachable(route.client, current);
        }
        if ((cleared || sweeps == 0) && !prune_step(route.steps[i], ignores_roles, begin))
          return false;
        changed = changed || cleared;
        previous = current;
      }
      if (!graph->has_network) break;
    }
    return true;
  }

  /// Clears the `targets` that `client` does not reach. Returns whether there were any.
  bool clear_unreachable(int client, LeafRange targets) {
    bool cleared = false;
    for (std::size_t i = targets.begin; i < targets.end; ++i) {
      if (is_live[i] == 0 || network.are_connected(client, vertex_of_leaf(i))) continue;
      is_live[i] = 0;
      cleared = true;
    }
    return cleared;
  }

  /// Clears the `targets` that the live `sources`, the leaves of `step`, do not reach. Of an `all`
  /// step, every group must reach a target. Returns whether any target was cleared.
  bool clear_unreachable(const RouteStep& step, LeafRange sources, LeafRange targets) {
    if (step.kind != RouteStep::Kind::all) return clear_unreachable(sources, targets);
    bool cleared = false;
    std::size_t leaf = sources.begin;
    for (const int g : step.groups) {
      cleared = clear_unreachable(leaves_of(g, leaf), targets) || cleared;
      leaf = leaves_of(g, leaf).end;
    }
    return cleared;
  }

  bool clear_unreachable(LeafRange sources, LeafRange targets) {
    while (sources.begin < sources.end && is_live[sources.begin] == 0) ++sources.begin;
    // Usually the first source reaches every target.
    while (
        sources.begin < sources.end && targets.begin < targets.end &&
        (is_live[targets.begin] == 0 ||
         network.share_first_segment(vertex_of_leaf(sources.begin), vertex_of_leaf(targets.begin))))
      ++targets.begin;
    if (targets.begin == targets.end) return false;
    network.clear_sources();
    for (std::size_t i = sources.begin; i < sources.end; ++i) {
      if (is_live[i] != 0) network.add_source(vertex_of_leaf(i));
    }
    bool cleared = false;
    for (std::size_t i = targets.begin; i < targets.end; ++i) {
      if (is_live[i] == 0 || network.is_reached_from_sources(vertex_of_leaf(i))) continue;
      is_live[i] = 0;
      cleared = true;
    }
    return cleared;
  }

  /// Clears the leaves of the unavailable groups of `step`. Returns whether the step is available.
  bool prune_step(const RouteStep& step, const std::uint8_t* ignores_roles, std::size_t leaf) {
    std::size_t available = 0;
    for (const int g : step.groups) {
      available += prune_group(g, ignores_roles, leaf) ? 1 : 0;
      leaf = leaves_of(g, leaf).end;
    }
    return step.kind == RouteStep::Kind::any ? available > 0 : available == step.groups.size();
  }

  // ---- Groups ----

  bool serves_by_role(int g, const std::uint8_t* ignores_roles) const {
    return respects_roles && (ignores_roles == nullptr || ignores_roles[g] == 0);
  }

  /// Sets which leaves of group `g` can serve by themselves. Returns the leaf after its last.
  std::size_t set_leaf_liveness(int g, const std::uint8_t* ignores_roles, std::size_t first_leaf) {
    const Group& group = group_at(g);
    const bool by_role = serves_by_role(g, ignores_roles);
    const bool judges_candidates = ignores_roles != nullptr && ignores_roles[g] != 0;
    std::size_t leaf = first_leaf;
    for (const Member& member : group.members) {
      // Even an instant failover does not bring back a member that a deep health check holds out,
      // so the target of that check appears in cut sets.
      const bool serves =
          (respects_roles || is_on(member.not_held_out)) &&
          (!by_role || (is_on(member.active) && is_non_backup_or_serving_backup(group, member))) &&
          are_on(member.conditions) && (judges_candidates || are_on(member.commit_conditions));
      if (member.vertex >= 0) {
        is_live[leaf++] = serves && is_up(member.vertex) ? 1 : 0;
      } else if (serves) {
        leaf = set_leaf_liveness(member.group, ignores_roles, leaf);
      } else {
        clear_leaves(leaves_of(member, leaf));
        leaf = leaves_of(member, leaf).end;
      }
    }
    for (std::size_t i = first_leaf; !group.network_dependencies.empty() && i < leaf; ++i) {
      if (is_live[i] != 0 && !dependencies_met(vertex_of_leaf(i), group.network_dependencies))
        is_live[i] = 0;
    }
    return leaf;
  }

  /// Returns whether group `g` is available. Clears the leaves of every unavailable group in it.
  bool prune_group(int g, const std::uint8_t* ignores_roles, std::size_t first_leaf) {
    const Group& group = group_at(g);
    const bool by_role = serves_by_role(g, ignores_roles);
    int available = 0;
    std::size_t leaf = first_leaf;
    for (const Member& member : group.members) {
      if (member.vertex >= 0) {
        available += is_live[leaf++] * count_of(member.vertex);
      } else {
        available += prune_group(member.group, ignores_roles, leaf) ? 1 : 0;
        leaf = leaves_of(member, leaf).end;
      }
    }
    if (group.redispatch.reaches_backups && by_role)
      available -= prune_idle_backups(group, first_leaf);
    if (group.members_per_set > 0) available = live_members_of_worst_set(group, first_leaf);
    const bool paused = by_role && !are_on(group.self_recovering_conditions);
    const bool one_suffices = !any_member_suffices.empty() && any_member_suffices[to_index(g)] != 0;
    if (available >= (one_suffices ? 1 : group.min_healthy) && are_on(group.conditions) && !paused)
      return true;
    clear_leaves({first_leaf, leaf});
    return false;
  }

  /// Returns the fewest live members in any set of `group`, whose members must be components.
  int live_members_of_worst_set(const Group& group, std::size_t first_leaf) const {
    int fewest = static_cast<int>(group.members_per_set);
    for (std::size_t first = 0; first < group.members.size(); first += group.members_per_set) {
      int count = 0;
      for (std::size_t m = first; m < first + group.members_per_set; ++m)
        count += is_live[first_leaf + m];
      fewest = std::min(fewest, count);
    }
    return fewest;
  }

  /// Returns the share of keys that have a quorum under `key_placement`. In a network, this is the
  /// share for the best coordinator among the live members.
  double served_key_share(const Group& group, std::size_t first_leaf) {
    if (group.key_placement.replicas == 0) return 1.0;
    const auto share_with = [&](const auto& is_available) {
      available_by_rack.assign(group.key_placement.rack_sizes.size(), 0);
      for (std::size_t m = 0; m < group.members.size(); ++m) {
        if (is_available(m)) ++available_by_rack[to_index(group.key_placement.rack_of_member[m])];
      }
      return std::max(0.0, group.key_placement.served_key_share(available_by_rack));
    };
    if (!graph->has_network)
      return share_with([&](std::size_t m) { return is_live[first_leaf + m] != 0; });
    double best = 0.0;
    for (std::size_t c = 0; c < group.members.size() && best < 1.0; ++c) {
      if (is_live[first_leaf + c] == 0) continue;
      best = std::max(best, share_with([&](std::size_t m) {
                        const Member& member = group.members[m];
                        return is_up(member.vertex) && are_on(member.conditions) &&
                               network.are_connected(group.members[c].vertex, member.vertex);
                      }));
    }
    return best;
  }

  // ---- Dependencies ----

  enum class DependencyState : std::uint8_t { unknown, leaves_known, met, not_met };

  void forget_dependency_states() {
    if (tables->has_dependencies)
      state_by_dependency.assign(graph->groups.size(), DependencyState::unknown);
  }

  /// True if every clause has a target that is available, and reachable from vertex `v`.
  bool dependencies_met(int v, const std::vector<AnyOf>& clauses) {
    for (const AnyOf& clause : clauses) {
      const auto is_met = [&](const ServingGraph::DependencyTarget& target) {
        return target.vertex >= 0 ? is_up(target.vertex) && reaches_dependency(v, target.vertex)
                                  : is_group_available_to(v, target.group);
      };
      if (std::none_of(clause.begin(), clause.end(), is_met)) return false;
    }
    return true;
  }

  bool reaches_dependency(int v, int target) {
    return !graph->has_network || vertex_at(v).direct_attached ||
           vertex_at(target).direct_attached || network.are_connected(v, target);
  }

  /// Returns the leaves of dependency `g`, live if they can serve by themselves.
  LeafRange dependency_leaves(int g) {
    const LeafRange leaves = tables->leaves_by_dependency[to_index(g)];
    if (state_by_dependency[to_index(g)] == DependencyState::unknown) {
      set_leaf_liveness(g, nullptr, leaves.begin);
      state_by_dependency[to_index(g)] = DependencyState::leaves_known;
    }
    return leaves;
  }

  /// Returns the first leaf of a copy of `dependency_leaves`, for pruning.
  std::size_t copy_dependency_leaves(int g) {
    const LeafRange leaves = dependency_leaves(g);
    std::copy(is_live.data() + leaves.begin, is_live.data() + leaves.end,
              is_live.data() + leaves.end);
    return leaves.end;
  }

  /// The answer is computed once for all vertices that reach every live member.
  bool is_group_available_to(int v, int g) {
    const LeafRange leaves = dependency_leaves(g);
    bool reaches_all = true;
    for (std::size_t i = leaves.begin; graph->has_network && reaches_all && i < leaves.end; ++i)
      reaches_all = is_live[i] == 0 || reaches_dependency(v, vertex_of_leaf(i));
    DependencyState& state = state_by_dependency[to_index(g)];
    if (reaches_all && state != DependencyState::leaves_known) return state == DependencyState::met;
    const LeafRange copy = leaves_of(g, copy_dependency_leaves(g));
    for (std::size_t i = copy.begin; !reaches_all && i < copy.end; ++i) {
      if (is_live[i] != 0 && !reaches_dependency(v, vertex_of_leaf(i))) is_live[i] = 0;
    }
    const bool is_met =
        prune_group(g, nullptr, copy.begin) && served_key_share(group_at(g), copy.begin) == 1.0;
    if (reaches_all) state = is_met ? DependencyState::met : DependencyState::not_met;
    return is_met;
  }

  // ---- Backup members ----

  /// False for a backup member while a regular member or an earlier backup is in rotation. If
  /// retries reach backups, `prune_idle_backups` decides instead.
  bool is_non_backup_or_serving_backup(const Group& group, const Member& member) const {
    if (!member.is_backup || group.redispatch.reaches_backups) return true;
    return std::none_of(group.members.begin(), group.members.end(), [&](const Member& other) {
      return (!other.is_backup || &other < &member) && is_on(other.active);
    });
  }

  /// How a failed member treats a request. These index `Group::retried_elsewhere`.
  static constexpr std::size_t kRefusedSymptom = 0;
  static constexpr std::size_t kHangSymptom = 1;
  static constexpr std::size_t kSilentSymptom = 2;
  static constexpr std::size_t kErrorSymptom = 3;
  std::size_t failure_symptom_index(const Member& member) const {
    if (member.vertex < 0 || is_up(member.vertex)) return kSilentSymptom;
    if (!are_on(member.not_silent)) return kSilentSymptom;
    if (!are_on(member.not_hanging)) return kHangSymptom;
    return are_on(member.no_errors) ? kRefusedSymptom : kErrorSymptom;
  }

  struct BackupInUse {
    std::size_t member = 0;
    double wait_s = 0.0;  ///< time that each request loses at the failed members before it
  };
  /// Returns the backup member that serves requests after their retries on all regular members and
  /// earlier backups in rotation; nullopt if one of those serves, or the request fails first.
  std::optional<BackupInUse> find_backup_in_use(const Group& group, std::size_t first_leaf) const {
    const RedispatchLimits& limits = group.redispatch;
    int failures = 0;
    double wait_s = 0.0;
    for (const bool tries_backups : {false, true}) {
      LeafRange leaves{first_leaf, first_leaf};
      for (std::size_t m = 0; m < group.members.size(); ++m) {
        const Member& member = group.members[m];
        leaves = leaves_of(member, leaves.end);
        if (member.is_backup != tries_backups || !is_on(member.active)) continue;
        const bool serves = any_leaf_live(leaves);
        if (serves && !tries_backups) return std::nullopt;
        if (serves) return BackupInUse{m, wait_s};
        const std::size_t symptom = failure_symptom_index(member);
        wait_s += symptom == kRefusedSymptom ? limits.refused_wait_s : limits.silent_wait_s;
        if (!group.retried_elsewhere[symptom] || ++failures > limits.max_redispatches ||
            wait_s >= limits.client_timeout_s)
          return std::nullopt;
      }
    }
    return std::nullopt;
  }

  /// Clears the leaves of the backup members that no request reaches. Returns how many such members
  /// were live.
  int prune_idle_backups(const Group& group, std::size_t first_leaf) {
    const std::optional<BackupInUse> in_use = find_backup_in_use(group, first_leaf);
    int pruned = 0;
    LeafRange leaves{first_leaf, first_leaf};
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      leaves = leaves_of(group.members[m], leaves.end);
      if (!group.members[m].is_backup || (in_use && in_use->member == m)) continue;
      pruned += any_leaf_live(leaves) ? 1 : 0;
      clear_leaves(leaves);
    }
    return pruned;
  }

  const ServingGraph* graph = nullptr;
  const ServingTables* tables = nullptr;
  const std::uint64_t* input_bits = nullptr;
  bool respects_roles = true;
  NetworkState network;
  std::vector<std::uint8_t> vertex_is_up;
  std::vector<std::uint8_t> is_live;  ///< by leaf: 1 if it can serve
  /// The share of the keys that have a quorum; 0 if the route is unavailable.
  std::vector<double> key_share_by_route;
  std::vector<std::uint8_t> any_member_suffices;     ///< by group, or empty; see `min_healthy`
  std::vector<DependencyState> state_by_dependency;  ///< by group
  std::vector<int> available_by_rack;
};

}  // namespace nines
