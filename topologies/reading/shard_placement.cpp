#include "topologies/reading/shard_placement.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace nines {
namespace {

std::size_t racks_among(const MixedKeys& keys, const std::vector<std::size_t>& members) {
  std::set<std::size_t> racks;
  for (const std::size_t member : members) racks.insert(keys.rack[member]);
  return racks.size();
}

/// Picks the members that hold the fewest shards, and among these the sets used least.
class RackAwarePlacer {
 public:
  explicit RackAwarePlacer(const MixedKeys& keys) : keys_(keys), shards_on_(keys.members.size()) {}

  std::vector<std::size_t> next_shard() {
    std::vector<std::size_t> picked;
    while (picked.size() < keys_.copies) {
      const std::size_t member = best_after(picked);
      ++shards_on_[member];
      picked.push_back(member);
      ++times_used_[{picked.begin(), picked.end()}];
    }
    return picked;
  }

 private:
  std::size_t best_after(const std::vector<std::size_t>& picked) const {
    std::set<std::size_t> racks;
    for (const std::size_t member : picked) racks.insert(keys_.rack[member]);
    const bool may_repeat_rack = keys_.copies - picked.size() > keys_.racks - racks.size();
    std::size_t best = 0;
    std::pair least{SIZE_MAX, SIZE_MAX};
    for (std::size_t member = 0; member < shards_on_.size(); ++member) {
      if (shards_on_[member] > least.first || std::ranges::count(picked, member) > 0) continue;
      if (!may_repeat_rack && racks.contains(keys_.rack[member])) continue;
      std::set<std::size_t> set(picked.begin(), picked.end());
      set.insert(member);
      const auto used = times_used_.find(set);
      const std::pair cost{shards_on_[member], used == times_used_.end() ? 0 : used->second};
      if (cost < least) least = cost, best = member;
    }
    return best;
  }

  const MixedKeys& keys_;
  std::vector<std::size_t> shards_on_;  ///< by member
  std::map<std::set<std::size_t>, std::size_t> times_used_;
};

}  // namespace

ShardPlacement place_on_ring(std::size_t members, std::size_t shards, std::size_t replicas) {
  ShardPlacement placement(shards);
  std::size_t round = 0;  // how many earlier shards start at the same member
  for (std::size_t shard = 0; shard < shards; ++shard) {
    const std::size_t first = shard * members / shards;
    round = shard > 0 && placement[shard - 1].front() == first ? round + 1 : 0;
    for (std::size_t i = 0; i < replicas; ++i) {
      const std::size_t away = i == 0 ? 0 : 1 + (round + i - 1) % (members - 1);
      placement[shard].push_back((first + away) % members);
    }
  }
  return placement;
}

ShardPlacement place_across_racks(const MixedKeys& keys, std::size_t shards) {
  ShardPlacement placement = place_on_ring(keys.members.size(), shards, keys.copies);
  const auto is_spread = [&](const std::vector<std::size_t>& members) {
    return racks_among(keys, members) == std::min(keys.racks, keys.copies);
  };
  if (std::ranges::all_of(placement, is_spread)) return placement;
  RackAwarePlacer placer(keys);
  for (std::vector<std::size_t>& members : placement) members = placer.next_shard();
  return placement;
}

}  // namespace nines
