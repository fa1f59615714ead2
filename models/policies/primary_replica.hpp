// Validation and cut-set structure of primary-replica groups; see primary_replica_rules.cpp.
#pragma once

#include "models/policies/group_validator.hpp"

namespace nines {

void check_primary_replica(const GroupValidator& validator);
/// Returns true if promoting a shard's replica needs a majority of the primaries of all shards.
/// `members` is the total of all shards.
bool primaries_vote(const Settings& settings, std::size_t members);

GroupStructure primary_replica_structure(const GroupFacts& group);

}  // namespace nines
