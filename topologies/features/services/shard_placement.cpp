#include "topologies/features/services/shard_placement.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace nines {
namespace {

std::size_t count_racks(const ShardKeyPlacement& key_placement,
                        const std::vector<std::size_t>& members) {
  std::set<std::size_t> racks;
  for (const std::size_t member : members) racks.insert(key_placement.rack_of_member[member]);
  return racks.size();
}

/// Picks the members with the fewest shards, breaking ties by the least used replica set.
class RackAwareShardPlacer {
 public:
  explicit RackAwareShardPlacer(const ShardKeyPlacement& key_placement)
      : key_placement_(key_placement), shard_count_by_member_(key_placement.members.size()) {}

  std::vector<std::size_t> pick_next_replica_set() {
    std::vector<std::size_t> picked;
    while (picked.size() < key_placement_.replication_factor) {
      const std::size_t member = best_next_member(picked);
      ++shard_count_by_member_[member];
      picked.push_back(member);
      ++use_count_by_replica_set_[{picked.begin(), picked.end()}];
    }
    return picked;
  }

 private:
  std::size_t best_next_member(const std::vector<std::size_t>& picked) const {
    std::set<std::size_t> racks;
    for (const std::size_t member : picked) racks.insert(key_placement_.rack_of_member[member]);
    const bool may_repeat_rack = key_placement_.replication_factor - picked.size() >
                                 key_placement_.rack_count - racks.size();
    std::size_t best = 0;
    std::pair min_cost{SIZE_MAX, SIZE_MAX};
    for (std::size_t member = 0; member < shard_count_by_member_.size(); ++member) {
      if (shard_count_by_member_[member] > min_cost.first || std::ranges::count(picked, member) > 0)
        continue;
      if (!may_repeat_rack && racks.contains(key_placement_.rack_of_member[member])) continue;
      std::set<std::size_t> replica_set(picked.begin(), picked.end());
      replica_set.insert(member);
      const auto used = use_count_by_replica_set_.find(replica_set);
      const std::pair cost{shard_count_by_member_[member],
                           used == use_count_by_replica_set_.end() ? 0 : used->second};
      if (cost < min_cost) min_cost = cost, best = member;
    }
    return best;
  }

  const ShardKeyPlacement& key_placement_;
  std::vector<std::size_t> shard_count_by_member_;
  std::map<std::set<std::size_t>, std::size_t> use_count_by_replica_set_;
};

}  // namespace

ShardPlacement place_on_ring(std::size_t member_count, std::size_t shard_count,
                             std::size_t replication_factor) {
  ShardPlacement placement(shard_count);
  std::size_t shift = 0;  // number of earlier shards that start at the same member
  for (std::size_t shard = 0; shard < shard_count; ++shard) {
    const std::size_t first = shard * member_count / shard_count;
    shift = shard > 0 && placement[shard - 1].front() == first ? shift + 1 : 0;
    for (std::size_t i = 0; i < replication_factor; ++i) {
      const std::size_t offset = i == 0 ? 0 : 1 + (shift + i - 1) % (member_count - 1);
      placement[shard].push_back((first + offset) % member_count);
    }
  }
  return placement;
}

ShardPlacement place_across_racks(const ShardKeyPlacement& key_placement, std::size_t shard_count) {
  ShardPlacement placement =
      place_on_ring(key_placement.members.size(), shard_count, key_placement.replication_factor);
  const auto is_spread = [&](const std::vector<std::size_t>& members) {
    return count_racks(key_placement, members) ==
           std::min(key_placement.rack_count, key_placement.replication_factor);
  };
  if (std::ranges::all_of(placement, is_spread)) return placement;
  RackAwareShardPlacer placer(key_placement);
  for (std::vector<std::size_t>& members : placement) members = placer.pick_next_replica_set();
  return placement;
}

}  // namespace nines
