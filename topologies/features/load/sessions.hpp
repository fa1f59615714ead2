// User sessions, and the groups that store them.
#pragma once

#include <functional>

#include "engine/base/ids.hpp"
#include "topologies/features/name_resolver.hpp"
#include "topologies/features/system.hpp"

namespace nines {

void resolve_session_stores(Topology& topology, NameResolver& names);
/// Checks that each service's sessions live in one group, and that each `sessions` key is used.
void check_sessions(const Topology& topology, Diagnostics& diagnostics);
/// Compiles the user sessions of each service, on the groups along its paths that store them.
void compile_all_sessions(const Topology& topology,
                          const std::function<SignalId(ComponentOrGroupRef)>& availability_of,
                          System& system, ModelBuilder& model);

}  // namespace nines
