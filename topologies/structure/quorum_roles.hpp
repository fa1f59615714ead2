// Members of a quorum group that differ in more than their votes, for the search for cut sets:
// members that never lead, and the member that breaks a tie in a dynamic quorum.
#pragma once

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
/// False if `group` is a quorum group and all of its members that are up never lead.
bool has_possible_leader(const Topology& topology, const TopologyGroup& group,
                         const std::vector<std::uint8_t>& member_up);
/// True if a dynamic quorum survives when all members that are not up fail together.
bool has_majority_of_full_view(const TopologyGroup& group,
                               const std::vector<std::uint8_t>& member_up, bool witness_up);
/// Returns a text that differs between members with different roles; empty for a plain member.
std::string quorum_role_signature(const Topology& topology, const TopologyGroup& group,
                                  ComponentOrGroupRef member);

}  // namespace nines
