#include "topologies/compiling/shards.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace nines {

void add_shard_failover_voters(const Topology& topology, const System& system, std::size_t g,
                               const NetworkGraph& graph, PolicyInputs& inputs,
                               ModelBuilder& model) {
  const std::optional<TopologyGroup::Shard>& shard = topology.groups[g].shard;
  if (!shard || !shard->primaries_vote) return;
  const CompiledGroup& group = system.groups[g];
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
  const std::size_t first_shard_group = g - shard->index;
  for (std::size_t s = first_shard_group; s < first_shard_group + shard->shard_count; ++s) {
    inputs.shard_voters.emplace_back();
    for (const CompiledGroup::Member& member : system.groups[s].members) {
      inputs.shard_voters.back().push_back({&member, {}});
      for (const CompiledGroup::Member& local_member : group.members) {
        pairs.emplace_back(local_member.component, member.component);
      }
    }
  }
  if (!graph.has_network) return;
  const std::vector<SignalId> signals =
      compile_reachability(group.name + "/reach of primaries", graph, pairs, model);
  auto next = signals.begin();
  for (std::vector<PolicyInputs::Voter>& shard_voters : inputs.shard_voters) {
    for (PolicyInputs::Voter& voter : shard_voters) {
      const auto end = next + static_cast<std::ptrdiff_t>(group.members.size());
      voter.reachable.assign(next, end);
      next = end;
    }
  }
}

namespace {

/// Combines a component's memberships in several shards into one that needs the data of them all.
CompiledGroup::Member merge_member_across_shards(const ComponentOrGroupRef ref,
                                                 const TopologyGroup::Shard& shard,
                                                 std::size_t first_shard_group,
                                                 const Topology& topology, bool for_reads,
                                                 const System& system) {
  CompiledGroup::Member member;
  member.component = &system.components[ref.index];
  member.usable = member.component->usable;
  for (std::size_t s = first_shard_group; s < first_shard_group + shard.shard_count; ++s) {
    const std::vector<ComponentOrGroupRef>& members = topology.groups[s].members;
    const auto position = std::ranges::find(members, ref);
    if (position == members.end()) continue;
    const CompiledGroup& group = system.groups[s];
    const CompiledGroup& source = for_reads ? *group.group_for_reads : group;
    const auto& shard_member = source.members[static_cast<std::size_t>(position - members.begin())];
    if (shard_member.has_data != kNone<SignalId>)
      member.conditions.push_back(shard_member.has_data);
    // A member that is down misses writes in all its shards, so one shard's flag is enough.
    if (member.missing_writes == kNone<VariableId>)
      member.missing_writes = shard_member.missing_writes;
  }
  return member;
}

void fill_group_from_all_shards(CompiledGroup& merged, const Topology& topology,
                                std::size_t first_shard_group, bool for_reads,
                                const System& system) {
  const TopologyGroup::Shard& shard = *topology.groups[first_shard_group].shard;
  const ShardKeyPlacement& keys = *shard.key_placement;
  const CompiledGroup& group = system.groups[first_shard_group];
  const CompiledGroup& source = for_reads ? *group.group_for_reads : group;
  merged.name = shard.group_name + (for_reads ? "/reads" : "");
  for (const ComponentOrGroupRef ref : keys.members) {
    merged.members.push_back(
        merge_member_across_shards(ref, shard, first_shard_group, topology, for_reads, system));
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
  merged.availability_conditions = source.availability_conditions;
  merged.network_dependencies = source.network_dependencies;
  merged.called_dependencies = source.called_dependencies;
  merged.depends_on = source.depends_on;
  merged.depends_on_groups = source.depends_on_groups;
  // Depend on the shards, so that downtime can be attributed to their failovers and resyncs.
  for (std::size_t s = first_shard_group; s < first_shard_group + shard.shard_count; ++s) {
    merged.depends_on_groups.push_back(&system.groups[s]);
  }
}

}  // namespace

CompiledGroup& merge_shards(const Topology& topology, std::size_t first_shard_group,
                            System& system) {
  std::unique_ptr<CompiledGroup>& merged = system.groups[first_shard_group].merged_shards;
  if (merged) return *merged;
  merged = std::make_unique<CompiledGroup>();
  fill_group_from_all_shards(*merged, topology, first_shard_group, false, system);
  merged->group_for_reads = std::make_unique<CompiledGroup>();
  fill_group_from_all_shards(*merged->group_for_reads, topology, first_shard_group, true, system);
  return *merged;
}

SignalId all_keys_have_quorum_signal(const CompiledGroup& group, ModelBuilder& model) {
  const ReplicaPlacement& placement = group.key_placement;
  const int racks = static_cast<int>(placement.rack_sizes.size());
  const int max_down = placement.replicas - placement.quorum;
  std::vector<std::vector<SignalId>> members_by_rack(placement.rack_sizes.size());
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    std::vector<SignalId> serving{member.usable};
    serving.insert(serving.end(), member.conditions.begin(), member.conditions.end());
    members_by_rack[static_cast<std::size_t>(placement.rack_of_member[m])].push_back(
        model.all_of(fmt::format("{}/{}", group.name, member.name()), serving));
  }
  std::vector<SignalId> required = group.availability_conditions;
  if (racks < placement.replicas) {  // replicas share racks, so count members instead of racks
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
