// Searches for failure sets by fault injection. It ignores failure rates, so it finds the sets of
// rare failures and of load surges, which frequent failures hide in accelerated runs. Unlike the
// structural analysis, its cost hardly grows with the size of the model.
#pragma once

#include <atomic>

#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

namespace nines {

/// Injects failures of identical components: alone, with each surge, and in random mixes. Adds the
/// sets that would cause a noticeable share of downtime or failed requests. `topology` may be null;
/// its links distinguish core devices from others of the same type.
void search_by_fault_injection(const System& system, const RareEventSourceList& sources,
                               const Topology* topology, std::uint64_t seed,
                               const std::atomic<bool>& cancelled, FailureSets& sets);

}  // namespace nines
