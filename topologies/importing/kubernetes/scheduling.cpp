#include "topologies/importing/kubernetes/scheduling.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "engine/base/lists.hpp"
#include "models/mechanisms/hosting/placement.hpp"

namespace nines::kubernetes {
namespace {

/// Places the pods one by one with the simulation's own `Placement`. Like the Kubernetes scheduler,
/// it never moves a pod to make room for another.
class InitialPodScheduler {
 public:
  InitialPodScheduler(const Cluster& cluster, const NodePool& pool, PodSchedule& schedule)
      : cluster_(cluster), schedule_(schedule) {
    problem_.capacities.resize(pool.nodes.size(), {1e9, 0, 0});
    problem_.zonings = {{{}, pool.nodes.size()}, {{}, pool.zones.size()}};
    for (std::size_t n = 0; n < pool.nodes.size(); ++n) {
      problem_.zonings[0].zone_by_host.push_back(n);
      problem_.zonings[1].zone_by_host.push_back(pool.nodes[n].zone);
      node_indices_[pool.nodes[n].name] = n;
    }
    for (const auto& [w, scheduled] : schedule) add_guests(w, scheduled);
    for (const auto& [w, scheduled] : schedule) {
      for (const PodRule& rule : scheduled.rules) add_rule(w, rule);
    }
  }

  /// Fills `pod_nodes`. Returns false if the required rules leave a workload without any pod, or
  /// if a later pod breaks the rule of an earlier one.
  bool run() {
    Placement placement(problem_);
    for (const std::size_t w : scheduling_order()) place_pods(w, placement);
    for (std::size_t g = 0; g < problem_.guests.size(); ++g) {
      const std::size_t node = placement.host_of(g);
      if (node == Placement::kUnplaced) continue;
      placement.move(g, Placement::kUnplaced);
      if (!placement.allows(g, node)) return false;
      placement.move(g, node);
    }
    return std::ranges::none_of(schedule_,
                                [](const auto& it) { return it.second.pod_nodes.empty(); });
  }

 private:
  void add_guests(std::size_t w, const ScheduledWorkload& scheduled) {
    const Workload& workload = cluster_.workloads[w];
    const std::vector<std::size_t>& nodes = scheduled.eligible_nodes;
    const bool is_daemon = workload.kind == "DaemonSet";
    const std::size_t count =
        is_daemon ? nodes.size() : static_cast<std::size_t>(workload.replicas);
    for (std::size_t pod = 0; pod < count; ++pod) {
      guests_[w].push_back(problem_.guests.size());
      problem_.guests.push_back(
          {.hosts = is_daemon ? std::vector{nodes[pod]} : nodes, .requests = {1, 0, 0}});
    }
  }

  std::size_t peer_set_of(const WorkloadSet& workloads) {
    const auto [found, is_new] = peer_sets_.try_emplace(workloads, problem_.peer_sets.size());
    if (is_new) {
      std::vector<std::size_t>& peers = problem_.peer_sets.emplace_back();
      for (const std::size_t w : workloads) append(peers, guests_[w]);
    }
    return found->second;
  }

  void add_rule(std::size_t w, const PodRule& rule) {
    using Kind = nines::PlacementRule::Kind;
    nines::PlacementRule compiled{.kind = rule.kind == PodRule::Kind::spread ? Kind::spread
                                          : rule.kind == PodRule::Kind::affinity
                                              ? Kind::affinity
                                              : Kind::anti_affinity,
                                  .is_required = rule.is_required,
                                  .peers = peer_set_of(rule.peers),
                                  .zoning = rule.is_across_zones ? 1U : 0U,
                                  .max_skew = rule.max_skew,
                                  .is_own_peer = contains(rule.peers, w)};
    for (const std::size_t g : guests_[w]) problem_.guests[g].rules.push_back(compiled);
    if (compiled.kind != Kind::anti_affinity || !rule.is_required) return;
    compiled.peers = peer_set_of({w});  // anti-affinity binds both sides
    for (const std::size_t peer : rule.peers) {
      if (peer == w) continue;
      for (const std::size_t g : guests_[peer]) problem_.guests[g].rules.push_back(compiled);
    }
  }

  /// Volumes come early, so that their zones do not depend on the replicas of other workloads.
  WorkloadSet scheduling_order() const {
    std::vector<std::tuple<bool, bool, bool, bool, bool, std::size_t>> ranked;
    for (const auto& [w, scheduled] : schedule_) {
      const Workload& workload = cluster_.workloads[w];
      const bool follows_others =
          std::ranges::any_of(scheduled.rules, [&own = w](const PodRule& rule) {
            return rule.kind == PodRule::Kind::affinity && !rule.counts_only(own);
          });
      ranked.emplace_back(workload.kind != "DaemonSet", follows_others,
                          workload.pod_node_names.empty(), !workload.has_persistent_volume,
                          workload.replicas > 1, w);
    }
    std::ranges::sort(ranked);
    WorkloadSet order;
    for (const auto& rank : ranked) order.push_back(std::get<std::size_t>(rank));
    return order;
  }

  /// Returns the nodes of the listed Pods. Pods that share a node come last, since a ReplicaSet
  /// removes them first when it scales down to an autoscaler's minimum.
  std::vector<std::size_t> listed_pod_nodes(const Workload& workload) const {
    std::map<std::size_t, int> counts;
    std::vector<std::pair<int, std::size_t>> ranked;
    for (const std::string& name : workload.pod_node_names) {
      if (const auto node = node_indices_.find(name); node != node_indices_.end())
        ranked.emplace_back(counts[node->second]++, node->second);
    }
    std::ranges::sort(ranked);
    std::vector<std::size_t> nodes;
    for (const auto& [rank, node] : ranked) nodes.push_back(node);
    return nodes;
  }

  void place_pods(std::size_t w, Placement& placement) {
    ScheduledWorkload& scheduled = schedule_.at(w);
    scheduled.pod_nodes.clear();
    const std::vector<std::size_t> listed = listed_pod_nodes(cluster_.workloads[w]);
    for (std::size_t pod = 0; pod < guests_[w].size(); ++pod) {
      const std::size_t g = guests_[w][pod];
      const std::vector<std::size_t>& hosts = problem_.guests[g].hosts;
      if (pod < listed.size() && contains(hosts, listed[pod]) && placement.allows(g, listed[pod])) {
        placement.move(g, listed[pod]);
        scheduled.has_fixed_start = true;
      } else if (const Placement::Indices best = placement.best_hosts(g); !best.empty()) {
        placement.move(g, hosts[best.front()]);
      } else {
        continue;
      }
      scheduled.pod_nodes.push_back(placement.host_of(g));
    }
  }

  const Cluster& cluster_;
  PodSchedule& schedule_;
  PlacementProblem problem_;
  std::map<std::string, std::size_t> node_indices_;
  std::map<std::size_t, std::vector<std::size_t>> guests_;  ///< by workload
  std::map<WorkloadSet, std::size_t> peer_sets_;
};

/// Turns the required rules between different workloads into preferences. The rules that remain
/// always allow a first pod.
void relax_rules_between_workloads(const Cluster& cluster, PodSchedule& schedule,
                                   Messages& messages) {
  for (auto& [w, scheduled] : schedule) {
    for (PodRule& rule : scheduled.rules) {
      if (!rule.is_required || rule.counts_only(w)) continue;
      rule = {rule.kind, false, rule.is_across_zones, rule.peers};
      messages.warn(
          cluster.workloads[w].origin,
          "no placement was found for the required rules of {}, so pods may stay Pending; "
          "the rules are simulated as preferences",
          cluster.workloads[w].name);
    }
  }
}

void fix_start_of_related_workloads(PodSchedule& schedule) {
  for (auto& [w, scheduled] : schedule) {
    for (const PodRule& rule : scheduled.rules) {
      if (!rule.is_required || rule.counts_only(w)) continue;
      scheduled.has_fixed_start = true;
      for (const std::size_t peer : rule.peers) schedule.at(peer).has_fixed_start = true;
    }
  }
}

}  // namespace

PodSchedule schedule_pods(const Cluster& cluster, const WorkloadSet& simulated,
                          const NodePool& pool, Messages& messages) {
  PodSchedule schedule;
  for (const std::size_t w : simulated) {
    schedule[w] = {eligible_nodes(pool, cluster.workloads[w], messages),
                   translate_pod_rules(cluster, w, simulated, pool, messages)};
  }
  if (!InitialPodScheduler(cluster, pool, schedule).run()) {
    relax_rules_between_workloads(cluster, schedule, messages);
    InitialPodScheduler(cluster, pool, schedule).run();
  }
  fix_start_of_related_workloads(schedule);
  for (auto& [w, scheduled] : schedule) {
    const Workload& workload = cluster.workloads[w];
    if (scheduled.pod_nodes.size() == 1)
      std::erase_if(scheduled.rules, [&own = w](const PodRule& r) { return r.counts_only(own); });
    if (workload.kind == "DaemonSet" ||
        std::cmp_equal(scheduled.pod_nodes.size(), workload.replicas))
      continue;
    messages.warn(
        workload.origin,
        "some pods of {} stay Pending, because no node satisfies their required placement "
        "rules; only the running pods are simulated",
        workload.name,
        pool.is_assumed ? "give the size of your cluster with --nodes and --zones" : "");
  }
  return schedule;
}

std::vector<std::size_t> reachable_nodes(const Workload& workload,
                                         const ScheduledWorkload& scheduled, const NodePool& pool,
                                         std::size_t first_node) {
  if (workload.kind == "DaemonSet" || workload.kind == "Pod") return {first_node};
  std::vector<std::size_t> nodes = scheduled.eligible_nodes;
  if (workload.has_persistent_volume) {
    std::erase_if(nodes,
                  [&](std::size_t n) { return pool.nodes[n].zone != pool.nodes[first_node].zone; });
  }
  // An empty spare would make a start that is spread over the other nodes look uneven.
  const bool has_spread_start =
      (scheduled.has_fixed_start ||
       (workload.has_persistent_volume &&
        scheduled.pod_nodes.size() > scheduled.eligible_nodes.size())) &&
      std::ranges::any_of(scheduled.rules, [](const PodRule& rule) {
        return rule.kind == PodRule::Kind::spread && rule.is_required && !rule.is_across_zones;
      });
  return names_hosts(workload) || has_spread_start ? nodes : pool.with_spares(std::move(nodes));
}

bool names_hosts(const Workload& workload) {
  return std::ranges::any_of(workload.node_selectors, [](const LabelSelector& selector) {
    return std::ranges::count(selector.requirements, kHostnameLabel, &LabelRequirement::key) > 0;
  });
}

}  // namespace nines::kubernetes
