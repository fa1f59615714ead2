// The nodes and zones that pods run on: those of a node list, or else assumed ones.
//
// Nodes fail like the part `cloud-instance` or `spot-instance`. A spare node is drained like any
// other, so a pod may move twice in one upgrade.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "topologies/importing/kubernetes/manifests/cluster.hpp"
#include "topologies/importing/kubernetes/manifests/messages.hpp"

namespace nines::kubernetes {

using manifests::Messages;

inline constexpr const char* kHostnameLabel = "kubernetes.io/hostname";
inline constexpr const char* kZoneLabel = "topology.kubernetes.io/zone";
/// "Considerations for large clusters" in the Kubernetes documentation.
inline constexpr std::size_t kMaxPoolNodes = 5'000;

/// True for the zone label and for its deprecated form.
bool is_zone_label(const std::string& key);

struct PoolNode {
  std::string name = {};
  std::size_t zone = 0;
  bool is_control_plane = false;
  bool is_spot = false;
  const Node* listed = nullptr;  ///< null if the node is assumed
};

struct NodePool {
  std::vector<PoolNode> nodes = {};  ///< in name order
  std::vector<std::string> zones = {};
  bool is_assumed = true;
  bool has_assumed_zones = true;
  /// Each zone has a node that takes the pods of a drained one, as in a managed cluster. The spare
  /// of zone z has the index `nodes.size() + z`.
  bool has_spares = false;
  int grace_period_s = 0;  ///< until a silent node counts as lost
  /// For assumed nodes: the zones and host names that selectors name, each numbered from 0.
  std::map<std::string, std::size_t> selected_zones = {};
  std::map<std::string, std::size_t> selected_hostnames = {};

  /// Returns `indices`, followed by the spare nodes of their zones.
  std::vector<std::size_t> with_spares(std::vector<std::size_t> indices) const;
};

/// The result points into `cluster`.
NodePool make_node_pool(const Cluster& cluster, const ImportOptions& options, Messages& messages);

/// Returns the nodes that the workload's selectors and tolerations allow; never none.
std::vector<std::size_t> eligible_nodes(const NodePool& pool, const Workload& workload,
                                        Messages& messages);

}  // namespace nines::kubernetes
