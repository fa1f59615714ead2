#include "topologies/structure/quorum_roles.hpp"

#include <algorithm>
#include <functional>
#include <numeric>
#include <utility>

#include "models/policies/failover_targets.hpp"
#include "models/policies/policy_keys.hpp"
#include "models/policies/quorum_dynamic.hpp"

namespace nines {
bool restricts_quorum_leaders(const TopologyGroup& group) {
  return group.spec.failover_to && group.spec.election;
}

bool never_leads_quorum(const Topology& topology, const TopologyGroup& group,
                        ComponentOrGroupRef member) {
  return restricts_quorum_leaders(group) && is_never_promoted(group.spec, topology.name_of(member));
}

std::vector<int> votes_of_leaders(const Topology& topology, const TopologyGroup& group) {
  std::vector<int> votes = member_votes(group.spec, group.members.size());
  for (std::size_t m = 0; m < votes.size(); ++m) {
    if (never_leads_quorum(topology, group, group.members[m])) votes[m] = 0;
  }
  return votes;
}

MajorityRule majority_rule(const TopologyGroup& group, std::size_t member_count) {
  if (!group.spec.dynamic_quorum)
    return {member_votes(group.spec, member_count), 1, group.cut_set_model.majority_votes};
  // All votes are doubled, so that one more for the witness or the first voter only breaks a tie.
  QuorumRule rule = dynamic_quorum_rule(group.spec, member_count);
  std::vector<int>& votes = rule.votes;
  const auto total = static_cast<std::size_t>(std::reduce(votes.begin(), votes.end()));
  for (int& vote : votes) vote *= 2;
  if (rule.breaks_ties)
    ++(rule.witness != 0 ? votes.back() : *std::ranges::find_if(votes, std::identity()));
  const auto witness_votes = static_cast<std::uint32_t>(rule.witness != 0 ? votes.back() : 0);
  votes.resize(member_count);
  return {std::move(votes), witness_votes, total + 1};
}

std::string quorum_role_signature(const Topology& topology, const TopologyGroup& group,
                                  ComponentOrGroupRef member) {
  std::string signature = never_leads_quorum(topology, group, member) ? " never leads" : "";
  if (!has_dynamic_quorum(group.spec)) return signature;
  const QuorumRule rule = dynamic_quorum_rule(group.spec, group.members.size());
  const auto first_voter = static_cast<std::size_t>(
      std::ranges::find_if(rule.votes, [](int votes) { return votes > 0; }) - rule.votes.begin());
  if (rule.breaks_ties && rule.witness == 0 && group.members[first_voter] == member)
    signature += " breaks ties";
  return signature;
}

}  // namespace nines
