// Quorum of sharded groups whose primaries vote on failover, as in Redis Cluster. If half of the
// primaries fail at once, no replica is promoted, even if every shard still has one.
#pragma once

#include <string>
#include <vector>

#include "engine/base/message.hpp"
#include "topologies/structure/structure_function.hpp"

namespace nines {

class ShardPrimaryMajorityChecker {
 public:
  /// Collects the voting shards on the paths of `function`'s service.
  explicit ShardPrimaryMajorityChecker(const StructureFunction& function);

  /// True if the service uses no shards whose primaries vote.
  bool empty() const { return shard_sets_.empty(); }
  /// Returns a message if the simultaneous failures between `before` and `after` can take out half
  /// or more of the primaries, else "". Without failback, any member of a shard may be its primary.
  Message explain_quorum_loss(const ComponentStates& before, const ComponentStates& after) const;

 private:
  struct ShardSet {
    std::string name;
    std::vector<std::size_t> primary_candidates;  ///< component indices, ordered by shard
    std::vector<std::size_t> shard_of;            ///< shard number of each candidate
    std::size_t shard_count = 0;
  };
  const StructureFunction& structure_function_;
  std::vector<ShardSet> shard_sets_;
};

}  // namespace nines
