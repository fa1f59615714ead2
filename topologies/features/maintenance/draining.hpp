// The `deadline` and `request_duration` keys of maintenance.
//
// Requests that `request_duration` cuts off appear in no trace or playback. None are counted while
// a later group on the request path is overloaded.
#pragma once

#include "topologies/document/topology.hpp"

namespace nines {

/// Reports a deadline or request duration that has no effect or conflicts with other keys.
void check_deadline_and_requests_in_flight(const Topology& topology, const PlannedWork& work,
                                           Diagnostics& diagnostics);

}  // namespace nines
