#include "topologies/features/hosting/initial_placement.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "models/mechanisms/hosting/hosting_keys.hpp"
#include "topologies/features/hosting/host_clusters.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

/// Searches for hosts on which all guests of a cluster can start.
class InitialPlacementSearch {
 public:
  /// Which guests the search may place. The others keep their `initial_host_index`.
  enum class Scope : unsigned char { guests_with_rules, guests_without_first_host };

  InitialPlacementSearch(const Topology& topology, const TopologyHostCluster& cluster,
                         const std::map<std::size_t, Topology::AutoscaledComponentInfo>& scaled,
                         Scope scope)
      : cluster_(cluster), guests_(cluster.problem.guests), placement_(cluster.problem) {
    for (std::size_t h = 0; h < cluster.hosts.size(); ++h) {
      const auto host = scaled.find(cluster.hosts[h]);
      if (host != scaled.end() && !host->second.initially_present)
        placement_.set_status(h, Placement::HostStatus::absent);
    }
    // The first of the guests that others follow needs a host, even if it is autoscaled.
    std::vector<bool> is_followed(guests_.size(), false);
    for (const PlacementProblem::Guest& guest : guests_) {
      for (const PlacementRule& rule : guest.rules) {
        const std::vector<std::size_t>& peers = cluster.problem.peer_sets[rule.peers];
        if (follows_others(rule) && !peers.empty()) is_followed[peers.front()] = true;
      }
    }
    for (std::size_t g = 0; g < guests_.size(); ++g) {
      const TopologyComponent& component = topology.components[cluster.guests[g]];
      const HostingSpec& hosting = *component.spec->runs_on;
      const bool is_free = !hosting.first_host &&
                           (scope != Scope::guests_with_rules || hosting.has_placement_rules());
      position_.push_back(component.initial_host_index);
      if (scaled.contains(cluster.guests[g]) && !is_followed[g]) {
        if (is_free && cluster.has_rules) optional_.push_back(g);
      } else if (is_free) {
        free_.push_back(g);
      } else {
        fixed_.push_back(g);
      }
    }
  }

  /// Returns a guest for which no valid host was found, or nullopt on success.
  std::optional<std::size_t> run() {
    for (const std::size_t g : fixed_) {
      if (!placement_.has_room(g, initial_host(g))) return g;
      placement_.move(g, initial_host(g));
    }
    if (const std::optional<std::size_t> stuck = place_free_guests()) return stuck;
    for (const std::size_t g : fixed_) {
      if (guests_[g].rules.empty()) continue;
      placement_.move(g, Placement::kUnplaced);
      if (placement_.violated_rule(g, initial_host(g)) != nullptr) return g;
      placement_.move(g, initial_host(g));
    }
    place_autoscaled_guests();
    return std::nullopt;
  }

  /// Returns the host of guest `g`, as a position in its `hosts`.
  std::size_t position(std::size_t g) const { return position_[g]; }

 private:
  std::size_t initial_host(std::size_t g) const { return guests_[g].hosts[position_[g]]; }

  static bool follows_others(const PlacementRule& rule) {
    return rule.kind == PlacementRule::Kind::affinity && !rule.is_own_peer;
  }

  /// Returns, by guest, a number that is higher than those of the guests that it follows.
  std::vector<int> affinity_chain_lengths() const {
    constexpr int kLongestChain = 8;
    std::vector<int> lengths(guests_.size(), 0);
    for (int pass = 0; pass < kLongestChain; ++pass) {
      for (const std::size_t g : free_) {
        for (const PlacementRule& rule : guests_[g].rules) {
          if (!follows_others(rule)) continue;
          for (const std::size_t peer : cluster_.problem.peer_sets[rule.peers])
            lengths[g] = std::max(lengths[g], lengths[peer] + 1);
        }
      }
    }
    return lengths;
  }

  /// Places each guest on its best host, and backtracks from dead ends for a limited time.
  std::optional<std::size_t> place_free_guests() {
    const std::vector<int> chain_length = affinity_chain_lengths();
    std::ranges::sort(free_, {}, [&](std::size_t g) {
      const PlacementProblem::Guest& guest = guests_[g];
      return std::tuple(chain_length[g], guest.hosts.size(), guest.preferred_hosts.empty(),
                        -guest.priority, -guest.requests[2], -guest.requests[1], g);
    });
    constexpr std::size_t kSearchEffort = 1'000'000;
    std::size_t retreats_left = kSearchEffort / (guests_.size() + cluster_.hosts.size() + 50);
    std::vector<std::size_t> hosts_tried(free_.size(), 0);
    std::size_t deepest = 0;
    for (std::size_t depth = 0; depth < free_.size();) {
      const std::size_t g = free_[depth];
      deepest = std::max(deepest, depth);
      placement_.move(g, Placement::kUnplaced);
      const Placement::Indices ranked = placement_.ranked_hosts(g);
      if (hosts_tried[depth] < ranked.size()) {
        position_[g] = ranked[hosts_tried[depth++]++];
        placement_.move(g, initial_host(g));
        continue;
      }
      if (depth == 0 || retreats_left-- == 0) return free_[deepest];
      hosts_tried[depth--] = 0;
    }
    return std::nullopt;
  }

  /// Only the first members of an autoscaled group are present at the start, so those go first. A
  /// member without a valid host leaves the one that it has when the run starts.
  void place_autoscaled_guests() {
    std::map<std::size_t, std::size_t> count_by_class;
    std::vector<std::pair<std::size_t, std::size_t>> ranked;
    for (const std::size_t g : optional_)
      ranked.emplace_back(count_by_class[guests_[g].replica_class]++, g);
    std::ranges::sort(ranked);
    for (const auto& [rank, g] : ranked) {
      const Placement::Indices best = placement_.best_hosts(g);
      if (best.empty()) continue;
      position_[g] = best.front();
      placement_.move(g, initial_host(g));
    }
  }

  const TopologyHostCluster& cluster_;
  const std::vector<PlacementProblem::Guest>& guests_;
  Placement placement_;
  std::vector<std::size_t> position_;  ///< by guest
  std::vector<std::size_t> fixed_;
  std::vector<std::size_t> free_;
  std::vector<std::size_t> optional_;  ///< autoscaled guests, which may be absent
};

bool has_required_rule(const PlacementProblem::Guest& guest) {
  return std::ranges::any_of(guest.rules, &PlacementRule::is_required);
}

void check_initial_placement(const Topology& topology, const TopologyHostCluster& cluster,
                             Diagnostics& diagnostics) {
  if (std::ranges::none_of(cluster.problem.guests, has_required_rule)) return;
  const auto scaled = topology.autoscaled_components();
  const auto search = [&](InitialPlacementSearch::Scope scope) {
    return InitialPlacementSearch(topology, cluster, scaled, scope).run();
  };
  if (!search(InitialPlacementSearch::Scope::guests_with_rules)) return;
  const auto stuck = search(InitialPlacementSearch::Scope::guests_without_first_host);
  if (!stuck) return;
  const TopologyComponent& component = topology.components[cluster.guests[*stuck]];
  const HostingSpec& runs_on = *component.spec->runs_on;
  if (runs_on.first_host) {
    return diagnostics.add_error(
        DiagnosticKind::host_capacity, runs_on.first_host.value_span,
        Message("'{}' cannot start on '{}': that breaks a required placement rule or overfills "
                "the host; without 'first_host', the rules choose one",
                component.name, runs_on.first_host->name),
        "");
  }
  const bool has_absent_host = std::ranges::any_of(component.candidate_hosts, [&](std::size_t h) {
    return scaled.contains(h) && !scaled.at(h).initially_present;
  });
  diagnostics.add_error(
      DiagnosticKind::host_capacity, component.spec->runs_on.key_span,
      Message(
          "'{}' cannot start: no host with room for it satisfies the required placement rules; {}",
          component.name,
          Message(has_absent_host
                      ? "raise 'min' in 'provisioning', since a run starts with that many hosts"
                      : "add hosts or domains, or change 'required' to 'preferred'")),
      "");
}

void check_priorities_have_an_effect(const Topology& topology, const TopologyHostCluster& cluster,
                                     Diagnostics& diagnostics) {
  const std::vector<PlacementProblem::Guest>& guests = cluster.problem.guests;
  const bool has_contention =
      cluster.problem.has_capacity_limits() || std::ranges::any_of(guests, has_required_rule);
  std::optional<double> lowest;
  for (const PlacementProblem::Guest& guest : guests) {
    if (guest.can_move) lowest = std::min(lowest.value_or(guest.priority), guest.priority);
  }
  for (std::size_t g = 0; g < guests.size(); ++g) {
    const TopologyComponent& component = topology.components[cluster.guests[g]];
    if (component.index_in_name_range > 0) continue;
    const HostingSpec& runs_on = *component.spec->runs_on;
    if (!has_contention) {
      diagnostics.add_ineffective_key_error(
          runs_on.priority,
          Message("the hosts of '{}' do not set 'room', so they are never full", component.name));
    }
    if (guests[g].preempts && guests[g].priority <= lowest) {
      diagnostics.add_ineffective_key_error(
          runs_on.preempt,
          Message("no component that can move has a lower 'priority' than '{}'", component.name));
    }
  }
}

void check_planned_moves_have_an_effect(const Topology& topology,
                                        const TopologyHostCluster& cluster,
                                        Diagnostics& diagnostics) {
  const auto maintained = topology.planned_work_by_component();
  const auto scaled = topology.autoscaled_components();
  for (std::size_t g = 0; g < cluster.guests.size(); ++g) {
    const TopologyComponent& component = topology.components[cluster.guests[g]];
    if (component.index_in_name_range > 0) continue;
    const HostingSpec& runs_on = *component.spec->runs_on;
    const PlacementProblem::Guest& guest = cluster.problem.guests[g];
    if (guest.preferred_hosts.size() == guest.hosts.size()) {
      diagnostics.add_ineffective_key_error(runs_on.preferred_hosts, "it lists all of 'hosts'");
    }
    if (guest.preferred_hosts.empty()) {
      diagnostics.add_ineffective_key_error(runs_on.failback_after, "'preferred_hosts' is not set");
    }
    const bool is_drained = std::ranges::any_of(component.candidate_hosts, [&](std::size_t host) {
      return maintained.contains(host) || scaled.contains(host);
    });
    if (guest.migrates_live && !is_drained && !runs_on.failback_after) {
      diagnostics.add_ineffective_key_error(
          runs_on.live_migration,
          Message("no host of '{}' is ever drained, and it has no 'failback_after'",
                  component.name));
    }
  }
}

/// Returns a guest on `host` that must migrate live but that no other host allows.
std::optional<std::size_t> find_guest_that_blocks_drain(const PlacementProblem& problem,
                                                        Placement placement, std::size_t host) {
  placement.set_status(host, Placement::HostStatus::down_or_draining);
  for (std::size_t g = 0; g < problem.guests.size(); ++g) {
    if (placement.host_of(g) != host || !problem.guests[g].migrates_live) continue;
    placement.move(g, Placement::kUnplaced);
    const Placement::Indices best = placement.best_hosts(g);
    if (best.empty()) return g;
    placement.move(g, problem.guests[g].hosts[best.front()]);
  }
  return std::nullopt;
}

}  // namespace

void apply_placement_rules_to_initial_hosts(Topology& topology) {
  const auto scaled = topology.autoscaled_components();
  for (const TopologyHostCluster& cluster : find_host_clusters(topology)) {
    if (!cluster.has_rules && !cluster.problem.has_capacity_limits()) continue;
    for (const auto scope : {InitialPlacementSearch::Scope::guests_with_rules,
                             InitialPlacementSearch::Scope::guests_without_first_host}) {
      InitialPlacementSearch search(topology, cluster, scaled, scope);
      if (search.run()) continue;
      for (std::size_t g = 0; g < cluster.guests.size(); ++g)
        topology.components[cluster.guests[g]].initial_host_index = search.position(g);
      break;
    }
  }
}

void check_placement_rules(const Topology& topology, Diagnostics& diagnostics) {
  const std::vector<TopologyHostCluster> clusters = find_host_clusters(topology, &diagnostics);
  if (!diagnostics.empty()) return;
  for (const TopologyHostCluster& cluster : clusters) {
    if (!cluster.needs_queue && std::ranges::none_of(cluster.guests, [&](std::size_t c) {
          const HostingSpec& runs_on = *topology.components[c].spec->runs_on;
          return runs_on.preempt.has_value() || runs_on.failback_after;
        }))
      continue;
    check_priorities_have_an_effect(topology, cluster, diagnostics);
    check_planned_moves_have_an_effect(topology, cluster, diagnostics);
    check_initial_placement(topology, cluster, diagnostics);
  }
}

void warn_about_shared_host(const Topology& topology, const TopologyGroup& group,
                            Diagnostics& diagnostics) {
  if (group.shard || group.policy->is_disk_array || group.spec.scaling) return;
  std::map<std::size_t, std::vector<const TopologyComponent*>> members_by_host;
  for (const std::size_t c : group.component_members()) {
    const TopologyComponent& member = topology.components[c];
    if (member.candidate_hosts.empty()) continue;
    if (member.spec->runs_on->has_placement_rules()) return;  // the rules decide on purpose
    members_by_host[member.candidate_hosts[member.initial_host_index]].push_back(&member);
  }
  for (const auto& [host, members] : members_by_host) {
    if (members.size() < 2) continue;
    const auto scaled = topology.autoscaled_components();
    for (const std::size_t other : members.back()->candidate_hosts) {
      // Beside a group that is spread already, a host such as node-spare-1 is empty on purpose.
      const bool is_spare =
          members_by_host.size() > 1 &&
          !is_same_series(topology.components[host].name, topology.components[other].name);
      if (members_by_host.contains(other) || scaled.contains(other) || is_spare) continue;
      return diagnostics.add_warning(
          DiagnosticKind::shared_host, group.span,
          Message("'{}' and '{}' of group '{}' both start on '{}', so its failure stops both",
                  members.front()->name, members.back()->name, group.name,
                  topology.components[host].name),
          Message("set 'first_host' of '{}' to '{}'", members.back()->name,
                  topology.components[other].name));
    }
  }
}

void warn_about_blocked_live_migration(const Topology& topology, Diagnostics& diagnostics) {
  const auto migrates_live = [](const TopologyComponent& component) {
    return !component.candidate_hosts.empty() && component.spec->runs_on->live_migration.is(true);
  };
  if (topology.planned_work.empty() || std::ranges::none_of(topology.components, migrates_live))
    return;
  const auto maintained = topology.planned_work_by_component();
  const auto scaled = topology.autoscaled_components();
  for (const TopologyHostCluster& cluster : find_host_clusters(topology)) {
    const std::vector<PlacementProblem::Guest>& guests = cluster.problem.guests;
    if (std::ranges::none_of(guests, &PlacementProblem::Guest::migrates_live)) continue;
    Placement placement(cluster.problem);
    for (std::size_t g = 0; g < guests.size(); ++g) {
      if (scaled.contains(cluster.guests[g])) continue;
      placement.move(g, guests[g].hosts[topology.components[cluster.guests[g]].initial_host_index]);
    }
    for (std::size_t h = 0; h < cluster.hosts.size(); ++h) {
      const auto entries = maintained.find(cluster.hosts[h]);
      const auto has_deadline = [](const PlannedWork* work) {
        return work->spec.deadline.has_value();
      };
      if (entries == maintained.end() || std::ranges::all_of(entries->second, has_deadline))
        continue;
      const auto stuck = find_guest_that_blocks_drain(cluster.problem, placement, h);
      if (!stuck) continue;
      const TopologyComponent& guest = topology.components[cluster.guests[*stuck]];
      return diagnostics.add_warning(
          guest.spec->runs_on->live_migration.value_span,
          Message("a drain of '{}' may never finish: no other host can take '{}' by live migration",
                  topology.components[cluster.hosts[h]].name, guest.name),
          write_hint("live_migration: false"));
    }
  }
}

}  // namespace nines
