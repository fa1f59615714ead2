// How a topology changes over time, which decides the period that a run must cover.
#pragma once

#include <cstdint>

#include "topologies/document/topology.hpp"

namespace nines {

/// Why the first year does not stand for the later ones.
enum class YearlyChange : std::uint8_t { none, ageing, growth, late_event, depletion, long_repair };

YearlyChange find_yearly_change(const Topology& topology);

/// Returns the longest fixed interval at which anything repeats: a schedule, a backup, a preventive
/// replacement or an expiry. Returns 0 if there is none.
double longest_cycle_s(const Topology& topology);

}  // namespace nines
