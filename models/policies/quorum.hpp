// Keys, quorum sizes, validation and cut-set model of quorum groups.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/policies/group_validator.hpp"

namespace nines {

MapSchema quorum_schema();

/// Returns false for a leaderless group, in which any member coordinates a request.
bool elects_leader(const GroupSpec& spec);
/// Returns true if a member that missed writes must catch up from a log before it counts again.
bool catches_up_from_log(const GroupSpec& spec);
/// Returns the smallest majority of all votes, including that of a witness.
int majority_votes(const GroupSpec& spec, std::size_t members);
int write_quorum(const GroupSpec& spec, std::size_t members);
int read_quorum(const GroupSpec& spec, std::size_t members);
/// Returns true if a leader can be elected by members that are all missing an acknowledged write.
bool election_can_lose_writes(const GroupSpec& spec, std::size_t members);
/// Returns true if an election or a crash can lose writes, although no data is destroyed.
bool loses_writes_without_destruction(const GroupSpec& spec, std::size_t members);
/// Returns true if reads have their own quorum, or if writes can be lost, since counting lost
/// writes needs the write rate without the reads.
bool quorum_needs_separate_read_group(const GroupSpec& spec, std::size_t members);

/// Returns true if a key's replicas may be on any members, rather than on those of one fixed shard.
bool spreads_keys_over_all_members(const GroupSpec& spec, std::size_t members);

void check_quorum(const GroupValidator& validator);
GroupCutSetModel quorum_cut_set_model(const GroupFacts& group);

/// Adds `delay` to the model, and raises the group's longest recovery delay to its mean.
DistributionId add_recovery_delay(CompiledGroup& group, ModelBuilder& model,
                                  const DistributionPtr& delay);

}  // namespace nines
