// The findings of `nines compare --check`: what may be harmful although no figure shows it.
#pragma once

#include <string>
#include <vector>

#include "topologies/importing/data_findings.hpp"
#include "topologies/loading/lazily_compiled.hpp"

namespace nines {

/// Names each group that gains a single point of failure or, if none does, the further hosts and
/// domains that become one.
std::vector<CheckFinding> find_new_spofs(const LazilyCompiledTopology& baseline,
                                         const LazilyCompiledTopology& design);

/// Returns the entries in which `after` leaves a key to its ideal default that `before` states.
std::vector<CheckFinding> find_omitted_keys(const Topology& before, const Topology& after);

}  // namespace nines
