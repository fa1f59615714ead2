// Edits of a primary-replica group: the mode and lag of all replicas or of one, and which member is
// the primary. Each edit adds the keys that a mode needs and erases those that it ignores.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/editing/operations/editable_document.hpp"

namespace nines {

/// How one member of a primary-replica group receives writes. Points into a `Topology`.
struct ReplicaFeed {
  const TopologyGroup* group = nullptr;
  const TopologyComponent* replica = nullptr;
  const TopologyComponent* stream = nullptr;  ///< null if the replica has no entry under `streams`

  /// Returns the stream's settings if they have `key`, and otherwise the group's `replication`.
  const Settings& settings_defining(const std::string& key) const;
  std::string mode() const;
  /// Returns the `lag` as the replica's own stream states it, or "".
  std::string lag_of_stream() const;
  /// Returns the name of the replica's arrow in the diagram.
  std::string arrow_name() const;
};

/// Returns true for a primary-replica group whose `replication` could be read.
bool has_replica_feeds(const TopologyGroup& group);
/// Returns the feed of each member of `group` except the initial primary.
std::vector<ReplicaFeed> replica_feeds(const Topology& topology, const TopologyGroup& group);
/// Finds a feed by the name of its arrow or of its replica.
std::optional<ReplicaFeed> find_replica_feed(const Topology& topology, const std::string& name);

/// Sets the mode of all replicas of `group`: "asynchronous", "synchronous", "semi_synchronous" or
/// "periodic".
bool set_replication_mode(EditableDocument& edit, const std::string& group,
                          const std::string& mode);
/// Sets the mode of one replica. The other replicas keep theirs.
bool set_replica_mode(EditableDocument& edit, const std::string& replica, const std::string& mode);
/// Sets a key such as `lag` for one replica. An empty `value` restores the group's value.
bool set_replica_value(EditableDocument& edit, const std::string& replica, const std::string& key,
                       const std::string& value);

/// Makes `to` a replica of `from`, as when the user draws a stream between them. Creates, extends
/// or converts the group of `from` if necessary, unless `to` belongs to another group.
bool connect_replica(EditableDocument& edit, const std::string& from, const std::string& to);

/// Returns true if the first member of `group` is its one primary or active member.
bool can_choose_primary(const TopologyGroup& group);
/// Makes `member` the initial primary or active member of `group`, by listing it first.
bool make_primary(EditableDocument& edit, const std::string& group, const std::string& member);

}  // namespace nines
