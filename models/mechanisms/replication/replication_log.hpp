// A replication log of limited size, from which replicas fetch the writes that they missed.
#pragma once

#include "models/mechanisms/replication/replication_queries.hpp"

namespace nines {

/// Part of the replication reaction. Tracks which replicas have missed more writes than the log
/// holds. They need a full resync or, if the log must keep their writes, block new ones.
/// The missed time runs while the primary accepts writes at any rate, and pauses during a catch-up.
/// A replica keeps its old data until its resync begins, which succeeds however long it takes. A
/// primary with a full log does not count as failed, and its successor keeps the log for the same
/// replicas and for the former primary.
class ReplicationLog : private ReplicationQueries {
 public:
  explicit ReplicationLog(const ReplicationConfig& config) : ReplicationQueries(config) {}

  void on_timer(ReactionContext& c, WakeReason why) const;
  void update(ReactionContext& c) const;

 private:
  /// Returns true if replica `m` has missed more than the log holds.
  bool update_replica(ReactionContext& c, Size m, double writes_per_s) const;
};

}  // namespace nines
