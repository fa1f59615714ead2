// Writes the groups of pods: those behind a Service, and those that only share a budget.
#pragma once

#include "topologies/importing/common/draft.hpp"
#include "topologies/importing/kubernetes/topology_names.hpp"

namespace nines::kubernetes {

/// Returns the names of the groups that only hold a PodDisruptionBudget.
std::vector<std::string> add_pod_groups(const SystemModel& model, const TopologyNames& names,
                                        TopologyDraft& draft);

}  // namespace nines::kubernetes
