// Equalises the downtime shares of interchangeable components, which differ only by sampling noise.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// Averages the shares and confidence limits of causes and cut sets that differ only in
/// interchangeable components, provided that all were observed and agree within sampling error.
void average_symmetric_shares(const Topology& topology, const System& system, Estimates& estimates);

}  // namespace nines
