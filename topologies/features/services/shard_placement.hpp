// Shard placement: which members of a group hold the replicas of each shard.
#pragma once

#include <cstddef>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// For each shard, the indices of its replicas in the group's member list.
using ShardPlacement = std::vector<std::vector<std::size_t>>;

/// Gives each shard consecutive members, with the starting points spread evenly. With as many
/// shards as members this is the ring of Cassandra's SimpleStrategy with one token per node. Shards
/// that start at the same member get increasing offsets for their other replicas, as in Kafka
/// (AdminUtils.assignReplicasToBrokers).
ShardPlacement place_on_ring(std::size_t member_count, std::size_t shard_count,
                             std::size_t replication_factor);

/// Places the replicas of each shard in different racks or, with fewer racks than replicas, across
/// all racks. Returns the ring placement if it already meets this rule.
ShardPlacement place_across_racks(const ShardKeyPlacement& key_placement, std::size_t shard_count);

}  // namespace nines
