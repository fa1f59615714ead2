// The shards of a leaderless group in which any valid set of members may hold a key. Keys are lost
// when all members of any such set are empty, whether or not they form one of the simulated shards.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"

namespace nines {

struct KeyRing {
  struct Member {
    const CompiledComponent* component = nullptr;
    SignalId has_data{};  ///< in all of its shards
  };
  std::vector<Member> members;
  ReplicaPlacement placement;  ///< with a quorum of 1
  std::size_t shard_count = 1;
  /// The shard that counts each loss of keys, and is restored in their place.
  const CompiledGroup* counting_shard = nullptr;
  /// The number of empty members while some keys have no replica, otherwise 0.
  VariableId empty_members{};

  /// Returns true if further keys have lost their last replica since the previous call.
  bool has_lost_more_keys(ReactionContext& context) const;
  /// Returns the share of one shard's data that equals the keys without a replica; at most 1.
  double lost_share_of_shard(const StateView& state) const;
  /// True if the failures in progress destroy more keys than the counting shard can stand for.
  bool loses_several_shards(const StateView& state) const;
};

}  // namespace nines
