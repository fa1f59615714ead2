// Read-only queries of a failover group: roles, health, heartbeats and quorum.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "models/mechanisms/failover.hpp"

namespace nines {

/// Base of the failover reaction. Holds its configuration and changes no state.
class FailoverQueries {
 protected:
  using Config = FailoverConfig;
  using Member = FailoverConfig::Member;
  using ShardVoter = FailoverConfig::CrossShardFailoverVoter;
  using Size = std::size_t;
  explicit FailoverQueries(Config config) : config_(std::move(config)) {}

  int failover_state_of(const StateView& state, const Member& m) const {
    return state.variable(m.failover_state);
  }
  bool is_active(const StateView& state, const Member& m) const {
    return state.variable(m.failover_state) == kActive;
  }
  bool is_superseded(const StateView& state, const Member& m) const {
    return state.variable(m.is_superseded) != 0;
  }
  /// A usable member is running and has a vote, with or without its data.
  bool is_usable(const StateView& state, const Member& m) const { return state.value(m.usable); }
  bool has_data(const StateView& state, const Member& m) const {
    return m.has_data == kNone<SignalId> || state.value(m.has_data);
  }
  bool is_usable_with_data(const StateView& state, const Member& m) const {
    return is_usable(state, m) && has_data(state, m);
  }
  /// How a member becomes active: it fills a vacancy, or the active member hands over to it.
  enum class ActivationReason : unsigned char { vacancy, handover };
  /// True if `m` could become active now.
  bool can_become_active(const StateView& state, const Member& m,
                         ActivationReason transfer = ActivationReason::vacancy) const {
    return is_usable(state, m) &&
           (m.is_promotable == kNone<SignalId> || state.value(m.is_promotable)) &&
           (!config_.has_mark_up_delay || state.variable(m.is_marked_up) != 0) &&
           !m.symptom_classifier.has_lost_heartbeat(state) &&
           (!config_.requires_quorum || has_quorum(state, m, transfer));
  }
  bool sends_heartbeats(const StateView& state, const Member& m) const {
    if (m.symptom_classifier.has_lost_heartbeat(state)) return false;
    return is_usable(state, m) ||
           m.symptom_classifier.classify(state, false) == ObservedSymptom::undetectable;
  }
  bool reaches(const StateView& state, const Member& a, const Member& b) const {
    if (a.can_reach.empty()) return true;
    const SignalId signal = a.can_reach[index_of(b)];
    return signal == kNone<SignalId> || state.value(signal);
  }
  bool hears_heartbeats(const StateView& state, const Member& listener,
                        const Member& sender) const {
    return sends_heartbeats(state, sender) && reaches(state, listener, sender);
  }
  Size index_of(const Member& m) const { return static_cast<Size>(&m - config_.members.data()); }

  bool is_acting_leader(const StateView& state, const Member& m) const {
    return is_active(state, m) && !is_superseded(state, m) && state.variable(m.is_active) != 0 &&
           is_usable_with_data(state, m);
  }
  bool reaches_witness(const StateView& state, const Member& m) const {
    return m.can_reach_witness == kNone<SignalId> || state.value(m.can_reach_witness);
  }
  /// True if `voter` is, or gets heartbeats from, a leader other than `m`; false if `m` leads.
  bool follows_other_leader(const StateView& state, const Member& voter, const Member& m) const {
    if (is_acting_leader(state, m)) return false;
    return std::any_of(config_.members.begin(), config_.members.end(), [&](const Member& leader) {
      return &leader != &m && is_acting_leader(state, leader) &&
             (&leader == &voter || hears_heartbeats(state, voter, leader));
    });
  }

  /// Redis Cluster: the primaries of all shards vote. A shard without a primary votes through any
  /// reachable member; otherwise two such shards would wait for each other.
  bool reaches_majority_of_shard_primaries(const StateView& state, const Member& m) const {
    const Size self = index_of(m);
    const auto is_reachable = [&](const ShardVoter& voter) {
      const SignalId route = voter.can_reach.empty() ? kNone<SignalId> : voter.can_reach[self];
      return state.value(voter.usable) && (route == kNone<SignalId> || state.value(route));
    };
    const auto votes = std::count_if(
        config_.voters_by_shard.begin(), config_.voters_by_shard.end(),
        [&](const std::vector<ShardVoter>& shard) {
          const auto is_primary = [&](const ShardVoter& voter) {
            return state.variable(voter.failover_state) == kActive &&
                   state.variable(voter.is_superseded) == 0;
          };
          // A shard in mid-failover counts as vacant, so that the candidate still gets its vote.
          const bool is_vacant = std::none_of(shard.begin(), shard.end(), is_primary);
          return std::any_of(shard.begin(), shard.end(), [&](const ShardVoter& voter) {
            return (is_vacant || is_primary(voter)) && is_reachable(voter);
          });
        });
    return 2 * static_cast<Size>(votes) > config_.voters_by_shard.size();
  }

  /// True if `m` has a majority of the votes. A member that follows another leader does not vote
  /// for `m`, except in a handover.
  bool has_quorum(const StateView& state, const Member& m,
                  ActivationReason transfer = ActivationReason::vacancy) const {
    if (!config_.voters_by_shard.empty()) return reaches_majority_of_shard_primaries(state, m);
    const bool is_handed = transfer == ActivationReason::handover;
    int votes = 1;
    for (const Member& other : config_.members) {
      if (&other == &m || !is_usable(state, other)) continue;
      if (!is_handed && follows_other_leader(state, other, m)) continue;
      votes += hears_heartbeats(state, m, other) && hears_heartbeats(state, other, m) ? 1 : 0;
    }
    int total_votes = static_cast<int>(config_.members.size());
    if (config_.witness_usable != kNone<SignalId>) {
      ++total_votes;
      const bool witness_is_free =
          std::none_of(config_.members.begin(), config_.members.end(), [&](const Member& leader) {
            return &leader != &m && is_acting_leader(state, leader) &&
                   sends_heartbeats(state, leader) && reaches_witness(state, leader);
          });
      votes += state.value(config_.witness_usable) && reaches_witness(state, m) &&
                       !m.symptom_classifier.has_lost_heartbeat(state) &&
                       (witness_is_free || is_handed || is_acting_leader(state, m))
                   ? 1
                   : 0;
    }
    return 2 * votes > total_votes;
  }

  Config config_;
};

}  // namespace nines
