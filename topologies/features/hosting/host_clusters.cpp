#include "topologies/features/hosting/host_clusters.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <boost/pending/disjoint_sets.hpp>

#include "engine/base/lists.hpp"
#include "models/mechanisms/hosting/hosting_keys.hpp"
#include "models/mechanisms/hosting/hosts.hpp"

namespace nines {
namespace {

using ComponentIndices = std::vector<std::size_t>;

/// Returns `name` with its last number replaced by '#', which is equal for web-1 and web-2.
std::string replica_series_of(const std::string& name) {
  const std::optional<NumberedName> parts = split_at_last_number(name);
  return parts ? fmt::format("{}#{}", parts->prefix, parts->suffix) : name;
}

/// Returns the index of `item` in `items`, to which it is added if `known` does not have it yet.
template <class Item>
std::size_t intern_item(const Item& item, std::map<Item, std::size_t>& known,
                        std::vector<Item>& items) {
  const auto [entry, is_new] = known.try_emplace(item, items.size());
  if (is_new) items.push_back(item);
  return entry->second;
}

class HostClusterFinder {
 public:
  HostClusterFinder(const Topology& topology, Diagnostics* diagnostics)
      : topology_(topology), diagnostics_(diagnostics), position_(2 * topology.components.size()) {
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      if (topology.components[c].candidate_hosts.empty()) continue;
      guests_.push_back(c);
      if (!is_guest(c)) continue;
      guests_by_series_[replica_series_of(topology.components[c].name)].push_back(c);
    }
    for (std::size_t g = 0; g < topology.groups.size(); ++g) {
      for (const std::size_t c : topology.groups[g].component_members()) {
        if (is_guest(c)) groups_by_guest_[c].push_back(g);
      }
    }
  }

  std::vector<TopologyHostCluster> find() {
    for (const std::size_t c : guests_) {
      if (is_guest(c)) resolve_rules(c);
    }
    std::vector<TopologyHostCluster> clusters = connected_clusters();
    for (TopologyHostCluster& cluster : clusters) {
      for (std::size_t h = 0; h < cluster.hosts.size(); ++h) {
        position_[host_node(cluster.hosts[h])] = h;
        cluster.problem.capacities.push_back(
            capacity_of_host(*topology_.components[cluster.hosts[h]].spec));
      }
      for (std::size_t g = 0; g < cluster.guests.size(); ++g)
        position_[guest_node(cluster.guests[g])] = g;
      add_guests(cluster);
      add_fleets(cluster);
      add_rules(cluster);
      assign_classes(cluster);
    }
    return clusters;
  }

 private:
  /// A rule in terms of components. `peers` indexes `peer_lists_`.
  struct NamedRule {
    PlacementRule rule;
    std::size_t peers = 0;
    ComponentIndices domains = {};  ///< empty: the rule compares hosts
  };

  // A virtual machine can be a guest in one cluster and a host in another.
  static std::size_t guest_node(std::size_t c) { return 2 * c; }
  static std::size_t host_node(std::size_t c) { return 2 * c + 1; }
  /// False for a fleet, which no placement rule can name.
  bool is_guest(std::size_t c) const {
    return !topology_.components[c].candidate_hosts.empty() && !topology_.components[c].is_fleet();
  }
  const HostingSpec& hosting_of(std::size_t c) const {
    return *topology_.components[c].spec->runs_on;
  }
  void report(SourceSpan span, Message message, Hint hint = {}) {
    if (diagnostics_ != nullptr && reported_offsets_.insert(span.begin).second)
      diagnostics_->add_error(span, std::move(message), std::move(hint));
  }

  /// Returns the components that a name, pattern or `domain:` set selects, sorted. `noun`
  /// is "domain", "component" or "component or group".
  const ComponentIndices& select(const LocatedName& name, const std::string& noun) {
    const auto [entry, is_new] = selections_.try_emplace({name.name, noun});
    ComponentIndices& found = entry->second;
    if (!is_new && !found.empty()) return found;
    std::vector<std::string> known;
    const auto matches = [&](const std::string& other) {
      known.push_back(other);
      return matches_glob(name.name, other);
    };
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& component = topology_.components[c];
      const bool is_domain = component.has_network_role(NetworkRole::domain);
      if (is_domain && noun != "domain" && component.name == name.name) append(found, members(c));
      if ((noun == "domain" ? is_domain : component.is_network_node()) &&
          matches(component.declared_name()))
        found.push_back(c);
    }
    const bool is_pattern = name.name.contains('*');
    for (std::size_t g = 0; noun.ends_with("group") && g < topology_.groups.size(); ++g) {
      if (!is_pattern && matches(topology_.groups[g].declared_name()))
        append(found, leaves_of_group(g));
    }
    std::ranges::sort(found);
    if (found.empty()) {
      report(name.span,
             is_pattern ? Message("no {} matches '{}'", Message(noun), name.name)
                        : Message("no {} is named '{}'", Message(noun), name.name),
             suggestion_for(name.name, known));
    }
    return found;
  }
  /// Tolerates a cycle of groups, which is reported only after the placement rules are read.
  ComponentIndices leaves_of_group(std::size_t group) const {
    ComponentIndices leaves;
    ComponentIndices groups{group};
    for (std::size_t i = 0; i < groups.size(); ++i) {
      for (const ComponentOrGroupRef member : topology_.groups[groups[i]].members)
        member.is_group ? add_unique(groups, member.index) : leaves.push_back(member.index);
    }
    return leaves;
  }
  const ComponentIndices& members(std::size_t domain) {
    if (!members_by_domain_) members_by_domain_ = topology_.members_by_domain();
    return (*members_by_domain_)[domain];
  }

  std::size_t add_peer_list(const std::set<std::size_t>& peers) {
    return intern_item(ComponentIndices(peers.begin(), peers.end()), known_peer_lists_,
                       peer_lists_);
  }
  /// Returns the replicas of `c`, including `c`, as an index into `peer_lists_`.
  std::size_t default_peers(std::size_t c) {
    const ComponentIndices& series =
        guests_by_series_[replica_series_of(topology_.components[c].name)];
    if (series.size() > 1) return intern_item(series, known_peer_lists_, peer_lists_);
    std::set<std::size_t> peers{c};
    for (const std::size_t g : groups_by_guest_[c]) {
      for (const std::size_t member : topology_.groups[g].component_members()) {
        if (is_guest(member)) peers.insert(member);
      }
    }
    return add_peer_list(peers);
  }
  std::size_t named_peers(const std::vector<LocatedName>& names) {
    std::set<std::size_t> peers;
    for (const LocatedName& name : names) {
      bool has_guest = false;
      for (const std::size_t c : select(name, "component or group")) {
        if (is_guest(c)) peers.insert(c);
        if (topology_.components[c].is_fleet()) {
          report(name.span,
                 Message("'{}' is a fleet, which a placement rule cannot count", name.name));
        }
        has_guest = has_guest || is_guest(c);
      }
      if (has_guest) continue;
      report(name.span, Message("'{}' has no 'runs_on', so a placement rule cannot count it; "
                                "to avoid a host, leave it out of 'hosts'",
                                name.name));
    }
    return add_peer_list(peers);
  }

  ComponentIndices domains_of_rule(std::size_t c, const NamesField& across) {
    std::set<std::size_t> domains;
    for (const LocatedName& name : across) {
      const ComponentIndices& found = select(name, "domain");
      if (found.empty()) return {};
      domains.insert(found.begin(), found.end());
    }
    for (const std::size_t host : topology_.components[c].candidate_hosts) {
      if (domains.empty() || diagnostics_ == nullptr) break;
      const auto count = std::ranges::count_if(
          domains, [&](std::size_t d) { return std::ranges::binary_search(members(d), host); });
      if (count == 1) continue;
      report(across.value_span,
             Message("host '{}' is in {} of the domains in 'across'; expected exactly one",
                     topology_.components[host].name, count));
    }
    return in_name_order(topology_, {domains.begin(), domains.end()});
  }

  void resolve_rules(std::size_t c) {
    const HostingSpec& hosting = hosting_of(c);
    // In the order of `PlacementRule::Kind`.
    const std::array keys{&hosting.anti_affinity, &hosting.affinity, &hosting.spread};
    for (std::size_t k = 0; k < keys.size(); ++k) {
      const MapField<PlacementRuleSpec>& key = *keys[k];
      if (!key) continue;
      const PlacementScopeSpec& s = *key->scope;
      const PlacementRule rule{.kind = static_cast<PlacementRule::Kind>(k),
                               .is_required = key->strength.is(RuleStrength::required),
                               .max_skew = s.max_skew.value_or(1),
                               .counts_down_hosts = s.counts_down_hosts.is(true)};
      NamedRule named{rule, s.peers.empty() ? default_peers(c) : named_peers(s.peers),
                      domains_of_rule(c, s.across)};
      if (diagnostics_ != nullptr && peer_lists_[named.peers] == ComponentIndices{c}) {
        diagnostics_->add_ineffective_key_error(
            key, Message("'{}' has no replicas, and 'peers' names no other component",
                         topology_.components[c].name));
      }
      rules_by_guest_[c].push_back(std::move(named));
    }
  }

  /// Returns the clusters with their `hosts` and `guests`, in the order of their first names.
  std::vector<TopologyHostCluster> connected_clusters() {
    boost::disjoint_sets_with_storage<> sets(position_.size());
    std::set<std::size_t> hosts;
    std::map<std::size_t, std::size_t> first_guest_by_peer_list;
    const ComponentIndices* previous_hosts = nullptr;
    for (const std::size_t c : guests_) {
      const ComponentIndices& candidates = topology_.components[c].candidate_hosts;
      sets.union_set(guest_node(c), host_node(candidates.front()));
      if (previous_hosts == nullptr || *previous_hosts != candidates) {  // most guests share a list
        for (const std::size_t host : candidates) sets.union_set(guest_node(c), host_node(host));
        hosts.insert(candidates.begin(), candidates.end());
      }
      previous_hosts = &candidates;
      for (const NamedRule& named : rules_by_guest_[c]) {
        const auto [first, is_new] = first_guest_by_peer_list.emplace(named.peers, c);
        sets.union_set(guest_node(c), guest_node(first->second));
        if (!is_new) continue;
        for (const std::size_t peer : peer_lists_[named.peers])
          sets.union_set(guest_node(c), guest_node(peer));
      }
    }
    for (const TopologyGroup& group : topology_.groups) {
      if (!group.spec.provisioning) continue;
      const ComponentIndices pool = group.component_members();
      hosts.insert(pool.begin(), pool.end());
      for (const std::size_t host : pool) sets.union_set(host_node(host), host_node(pool.front()));
    }
    std::vector<TopologyHostCluster> clusters;
    std::map<std::size_t, std::size_t> cluster_by_root;
    const auto cluster_of = [&](std::size_t node) -> TopologyHostCluster& {
      const auto [entry, is_new] = cluster_by_root.emplace(sets.find_set(node), clusters.size());
      return is_new ? clusters.emplace_back() : clusters[entry->second];
    };
    for (const std::size_t c : in_name_order(topology_, guests_)) {
      TopologyHostCluster& cluster = cluster_of(guest_node(c));
      is_guest(c) ? cluster.guests.push_back(c) : cluster.fleets.push_back({c});
    }
    for (const std::size_t c : in_name_order(topology_, {hosts.begin(), hosts.end()}))
      cluster_of(host_node(c)).hosts.push_back(c);
    return clusters;
  }

  ComponentIndices preferred_hosts_of(std::size_t c) {
    const TopologyComponent& component = topology_.components[c];
    std::set<std::size_t> preferred;
    for (const LocatedName& name : hosting_of(c).preferred_hosts) {
      bool has_host = false;
      for (const std::size_t host : select(name, "component")) {
        if (!contains(component.candidate_hosts, host)) continue;
        preferred.insert(position_[host_node(host)]);
        has_host = true;
      }
      if (has_host) continue;
      report(name.span,
             Message("'{}' is not among the 'hosts' of '{}'", name.name, component.name));
    }
    return {preferred.begin(), preferred.end()};
  }

  /// Leaves `hosts` empty.
  PlacementProblem::Guest describe_guest(std::size_t c) {
    const HostingSpec& s = hosting_of(c);
    return {.preferred_hosts = preferred_hosts_of(c),
            .requests = requests_of_guest(s),
            .priority = s.priority.value_or(0.0),
            .preempts = s.preempt.is(true),
            .can_move = s.moves.is(true),
            .migrates_live = s.live_migration.is(true)};
  }

  void add_fleets(TopologyHostCluster& cluster) {
    for (auto& [c, guest] : cluster.fleets) {
      guest = describe_guest(c);
      for (const std::size_t host : topology_.components[c].candidate_hosts)
        guest.hosts.push_back(position_[host_node(host)]);
    }
    // A fleet that cannot move, or has few hosts to choose from, gets its room first.
    std::ranges::stable_sort(cluster.fleets, {}, [](const TopologyHostCluster::FleetEntry& fleet) {
      return std::tuple(-fleet.guest.priority, fleet.guest.can_move, fleet.guest.hosts.size(),
                        -fleet.guest.requests[2], -fleet.guest.requests[1]);
    });
    const auto takes_new_room = [&](std::size_t c) {
      return hosting_of(c).moves.is(true) || scaled_.contains(c);
    };
    if (!cluster.fleets.empty() && cluster.problem.has_capacity_limits() &&
        std::ranges::any_of(cluster.guests, takes_new_room))
      cluster.needs_queue = true;
  }

  void add_guests(TopologyHostCluster& cluster) {
    const ComponentIndices* previous_hosts = nullptr;
    for (const std::size_t c : cluster.guests) {
      const HostingSpec& s = hosting_of(c);
      PlacementProblem::Guest guest = describe_guest(c);
      const ComponentIndices& candidates = topology_.components[c].candidate_hosts;
      if (previous_hosts != nullptr && *previous_hosts == candidates) {
        guest.hosts = cluster.problem.guests.back().hosts;
      } else {
        for (const std::size_t host : candidates) guest.hosts.push_back(position_[host_node(host)]);
      }
      previous_hosts = &candidates;
      cluster.has_rules = cluster.has_rules || s.has_placement_rules();
      cluster.needs_queue = cluster.needs_queue || cluster.has_rules || has_links_ ||
                            guest.priority != 0 || guest.migrates_live;
      cluster.problem.guests.push_back(std::move(guest));
    }
  }

  PlacementProblem::Zoning make_zoning(const TopologyHostCluster& cluster,
                                       const ComponentIndices& domains) {
    PlacementProblem::Zoning zoning{{}, domains.empty() ? cluster.hosts.size() : domains.size()};
    for (std::size_t h = 0; h < cluster.hosts.size(); ++h) {
      const auto domain = std::ranges::find_if(domains, [&](std::size_t d) {
        return std::ranges::binary_search(members(d), cluster.hosts[h]);
      });
      zoning.zone_by_host.push_back(
          domains.empty() ? h : static_cast<std::size_t>(domain - domains.begin()));
    }
    return zoning;
  }

  void add_rules(TopologyHostCluster& cluster) {
    PlacementProblem& problem = cluster.problem;
    std::map<ComponentIndices, std::size_t> known_sets;
    std::map<std::size_t, std::size_t> set_by_peer_list;
    std::map<ComponentIndices, std::size_t> zoning_by_domains;
    std::map<PlacementRule, ComponentIndices> owners_by_rule;
    for (std::size_t g = 0; g < cluster.guests.size(); ++g) {
      for (const NamedRule& named : rules_by_guest_[cluster.guests[g]]) {
        if (!set_by_peer_list.contains(named.peers)) {
          ComponentIndices peers;
          for (const std::size_t c : peer_lists_[named.peers])
            peers.push_back(position_[guest_node(c)]);
          std::ranges::sort(peers);
          set_by_peer_list[named.peers] = intern_item(peers, known_sets, problem.peer_sets);
        }
        if (zoning_by_domains.emplace(named.domains, problem.zonings.size()).second)
          problem.zonings.push_back(make_zoning(cluster, named.domains));
        PlacementRule rule = named.rule;
        rule.peers = set_by_peer_list[named.peers];
        rule.zoning = zoning_by_domains[named.domains];
        owners_by_rule[rule].push_back(g);
        rule.is_own_peer = std::ranges::binary_search(problem.peer_sets[rule.peers], g);
        problem.guests[g].rules.push_back(rule);
      }
    }
    // Anti-affinity binds both sides, so give each peer a rule against the guests that declare it.
    for (const auto& [rule, owners] : owners_by_rule) {
      if (rule.kind != PlacementRule::Kind::anti_affinity) continue;
      PlacementRule mirrored = rule;
      mirrored.peers = intern_item(owners, known_sets, problem.peer_sets);
      for (const std::size_t peer : problem.peer_sets[rule.peers]) {
        mirrored.is_own_peer = std::ranges::binary_search(owners, peer);
        add_unique(problem.guests[peer].rules, mirrored);
      }
    }
    allow_mutual_affinity(problem);
  }

  /// Lets either of two guests that follow each other go first. Otherwise both would wait forever.
  static void allow_mutual_affinity(PlacementProblem& problem) {
    for (std::size_t g = 0; g < problem.guests.size(); ++g) {
      const auto follows_this_guest = [&](std::size_t peer) {
        return std::ranges::any_of(problem.guests[peer].rules, [&](const PlacementRule& rule) {
          return rule.kind == PlacementRule::Kind::affinity && rule.is_required &&
                 std::ranges::binary_search(problem.peer_sets[rule.peers], g);
        });
      };
      for (PlacementRule& rule : problem.guests[g].rules) {
        if (rule.kind != PlacementRule::Kind::affinity || rule.is_own_peer) continue;
        rule.is_own_peer = std::ranges::all_of(problem.peer_sets[rule.peers], follows_this_guest);
      }
    }
  }

  /// Sets `replica_class`. Where different classes compete for room, a queue must decide the order.
  void assign_classes(TopologyHostCluster& cluster) {
    PlacementProblem& problem = cluster.problem;
    std::vector<ComponentIndices> sets_by_guest(problem.guests.size());
    for (std::size_t set = 0; set < problem.peer_sets.size(); ++set) {
      for (const std::size_t g : problem.peer_sets[set]) sets_by_guest[g].push_back(set);
    }
    std::map<std::size_t, ComponentIndices> guests_by_host;  // of hosts that are guests themselves
    for (const std::size_t c : guests_) {
      for (const std::size_t host : topology_.components[c].candidate_hosts) {
        if (is_guest(host)) guests_by_host[host].push_back(c);
      }
    }
    std::map<std::tuple<std::string, ComponentIndices, ComponentIndices, bool,
                        PlacementProblem::Guest, ComponentIndices, double>,
             std::size_t>
        classes;
    std::set<std::size_t> movable_classes;
    for (std::size_t g = 0; g < problem.guests.size(); ++g) {
      const std::size_t c = cluster.guests[g];
      const std::string& name = topology_.components[c].name;
      const bool is_named = depended_on_.contains({false, c});
      const double start_s = hosting_of(c).start->mean() + *hosting_of(c).reattach_s;
      const std::size_t number = classes
                                     .try_emplace({is_named ? name : replica_series_of(name),
                                                   groups_by_guest_[c], sets_by_guest[g], is_named,
                                                   problem.guests[g], guests_by_host[c], start_s},
                                                  classes.size())
                                     .first->second;
      problem.guests[g].replica_class = number;
      if (problem.guests[g].can_move) movable_classes.insert(number);
    }
    if (movable_classes.size() > 1 && problem.has_capacity_limits()) cluster.needs_queue = true;
  }

  const Topology& topology_;
  Diagnostics* diagnostics_;
  bool has_links_ = topology_.has_links();
  std::set<ComponentOrGroupRef> depended_on_ = topology_.depended_on_components_and_groups();
  std::map<std::size_t, Topology::AutoscaledComponentInfo> scaled_ =
      topology_.autoscaled_components();
  ComponentIndices guests_;    ///< single guests and fleets
  ComponentIndices position_;  ///< by `guest_node` or `host_node`: its number in its cluster
  std::map<std::string, ComponentIndices> guests_by_series_;
  std::map<std::size_t, ComponentIndices> groups_by_guest_;
  std::map<std::size_t, std::vector<NamedRule>> rules_by_guest_;
  std::vector<ComponentIndices> peer_lists_;
  std::map<ComponentIndices, std::size_t> known_peer_lists_;
  std::map<std::pair<std::string, std::string>, ComponentIndices> selections_;
  std::optional<std::map<std::size_t, ComponentIndices>> members_by_domain_;
  std::set<std::uint32_t> reported_offsets_;  ///< so that a name range reports each error once
};

}  // namespace

std::vector<TopologyHostCluster> find_host_clusters(const Topology& topology,
                                                    Diagnostics* diagnostics) {
  const bool has_hosts =
      std::ranges::any_of(topology.components,
                          [](const TopologyComponent& c) { return !c.candidate_hosts.empty(); }) ||
      std::ranges::any_of(topology.groups, [](const TopologyGroup& group) {
        return group.spec.provisioning.has_value();
      });
  if (!has_hosts) return {};
  return HostClusterFinder(topology, diagnostics).find();
}

std::vector<std::string> placement_signatures(const Topology& topology) {
  std::vector<std::string> signatures(topology.components.size());
  for (const TopologyHostCluster& cluster : find_host_clusters(topology)) {
    if (!cluster.needs_queue) continue;
    std::set<std::size_t> seen_classes;
    for (std::size_t g = 0; g < cluster.guests.size(); ++g) {
      const PlacementProblem::Guest& guest = cluster.problem.guests[g];
      signatures[cluster.guests[g]] += fmt::format(" class {}", guest.replica_class);
      if (!seen_classes.insert(guest.replica_class).second) continue;
      for (const std::size_t h : guest.preferred_hosts)
        signatures[cluster.hosts[h]] += fmt::format(" preferred by {}", guest.replica_class);
    }
  }
  return signatures;
}

bool is_before_in_name_order(std::string_view a, std::string_view b) {
  // Splits off a number, or else one character. A longer number sorts after a shorter one.
  const auto take_token = [](std::string_view& name) {
    const std::size_t digits = std::min(name.find_first_not_of("0123456789"), name.size());
    const std::string_view token = name.substr(0, std::max<std::size_t>(digits, 1));
    name.remove_prefix(token.size());
    return std::tuple(digits > 0 ? '0' : token.front(), token.size(), token);
  };
  while (!a.empty() && !b.empty()) {
    const auto first = take_token(a);
    const auto second = take_token(b);
    if (first != second) return first < second;
  }
  return a.size() < b.size();
}

std::vector<std::size_t> in_name_order(const Topology& topology,
                                       std::vector<std::size_t> components) {
  std::ranges::sort(components, is_before_in_name_order,
                    [&](std::size_t c) { return std::string_view(topology.components[c].name); });
  return components;
}

}  // namespace nines
