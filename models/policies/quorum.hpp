// Quorum sizes, validation and cut-set structure of quorum groups.
#pragma once

#include "models/policies/group_validator.hpp"

namespace nines {

/// Returns false for a leaderless group, in which any member coordinates a request.
bool elects_leader(const Settings& settings);
/// Returns the smallest majority of all votes, including that of a witness.
int majority_votes(const Settings& settings, std::size_t members);
int write_quorum(const Settings& settings, std::size_t members);
int read_quorum(const Settings& settings, std::size_t members);
/// Returns true if a leader can be elected by members that are all missing an acknowledged write.
bool can_roll_back(const Settings& settings, std::size_t members);
/// Returns true if reads have their own quorum, or must be counted apart since writes can be lost.
bool quorum_separates_reads(const Settings& settings, std::size_t members);

/// Returns true if a key's replicas may be on any members, rather than on those of one fixed shard.
bool has_mixed_placement(const Settings& settings, std::size_t members);

void check_quorum(const GroupValidator& validator);
GroupStructure quorum_structure(const GroupFacts& group);

}  // namespace nines
