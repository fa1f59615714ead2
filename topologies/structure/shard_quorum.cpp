#include "topologies/structure/shard_quorum.hpp"

#include <set>

namespace nines {

ShardPrimaryMajorityChecker::ShardPrimaryMajorityChecker(const StructureFunction& function)
    : structure_function_(function) {
  const std::vector<TopologyGroup>& groups = function.topology().groups;
  std::set<std::size_t> first_shards;  // group index of shard 0 of each set
  for (const RequestPath& path : function.service().paths) {
    for (const RequestStep& step : path.steps) {
      for (const std::size_t g : step.groups) {
        const std::optional<TopologyGroup::Shard>& shard = groups[g].shard;
        if (shard && shard->primaries_vote) first_shards.insert(g - shard->index);
      }
    }
  }
  for (const std::size_t f : first_shards) {
    ShardSet shards{groups[f].shard->group_name, {}, {}, groups[f].shard->shard_count};
    const bool has_failback = *groups[f].spec.failback != FailbackMode::none;
    for (std::size_t s = 0; s < shards.shard_count; ++s) {
      for (const ComponentOrGroupRef member : groups[f + s].members) {
        shards.primary_candidates.push_back(member.index);
        shards.shard_of.push_back(s);
        if (has_failback) break;
      }
    }
    shard_sets_.push_back(std::move(shards));
  }
}

Message ShardPrimaryMajorityChecker::explain_quorum_loss(const ComponentStates& before,
                                                         const ComponentStates& after) const {
  for (const ShardSet& shards : shard_sets_) {
    const std::vector<std::uint8_t> was_reachable =
        structure_function_.reachable_from_client(shards.primary_candidates, before);
    const std::vector<std::uint8_t> is_reachable =
        structure_function_.reachable_from_client(shards.primary_candidates, after);
    std::set<std::size_t> affected_shards;
    for (std::size_t m = 0; m < shards.primary_candidates.size(); ++m) {
      if (was_reachable[m] != 0 && is_reachable[m] == 0) affected_shards.insert(shards.shard_of[m]);
    }
    if (affected_shards.empty() ||
        2 * (shards.shard_count - affected_shards.size()) > shards.shard_count)
      continue;
    return Message(
        "{} of the {} primaries of '{}' can be lost together, leaving no majority to promote a "
        "replica",
        affected_shards.size(), shards.shard_count, shards.name);
  }
  return {};
}

}  // namespace nines
