// Passes changes of hosts and disruption budgets on to only those guests that they affect. If each
// guest watched all its candidate hosts, every change of a host would wake the whole cluster.
#pragma once

#include <memory>
#include <vector>

#include "models/mechanisms/hosts.hpp"

namespace nines {

/// Adds the watchers. `schedulers` holds the result of `compile_rescheduling` for each guest.
void compile_host_watchers(const std::shared_ptr<const HostCluster>& cluster,
                           std::vector<const Reaction*> schedulers, ModelBuilder& model);

}  // namespace nines
