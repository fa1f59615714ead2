// Searches for failure sets in the structure of the topology, and in accelerated runs, whose times
// to failure are so short that failures overlap all the time.
#pragma once

#include <atomic>
#include <vector>

#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

namespace nines {

/// Adds the small minimal cut sets that structural analysis finds within milliseconds.
void add_structural_cut_sets(const Topology& topology, const System& system,
                             const Campaign& campaign, const std::atomic<bool>& cancelled,
                             FailureSets& sets);

/// Repeats accelerated searches, each with a fixed budget, until one finds almost nothing new.
/// Returns, by service, the estimated share of multi-failure outages whose sets are still unknown.
std::vector<double> search_for_failure_sets(const System& system,
                                            const RareEventSourceList& sources, std::uint64_t seed,
                                            const std::atomic<bool>& cancelled, FailureSets& sets);

}  // namespace nines
