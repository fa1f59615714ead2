// Validates the rules of a topology that involve more than one value.
#pragma once

#include <set>
#include <vector>

#include "models/policies/group_validator.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// Adds a diagnostic for each broken rule. `facts` has one entry per group.
void validate(const Topology& topology, const std::vector<GroupFacts>& facts,
              Diagnostics& diagnostics);

/// Validates sessions, hosts and heartbeats. Called by `validate`.
void check_placement(const Topology& topology, Diagnostics& diagnostics);
/// Validates replicated groups, replication streams and objectives. Called by `validate`.
void check_replication(const Topology& topology, const std::vector<GroupFacts>& facts,
                       Diagnostics& diagnostics);

/// If a key of a range affects only some of its components, removes the key from the others, as if
/// each had been declared separately.
void drop_ineffective_keys(Topology& topology);
/// True if `component` is in a domain or depends on one, and so restarts when power returns.
bool has_power_source(const Topology& topology, const TopologyComponent& component);
/// Returns the components that scripted faults or fencing can stop, even without failure modes.
std::set<std::size_t> components_forced_to_fail(const Topology& topology);

/// True if any component runs on a member of `group`.
bool hosts_components(const Topology& topology, const TopologyGroup& group);

}  // namespace nines
