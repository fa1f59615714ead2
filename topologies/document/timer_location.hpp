// Maps a failure process or timer of the compiled model back to its location in the document.
#pragma once

#include <string>

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns where the document sets the distribution of a failure mode, restart or group timer.
/// `distribution` is its `Distribution::text()`. If it is not written anywhere, returns a related
/// key or the name of the component, group or service.
SourceSpan locate_timer_distribution(const Topology& topology, const std::string& timer_name,
                                     const std::string& distribution);

}  // namespace nines
