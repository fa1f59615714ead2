// Follows the dependencies from each entry, to find the groups of pods that its requests need.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "topologies/importing/kubernetes/manifests/cluster.hpp"
#include "topologies/importing/kubernetes/manifests/known_images.hpp"

namespace nines::kubernetes {

/// Sorted indices into `Cluster::workloads`.
using WorkloadSet = std::vector<std::size_t>;

/// The pods behind a Service, or all pods of a store. Services that select the same workloads share
/// a group.
struct PodGroup {
  WorkloadSet workloads = {};
  std::string service_name = {};  ///< of a Service that selects them; may be empty
  const DataStore* store = nullptr;
};

struct EntryPath {
  std::string name = {};
  /// Indices of groups, by their distance from the entry. A request needs all of them.
  std::vector<std::vector<std::size_t>> steps = {};
};

struct RequestPaths {
  std::vector<PodGroup> groups = {};  ///< in the order in which requests reach them
  std::vector<EntryPath> entries = {};
  WorkloadSet workloads = {};  ///< those in any group; only they are simulated
};

RequestPaths find_request_paths(const Cluster& cluster);

}  // namespace nines::kubernetes
