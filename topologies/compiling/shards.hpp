// Compiles the relations between the shards of a group: failover votes and shared key ranges.
#pragma once

#include "topologies/compiling/compile.hpp"

namespace nines {

/// Sets `reaches_shard_majority` for each shard of the groups whose primaries vote on a failover.
void add_shard_failover_votes(const Topology& topology, const System& system,
                              const NetworkGraph& graph, std::vector<PolicyInputs>& inputs_by_group,
                              ModelBuilder& model);

/// Returns one cached group with the members of all shards, for routing requests where any member
/// may hold any key. Each shard still tracks the data of its own members. All shards must already
/// be prepared.
CompiledGroup& merge_shards(const Topology& topology, std::size_t first_shard_group,
                            System& system);

/// Returns the signal that every key of a group from `merge_shards` has a quorum of replicas.
SignalId all_keys_have_quorum_signal(const CompiledGroup& group, ModelBuilder& model);

}  // namespace nines
