// Warnings: finds settings that are valid but probably not intended.
#pragma once

#include <cstddef>
#include <vector>

#include "topologies/compiling/compile.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// Returns all warnings, e.g. about unreachable members, components that all fail at the same
/// moment, or "1.000h" meant as 1000h. `system` is the compiled topology; if it is null, the
/// reachability checks are skipped.
std::vector<Diagnostic> collect_warnings(const Topology& topology, const YamlValue& root,
                                         const System* system);

/// Warns about values such as "1.000h", which is one hour here but 1000 hours in some locales.
void warn_about_ambiguous_decimal_points(const YamlValue& node, Diagnostics& diagnostics);

/// Returns the replicas that no other member of their group reaches even with all components up.
std::vector<std::size_t> find_unreachable_replicas(const Topology& topology, const System& system);

}  // namespace nines
