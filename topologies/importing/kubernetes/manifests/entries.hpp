// Finds where requests come in: at `--entry`, at the routes and exposed Services, or by a guess.
//
// The guess skips load generators, bots, toolboxes, and a data store's arbiters, injectors and
// operators.
#pragma once

#include <vector>

#include "topologies/importing/kubernetes/manifests/calls.hpp"

namespace nines::kubernetes::manifests {

/// Returns the entries sorted by name. No two of them have the same name or the same workloads.
std::vector<Entry> find_entries(const Objects& objects, const Network& network,
                                const std::vector<Calls>& calls, const ImportOptions& options,
                                Messages& messages);

/// Returns the host names under which the routes publish the application.
Names public_hosts(const Objects& objects);

/// Marks `start`, and the workloads that it calls directly or indirectly.
void mark_reached(std::size_t start, const Network& network, const std::vector<Calls>& calls,
                  std::vector<bool>& is_reached);

}  // namespace nines::kubernetes::manifests
