// SystemModel: all that is decided about a `Cluster` before its topology is written.
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>
#include <vector>

#include "topologies/importing/kubernetes/budgets.hpp"
#include "topologies/importing/kubernetes/request_paths.hpp"
#include "topologies/importing/kubernetes/scheduling.hpp"

namespace nines::kubernetes {

/// What erases the data of a pod.
struct PodDataLoss {
  bool on_move = false;
  bool on_restart = false;  ///< the data is in memory, or in the container's own file system
  bool by_deletion = false;
  bool is_possible() const { return on_move || on_restart || by_deletion; }
};

/// Refers to its `Cluster`, which must outlive it.
struct SystemModel {
  const Cluster* cluster = nullptr;
  NodePool pool = {};
  RequestPaths paths = {};
  PodSchedule schedule = {};
  std::vector<PodBudget> budgets = {};
  std::map<std::size_t, PodDataLoss> data_losses = {};  ///< by workload; only possible ones

  const Workload& workload(std::size_t w) const { return cluster->workloads[w]; }

  /// Returns the number of running pods.
  std::size_t pod_count(const WorkloadSet& workloads) const {
    std::size_t count = 0;
    for (const std::size_t w : workloads) count += schedule.at(w).pod_nodes.size();
    return count;
  }
  /// A single pod is no cluster, whatever its image.
  const DataStore* store_of(const PodGroup& group) const {
    return pod_count(group.workloads) > 1 ? group.store : nullptr;
  }
  bool can_lose_data(const PodGroup& group) const {
    const auto loses_data = [&](std::size_t w) { return data_losses.contains(w); };
    return (group.store != nullptr || pod_count(group.workloads) == 1) &&
           std::ranges::any_of(group.workloads, loses_data);
  }
  /// True if the topology follows the writes to the group.
  bool stores_writes(const PodGroup& group) const {
    return store_of(group) != nullptr || can_lose_data(group);
  }
  bool is_replicated_store(std::size_t w) const;
  bool simulates_setting(std::size_t w, const std::string& name) const;
  StoreInstallation installation_of(const PodGroup& group) const;
  std::vector<std::size_t> nodes_of_pod(std::size_t w, std::size_t pod) const {
    return reachable_nodes(workload(w), schedule.at(w), pool, schedule.at(w).pod_nodes[pod]);
  }
  bool can_move(std::size_t w) const {
    for (std::size_t pod = 0; pod < pod_count({w}); ++pod) {
      if (nodes_of_pod(w, pod).size() > 1) return true;
    }
    return false;
  }
};

/// Places the pods of the workloads in `paths`, and finds their budgets.
SystemModel build_system_model(const Cluster& cluster, RequestPaths paths, NodePool pool,
                               Messages& messages);

}  // namespace nines::kubernetes
