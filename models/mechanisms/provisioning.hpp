// Host provisioning, as by the Kubernetes Cluster Autoscaler: adds hosts while components cannot be
// placed, and removes underused hosts.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/mechanisms/hosts.hpp"

namespace nines {

/// Declares the `provisioning` key of a group of hosts.
Parameter provisioning_key();

/// Creates the cells that let `host` be added and removed. Call before its `usable` is built.
void prepare_provisioned_host(CompiledComponent& host, bool initially_present, ModelBuilder& model);

/// Adds the autoscaler of the hosts in `group`, on which `workloads` may run.
void compile_provisioning(CompiledGroup& group, const Settings& settings,
                          const std::vector<const HostedComponent*>& workloads,
                          const std::vector<HostResources>& capacities, ModelBuilder& model);

}  // namespace nines
