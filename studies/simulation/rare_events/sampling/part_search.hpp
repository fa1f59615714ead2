// Searches each group, with all that it needs, for its failure sets. The searches of the whole
// model have fixed budgets, so they miss sets if there are many groups, or many members in one.
#pragma once

#include <atomic>

#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

namespace nines {

/// Adds the sets and thresholds of the groups, wherever `sets` lacks a noticeable share of an
/// impact.
void search_each_part(const System& system, const RareEventSourceList& sources,
                      const Topology& topology, const Campaign& campaign,
                      const std::atomic<bool>& cancelled, FailureSets& sets);

}  // namespace nines
