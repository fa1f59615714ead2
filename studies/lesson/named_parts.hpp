// The parts of a topology that a lesson names. A domain is "rack-a" or "domain:rack-a"; a link that
// is written once for several cables stands for all of them.
#pragma once

#include "topologies/document/topology.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

// Each gives names of components, and tells of each name that means nothing.

/// One component, link or domain; empty: there is none.
std::string part_called(const Topology& topology, const NamedAt& name, Diagnostics& diagnostics);
/// By names, ranges and patterns; a group stands for its members.
std::vector<std::string> parts_that_fail(const Topology& topology,
                                         const std::vector<NamedAt>& names,
                                         Diagnostics& diagnostics);
/// The same, but a group is given by its own name.
std::vector<std::string> parts_to_find(const Topology& topology, const std::vector<NamedAt>& names,
                                       Diagnostics& diagnostics);

}  // namespace nines
