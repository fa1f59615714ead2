// Ranks the finalists of several searches together, one for each architecture, such as Ceph and a
// SAN.
#pragma once

#include <vector>

#include "studies/sweeps/definition/study.hpp"

namespace nines {

/// Throws std::invalid_argument if the objectives, the currency or the lifetime differ, or the
/// files have one name.
void check_comparable(const Topology& a, const Topology& b);

/// Returns one study of all designs, with the factor "architecture". `searches` are results of
/// `search_designs` for topologies that are comparable.
LoadedStudy rank_together(std::vector<LoadedStudy> searches);

}  // namespace nines
