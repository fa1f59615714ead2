// Reads what the manifests say about data: the store that a workload runs, its settings, the
// workloads that form one store, and the data and backups of objects that are not simulated.
//
// Replicas and arbiters in a StatefulSet of their own join the store with the most similar name.
#pragma once

#include <vector>

#include "topologies/importing/kubernetes/manifests/controllers.hpp"

namespace nines::kubernetes::manifests {

/// Reads the `nines/` annotations of an object or a pod template.
void read_corrections(const Field& object, const std::string& name, Corrections& corrections,
                      Messages& messages);

/// Sets the store of a workload, its settings and its role.
void read_store(const Objects& objects, Controller& controller);

/// Sets `Workload::follows` of replicas and arbiters.
void link_store_members(std::vector<Workload>& workloads);

/// Adds the backup jobs, and the resources of unknown operators that seem to hold data.
void list_other_data(const Objects& objects, ImportResult& result, Messages& messages);

}  // namespace nines::kubernetes::manifests
