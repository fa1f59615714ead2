#include "topologies/structure/condition_circuit.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/base/lists.hpp"
#include "engine/base/reachable.hpp"
#include "models/compiled/pool_layout.hpp"
#include "topologies/structure/quorum_roles.hpp"

namespace nines {
namespace {

std::vector<ConditionCircuit::Input> with_weights(const std::vector<ConditionCircuit::Id>& ids,
                                                  const std::vector<int>& weights = {}) {
  std::vector<ConditionCircuit::Input> inputs(ids.size());
  for (std::size_t i = 0; i < ids.size(); ++i)
    inputs[i] = {ids[i], weights.empty() ? 1 : static_cast<std::uint32_t>(weights[i])};
  return inputs;
}

/// True if the witness of group `g` needs that group, directly or through other things.
bool witness_needs_its_group(const Topology& topology, std::size_t g) {
  using Refs = std::vector<ComponentOrGroupRef>;
  const auto add_needed = [&](ComponentOrGroupRef ref, Refs& next) {
    if (ref.is_group) {
      const TopologyGroup& group = topology.groups[ref.index];
      append(next, group.members);
      append_each(next, group.dependencies);
      if (group.quorum_witness) next.push_back({false, *group.quorum_witness});
    } else {
      const TopologyComponent& component = topology.components[ref.index];
      append_each(next, component.dependencies);
      for (const std::size_t host : component.candidate_hosts) next.push_back({false, host});
    }
  };
  return reachable_from(Refs{{false, *topology.groups[g].quorum_witness}}, add_needed)
      .contains({true, g});
}

}  // namespace

ConditionCircuit::ConditionCircuit(const StructureFunction& function, std::size_t element_count)
    : function_(function),
      topology_(function.topology()),
      conditions_(element_count + 2, {.kind = Condition::Kind::element_is_up}),
      always_(static_cast<Id>(element_count)),
      up_with_domains_by_component_(topology_.components.size(), kNotAdded),
      usable_by_component_(topology_.components.size(), kNotAdded),
      usable_by_host_list_(function.wiring().host_lists.size(), kNotAdded) {
  conditions_[always()] = {.threshold = 0};
  conditions_[never()] = {.threshold = 1};
}

ConditionCircuit::ConditionCircuit(const StructureFunction& function)
    : ConditionCircuit(function, function.topology().components.size()) {}

ConditionCircuit::ConditionCircuit(const StructureFunction& function,
                                   const ComponentsByElement& elements)
    : ConditionCircuit(function, elements.size()) {
  elements_by_component_.emplace();
  for (Id e = 0; e < elements.size(); ++e) {
    for (const std::size_t c : elements[e]) (*elements_by_component_)[c].push_back(e);
  }
}

/// Starts at the input that decided the gate last time: a search for cut sets takes most hosts
/// down, and then asks for a usable one for every hosted component.
bool ConditionCircuit::holds(Id id, const std::vector<std::uint8_t>& up) const {
  if (id <= never()) return id < always() ? up[id] != 0 : id == always();
  const Condition& gate = conditions_[id];
  std::int64_t missing_weight = gate.threshold;
  std::int64_t spare_weight = gate.total_weight - gate.threshold;
  for (std::uint32_t i = gate.last_decisive_input;; i = i + 1 < gate.inputs.size() ? i + 1 : 0) {
    const auto [input, weight] = gate.inputs[i];
    const bool is_true = input < always() ? up[input] != 0 : holds(input, up);
    if (is_true ? (missing_weight -= weight) > 0 : (spare_weight -= weight) >= 0) continue;
    gate.last_decisive_input = i;
    return is_true;
  }
}

ConditionCircuit::Id ConditionCircuit::add_external() {
  conditions_.push_back({.kind = Condition::Kind::external});
  return static_cast<Id>(conditions_.size() - 1);
}

ConditionCircuit::Id ConditionCircuit::at_least(std::size_t threshold,
                                                const std::vector<Input>& inputs) {
  Condition gate;
  for (const Input& input : inputs) {
    if (input.condition == always()) {
      threshold -= std::min<std::size_t>(threshold, input.weight);
    } else if (input.condition != never() && input.weight > 0) {
      gate.inputs.push_back(input);
      gate.total_weight += input.weight;
    }
  }
  if (threshold == 0) return always();
  if (threshold > gate.total_weight) return never();
  if (gate.inputs.size() == 1) return gate.inputs[0].condition;
  gate.threshold = static_cast<std::uint32_t>(threshold);
  conditions_.push_back(std::move(gate));
  return static_cast<Id>(conditions_.size() - 1);
}

ConditionCircuit::Id ConditionCircuit::all_of(const std::vector<Id>& conditions) {
  return at_least(conditions.size(), with_weights(conditions));
}

ConditionCircuit::Id ConditionCircuit::any_of(const std::vector<Id>& conditions) {
  return at_least(1, with_weights(conditions));
}

/// Decision diagrams order their variables like the inputs. A pool reads what members share first.
void ConditionCircuit::add_own_condition(Id own, std::vector<Id>& shared) const {
  shared.insert(is_for_whole_service_ ? shared.begin() : shared.end(), own);
}

ConditionCircuit::Id ConditionCircuit::is_up_with_its_domains(std::size_t c) {
  if (up_with_domains_by_component_[c] != kNotAdded) return up_with_domains_by_component_[c];
  const TopologyComponent& component = topology_.components[c];
  std::vector<Id> needed;
  for (const std::size_t domain : component.failure_domains)
    needed.push_back(is_up_with_its_domains(domain));
  for (const AnyOfDependency& clause : component.dependencies) {
    if (function_.is_domain_dependency(c, clause)) needed.push_back(is_any_usable(clause));
  }
  if (!elements_by_component_) {
    add_own_condition(static_cast<Id>(c), needed);
  } else if (elements_by_component_->contains(c)) {
    for (const Id element : elements_by_component_->at(c)) add_own_condition(element, needed);
  }
  return up_with_domains_by_component_[c] = all_of(needed);
}

ConditionCircuit::Id ConditionCircuit::is_up_with_local_dependencies(std::size_t c) {
  if (usable_by_component_[c] != kNotAdded) return usable_by_component_[c];
  const TopologyComponent& component = topology_.components[c];
  if (component.candidate_hosts.empty() && component.dependencies.empty())
    return usable_by_component_[c] = is_up_with_its_domains(c);
  std::vector<Id> needed;
  if (!component.candidate_hosts.empty()) needed.push_back(has_usable_host(c));
  for (const AnyOfDependency& clause : component.dependencies) {
    if (!function_.is_domain_dependency(c, clause) && !function_.needs_network_path(c, clause))
      needed.push_back(is_any_usable(clause));
  }
  add_own_condition(is_up_with_its_domains(c), needed);
  return usable_by_component_[c] = all_of(needed);
}

ConditionCircuit::Id ConditionCircuit::has_usable_host(std::size_t c) {
  const std::size_t list = function_.wiring().host_list_by_component[c];
  if (usable_by_host_list_[list] != kNotAdded) return usable_by_host_list_[list];
  std::vector<Id> hosts;
  for (const std::size_t host : function_.wiring().host_lists[list])
    hosts.push_back(is_up_with_local_dependencies(host));
  return usable_by_host_list_[list] = any_of(hosts);
}

ConditionCircuit::Id ConditionCircuit::is_client_usable() {
  if (client_usable_ != kNotAdded) return client_usable_;
  const TopologyService& service = function_.service();
  std::vector<Id> needed{is_up_with_local_dependencies(service.client_component)};
  for (const AnyOfDependency& clause : service.dependencies) {
    if (!function_.needs_network_path(service.client_component, clause))
      needed.push_back(is_any_usable(clause));
  }
  return client_usable_ = all_of(needed);
}

ConditionCircuit::Id ConditionCircuit::is_service_available() {
  is_for_whole_service_ = true;
  std::vector<Id> needed{is_client_usable()};
  for (const RequestPath& path : function_.service().paths) {
    if (!carries_load(function_.service(), path)) continue;
    for (const RequestStep& step : path.steps) {
      std::vector<Id> groups;
      for (const std::size_t g : step.groups)
        groups.push_back(is_group_usable(g, path.request_class == RequestClass::reads));
      needed.push_back(step.kind == RequestStep::Kind::any ? any_of(groups) : all_of(groups));
    }
  }
  return all_of(needed);
}

ConditionCircuit::Id ConditionCircuit::is_usable(ComponentOrGroupRef ref) {
  return ref.is_group ? is_group_usable(ref.index) : is_up_with_local_dependencies(ref.index);
}

ConditionCircuit::Id ConditionCircuit::is_any_usable(const AnyOfDependency& clause) {
  const auto known = usable_by_clause_.find(clause);
  if (known != usable_by_clause_.end()) return known->second;
  std::vector<Id> options;
  for (const ComponentOrGroupRef ref : clause) options.push_back(is_usable(ref));
  return usable_by_clause_[clause] = any_of(options);
}

ConditionCircuit::Id ConditionCircuit::is_group_usable(std::size_t g, bool for_reads) {
  const auto known = usable_by_group_.find({g, for_reads});
  if (known != usable_by_group_.end()) return known->second;
  const TopologyGroup& group = topology_.groups[g];
  std::vector<Id> members;
  for (const ComponentOrGroupRef ref : function_.serving_members(g))
    members.push_back(is_usable(ref));
  std::vector<Id> needed;
  const std::size_t required = function_.required_votes(g, for_reads);
  if (const auto size = static_cast<std::ptrdiff_t>(group.cut_set_model.members_per_set);
      size > 0) {
    for (auto first = members.begin(); first != members.end(); first += size)
      needed.push_back(at_least(required, with_weights({first, first + size})));
  } else if (const PoolLayout* const pool = group.cut_set_model.pool_layout.get()) {
    std::set<std::vector<Id>> disk_sets;  // in a small pool, many placement groups are equal
    if (pool->blocks()) needed.push_back(has_pieces_of_every_block(*pool, members));
    for (std::size_t p = 0; !pool->blocks() && p < pool->group_count(); ++p) {
      std::vector<Id> disks;
      for (const std::uint32_t disk : pool->pieces_of(p)) disks.push_back(members[disk]);
      std::ranges::sort(disks);
      if (disk_sets.insert(disks).second) needed.push_back(at_least(required, with_weights(disks)));
    }
    std::vector<Id> monitors;
    for (const std::size_t host : group.monitor_hosts) monitors.push_back(is_usable({false, host}));
    if (!monitors.empty())
      needed.push_back(at_least(group.monitor_majority(), with_weights(monitors)));
  } else if (group.shard && group.shard->key_placement) {
    needed.push_back(has_quorum_for_every_key(*group.shard->key_placement, members, required));
  } else {
    needed.push_back(
        at_least(required, with_weights(members, function_.member_votes(g, for_reads))));
  }
  if (!for_reads || !(group.spec.reads.is(ReadTarget::any) || group.spec.read_quorum)) {
    const MajorityRule majority = majority_rule(group, members.size());
    std::vector<Input> voters = with_weights(members, majority.member_votes);
    // A witness that needs the group stops with it, so it cannot restore a lost majority.
    if (group.quorum_witness && !witness_needs_its_group(topology_, g))
      voters.push_back({is_usable({false, *group.quorum_witness}), majority.witness_votes});
    needed.push_back(at_least(majority.required_votes, voters));
    if (restricts_quorum_leaders(group))
      needed.push_back(at_least(1, with_weights(members, votes_of_leaders(topology_, group))));
  }
  for (const AnyOfDependency& clause : group.dependencies) {
    if (!function_.group_needs_network_path(clause)) needed.push_back(is_any_usable(clause));
  }
  return usable_by_group_[{g, for_reads}] = all_of(needed);
}

/// The gates for `BlockPlacement::may_have_pieces_on`. Each rack gives a block up to some pieces,
/// and keeps the i-th of them while fewer than i of its hosts lack a disk.
ConditionCircuit::Id ConditionCircuit::has_pieces_of_every_block(const PoolLayout& pool,
                                                                 const std::vector<Id>& members) {
  const BlockPlacement& blocks = *pool.blocks();
  std::map<std::uint32_t, std::map<std::uint32_t, std::vector<Id>>> disks_by_rack_and_host;
  for (std::size_t d = 0; d < members.size(); ++d)
    disks_by_rack_and_host[blocks.disks()[d].rack][blocks.disks()[d].host].push_back(members[d]);
  std::vector<Id> pieces;
  std::vector<Id> second_pieces;
  for (const auto& [rack, disks_by_host] : disks_by_rack_and_host) {
    std::vector<Id> hosts;
    for (const auto& [host, disks] : disks_by_host) hosts.push_back(all_of(disks));
    for (std::size_t i = 0; i < hosts.size() && std::cmp_less(i, blocks.max_pieces_per_rack());
         ++i) {
      pieces.push_back(at_least(hosts.size() - i, with_weights(hosts)));
      if (i == 1) second_pieces.push_back(pieces.back());
    }
  }
  const auto spare = static_cast<std::size_t>(pool.scheme().width() - pool.scheme().min_healthy);
  const Id has_enough =
      at_least(pieces.size() - std::min(spare, pieces.size()), with_weights(pieces));
  return std::cmp_less(spare, blocks.max_racks()) ? has_enough
                                                  : any_of({has_enough, all_of(second_pieces)});
}

/// The gates for `StructureFunction::available_votes`: the worst-hit key loses a replica in each
/// rack with a missing member, and its surplus replicas if it has more than there are racks.
ConditionCircuit::Id ConditionCircuit::has_quorum_for_every_key(const ShardKeyPlacement& keys,
                                                                const std::vector<Id>& members,
                                                                std::size_t required) {
  const std::size_t spare_replicas = keys.replication_factor - required;
  std::vector<Id> options;
  if (keys.rack_count < keys.replication_factor) {
    options.push_back(at_least(members.size() - spare_replicas, with_weights(members)));
    // The probability counts only members, as the compiled model of a service without load does.
    if (is_for_whole_service_) return options.front();
  }
  std::vector<std::vector<Id>> racks(keys.rack_count);
  for (std::size_t m = 0; m < members.size(); ++m)
    racks[keys.rack_of_member[m]].push_back(members[m]);
  std::vector<Id> intact_racks;
  for (const std::vector<Id>& rack : racks) intact_racks.push_back(all_of(rack));
  options.push_back(at_least(std::max(keys.rack_count, keys.replication_factor) - spare_replicas,
                             with_weights(intact_racks)));
  return any_of(options);
}

}  // namespace nines
