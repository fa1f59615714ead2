// Read-only queries of a replicated group: its primary, connected replicas and write rates.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "models/mechanisms/failover/failover.hpp"
#include "models/mechanisms/replication/replication.hpp"
#include "models/mechanisms/write_rate.hpp"

namespace nines {

/// Base of the replication reaction and its parts. Holds the configuration and changes no state.
class ReplicationQueries {
 protected:
  using Config = ReplicationConfig;
  using Member = Config::Member;
  using SyncMode = Config::SyncMode;
  using Size = std::size_t;
  explicit ReplicationQueries(Config config) : config_(std::move(config)) {}

  Size group_size() const { return config_.members.size(); }
  Size primary(const StateView& s) const {
    return static_cast<Size>(s.variable(config_.primary_index));
  }
  const Member& member(Size m) const { return config_.members[m]; }
  int sync_state(const StateView& s, Size m) const { return s.variable(member(m).sync_state); }
  bool is_behind(const StateView& s, Size m) const {
    return s.variable(member(m).behind_rank) != 0;
  }
  bool has_data(const StateView& s, Size m) const { return s.variable(member(m).has_data) != 0; }
  bool has_any_data(const StateView& s) const {
    return std::ranges::any_of(config_.members,
                               [&](const Member& m) { return s.variable(m.has_data) != 0; });
  }
  bool has_crashed(const StateView& s, Size m) const {
    return member(m).has_crashed != kNone<VariableId> && s.variable(member(m).has_crashed) != 0;
  }
  bool is_in_set(const StateView& s, Size m) const {
    const VariableId membership = member(m).set_membership;
    return membership != kNone<VariableId> && s.variable(membership) != Config::kOutOfSet;
  }
  /// True if `m` may join the in-sync set, but is not in it.
  bool is_outside_set(const StateView& s, Size m) const {
    return member(m).set_membership != kNone<VariableId> && !is_in_set(s, m);
  }
  /// True if the log has discarded writes that `m` is missing.
  bool has_lost_log(const StateView& s, Size m) const {
    return member(m).is_beyond_log != kNone<VariableId> &&
           config_.log_has_space == kNone<VariableId> && s.variable(member(m).is_beyond_log) != 0 &&
           is_behind(s, m);
  }
  /// True if the primary is running, has its data, and is active or handing over.
  bool primary_up(const StateView& s) const {
    const Member& p = member(primary(s));
    if (!s.value(p.usable) || !has_data(s, primary(s))) return false;
    return s.variable(p.is_active) != 0 || is_handing_over(s);
  }
  /// True if the primary has stopped by itself for lack of a lease. It then sends its last writes.
  bool has_stepped_down(const StateView& s) const {
    return config_.arbiter.decides() && s.value(member(primary(s)).usable) &&
           has_data(s, primary(s)) && !primary_up(s);
  }
  /// True if the processes of all synchronous replicas that do not answer have exited.
  bool have_missing_replicas_exited(const StateView& s) const {
    bool have_exited = true;
    for_each_replica(s, [&](Size m) {
      if (member(m).mode == SyncMode::synchronous && !is_replicating(s, m))
        have_exited = have_exited && member(m).symptom_classifier.has_exited(s, member(m).usable);
    });
    return have_exited;
  }
  bool is_handing_over(const StateView& s) const {
    for (const Member& m : config_.members) {
      if (is_planned_handover(s.variable(m.failover_state))) return true;
    }
    return false;
  }
  /// True if `m` is active although it has been superseded, or was never promoted.
  bool is_rival_primary(const StateView& s, Size m) const {
    return s.variable(member(m).is_active) != 0 &&
           (s.variable(member(m).is_superseded) != 0 || serves_without_promotion(s, m));
  }
  static bool keeps_writers(const StateView& s, const Member& m) {
    return m.keeps_writers != kNone<SignalId> && s.value(m.keeps_writers);
  }
  /// Returns a usable member that is active besides the primary, or null. Prefers one with writers.
  const Member* find_rival_primary(const StateView& s) const {
    const Member* rival = nullptr;
    for (Size m = 0; m < group_size(); ++m) {
      if (m != primary(s) && is_rival_primary(s, m) && s.value(member(m).usable) &&
          (rival == nullptr || keeps_writers(s, member(m))))
        rival = &member(m);
    }
    return rival;
  }
  /// With `promotion: none`, a standby serves unpromoted while the primary may return with data.
  bool serves_without_promotion(const StateView& s, Size m) const {
    return !config_.promotes_standby && m != primary(s) && has_data(s, primary(s)) &&
           s.variable(config_.handover_target_number) != static_cast<int>(m) + 1;
  }
  bool reaches(const StateView& s, Size a, Size b) const {
    const std::vector<SignalId>& reach = member(a).can_reach;
    return reach.empty() || reach[b] == kNone<SignalId> || s.value(reach[b]);
  }
  bool is_connected_to_primary(const StateView& s, Size m) const {
    const Member& replica = member(m);
    if (!primary_up(s) || !s.value(replica.usable) || is_rival_primary(s, m)) return false;
    // A promoted replica no longer replicates.
    if (s.variable(replica.failover_state) == kAwaitingClients) return false;
    if (replica.stream_usable != kNone<SignalId> && !s.value(replica.stream_usable)) return false;
    const Size upstream = upstream_of(s, m);
    const bool is_fed = upstream == primary(s) || (sync_state(s, upstream) == Config::kInSync &&
                                                   is_connected_to_primary(s, upstream));
    return is_fed && reaches(s, upstream, m);
  }
  bool is_replicating(const StateView& s, Size m) const {
    return sync_state(s, m) == Config::kInSync && is_connected_to_primary(s, m);
  }
  Size upstream_of(const StateView& s, Size m) const {
    return member(m).upstream && m != primary(s) ? *member(m).upstream : primary(s);
  }
  /// Visits replica `m` and each upstream replica between it and the primary.
  template <class Visit>
  void for_each_upstream(const StateView& s, Size m, const Visit& visit) const {
    for (; m != primary(s); m = upstream_of(s, m)) visit(member(m));
  }
  /// Acknowledged writes per second, of the primary and of a rival (split-brain) primary.
  struct WriteRates {
    double primary_per_s = 0.0;
    double rival_per_s = 0.0;
  };
  WriteRates write_rates(const StateView& s) const {
    WriteRates rates;
    double unrouted_per_s = 0.0;  // these writes go to the newest primary that can serve
    for (const WriteSource& source : config_.write_sources) {
      const double writes_per_s = acknowledged_writes_per_s(s, source);
      if (!source.is_routed()) {
        unrouted_per_s += writes_per_s;
        continue;
      }
      const double former_per_s = former_primary_writes_per_s(s, source);
      rates.primary_per_s += writes_per_s - former_per_s;
      rates.rival_per_s += former_per_s;
    }
    const Member* const rival = find_rival_primary(s);
    // A superseded primary that has no successor yet is still the primary.
    if (rival == nullptr) rates = {rates.primary_per_s + rates.rival_per_s, 0.0};
    // Request routing treats an unpromoted standby as the newest primary, so swap the two rates.
    if (rival != nullptr && s.variable(rival->is_superseded) == 0)
      std::swap(rates.primary_per_s, rates.rival_per_s);
    const auto is_in_reach = [&](const Member& m) {
      return s.value(m.could_serve) &&
             (m.reaches_writer == kNone<SignalId> || s.value(m.reaches_writer));
    };
    const bool to_rival =
        rival != nullptr && is_in_reach(*rival) &&
        (!(primary_up(s) && is_in_reach(member(primary(s)))) || keeps_writers(s, *rival));
    (to_rival ? rates.rival_per_s : rates.primary_per_s) += unrouted_per_s;
    return rates;
  }
  bool uses_snapshots(Size m) const { return member(m).mode == SyncMode::periodic; }

  template <class Visit>
  void for_each_replica(const StateView& s, const Visit& visit) const {
    const Size p = primary(s);
    for (const Size m : config_.upstream_first_order) {
      if (m != p) visit(m);
    }
  }

  Config config_;
};

}  // namespace nines
