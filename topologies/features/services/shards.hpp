// Sharded groups: the members of each shard, and the votes and key ranges that shards share.
//
// Each shard has its own failovers and resyncs, so a member's failure causes events for each of its
// shards. Without those, shards with the same replicas and load are simulated once, but the search
// for rare causes still visits each. If primaries vote on failovers over links, the model grows
// with the square of the members.
#pragma once

#include <vector>

#include "engine/base/ids.hpp"
#include "topologies/features/name_resolver.hpp"
#include "topologies/features/services/shard_placement.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// Gives a shard its members. Call it for the shards of a group in order, with one `placement`.
void place_shard(const Topology& topology, TopologyGroup& group, ShardPlacement& placement,
                 Diagnostics& diagnostics);
void assign_shard_names(Topology& topology, NameResolver& names, Diagnostics& diagnostics);
/// Sets `reaches_shard_majority` for each shard of the groups whose primaries vote on a failover.
void add_shard_failover_votes(const Topology& topology, const System& system,
                              const NetworkGraph& graph, std::vector<PolicyInputs>& inputs_by_group,
                              ModelBuilder& model);
/// Lets the shards of each group see each other's losses of data. All shards must be prepared.
void link_losses_of_shards(const Topology& topology, System& system, ModelBuilder& model);
/// Returns one cached group with the members of all shards, for routing requests where any member
/// may hold any key. All shards must already be prepared.
CompiledGroup& merge_shards(const Topology& topology, std::size_t first_shard_group,
                            System& system);
/// Returns the signal that every key of a group from `merge_shards` has a quorum of replicas.
SignalId all_keys_have_quorum_signal(const CompiledGroup& group, ModelBuilder& model);

}  // namespace nines
