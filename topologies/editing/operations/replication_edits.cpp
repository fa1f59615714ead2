#include "topologies/editing/operations/replication_edits.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "models/catalogue/catalogue.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/default_settings.hpp"
#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/editing/tree_edits.hpp"
#include "topologies/language/names.hpp"
#include "topologies/layout/connections.hpp"
#include "topologies/loading/load.hpp"

namespace nines {
namespace {

/// Semi-synchronous replication uses the same keys as synchronous replication.
std::string mode_family(const std::string& mode) {
  return mode == "semi_synchronous" || mode == "in_sync_set" ? "synchronous" : mode;
}

/// The keys that have an effect in only one family of modes.
const std::map<std::string, std::vector<std::string>>& keys_by_mode_family() {
  static const std::map<std::string, std::vector<std::string>> kKeys{
      {"asynchronous", {"lag", "delay"}},
      {"periodic", {"every", "ship"}},
      {"synchronous", {"acknowledged_by", "degrade_after", "process_ends", "waits_for_hung"}}};
  return kKeys;
}

/// Includes the initial primary, which becomes a replica after a failover.
std::vector<ReplicaFeed> feeds_of_all_members(const Topology& topology,
                                              const TopologyGroup& group) {
  std::vector<ReplicaFeed> feeds;
  if (!has_replica_feeds(group)) return feeds;
  for (const std::size_t c : group.component_members()) {
    const auto stream = std::ranges::find_if(
        topology.components, [c](const TopologyComponent& s) { return s.replication_target == c; });
    feeds.push_back({&group, &topology.components[c],
                     stream == topology.components.end() ? nullptr : &*stream});
  }
  return feeds;
}

std::vector<ReplicaFeed> feeds_of_all_members(const Topology& topology, const std::string& group) {
  const auto it = std::ranges::find(topology.groups, group, &TopologyGroup::declared_name);
  return it == topology.groups.end() ? std::vector<ReplicaFeed>{}
                                     : feeds_of_all_members(topology, *it);
}

/// Removes `key` from a stream, also if the stream inherits it from its type.
bool unset_stream_key(EditableDocument& edit, const TopologyComponent& stream,
                      const std::string& key) {
  if (!stream.source->has_or_invalid(key)) return true;
  const KeyPath path{"streams", stream.name, key};
  if (!split_from_name_range(edit, stream.name)) return false;
  const bool is_inherited = edit.find(path) == nullptr;
  if (!erase_value_and_citation(edit, path)) return false;
  const auto still_has_key = [&] {
    const Topology topology = parse_topology(edit);
    const auto it = std::ranges::find(topology.components, stream.name, &TopologyComponent::name);
    return it != topology.components.end() && it->source->has(key);
  };
  const bool has_type = edit.find({"streams", stream.name, "type"}) != nullptr;
  return !(is_inherited || (has_type && still_has_key())) || edit.set(path, "none");
}

/// Sets a key of the replica's stream, and declares the stream if there is none.
bool set_stream_key(EditableDocument& edit, const ReplicaFeed& feed, const std::string& key,
                    const std::string& value) {
  if (feed.stream != nullptr) {
    return split_from_name_range(edit, feed.stream->name) &&
           set_uncited_value(edit, {"streams", feed.stream->name, key}, value);
  }
  std::string name = "to-" + feed.replica->name;
  if (locate_entry(edit.root(), name)) name = unused_name(edit.root(), name);
  return edit.set({"streams", name}, "{to: " + yaml_scalar(feed.replica->name, true) + ", " + key +
                                         ": " + value + "}");
}

/// Returns true if the feed's settings should be the group's: the two members of a pair swap roles
/// at each failover, and a member of several shards cannot have a stream of its own.
bool shares_group_settings(const ReplicaFeed& feed) {
  return feed.stream == nullptr && (feed.group->members.size() == 2 || feed.group->shard);
}

/// Erases the keys of a stream that its mode ignores, and the stream itself if it then sets
/// nothing.
bool erase_unused_stream_keys(EditableDocument& edit, const ReplicaFeed& feed) {
  const TopologyComponent& stream = *feed.stream;
  std::vector<std::string> keys;
  for (const auto& [family, family_keys] : keys_by_mode_family()) {
    for (const std::string& key : family_keys) {
      const YamlValue* const value = edit.find({"streams", stream.name, key});
      if (family != mode_family(feed.mode())) {
        keys.push_back(key);
      } else if (value != nullptr && value->text == "none") {
        edit.erase({"streams", stream.name, key});  // inherit the type's value again
      }
    }
  }
  if (feed.mode() == "periodic") keys.insert(keys.end(), {"bandwidth", "write_size"});
  // `from` makes a stream a cascade, which must be asynchronous.
  if (feed.mode() != "asynchronous") keys.emplace_back("from");
  for (const std::string& key : keys) {
    if (!unset_stream_key(edit, stream, key)) return false;
  }
  const YamlValue* const entry = edit.find({"streams", stream.name});
  return entry == nullptr || entry->entries.size() > 1 || remove_elements(edit, {stream.name});
}

/// Brings the keys of `group` and its streams in line with the modes that are now in use.
bool adapt_keys_to_modes(EditableDocument& edit, const std::string& group) {
  const Topology before = parse_topology(edit);
  for (const ReplicaFeed& feed : feeds_of_all_members(before, group)) {
    if (feed.stream != nullptr && !erase_unused_stream_keys(edit, feed)) return false;
  }
  const Topology topology = parse_topology(edit);
  const auto path = [&](const std::string& key) {
    return KeyPath{"groups", group, "replication", key};
  };
  std::set<std::string> families;
  bool has_in_sync_set = false;
  for (const ReplicaFeed& feed : feeds_of_all_members(topology, group)) {
    families.insert(mode_family(feed.mode()));
    has_in_sync_set = has_in_sync_set || feed.mode() == "in_sync_set";
    const bool is_periodic = feed.mode() == "periodic";
    const std::string key = is_periodic ? "every" : "lag";
    if (mode_family(feed.mode()) != "synchronous" &&
        !feed.settings_defining(key).is_explicit(key) &&
        !set_round_estimate(edit, path(key),
                            is_periodic ? kDefaultSnapshotInterval : kDefaultReplicationLag))
      return false;
  }
  for (const auto& [family, keys] : keys_by_mode_family()) {
    for (const std::string& key : keys) {
      if (!families.contains(family) && !erase_value_and_citation(edit, path(key))) return false;
    }
  }
  const auto lacks = [&](const char* key) { return edit.find(path(key)) == nullptr; };
  const bool only_snapshots = families == std::set<std::string>{"periodic"};
  for (const auto& [key, is_unused] :
       {std::pair("max_lag", !has_in_sync_set && lacks("min_replicas")),
        std::pair("waits_for_hung", has_in_sync_set ? !lacks("max_lag") : lacks("degrade_after")),
        std::pair("process_ends", !has_in_sync_set && lacks("degrade_after")),
        std::pair("lossy_switchover", families == std::set<std::string>{"synchronous"}),
        std::pair("log_retention", only_snapshots), std::pair("log_full", only_snapshots)}) {
    if (is_unused && !erase_value_and_citation(edit, path(key))) return false;
  }
  return edit.find(path("mode")) == nullptr || edit.find(path("mode"))->text != "periodic" ||
         (erase_value_and_citation(edit, path("bandwidth")) &&
          erase_value_and_citation(edit, path("write_size")));
}

bool set_group_default_mode(EditableDocument& edit, const std::string& group,
                            const std::string& mode) {
  return split_from_name_range(edit, group) &&
         edit.set({"groups", group, "replication", "mode"}, mode);
}

const TopologyGroup* first_group_with_member(const Topology& topology, const std::string& name) {
  const auto group = std::ranges::find_if(topology.groups, [&](const TopologyGroup& g) {
    return std::ranges::any_of(g.members,
                               [&](ComponentOrGroupRef m) { return topology.name_of(m) == name; });
  });
  return group == topology.groups.end() ? nullptr : &*group;
}

/// Returns true if the design has an error at `key` of `group`, or within its value.
bool has_error_at_group_key(const EditableDocument& edit, const std::string& group,
                            const std::string& key) {
  const LoadResult loaded = edit.load_tree();
  const MapEntry* const entry =
      find_entry_with_key(*find_node(loaded.root, {"groups", group}), key);
  if (entry == nullptr) return false;
  return std::ranges::any_of(loaded.errors, [&](const Diagnostic& error) {
    return error.span.begin >= entry->key.span.begin && error.span.begin < entry->value.span.end;
  });
}

/// Replaces the policy of `group`. Keeps the settings that the new policy accepts.
bool convert_to_primary_replica(EditableDocument& edit, const TopologyGroup& group) {
  const std::string& name = group.name;
  const auto path = [&](const std::string& key) { return KeyPath{"groups", name, key}; };
  if (!split_from_name_range(edit, name)) return false;
  const MapSchema& schema = find_policy("primary_replica")->schema;
  for (const Parameter& old : group.policy->schema.parameters) {
    if (find_parameter(schema, old.key) == nullptr &&
        !erase_value_and_citation(edit, path(old.key)))
      return false;
  }
  if (!edit.set(path("policy"), "primary_replica") ||
      !set_group_default_mode(edit, name, "asynchronous") || !adapt_keys_to_modes(edit, name))
    return false;
  // Some methods work only behind a load balancer, such as detection by failed requests.
  if (has_error_at_group_key(edit, name, "detection") &&
      !erase_value_and_citation(edit, path("detection")))
    return false;
  if (!add_default_failover_settings(edit, name)) return false;
  if (edit.find(path("failover")) != nullptr) return true;
  // The group kept its own detection, but promoting a replica takes time too.
  EditableDocument typical = edit;
  if (!typical.erase(path("detection")) || !add_default_failover_settings(typical, name))
    return true;
  const YamlValue* const failover = typical.find(path("failover"));
  return failover == nullptr || set_round_estimate(edit, path("failover"), failover->text);
}

}  // namespace

const Settings& ReplicaFeed::settings_defining(const std::string& key) const {
  return stream != nullptr && stream->source->has(key) ? *stream->source
                                                       : group->source->map("replication");
}

std::string ReplicaFeed::mode() const {
  const Settings& settings = settings_defining("mode");
  return settings.has("mode") ? settings.text("mode") : "asynchronous";
}

std::string ReplicaFeed::lag_of_stream() const {
  return stream != nullptr && stream->source->is_explicit("lag")
             ? stream->source->at("lag").source_text
             : "";
}

std::string ReplicaFeed::arrow_name() const {
  return stream != nullptr
             ? stream->name
             : implicit_replication_stream_name(group->declared_name(), replica->name);
}

bool has_replica_feeds(const TopologyGroup& group) {
  return group.policy != nullptr && group.policy->has_active_standby_roles &&
         group.policy->uses_replication_streams && group.source->has("replication");
}

std::vector<ReplicaFeed> replica_feeds(const Topology& topology, const TopologyGroup& group) {
  std::vector<ReplicaFeed> feeds = feeds_of_all_members(topology, group);
  if (!feeds.empty()) feeds.erase(feeds.begin());
  return feeds;
}

std::optional<ReplicaFeed> find_replica_feed(const Topology& topology, const std::string& name) {
  for (const TopologyGroup& group : topology.groups) {
    for (const ReplicaFeed& feed : feeds_of_all_members(topology, group)) {
      if (feed.arrow_name() == name || feed.replica->name == name) return feed;
    }
  }
  return std::nullopt;
}

bool set_replication_mode(EditableDocument& edit, const std::string& group,
                          const std::string& mode) {
  const Topology topology = parse_topology(edit);
  const std::vector<ReplicaFeed> feeds = feeds_of_all_members(topology, group);
  if (feeds.empty() || !set_group_default_mode(edit, group, mode)) return false;
  for (const ReplicaFeed& feed : feeds) {
    if (feed.stream == nullptr) continue;
    const bool inherits_same_mode =
        feed.mode() == mode && edit.find({"streams", feed.stream->name, "mode"}) == nullptr;
    if (!inherits_same_mode && !unset_stream_key(edit, *feed.stream, "mode")) return false;
  }
  return adapt_keys_to_modes(edit, group);
}

bool set_replica_mode(EditableDocument& edit, const std::string& replica, const std::string& mode) {
  const Topology topology = parse_topology(edit);
  const std::optional<ReplicaFeed> feed = find_replica_feed(topology, replica);
  if (!feed) return false;
  const std::string group = feed->group->declared_name();
  std::vector<ReplicaFeed> others = replica_feeds(topology, *feed->group);
  std::erase_if(others, [&](const ReplicaFeed& other) { return other.replica == feed->replica; });
  if (shares_group_settings(*feed) ||
      std::ranges::all_of(others, [&](const ReplicaFeed& other) { return other.mode() == mode; }))
    return set_replication_mode(edit, group, mode);
  // The group's own mode applies to the primary after a failover. If that stayed asynchronous, the
  // promoted synchronous replica would have no member left that could take over from it.
  const ReplicaFeed group_default{feed->group, feed->replica, nullptr};
  if (mode_family(mode) != "synchronous" || mode_family(group_default.mode()) == "synchronous") {
    return (mode == group_default.mode() && feed->stream != nullptr
                ? unset_stream_key(edit, *feed->stream, "mode")
                : set_stream_key(edit, *feed, "mode", mode)) &&
           adapt_keys_to_modes(edit, group);
  }
  for (const ReplicaFeed& other : others) {
    if (!set_stream_key(edit, other, "mode", other.mode())) return false;
  }
  return (feed->stream == nullptr || unset_stream_key(edit, *feed->stream, "mode")) &&
         set_group_default_mode(edit, group, mode) && adapt_keys_to_modes(edit, group);
}

bool set_replica_value(EditableDocument& edit, const std::string& replica, const std::string& key,
                       const std::string& value) {
  const Topology topology = parse_topology(edit);
  const std::optional<ReplicaFeed> feed = find_replica_feed(topology, replica);
  if (!feed) return false;
  if (!shares_group_settings(*feed)) {
    return value.empty() ? feed->stream == nullptr || unset_stream_key(edit, *feed->stream, key)
                         : set_stream_key(edit, *feed, key, value);
  }
  // Write the mode too, because `replication` must not become empty.
  const std::string group = feed->group->declared_name();
  const KeyPath path{"groups", group, "replication", key};
  return set_group_default_mode(edit, group, feed->mode()) &&
         (value.empty() ? erase_value_and_citation(edit, path)
                        : set_uncited_value(edit, path, value));
}

bool connect_replica(EditableDocument& edit, const std::string& from, const std::string& to) {
  const Topology topology = parse_topology(edit);
  const TopologyGroup* const group = first_group_with_member(topology, from);
  const TopologyGroup* const group_of_replica = first_group_with_member(topology, to);
  if (group == nullptr && group_of_replica == nullptr) {
    const std::string stem = name_without_numbering(from);
    const std::string name =
        locate_entry(edit.root(), stem) ? unused_name(edit.root(), stem + "-group") : stem;
    return add_group(edit, name, "primary_replica", {from, to});
  }
  // Never take a member away from another group.
  if (group == nullptr || group->policy == nullptr || group->shard ||
      (group_of_replica != nullptr && group_of_replica != group))
    return add_replication_stream(edit, from, to);
  if (group_of_replica != group && !move_to_group(edit, to, group->name)) return false;
  if (!group->policy->stores_data)
    return convert_to_primary_replica(edit, *group) && make_primary(edit, group->name, from);
  // The primary replicates to every member anyway; only a cascade needs a stream of its own.
  const bool is_from_primary =
      has_replica_feeds(*group) && topology.name_of(group->members.front()) == from;
  return (is_from_primary && group_of_replica != group) || add_replication_stream(edit, from, to);
}

bool can_choose_primary(const TopologyGroup& group) {
  return group.policy != nullptr && group.policy->has_active_standby_roles && !group.shard &&
         group.members.size() > 1 && group.source->number_or("active", 1.0) == 1.0;
}

bool make_primary(EditableDocument& edit, const std::string& group, const std::string& member) {
  const Topology topology = parse_topology(edit);
  const auto it = std::ranges::find(topology.groups, group, &TopologyGroup::declared_name);
  if (it == topology.groups.end() || !can_choose_primary(*it)) return false;
  std::vector<std::string> members;
  for (const ComponentOrGroupRef ref : it->members) members.push_back(topology.name_of(ref));
  const auto chosen = std::ranges::find(members, member);
  if (chosen == members.end()) return false;
  std::rotate(members.begin(), chosen, chosen + 1);
  // A stream that named the old primary as its sender now follows the new one.
  for (const ReplicaFeed& feed : feeds_of_all_members(topology, *it)) {
    if (feed.stream == nullptr || !feed.stream->replication_source) continue;
    const bool is_from_old_primary = feed.stream->replication_source == it->members.front().index;
    if ((is_from_old_primary || feed.replica->name == member) &&
        !unset_stream_key(edit, *feed.stream, "from"))
      return false;
  }
  return split_from_name_range(edit, group) &&
         edit.set({"groups", group, "members"}, yaml_list(members));
}

}  // namespace nines
