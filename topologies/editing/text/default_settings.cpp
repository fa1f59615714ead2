#include "topologies/editing/text/default_settings.hpp"

#include <algorithm>

#include "topologies/editing/text/cited_values.hpp"
#include "topologies/editing/text/topology_edits.hpp"

namespace nines {
namespace {

bool all_members_are(const Topology& topology, const TopologyGroup& group, const char* kind) {
  return std::ranges::all_of(group.members, [&](ComponentOrGroupRef member) {
    return !member.is_group && topology.components[member.index].kind != nullptr &&
           topology.components[member.index].kind->schema.name == kind;
  });
}

/// Returns the value of `detection`. Timers that are left out have the defaults of the file format,
/// whose sources are in the reference.
std::string detection_yaml(const Topology& topology, const TopologyGroup& group,
                           const std::string& method) {
  if (method == "health_check") {
    const bool answers_requests =
        std::ranges::all_of(group.component_members(), [&](std::size_t c) {
          return topology.components[c].has_network_role(NetworkRole::end_point);
        });
    return std::string("{health_check: {interval: 2s, fall: 3, rise: 2, ") +
           (answers_requests ? "" : "layer: 4, ") +
           "source: {interval: \"HAProxy 2.6, Configuration Manual: inter 2s, fall 3, rise 2\"}}}";
  }
  if (method == "vrrp") {
    return "{vrrp: {advertisement: 1s, "
           "source: {advertisement: \"keepalived 2.2, keepalived.conf(5): advert_int 1\"}}}";
  }
  if (method == "heartbeat") {
    return "{heartbeat: {interval: 1s, misses: 3, agreement: 3.6s, source: {"
           "interval: \"derived: corosync.conf(5): token 3 s, taken as three heartbeats\", "
           "misses: \"derived: corosync.conf(5): token 3 s, taken as three heartbeats\", "
           "agreement: \"corosync.conf(5): consensus is 1.2 times the token timeout\"}}}";
  }
  if (method != "delay") return method;
  if (!group.policy->uses_replication_streams) return "{delay: {down: 30s, source: {down: round}}}";
  return "{delay: {down: uniform(20s 30s), "
         "source: {down: \"derived: Patroni 3.0: the leader key has ttl 30 s and loop_wait 10 "
         "s\"}}}";
}

/// Returns "" for a group that needs no `detection`: its policy has timers of its own, such as an
/// election timeout, or no member could take over.
std::string default_detection_method(const Topology& topology, const TopologyGroup& group) {
  const Policy& policy = *group.policy;
  if (policy.has_active_standby_roles) {
    if (policy.uses_replication_streams || group.component_members().size() < group.members.size())
      return "delay";
    return all_members_are(topology, group, "load_balancer") ? "vrrp" : "heartbeat";
  }
  const bool balances_load = find_parameter(policy.schema, "balance") != nullptr;
  return balances_load && group.members.size() > 1 ? "health_check" : "";
}

}  // namespace

bool add_default_failover_settings(EditableYamlText& edit, const std::string& group_name) {
  const Topology topology = parse_topology(edit);
  const auto group = std::ranges::find(topology.groups, group_name, &TopologyGroup::declared_name);
  if (group == topology.groups.end() || group->policy == nullptr) return true;
  const std::string method = default_detection_method(topology, *group);
  if (method.empty() || group->spec.detection.is_explicit()) return true;
  if (!split_from_name_range(edit, group_name)) return false;
  const auto path = [&](const char* key) { return KeyPath{"groups", group_name, key}; };
  const YamlValue* const replication = edit.find(path("replication"));
  if (group->policy->has_active_standby_roles && group->policy->uses_replication_streams &&
      (replication == nullptr || replication->entries.empty()) &&
      !(edit.set(path("replication"), "{mode: asynchronous}") &&
        set_round_estimate(edit, {"groups", group_name, "replication", "lag"},
                           kDefaultReplicationLag)))
    return false;
  if (!edit.set(path("detection"), detection_yaml(topology, *group, method))) return false;
  // A VRRP backup serves as soon as it claims the address. Other standbys need time to promote a
  // replica or to start the service.
  if (!group->policy->has_active_standby_roles || method == "vrrp" ||
      group->spec.failover.is_explicit())
    return true;
  return set_round_estimate(edit, path("failover"),
                            group->policy->uses_replication_streams ? "5s" : "20s");
}

bool set_detection_method(EditableYamlText& edit, const std::string& group_name,
                          const std::string& method) {
  const Topology topology = parse_topology(edit);
  const auto group = std::ranges::find(topology.groups, group_name, &TopologyGroup::declared_name);
  return group != topology.groups.end() && group->policy != nullptr &&
         split_from_name_range(edit, group_name) &&
         set_uncited_value(edit, {"groups", group_name, "detection"},
                           detection_yaml(topology, *group, method));
}

}  // namespace nines
