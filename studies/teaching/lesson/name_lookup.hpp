// Resolves the names in a lesson to components of its topology, and reports unknown names. A domain
// is "rack-a" or "domain:rack-a". The name of a multi-cable link matches each of its cables.
#pragma once

#include "models/compiled/cause.hpp"
#include "topologies/document/topology.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// Returns the full name of the one component, link or domain that matches; "" after an error.
std::string resolve_single_component(const Topology& topology, const LocatedName& name,
                                     Diagnostics& diagnostics);
/// Expands names, ranges, patterns and groups to the failures of components. Clients are left out.
/// A name may also be "db-1/disk" for a failure mode, or that of a surge or a maintenance.
std::vector<Cause> resolve_failure_targets(const Topology& topology,
                                           const std::vector<LocatedName>& names,
                                           Diagnostics& diagnostics);
/// Expands names, ranges and patterns to the names of components. A group keeps its own name.
std::vector<std::string> resolve_find_exercise_targets(const Topology& topology,
                                                       const std::vector<LocatedName>& names,
                                                       Diagnostics& diagnostics);

}  // namespace nines
