#include "topologies/importing/kubernetes/pod_rules.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <tuple>

#include "engine/base/lists.hpp"

namespace nines::kubernetes {
namespace {

std::optional<PodRule> translate_pod_rule(const Cluster& cluster, const Workload& workload,
                                          const PlacementRule& source, const WorkloadSet& simulated,
                                          const NodePool& pool, Messages& messages) {
  const bool is_zone = is_zone_label(source.topology_key);
  if (!is_zone && source.topology_key != kHostnameLabel) {
    messages.warn(source.origin,
                  "a placement rule of {} is not simulated: its topologyKey is neither the host "
                  "name nor the zone",
                  workload.name);
    return std::nullopt;
  }
  if (is_zone && source.is_required && !pool.is_assumed && pool.has_assumed_zones &&
      pool.zones.size() == 1) {
    messages.warn(source.origin,
                  "a zone rule of {} is not simulated: the nodes have no zone labels",
                  workload.name, "--zones N spreads the nodes over N zones");
    return std::nullopt;
  }
  const bool is_required_spread = source.is_required && source.kind == PodRule::Kind::spread;
  PodRule rule{.kind = source.kind,
               .is_required = source.is_required,
               .is_across_zones = is_zone && pool.zones.size() < pool.nodes.size(),
               .max_skew = is_required_spread ? source.max_skew : 1,
               .counts_down_hosts = !is_required_spread || !source.honors_node_taints};
  for (const std::size_t peer : simulated) {
    const Workload& other = cluster.workloads[peer];
    if (other.namespace_name == workload.namespace_name && source.pods.matches(other.pod_labels))
      rule.peers.push_back(peer);
  }
  if (rule.peers.empty() && rule.is_required && rule.kind == PodRule::Kind::affinity) {
    messages.warn(source.origin,
                  "the required pod affinity of {} is not simulated: no simulated pod matches it",
                  workload.name);
  }
  const bool can_fail = rule.is_required && rule.kind == PodRule::Kind::anti_affinity;
  if (rule.peers.empty() || (rule.is_across_zones && pool.zones.size() == 1 && !can_fail))
    return std::nullopt;
  return rule;
}

/// True if `rule` adds nothing to the `stronger` one.
bool is_implied_by(const PodRule& rule, const PodRule& stronger) {
  if (rule.kind == PodRule::Kind::affinity || stronger.kind == PodRule::Kind::affinity ||
      !std::ranges::includes(stronger.peers, rule.peers))
    return false;
  if (stronger.is_required && stronger.kind == PodRule::Kind::anti_affinity)
    return stronger.is_across_zones || !rule.is_across_zones;
  if (rule.is_across_zones != stronger.is_across_zones || rule.peers != stronger.peers)
    return false;
  if (stronger.max_skew > rule.max_skew) return false;
  return !rule.is_required || (rule.kind == stronger.kind && stronger.counts_down_hosts);
}

/// Adds `rule` unless its kind is taken. Returns false if the rule was weakened or left out.
bool add_pod_rule(std::vector<PodRule>& rules, PodRule rule) {
  if (std::ranges::any_of(rules, [&](const PodRule& other) { return is_implied_by(rule, other); }))
    return true;
  const auto find_kind = [&] { return std::ranges::find(rules, rule.kind, &PodRule::kind); };
  const auto same_kind = find_kind();
  if (same_kind == rules.end()) {
    rules.push_back(std::move(rule));
    return true;
  }
  if (rule.kind == PodRule::Kind::affinity) return false;
  if (rule.kind == PodRule::Kind::anti_affinity && same_kind->is_required == rule.is_required &&
      same_kind->is_across_zones == rule.is_across_zones) {
    WorkloadSet both;
    std::ranges::set_union(same_kind->peers, rule.peers, std::back_inserter(both));
    same_kind->peers = std::move(both);
    return true;
  }
  // As preferences, anti-affinity and spread both choose the place with the fewest peers.
  const bool was_required = rule.is_required;
  rule = {rule.kind == PodRule::Kind::spread ? PodRule::Kind::anti_affinity : PodRule::Kind::spread,
          false, rule.is_across_zones, rule.peers};
  if (find_kind() != rules.end()) return false;
  rules.push_back(std::move(rule));
  return !was_required;
}

}  // namespace

std::vector<PodRule> written_pod_rules(const Cluster& cluster, std::size_t w,
                                       const WorkloadSet& simulated, const NodePool& pool,
                                       Messages& messages) {
  const Workload& workload = cluster.workloads[w];
  std::vector<PodRule> rules;
  for (const PlacementRule& source : workload.placement_rules) {
    if (auto rule = translate_pod_rule(cluster, workload, source, simulated, pool, messages))
      rules.push_back(std::move(*rule));
  }
  return rules;
}

std::vector<PodRule> translate_pod_rules(const Cluster& cluster, std::size_t w,
                                         const WorkloadSet& simulated, const NodePool& pool,
                                         Messages& messages) {
  const Workload& workload = cluster.workloads[w];
  if (workload.kind == "DaemonSet") return {};
  std::vector<PodRule> wanted = written_pod_rules(cluster, w, simulated, pool, messages);
  // The replicas of a Deployment share one volume, which attaches to one node.
  if (workload.has_persistent_volume && !workload.has_own_volumes)
    wanted.push_back({PodRule::Kind::affinity, true, false, {w}});
  std::ranges::sort(wanted, {}, [](const PodRule& rule) {
    return std::tuple(!rule.is_required, rule.kind, !rule.is_across_zones, rule.max_skew,
                      rule.peers, !rule.counts_down_hosts);
  });
  if (workload.replicas == 1)
    std::erase_if(wanted, [&](const PodRule& rule) { return rule.counts_only(w); });
  std::vector<PodRule> rules;
  for (const PodRule& rule : wanted) {
    if (add_pod_rule(rules, rule)) continue;
    messages.warn(workload.origin,
                  "not all placement rules of {} can be combined; the weakest are simulated as "
                  "preferences or left out",
                  workload.name);
  }
  // Without constraints of its own, a pod prefers other nodes and other zones ("Pod Topology Spread
  // Constraints", built-in default constraints).
  const bool has_constraints =
      std::ranges::count(workload.placement_rules, PodRule::Kind::spread, &PlacementRule::kind) > 0;
  const bool stays_together = std::ranges::any_of(rules, [&](const PodRule& rule) {
    return rule.kind == PodRule::Kind::affinity && rule.is_required && !rule.is_across_zones &&
           rule.counts_only(w);
  });
  if (workload.replicas == 1 || has_constraints || stays_together) return rules;
  if (pool.zones.size() > 1 && pool.zones.size() < pool.nodes.size())
    add_pod_rule(rules, {.is_across_zones = true, .peers = {w}});
  add_pod_rule(rules, {.peers = {w}});
  return rules;
}

}  // namespace nines::kubernetes
