// Checks that hosted components fit on their hosts, both initially and after losing one host.
#pragma once

#include "topologies/document/topology.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// Reports invalid `provisioning`, and components that do not fit on their hosts at the start.
void check_host_capacity(const Topology& topology, Diagnostics& diagnostics);
/// Warns if, after the loss of one host, its components do not all fit on the others.
void warn_about_host_headroom(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
