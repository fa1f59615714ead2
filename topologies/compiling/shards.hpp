// Compiles the relations between the shards of a group: failover votes and shared key ranges.
#pragma once

#include "topologies/compiling/compile.hpp"

namespace nines {

/// If the primaries of all shards vote on a failover, fills `view` with the members of every shard
/// and their connectivity to the members of shard `g`.
void add_shard_voters(const Topology& topology, const System& system, std::size_t g,
                      const NetworkGraph& graph, PolicyInputs& view, ModelBuilder& model);

/// Returns one cached group with the members of all shards that mix their keys, for routing
/// requests. Each shard still tracks the data of its own members. `first` is the index of the first
/// shard; all shards must already be prepared.
CompiledGroup& merge_shards(const Topology& topology, std::size_t first, System& system);

/// Returns the signal that every key of a group from `merge_shards` has a quorum of replicas.
SignalId all_keys_available(const CompiledGroup& group, ModelBuilder& model);

}  // namespace nines
