#include "topologies/compiling/shards.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace nines {

void add_shard_voters(const Topology& topology, const System& system, std::size_t g,
                      const NetworkGraph& graph, PolicyInputs& view, ModelBuilder& model) {
  const std::optional<TopologyGroup::Shard>& shard = topology.groups[g].shard;
  if (!shard || !shard->primaries_vote) return;
  const CompiledGroup& group = system.groups[g];
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
  const std::size_t first = g - shard->index;
  for (std::size_t s = first; s < first + shard->shard_count; ++s) {
    view.shard_voters.emplace_back();
    for (const CompiledGroup::Member& member : system.groups[s].members) {
      view.shard_voters.back().push_back({&member, {}});
      for (const CompiledGroup::Member& local_member : group.members) {
        pairs.emplace_back(local_member.component, member.component);
      }
    }
  }
  if (!graph.has_network) return;
  const std::vector<SignalId> signals =
      compile_reachability(group.name + "/reach of primaries", graph, pairs, model);
  auto next = signals.begin();
  for (std::vector<PolicyInputs::Voter>& shard_voters : view.shard_voters) {
    for (PolicyInputs::Voter& voter : shard_voters) {
      const auto end = next + static_cast<std::ptrdiff_t>(group.members.size());
      voter.reachable.assign(next, end);
      next = end;
    }
  }
}

namespace {

/// Returns the merged view of a member of several shards, which needs its data in all of them.
CompiledGroup::Member merged_member(const EntityRef ref, const TopologyGroup::Shard& shard,
                                    std::size_t first, const Topology& topology, bool for_reads,
                                    const System& system) {
  CompiledGroup::Member member;
  member.component = &system.components[ref.index];
  member.usable = member.component->usable;
  for (std::size_t s = first; s < first + shard.shard_count; ++s) {
    const std::vector<EntityRef>& members = topology.groups[s].members;
    const auto position = std::ranges::find(members, ref);
    if (position == members.end()) continue;
    const CompiledGroup& group = system.groups[s];
    const CompiledGroup& source = for_reads ? *group.read_group : group;
    const auto& shard_member = source.members[static_cast<std::size_t>(position - members.begin())];
    if (shard_member.has_data != kNone<SignalId>)
      member.conditions.push_back(shard_member.has_data);
    // an outage affects all its shards
    if (member.missing_writes == kNone<CellId>) member.missing_writes = shard_member.missing_writes;
  }
  return member;
}

void fill_merged_group(CompiledGroup& merged, const Topology& topology, std::size_t first,
                       bool for_reads, const System& system) {
  const TopologyGroup::Shard& shard = *topology.groups[first].shard;
  const ShardKeyPlacement& keys = *shard.key_placement;
  const CompiledGroup& group = system.groups[first];
  const CompiledGroup& source = for_reads ? *group.read_group : group;
  merged.name = shard.group_name + (for_reads ? "/reads" : "");
  for (const EntityRef ref : keys.members) {
    merged.members.push_back(merged_member(ref, shard, first, topology, for_reads, system));
  }
  merged.has_network = group.has_network;
  merged.required_acks = source.required_acks;
  merged.key_placement.replicas = static_cast<int>(keys.replication_factor);
  merged.key_placement.quorum = source.required_acks;
  merged.key_placement.rack_sizes.assign(keys.rack_count, 0);
  for (const std::size_t rack : keys.rack_of_member) {
    merged.key_placement.rack_of_member.push_back(static_cast<int>(rack));
    ++merged.key_placement.rack_sizes[rack];
  }
  merged.conditions = source.conditions;
  merged.must_reach = source.must_reach;
  merged.calls = source.calls;
  merged.depends_on = source.depends_on;
  merged.depends_on_groups = source.depends_on_groups;
  // to attribute downtime to their waits
  for (std::size_t s = first; s < first + shard.shard_count; ++s) {
    merged.depends_on_groups.push_back(&system.groups[s]);
  }
}

}  // namespace

CompiledGroup& merge_shards(const Topology& topology, std::size_t first, System& system) {
  std::unique_ptr<CompiledGroup>& merged = system.groups[first].merged_shards;
  if (merged) return *merged;
  merged = std::make_unique<CompiledGroup>();
  fill_merged_group(*merged, topology, first, false, system);
  merged->read_group = std::make_unique<CompiledGroup>();
  fill_merged_group(*merged->read_group, topology, first, true, system);
  return *merged;
}

SignalId all_keys_available(const CompiledGroup& group, ModelBuilder& model) {
  const ReplicaPlacement& mixed = group.key_placement;
  const int racks = static_cast<int>(mixed.rack_sizes.size());
  const int max_down = mixed.replicas - mixed.quorum;
  std::vector<std::vector<SignalId>> members_by_rack(mixed.rack_sizes.size());
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    std::vector<SignalId> serving{member.usable};
    serving.insert(serving.end(), member.conditions.begin(), member.conditions.end());
    members_by_rack[static_cast<std::size_t>(mixed.rack_of_member[m])].push_back(
        model.all_of(fmt::format("{}/{}", group.name, member.name()), serving));
  }
  std::vector<SignalId> required = group.conditions;
  if (racks < mixed.replicas) {  // replicas share racks, so count members instead of racks
    std::vector<SignalId> all_members;
    for (const auto& rack : members_by_rack)
      all_members.insert(all_members.end(), rack.begin(), rack.end());
    required.push_back(model.add_gate(
        group.name + "/enough", static_cast<int>(all_members.size()) - max_down, all_members));
  } else {
    std::vector<SignalId> intact_racks;
    for (std::size_t r = 0; r < members_by_rack.size(); ++r) {
      intact_racks.push_back(model.add_gate(fmt::format("{}/rack {}", group.name, r + 1),
                                            static_cast<int>(members_by_rack[r].size()),
                                            members_by_rack[r]));
    }
    required.push_back(model.add_gate(group.name + "/enough", racks - max_down, intact_racks));
  }
  return model.all_of(group.name, required);
}

}  // namespace nines
