// Host provisioning, as by the Kubernetes Cluster Autoscaler: adds hosts while components cannot be
// placed, and removes underused hosts.
#pragma once

#include <memory>
#include <optional>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/mechanisms/hosting/hosts.hpp"

namespace nines {

Parameter provisioning_key();

/// Adds the variables that add and remove `host`. Call before building its `usable` signal.
void prepare_provisioned_host(CompiledComponent& host, bool initially_present, ModelBuilder& model);

/// Adds the autoscaler of the hosts in `group`, which all belong to `cluster`.
/// It adds the first host in `members` that allows a waiting guest, and none for a guest on a
/// cut-off host. It removes a host only if the placement rules allow all its guests elsewhere.
void compile_provisioning(CompiledGroup& group, const ProvisioningSpec& spec,
                          const std::shared_ptr<const HostCluster>& cluster, ModelBuilder& model);

}  // namespace nines
