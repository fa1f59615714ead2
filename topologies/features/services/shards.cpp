#include "topologies/features/services/shards.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "models/mechanisms/failover/failover.hpp"
#include "models/mechanisms/replication/key_ring.hpp"

namespace nines {
namespace {

/// Takes as racks the outermost level of failure domains that separates the members, if any.
void assign_racks(const Topology& topology, ShardKeyPlacement& placement) {
  std::vector<std::vector<std::size_t>> ancestors;  // domains of each member, outermost first
  for (const ComponentOrGroupRef member : placement.members) {
    ancestors.emplace_back();
    const std::vector<std::size_t>* parents = &topology.components[member.index].failure_domains;
    for (; !parents->empty(); parents = &topology.components[parents->front()].failure_domains) {
      ancestors.back().insert(ancestors.back().begin(), parents->front());
    }
  }
  std::vector<std::size_t> rack(placement.members.size());
  for (std::size_t depth = 0;; ++depth) {
    std::map<std::size_t, std::size_t> racks;
    for (std::size_t m = 0; m < ancestors.size(); ++m) {
      if (ancestors[m].size() <= depth) return;
      rack[m] = racks.emplace(ancestors[m][depth], racks.size()).first->second;
    }
    if (racks.size() < 2) continue;
    placement.rack_of_member = std::move(rack);
    placement.rack_count = racks.size();
    return;
  }
}

/// Returns, by member, the signal that it casts the vote of `shard`: it is usable, and is the
/// primary. A shard without a primary, as in mid-failover, votes through any usable member;
/// otherwise two such shards would wait for each other.
std::vector<SignalId> add_shard_voter_signals(const CompiledGroup& shard, ModelBuilder& model) {
  std::vector<SignalId> not_primary;
  for (const CompiledGroup::Member& member : shard.members) {
    std::vector<SignalId> reasons{model.nonzero_signal(member.superseded)};
    for (int state = kStandby; state <= kAwaitingClients; ++state) {
      if (state != kActive) reasons.push_back(model.equals_signal(member.failover_state, state));
    }
    not_primary.push_back(
        model.any_of(fmt::format("{}/{} is not primary", shard.name, member.name()), reasons));
  }
  const SignalId is_vacant = model.all_of(shard.name + "/has no primary", not_primary);
  std::vector<SignalId> voters;
  for (const CompiledGroup::Member& member : shard.members) {
    const std::string prefix = fmt::format("{}/{}", shard.name, member.name());
    const SignalId is_primary =
        model.all_of(prefix + " is primary", {model.equals_signal(member.failover_state, kActive),
                                              model.equals_signal(member.superseded, 0)});
    const SignalId may_vote = model.any_of(prefix + " may vote", {is_primary, is_vacant});
    voters.push_back(model.all_of(prefix + " votes", {member.usable, may_vote}));
  }
  return voters;
}

/// Returns the signal that more than half of the shards have a voter in reach. `routes` has one
/// signal for each voter of each shard; it is empty without a network.
SignalId add_shard_majority_gate(const std::string& name,
                                 const std::vector<std::vector<SignalId>>& voters_by_shard,
                                 std::span<const SignalId> routes, ModelBuilder& model) {
  std::vector<SignalId> votes;
  std::size_t next_route = 0;
  for (std::vector<SignalId> voters : voters_by_shard) {
    for (SignalId& voter : voters) {
      const SignalId route = routes.empty() ? kNone<SignalId> : routes[next_route++];
      if (route != kNone<SignalId>)
        voter = model.all_of(fmt::format("{}/voter {}", name, next_route), {voter, route});
    }
    votes.push_back(model.any_of(fmt::format("{}/vote {}", name, votes.size() + 1), voters));
  }
  return model.add_gate(name, static_cast<int>(votes.size() / 2 + 1), votes);
}

/// Sets `reaches_shard_majority` for the `shards` of one group, as in Redis Cluster.
void add_votes_of_shard_primaries(const std::vector<const CompiledGroup*>& shards,
                                  const NetworkGraph& graph, std::span<PolicyInputs> inputs,
                                  ModelBuilder& model) {
  std::vector<std::vector<SignalId>> voters_by_shard;
  std::vector<const CompiledComponent*> members;
  for (const CompiledGroup* shard : shards) {
    voters_by_shard.push_back(add_shard_voter_signals(*shard, model));
    for (const CompiledGroup::Member& member : shard->members) members.push_back(member.component);
  }
  if (!graph.has_network) {
    const SignalId majority = add_shard_majority_gate(shards[0]->name + "/majority of shards",
                                                      voters_by_shard, {}, model);
    for (std::size_t s = 0; s < shards.size(); ++s)
      inputs[s].reaches_shard_majority.assign(shards[s]->members.size(), majority);
    return;
  }
  std::vector<std::pair<const CompiledComponent*, const CompiledComponent*>> pairs;
  for (const CompiledComponent* member : members) {
    for (const CompiledComponent* voter : members) pairs.emplace_back(member, voter);
  }
  const std::vector<SignalId> all_routes =
      compile_reachability(shards[0]->name + "/reach of primaries", graph, pairs, model);
  std::span<const SignalId> routes = all_routes;
  for (std::size_t s = 0; s < shards.size(); ++s) {
    for (const CompiledGroup::Member& member : shards[s]->members) {
      inputs[s].reaches_shard_majority.push_back(add_shard_majority_gate(
          fmt::format("{}/{}/majority of shards", shards[s]->name, member.name()), voters_by_shard,
          routes.first(members.size()), model));
      routes = routes.subspan(members.size());
    }
  }
}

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

/// `counting_shard` also answers for the failures of all other members.
KeyRing make_key_ring(const CompiledGroup& merged, std::size_t shard_count,
                      CompiledGroup& counting_shard, ModelBuilder& model) {
  KeyRing ring{{}, merged.key_placement, shard_count, &counting_shard};
  ring.placement.quorum = 1;
  ring.empty_members = model.add_bookkeeping_variable(
      {merged.name + "/empty members", 0, static_cast<int>(merged.members.size()), 0});
  for (const CompiledGroup::Member& member : merged.members) {
    const std::string name = fmt::format("{}/{} has its data", merged.name, member.name());
    ring.members.push_back({member.component, model.all_of(name, member.conditions)});
    counting_shard.suppliers.push_back(member.component->id);
  }
  return ring;
}

}  // namespace

void place_shard(const Topology& topology, TopologyGroup& group, ShardPlacement& placement,
                 Diagnostics& diagnostics) {
  TopologyGroup::Shard& shard = *group.shard;
  if (shard.index == 0) shard.members_across_shards = std::move(group.members);
  const TopologyGroup::Shard& first = *(&group - shard.index)->shard;
  const std::vector<ComponentOrGroupRef>& all_members = first.members_across_shards;
  const std::size_t size = all_members.size();
  const auto replicas =
      static_cast<std::size_t>(group.spec.replicas.value_or(static_cast<int>(size)));
  group.members.clear();
  if (size == 0) return;  // the missing members have been reported
  if (replicas > size) {
    diagnostics.add_error(DiagnosticKind::too_few_members, group.spec.replicas.value_span,
                          Message({size == 1, "'replicas' is {}; group '{}' has {} member",
                                   "'replicas' is {}; group '{}' has {} members"},
                                  replicas, group.name, size));
    return;
  }
  if (replicas * shard.shard_count > kMaxComponents) {
    diagnostics.add_error(group.spec.shards.value_span,
                          Message("{} shards with {} replicas each exceed the limit of {} members",
                                  shard.shard_count, replicas, kMaxComponents));
    return;
  }
  if (replicas * shard.shard_count < size) {
    diagnostics.add_error(
        group.spec.members.value_span,
        Message("too few shards: 'shards' ({}) times 'replicas' ({}) is less than the {} "
                "members of group '{}', so some would be empty",
                shard.shard_count, replicas, size, group.name),
        write_hint("shards: {}", (size + replicas - 1) / replicas));
    return;
  }
  const Policy& policy = *group.policy;
  shard.primaries_vote =
      policy.primaries_vote_on_failover && policy.primaries_vote_on_failover(group.spec, size);
  const bool shares_keys = std::ranges::none_of(all_members, &ComponentOrGroupRef::is_group) &&
                           policy.spreads_keys_over_all_members &&
                           policy.spreads_keys_over_all_members(group.spec, size);
  if (shard.index > 0) {
    shard.key_placement = first.key_placement;
  } else if (shares_keys) {
    ShardKeyPlacement keys{all_members, std::vector<std::size_t>(size), 1, replicas};
    if (!group.spec.placement || *group.spec.placement != KeyPlacementMode::random)
      assign_racks(topology, keys);
    placement = place_across_racks(keys, shard.shard_count);
    shard.key_placement = std::make_shared<const ShardKeyPlacement>(std::move(keys));
  } else {
    placement = place_on_ring(size, shard.shard_count, replicas);
  }
  for (const std::size_t member : placement[shard.index])
    group.members.push_back(all_members[member]);
}

void assign_shard_names(Topology& topology, NameResolver& names, Diagnostics& diagnostics) {
  for (TopologyGroup& group : topology.groups) {
    if (!group.shard) continue;
    group.name = fmt::format("{}.{}", group.shard->group_name, group.shard->index + 1);
    if (!names.is_group_name(group.name)) continue;
    diagnostics.add_error(group.span,
                          Message("the group name '{}' conflicts with the name of a shard of '{}'",
                                  group.name, group.shard->group_name));
  }
}

void add_shard_failover_votes(const Topology& topology, const System& system,
                              const NetworkGraph& graph, std::vector<PolicyInputs>& inputs_by_group,
                              ModelBuilder& model) {
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const std::optional<TopologyGroup::Shard>& shard = topology.groups[g].shard;
    if (!shard || !shard->primaries_vote || shard->index != 0) continue;
    std::vector<const CompiledGroup*> shards;
    for (std::size_t s = g; s < g + shard->shard_count; ++s) shards.push_back(&system.groups[s]);
    add_votes_of_shard_primaries(shards, graph, std::span(inputs_by_group).subspan(g), model);
  }
}

void link_losses_of_shards(const Topology& topology, System& system, ModelBuilder& model) {
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const std::optional<TopologyGroup::Shard>& shard = topology.groups[g].shard;
    if (!shard || shard->index != 0) continue;
    std::vector<std::size_t> at_risk;
    std::vector<SignalId> have_data;
    for (std::size_t s = g; s < g + shard->shard_count; ++s) {
      const auto& measures = system.groups[s].replication_measures;
      if (!measures || measures->has_data == kNone<SignalId>) continue;
      at_risk.push_back(s);
      have_data.push_back(measures->has_data);
    }
    if (have_data.empty()) continue;
    if (shard->key_placement) {
      const auto ring = std::make_shared<const KeyRing>(
          make_key_ring(merge_shards(topology, g, system), shard->shard_count,
                        system.groups[at_risk.front()], model));
      for (const std::size_t s : at_risk) system.groups[s].key_ring = ring;
      continue;
    }
    const SignalId all_have_data = model.all_of(shard->group_name + "/all have data", have_data);
    for (const std::size_t s : at_risk)
      system.groups[s].replication_measures->all_shards_have_data = all_have_data;
  }
}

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
