#include "topologies/structure/structure_function.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "models/policies/policy_keys.hpp"
#include "topologies/structure/connectivity.hpp"

namespace nines {
namespace {

constexpr int kMaxDependencyDepth = 64;

bool is_domain_only(const Topology& topology, const AnyOfDependency& clause) {
  return std::all_of(clause.begin(), clause.end(), [&](EntityRef ref) {
    return !ref.is_group && topology.components[ref.index].has_network_role(NetworkRole::domain);
  });
}

}  // namespace

struct StructureFunction::Predicates {
  std::function<bool(std::size_t)> is_usable;
  std::function<bool(std::size_t, std::size_t)> can_reach;
};

StructureFunction::StructureFunction(const Topology& topology, std::size_t service,
                                     WiringPtr wiring)
    : topology_(topology),
      service_(topology.services[service]),
      wiring_(wiring ? std::move(wiring) : std::make_shared<const Wiring>(topology)),
      terminal_index_(topology.components.size(), -1) {
  add_terminal(service_.client);
  add_dependency_terminals(service_.client, service_.dependencies);
  for (const RequestPath& path : service_.paths) {
    for (const RequestStep& step : path.steps) {
      for (const std::size_t g : step.groups) add_terminals_of(g);
    }
    is_simple_path_.push_back(is_simple_path(path));
  }
  if (wiring_->has_links) network_ = std::make_unique<ServiceConnectivity>(*this);
}

StructureFunction::~StructureFunction() = default;

const std::vector<std::size_t>& StructureFunction::carriers() const {
  return network_ ? network_->carriers() : wiring_->carriers;
}

bool StructureFunction::is_carrier(std::size_t c) const {
  return network_ && network_->is_carrier(c);
}

void StructureFunction::add_terminal(std::size_t component) {
  if (terminal_index_[component] >= 0) return;
  terminal_index_[component] = static_cast<std::int32_t>(terminals_.size());
  terminals_.push_back(component);
  add_dependency_terminals(component, topology_.components[component].dependencies);
}

void StructureFunction::add_dependency_terminals(std::size_t source,
                                                 const std::vector<AnyOfDependency>& clauses) {
  for (const AnyOfDependency& clause : clauses) {
    if (!needs_path(source, clause)) continue;
    for (const EntityRef ref : clause)
      ref.is_group ? add_terminals_of(ref.index) : add_terminal(ref.index);
  }
}

void StructureFunction::add_terminals_of(std::size_t g) {
  const TopologyGroup& group = topology_.groups[g];
  for (const EntityRef ref : serving_members(g)) {
    ref.is_group ? add_terminals_of(ref.index) : add_terminal(ref.index);
  }
  if (group.witness) add_terminal(*group.witness);
  for (const AnyOfDependency& clause : group.dependencies) {
    for (const EntityRef ref : clause)
      ref.is_group ? add_terminals_of(ref.index) : add_terminal(ref.index);
  }
}

bool StructureFunction::is_forwarder(std::size_t c) const {
  return topology_.components[c].forwards_traffic;
}

/// True for an endpoint's dependency on a network node or group. Power and links need no path.
bool StructureFunction::must_reach(std::size_t source, EntityRef target) const {
  if (!wiring_->has_links) return false;
  const TopologyComponent& component = topology_.components[source];
  if (!component.has_network_role(NetworkRole::end_point) &&
      !component.has_network_role(NetworkRole::storage) &&
      !component.has_network_role(NetworkRole::client))
    return false;
  return is_network_target(target);
}

bool StructureFunction::is_network_target(EntityRef target) const {
  if (target.is_group) return true;
  const TopologyComponent& component = topology_.components[target.index];
  return component.is_network_node();
}

/// True if each member of a group must reach a target of the group's dependency `clause`.
bool StructureFunction::group_needs_path(const AnyOfDependency& clause) const {
  return wiring_->has_links && std::any_of(clause.begin(), clause.end(),
                                           [&](EntityRef ref) { return is_network_target(ref); });
}

bool StructureFunction::needs_path(std::size_t source, const AnyOfDependency& clause) const {
  return std::any_of(clause.begin(), clause.end(),
                     [&](EntityRef ref) { return must_reach(source, ref); });
}

std::size_t StructureFunction::required_count(std::size_t g, bool for_reads) const {
  const GroupStructure& structure = topology_.groups[g].structure;
  return for_reads ? structure.min_healthy_for_reads : structure.min_healthy;
}

std::vector<int> StructureFunction::member_votes(std::size_t g, bool for_reads) const {
  const TopologyGroup& group = topology_.groups[g];
  const bool reads_any =
      for_reads && group.settings.has("reads") && group.settings.text("reads") == "any";
  const bool reads_count_all_members = for_reads && group.structure.min_healthy > 1;
  if (!group.structure.counts_for_writes.empty() && !reads_any && !reads_count_all_members)
    return group.structure.counts_for_writes;
  return nines::member_votes(topology_.groups[g].settings, serving_members(g).size());
}

const std::vector<EntityRef>& StructureFunction::serving_members(std::size_t g) const {
  const TopologyGroup& group = topology_.groups[g];
  return group.shard && group.shard->key_placement ? group.shard->key_placement->members
                                                   : group.members;
}

bool StructureFunction::has_majority(std::size_t g, const std::vector<std::uint8_t>& member_up,
                                     bool witness_up) const {
  const TopologyGroup& group = topology_.groups[g];
  const std::vector<int> votes_by_member = nines::member_votes(group.settings, member_up.size());
  std::size_t votes = witness_up ? 1 : 0;
  for (std::size_t m = 0; m < member_up.size(); ++m)
    votes += member_up[m] != 0 ? static_cast<std::size_t>(votes_by_member[m]) : 0;
  return votes >= group.structure.majority_votes;
}

std::size_t StructureFunction::available_count(std::size_t g,
                                               const std::vector<std::uint8_t>& member_up,
                                               bool for_reads) const {
  const TopologyGroup& group = topology_.groups[g];
  if (!group.shard || !group.shard->key_placement) {
    const std::vector<int> votes = member_votes(g, for_reads);
    std::size_t count = 0;
    for (std::size_t m = 0; m < member_up.size(); ++m) {
      if (member_up[m] != 0) count += static_cast<std::size_t>(votes[m]);
    }
    return count;
  }
  // The worst-hit key loses one replica in each rack with a missing member, and more if keys have
  // several replicas in one rack.
  const ShardKeyPlacement& keys = *group.shard->key_placement;
  std::vector<std::size_t> missing(keys.rack_count, 0);
  for (std::size_t m = 0; m < member_up.size(); ++m)
    missing[keys.rack_of_member[m]] += member_up[m] == 0 ? 1 : 0;
  std::size_t hit_racks = 0;
  std::size_t more_missing = 0;
  for (const std::size_t in_rack : missing) {
    hit_racks += in_rack > 0 ? 1 : 0;
    more_missing += in_rack > 0 ? in_rack - 1 : 0;
  }
  const std::size_t surplus =
      keys.replication_factor > keys.rack_count ? keys.replication_factor - keys.rack_count : 0;
  return keys.replication_factor -
         std::min(keys.replication_factor, hit_racks + std::min(more_missing, surplus));
}

bool StructureFunction::is_working(std::size_t c, const ComponentStates& up) const {
  const TopologyComponent& component = topology_.components[c];
  if (up[c] == 0) return false;
  for (const std::size_t domain : component.domains) {
    if (!is_working(domain, up)) return false;
  }
  for (const AnyOfDependency& clause : component.dependencies) {
    if (!is_domain_only(topology_, clause)) continue;
    if (std::none_of(clause.begin(), clause.end(),
                     [&](EntityRef ref) { return is_working(ref.index, up); })) {
      return false;
    }
  }
  return true;
}

bool StructureFunction::is_usable(std::size_t c, const ComponentStates& up) const {
  return is_usable_at(c, up, 0);
}

bool StructureFunction::is_usable_at(std::size_t c, const ComponentStates& up, int depth) const {
  CHECK(depth < kMaxDependencyDepth, "needs that go round");
  const TopologyComponent& component = topology_.components[c];
  if (!is_working(c, up)) return false;
  if (!component.hosts.empty()) {
    // With `moves`, any usable host will do. Otherwise the component needs its first host.
    const Settings& runs_on = component.settings->map("runs_on");
    const std::size_t home_host = component.hosts[component.initial_host];
    const bool has_host =
        runs_on.boolean("moves")
            ? std::any_of(component.hosts.begin(), component.hosts.end(),
                          [&](std::size_t h) { return is_usable_at(h, up, depth + 1); })
            : is_usable_at(home_host, up, depth + 1);
    if (!has_host) return false;
  }
  for (const AnyOfDependency& clause : component.dependencies) {
    if (needs_path(c, clause)) continue;
    if (std::none_of(clause.begin(), clause.end(), [&](EntityRef ref) {
          return ref.is_group ? is_group_usable(ref.index, up, depth + 1)
                              : is_usable_at(ref.index, up, depth + 1);
        })) {
      return false;
    }
  }
  return true;
}

/// True if enough members of the group are usable, regardless of network paths.
bool StructureFunction::is_group_usable(std::size_t g, const ComponentStates& up, int depth) const {
  const TopologyGroup& group = topology_.groups[g];
  std::vector<std::uint8_t> member_up;
  for (const EntityRef ref : serving_members(g)) {
    const bool is_up = ref.is_group ? is_group_usable(ref.index, up, depth + 1)
                                    : is_usable_at(ref.index, up, depth + 1);
    member_up.push_back(is_up ? 1 : 0);
  }
  if (available_count(g, member_up) < required_count(g)) return false;
  if (!has_majority(g, member_up, group.witness && is_usable_at(*group.witness, up, depth + 1)))
    return false;
  return std::all_of(group.dependencies.begin(), group.dependencies.end(),
                     [&](const AnyOfDependency& clause) {
                       return group_needs_path(clause) ||
                              std::any_of(clause.begin(), clause.end(), [&](EntityRef ref) {
                                return ref.is_group ? is_group_usable(ref.index, up, depth + 1)
                                                    : is_usable_at(ref.index, up, depth + 1);
                              });
                     });
}

bool StructureFunction::is_client_usable(const ComponentStates& up) const {
  for (const AnyOfDependency& clause : service_.dependencies) {
    if (needs_path(service_.client, clause)) continue;
    if (std::none_of(clause.begin(), clause.end(), [&](EntityRef ref) {
          return ref.is_group ? is_group_usable(ref.index, up, 0) : is_usable(ref.index, up);
        })) {
      return false;
    }
  }
  return is_usable(service_.client, up);
}

void StructureFunction::add_clause_support(const AnyOfDependency& clause,
                                           SupportMap& visited) const {
  for (const EntityRef ref : clause) {
    if (!ref.is_group) {
      add_support(ref.index, true, visited);
      continue;
    }
    add_clause_support(serving_members(ref.index), visited);
    if (const auto& witness = topology_.groups[ref.index].witness)
      add_support(*witness, true, visited);
    for (const AnyOfDependency& inner : topology_.groups[ref.index].dependencies)
      add_clause_support(inner, visited);
  }
}

void StructureFunction::add_support(std::size_t c, bool recursive, SupportMap& visited) const {
  const auto [entry, is_new] = visited.emplace(c, recursive);
  if (!is_new && (entry->second || !recursive)) return;
  entry->second = recursive;
  const TopologyComponent& component = topology_.components[c];
  for (const std::size_t domain : component.domains) add_support(domain, false, visited);
  for (const AnyOfDependency& clause : component.dependencies) {
    if (is_domain_only(topology_, clause) || (recursive && !needs_path(c, clause))) {
      add_clause_support(clause, visited);
    }
  }
  for (const std::size_t host : component.hosts) {
    if (recursive) add_support(host, true, visited);
  }
}

namespace {

std::vector<std::size_t> support_components(const std::map<std::size_t, bool>& visited) {
  std::vector<std::size_t> list;
  for (const auto& [component, is_recursive] : visited) list.push_back(component);
  return list;
}

}  // namespace

std::vector<std::size_t> StructureFunction::working_support(std::size_t c) const {
  SupportMap visited;
  add_support(c, false, visited);
  return support_components(visited);
}

std::vector<std::size_t> StructureFunction::usable_support(std::size_t c) const {
  SupportMap visited;
  add_support(c, true, visited);
  return support_components(visited);
}

std::vector<std::size_t> StructureFunction::client_support() const {
  SupportMap visited;
  add_support(service_.client, true, visited);
  for (const AnyOfDependency& clause : service_.dependencies) {
    if (!needs_path(service_.client, clause)) add_clause_support(clause, visited);
  }
  return support_components(visited);
}

// ---- Request paths

namespace {

/// Decides whether a request path is available, given which terminals are usable and connected.
class PathEvaluator {
 public:
  using UsableFn = std::function<bool(std::size_t)>;
  using ReachFn = std::function<bool(std::size_t, std::size_t)>;
  PathEvaluator(const StructureFunction& function, bool for_reads, const UsableFn& is_usable,
                const ReachFn& can_reach)
      : function_(function),
        for_reads_(for_reads),
        topology_(function.topology()),
        is_usable_(is_usable),
        can_reach_(can_reach),
        can_serve_cache_(function.terminals().size(), Cached::unknown) {}

  /// True if the component is usable and can reach its network dependencies.
  bool can_serve(std::size_t c) {
    Cached& cached = can_serve_cache_[function_.terminal_index(c)];
    if (cached == Cached::unknown) {
      cached = Cached::no;  // breaks cycles, though validation already rejects them
      cached = is_usable_(c) && reaches_dependencies(c, topology_.components[c].dependencies)
                   ? Cached::yes
                   : Cached::no;
    }
    return cached == Cached::yes;
  }

  bool reaches_dependencies(std::size_t source, const std::vector<AnyOfDependency>& clauses) {
    return std::all_of(clauses.begin(), clauses.end(), [&](const AnyOfDependency& clause) {
      return !function_.needs_path(source, clause) || satisfies_clause(source, clause);
    });
  }

  /// Prunes members cut off from a neighbouring step until stable; true if every step survives.
  bool is_available(const RequestPath& path, std::size_t client, std::string* reason) {
    std::vector<std::vector<std::set<std::size_t>>> alive;  // indexed by step, then by group
    for (const RequestStep& step : path.steps) {
      alive.emplace_back();
      for (const std::size_t g : step.groups) {
        std::set<std::size_t> leaves;
        collect_serving(g, leaves, for_reads_);
        alive.back().push_back(std::move(leaves));
      }
    }
    if (reason != nullptr) {
      for (std::size_t i = 0; i < alive.size() && reason->empty(); ++i) {
        for (std::size_t k = 0; k < alive[i].size() && reason->empty(); ++k) {
          const std::size_t g = path.steps[i].groups[k];
          if (path.steps[i].kind != RequestStep::Kind::any)
            *reason = explain_shortfall(g, alive[i][k]);
        }
      }
    }
    for (bool changed = true; changed;) {
      changed = false;
      for (std::size_t i = 0; i < alive.size(); ++i) {
        for (std::size_t k = 0; k < alive[i].size(); ++k) {
          std::set<std::size_t> kept;
          for (const std::size_t leaf : alive[i][k]) {
            const bool has_upstream = i == 0 ? can_reach_(client, leaf)
                                             : reaches_step(leaf, path.steps[i - 1], alive[i - 1]);
            const bool has_downstream =
                i + 1 == alive.size() || reaches_step(leaf, path.steps[i + 1], alive[i + 1]);
            if (has_upstream && has_downstream) kept.insert(leaf);
          }
          const std::size_t g = path.steps[i].groups[k];
          if (prune_and_count(g, kept, for_reads_) < min_to_reach(g, for_reads_)) kept.clear();
          if (kept.size() != alive[i][k].size()) {
            alive[i][k] = std::move(kept);
            changed = true;
          }
        }
      }
    }
    for (std::size_t i = 0; i < alive.size(); ++i) {
      const bool is_any_step = path.steps[i].kind == RequestStep::Kind::any;
      const auto is_alive = [](const std::set<std::size_t>& leaves) { return !leaves.empty(); };
      if (is_any_step ? std::none_of(alive[i].begin(), alive[i].end(), is_alive)
                      : !std::all_of(alive[i].begin(), alive[i].end(), is_alive)) {
        if (reason != nullptr && reason->empty()) {
          *reason = fmt::format("no path from '{}' through all groups is left",
                                topology_.components[client].name);
        }
        return false;
      }
    }
    return true;
  }

 private:
  enum class Cached : unsigned char { unknown, no, yes };

  /// True if `source` can reach `target`, or `target` is not a network node.
  bool is_accessible(std::size_t source, std::size_t target) const {
    const TopologyComponent& component = topology_.components[target];
    if (!component.is_network_node()) return true;
    return can_reach_(source, target);
  }

  bool can_reach_group(std::size_t source, std::size_t g) {
    std::set<std::size_t> leaves;
    collect_serving(g, leaves);
    std::erase_if(leaves, [&](std::size_t leaf) { return !is_accessible(source, leaf); });
    return prune_and_count(g, leaves) >= min_to_reach(g);
  }

  bool satisfies_clause(std::size_t source, const AnyOfDependency& clause) {
    return std::any_of(clause.begin(), clause.end(), [&](EntityRef ref) {
      return ref.is_group ? can_reach_group(source, ref.index)
                          : is_accessible(source, ref.index) && can_serve(ref.index);
    });
  }

  /// True if the serving member must reach its peers, so that a caller needs to reach only it.
  bool has_coordinator(std::size_t g) const {
    const TopologyGroup& group = topology_.groups[g];
    return group.structure.member_must_reach_peers &&
           !(group.shard && group.shard->key_placement) && function_.wiring().has_links;
  }
  std::size_t min_to_reach(std::size_t g, bool for_reads = false) const {
    return has_coordinator(g) ? 1 : function_.required_count(g, for_reads);
  }

  /// Returns why too few members of the group can serve; empty if enough can.
  std::string explain_shortfall(std::size_t g, std::set<std::size_t> serving) {
    if (prune_and_count(g, serving, for_reads_) >= min_to_reach(g, for_reads_)) return {};
    const TopologyGroup& group = topology_.groups[g];
    std::set<std::size_t> usable;
    collect_usable(g, usable);
    const std::size_t count = prune_and_count(g, usable, for_reads_);
    if (count >= function_.required_count(g, for_reads_))
      return fmt::format("no member of '{}' reaches enough of the others", group.name);
    return fmt::format("'{}' is left with {} of the {} {} that it needs", group.name, count,
                       function_.required_count(g, for_reads_),
                       group.settings.has("votes") ? "votes" : "members");
  }

  /// True if the member `leaf` reaches enough peers for the group's majority and acknowledgements.
  bool reaches_quorum(std::size_t leaf, std::size_t g, bool for_reads) {
    std::vector<std::uint8_t> member_up;
    for (const EntityRef ref : function_.serving_members(g)) {
      std::set<std::size_t> nested_leaves;
      if (ref.is_group) collect_serving(ref.index, nested_leaves);
      const bool is_up =
          ref.is_group ? prune_and_count(ref.index, nested_leaves) >= min_to_reach(ref.index)
                       : can_serve(ref.index) && (ref.index == leaf || can_reach_(leaf, ref.index));
      member_up.push_back(is_up ? 1 : 0);
    }
    if (has_coordinator(g) &&
        function_.available_count(g, member_up, for_reads) < function_.required_count(g, for_reads))
      return false;
    const TopologyGroup& group = topology_.groups[g];
    const bool reads_from_any =
        for_reads && group.settings.has("reads") && group.settings.text("reads") == "any";
    const bool witness_up =
        group.witness && can_serve(*group.witness) && can_reach_(leaf, *group.witness);
    return reads_from_any || (for_reads && group.settings.has("read_quorum")) ||
           function_.has_majority(g, member_up, witness_up);
  }

  /// Adds to `leaves` the components of group `g` that can serve, including the quorum check.
  void collect_serving(std::size_t g, std::set<std::size_t>& leaves, bool for_reads = false) {
    collect_usable(g, leaves);
    if (topology_.groups[g].structure.majority_votes == 0 && !has_coordinator(g)) return;
    std::erase_if(leaves, [&](std::size_t leaf) { return !reaches_quorum(leaf, g, for_reads); });
  }

  void collect_usable(std::size_t g, std::set<std::size_t>& leaves) {
    const TopologyGroup& group = topology_.groups[g];
    for (const EntityRef ref : function_.serving_members(g)) {
      std::set<std::size_t> nested_leaves;
      if (ref.is_group) {
        collect_serving(ref.index, nested_leaves);
      } else if (can_serve(ref.index)) {
        nested_leaves.insert(ref.index);
      }
      for (const std::size_t leaf : nested_leaves) {
        const bool has_dependencies = std::all_of(
            group.dependencies.begin(), group.dependencies.end(),
            [&](const AnyOfDependency& clause) { return satisfies_clause(leaf, clause); });
        if (has_dependencies) leaves.insert(leaf);  // a group's dependencies apply to each member
      }
    }
  }

  /// Removes the leaves of unavailable nested groups, and returns the `available_count` of `g`.
  std::size_t prune_and_count(std::size_t g, std::set<std::size_t>& leaves,
                              bool for_reads = false) const {
    std::vector<std::uint8_t> member_up;
    for (const EntityRef ref : function_.serving_members(g)) {
      const bool is_up = ref.is_group
                             ? prune_and_count(ref.index, leaves) >= min_to_reach(ref.index)
                             : leaves.count(ref.index) > 0;
      if (ref.is_group && !is_up) remove_leaves(ref.index, leaves);
      member_up.push_back(is_up ? 1 : 0);
    }
    return function_.available_count(g, member_up, for_reads);
  }

  void remove_leaves(std::size_t g, std::set<std::size_t>& leaves) const {
    for (const EntityRef ref : function_.serving_members(g)) {
      ref.is_group ? remove_leaves(ref.index, leaves) : static_cast<void>(leaves.erase(ref.index));
    }
  }

  bool reaches_step(std::size_t leaf, const RequestStep& step,
                    const std::vector<std::set<std::size_t>>& groups) const {
    const auto reaches_any = [&](const std::set<std::size_t>& leaves) {
      return std::any_of(leaves.begin(), leaves.end(),
                         [&](std::size_t other) { return can_reach_(leaf, other); });
    };
    return step.kind == RequestStep::Kind::any
               ? std::any_of(groups.begin(), groups.end(), reaches_any)
               : std::all_of(groups.begin(), groups.end(), reaches_any);
  }

  const StructureFunction& function_;
  bool for_reads_;
  const Topology& topology_;
  const UsableFn& is_usable_;
  const ReachFn& can_reach_;
  std::vector<Cached> can_serve_cache_;
};

}  // namespace

bool StructureFunction::is_simple_path(const RequestPath& path) const {
  if (path.steps.size() != 1 || path.steps[0].groups.size() != 1) return false;
  const auto needs_no_path = [&](std::size_t c, const std::vector<AnyOfDependency>& clauses) {
    return std::none_of(clauses.begin(), clauses.end(),
                        [&](const AnyOfDependency& clause) { return needs_path(c, clause); });
  };
  const std::size_t g = path.steps[0].groups[0];
  const std::vector<EntityRef>& members = serving_members(g);
  const GroupStructure& structure = topology_.groups[g].structure;
  if (structure.majority_votes > 0 || structure.member_must_reach_peers) return false;
  return topology_.groups[g].dependencies.empty() &&
         needs_no_path(service_.client, service_.dependencies) &&
         std::all_of(members.begin(), members.end(), [&](EntityRef member) {
           return !member.is_group &&
                  needs_no_path(member.index, topology_.components[member.index].dependencies);
         });
}

bool StructureFunction::reaches_enough(std::size_t g, bool for_reads,
                                       const Predicates& state) const {
  std::vector<std::uint8_t> member_up;
  for (const EntityRef member : serving_members(g)) {
    const bool is_up =
        state.is_usable(member.index) && state.can_reach(service_.client, member.index);
    member_up.push_back(is_up ? 1 : 0);
  }
  return available_count(g, member_up, for_reads) >= required_count(g, for_reads);
}

bool StructureFunction::is_path_available(const RequestPath& path, const Predicates& state,
                                          std::string* reason) const {
  // Storage without links is direct-attached, so every component can reach it.
  const std::function<bool(std::size_t, std::size_t)> reach = [&](std::size_t a, std::size_t b) {
    if (!wiring_->has_links) return true;
    const auto is_direct_attached = [&](std::size_t c) {
      return topology_.components[c].has_network_role(NetworkRole::storage) &&
             wiring_->links_by_component[c].empty();
    };
    return is_direct_attached(a) || is_direct_attached(b) || state.can_reach(a, b);
  };
  const bool for_reads = path.request_class == RequestClass::reads;
  if (reason == nullptr &&
      is_simple_path_[static_cast<std::size_t>(&path - service_.paths.data())]) {
    return state.is_usable(service_.client) &&
           reaches_enough(path.steps[0].groups[0], for_reads, {state.is_usable, reach});
  }
  PathEvaluator evaluator(*this, for_reads, state.is_usable, reach);
  if (!state.is_usable(service_.client) ||
      !evaluator.reaches_dependencies(service_.client, service_.dependencies)) {
    if (reason != nullptr) {
      *reason = fmt::format("'{}' does not have what it needs",
                            topology_.components[service_.client].name);
    }
    return false;
  }
  return evaluator.is_available(path, service_.client, reason);
}

namespace {

/// True if the path receives requests. In a service without a workload, every path counts.
bool carries_load(const TopologyService& service, const RequestPath& path) {
  return !service.has_workload() || path.offered_per_s > 0;
}

}  // namespace

/// True if all paths are available or, with `serves_at_least`, enough of both reads and writes.
bool StructureFunction::are_paths_available(const Predicates& state) const {
  const Setting& min_served_setting = service_.settings.at("serves_at_least");
  const bool allows_partial = service_.has_workload() && !min_served_setting.is_default;
  std::map<RequestClass, std::pair<double, double>> rates;  // (offered, served) per second
  for (const RequestPath& path : service_.paths) {
    if (!carries_load(service_, path)) continue;
    const bool is_available = is_path_available(path, state, nullptr);
    if (!is_available && !allows_partial) return false;
    auto& [offered_per_s, served_per_s] = rates[path.request_class];
    offered_per_s += path.offered_per_s;
    served_per_s += is_available ? path.offered_per_s : 0.0;
  }
  constexpr double kTolerance = 1e-9;
  return std::all_of(rates.begin(), rates.end(), [&](const auto& entry) {
    const auto& [offered_per_s, served_per_s] = entry.second;
    const double min_fraction = service_.settings.number("serves_at_least");
    return !allows_partial ||
           (served_per_s > 0 && served_per_s >= min_fraction * offered_per_s * (1 - kTolerance));
  });
}

std::optional<std::size_t> StructureFunction::sole_group() const {
  const bool has_one_simple_path = service_.paths.size() == 1 && is_simple_path_[0];
  if (!has_one_simple_path || !carries_load(service_, service_.paths[0])) return std::nullopt;
  return service_.paths[0].steps[0].groups[0];
}

bool StructureFunction::is_available(const ComponentStates& up) const {
  if (network_) network_->update(up);
  const Predicates state{
      [&](std::size_t c) { return c == service_.client ? is_client_usable(up) : is_usable(c, up); },
      [&](std::size_t a, std::size_t b) { return (*network_)(a, b); }};
  return are_paths_available(state);
}

std::vector<std::uint8_t> StructureFunction::reachable_from_client(
    const std::vector<std::size_t>& components, const ComponentStates& up) const {
  if (network_) network_->update(up);
  std::vector<std::uint8_t> reachable;
  for (const std::size_t c : components) {
    const bool is_up = is_usable(c, up) && (!network_ || (*network_)(service_.client, c));
    reachable.push_back(is_up ? 1 : 0);
  }
  return reachable;
}

std::string StructureFunction::explain_outage(const ComponentStates& up) const {
  if (network_) network_->update(up);
  const Predicates state{
      [&](std::size_t c) { return c == service_.client ? is_client_usable(up) : is_usable(c, up); },
      [&](std::size_t a, std::size_t b) { return (*network_)(a, b); }};
  for (const RequestPath& path : service_.paths) {
    std::string reason;
    if (carries_load(service_, path) && !is_path_available(path, state, &reason)) return reason;
  }
  return {};
}

bool StructureFunction::is_available_given(
    const std::vector<std::uint8_t>& usable,
    const std::function<bool(std::size_t, std::size_t)>& can_reach) const {
  const Predicates state{
      [&](std::size_t c) { return usable[static_cast<std::size_t>(terminal_index_[c])] != 0; },
      [&](std::size_t a, std::size_t b) {
        return a == b || can_reach(static_cast<std::size_t>(terminal_index_[a]),
                                   static_cast<std::size_t>(terminal_index_[b]));
      }};
  return are_paths_available(state);
}

}  // namespace nines
