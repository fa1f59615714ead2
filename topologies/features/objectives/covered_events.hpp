// Reads, validates and compiles `objectives.covers`: the events that must meet the RTO and RPO.
#pragma once

#include "models/compiled/cause.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

bool is_scripted_fault(const Cause& cause);
/// Returns the part of an event's name after the slash, as in `db/disk`; empty if it has none.
std::string mode_name_in_covers(const Cause& cause);

/// Returns nullopt if the key is omitted.
EventNames read_covered_events(const ObjectivesSpec& objectives);

/// Reports the key if there is no RTO or RPO, and each name that matches no event.
void check_covered_events(const Topology& topology, const ObjectivesSpec& objectives,
                          Diagnostics& diagnostics);

CoveredEvents compile_covered_events(const Topology& topology, const Model& model);

}  // namespace nines
