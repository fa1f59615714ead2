// Links between components: their ends, and whether every component in use has one.
#pragma once

#include "topologies/features/name_resolver.hpp"

namespace nines {

/// Resolves the ends of links. A link to a pattern or set expands into one link per match.
void resolve_links(Topology& topology, NameResolver& names, Diagnostics& diagnostics);
/// Checks network keys. If there are any links, every component that a service uses needs one.
void check_network(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
