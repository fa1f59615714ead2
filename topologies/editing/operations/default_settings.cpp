#include "topologies/editing/operations/default_settings.hpp"

#include <algorithm>
#include <map>

#include "engine/base/lists.hpp"
#include "topologies/assumptions/assumptions.hpp"
#include "topologies/document/parts.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/topology_edits.hpp"

namespace nines {
namespace {

constexpr const char* kPatroniLease =
    "{steps_down_after: uniform(10s 20s), source: {steps_down_after: "
    "\"derived: Patroni 3.0: retry_timeout 10 s, loop_wait 10 s\"}}";

bool all_members_are(const Topology& topology, const TopologyGroup& group, const char* kind) {
  return std::ranges::all_of(group.members, [&](ComponentOrGroupRef member) {
    return !member.is_group && topology.components[member.index].kind != nullptr &&
           topology.components[member.index].kind->schema.name == kind;
  });
}

bool are_carrier_networks(const Topology& topology, const TopologyGroup& group) {
  return all_members_are(topology, group, "internet") || all_members_are(topology, group, "wan");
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
  if (are_carrier_networks(topology, group)) {
    return "{delay: {down: uniform(60s 70s), source: {down: \"derived: OpenWrt mwan3track: "
           "down 5, interval 10 s, timeout 4 s\"}}}";
  }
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
    if (are_carrier_networks(topology, group)) return "delay";
    const auto are_all = [&](const char* kind) { return all_members_are(topology, group, kind); };
    return are_all("load_balancer") || are_all("firewall") || are_all("router") ? "vrrp"
                                                                                : "heartbeat";
  }
  const bool balances_load = find_parameter(policy.schema, "balance") != nullptr;
  return balances_load && group.members.size() > 1 ? "health_check" : "";
}

}  // namespace

std::string new_component_yaml(const std::string& kind) {
  const PartsCatalogueEntry* const part = typical_part_of_kind(kind);
  return "{kind: " + kind + (part == nullptr ? "" : ", part: " + part->name) + "}";
}

bool add_default_failover_settings(EditableDocument& edit, const std::string& group_name) {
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
  if (group->spec.promotion.is(PromotionMode::failover) && !group->spec.lease &&
      group->members.size() > 1 && !edit.set(path("lease"), kPatroniLease))
    return false;
  // A VRRP backup serves as soon as it claims the address, and a line as soon as it has the route.
  // Other standbys need time to promote a replica or to start the service.
  if (!group->policy->has_active_standby_roles || method == "vrrp" ||
      are_carrier_networks(topology, *group) || group->spec.failover.is_explicit())
    return true;
  return set_round_estimate(edit, path("failover"),
                            group->policy->uses_replication_streams ? "5s" : "20s");
}

bool edit_entries_of(EditableDocument& edit, const std::vector<std::string>& names,
                     const std::function<bool(const KeyPath& entry)>& change) {
  const auto members_by_entry = [&] {
    std::map<KeyPath, std::pair<std::size_t, std::vector<std::string>>> entries;
    for (const std::string& name : names) {
      const std::optional<YamlEntryLocation> at = locate_entry(edit.root(), name);
      if (!at) continue;
      auto& [range_size, members] = entries[{at->section, at->key}];
      range_size = at->name_range_size;
      members.push_back(name);
    }
    return entries;
  };
  for (const auto& [entry, range] : members_by_entry()) {
    const auto split = [&](const std::string& name) { return split_from_name_range(edit, name); };
    if (range.second.size() < range.first && !std::ranges::all_of(range.second, split))
      return false;
  }
  return std::ranges::all_of(members_by_entry(),
                             [&](const auto& entry) { return change(entry.first); });
}

bool enter_typical_values(EditableDocument& edit, const std::vector<std::string>& idealisations) {
  std::map<std::pair<KeyPath, std::string>, std::vector<std::string>> entries_by_change;
  for (const Assumption& assumption : find_assumptions(parse_topology(edit))) {
    if (!assumption.has_typical_values() || !contains(idealisations, assumption.idealisation->name))
      continue;
    for (const OmittedKey& key : assumption.keys) {
      entries_by_change[{{key.path.begin() + 2, key.path.end()}, key.typical}].push_back(
          key.path[1]);
    }
  }
  return std::ranges::all_of(entries_by_change, [&](const auto& item) {
    const KeyPath& keys = item.first.first;
    return edit_entries_of(edit, item.second, [&](KeyPath path) {
      append(path, keys);
      // `detection: dns` leaves no place for a key, so it must become a map.
      const YamlValue* const choice = edit.find({path[0], path[1], path[2]});
      if (keys.size() > 2 && choice != nullptr && choice->kind == YamlValue::Kind::scalar &&
          !edit.set({path[0], path[1], path[2]}, "{" + choice->text + ": {}}"))
        return false;
      return edit.set(path, item.first.second);
    });
  });
}

bool set_detection_method(EditableDocument& edit, const std::string& group_name,
                          const std::string& method) {
  const Topology topology = parse_topology(edit);
  const auto group = std::ranges::find(topology.groups, group_name, &TopologyGroup::declared_name);
  const bool can_end_lease = method == "heartbeat" || method == "delay" || method == "perfect";
  return group != topology.groups.end() && group->policy != nullptr &&
         split_from_name_range(edit, group_name) &&
         (can_end_lease || erase_value_and_citation(edit, {"groups", group_name, "lease"})) &&
         set_uncited_value(edit, {"groups", group_name, "detection"},
                           detection_yaml(topology, *group, method));
}

}  // namespace nines
