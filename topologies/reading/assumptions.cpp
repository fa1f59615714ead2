#include "topologies/reading/assumptions.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "models/policies/primary_replica.hpp"
#include "topologies/reading/group_facts.hpp"

namespace nines {
namespace {

void warn_about_failover_votes(const TopologyGroup& group, Diagnostics& diagnostics) {
  const Settings& s = group.settings;
  if (group.shard && group.shard->primaries_vote) {
    if (s.has("voters") || group.shard->index > 0) return;
    diagnostics.add_warning(
        group.span,
        fmt::format("a replica in '{}' is promoted only if a majority of the group's primaries "
                    "vote for it, as in Redis Cluster",
                    group.declared_name()),
        "write voters: primaries or voters: none; with none, each shard fails over independently");
    return;
  }
  if (!s.boolean("quorum") || s.has("witness") || group.members.size() != 2) return;
  if (group.shard && group.shard->index > 0) return;
  diagnostics.add_warning(
      s.at("quorum").key_span,
      fmt::format(
          "'{}' never fails over: if one of its two members fails, the survivor is not a majority",
          group.declared_name()),
      "write quorum: false; to keep the quorum, add a third member or a 'witness'");
}

void warn_about_missing_replica(const TopologyGroup& group, Diagnostics& diagnostics) {
  if (!group.policy->uses_replication_streams || group.members.size() > 1) return;
  diagnostics.add_warning(
      group.settings.at("members").value_span,
      fmt::format("group '{}' has only one member, so there is no replica", group.declared_name()),
      "");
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
        fmt::format("'{}' never fails over to the asynchronous replica '{}': by default, a group "
                    "with synchronous replication promotes only up-to-date replicas",
                    group.name, replica->name),
        "write stale_promotion: {after: 30min}; set it to never if the replica must not be "
        "promoted");
  }
}

void warn_about_max_surge_on_stateful_group(const Topology& topology, const PlannedWork& work,
                                            Diagnostics& diagnostics) {
  if (!work.settings.has("rolling")) return;
  const TopologyGroup& group = topology.groups[*work.target_group];
  const bool has_surge = work.settings.map("rolling").count_or_share("max_surge").value > 0;
  const bool is_stateful = group.policy->needs_role_handover || group.policy->stores_data ||
                           group.policy->is_look_aside_cache;
  if (!is_stateful || !has_surge || group.policy->has_active_standby_roles) return;
  diagnostics.add_warning(work.settings.at("rolling").key_span,
                          fmt::format("surge members of '{}' are assumed to start with all data "
                                      "and roles, so this maintenance causes no disruption",
                                      group.declared_name()),
                          "write rolling: {max_surge: 0}; a Kubernetes StatefulSet stops a member "
                          "before it starts the replacement");
}

}  // namespace

void warn_about_stateful_group_pitfalls(const Topology& topology, Diagnostics& diagnostics) {
  for (const TopologyGroup& group : topology.groups) {
    warn_about_failover_votes(group, diagnostics);
    warn_about_missing_replica(group, diagnostics);
  }
  warn_about_unpromoted_replicas(topology, diagnostics);
  for (const PlannedWork& work : topology.planned_work)
    warn_about_max_surge_on_stateful_group(topology, work, diagnostics);
}

}  // namespace nines
