// Replica placement for keys that are spread over all members of a group, as in Cassandra: computes
// the share of keys that still have a quorum while some members are down.
#pragma once

#include <vector>

namespace nines {

struct ReplicaPlacement {
  int replicas = 0;  ///< per key; 0: every member has every key
  int quorum = 1;    ///< replicas that must be available to serve a key
  std::vector<int> rack_of_member;
  std::vector<int> rack_sizes;  ///< number of members in each rack

  /// Returns the share of keys that have a quorum, given the number of available members per rack.
  /// Keys are spread evenly over all valid replica sets: those in distinct racks or, with fewer
  /// racks than replicas, those that cover all racks (Cassandra's NetworkTopologyStrategy). The
  /// result is 1 only if every valid set has a quorum.
  /// This approximates virtual nodes: with 16 tokens and three replicas, nearly all pairs of up to
  /// about thirty members share keys.
  double served_key_share(const std::vector<int>& available_by_rack) const;
  bool operator==(const ReplicaPlacement&) const = default;
};

}  // namespace nines
