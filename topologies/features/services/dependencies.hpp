// Dependencies of components, groups and services: `depends_on` and `depends_on_any`.
#pragma once

#include <vector>

#include "topologies/features/name_resolver.hpp"

namespace nines {

/// Reads `depends_on` and `depends_on_any`. In a name range, only the first component reports
/// errors.
std::vector<AnyOfDependency> resolve_dependencies(const NamesField& all_of,
                                                  const NamesField& any_of, bool report_errors,
                                                  NameResolver& names, Diagnostics& diagnostics);
/// Resolves `depends_on`, `depends_on_any` and `check_depends_on` of all components and groups.
void resolve_all_dependencies(Topology& topology, NameResolver& names, Diagnostics& diagnostics);
/// Reports storage that nothing depends on, a mistake that is easy to miss in a diagram.
void check_storage_is_used(const Topology& topology, Diagnostics& diagnostics);
/// Reports a `capacity` of components that are on no request path, such as a UPS.
void check_capacity_is_used(const Topology& topology, Diagnostics& diagnostics);
/// Returns false after reporting a cycle of domains, hosts, nested groups or dependencies.
bool check_dependencies_are_acyclic(const Topology& topology, Diagnostics& diagnostics);

}  // namespace nines
