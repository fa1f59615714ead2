// Says what a Kubernetes import has read, assumed and left out.
#pragma once

#include "topologies/importing/kubernetes/system_model.hpp"

namespace nines::kubernetes {

/// Sets `summary.read`, and adds to what `read_cluster` has put into the two lists.
void summarise_model(const SystemModel& model, ImportSummary& summary);

/// Warns about replicas of a data store whose cluster is unknown or seems incomplete.
void warn_about_unknown_clusters(const SystemModel& model, Messages& messages);

/// Returns the weak points that no candidate change removes.
std::vector<Message> find_remaining_risks(const SystemModel& model);

}  // namespace nines::kubernetes
