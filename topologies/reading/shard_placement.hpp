// Shard placement: which members of a group hold the replicas of each shard.
#pragma once

#include <cstddef>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// By shard, the positions of its members among those of the group.
using ShardPlacement = std::vector<std::vector<std::size_t>>;

/// Gives each shard successive members, starting at its share of the list. So as many shards as
/// members make a ring, as Cassandra's SimpleStrategy does with one token each. Where several
/// shards start at one member, the replicas of each are further away than those of the one before,
/// as in Kafka (AdminUtils.assignReplicasToBrokers).
ShardPlacement place_on_ring(std::size_t members, std::size_t shards, std::size_t replicas);

/// Gives each shard a set of members that `keys` allows: in different racks or, where there are
/// fewer racks than replicas, in all of them. Keeps the ring if it already does so.
ShardPlacement place_across_racks(const MixedKeys& keys, std::size_t shards);

}  // namespace nines
