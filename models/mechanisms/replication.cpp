#include "models/mechanisms/replication.hpp"

#include <algorithm>
#include <cmath>

#include "models/mechanisms/failover.hpp"

namespace nines {
namespace {

void declare_draws(const ReplicationPlan& plan, RandomSources& sources) {
  for (const ReplicationPlan::Member& member : plan.members) {
    sources.add_duration("replication lag", member.lag);
    sources.add_duration("replication delay", member.network_delay);
    sources.add_adverse_outcome({"replica that lags too far", member.excess_lag_probability});
    if (member.mode != ReplicationPlan::SyncMode::periodic) continue;
    sources.add_durations("snapshot", std::array{member.snapshot_interval, member.ship_time});
  }
  sources.add_durations("wait for a replica",
                        std::array{plan.stale_wait_time, plan.promotion_lag_limit,
                                   plan.degrade_delay, plan.max_staleness});
  sources.add_duration("resync", plan.resync_time);
  sources.add_duration("backup interval", plan.backup_interval);
  sources.add_duration("restore", plan.restore_time);
}

class Replication final : public Reaction {
 public:
  using Plan = ReplicationPlan;
  using Member = Plan::Member;
  using SyncMode = Plan::SyncMode;
  explicit Replication(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& c, Wake why) const override {
    apply_data_loss(c);
    if (why.by == Wake::By::begin) {
      start_timers(c);
    } else if (!why.is(plan_.settle_timer)) {
      if (why.by == Wake::By::timer) on_timer(c, why);
      // Settle after the other events of this instant, so that they count as one loss.
      if (!c.is_pending(plan_.settle_timer)) c.start(plan_.settle_timer, plan_.zero_delay);
      return;
    }
    settle(c);
  }

  void declare_randomness(RandomSources& sources) const override { declare_draws(plan_, sources); }

 private:
  using Size = std::size_t;

  Size count() const { return plan_.members.size(); }
  Size primary(const StateView& s) const { return static_cast<Size>(s.cell(plan_.primary_index)); }
  const Member& member(Size m) const { return plan_.members[m]; }
  int sync_state(const StateView& s, Size m) const { return s.cell(member(m).sync_state); }
  bool is_behind(const StateView& s, Size m) const { return s.cell(member(m).missing_writes) != 0; }
  bool has_data(const StateView& s, Size m) const { return s.cell(member(m).has_data) != 0; }
  /// True if the primary is running, has its data, and is active or handing over.
  bool primary_up(const StateView& s) const {
    const Member& p = member(primary(s));
    if (!s.value(p.usable) || !has_data(s, primary(s))) return false;
    return s.cell(p.is_active) != 0 ||
           std::any_of(plan_.members.begin(), plan_.members.end(),
                       [&](const Member& m) { return is_handover(s.cell(m.failover_state)); });
  }
  /// True if `m` is active although it has been superseded, or was never promoted.
  bool is_second_writer(const StateView& s, Size m) const {
    return s.cell(member(m).is_active) != 0 &&
           (s.cell(member(m).is_superseded) != 0 || is_stand_in(s, m));
  }
  /// With `promotion: none`, a standby only stands in while the primary may return with its data.
  bool is_stand_in(const StateView& s, Size m) const {
    return !plan_.promotes_standby && m != primary(s) && has_data(s, primary(s)) &&
           s.cell(plan_.handover_target) != static_cast<int>(m) + 1;
  }
  bool reaches(const StateView& s, Size a, Size b) const {
    const std::vector<SignalId>& reach = member(a).can_reach;
    return reach.empty() || reach[b] == kNone<SignalId> || s.value(reach[b]);
  }
  bool is_connected(const StateView& s, Size m) const {
    const Member& replica = member(m);
    if (!primary_up(s) || !s.value(replica.usable) || is_second_writer(s, m)) return false;
    // A promoted replica no longer replicates.
    if (s.cell(replica.failover_state) == kAwaitingClients) return false;
    if (replica.stream_usable != kNone<SignalId> && !s.value(replica.stream_usable)) return false;
    const Size upstream = upstream_of(s, m);
    const bool is_fed = upstream == primary(s) ||
                        (sync_state(s, upstream) == Plan::kInSync && is_connected(s, upstream));
    return is_fed && reaches(s, upstream, m);
  }
  Size upstream_of(const StateView& s, Size m) const {
    return member(m).upstream && m != primary(s) ? *member(m).upstream : primary(s);
  }
  /// Visits replica `m` and each upstream replica between it and the primary.
  template <class Visit>
  void for_each_hop(const StateView& s, Size m, const Visit& visit) const {
    for (; m != primary(s); m = upstream_of(s, m)) visit(member(m));
  }
  /// Acknowledged writes per second, of the primary and of a second writer.
  struct WriteRates {
    double primary_per_s = 0.0;
    double second_per_s = 0.0;
  };
  WriteRates write_rates(const StateView& s) const {
    WriteRates rates;
    double nominal_per_s = 0.0;
    for (const WriteSource& source : plan_.write_sources) {
      if (source.evaluation == kNone<EvaluationId>) {
        nominal_per_s += s.value(source.available) ? 1.0 : 0.0;
        continue;
      }
      const double former_per_s = s.number(source.evaluation, source.former_primary_number);
      rates.primary_per_s += s.number(source.evaluation, source.rate_number) - former_per_s;
      rates.second_per_s += former_per_s;
    }
    const Member* const second = find_second_writer(s);
    // A superseded primary that has no successor yet is still the primary.
    if (second == nullptr) rates = {rates.primary_per_s + rates.second_per_s, 0.0};
    // Request routing counts a stand-in as the newest primary, and the real one as the former.
    if (second != nullptr && s.cell(second->is_superseded) == 0)
      std::swap(rates.primary_per_s, rates.second_per_s);
    const bool to_second = second != nullptr && s.value(second->could_serve) &&
                           !(primary_up(s) && s.value(member(primary(s)).could_serve));
    (to_second ? rates.second_per_s : rates.primary_per_s) += nominal_per_s;
    return rates;
  }
  bool is_periodic(Size m) const { return member(m).mode == SyncMode::periodic; }

  template <class Visit>
  void for_each_replica(const StateView& s, const Visit& visit) const {
    const Size p = primary(s);
    for (const Size m : plan_.cascade_order) {
      if (m != p) visit(m);
    }
  }

  /// Replicas that fall behind at the same instant share this rank until `assign_ranks` runs.
  int pending_rank() const { return static_cast<int>(count()) + 1; }
  void mark_behind(Context& c, Size m) const {
    if (!is_behind(c, m)) c.set(member(m).missing_writes, pending_rank());
  }
  void assign_ranks(Context& c) const {
    const auto is_new = [&](const Member& m) { return c.cell(m.missing_writes) == pending_rank(); };
    if (std::none_of(plan_.members.begin(), plan_.members.end(), is_new)) return;
    for (const Member& m : plan_.members) {
      const int old_rank = c.cell(m.missing_writes);
      if (old_rank > 0) c.set(m.missing_writes, is_new(m) ? 1 : old_rank + 1);
    }
  }
  void clear_behind(Context& c, Size m) const {
    const int rank = c.cell(member(m).missing_writes);
    if (rank == 0) return;
    c.set(member(m).missing_writes, 0);
    for (const Member& other : plan_.members) {
      if (c.cell(other.missing_writes) == rank || rank == pending_rank()) return;
    }
    for (const Member& other : plan_.members) {
      const int other_rank = c.cell(other.missing_writes);
      if (other_rank > rank && other_rank != pending_rank())
        c.set(other.missing_writes, other_rank - 1);
    }
  }

  static void set_flow(Context& c, FluidId fluid, double per_s) {
    if (fluid != kNone<FluidId> && c.inflow_per_s(fluid) != per_s) c.set_flow(fluid, per_s);
  }
  static void clear(Context& c, FluidId fluid) {
    if (fluid != kNone<FluidId>) c.set_level(fluid, 0.0);
  }
  /// Adds `fluid` to the backlog, capped at the current primary's writes if those are tracked.
  void add_backlog(Context& c, const Member& replica, const Member& hop, FluidId fluid) const {
    const FluidId cap = plan_.primary_writes != kNone<FluidId> ? plan_.primary_writes
                        : fluid == hop.in_flight               ? hop.unsent
                                                               : kNone<FluidId>;
    c.raise_level(replica.backlog, fluid, cap);
  }
  /// Adds the unsent and in-flight writes of replica `m` to its backlog.
  void fall_behind(Context& c, Size m) const {
    const Member& replica = member(m);
    for_each_hop(c, m, [&](const Member& hop) {
      for (const FluidId fluid : {hop.unsent, hop.in_flight}) {
        if (fluid == kNone<FluidId>) continue;
        add_backlog(c, replica, hop, fluid);
        mark_behind(c, m);
      }
    });
    clear(c, replica.in_flight);
    if (is_periodic(m)) clear(c, replica.unsent);
  }

  void start_timers(Context& c) const {
    for (const Member& replica : plan_.members) {
      if (replica.mode == SyncMode::periodic)
        c.start(replica.snapshot_timer, replica.snapshot_interval);
    }
    if (plan_.backup_timer != kNone<TimerId>) c.start(plan_.backup_timer, plan_.backup_interval);
  }

  void on_timer(Context& c, Wake why) const {
    const auto fired = [&](TimerId timer) { return timer != kNone<TimerId> && why.is(timer); };
    for (Size m = 0; m < count(); ++m) {
      const Member& replica = member(m);
      if (fired(replica.catch_up_timer) || fired(replica.resync_timer)) {
        mark_in_sync(c, m);
      } else if (fired(replica.snapshot_timer)) {
        take_snapshot(c, m);
      } else if (fired(replica.ship_timer)) {
        clear(c, replica.backlog);
      } else if (fired(replica.staleness_timer)) {
        c.set(replica.is_fresh, 0);
      } else if (fired(replica.lag_limit_timer)) {
        c.set(replica.lag_exceeded, 1);
      }
    }
    if (fired(plan_.degrade_timer)) c.set(plan_.is_degraded, 1);
    if (fired(plan_.stale_wait_timer)) c.set(plan_.stale_wait_over, 1);
    if (fired(plan_.backup_timer)) {
      const bool can_back_up =
          plan_.backups_working == kNone<SignalId> || c.value(plan_.backups_working);
      if (can_back_up && primary_up(c)) clear(c, plan_.since_backup);
      c.start(plan_.backup_timer, plan_.backup_interval);
    }
    if (fired(plan_.restore_timer)) restore_backup(c);
  }

  /// Ships the writes made since the last snapshot. They count as backlog until it arrives.
  void take_snapshot(Context& c, Size m) const {
    const Member& replica = member(m);
    c.start(replica.snapshot_timer, replica.snapshot_interval);
    if (m == primary(c) || c.is_pending(replica.ship_timer) || sync_state(c, m) != Plan::kInSync)
      return;
    if (!is_connected(c, m)) return;
    c.raise_level(replica.backlog, replica.unsent);
    clear(c, replica.unsent);
    c.start(replica.ship_timer, replica.ship_time);
  }

  void apply_data_loss(Context& c) const {
    for (const Member& member : plan_.members) {
      for (const ModeId mode : member.data_loss_modes) {
        if (c.has_failed(mode)) c.set(member.has_data, 0);
      }
    }
  }

  /// If the primary restarts empty before its failure is detected, the replicas lose their data.
  void copy_empty_primary(Context& c) const {
    const Size p = primary(c);
    const Member& current = member(p);
    if (!plan_.copies_empty_primary || has_data(c, p) || !c.value(current.usable)) return;
    if (c.cell(current.is_active) == 0 || is_second_writer(c, p)) return;
    for_each_replica(c, [&](Size m) {
      if (!has_data(c, m)) return;
      disconnect(c, m);
      c.set(member(m).has_data, 0);
    });
  }

  void mark_in_sync(Context& c, Size m) const {
    const Member& replica = member(m);
    clear(c, replica.backlog);
    set_flow(c, replica.backlog, 0.0);
    clear_behind(c, m);
    c.set(replica.has_diverged, 0);
    c.set(replica.has_data, 1);
    c.set(replica.sync_state, Plan::kInSync);
  }

  void disconnect(Context& c, Size m) const {
    const Member& replica = member(m);
    for (const TimerId timer : {replica.catch_up_timer, replica.resync_timer, replica.ship_timer}) {
      if (timer != kNone<TimerId>) c.cancel(timer);
    }
    // If the primary is down, `on_primary_lost` has already added the unsent writes.
    if (sync_state(c, m) == Plan::kInSync && primary_up(c)) fall_behind(c, m);
    c.set(replica.sync_state, Plan::kDisconnected);
  }

  /// Adds the failed primary's unsent writes to the backlogs. In-flight writes still arrive.
  void on_primary_lost(Context& c) const {
    for_each_replica(c, [&](Size m) {
      const Member& replica = member(m);
      if (is_periodic(m)) c.cancel(replica.ship_timer);
      set_flow(c, replica.in_flight, 0.0);
      set_flow(c, replica.unsent, 0.0);
      if (sync_state(c, m) != Plan::kInSync) return;
      if (replica.lag_exceeded != kNone<CellId>)
        c.set(replica.lag_exceeded, draw_excess_lag(c, replica) ? 1 : 0);
      for_each_hop(c, m, [&](const Member& hop) {
        if (hop.unsent != kNone<FluidId>) add_backlog(c, replica, hop, hop.unsent);
      });
      if (is_periodic(m)) clear(c, replica.unsent);
    });
  }

  static bool draw_excess_lag(Context& c, const Member& replica) {
    if (replica.excess_lag_probability == 0.0 || replica.excess_lag_probability == 1.0)
      return replica.excess_lag_probability == 1.0;
    const double weights[] = {replica.excess_lag_probability, 1.0 - replica.excess_lag_probability};
    return c.choose(weights) == 0;
  }

  /// The primary returned before any promotion, and sends connected replicas their backlog.
  void on_primary_back(Context& c) const {
    for_each_replica(c, [&](Size m) {
      const Member& replica = member(m);
      if (sync_state(c, m) != Plan::kInSync || is_periodic(m)) return;
      bool has_lag = false;
      for_each_hop(c, m,
                   [&](const Member& hop) { has_lag = has_lag || hop.unsent != kNone<FluidId>; });
      if (is_connected(c, m)) {
        clear(c, replica.backlog);
      } else if (has_lag) {
        c.set(replica.sync_state, Plan::kDisconnected);
        mark_behind(c, m);
      }
    });
  }

  void promote(Context& c, Size m) const {
    const Size old_primary = primary(c);
    const Member& replica = member(m);
    const bool is_streaming =
        sync_state(c, m) == Plan::kInSync && !is_periodic(m) && is_connected(c, m);
    const bool handed_over = c.cell(plan_.handover_target) == static_cast<int>(m) + 1;
    bool may_miss = is_behind(c, m);
    for_each_hop(c, m, [&](const Member& hop) {
      may_miss = may_miss || hop.unsent != kNone<FluidId> || hop.in_flight != kNone<FluidId>;
    });
    const bool lossless = is_streaming || handed_over || !may_miss;
    // Writes that no snapshot has delivered yet count as backlog.
    for (Size j = 0; j < count(); ++j) {
      if (!is_periodic(j) || j == old_primary || (j == m && lossless)) continue;
      c.cancel(member(j).ship_timer);
      c.raise_level(member(j).backlog, member(j).unsent);
      clear(c, member(j).unsent);
    }
    if (!lossless) {
      for_each_hop(c, m, [&](const Member& hop) {
        if (hop.in_flight != kNone<FluidId>) add_backlog(c, replica, hop, hop.in_flight);
      });
      c.add_reward(plan_.lost_writes, {1.0, kNone<DistributionId>, replica.backlog});
      if (plan_.since_backup != kNone<FluidId>)
        c.lower_level(plan_.since_backup, replica.backlog, true);
    }
    for (const Member& other : plan_.members) {
      clear(c, other.unsent);
      set_flow(c, other.unsent, 0.0);
      clear(c, other.in_flight);
      set_flow(c, other.in_flight, 0.0);
    }
    const int rank = c.cell(replica.missing_writes);
    for_each_replica(c, [&](Size j) {
      if (j == m) return;
      const Member& other = member(j);
      const int other_rank = c.cell(other.missing_writes);
      if (other_rank > rank || is_periodic(j)) {
        if (!lossless) c.lower_level(other.backlog, replica.backlog, !is_periodic(j));
      } else {
        if (other_rank < rank) c.set(other.has_diverged, 1);  // ahead of the new primary
        clear(c, other.backlog);
        clear_behind(c, j);
      }
      if (c.cell(other.has_diverged) != 0) disconnect(c, j);
    });
    mark_in_sync(c, m);
    clear(c, plan_.primary_writes);
    c.set(plan_.primary_index, static_cast<int>(m));
    c.set(plan_.primary_alive, 1);
    c.set(plan_.handover_target, 0);
    c.set(plan_.is_degraded, 0);
    if (plan_.degrade_timer != kNone<TimerId>) c.cancel(plan_.degrade_timer);
    const bool has_second = find_second_writer(c) != nullptr;
    if (!has_second) clear(c, plan_.doomed_writes);  // the second writer became primary
    c.set(plan_.has_second_writer, has_second ? 1 : 0);
    const bool in_sync = lossless && !is_second_writer(c, old_primary);
    c.set(member(old_primary).sync_state, in_sync ? Plan::kInSync : Plan::kDisconnected);
    c.set(member(old_primary).has_diverged, lossless ? 0 : 1);
    clear(c, member(old_primary).backlog);
  }

  void restore_backup(Context& c) const {
    if (plan_.since_backup != kNone<FluidId>) {
      c.add_reward(plan_.lost_writes, {1.0, kNone<DistributionId>, plan_.since_backup});
      clear(c, plan_.since_backup);
    }
    Size best = count();
    for (Size m = 0; m < count(); ++m) {
      if (!c.value(member(m).usable)) continue;
      if (best == count() || c.cell(member(m).is_active) != 0) best = m;
    }
    if (best == count()) return;
    for (Size m = 0; m < count(); ++m) {
      disconnect(c, m);
      clear(c, member(m).backlog);
      clear(c, member(m).unsent);
      clear(c, member(m).in_flight);
    }
    mark_in_sync(c, best);
    clear(c, plan_.primary_writes);
    c.set(plan_.primary_index, static_cast<int>(best));
    c.set(plan_.primary_alive, 1);
  }

  void settle(Context& c) const {
    copy_empty_primary(c);
    const bool was_alive = c.cell(plan_.primary_alive) != 0;
    const bool is_alive = primary_up(c);
    if (was_alive && !is_alive) {
      c.add_reward(plan_.primary_failures, {});
      on_primary_lost(c);
    }
    if (!was_alive && is_alive) on_primary_back(c);
    assign_ranks(c);
    c.set(plan_.primary_alive, is_alive ? 1 : 0);
    apply_role_changes(c);
    if (plan_.primary_writes != kNone<FluidId>) disconnect_cascades(c);
    for_each_replica(c, [&](Size m) { update_sync_state(c, m); });
    update_acks(c);
    update_flows(c);
    drop_doomed_writes(c);
    assign_ranks(c);
    update_restore(c);
    for_each_replica(c, [&](Size m) { update_lag_limit(c, m, is_alive); });
    update_promotable(c);
    for (Size m = 0; m < count(); ++m) update_freshness(c, m);
  }

  /// Disconnects cascaded replicas before the replicas that feed them.
  void disconnect_cascades(Context& c) const {
    const Size p = primary(c);
    for (auto m = plan_.cascade_order.rbegin(); m != plan_.cascade_order.rend(); ++m) {
      if (*m != p && !is_connected(c, *m)) update_sync_state(c, *m);
    }
  }

  /// A replica stops answering reads once it has been missing writes for `max_staleness`.
  void update_freshness(Context& c, Size m) const {
    const Member& replica = member(m);
    if (replica.is_fresh == kNone<CellId>) return;
    if (!is_behind(c, m)) {
      c.cancel(replica.staleness_timer);
      c.set(replica.is_fresh, 1);
    } else if (c.cell(replica.is_fresh) != 0 && !c.is_pending(replica.staleness_timer)) {
      c.start(replica.staleness_timer, plan_.max_staleness);
    }
  }

  /// Updates `lag_exceeded`. The timer pauses while the primary is down and writes nothing.
  void update_lag_limit(Context& c, Size m, bool is_alive) const {
    const Member& replica = member(m);
    if (replica.lag_exceeded == kNone<CellId>) return;
    if (!is_behind(c, m)) {
      c.cancel(replica.lag_limit_timer);
      if (is_alive) c.set(replica.lag_exceeded, 0);
      return;
    }
    if (c.cell(replica.lag_exceeded) == 0 && !c.is_pending(replica.lag_limit_timer)) {
      c.start(replica.lag_limit_timer, plan_.promotion_lag_limit);
    }
    c.set_speed(replica.lag_limit_timer, is_alive ? 1.0 : 0.0);
  }

  void apply_role_changes(Context& c) const {
    int target = 0;
    for (Size m = 0; m < count(); ++m) {
      if (is_handover(c.cell(member(m).failover_state))) target = static_cast<int>(m) + 1;
    }
    const bool primary_active = c.cell(member(primary(c)).is_active) != 0;
    if (target != 0 && primary_up(c)) c.set(plan_.handover_target, target);
    if (target == 0 && primary_active) c.set(plan_.handover_target, 0);
    for (Size m = 0; m < count(); ++m) {
      if (m != primary(c) && c.cell(member(m).is_active) != 0 && !is_second_writer(c, m) &&
          has_data(c, m)) {
        promote(c, m);
      }
    }
  }

  void update_sync_state(Context& c, Size m) const {
    const Member& replica = member(m);
    const bool connected = is_connected(c, m);
    const bool needs_resync =
        !has_data(c, m) || (c.cell(replica.has_diverged) != 0 && !plan_.rewinds_diverged);
    switch (sync_state(c, m)) {
      case Plan::kInSync:
        if (needs_resync || is_second_writer(c, m) ||
            (!is_periodic(m) && !connected && primary_up(c))) {
          disconnect(c, m);
        } else if (is_periodic(m)) {
          if (!connected) c.cancel(replica.ship_timer);
        } else if (connected && replica.mode != SyncMode::synchronous &&
                   write_rates(c).primary_per_s > replica.max_writes_per_s) {
          fall_behind(c, m);
          mark_behind(c, m);
          c.set(replica.sync_state, Plan::kCatchingUp);
        }
        break;
      case Plan::kCatchingUp:
      case Plan::kResyncing:
        if (!connected) disconnect(c, m);
        break;
      default:
        break;
    }
    if (sync_state(c, m) != Plan::kDisconnected || !connected) return;
    if (needs_resync) {
      c.set(replica.has_data, 0);  // the resync overwrites its data
      c.set(replica.sync_state, Plan::kResyncing);
      c.start(replica.resync_timer, plan_.resync_time);
    } else if (std::isfinite(replica.max_writes_per_s) && is_behind(c, m)) {
      c.set(replica.sync_state, Plan::kCatchingUp);
    } else {
      mark_in_sync(c, m);
    }
  }

  void update_acks(Context& c) const {
    struct ReplicaCount {
      int total = 0;
      int in_sync = 0;
    };
    ReplicaCount synchronous;
    ReplicaCount strict;    // replicas that the primary waits for without a timeout
    bool any_hung = false;  // a missing replica hangs, which prevents degrading
    for_each_replica(c, [&](Size m) {
      if (member(m).mode != SyncMode::synchronous) return;
      const int in_sync = sync_state(c, m) == Plan::kInSync && is_connected(c, m) ? 1 : 0;
      ++synchronous.total;
      synchronous.in_sync += in_sync;
      const std::vector<ModeId>& hang_modes = member(m).hang_modes;
      any_hung = any_hung || (plan_.waits_for_hung && in_sync == 0 &&
                              std::any_of(hang_modes.begin(), hang_modes.end(),
                                          [&](ModeId mode) { return c.has_failed(mode); }));
      if (member(m).can_degrade) return;
      ++strict.total;
      strict.in_sync += in_sync;
    });
    const int required = plan_.required_acks > 0 ? plan_.required_acks : synchronous.total;
    const bool is_alive = primary_up(c);
    const bool enough = !is_alive || synchronous.in_sync >= std::min(synchronous.total, required);
    const bool enough_strict = strict.in_sync >= std::min(strict.total, required);
    if (enough && is_alive) c.set(plan_.is_degraded, 0);
    if (plan_.degrade_timer != kNone<TimerId>) {
      if (enough || any_hung || c.cell(plan_.is_degraded) != 0) {
        c.cancel(plan_.degrade_timer);
      } else if (!c.is_pending(plan_.degrade_timer)) {
        c.start(plan_.degrade_timer, plan_.degrade_delay);
      }
    }
    const bool degraded = c.cell(plan_.is_degraded) != 0 && enough_strict && !any_hung;
    c.set(plan_.can_acknowledge, enough || degraded ? 1 : 0);
  }

  /// Returns a usable member that is active besides the primary, or null.
  const Member* find_second_writer(const StateView& s) const {
    for (Size m = 0; m < count(); ++m) {
      if (m != primary(s) && is_second_writer(s, m) && s.value(member(m).usable)) return &member(m);
    }
    return nullptr;
  }

  void update_flows(Context& c) const {
    const bool is_alive = primary_up(c);
    const WriteRates rates = write_rates(c);
    const Member* const second = find_second_writer(c);
    if (second != nullptr && rates.second_per_s > 0) c.set(second->has_diverged, 1);
    const double rate_per_s = is_alive ? rates.primary_per_s : 0.0;
    set_flow(c, plan_.doomed_writes, rates.second_per_s);
    set_flow(c, plan_.since_backup, rate_per_s);
    set_flow(c, plan_.primary_writes, rate_per_s);
    for_each_replica(c, [&](Size m) { update_flows(c, m, rate_per_s, is_alive); });
    set_flow(c, member(primary(c)).backlog, 0.0);
  }

  void update_flows(Context& c, Size m, double rate_per_s, bool is_alive) const {
    const Member& replica = member(m);
    const bool in_sync = sync_state(c, m) == Plan::kInSync;
    if (is_alive) set_flow(c, replica.unsent, in_sync || !is_periodic(m) ? rate_per_s : 0.0);
    if (is_alive) set_flow(c, replica.in_flight, in_sync ? rate_per_s : 0.0);
    if (in_sync) return;
    if (rate_per_s > 0) mark_behind(c, m);
    if (sync_state(c, m) != Plan::kCatchingUp) {
      set_flow(c, replica.backlog, rate_per_s);
      return;
    }
    set_flow(c, replica.backlog, rate_per_s - replica.max_writes_per_s);
    if (rate_per_s < replica.max_writes_per_s && !c.is_pending(replica.catch_up_timer))
      c.start_at_level(replica.backlog, 0.0, replica.catch_up_timer);
  }

  /// Counts the writes of a second writer as lost once it steps down.
  void drop_doomed_writes(Context& c) const {
    bool has_second = find_second_writer(c) != nullptr;
    // A stand-in keeps its writes until the primary is back.
    has_second = has_second || (!plan_.promotes_standby && !primary_up(c) &&
                                c.cell(plan_.has_second_writer) != 0);
    if (c.cell(plan_.has_second_writer) != 0 && !has_second) {
      c.add_reward(plan_.lost_writes, {1.0, kNone<DistributionId>, plan_.doomed_writes});
      clear(c, plan_.doomed_writes);
    }
    c.set(plan_.has_second_writer, has_second ? 1 : 0);
  }

  void update_restore(Context& c) const {
    if (plan_.restore_timer == kNone<TimerId>) return;
    bool any_data = false;
    bool any_usable = false;
    for (Size m = 0; m < count(); ++m) {
      any_data = any_data || has_data(c, m);
      any_usable = any_usable || c.value(member(m).usable);
    }
    if (!any_data && c.cell(plan_.data_exists) != 0) c.add_reward(plan_.data_losses, {});
    c.set(plan_.data_exists, any_data ? 1 : 0);
    if (any_data || !any_usable) {
      c.cancel(plan_.restore_timer);
    } else if (!c.is_pending(plan_.restore_timer)) {
      c.start(plan_.restore_timer, plan_.restore_time);
    }
  }

  /// Returns true if the primary is up. If any replica is always stale, clients must also reach it,
  /// so that `stale_promotion` applies to a network partition too.
  bool is_primary_serving(const StateView& s) const {
    return primary_up(s) && (s.value(member(primary(s)).could_serve) ||
                             std::ranges::none_of(plan_.members, &Member::is_always_stale));
  }

  /// True if replica `m` is recent enough to be promoted without the consent of `stale_promotion`.
  bool is_up_to_date(const StateView& s, Size m) const {
    const Member& replica = member(m);
    // In a switchover the primary sends its last writes first.
    if (replica.is_always_stale && !(is_primary_serving(s) && is_connected(s, m))) return false;
    const bool too_far = replica.lag_exceeded != kNone<CellId> && s.cell(replica.lag_exceeded) != 0;
    const bool tolerated = plan_.stale_promotion == Plan::StalePromotion::within && !primary_up(s);
    return !too_far && (s.cell(replica.known_behind) == 0 || tolerated);
  }

  void update_promotable(Context& c) const {
    const Size p = primary(c);
    const bool is_alive = primary_up(c);
    const bool is_serving = is_primary_serving(c);
    bool any_current = false;  // a usable replica is up to date
    bool any_stale = false;    // a usable replica is too far behind
    for (Size m = 0; m < count(); ++m) {
      const Member& replica = member(m);
      if (m == p) continue;
      if (!is_behind(c, m)) {
        c.set(replica.known_behind, 0);
      } else if (!c.value(replica.usable) || c.cell(replica.has_diverged) != 0 ||
                 (is_alive && reaches(c, p, m))) {
        c.set(replica.known_behind, 1);
      }
      if (!c.value(replica.usable) || !has_data(c, m)) continue;
      const bool is_cut_off = is_alive && !is_serving && !c.value(replica.could_serve);
      if (!is_cut_off) (is_up_to_date(c, m) ? any_current : any_stale) = true;
    }
    if (plan_.stale_wait_timer != kNone<TimerId>) {
      if (is_serving || any_current || !any_stale) {
        c.cancel(plan_.stale_wait_timer);
        if (is_serving) c.set(plan_.stale_wait_over, 0);
      } else if (c.cell(plan_.stale_wait_over) == 0 && !c.is_pending(plan_.stale_wait_timer)) {
        c.start(plan_.stale_wait_timer, plan_.stale_wait_time);
      }
    }
    bool has_newest = false;  // some member still stores the newest writes
    for (Size m = 0; m < count(); ++m) {
      has_newest = has_newest ||
                   (has_data(c, m) && (m == p || (!is_behind(c, m) && !member(m).is_always_stale)));
    }
    const bool allow_stale =
        !is_serving && (plan_.stale_promotion == Plan::StalePromotion::at_once ||
                        c.cell(plan_.stale_wait_over) != 0 || !has_newest);
    const bool unblocked =
        is_serving || any_current || !any_stale || allow_stale || !plan_.promotes_standby;
    c.set(plan_.not_blocked_by_lag, unblocked ? 1 : 0);
    for (Size m = 0; m < count(); ++m) {
      const Member& replica = member(m);
      const bool eligible = m == p || is_up_to_date(c, m) || allow_stale || !plan_.promotes_standby;
      c.set(replica.is_promotable, has_data(c, m) && eligible ? 1 : 0);
      const int ranks = static_cast<int>(count());
      c.set(replica.promotion_order, m == p            ? 0
                                     : is_behind(c, m) ? ranks + c.cell(replica.missing_writes)
                                                       : replica.lag_rank);
    }
  }

  Plan plan_;
};

}  // namespace

std::unique_ptr<const Reaction> make_replication(ReplicationPlan plan) {
  return std::make_unique<Replication>(std::move(plan));
}

}  // namespace nines
