// Alerts: what they watch, and whether they can notice every failure.
#pragma once

#include "topologies/features/name_resolver.hpp"

namespace nines {

void read_alerts(Topology& topology, NameResolver& names, Diagnostics& diagnostics);
/// Warns about alerts that never fire, and about failures unnoticed until redundancy is lost.
void warn_about_alerts(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
