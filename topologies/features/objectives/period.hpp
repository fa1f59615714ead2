// How a topology changes over time, which decides the period that a run must cover.
#pragma once

#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

YearlyChange find_yearly_change(const Topology& topology);

/// Returns the longest fixed interval at which anything repeats: a schedule, a backup, a preventive
/// replacement or an expiry. Returns 0 if there is none.
double longest_cycle_s(const Topology& topology);

}  // namespace nines
