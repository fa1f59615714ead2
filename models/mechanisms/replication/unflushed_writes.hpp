// The writes that the members of a primary-replica group hold only in memory.
#pragma once

#include "models/mechanisms/replication/replication_queries.hpp"

namespace nines {

/// Part of the replication reaction. A crash adds a member's unflushed writes to its backlog. A
/// replica fetches them again, unless it is promoted first. A primary that keeps its role has lost
/// them, and its replicas follow it.
/// They need no resync for that. The group does not know that a crashed replica lacks writes. With
/// an in-sync set, writes are lost only if every replica in the set has crashed too.
class UnflushedWrites : private ReplicationQueries {
 public:
  explicit UnflushedWrites(const ReplicationConfig& config) : ReplicationQueries(config) {}

  /// Must be called at every wake, because a restart may take no time.
  void apply_crashes(ReactionContext& c) const;
  /// Counts the writes that the primary lacks when it serves again after a crash.
  void resume_primary(ReactionContext& c) const;
  /// Lets restarted replicas fetch what they lack, and sets the rate of new writes.
  void update(ReactionContext& c, double rate_per_s) const;
};

}  // namespace nines
