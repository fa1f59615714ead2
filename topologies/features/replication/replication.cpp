#include "topologies/features/replication/replication.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include "engine/base/lists.hpp"
#include "models/policies/primary_replica.hpp"
#include "topologies/features/hints.hpp"
#include "topologies/features/replication/group_facts.hpp"
#include "topologies/features/replication/storage.hpp"

namespace nines {
namespace {

/// Returns a hint that replaces `any` by `shards` in the service's path.
Hint hint_to_use_shards(const ServiceSpec& service) {
  if (!service.through) return {};
  std::vector<TaggedNames> steps = service.through;
  for (TaggedNames& step : steps) {
    if (step.tag == "any") step.tag = "shards";
  }
  return hint_to_write("write {}; each group then stores its own share of the keys",
                       fmt::format("through: {}", format_request_steps(steps)));
}

/// Rejects unsupported uses of replicated groups, queues and caches, such as nesting them.
void check_stateful_group_use(const Topology& topology, const std::vector<GroupFacts>& facts,
                              Diagnostics& diagnostics) {
  const auto is_replicated = [&](std::size_t g) {
    const Policy& policy = *topology.groups[g].policy;
    return !policy.buffers_writes && policy.can_lose_writes && policy.can_lose_writes(facts[g]);
  };
  for (const TopologyGroup& outer : topology.groups) {
    for (const ComponentOrGroupRef ref : outer.members) {
      if (!ref.is_group) continue;
      const TopologyGroup& inner = topology.groups[ref.index];
      const SourceSpan span = outer.spec.members.value_span;
      if (const bool is_queue = inner.policy->buffers_writes;
          is_queue || inner.policy->is_look_aside_cache) {
        diagnostics.add_error(
            span,
            Message("{} '{}' is a member of '{}'; it must be a separate step of the "
                    "request path, before the group {}",
                    Message(is_queue ? "queue" : "cache"), inner.name, outer.name,
                    Message(is_queue ? "that receives its writes" : "whose reads it caches")));
      } else if (is_replicated(ref.index)) {
        diagnostics.add_error(
            span, Message("'{}' replicates data, so it cannot be a member of '{}'", inner.name,
                          outer.name));
      }
    }
  }
  for (const TopologyService& service : topology.services) {
    for (const RequestPath& path : service.paths) {
      std::vector<RequestStep> steps = path.steps;
      if (path.queue) append(steps, path.queue->downstream_steps);
      for (const RequestStep& step : steps) {
        if (path.request_class == RequestClass::reads || step.groups.size() < 2) continue;
        if (step.kind != RequestStep::Kind::any) continue;
        const auto replicated = std::ranges::find_if(step.groups, is_replicated);
        if (replicated == step.groups.end()) continue;
        diagnostics.add_error(service.spec.span,
                              Message("'{}' replicates data, so it cannot be an alternative in "
                                      "an 'any' step that receives writes",
                                      topology.groups[*replicated].name),
                              path.queue ? Message() : hint_to_use_shards(service.spec));
      }
    }
  }
  const auto reject_cache_dependency = [&](const std::vector<AnyOfDependency>& clauses,
                                           const DependencySpec& spec) {
    for (const AnyOfDependency& clause : clauses) {
      for (const ComponentOrGroupRef ref : clause) {
        if (!ref.is_group || !topology.groups[ref.index].policy->is_look_aside_cache) continue;
        const SpecKey& key = first_present(spec.depends_on, spec.depends_on_any);
        diagnostics.add_error(
            key ? key.value_span : spec.span,
            Message("cache '{}' cannot be a dependency: reads still succeed without it",
                    topology.groups[ref.index].name));
      }
    }
  };
  for (const TopologyComponent& c : topology.components)
    reject_cache_dependency(c.dependencies, c.spec->dependencies);
  for (const TopologyGroup& group : topology.groups)
    reject_cache_dependency(group.dependencies, group.spec.dependencies);
  for (const TopologyService& service : topology.services)
    reject_cache_dependency(service.dependencies, service.spec.dependencies);
}

void check_replication_streams(const Topology& topology, Diagnostics& diagnostics) {
  std::map<std::size_t, std::size_t> group_count_of;  // by component: its replicated groups
  for (const TopologyGroup& group : topology.groups) {
    for (const ComponentOrGroupRef member : group.members) {
      if (group.policy->uses_replication_streams && !member.is_group)
        ++group_count_of[member.index];
    }
  }
  std::map<std::size_t, const TopologyComponent*> stream_of;
  for (const TopologyComponent& stream : topology.components) {
    if (!stream.replication_target) continue;
    const SourceSpan span = stream.spec->to.value_span;
    const std::string& replica_name = topology.components[*stream.replication_target].name;
    const auto group_count = group_count_of.find(*stream.replication_target);
    if (group_count == group_count_of.end()) {
      diagnostics.add_error(span, Message("'{}' is not a member of a primary_replica or "
                                          "multi_primary group, so no stream can replicate to it",
                                          replica_name));
    } else if (group_count->second > 1) {
      diagnostics.add_error(
          span, Message("'{}' holds replicas of several groups or shards, so it cannot have "
                        "its own stream; use each group's 'replication' settings instead",
                        replica_name));
    }
    const auto [it, is_new] = stream_of.emplace(*stream.replication_target, &stream);
    if (!is_new) {
      diagnostics.add_error(
          span, Message("stream '{}' already replicates to '{}'", it->second->name, replica_name));
    }
  }
}

}  // namespace

void resolve_replication_streams(Topology& topology, NameResolver& names) {
  for (TopologyComponent& stream : topology.components) {
    if (!stream.has_network_role(NetworkRole::stream) || !stream.spec->to) continue;
    const auto find = [&](const LocatedName& name) -> std::optional<std::size_t> {
      const auto it = names.component_by_name.find(name.name);
      if (it != names.component_by_name.end()) return it->second;
      names.report_unknown_name(name, "component", [&] { return names.component_names(); });
      return std::nullopt;
    };
    stream.replication_target = find(*stream.spec->to);
    if (stream.spec->from) stream.replication_source = find(*stream.spec->from);
  }
}

void check_replicated_groups(const Topology& topology, const std::vector<GroupFacts>& facts,
                             Diagnostics& diagnostics) {
  check_stateful_group_use(topology, facts, diagnostics);
  check_replication_streams(topology, diagnostics);
}

void warn_about_missing_replica(const Topology& topology, const TopologyGroup& group,
                                Diagnostics& diagnostics) {
  const auto can_lose_data = [&](std::size_t c) { return can_be_erased(topology, {false, c}); };
  const bool counts_own_losses =
      group.shard || std::ranges::any_of(group.component_members(), can_lose_data);
  if (!group.policy->uses_replication_streams || group.members.size() > 1 ||
      !group.backup_keepers.empty() || counts_own_losses)
    return;
  diagnostics.add_warning(
      DiagnosticKind::too_few_members, group.spec.members.value_span,
      Message("group '{}' has only one member, so there is no replica", group.declared_name()), "");
}

void warn_about_skipped_snapshots(const Topology& topology, Diagnostics& diagnostics) {
  const auto check = [&](const StreamSpec& stream) {
    if (!stream.every || !stream.ship || stream.ship->mean() <= stream.every->mean()) return;
    diagnostics.add_warning(stream.ship.value_span,
                            "'ship' is longer than 'every'; a snapshot that is due during a "
                            "transfer is skipped",
                            "");
  };
  for (const TopologyGroup& group : topology.groups) {
    if (!group.spec.replication || (group.shard && group.shard->index > 0)) continue;
    check(group.spec.replication->stream);
  }
  for (const TopologyComponent& component : topology.components) check(component.spec->stream);
}

void warn_about_unpromoted_replicas(const Topology& topology, Diagnostics& diagnostics) {
  // Only a stream can give a replica another mode than the rest of its group.
  if (std::ranges::none_of(topology.components, [](const TopologyComponent& component) {
        return component.has_network_role(NetworkRole::stream);
      }))
    return;
  for (const GroupFacts& group : collect_group_facts(topology)) {
    const MemberFacts* const replica = find_replica_unpromoted_by_default(group);
    if (replica == nullptr) continue;
    diagnostics.add_warning(
        group.location,
        Message("'{}' never fails over to the asynchronous replica '{}': by default, a group "
                "with synchronous replication promotes only up-to-date replicas",
                group.name, replica->name),
        hint_to_write("write {}; set it to never if the replica must not be promoted",
                      "stale_promotion: {after: 30min}"));
  }
}

void attach_replication_streams(
    const Topology& topology, const TopologyGroup& declared,
    const std::function<const CompiledComponent*(std::size_t)>& wired_component,
    CompiledGroup& group) {
  if (!declared.spec.replication) return;
  const auto position_of = [&](std::size_t c) {
    const auto member = std::ranges::find(declared.members, ComponentOrGroupRef{false, c});
    return static_cast<std::size_t>(member - declared.members.begin());
  };
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& stream = topology.components[c];
    if (!stream.replication_target) continue;
    const std::size_t m = position_of(*stream.replication_target);
    if (m == declared.members.size()) continue;
    CompiledGroup::Member::ReplicationFeed& feed = group.members[m].feed;
    feed.stream = wired_component(c);
    feed.spec = &stream.spec->stream;
    if (stream.replication_source) feed.source_member = position_of(*stream.replication_source);
    group.depends_on.push_back(feed.stream);
  }
}

}  // namespace nines
