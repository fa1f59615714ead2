// Members of a quorum group that differ in more than their votes, for the search for cut sets:
// members that never lead, and the member that breaks a tie in a dynamic quorum.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// True if `group` is a quorum group with a `failover_to`.
bool restricts_quorum_leaders(const TopologyGroup& group);
/// True if `group` is a quorum group whose `failover_to` lists `member` under `never`.
bool never_leads_quorum(const Topology& topology, const TopologyGroup& group,
                        ComponentOrGroupRef member);
/// Returns the votes of each member, or 0 for one that never leads.
std::vector<int> votes_of_leaders(const Topology& topology, const TopologyGroup& group);

/// A group has its majority if the votes of the members and witness that are up reach a threshold.
struct MajorityRule {
  std::vector<int> member_votes;
  std::uint32_t witness_votes = 1;
  std::size_t required_votes = 0;  ///< 0: the group needs no majority
};
/// For a dynamic quorum, assumes that all members that are not up fail together.
MajorityRule majority_rule(const TopologyGroup& group, std::size_t member_count);

/// Returns a text that differs between members with different roles; empty for a plain member.
std::string quorum_role_signature(const Topology& topology, const TopologyGroup& group,
                                  ComponentOrGroupRef member);

}  // namespace nines
