#include "topologies/importing/kubernetes/node_pool.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "topologies/features/hosting/host_clusters.hpp"
#include "topologies/importing/kubernetes/pod_timings.hpp"

namespace nines::kubernetes {
namespace {

constexpr std::size_t kAssumedNodeCount = 3;
constexpr std::size_t kAssumedZoneCount = 3;

/// kube-controller-manager, `--node-monitor-grace-period`: 50 s since 1.32, and 40 s before.
int node_grace_period_s(const std::vector<Node>& nodes) {
  int newest = 0;
  for (const Node& node : nodes) newest = std::max(newest, node.kubelet_minor_version);
  return newest > 0 && newest < 32 ? 40 : 50;
}

void number_in_key_order(std::map<std::string, std::size_t>& numbers) {
  std::size_t next = 0;
  for (auto& [key, number] : numbers) number = next++;
}

void assume_zones(NodePool& pool, std::size_t count) {
  count = std::min(count, pool.nodes.size());
  for (std::size_t z = 0; z < count; ++z) pool.zones.push_back(fmt::format("zone-{}", z + 1));
  for (std::size_t n = 0; n < pool.nodes.size(); ++n) pool.nodes[n].zone = n % count;
}

void assume_nodes(const Cluster& cluster, const ImportOptions& options, NodePool& pool) {
  const std::size_t zones =
      options.zone_count > 0 ? static_cast<std::size_t>(options.zone_count) : kAssumedZoneCount;
  const std::size_t nodes = options.node_count > 0 ? static_cast<std::size_t>(options.node_count)
                                                   : std::max(kAssumedNodeCount, zones);
  for (std::size_t n = 0; n < std::min(nodes, kMaxPoolNodes); ++n)
    pool.nodes.push_back({fmt::format("node-{}", n + 1)});
  assume_zones(pool, zones);
  pool.has_spares = pool.nodes.size() > 1;
  for (const Workload& workload : cluster.workloads) {
    for (const LabelSelector& selector : workload.node_selectors) {
      for (const LabelRequirement& requirement : selector.requirements) {
        for (const std::string& value : requirement.values) {
          if (is_zone_label(requirement.key)) pool.selected_zones[value] = 0;
          if (requirement.key == kHostnameLabel) pool.selected_hostnames[value] = 0;
        }
      }
    }
  }
  number_in_key_order(pool.selected_zones);
  number_in_key_order(pool.selected_hostnames);
}

/// Listed Pods that share nodes show that the cluster may be smaller than the assumed one.
void warn_about_nodes_of_pods(const Cluster& cluster, const NodePool& pool, Messages& messages) {
  std::map<std::string, Origin> used_nodes;
  std::size_t pod_count = 0;
  for (const Workload& workload : cluster.workloads) {
    pod_count += workload.pod_node_names.size();
    for (const std::string& name : workload.pod_node_names)
      used_nodes.try_emplace(name, workload.origin);
  }
  if (used_nodes.size() >= std::min(pod_count, pool.nodes.size())) return;
  for (const auto& [name, origin] : used_nodes) {
    messages.warn(origin, "the listed Pods run only on {}, but nines spreads them over more nodes",
                  name, "add the output of `kubectl get nodes -o json`");
  }
}

std::string zone_label_of(const Node& node) {
  std::string zone;
  for (const auto& [key, value] : node.labels) {  // the current label sorts last
    if (is_zone_label(key)) zone = value;
  }
  return zone;
}

bool has_control_plane_role(const Node& node) {
  return node.labels.contains("node-role.kubernetes.io/control-plane") ||
         node.labels.contains("node-role.kubernetes.io/controlplane") ||
         node.labels.contains("node-role.kubernetes.io/master");
}

/// The labels that Karpenter, EKS, GKE and AKS give to spot and preemptible nodes.
bool is_spot_node(const Node& node) {
  static const Labels spot_labels{{"karpenter.sh/capacity-type", "spot"},
                                  {"eks.amazonaws.com/capacityType", "SPOT"},
                                  {"cloud.google.com/gke-spot", "true"},
                                  {"cloud.google.com/gke-preemptible", "true"},
                                  {"kubernetes.azure.com/scalesetpriority", "spot"}};
  return std::ranges::find_first_of(node.labels, spot_labels) != node.labels.end();
}

void take_listed_nodes(const Cluster& cluster, const ImportOptions& options, NodePool& pool,
                       Messages& messages) {
  std::map<std::string, std::size_t> zones;
  for (const Node& node : cluster.nodes) {
    pool.nodes.push_back({node.name, 0, has_control_plane_role(node), is_spot_node(node), &node});
    zones[zone_label_of(node)] = 0;
  }
  std::ranges::sort(pool.nodes, is_before_in_name_order, &PoolNode::name);
  const Origin& origin = cluster.nodes.front().origin;
  const char* const ignored = "{} is ignored, because the files list the nodes";
  if (options.node_count > 0) messages.warn(origin, ignored, "--nodes");
  pool.has_assumed_zones = zones.size() == 1 && zones.contains("");
  if (pool.has_assumed_zones)
    return assume_zones(pool, static_cast<std::size_t>(std::max(options.zone_count, 1)));
  if (options.zone_count > 0)
    messages.warn(origin, "{} is ignored, because the nodes have zone labels", "--zones");
  number_in_key_order(zones);
  for (const auto& [zone, number] : zones) {
    pool.zones.push_back(zone.empty() ? "unknown-zone" : zone.size() <= 2 ? "zone-" + zone : zone);
  }
  for (PoolNode& node : pool.nodes) {
    const std::string zone = zone_label_of(*node.listed);
    node.zone = zones.at(zone);
    if (!zone.empty()) continue;
    messages.warn(node.listed->origin,
                  "no zone label on {}; nodes without one are assumed to share a zone", node.name);
  }
}

/// Ignores the taints of a node's current condition, such as "not-ready", since they pass.
bool admits_pods_of(const Node& node, const Workload& workload) {
  if (node.is_unschedulable && workload.kind != "DaemonSet") return false;
  return std::ranges::all_of(node.taints, [&](const Taint& taint) {
    return taint.effect == "PreferNoSchedule" || taint.key.starts_with("node.kubernetes.io/") ||
           std::ranges::any_of(workload.tolerations, [&](const Toleration& toleration) {
             return tolerates(toleration, taint);
           });
  });
}

/// An assumed node has every label, except that it has only one zone and one host name.
bool assumed_node_matches(const NodePool& pool, std::size_t n, const LabelSelector& selector) {
  return std::ranges::all_of(selector.requirements, [&](const LabelRequirement& requirement) {
    const bool is_zone = is_zone_label(requirement.key);
    if (requirement.op != "In" || (!is_zone && requirement.key != kHostnameLabel)) return true;
    return std::ranges::any_of(requirement.values, [&](const std::string& value) {
      return is_zone ? pool.selected_zones.at(value) % pool.zones.size() == pool.nodes[n].zone
                     : pool.selected_hostnames.at(value) % pool.nodes.size() == n;
    });
  });
}

bool selects_unknown_nodes(const LabelSelector& selector) {
  return std::ranges::any_of(selector.requirements, [](const LabelRequirement& requirement) {
    const std::string& key = requirement.key;
    return (requirement.op == "In" || requirement.op == "Exists") && !is_zone_label(key) &&
           key != kHostnameLabel && !key.ends_with("kubernetes.io/os") &&
           !key.ends_with("kubernetes.io/arch");
  });
}

}  // namespace

bool is_zone_label(const std::string& key) {
  return key == kZoneLabel || key == "failure-domain.beta.kubernetes.io/zone";
}

std::vector<std::size_t> NodePool::with_spares(std::vector<std::size_t> indices) const {
  if (!has_spares) return indices;
  std::set<std::size_t> spares;
  for (const std::size_t n : indices) spares.insert(nodes.size() + nodes[n].zone);
  indices.insert(indices.end(), spares.begin(), spares.end());
  return indices;
}

NodePool make_node_pool(const Cluster& cluster, const ImportOptions& options, Messages& messages) {
  NodePool pool{.is_assumed = cluster.nodes.empty(),
                .grace_period_s = node_grace_period_s(cluster.nodes)};
  if (pool.is_assumed) {
    assume_nodes(cluster, options, pool);
    if (options.node_count == 0) warn_about_nodes_of_pods(cluster, pool, messages);
  } else {
    take_listed_nodes(cluster, options, pool, messages);
  }
  return pool;
}

std::vector<std::size_t> eligible_nodes(const NodePool& pool, const Workload& workload,
                                        Messages& messages) {
  if (pool.is_assumed && std::ranges::any_of(workload.node_selectors, selects_unknown_nodes)) {
    messages.warn(workload.origin, "the node selector of {} is not applied without a node list",
                  workload.name, "add the output of `kubectl get nodes -o json`");
  }
  std::vector<std::size_t> all;
  std::vector<std::size_t> admitting;
  std::vector<std::size_t> selected;
  for (std::size_t n = 0; n < pool.nodes.size(); ++n) {
    const Node* const listed = pool.nodes[n].listed;
    all.push_back(n);
    if (listed != nullptr && !admits_pods_of(*listed, workload)) continue;
    admitting.push_back(n);
    const auto matches = [&](const LabelSelector& selector) {
      return listed != nullptr ? selector.matches(listed->labels)
                               : assumed_node_matches(pool, n, selector);
    };
    if (workload.node_selectors.empty() || std::ranges::any_of(workload.node_selectors, matches))
      selected.push_back(n);
  }
  if (!selected.empty()) return selected;
  messages.warn(workload.origin,
                "no node fits the selector and tolerations of {}, so the pods would stay Pending; "
                "they are simulated on the other nodes",
                workload.name);
  return admitting.empty() ? all : admitting;
}

}  // namespace nines::kubernetes
