// Reads what a drawing shows of a run: who is primary, and what runs on which host.
#pragma once

#include "studies/teaching/playback/playback.hpp"
#include "topologies/layout/replication.hpp"

namespace nines::report {

DiagramState diagram_state(const Topology& topology, const Playback::SystemView& view);

/// Returns the state in which the simulation of `topology` starts. The topology may be unfinished.
DiagramState starting_diagram_state(const Topology& topology);

}  // namespace nines::report
