#include "topologies/reading/shard_placement.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace nines {
namespace {

std::size_t count_racks(const ShardKeyPlacement& keys, const std::vector<std::size_t>& members) {
  std::set<std::size_t> racks;
  for (const std::size_t member : members) racks.insert(keys.rack_of_member[member]);
  return racks.size();
}

/// Picks the members with the fewest shards, breaking ties by the least used replica set.
class RackAwarePlacer {
 public:
  explicit RackAwarePlacer(const ShardKeyPlacement& keys)
      : keys_(keys), shards_by_member_(keys.members.size()) {}

  std::vector<std::size_t> next_shard() {
    std::vector<std::size_t> picked;
    while (picked.size() < keys_.replication_factor) {
      const std::size_t member = best_next_member(picked);
      ++shards_by_member_[member];
      picked.push_back(member);
      ++uses_by_replica_set_[{picked.begin(), picked.end()}];
    }
    return picked;
  }

 private:
  std::size_t best_next_member(const std::vector<std::size_t>& picked) const {
    std::set<std::size_t> racks;
    for (const std::size_t member : picked) racks.insert(keys_.rack_of_member[member]);
    const bool may_repeat_rack =
        keys_.replication_factor - picked.size() > keys_.rack_count - racks.size();
    std::size_t best = 0;
    std::pair min_cost{SIZE_MAX, SIZE_MAX};
    for (std::size_t member = 0; member < shards_by_member_.size(); ++member) {
      if (shards_by_member_[member] > min_cost.first || std::ranges::count(picked, member) > 0)
        continue;
      if (!may_repeat_rack && racks.contains(keys_.rack_of_member[member])) continue;
      std::set<std::size_t> replica_set(picked.begin(), picked.end());
      replica_set.insert(member);
      const auto used = uses_by_replica_set_.find(replica_set);
      const std::pair cost{shards_by_member_[member],
                           used == uses_by_replica_set_.end() ? 0 : used->second};
      if (cost < min_cost) min_cost = cost, best = member;
    }
    return best;
  }

  const ShardKeyPlacement& keys_;
  std::vector<std::size_t> shards_by_member_;
  std::map<std::set<std::size_t>, std::size_t> uses_by_replica_set_;
};

}  // namespace

ShardPlacement place_on_ring(std::size_t members, std::size_t shards, std::size_t replicas) {
  ShardPlacement placement(shards);
  std::size_t shift = 0;  // number of earlier shards that start at the same member
  for (std::size_t shard = 0; shard < shards; ++shard) {
    const std::size_t first = shard * members / shards;
    shift = shard > 0 && placement[shard - 1].front() == first ? shift + 1 : 0;
    for (std::size_t i = 0; i < replicas; ++i) {
      const std::size_t offset = i == 0 ? 0 : 1 + (shift + i - 1) % (members - 1);
      placement[shard].push_back((first + offset) % members);
    }
  }
  return placement;
}

ShardPlacement place_across_racks(const ShardKeyPlacement& keys, std::size_t shards) {
  ShardPlacement placement = place_on_ring(keys.members.size(), shards, keys.replication_factor);
  const auto is_spread = [&](const std::vector<std::size_t>& members) {
    return count_racks(keys, members) == std::min(keys.rack_count, keys.replication_factor);
  };
  if (std::ranges::all_of(placement, is_spread)) return placement;
  RackAwarePlacer placer(keys);
  for (std::vector<std::size_t>& members : placement) members = placer.next_shard();
  return placement;
}

}  // namespace nines
