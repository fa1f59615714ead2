// What a drawing says about replication: the role of each member, and who sends writes to whom.
//
// An arrow's label shows the mean `lag`, without the network `delay`. Playback shows no backlog for
// shards that share their servers.
#pragma once

#include <compare>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// The facts in a drawing that change during a run.
struct DiagramState {
  struct Group {
    std::size_t primary = 0;      ///< the member that is, or last was, the primary or leader
    std::vector<bool> is_active;  ///< by member
    bool operator==(const Group&) const = default;
  };
  std::vector<Group> groups;
  std::vector<std::optional<std::size_t>> host_by_component;  ///< nullopt: on no host
  std::vector<bool> is_absent;  ///< by component: autoscaling has not added it
  bool operator==(const DiagramState&) const = default;
};

/// Returns the state in which a run starts, except that an autoscaled group has its minimum size.
DiagramState declared_diagram_state(const Topology& topology);

enum class DrawnReplication : unsigned char {
  synchronous,
  semi_synchronous,
  asynchronous,
  periodic
};

/// The facts on the label of a replication stream.
struct StreamLabel {
  DrawnReplication mode = DrawnReplication::asynchronous;
  double lag_s = 0.0;  ///< mean lag, or the mean interval between snapshots
  /// A write waits for `needed` of the `out_of` synchronous replicas. Both are 0 if it needs all.
  int needed = 0;
  int out_of = 0;
  bool is_quorum = false;  ///< `needed` and `out_of` are votes, and include the sender's
  bool is_two_way = false;
  bool is_synchronous() const { return mode <= DrawnReplication::semi_synchronous; }
  bool operator==(const StreamLabel&) const = default;
};

struct ReplicationStream {
  std::string name;  ///< the declared name, or `implicit_replication_stream_name`
  std::size_t group = 0;
  std::size_t from = 0;  ///< index into the group's members, like `to`
  std::size_t to = 0;
  StreamLabel label;
  bool is_idle = false;  ///< a declared stream to the primary, which only a failover puts to use
  bool operator==(const ReplicationStream&) const = default;
};

/// A group or shard of two or more members that hold the same data.
struct ReplicatedGroup {
  enum class Scheme : unsigned char { primary_replica, leader_quorum, leaderless, multi_primary };
  /// How a member gets its writes while it is not the primary.
  struct Feed {
    DrawnReplication mode = DrawnReplication::asynchronous;
    double lag_s = 0.0;
    std::optional<std::size_t> source = {};  ///< the member that relays them; nullopt: the primary
    std::optional<std::size_t> declared_stream = {};  ///< component index
    auto operator<=>(const Feed&) const = default;
  };
  std::size_t group = 0;
  std::size_t first_shard = 0;  ///< equals `group` if it is not sharded
  Scheme scheme = Scheme::primary_replica;
  std::vector<Feed> feeds = {};  ///< by member
  int acknowledgements = 0;      ///< replicas or votes that a write needs; 0: all
  int total_votes = 0;           ///< 0 unless the group has a write quorum
  /// A member also holds another group's or shard's data. Arrows would then join nearly every pair
  /// of members, so the drawing shows chips, and one arrow in the key.
  bool shares_members = false;

  bool has_primary() const { return scheme <= Scheme::leader_quorum; }
  /// Returns true if a member can both receive and send a stream.
  bool has_relay() const;
  bool is_pair() const { return feeds.size() == 2; }
  /// Returns how many lines the streams need, if those of one sender and line style share a line.
  std::size_t max_line_count() const;
};

/// Returns the replicated groups in the order of `Topology::groups`.
std::vector<ReplicatedGroup> list_replicated_groups(const Topology& topology);

/// Returns the streams of `group` while its member `primary` takes the writes.
std::vector<ReplicationStream> list_streams(const Topology& topology, const ReplicatedGroup& group,
                                            std::size_t primary);

enum class MemberRole : unsigned char {
  none,
  primary,
  leader,
  active,
  replica,
  follower,
  standby,
  witness,
};
inline bool is_leading_role(MemberRole role) {
  return role >= MemberRole::primary && role <= MemberRole::active;
}

/// Returns the role of each member that has exactly one.
std::map<ComponentOrGroupRef, MemberRole> member_roles(
    const Topology& topology, const std::vector<ReplicatedGroup>& replicated,
    const DiagramState& state);

}  // namespace nines
