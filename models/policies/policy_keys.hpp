// YAML keys that several policies share.
#pragma once

#include "models/declarations/declaration.hpp"
#include "models/policies/policy.hpp"

namespace nines {

/// Returns the active-active policy, which the multi-primary policy extends.
Policy active_active_policy();
/// Returns the keys of every group: `policy`, `members`, `detection`, `depends_on` and others.
std::vector<Parameter> common_group_keys();
std::vector<Parameter> common_keys_without_detection();
/// Returns `failover` (with the given help text), `automatic` and `manual_failover`.
std::vector<Parameter> failover_keys(std::string help);
Parameter min_healthy_key(std::string default_text);
/// Returns `resync` and `data`, which together give the duration of a full resync.
std::vector<Parameter> resync_keys();
/// Returns `disk_lag` and `buffered_in`, which say what a crash loses.
std::vector<Parameter> disk_lag_keys();
/// Returns `backup` and `backups`.
std::vector<Parameter> backup_keys();
/// Returns the votes of each member: the values of `votes`, or 1 each.
std::vector<int> member_votes(const GroupSpec& group, std::size_t members);
/// Returns the sum of all votes, including that of a witness.
int total_votes(const GroupSpec& group, std::size_t members);
/// Returns `shards` and `replicas`, which split the key space over subsets of the members.
std::vector<Parameter> shard_keys();

}  // namespace nines
