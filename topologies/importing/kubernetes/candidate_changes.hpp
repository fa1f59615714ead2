// The edits of manifests that `nines review` measures. Each one edits a copy of the `Cluster`, so
// it gives the same topology as the same edit made in the files.
#pragma once

#include <cstddef>
#include <vector>

#include "topologies/importing/kubernetes/system_model.hpp"

namespace nines::kubernetes {

struct ClusterEdit {
  CandidateChange change = {};
  WorkloadSet workloads = {};
  void (*edit_workload)(Cluster& cluster, std::size_t workload) = nullptr;
};

/// Returns the edits that may help, in the order in which they must be applied.
std::vector<ClusterEdit> find_cluster_edits(const SystemModel& model, const ImportResult& result);

}  // namespace nines::kubernetes
