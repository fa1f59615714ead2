// Places the pods on nodes, as they are when a simulation starts. This finds the pods that stay
// Pending, and the zone to which each persistent volume binds its pod.
//
// Listed Pods start on their `nodeName`. A DaemonSet has a pod on each node that admits it.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "topologies/importing/kubernetes/pod_rules.hpp"

namespace nines::kubernetes {

struct ScheduledWorkload {
  std::vector<std::size_t> eligible_nodes = {};
  std::vector<PodRule> rules = {};
  std::vector<std::size_t> pod_nodes = {};  ///< by running pod; never empty
  /// The topology must name these nodes, because its loader might choose others or find none.
  bool has_fixed_start = false;
};

/// By index into `Cluster::workloads`.
using PodSchedule = std::map<std::size_t, ScheduledWorkload>;

PodSchedule schedule_pods(const Cluster& cluster, const WorkloadSet& simulated,
                          const NodePool& pool, Messages& messages);

/// Returns the nodes that a pod can ever run on, given the node that it starts on.
std::vector<std::size_t> reachable_nodes(const Workload& workload,
                                         const ScheduledWorkload& scheduled, const NodePool& pool,
                                         std::size_t first_node);

/// True if the workload selects nodes by their names.
bool names_hosts(const Workload& workload);

}  // namespace nines::kubernetes
