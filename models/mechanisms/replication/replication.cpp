#include "models/mechanisms/replication/replication.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "models/mechanisms/failover/failover.hpp"
#include "models/mechanisms/failures/stops.hpp"
#include "models/mechanisms/replication/in_sync_set.hpp"
#include "models/mechanisms/replication/replication_log.hpp"
#include "models/mechanisms/replication/replication_queries.hpp"
#include "models/mechanisms/replication/replication_snapshots.hpp"
#include "models/mechanisms/replication/unflushed_writes.hpp"

namespace nines {
namespace {

void declare_random_sources(const ReplicationConfig& config, DeclaredRandomness& sources) {
  for (const ReplicationConfig::Member& member : config.members) {
    sources.add_duration("replication lag", member.lag);
    sources.add_duration("replication delay", member.network_delay);
    sources.add_adverse_outcome({"replica that lags too far", member.excess_lag_probability});
    if (member.mode != ReplicationConfig::SyncMode::periodic) continue;
    sources.add_durations("snapshot",
                          std::array{member.snapshot_interval, member.snapshot_transfer_time});
  }
  sources.add_durations("wait for a replica",
                        std::array{config.stale_promotion_delay, config.max_lag_for_promotion,
                                   config.async_fallback_delay, config.max_read_staleness,
                                   config.async_fallback_delay_after_crash});
  sources.add_duration("resync", config.resync_time);
  config.backups.declare_randomness(sources);
  sources.add_duration("disk lag", config.disk_lag);
  sources.add_duration("log retention", config.log_retention);
  if (!config.in_sync_set) return;
  sources.add_duration("wait for a replica", config.in_sync_set->max_lag);
  for (std::size_t m = 0; m < config.members.size(); ++m) {
    if (config.members[m].set_membership != kNone<VariableId>)
      sources.add_durations("wait for a replica", config.in_sync_set->members[m].drop_delays);
  }
}

class Replication final : public Reaction, private ReplicationQueries {
 public:
  explicit Replication(ReplicationConfig config) : ReplicationQueries(std::move(config)) {
    if (config_.in_sync_set) in_sync_set_.emplace(config_);
    if (config_.log_retention != kNone<DistributionId>) log_.emplace(config_);
    if (std::ranges::count(config_.members, SyncMode::periodic, &Member::mode) > 0)
      snapshots_.emplace(config_);
    if (config_.disk_lag != kNone<DistributionId>) unflushed_.emplace(config_);
  }

  void wake(ReactionContext& c, WakeReason why) const override {
    if (config_.backups.is_due(why))
      return config_.backups.take_backup(c, why, Backups::source_if(primary_up(c)));
    if (config_.members_can_lose_data) apply_data_loss(c);
    if (unflushed_) unflushed_->apply_crashes(c);
    if (why.kind == WakeReason::Kind::run_start) {
      if (snapshots_) snapshots_->start(c);
      reconcile_state(c);
      return;
    }
    if (why.is(config_.end_of_instant_timer)) return reconcile_state(c);
    if (snapshots_) {
      if (snapshots_->try_handle_timer(c, why)) return;
      snapshots_->interrupt(c);
    }
    if (why.kind == WakeReason::Kind::timer) on_timer(c, why);
    if (c.is_pending(config_.end_of_instant_timer)) return;
    if (why.kind == WakeReason::Kind::signal_function && has_applied_write_rates(c)) return;
    // Reconcile after all other simultaneous events, so that they cause a single write loss.
    c.start(config_.end_of_instant_timer, config_.zero_delay);
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    declare_random_sources(config_, sources);
  }

 private:
  /// Temporary `behind_rank` shared by the replicas that fall behind at the same instant.
  int rank_for_newly_lagging_replicas() const { return static_cast<int>(group_size()) + 1; }
  void mark_behind(ReactionContext& c, Size m) const {
    if (!is_behind(c, m)) c.set(member(m).behind_rank, rank_for_newly_lagging_replicas());
  }
  void rank_behind_replicas(ReactionContext& c) const {
    const auto is_new = [&](const Member& m) {
      return c.variable(m.behind_rank) == rank_for_newly_lagging_replicas();
    };
    if (std::none_of(config_.members.begin(), config_.members.end(), is_new)) return;
    for (const Member& m : config_.members) {
      const int old_rank = c.variable(m.behind_rank);
      if (old_rank > 0) c.set(m.behind_rank, is_new(m) ? 1 : old_rank + 1);
    }
  }
  void clear_behind(ReactionContext& c, Size m) const {
    const int rank = c.variable(member(m).behind_rank);
    if (rank == 0) return;
    c.set(member(m).behind_rank, 0);
    for (const Member& other : config_.members) {
      if (c.variable(other.behind_rank) == rank || rank == rank_for_newly_lagging_replicas())
        return;
    }
    for (const Member& other : config_.members) {
      const int other_rank = c.variable(other.behind_rank);
      if (other_rank > rank && other_rank != rank_for_newly_lagging_replicas())
        c.set(other.behind_rank, other_rank - 1);
    }
  }

  static void zero_fluid_level(ReactionContext& c, FluidId fluid) {
    if (fluid != kNone<FluidId>) c.set_level(fluid, 0.0);
  }
  /// Adds the writes in `fluid` to the replica's backlog, at most those since the last promotion.
  void add_to_backlog(ReactionContext& c, const Member& replica, const Member& hop,
                      FluidId fluid) const {
    const FluidId cap = config_.writes_since_promotion != kNone<FluidId>
                            ? config_.writes_since_promotion
                        : fluid == hop.in_flight ? hop.unsent
                                                 : kNone<FluidId>;
    c.raise_level(replica.backlog, fluid, cap);
  }
  /// Adds the unsent and in-flight writes of replica `m` to its backlog.
  void add_unreceived_writes_to_backlog(ReactionContext& c, Size m) const {
    const Member& replica = member(m);
    for_each_upstream(c, m, [&](const Member& hop) {
      for (const FluidId fluid : {hop.unsent, hop.in_flight}) {
        if (fluid == kNone<FluidId>) continue;
        add_to_backlog(c, replica, hop, fluid);
        mark_behind(c, m);
      }
    });
    zero_fluid_level(c, replica.in_flight);
    if (uses_snapshots(m)) zero_fluid_level(c, replica.unsent);
  }

  void on_timer(ReactionContext& c, WakeReason why) const {
    const auto fired = [&](TimerId timer) { return timer != kNone<TimerId> && why.is(timer); };
    for (Size m = 0; m < group_size(); ++m) {
      const Member& replica = member(m);
      if (fired(replica.catch_up_timer) || fired(replica.resync_timer)) {
        mark_in_sync(c, m);
      } else if (fired(replica.staleness_timer)) {
        c.set(replica.is_fresh, 0);
      } else if (fired(replica.lag_limit_timer)) {
        c.set(replica.lag_exceeded, 1);
      }
    }
    if (fired(config_.async_fallback_timer)) c.set(config_.fell_back_to_async, 1);
    if (fired(config_.stale_promotion_timer)) c.set(config_.stale_promotion_due, 1);
    if (config_.backups.is_restored(why)) resume_after_restore(c);
    if (in_sync_set_) in_sync_set_->on_timer(c, why);
    if (log_) log_->on_timer(c, why);
  }

  void apply_data_loss(ReactionContext& c) const {
    config_.backups.apply_destruction(c, c.variable(config_.any_member_has_data) == 0);
    for (const Member& member : config_.members) {
      if (is_being_destroyed(c, *member.component)) c.set(member.has_data, 0);
    }
  }

  /// If the primary restarts empty before its failure is detected, the replicas lose their data.
  void wipe_replicas_if_primary_empty(ReactionContext& c) const {
    const Size p = primary(c);
    const Member& current = member(p);
    if (!config_.empty_primary_wipes_replicas || has_data(c, p) || !c.value(current.usable)) return;
    if (c.variable(current.is_active) == 0 || is_rival_primary(c, p)) return;
    for_each_replica(c, [&](Size m) {
      if (!has_data(c, m)) return;
      disconnect(c, m);
      c.set(member(m).has_data, 0);
    });
  }

  void mark_in_sync(ReactionContext& c, Size m) const {
    const Member& replica = member(m);
    zero_fluid_level(c, replica.backlog);
    set_inflow(c, replica.backlog, 0.0);
    clear_behind(c, m);
    c.set(replica.has_diverged, 0);
    c.set(replica.has_data, 1);
    if (unflushed_) c.set(replica.has_crashed, 0);
    c.set(replica.sync_state, Config::kInSync);
  }

  void disconnect(ReactionContext& c, Size m) const {
    const Member& replica = member(m);
    for (const TimerId timer :
         {replica.catch_up_timer, replica.resync_timer, replica.transfer_timer}) {
      if (timer != kNone<TimerId>) c.cancel(timer);
    }
    // If the primary is down, `on_primary_lost` has already added the unsent writes.
    if (sync_state(c, m) == Config::kInSync && primary_up(c))
      add_unreceived_writes_to_backlog(c, m);
    c.set(replica.sync_state, Config::kDisconnected);
  }

  /// Adds the failed primary's unsent writes to the backlogs. In-flight writes still arrive.
  void on_primary_lost(ReactionContext& c) const {
    for_each_replica(c, [&](Size m) {
      const Member& replica = member(m);
      if (uses_snapshots(m)) c.cancel(replica.transfer_timer);
      set_inflow(c, replica.in_flight, 0.0);
      set_inflow(c, replica.unsent, 0.0);
      if (sync_state(c, m) != Config::kInSync) return;
      if (has_stepped_down(c) && !uses_snapshots(m) && reaches(c, primary(c), m)) return;
      if (replica.lag_exceeded != kNone<VariableId>)
        c.set(replica.lag_exceeded, draw_lag_exceeds_limit(c, replica) ? 1 : 0);
      for_each_upstream(c, m, [&](const Member& hop) {
        if (hop.unsent != kNone<FluidId>) add_to_backlog(c, replica, hop, hop.unsent);
      });
      if (uses_snapshots(m)) zero_fluid_level(c, replica.unsent);
    });
  }

  static bool draw_lag_exceeds_limit(ReactionContext& c, const Member& replica) {
    if (replica.excess_lag_probability == 0.0 || replica.excess_lag_probability == 1.0)
      return replica.excess_lag_probability == 1.0;
    const double weights[] = {replica.excess_lag_probability, 1.0 - replica.excess_lag_probability};
    return c.choose(weights) == 0;
  }

  /// The primary returned before any promotion, and sends connected replicas their backlog.
  void on_primary_back(ReactionContext& c) const {
    for_each_replica(c, [&](Size m) {
      const Member& replica = member(m);
      if (sync_state(c, m) != Config::kInSync || uses_snapshots(m)) return;
      bool has_lag = false;
      for_each_upstream(
          c, m, [&](const Member& hop) { has_lag = has_lag || hop.unsent != kNone<FluidId>; });
      if (is_connected_to_primary(c, m)) {
        zero_fluid_level(c, replica.backlog);
      } else if (has_lag) {
        c.set(replica.sync_state, Config::kDisconnected);
        mark_behind(c, m);
      }
    });
  }

  /// Ends the stream to `m`, which is being promoted. Returns true if it has every write.
  bool end_stream_for_promotion(ReactionContext& c, Size m) const {
    bool is_streaming = !uses_snapshots(m) && is_replicating(c, m);
    // A primary that does not know of the promotion does not wait for its replicas either.
    if (is_streaming && is_rival_primary(c, primary(c))) {
      on_primary_lost(c);
      is_streaming = false;
    }
    const bool handed_over = c.variable(config_.handover_target_number) == static_cast<int>(m) + 1;
    bool may_miss = is_behind(c, m) || has_crashed(c, m);
    for_each_upstream(c, m, [&](const Member& hop) {
      may_miss = may_miss || hop.unsent != kNone<FluidId> || hop.in_flight != kNone<FluidId>;
    });
    return ((is_streaming || handed_over) && !is_in_lossy_switchover(c)) || !may_miss;
  }

  void promote(ReactionContext& c, Size m) const {
    const Size old_primary = primary(c);
    const Member& replica = member(m);
    const bool lossless = end_stream_for_promotion(c, m);
    if (in_sync_set_) in_sync_set_->on_promotion(c, old_primary, m);
    // Writes that no snapshot has delivered yet count as backlog.
    for (Size j = 0; j < group_size(); ++j) {
      if (!uses_snapshots(j) || j == old_primary || (j == m && lossless)) continue;
      c.cancel(member(j).transfer_timer);
      c.raise_level(member(j).backlog, member(j).unsent);
      zero_fluid_level(c, member(j).unsent);
    }
    if (!lossless) {
      for_each_upstream(c, m, [&](const Member& hop) {
        if (hop.in_flight != kNone<FluidId>) add_to_backlog(c, replica, hop, hop.in_flight);
      });
      c.add_reward(config_.lost_writes, {1.0, kNone<DistributionId>, replica.backlog});
      config_.backups.forget(c, replica.backlog);
    }
    for (const Member& other : config_.members) {
      zero_fluid_level(c, other.unsent);
      set_inflow(c, other.unsent, 0.0);
      zero_fluid_level(c, other.in_flight);
      set_inflow(c, other.in_flight, 0.0);
    }
    const int rank = c.variable(replica.behind_rank);
    for_each_replica(c, [&](Size j) {
      if (j == m) return;
      const Member& other = member(j);
      const int other_rank = c.variable(other.behind_rank);
      if (other_rank > rank || uses_snapshots(j) || (other_rank == rank && has_crashed(c, j))) {
        if (!lossless) c.lower_level(other.backlog, replica.backlog, !uses_snapshots(j));
      } else {
        if (other_rank < rank) c.set(other.has_diverged, 1);  // ahead of the new primary
        zero_fluid_level(c, other.backlog);
        clear_behind(c, j);
      }
      if (c.variable(other.has_diverged) != 0) disconnect(c, j);
    });
    // A former primary that has crashed still lacks those unflushed writes that were sent.
    if (has_crashed(c, old_primary)) {
      c.lower_level(member(old_primary).backlog, replica.backlog, true);
    } else {
      zero_fluid_level(c, member(old_primary).backlog);
    }
    mark_in_sync(c, m);
    zero_fluid_level(c, config_.writes_since_promotion);
    c.set(config_.primary_index, static_cast<int>(m));
    c.set(config_.primary_alive, 1);
    c.set(config_.handover_target_number, 0);
    c.set(config_.fell_back_to_async, 0);
    if (config_.async_fallback_timer != kNone<TimerId>) c.cancel(config_.async_fallback_timer);
    const bool has_rival = find_rival_primary(c) != nullptr;
    if (!has_rival)
      zero_fluid_level(c, config_.rival_primary_writes);  // the rival became the primary
    c.set(config_.has_rival_primary, has_rival ? 1 : 0);
    const bool in_sync = lossless && !is_rival_primary(c, old_primary);
    c.set(member(old_primary).sync_state, in_sync ? Config::kInSync : Config::kDisconnected);
    c.set(member(old_primary).has_diverged, lossless ? 0 : 1);
  }

  void resume_after_restore(ReactionContext& c) const {
    Size best = group_size();
    for (Size m = 0; m < group_size(); ++m) {
      if (!c.value(member(m).usable)) continue;
      if (best == group_size() || c.variable(member(m).is_active) != 0) best = m;
    }
    if (best == group_size()) return;
    for (Size m = 0; m < group_size(); ++m) {
      disconnect(c, m);
      zero_fluid_level(c, member(m).backlog);
      zero_fluid_level(c, member(m).unsent);
      zero_fluid_level(c, member(m).in_flight);
    }
    mark_in_sync(c, best);
    zero_fluid_level(c, config_.writes_since_promotion);
    c.set(config_.primary_index, static_cast<int>(best));
    c.set(config_.primary_alive, 1);
  }

  void reconcile_state(ReactionContext& c) const {
    wipe_replicas_if_primary_empty(c);
    const bool was_alive = c.variable(config_.primary_alive) != 0;
    const bool is_alive = primary_up(c);
    if (was_alive && !is_alive) {
      c.add_reward(config_.primary_failure_count, {});
      if (!is_in_lossy_switchover(c)) on_primary_lost(c);
    }
    if (!was_alive && is_alive) on_primary_back(c);
    if (unflushed_) unflushed_->resume_primary(c);
    rank_behind_replicas(c);
    c.set(config_.primary_alive, is_alive ? 1 : 0);
    apply_role_changes(c);
    if (config_.writes_since_promotion != kNone<FluidId>) disconnect_cascaded_replicas(c);
    for_each_replica(c, [&](Size m) { update_sync_state(c, m); });
    if (in_sync_set_) {
      in_sync_set_->update(c);
    } else {
      update_can_acknowledge(c);
    }
    update_write_rates(c);
    discard_rival_writes(c);
    rank_behind_replicas(c);
    if (log_) log_->update(c);
    config_.backups.schedule(c, Backups::source_if(primary_up(c)));
    update_backup_restore(c);
    for (Size m = 0; m < group_size(); ++m) update_lag_exceeded(c, m);
    update_promotable(c);
    for (Size m = 0; m < group_size(); ++m) update_read_freshness(c, m);
  }

  /// Disconnects cascaded replicas before the replicas that feed them.
  void disconnect_cascaded_replicas(ReactionContext& c) const {
    const Size p = primary(c);
    for (auto m = config_.upstream_first_order.rbegin(); m != config_.upstream_first_order.rend();
         ++m) {
      if (*m != p && !is_connected_to_primary(c, *m)) update_sync_state(c, *m);
    }
  }

  /// A replica stops answering reads once it has been missing writes for `max_read_staleness`.
  void update_read_freshness(ReactionContext& c, Size m) const {
    const Member& replica = member(m);
    if (replica.is_fresh == kNone<VariableId>) return;
    if (!is_behind(c, m)) {
      c.cancel(replica.staleness_timer);
      c.set(replica.is_fresh, 1);
    } else if (c.variable(replica.is_fresh) != 0 && !c.is_pending(replica.staleness_timer)) {
      c.start(replica.staleness_timer, config_.max_read_staleness);
    }
  }

  /// Updates `lag_exceeded`. The timer pauses while the primary is down and writes nothing.
  /// It also applies to the primary, which must not keep the lag that it had as a replica.
  void update_lag_exceeded(ReactionContext& c, Size m) const {
    const Member& replica = member(m);
    if (replica.lag_exceeded == kNone<VariableId>) return;
    const bool is_alive = primary_up(c);
    if (!is_behind(c, m)) {
      c.cancel(replica.lag_limit_timer);
      if (is_alive) c.set(replica.lag_exceeded, 0);
      return;
    }
    if (c.variable(replica.lag_exceeded) == 0 && !c.is_pending(replica.lag_limit_timer)) {
      c.start(replica.lag_limit_timer, config_.max_lag_for_promotion);
    }
    c.set_speed(replica.lag_limit_timer, is_alive ? 1.0 : 0.0);
  }

  /// True once the primary has stopped sending writes in order to hand over its role.
  bool is_in_lossy_switchover(const StateView& s) const {
    return config_.has_lossy_switchover && s.variable(config_.handover_target_number) != 0;
  }

  void apply_role_changes(ReactionContext& c) const {
    int target = 0;
    for (Size m = 0; m < group_size(); ++m) {
      if (is_planned_handover(c.variable(member(m).failover_state)))
        target = static_cast<int>(m) + 1;
    }
    const bool primary_active = c.variable(member(primary(c)).is_active) != 0;
    const bool was_lossy = is_in_lossy_switchover(c);
    if (target != 0 && primary_up(c)) c.set(config_.handover_target_number, target);
    if (target == 0 && primary_active) c.set(config_.handover_target_number, 0);
    if (is_in_lossy_switchover(c) && !was_lossy) on_primary_lost(c);
    if (was_lossy && !is_in_lossy_switchover(c)) on_primary_back(c);
    for (Size m = 0; m < group_size(); ++m) {
      if (m != primary(c) && c.variable(member(m).is_active) != 0 && !is_rival_primary(c, m) &&
          has_data(c, m)) {
        promote(c, m);
      }
    }
  }

  void update_sync_state(ReactionContext& c, Size m) const {
    const Member& replica = member(m);
    const bool connected = is_connected_to_primary(c, m);
    const bool needs_resync =
        !has_data(c, m) || has_lost_log(c, m) ||
        (c.variable(replica.has_diverged) != 0 && !config_.rewinds_diverged_members);
    switch (sync_state(c, m)) {
      case Config::kInSync:
        if (needs_resync || is_rival_primary(c, m) ||
            (!uses_snapshots(m) && !connected && primary_up(c))) {
          disconnect(c, m);
        } else if (uses_snapshots(m)) {
          if (!connected) c.cancel(replica.transfer_timer);
        } else if (connected) {
          fall_behind_if_too_slow(c, m);
        }
        break;
      case Config::kCatchingUp:
      case Config::kResyncing:
        if (!connected || has_lost_log(c, m)) disconnect(c, m);
        break;
      default:
        break;
    }
    if (sync_state(c, m) != Config::kDisconnected || !connected) return;
    if (needs_resync) {
      c.set(replica.has_data, 0);  // the resync overwrites its data
      c.set(replica.sync_state, Config::kResyncing);
      c.start(replica.resync_timer, config_.resync_time);
    } else if (std::isfinite(replica.max_writes_per_s) && is_behind(c, m)) {
      c.set(replica.sync_state, Config::kCatchingUp);
    } else {
      mark_in_sync(c, m);
      if (!uses_snapshots(m)) fall_behind_if_too_slow(c, m);
    }
  }

  void fall_behind_if_too_slow(ReactionContext& c, Size m) const {
    const Member& replica = member(m);
    if (replica.mode == SyncMode::synchronous ||
        write_rates(c).primary_per_s <= replica.max_writes_per_s)
      return;
    add_unreceived_writes_to_backlog(c, m);
    mark_behind(c, m);
    c.set(replica.sync_state, Config::kCatchingUp);
  }

  void update_can_acknowledge(ReactionContext& c) const {
    struct SyncReplicaCount {
      int total = 0;
      int in_sync = 0;
    };
    SyncReplicaCount synchronous;
    SyncReplicaCount strict;  // replicas that the primary waits for without a timeout
    bool any_hung = false;    // a hung replica prevents the fallback to async
    for_each_replica(c, [&](Size m) {
      if (member(m).mode != SyncMode::synchronous) return;
      const int in_sync = is_replicating(c, m) ? 1 : 0;
      ++synchronous.total;
      synchronous.in_sync += in_sync;
      const std::vector<FailureModeId>& hang_modes = member(m).hang_modes;
      any_hung = any_hung || (config_.waits_for_hung_replica && in_sync == 0 &&
                              std::any_of(hang_modes.begin(), hang_modes.end(),
                                          [&](FailureModeId mode) { return c.has_failed(mode); }));
      if (member(m).can_fall_back) return;
      ++strict.total;
      strict.in_sync += in_sync;
    });
    const int required = config_.required_acks > 0 ? config_.required_acks : synchronous.total;
    const bool is_alive = primary_up(c);
    const bool enough = !is_alive || synchronous.in_sync >= std::min(synchronous.total, required);
    const bool enough_strict = strict.in_sync >= std::min(strict.total, required);
    if (enough && is_alive) c.set(config_.fell_back_to_async, 0);
    if (config_.async_fallback_timer != kNone<TimerId>) {
      if (enough || any_hung || c.variable(config_.fell_back_to_async) != 0) {
        c.cancel(config_.async_fallback_timer);
      } else if (!c.is_pending(config_.async_fallback_timer)) {
        const DistributionId after_crash = config_.async_fallback_delay_after_crash;
        c.start(config_.async_fallback_timer,
                after_crash != kNone<DistributionId> && have_missing_replicas_exited(c)
                    ? after_crash
                    : config_.async_fallback_delay);
      }
    }
    const bool degraded = c.variable(config_.fell_back_to_async) != 0 && enough_strict && !any_hung;
    c.set(config_.can_acknowledge_writes, enough || degraded ? 1 : 0);
  }

  void update_write_rates(ReactionContext& c) const {
    const bool is_alive = primary_up(c);
    const WriteRates rates = write_rates(c);
    const Member* const rival = find_rival_primary(c);
    if (rival != nullptr && rates.rival_per_s > 0) c.set(rival->has_diverged, 1);
    const double rate_per_s = is_alive ? rates.primary_per_s : 0.0;
    set_inflow(c, config_.rival_primary_writes, rates.rival_per_s);
    config_.backups.set_write_rate(c, rate_per_s);
    if (unflushed_) unflushed_->update(c, rate_per_s);
    set_inflow(c, config_.writes_since_promotion, rate_per_s);
    for_each_replica(c, [&](Size m) { update_write_rates(c, m, rate_per_s, is_alive); });
    set_inflow(c, member(primary(c)).backlog, 0.0);
  }

  void update_write_rates(ReactionContext& c, Size m, double rate_per_s, bool is_alive) const {
    const Member& replica = member(m);
    const bool in_sync = sync_state(c, m) == Config::kInSync;
    if (is_alive) set_inflow(c, replica.unsent, in_sync || !uses_snapshots(m) ? rate_per_s : 0.0);
    if (is_alive) set_inflow(c, replica.in_flight, in_sync ? rate_per_s : 0.0);
    // No write is acknowledged without a replica that is still in the in-sync set.
    if (in_sync || is_in_set(c, m)) return;
    if (rate_per_s > 0) mark_behind(c, m);
    if (sync_state(c, m) != Config::kCatchingUp) {
      set_inflow(c, replica.backlog, rate_per_s);
      return;
    }
    set_inflow(c, replica.backlog, rate_per_s - replica.max_writes_per_s);
    if (rate_per_s < replica.max_writes_per_s && !c.is_pending(replica.catch_up_timer))
      c.fire_timer_at_level(replica.backlog, 0.0, replica.catch_up_timer);
  }

  /// True if the current write rates certainly need no reconciliation: usually because the last one
  /// changed them itself, by blocking or admitting writes.
  bool has_applied_write_rates(const StateView& s) const {
    if (log_ || unflushed_ || s.variable(config_.has_rival_primary) != 0) return false;
    const double rate_per_s = primary_up(s) ? write_rates(s).primary_per_s : 0.0;
    const auto has_rate = [&](FluidId fluid) {
      return fluid == kNone<FluidId> || s.inflow_per_s(fluid) == rate_per_s;
    };
    bool is_applied =
        config_.backups.has_write_rate(s, rate_per_s) && has_rate(config_.writes_since_promotion);
    for_each_replica(s, [&](Size m) {
      const Member& replica = member(m);
      const bool gets_writes = sync_state(s, m) == Config::kInSync || is_in_set(s, m);
      is_applied = is_applied && std::isinf(replica.max_writes_per_s) && has_rate(replica.unsent) &&
                   has_rate(replica.in_flight) && (gets_writes || has_rate(replica.backlog));
    });
    return is_applied;
  }

  /// Counts the writes that a rival (split-brain) primary accepted as lost once it steps down.
  void discard_rival_writes(ReactionContext& c) const {
    bool has_rival = find_rival_primary(c) != nullptr;
    // An unpromoted standby keeps the writes that it accepted until the primary is back.
    has_rival = has_rival || (!config_.promotes_standby && !primary_up(c) &&
                              c.variable(config_.has_rival_primary) != 0);
    if (c.variable(config_.has_rival_primary) != 0 && !has_rival) {
      // A loss for good counts all writes, so these too.
      if (has_any_data(c) || !config_.backups.is_enabled() || config_.backups.any_exists(c)) {
        c.add_reward(config_.lost_writes,
                     {1.0, kNone<DistributionId>, config_.rival_primary_writes});
      }
      zero_fluid_level(c, config_.rival_primary_writes);
    }
    c.set(config_.has_rival_primary, has_rival ? 1 : 0);
  }

  void update_backup_restore(ReactionContext& c) const {
    if (!config_.backups.is_enabled()) return;
    const bool any_data = has_any_data(c);
    const bool any_usable =
        std::ranges::any_of(config_.members, [&](const Member& m) { return c.value(m.usable); });
    if (!any_data && c.variable(config_.any_member_has_data) != 0) {
      config_.backups.on_data_lost(c);
      for (const Member& emptied : config_.members) zero_fluid_level(c, emptied.backlog);
    }
    c.set(config_.any_member_has_data, any_data ? 1 : 0);
    config_.backups.update_restore(c, !any_data && any_usable);
  }

  bool seems_alive(const StateView& s) const {
    return primary_up(s) && !config_.arbiter.has_lost(s, primary(s));
  }
  /// Returns true if the primary seems alive. If a replica can be stale without missing writes,
  /// clients must also reach the primary, so that `stale_promotion` applies to a partition too.
  bool is_primary_serving(const StateView& s) const {
    return seems_alive(s) &&
           (s.value(member(primary(s)).could_serve) ||
            (!in_sync_set_ && std::ranges::none_of(config_.members, &Member::is_always_stale)));
  }

  /// True if replica `m` is recent enough that promoting it does not count as a stale promotion.
  bool is_up_to_date(const StateView& s, Size m) const {
    const Member& replica = member(m);
    // An always-stale replica is up to date only in a switchover, when it gets the last writes.
    if (replica.is_always_stale && !(is_primary_serving(s) && is_connected_to_primary(s, m)))
      return false;
    const bool too_far =
        replica.lag_exceeded != kNone<VariableId> && s.variable(replica.lag_exceeded) != 0;
    const bool tolerated = config_.stale_promotion == StalePromotion::within && !seems_alive(s);
    // Only a serving primary can confirm that a replica outside the in-sync set has every write.
    if (is_outside_set(s, m) && !tolerated && !(is_primary_serving(s) && is_replicating(s, m)))
      return false;
    return !too_far && (s.variable(replica.known_behind) == 0 || tolerated);
  }

  /// True unless the group knows that the newest writes are gone. It learns that a member has lost
  /// its data only when that member runs again.
  bool may_have_newest(const StateView& s) const {
    for (Size m = 0; m < group_size(); ++m) {
      if (!has_data(s, m) && s.value(member(m).usable)) continue;
      if (m == primary(s) || (member(m).can_lead && !is_behind(s, m) &&
                              !member(m).is_always_stale && !is_outside_set(s, m)))
        return true;
    }
    return false;
  }

  void update_promotable(ReactionContext& c) const {
    const Size p = primary(c);
    const bool is_alive = primary_up(c);
    const bool is_serving = is_primary_serving(c);
    bool any_current = false;  // a usable replica is up to date
    bool any_stale = false;    // a usable replica is too far behind
    for (Size m = 0; m < group_size(); ++m) {
      const Member& replica = member(m);
      if (m == p) continue;
      if (!is_behind(c, m)) {
        c.set(replica.known_behind, 0);
      } else if (!c.value(replica.usable) || c.variable(replica.has_diverged) != 0 ||
                 (is_alive && reaches(c, p, m))) {
        c.set(replica.known_behind, 1);
      }
      if (!c.value(replica.usable) || !has_data(c, m) || !replica.can_lead) continue;
      const bool is_cut_off = is_alive && !is_serving && !c.value(replica.could_serve);
      if (!is_cut_off) (is_up_to_date(c, m) ? any_current : any_stale) = true;
    }
    if (config_.stale_promotion_timer != kNone<TimerId>) {
      if (is_serving || any_current || !any_stale) {
        c.cancel(config_.stale_promotion_timer);
        if (is_serving) c.set(config_.stale_promotion_due, 0);
      } else if (c.variable(config_.stale_promotion_due) == 0 &&
                 !c.is_pending(config_.stale_promotion_timer)) {
        c.start(config_.stale_promotion_timer, config_.stale_promotion_delay);
      }
    }
    const bool allow_stale =
        !is_serving && (config_.stale_promotion == StalePromotion::at_once ||
                        c.variable(config_.stale_promotion_due) != 0 || !may_have_newest(c));
    const bool unblocked =
        is_serving || any_current || !any_stale || allow_stale || !config_.promotes_standby;
    c.set(config_.lag_allows_failover, unblocked ? 1 : 0);
    for (Size m = 0; m < group_size(); ++m) {
      const Member& replica = member(m);
      const bool eligible =
          m == p || is_up_to_date(c, m) || allow_stale || !config_.promotes_standby;
      c.set(replica.is_promotable, has_data(c, m) && eligible ? 1 : 0);
      const int ranks = static_cast<int>(group_size());
      const int lag_rank = replica.lag_rank + (is_outside_set(c, m) || has_crashed(c, m) ? 1 : 0);
      c.set(replica.promotion_rank, m == p            ? 0
                                    : is_behind(c, m) ? ranks + c.variable(replica.behind_rank)
                                                      : lag_rank);
    }
  }

  std::optional<InSyncSet> in_sync_set_;
  std::optional<ReplicationLog> log_;
  std::optional<ReplicationSnapshots> snapshots_;
  std::optional<UnflushedWrites> unflushed_;
};

}  // namespace

std::unique_ptr<const Reaction> make_replication(ReplicationConfig config) {
  return std::make_unique<Replication>(std::move(config));
}

}  // namespace nines
