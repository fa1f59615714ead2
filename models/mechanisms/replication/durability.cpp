#include "models/mechanisms/replication/durability.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <memory>

#include "models/mechanisms/failures/stops.hpp"
#include "models/mechanisms/replication/key_ring.hpp"
#include "models/mechanisms/replication/quorum_catch_up.hpp"
#include "models/mechanisms/write_rate.hpp"

namespace nines {
namespace {

class DurabilityTracker final : public Reaction {
 public:
  using Member = DurabilityConfig::Member;
  explicit DurabilityTracker(DurabilityConfig config) : config_(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    const Backups& backups = config_.backups;
    if (backups.is_due(why)) return take_backup(context, why);
    backups.apply_destruction(context, context.variable(config_.any_member_has_data) == 0);
    if (why.kind == WakeReason::Kind::timer) on_timer(context, why);
    if (config_.lag != kNone<DistributionId>) strand_unsent_writes(context);
    apply_data_loss(context);
    if (config_.disk_lag != kNone<DistributionId>) apply_crashes(context);
    const MemberSets sets = read_members(context);
    if (!config_.primaries) sync_members(context, sets);
    if (sets.with_data != all_members()) update_resync_timers(context, sets);
    update_restore_and_recovery_timers(context, sets);
    const double rate_per_s =
        sets.receivers != 0 ? acknowledged_writes_per_s(context, config_.write_sources) : 0.0;
    if (config_.primaries) {
      update_partitions(context, sets, rate_per_s);
    } else {
      update_write_rates(context, sets, rate_per_s);
    }
    backups.set_write_rate(context, rate_per_s);
    backups.schedule(context, backup_source(sets));
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.add_duration("resync", config_.resync_time);
    config_.backups.declare_randomness(sources);
    sources.add_duration("recovery", config_.manual_quorum_recovery_time);
    sources.add_duration("replication lag", config_.lag);
    sources.add_duration("disk lag", config_.disk_lag);
  }

 private:
  struct MemberSets {
    MemberSet usable = 0;
    MemberSet with_data = 0;
    /// The usable members that have data; in a group with a leader, only the leader.
    MemberSet sync_sources = 0;
    MemberSet reaching_source = 0;  ///< usable, and in contact with one of `sync_sources`
    MemberSet receivers = 0;        ///< get new writes
    MemberSet was_in_sync = 0;      ///< as of the previous call of `wake`
  };

  // ---- State queries ----

  std::size_t member_count() const { return config_.members.size(); }
  const WriteHolders& holders() const { return config_.holders; }
  MemberSet all_members() const { return holders().all_members(); }
  bool is_usable(const StateView& state, std::size_t m) const {
    return state.value(config_.members[m].usable);
  }
  bool has_data(const StateView& state, std::size_t m) const {
    return state.variable(config_.members[m].has_data) != 0;
  }
  int log_state(const StateView& state, std::size_t m) const {
    const VariableId variable = config_.members[m].log_state;
    return variable == kNone<VariableId> ? kLogCurrent : state.variable(variable);
  }
  /// False while the member is outside a dynamic quorum, or has yet to catch up from the log.
  bool follows_log(const StateView& state, std::size_t m) const {
    const SignalId in_quorum = config_.members[m].in_quorum;
    return (in_quorum == kNone<SignalId> || state.value(in_quorum)) &&
           log_state(state, m) == kLogCurrent;
  }
  bool elects_leader() const { return config_.elects_leader; }
  bool reaches(const StateView& state, std::size_t a, std::size_t b) const {
    const auto is_true = [&](SignalId id) { return id == kNone<SignalId> || state.value(id); };
    const Member& from = config_.members[a];
    return a == b || ((from.can_reach.empty() || is_true(from.can_reach[b])) &&
                      is_true(from.stream_usable) && is_true(config_.members[b].stream_usable));
  }
  template <class Predicate>
  MemberSet members_where(const Predicate& predicate) const {
    MemberSet set = 0;
    for (std::size_t m = 0; m < member_count(); ++m) set |= predicate(m) ? member_bit(m) : 0;
    return set;
  }
  MemberSet members_with_data(const StateView& state) const {
    return members_where([&](std::size_t m) { return has_data(state, m); });
  }
  MemberSet usable_members(const StateView& state) const {
    return members_where([&](std::size_t m) { return is_usable(state, m); });
  }
  MemberSets read_members(const StateView& state) const {
    MemberSets sets;
    MemberSet following_log = 0;
    MemberSet leaders = elects_leader() ? 0 : all_members();
    for (std::size_t m = 0; m < member_count(); ++m) {
      const Member& member = config_.members[m];
      const MemberSet bit = member_bit(m);
      sets.usable |= is_usable(state, m) ? bit : 0;
      sets.with_data |= has_data(state, m) ? bit : 0;
      sets.was_in_sync |= state.variable(member.in_sync) != 0 ? bit : 0;
      following_log |= follows_log(state, m) ? bit : 0;
      if (elects_leader() && state.variable(member.is_leader) != 0) leaders |= bit;
    }
    sets.sync_sources = sets.usable & sets.with_data & following_log & leaders;
    for (std::size_t s = 0; s < member_count(); ++s) {
      if ((sets.sync_sources & member_bit(s)) == 0) continue;
      sets.reaching_source |=
          sets.usable & members_where([&](std::size_t m) { return reaches(state, s, m); });
      if (sets.reaching_source == sets.usable) break;
    }
    sets.receivers = sets.reaching_source & sets.with_data & following_log;
    return sets;
  }
  bool is_missing_writes(const StateView& state, std::size_t m) const {
    const VariableId cell = config_.members[m].missing_writes;
    return cell != kNone<VariableId> && state.variable(cell) != 0;
  }

  // ---- Which members hold which writes ----

  /// A member's unsent writes were counted for all that received its writes. Takes them back from
  /// those that it can no longer send them to, except for the write quorum that stored them.
  /// That quorum is the member and the next ones in the list.
  void strand_unsent_writes(ReactionContext& context) const {
    for (std::size_t m = 0; m < member_count(); ++m) {
      const Member& sender = config_.members[m];
      const auto intended = static_cast<MemberSet>(context.variable(sender.sends_to));
      if (intended == 0) continue;
      const bool can_send = is_usable(context, m) || was_shut_down(context, *sender.component);
      MemberSet reached =
          intended & members_where([&](std::size_t peer) {
            return peer == m || (can_send && is_usable(context, peer) && reaches(context, m, peer));
          });
      for (std::size_t peer = 0; peer < member_count(); ++peer) {
        if (votes_of(reached) < config_.write_quorum) reached |= intended & member_bit(peer);
      }
      if (reached != intended) holders().reassign(context, sender.unsent, intended, reached);
    }
  }
  void set_sender(ReactionContext& context, const Member& sender, MemberSet receivers,
                  double rate_per_s) const {
    if (receivers == 0 && context.variable(sender.sends_to) != 0)
      context.set_level(sender.unsent, 0.0);
    context.set(sender.sends_to, static_cast<int>(receivers));
    set_inflow(context, sender.unsent, rate_per_s);
  }

  /// Loses `crashed_writes`, except for those that one of `keepers` got before it fell behind.
  void lose_crashed_writes(ReactionContext& context, MemberSet keepers) const {
    for (std::size_t m = 0; m < member_count(); ++m) {
      if ((keepers & member_bit(m)) == 0) continue;
      context.raise_level(holders().lost(), config_.crashed_writes, config_.members[m].missed);
      context.set_level(config_.crashed_writes, 0.0);
      context.raise_level(config_.crashed_writes, holders().lost());
      context.set_level(holders().lost(), 0.0);
    }
    context.raise_level(holders().lost(), config_.crashed_writes);
    context.set_level(config_.crashed_writes, 0.0);
    record_lost_writes(context);
  }
  /// A leader that takes writes without any member that still has the unflushed ones overwrites
  /// them. It has the longest log of its voters (Ongaro and Ousterhout 2014, section 5.4.1).
  void resume_buffering(ReactionContext& context, MemberSet receivers) const {
    const auto intact = static_cast<MemberSet>(context.variable(config_.buffer_holders));
    const auto earlier = static_cast<MemberSet>(context.variable(config_.earlier_holders));
    if (elects_leader() && (intact & receivers) == 0)
      lose_crashed_writes(context, earlier & receivers);
    context.set_level(config_.crashed_writes, 0.0);
    for (std::size_t m = 0; m < member_count(); ++m) {
      if ((receivers & ~intact & member_bit(m)) != 0)
        context.set_level(config_.members[m].missed, 0.0);
    }
    context.set(config_.buffer_holders, static_cast<int>(receivers));
    context.set(config_.earlier_holders, static_cast<int>((earlier | intact) & ~receivers));
  }
  /// Loses the unflushed writes when the last member that has them crashes.
  void apply_crashes(ReactionContext& context) const {
    const MemberSet uncrashed = members_where([&](std::size_t m) {
      return has_data(context, m) &&
             !has_lost_buffer(context, *config_.members[m].component, config_.write_buffer);
    });
    const auto before = static_cast<MemberSet>(context.variable(config_.buffer_holders));
    const MemberSet intact = before & uncrashed;
    const MemberSet earlier =
        static_cast<MemberSet>(context.variable(config_.earlier_holders)) & uncrashed;
    context.set(config_.buffer_holders, static_cast<int>(intact));
    context.set(config_.earlier_holders, static_cast<int>(earlier));
    if (intact == before) return;
    context.set_level(config_.crashed_writes, 0.0);
    // Destroyed writes are counted as such.
    if (intact != 0 || (before & members_with_data(context)) != 0)
      context.raise_level(config_.crashed_writes, config_.unflushed);
    if (intact != 0) return;
    context.set_level(config_.unflushed, 0.0);
    // With a leader, the loss depends on whether a member that fell behind is back for the
    // election.
    if (!elects_leader() || earlier == 0) lose_crashed_writes(context, earlier);
  }

  void apply_data_loss(ReactionContext& context) const {
    const bool loses_keys =
        config_.counts_losses_of_ring && config_.ring->has_lost_more_keys(context);
    const double share = loses_keys ? config_.ring->lost_share_of_shard(context) : 1.0;
    MemberSet wiped = 0;
    for (std::size_t m = 0; m < member_count(); ++m) {
      const Member& member = config_.members[m];
      const bool destroyed = loses_keys || log_state(context, m) == kLogCopying ||
                             is_being_destroyed(context, *member.component);
      if (!destroyed || (!has_data(context, m) && !context.is_pending(member.resync_timer)))
        continue;
      context.cancel(member.resync_timer);
      if (has_data(context, m)) wiped |= member_bit(m);
      context.set(member.has_data, 0);
    }
    if (wiped == 0) return;

    if (members_with_data(context) == 0) {
      holders().clear(context);
      LostData lost{share};
      if (config_.ring && !loses_keys) {
        lost = {.share = config_.ring->loses_several_shards(context) ? 1.0 : 0.0,
                .is_incident = false};
      }
      config_.backups.on_data_lost(context, lost);
      context.set(config_.any_member_has_data, 0);
      return;
    }
    holders().destroy(context, wiped);
    record_lost_writes(context);
  }

  /// Updates `in_sync`. Members that are in sync get every write that any of them holds.
  void sync_members(ReactionContext& context, const MemberSets& sets) const {
    const MemberSet now_in_sync = sets.receivers & ~members_where([&](std::size_t m) {
                                    return is_missing_writes(context, m);
                                  });
    if (now_in_sync == sets.was_in_sync) return;
    for (std::size_t m = 0; m < member_count(); ++m)
      context.set(config_.members[m].in_sync, (now_in_sync & member_bit(m)) != 0 ? 1 : 0);
    if ((now_in_sync & ~sets.was_in_sync) == 0) return;
    holders().synchronise(context, now_in_sync, now_in_sync & sets.was_in_sync);
    if (!config_.election_can_lose_writes) return;
    holders().roll_back_to(context, now_in_sync);
    record_lost_writes(context);
  }
  void record_lost_writes(ReactionContext& context) const {
    context.add_reward(config_.lost_writes, {1.0, kNone<DistributionId>, holders().lost()});
    config_.backups.forget(context, holders().lost());
    context.set_level(holders().lost(), 0.0);
  }

  void update_resync_timers(ReactionContext& context, const MemberSets& sets) const {
    for (std::size_t m = 0; m < member_count(); ++m) {
      const Member& member = config_.members[m];
      if (has_data(context, m) || log_state(context, m) == kLogCopying) continue;
      if ((sets.reaching_source & member_bit(m)) == 0) {
        context.cancel(member.resync_timer);
      } else if (!context.is_pending(member.resync_timer)) {
        context.start(member.resync_timer, config_.resync_time);
      }
    }
  }

  // ---- Restore and manual recovery ----

  Backups::Source backup_source(const MemberSets& sets) const {
    const bool is_partial =
        config_.acknowledges_early && sets.receivers != 0 && sets.receivers != sets.with_data;
    return is_partial ? Backups::Source::partial : Backups::source_if(sets.sync_sources != 0);
  }
  void take_backup(ReactionContext& context, WakeReason why) const {
    const MemberSets sets = read_members(context);
    const Backups::Source source = backup_source(sets);
    if (source != Backups::Source::partial)
      return config_.backups.take_backup(context, why, source);
    config_.backups.take_backup(context, why, source,
                                holders().writes_missing_from(sets.receivers));
  }

  int votes_of(MemberSet set) const {
    int votes = 0;
    for (std::size_t m = 0; m < member_count(); ++m) {
      votes += (set & member_bit(m)) != 0 ? config_.members[m].votes : 0;
    }
    return votes;
  }
  /// Runs the timers that restore a backup or re-form the group from the survivors. Both need
  /// enough usable members, and re-forming also needs every survivor to be usable.
  void update_restore_and_recovery_timers(ReactionContext& context, const MemberSets& sets) const {
    const MemberSet survivors = sets.with_data;
    const MemberSet usable = sets.usable;
    const bool any_survivor = survivors != 0;
    context.set(config_.any_member_has_data, any_survivor ? 1 : 0);
    const bool enough_usable =
        elects_leader() ? votes_of(usable) >= config_.votes_for_majority : usable != 0;
    config_.backups.update_restore(context, !any_survivor && enough_usable);
    if (config_.manual_quorum_recovery_time == kNone<DistributionId>) return;
    const MemberSet copying =
        members_where([&](std::size_t m) { return log_state(context, m) == kLogCopying; });
    const bool survivors_can_elect =
        !any_survivor || votes_of(survivors | copying) >= config_.votes_for_majority;
    context.set(config_.majority_has_data, survivors_can_elect ? 1 : 0);
    if (survivors_can_elect || !enough_usable || (survivors & ~usable) != 0) {
      context.cancel(config_.manual_quorum_recovery_timer);
    } else if (!context.is_pending(config_.manual_quorum_recovery_timer)) {
      context.start(config_.manual_quorum_recovery_timer, config_.manual_quorum_recovery_time);
    }
  }

  void on_timer(ReactionContext& context, WakeReason why) const {
    for (const Member& member : config_.members) {
      if (why.is(member.resync_timer)) context.set(member.has_data, 1);
    }
    const bool is_restore = config_.backups.is_restored(why);
    if (!is_restore && (config_.manual_quorum_recovery_timer == kNone<TimerId> ||
                        !why.is(config_.manual_quorum_recovery_timer)))
      return;
    const MemberSet usable = usable_members(context);
    for (std::size_t m = 0; m < member_count(); ++m) {
      if ((usable & member_bit(m)) == 0) continue;
      const Member& member = config_.members[m];
      context.set(member.has_data, 1);
      if (member.log_state != kNone<VariableId>) context.set(member.log_state, kLogCurrent);
    }
    if (!is_restore) holders().synchronise(context, usable);
  }

  // ---- Write flow ----

  void update_write_rates(ReactionContext& context, const MemberSets& sets,
                          double rate_per_s) const {
    // Only the previous receivers have an inflow, and they include the members that were in sync.
    for (MemberSet set = std::max(sets.was_in_sync, MemberSet{1}); set < all_members();
         set = (set + 1) | sets.was_in_sync) {
      if (set != sets.receivers) holders().set_write_rate(context, set, 0.0);
    }
    if (sets.receivers != 0) holders().set_write_rate(context, sets.receivers, rate_per_s);
    if (config_.disk_lag != kNone<DistributionId>) {
      set_inflow(context, config_.unflushed, rate_per_s);
      if (rate_per_s > 0) resume_buffering(context, sets.receivers);
      for (std::size_t m = 0; m < member_count(); ++m) {
        const bool is_behind = (static_cast<MemberSet>(context.variable(config_.earlier_holders)) &
                                member_bit(m)) != 0;
        set_inflow(context, config_.members[m].missed, is_behind ? rate_per_s : 0.0);
      }
    }
    if (config_.lag == kNone<DistributionId>) return;
    // The leader takes all writes. Without one, every replica is equally likely to answer first.
    for (std::size_t m = 0; m < member_count(); ++m) {
      const bool sends = (sets.sync_sources & member_bit(m)) != 0;
      set_sender(context, config_.members[m], sends ? sets.receivers : 0,
                 sends ? rate_per_s / std::popcount(sets.sync_sources) : 0.0);
    }
  }

  /// Returns the members of `running` that are connected to `m`, directly or through others.
  MemberSet partition_of(const StateView& state, std::size_t m, MemberSet running) const {
    MemberSet partition = running & member_bit(m);
    for (MemberSet before = 0; before != partition;) {
      before = partition;
      for (std::size_t a = 0; a < member_count(); ++a) {
        if ((before & member_bit(a)) != 0)
          partition |= running & members_where([&](std::size_t b) { return reaches(state, a, b); });
      }
    }
    return partition;
  }
  /// In a multi-primary group, the members of each partition share their writes.
  void update_partitions(ReactionContext& context, const MemberSets& sets,
                         double rate_per_s) const {
    std::array<double, std::size_t{1} << WriteHolders::kMaxMembers> rates_per_s{};
    for (std::size_t m = 0; m < member_count(); ++m) {
      const MemberSet partition = partition_of(context, m, sets.sync_sources);
      const double own_per_s = rate_per_s * config_.primaries->write_share(context, m);
      rates_per_s[partition] += own_per_s;
      if (std::countr_zero(partition) == static_cast<int>(m))
        holders().synchronise(context, partition);
      if (config_.lag != kNone<DistributionId>)
        set_sender(context, config_.members[m], partition, own_per_s);
    }
    for (MemberSet set = 1; set < all_members(); ++set)
      holders().set_write_rate(context, set, rates_per_s[set]);
  }

  DurabilityConfig config_;
};

}  // namespace

DurabilityConfig prepare_durability(CompiledGroup& group, const GroupSpec& spec,
                                    const TimeField& recovery, ModelBuilder& model) {
  DurabilityConfig config;
  const ReplicationSpec replication = spec.replication ? *spec.replication : ReplicationSpec{};
  if (replication.has_lag()) config.lag = model.add_distribution(*replication.stream.lag);
  config.holders = WriteHolders(group, model);
  const auto all_members = static_cast<int>(config.holders.all_members());
  for (CompiledGroup::Member& member : group.members) {
    const std::string prefix = group.name + "/" + member.name();
    DurabilityConfig::Member& tracked = config.members.emplace_back();
    tracked.component = member.component;
    tracked.usable = member.usable;
    tracked.has_data = model.add_variable({prefix + "/whole", 0, 1, 1});
    tracked.in_sync = model.add_variable({prefix + "/in step", 0, 1, 1});
    member.has_data = model.nonzero_signal(tracked.has_data);
    member.usable = model.add_gate(prefix + "/has data", 2, {tracked.usable, member.has_data});
    member.conditions.push_back(member.has_data);
    if (replication.has_disk_lag()) tracked.missed = add_write_counter(prefix + "/behind", model);
    if (!replication.has_lag()) continue;
    tracked.unsent = add_write_counter(prefix + "/not yet copied", model, config.lag);
    tracked.sends_to = model.add_bookkeeping_variable({prefix + "/sends to", 0, all_members, 0});
  }
  if (replication.has_disk_lag()) {
    config.disk_lag = model.add_distribution(*replication.disk_lag);
    config.write_buffer = replication.buffered_in.value_or(WriteBuffer::process);
    config.unflushed = add_write_counter(group.name + "/unflushed", model, config.disk_lag);
    config.crashed_writes = add_write_counter(group.name + "/lost from memory", model);
    config.buffer_holders = model.add_variable({group.name + "/buffered by", 0, all_members, 0});
    config.earlier_holders =
        model.add_variable({group.name + "/buffered earlier by", 0, all_members, 0});
  }
  config.resync_time = model.add_distribution(deterministic(replication.full_resync_s()));
  if (recovery) config.manual_quorum_recovery_time = model.add_distribution(*recovery);
  config.any_member_has_data = model.add_variable({group.name + "/data there", 0, 1, 1});
  config.majority_has_data = model.add_variable({group.name + "/enough left", 0, 1, 1});
  config.lost_writes = model.add_measure(group.name + "/lost writes");
  const bool can_lose_data = members_can_lose_data(group);
  group.replication_measures = {config.lost_writes};
  if (can_lose_data)
    group.replication_measures->data_losses = model.add_measure(group.name + "/data losses");

  const SignalId has_data = model.nonzero_signal(config.any_member_has_data);
  if (can_lose_data) group.replication_measures->has_data = has_data;
  group.downtime_phases.push_back({has_data, DowntimePhase::restore});
  group.downtime_phases.push_back(
      {model.nonzero_signal(config.majority_has_data), DowntimePhase::recovery});
  group.longest_mean_recovery_delay_s =
      std::max({replication.full_resync_s(), longest_mean_restore_s(spec),
                recovery ? recovery->mean() : 0.0});
  return config;
}

void add_durability_reaction(CompiledGroup& group, DurabilityConfig config,
                             const PolicyInputs& inputs, const GroupSpec& spec,
                             ModelBuilder& model) {
  WatchList watches;
  watches.coalesce_wakes = true;
  config.write_sources = group.replication_measures->writes = inputs.write_sources;
  watch_write_rate(watches, inputs.write_sources);
  if (config.is_multi_primary) config.primaries.emplace(group, inputs, watches);
  config.ring = group.key_ring;
  config.counts_losses_of_ring = config.ring && config.ring->counting_shard == &group;
  if (config.counts_losses_of_ring) {
    for (const KeyRing::Member& member : config.ring->members) {
      watch_data_loss(watches, *member.component);
      watches.add_signal(member.has_data);
    }
  }
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    DurabilityConfig::Member& tracked = config.members[m];
    if (config.elects_leader) tracked.is_leader = member.active;
    if (member.feed.stream != nullptr) tracked.stream_usable = member.feed.stream->usable;
    if (!inputs.peer_reachability.empty()) tracked.can_reach = inputs.peer_reachability[m];
    watches.add_signal(tracked.usable);
    for (const SignalId signal : tracked.can_reach) watches.add_signal(signal);
    watch_data_loss(watches, *member.component);
    if (config.disk_lag != kNone<DistributionId>) watch_crashes(watches, *member.component);
    for (const VariableId id : {tracked.is_leader, tracked.missing_writes, tracked.log_state}) {
      if (id != kNone<VariableId>) watches.variables.push_back(id);
    }
    watches.add_signal(tracked.in_quorum);
    tracked.resync_timer =
        model.add_timer(group.name + "/" + member.name() + "/copied",
                        Message("{} of {} is resynchronised", member.name(), group.name));
  }
  const bool has_recovery = config.manual_quorum_recovery_time != kNone<DistributionId>;
  config.backups = Backups(group,
                           {.timer_description = Message("{} is restored", group.name),
                            .restart_time = config.manual_quorum_recovery_time,
                            .restart_crew = has_recovery ? spec.recovery.crew : ""},
                           watches, model);
  if (has_recovery) {
    config.manual_quorum_recovery_timer =
        model.add_timer(group.name + "/recovered",
                        Message("{} is re-formed from the surviving members", group.name));
    group.add_crew_task(spec.recovery.crew, config.manual_quorum_recovery_timer,
                        config.manual_quorum_recovery_time);
  }
  model.add_reaction(group.name + "#data", std::make_unique<DurabilityTracker>(std::move(config)),
                     std::move(watches));
}

}  // namespace nines
