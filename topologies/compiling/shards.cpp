#include "topologies/compiling/shards.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace nines {

void find_voters(const Topology& topology, const System& system, std::size_t g, const Graph& graph,
                 GroupView& view, ModelBuilder& model) {
  const std::optional<TopologyGroup::Shard>& shard = topology.groups[g].shard;
  if (!shard || !shard->primaries_vote) return;
  const CompiledGroup& group = system.groups[g];
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
  const std::size_t first = g - shard->number;
  for (std::size_t s = first; s < first + shard->of; ++s) {
    view.shards.emplace_back();
    for (const CompiledGroup::Member& member : system.groups[s].members) {
      view.shards.back().push_back({&member, {}});
      for (const CompiledGroup::Member& own : group.members) {
        pairs.emplace_back(own.component, member.component);
      }
    }
  }
  if (!graph.networked) return;
  const std::vector<SignalId> signals =
      compile_reach(group.name + "/reach of primaries", graph, pairs, model);
  auto next = signals.begin();
  for (std::vector<GroupView::Voter>& of : view.shards) {
    for (GroupView::Voter& voter : of) {
      const auto end = next + static_cast<std::ptrdiff_t>(group.members.size());
      voter.reach.assign(next, end);
      next = end;
    }
  }
}

namespace {

/// A member of several shards: it has its data when it has those of all.
CompiledGroup::Member joined_member(const Ref ref, const TopologyGroup::Shard& shard,
                                    std::size_t first, const Topology& topology, bool reads,
                                    const System& system) {
  CompiledGroup::Member member;
  member.component = &system.components[ref.index];
  member.usable = member.component->usable;
  for (std::size_t s = first; s < first + shard.of; ++s) {
    const std::vector<Ref>& members = topology.groups[s].members;
    const auto at = std::ranges::find(members, ref);
    if (at == members.end()) continue;
    const CompiledGroup& group = system.groups[s];
    const CompiledGroup& of = reads ? *group.for_reads : group;
    const auto& own = of.members[static_cast<std::size_t>(at - members.begin())];
    if (own.has_data != kNone<SignalId>) member.conditions.push_back(own.has_data);
    if (member.lacks == kNone<CellId>) member.lacks = own.lacks;  // it was away for all of them
  }
  return member;
}

void join(CompiledGroup& together, const Topology& topology, std::size_t first, bool reads,
          const System& system) {
  const TopologyGroup::Shard& shard = *topology.groups[first].shard;
  const MixedKeys& keys = *shard.mixed;
  const CompiledGroup& group = system.groups[first];
  const CompiledGroup& of = reads ? *group.for_reads : group;
  together.name = shard.name + (reads ? "/reads" : "");
  for (const Ref ref : keys.members) {
    together.members.push_back(joined_member(ref, shard, first, topology, reads, system));
  }
  together.networked = group.networked;
  together.answers = of.answers;
  together.mixed.copies = static_cast<int>(keys.copies);
  together.mixed.quorum = of.answers;
  together.mixed.in_racks.assign(keys.racks, 0);
  for (const std::size_t rack : keys.rack) {
    together.mixed.rack.push_back(static_cast<int>(rack));
    ++together.mixed.in_racks[rack];
  }
  together.conditions = of.conditions;
  together.needs = of.needs;
  together.calls = of.calls;
  together.depends = of.depends;
  together.depends_on_groups = of.depends_on_groups;
  for (std::size_t s = first; s < first + shard.of; ++s) {  // for what they wait
    together.depends_on_groups.push_back(&system.groups[s]);
  }
}

}  // namespace

CompiledGroup& join_shards(const Topology& topology, std::size_t first, System& system) {
  std::unique_ptr<CompiledGroup>& together = system.groups[first].together;
  if (together) return *together;
  together = std::make_unique<CompiledGroup>();
  join(*together, topology, first, false, system);
  together->for_reads = std::make_unique<CompiledGroup>();
  join(*together->for_reads, topology, first, true, system);
  return *together;
}

SignalId has_all_keys(const CompiledGroup& group, ModelBuilder& model) {
  const MixedCopies& mixed = group.mixed;
  const int racks = static_cast<int>(mixed.in_racks.size());
  const int may_miss = mixed.copies - mixed.quorum;
  std::vector<std::vector<SignalId>> members(mixed.in_racks.size());
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    std::vector<SignalId> serves{member.usable};
    serves.insert(serves.end(), member.conditions.begin(), member.conditions.end());
    members[static_cast<std::size_t>(mixed.rack[m])].push_back(
        model.all_of(fmt::format("{}/{}", group.name, member.name()), serves));
  }
  std::vector<SignalId> all = group.conditions;
  if (racks < mixed.copies) {  // a key has several copies in some rack: any members
    std::vector<SignalId> any;
    for (const auto& rack : members) any.insert(any.end(), rack.begin(), rack.end());
    all.push_back(model.gate(group.name + "/enough", static_cast<int>(any.size()) - may_miss, any));
  } else {
    std::vector<SignalId> whole;
    for (std::size_t r = 0; r < members.size(); ++r) {
      whole.push_back(model.gate(fmt::format("{}/rack {}", group.name, r + 1),
                                 static_cast<int>(members[r].size()), members[r]));
    }
    all.push_back(model.gate(group.name + "/enough", racks - may_miss, whole));
  }
  return model.all_of(group.name, all);
}

}  // namespace nines
