// The edits of manifests that `nines review` measures. Each one edits a copy of the `Cluster`, so
// it gives the same topology as the same edit made in the files.
//
// Replicas would split data, so none are added to a StatefulSet, a workload with a persistent
// volume or data in a `hostPath`, a data store, or a workload whose name or whose caller's variable
// (DB_HOST) suggests one. A readinessProbe is tried only where pods share requests.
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
