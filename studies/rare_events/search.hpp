// Search: finds failure sets in the structure, and in runs whose lives are so short that failures
// meet all the time.
#pragma once

#include <atomic>
#include <vector>

#include "studies/rare_events/failure_sets.hpp"

namespace nines {

/// Adds the minimal cut sets that the structure shows within milliseconds.
void add_cut_sets(const Topology& topology, const System& system, FailureSets& sets);

/// Searches in a fixed number of events, until a search finds next to nothing new. Returns, by
/// service, about which share of its outages by several parts may be of sets that are still
/// missing.
std::vector<double> search_for_sets(const System& system, const SourceList& sources,
                                    std::uint64_t seed, const std::atomic<bool>& cancelled,
                                    FailureSets& sets);

}  // namespace nines
