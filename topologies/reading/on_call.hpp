// Reads and checks alerts, and finds out which crews are used.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns each mention of a crew in a distribution, such as `by(ops 20min)`.
std::vector<LocatedName> crews_named_in_distributions(const ResolvedDocument& resolved);
/// Returns the names of all crews that are assigned a repair or any other task.
std::set<std::string> crews_in_use(const ResolvedDocument& resolved);

/// Warns about alerts that never fire, and about failures unnoticed until redundancy is lost.
void warn_about_alerts(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
