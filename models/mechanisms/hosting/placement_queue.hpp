// The placement queue of a cluster: gives hosts to waiting components in order of priority,
// preempts lower priorities, and carries out the moves of components that are still running.
#pragma once

#include <memory>

#include "models/mechanisms/hosting/hosts.hpp"

namespace nines {

/// Adds the queue. Call it after `compile_rescheduling` for all guests: of simultaneous timers the
/// queue's then fires last, so that it sees all the components that one failure evicts.
/// A failback waits until the preferred host is eligible, and costs `start` and `reattach` unless
/// the guest migrates live.
void compile_placement_queue(const std::shared_ptr<const HostCluster>& cluster,
                             ModelBuilder& model);

}  // namespace nines
