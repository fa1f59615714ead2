// Primary-replica policy: one member takes the writes and streams them to the replicas. When the
// primary fails, a replica is promoted, and the acknowledged writes it is missing are lost.
#include <algorithm>
#include <cmath>
#include <limits>
#include <memory>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/mechanisms/failover/detection.hpp"
#include "models/mechanisms/failover/lingering_clients.hpp"
#include "models/mechanisms/failures/stops.hpp"
#include "models/mechanisms/load/sessions.hpp"
#include "models/mechanisms/replication/backups.hpp"
#include "models/mechanisms/replication/min_replicas.hpp"
#include "models/mechanisms/replication/replication.hpp"
#include "models/mechanisms/write_rate.hpp"
#include "models/policies/failover_policy.hpp"
#include "models/policies/failover_targets.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"
#include "models/policies/primary_replica.hpp"
#include "models/policies/primary_replica_streams.hpp"
#include "models/policies/primary_replica_writes.hpp"

namespace nines {
namespace {

using SyncMode = ReplicationConfig::SyncMode;
constexpr double kInfinite = std::numeric_limits<double>::infinity();

ReplicationConfig& replication_config(const CompiledGroup& group) {
  return *static_cast<ReplicationConfig*>(group.policy_data.get());
}

/// Returns true if a member that loses its data is, on average, back before the failure is
/// detected. That holds for a restarted container, but not for a replaced disk.
bool restarts_without_data_before_detection(const CompiledGroup& group, const GroupSpec& spec) {
  const DetectionConfig detection = detection_of(spec, group.members.size());
  const auto detection_time_s = [&](ObservedSymptom sign) {
    const DistributionPtr& delay = detection.detection_delay(0, sign);
    return delay ? delay->mean() : kInfinite;
  };
  const double detected_after_s = std::max(detection_time_s(ObservedSymptom::refused),
                                           detection_time_s(ObservedSymptom::silent));
  return std::ranges::any_of(group.members, [&](const CompiledGroup::Member& member) {
    if (member.component == nullptr) return false;
    const std::vector<CompiledFailureMode>& modes = member.component->failure_modes;
    return std::ranges::any_of(modes, [&](const CompiledFailureMode& mode) {
      return mode.destroys_data && mode.mean_repair_s < detected_after_s;
    });
  });
}

/// Returns true if the replicas resync from a primary that restarts without its data.
bool replicas_resync_from_empty_primary(const CompiledGroup& group, const GroupSpec& spec) {
  const ReplicationSpec& replication = *spec.replication;
  if (replication.empty_primary) return *replication.empty_primary == EmptyPrimary::followed;
  return restarts_without_data_before_detection(group, spec) &&
         std::ranges::all_of(group.members, [&](const CompiledGroup::Member& member) {
           return stream_of(member, spec).mode.is(ReplicationMode::asynchronous);
         });
}

/// Returns a signal that is true while `replica` has its data and can replicate from `primary`.
SignalId add_replicating_signal(const CompiledGroup& group, const PolicyInputs& inputs,
                                const GroupSpec& spec, std::size_t primary, std::size_t replica,
                                ModelBuilder& model) {
  const CompiledGroup::Member& member = group.members[replica];
  std::vector<SignalId> conditions{member.component->usable};
  if (replication_config(group).members_can_lose_data) {
    conditions.push_back(model.nonzero_signal(replication_config(group).members[replica].has_data));
  }
  append(conditions, conditions_to_follow(group, replication_config(group), inputs, spec,
                                          {primary, replica}, model));
  if (conditions.size() == 1) return conditions[0];
  return model.add_gate(fmt::format("{}/{} is followed by {}", group.name,
                                    group.members[primary].name(), member.name()),
                        static_cast<int>(conditions.size()), conditions);
}

void add_min_replicas_reaction(const CompiledGroup& group, const PolicyInputs& inputs,
                               const GroupSpec& spec, ModelBuilder& model) {
  const ReplicationSpec& replication = *spec.replication;
  MinReplicasConfig config;
  WatchList watches;
  config.max_replica_lag = model.add_distribution(deterministic(*replication.max_lag_s));
  for (std::size_t p = 0; p < group.members.size(); ++p) {
    const std::string prefix = fmt::format("{}/{}", group.name, group.members[p].name());
    std::vector<SignalId> replicas;
    for (std::size_t j = 0; j < group.members.size(); ++j) {
      const std::optional<std::size_t>& upstream = group.members[j].feed.source_member;
      if (j == p || (upstream && *upstream != p)) continue;  // cascaded replicas do not count
      replicas.push_back(add_replicating_signal(group, inputs, spec, p, j, model));
    }
    MinReplicasConfig::Member member_config;
    member_config.has_enough_replicas =
        model.add_gate(prefix + "/has followers", *replication.min_replicas, replicas);
    member_config.accepts_writes =
        model.variable_tested_by(replication_config(group).accepts_writes[p]);
    member_config.max_lag_timer = model.add_timer(prefix + "/without followers");
    watches.add_signal(member_config.has_enough_replicas);
    config.members.push_back(member_config);
  }
  model.add_reaction(group.name + "#min replicas", make_min_replicas_to_write(std::move(config)),
                     std::move(watches));
}

void prepare_snapshots(ReplicationConfig::Member& replica, const std::string& prefix,
                       const StreamSpec& stream, ModelBuilder& model) {
  replica.unsent = model.add_fluid({prefix + "/since the snapshot", 0.0, kInfinite, 0.0});
  replica.snapshot_interval = model.add_distribution(*stream.every);
  replica.snapshot_transfer_time = model.add_distribution(*stream.ship);
  const auto interval_s = constant_duration_s(model.distribution(replica.snapshot_interval));
  const auto transfer_s = constant_duration_s(model.distribution(replica.snapshot_transfer_time));
  if (!interval_s || !transfer_s) return;
  if (*transfer_s > *interval_s) {
    if (std::fmod(*transfer_s, *interval_s) != 0) return;
    replica.snapshot_interval = replica.snapshot_transfer_time;  // those in between are skipped
  }
  replica.constant_snapshot_interval_s = std::max(*interval_s, *transfer_s);
  replica.constant_transfer_time_s = *transfer_s;
  replica.snapshot_cycle =
      model.add_variable({prefix + "/snapshot cycle", ReplicationConfig::kInterrupted,
                          ReplicationConfig::kSkippingTransfers, ReplicationConfig::kInterrupted});
}

/// Creates the state variables and continuous counters that track the writes of one member.
ReplicationConfig::Member prepare_replica(const CompiledGroup& group, CompiledGroup::Member& member,
                                          const GroupSpec& spec, std::optional<double> lag_limit_s,
                                          ModelBuilder& model) {
  const StreamSpec stream = stream_of(member, spec);
  const std::string prefix = group.name + "/" + member.name();
  const int members = static_cast<int>(group.members.size());
  const bool is_primary = &member == group.members.data();
  ReplicationConfig::Member member_config;
  member_config.component = member.component;
  member_config.usable = member.usable;
  member_config.symptom_classifier = SymptomClassifier(member, {});
  member_config.can_lead = !is_never_promoted(spec, member.name());
  const ReplicationMode mode = *stream.mode;
  member_config.mode = stream.is_synchronous()                 ? SyncMode::synchronous
                       : mode == ReplicationMode::asynchronous ? SyncMode::asynchronous
                                                               : SyncMode::periodic;
  member_config.can_fall_back =
      mode == ReplicationMode::semi_synchronous ||
      (mode == ReplicationMode::synchronous && spec.replication->degrade_after_s);
  if (stream.bandwidth_bytes_per_s) {
    member_config.max_writes_per_s =
        stream.bandwidth_bytes_per_s.value_or(kInfinite) / stream.write_size_bytes.value_or(1);
  }
  member_config.sync_state = model.add_variable(
      {prefix + "/standing", 0, ReplicationConfig::kResyncing, ReplicationConfig::kInSync});
  member_config.behind_rank = model.add_variable({prefix + "/lacks", 0, members + 1, 0});
  member_config.known_behind = model.add_variable({prefix + "/known to lack", 0, 1, 0});
  member_config.has_diverged = model.add_variable({prefix + "/diverged", 0, 1, 0});
  member_config.has_data = model.add_variable({prefix + "/whole", 0, 1, 1});
  member_config.is_promotable = model.add_variable({prefix + "/fit", 0, 1, 1});
  member_config.promotion_rank =
      model.add_variable({prefix + "/worth", 0, 2 * members + 1, is_primary ? 0 : members});
  member_config.backlog = model.add_fluid({prefix + "/behind", 0.0, kInfinite, 0.0});
  if (lag_limit_s) member_config.lag_exceeded = model.add_variable({prefix + "/too old", 0, 1, 0});
  if (member_config.mode == SyncMode::asynchronous) {
    DistributionPtr lag = *stream.lag;
    if (lag_limit_s) {
      member_config.excess_lag_probability = lag->survival(*lag_limit_s);
      if (member_config.excess_lag_probability > 0 && member_config.excess_lag_probability < 1)
        lag = truncated(lag, *lag_limit_s);
    }
    if (lag->mean() > 0) {
      member_config.lag = model.add_distribution(lag);
      member_config.unsent =
          model.add_fluid({prefix + "/unsent", 0.0, kInfinite, 0.0, member_config.lag});
    }
    const double delay_s = stream.delay_s.value_or(0.0);
    if (delay_s > 0) {
      member_config.network_delay = model.add_distribution(deterministic(delay_s));
      member_config.in_flight = model.add_fluid(
          {prefix + "/on the wire", 0.0, kInfinite, 0.0, member_config.network_delay});
    }
  }
  if (member_config.mode == SyncMode::periodic)
    prepare_snapshots(member_config, prefix, stream, model);
  member_config.upstream = member.feed.source_member;
  member.feed.backlog = member_config.backlog;
  member.feed.unsent_writes = member_config.unsent;

  for (const CompiledFailureMode& m : member.component->failure_modes) {
    if (m.symptom == CompiledFailureMode::FailureSymptom::hangs)
      member_config.hang_modes.push_back(m.id);
  }
  return member_config;
}

/// Ranks the replicas by mean lag and fills `upstream_first_order`. Returns the longest mean lag.
double rank_replicas_by_lag(const CompiledGroup& group, const GroupSpec& spec,
                            ReplicationConfig& config, ModelBuilder& model) {
  std::vector<std::pair<double, std::size_t>> lags_s;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const StreamSpec stream = stream_of(group.members[m], spec);
    const ReplicationConfig::Member& member_config = config.members[m];
    const double lag_s = member_config.mode == SyncMode::synchronous ? -1.0
                         : member_config.mode == SyncMode::asynchronous
                             ? stream.lag->mean() + stream.delay_s.value_or(0)
                             : 0.5 * stream.every->mean() + stream.ship->mean();
    lags_s.emplace_back(lag_s, m);
  }
  std::vector<bool> is_ordered(group.members.size(), false);
  while (config.upstream_first_order.size() < group.members.size()) {
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      const std::optional<std::size_t>& upstream = config.members[m].upstream;
      if (is_ordered[m] || (upstream && !is_ordered[*upstream])) continue;
      is_ordered[m] = true;
      config.upstream_first_order.push_back(m);
      if (!upstream) continue;
      if (config.writes_since_promotion == kNone<FluidId>) {
        config.writes_since_promotion =
            model.add_fluid({group.name + "/by this head", 0.0, kInfinite, 0.0});
      }
      lags_s[m].first = std::max(0.0, lags_s[m].first) + std::max(0.0, lags_s[*upstream].first);
    }
  }
  std::ranges::sort(lags_s);
  for (std::size_t rank = 0, i = 0; i < lags_s.size(); ++i) {
    if (i > 0 && lags_s[i].first > lags_s[i - 1].first) ++rank;
    config.members[lags_s[i].second].lag_rank = static_cast<int>(rank) + 1;
  }
  return std::max(0.0, lags_s.back().first);
}

/// Applies `stale_promotion`, which decides whether a replica that misses writes may be promoted.
void apply_stale_promotion_setting(ReplicationConfig& config, const GroupSpec& spec,
                                   std::optional<double> lag_limit_s, ModelBuilder& model) {
  const StalePromotion choice =
      spec.counts_lag_as_stale() ? *spec.stale_promotion->rule : StalePromotion::never;
  config.stale_promotion = choice;
  if (lag_limit_s)
    config.max_lag_for_promotion = model.add_distribution(deterministic(*lag_limit_s));
  if (choice == StalePromotion::after) {
    config.stale_promotion_delay = model.add_distribution(*spec.stale_promotion->after);
  }
  // Patroni 3 with synchronous_mode and SQL Server availability groups fail over automatically only
  // to synchronous replicas. If there is none, the default is to promote a streaming replica.
  const bool is_strict =
      spec.counts_lag_as_stale() || std::ranges::count(config.members, SyncMode::synchronous,
                                                       &ReplicationConfig::Member::mode) > 0;
  if (!is_strict || !config.promotes_standby ||
      (choice != StalePromotion::never && choice != StalePromotion::after))
    return;
  for (ReplicationConfig::Member& member : config.members)
    member.is_always_stale = member.unsent != kNone<FluidId> || member.in_flight != kNone<FluidId>;
}

void add_replication_variables(ReplicationConfig& config, const std::string& group,
                               ModelBuilder& model) {
  const int members = static_cast<int>(config.members.size());
  config.primary_index = model.add_bookkeeping_variable({group + "/head", 0, members - 1, 0});
  config.primary_alive = model.add_variable({group + "/head alive", 0, 1, 1});
  config.handover_target_number = model.add_variable({group + "/handed to", 0, members, 0});
  config.has_rival_primary = model.add_variable({group + "/old acts", 0, 1, 0});
  config.can_acknowledge_writes = model.add_variable({group + "/acknowledges", 0, 1, 1});
  config.fell_back_to_async = model.add_variable({group + "/alone", 0, 1, 0});
  config.stale_promotion_due = model.add_variable({group + "/stale may", 0, 1, 0});
  config.any_member_has_data = model.add_variable({group + "/data there", 0, 1, 1});
  config.lag_allows_failover = model.add_variable({group + "/newest there", 0, 1, 1});
  config.rival_primary_writes = model.add_fluid({group + "/doomed", 0.0, kInfinite, 0.0});
  config.lost_writes = model.add_measure(group + "/lost writes");
  config.primary_failure_count = model.add_measure(group + "/primary failed");
}

void prepare_unflushed_writes(const CompiledGroup& group, ReplicationConfig& config,
                              const ReplicationSpec& replication, ModelBuilder& model) {
  config.disk_lag = model.add_distribution(*replication.disk_lag);
  config.write_buffer = replication.buffered_in.value_or(WriteBuffer::process);
  for (ReplicationConfig::Member& member : config.members) {
    const std::string prefix = group.name + "/" + member.component->name;
    member.unflushed = add_write_counter(prefix + "/unflushed", model, config.disk_lag);
    member.has_crashed = model.add_variable({prefix + "/crashed", 0, 1, 0});
  }
}

/// Adds the group that reads use. Reads need no acknowledgement, and with `reads: any` no primary.
void add_read_group(CompiledGroup& group, ReplicationConfig& config, const GroupSpec& spec,
                    ModelBuilder& model) {
  group.group_for_reads = std::make_unique<CompiledGroup>();
  CompiledGroup& reads = *group.group_for_reads;
  reads.name = group.name + "/reads";
  reads.members = group.members;
  reads.roles.active_count = group.roles.active_count;
  if (*spec.reads != ReadTarget::any) {
    reads.owning_write_group = &group;
    return;
  }
  reads.roles.active_count = 0;
  const bool limits_staleness = spec.max_staleness_s.has_value();
  if (limits_staleness) {
    config.max_read_staleness = model.add_distribution(deterministic(*spec.max_staleness_s));
  }
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    CompiledGroup::Member& member = reads.members[m];
    member.active = member.failover_state = member.superseded = kNone<VariableId>;
    member.missing_writes = config.members[m].behind_rank;
    if (!limits_staleness) continue;
    VariableId& is_fresh = config.members[m].is_fresh;
    is_fresh = model.add_variable({group.name + "/" + member.name() + "/fresh", 0, 1, 1});
    member.conditions.push_back(model.nonzero_signal(is_fresh));
  }
}

void require_min_replicas(CompiledGroup& group, ReplicationConfig& config, ModelBuilder& model) {
  for (CompiledGroup::Member& member : group.members) {
    const VariableId accepts_writes =
        model.add_variable({group.name + "/" + member.name() + "/takes writes", 0, 1, 1});
    config.accepts_writes.push_back(model.nonzero_signal(accepts_writes));
    member.conditions.push_back(config.accepts_writes.back());
  }
}

void prepare_primary_replica(CompiledGroup& group, const GroupSpec& spec, ModelBuilder& model) {
  group.min_healthy = 1;
  group.policy_data = std::make_shared<ReplicationConfig>();
  ReplicationConfig& config = replication_config(group);
  const ReplicationSpec& replication = *spec.replication;
  std::optional<double> lag_limit_s;
  if (*spec.stale_promotion->rule == StalePromotion::within) {
    lag_limit_s = *spec.stale_promotion->within_s;
  }
  for (CompiledGroup::Member& member : group.members) {
    config.members.push_back(prepare_replica(group, member, spec, lag_limit_s, model));
    member.is_lagging = config.members.back().behind_rank;
    if (stream_of(member, spec).mode.is(ReplicationMode::in_sync_set))
      config.in_sync_set = ReplicationConfig::InSyncSet();
  }
  const auto any_member = [&](const auto& predicate) {
    return std::ranges::any_of(config.members, predicate);
  };
  using Replica = ReplicationConfig::Member;
  const bool can_lose_data = members_can_lose_data(group);
  const bool resync_takes_time = replication.data_bytes && replication.resync_bytes_per_s;
  const double longest_lag_s = rank_replicas_by_lag(group, spec, config, model);
  config.members_can_lose_data = can_lose_data || resync_takes_time;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    CompiledGroup::Member& member = group.members[m];
    member.has_caught_up = model.equals_signal(config.members[m].behind_rank, 0);
    if (!config.members_can_lose_data) continue;
    member.has_data = model.nonzero_signal(config.members[m].has_data);
    member.conditions.push_back(member.has_data);
    if (resync_takes_time) member.not_catching_up = member.has_data;
  }
  config.has_lossy_switchover = replication.lossy_switchover.is(true);
  config.promotes_standby = *spec.promotion == PromotionMode::failover;
  config.rewinds_diverged_members = *replication.diverged == RejoinMethod::rewind;
  config.empty_primary_wipes_replicas =
      can_lose_data && config.promotes_standby && replicas_resync_from_empty_primary(group, spec);
  apply_stale_promotion_setting(config, spec, lag_limit_s, model);
  config.resync_time = model.add_distribution(deterministic(replication.full_resync_s()));
  if (any_member([](const Replica& replica) { return replica.can_fall_back; })) {
    config.async_fallback_delay =
        model.add_distribution(deterministic(replication.degrade_after_s.value_or(10.0)));
    if (replication.process_ends)
      config.async_fallback_delay_after_crash = model.add_distribution(*replication.process_ends);
  }
  config.waits_for_hung_replica = replication.waits_for_hung.is(true);
  add_replication_variables(config, group.name, model);
  group.replication_measures = {config.lost_writes, model.add_measure(group.name + "/data losses")};
  group.replication_measures->loses_split_writes = config.promotes_standby;
  group.replication_measures->clients_leave_former_primary = spec.has_lingering_clients();
  group.replication_measures->max_mean_lag_s = longest_lag_s;
  group.in_flight_writes = {config.primary_failure_count};
  if (replication.has_disk_lag()) prepare_unflushed_writes(group, config, replication, model);
  if (can_lose_data)
    group.replication_measures->has_data = model.nonzero_signal(config.any_member_has_data);
  const double wait_s =
      std::max(model.distribution(config.resync_time).mean(), longest_mean_restore_s(spec));
  prepare_failover(group, spec, 1, model);
  if (spec.has_lingering_clients()) compile_lingering_clients(group, *spec.clients_stay, model);
  group.longest_mean_recovery_delay_s = std::max(group.longest_mean_recovery_delay_s, wait_s);
  group.downtime_phases.push_back(
      {model.nonzero_signal(config.lag_allows_failover), DowntimePhase::newest_replica});
  group.downtime_phases.push_back(
      {model.nonzero_signal(config.any_member_has_data), DowntimePhase::restore});
  add_read_group(group, config, spec, model);
  if (replication.min_replicas && !config.in_sync_set) require_min_replicas(group, config, model);
  prepare_write_conditions(group, config, spec, model);
}

void add_replica_ack_conditions(CompiledGroup& group, const PolicyInputs& inputs,
                                const GroupSpec& spec, ModelBuilder& model) {
  require_acknowledgements(group, replication_config(group), inputs, spec, model);
}

void add_replication_timers(CompiledGroup& group, ReplicationConfig& config, WatchList& watches,
                            ModelBuilder& model) {
  config.end_of_instant_timer = model.add_timer(group.name + "/copies settle");
  config.zero_delay = model.add_distribution(deterministic(0.0));
  if (config.async_fallback_delay != kNone<DistributionId>) {
    config.async_fallback_timer =
        model.add_timer(group.name + "/degrade",
                        Message("{} stops waiting for its synchronous replicas", group.name));
  }
  if (config.stale_promotion == StalePromotion::after) {
    config.stale_promotion_timer =
        model.add_timer(group.name + "/allow stale",
                        Message("a lagging replica of {} may now be promoted", group.name));
  }
  if (!members_can_lose_data(group)) return;
  config.backups =
      Backups(group, {.timer_description = Message("{} is restored from backup", group.name)},
              watches, model);
}

void add_replica_timers(const CompiledGroup& group, const CompiledGroup::Member& member,
                        ReplicationConfig::Member& replica, ModelBuilder& model) {
  const std::string prefix = group.name + "/" + member.name();
  if (std::isfinite(replica.max_writes_per_s)) {
    replica.catch_up_timer = model.add_timer(
        prefix + "/caught up", Message("{} of {} has caught up", member.name(), group.name));
  }
  if (replica.is_fresh != kNone<VariableId>) {
    replica.staleness_timer = model.add_timer(
        prefix + "/too stale",
        Message("{} of {} is too far behind to serve reads", member.name(), group.name));
  }
  if (replica.lag_exceeded != kNone<VariableId>) {
    replica.lag_limit_timer = model.add_timer(
        prefix + "/grows old",
        Message("{} of {} is too far behind to be promoted", member.name(), group.name));
  }
  replica.resync_timer = model.add_timer(
      prefix + "/copied", Message("{} of {} is resynchronised", member.name(), group.name));
  if (replica.mode != SyncMode::periodic) return;
  replica.snapshot_timer = model.add_timer(prefix + "/snapshot");
  replica.transfer_timer = model.add_timer(
      prefix + "/shipped", Message("a snapshot of {} reaches {}", group.name, member.name()));
}

void add_replica_reactions(CompiledGroup& group, const PolicyInputs& inputs, const GroupSpec& spec,
                           ModelBuilder& model) {
  ReplicationConfig& config = replication_config(group);
  if (!config.accepts_writes.empty()) {
    add_min_replicas_reaction(group, inputs, spec, model);
  }
  WatchList watches;
  FailoverOptions options;
  config.write_sources = inputs.write_sources;
  group.replication_measures->writes = group.in_flight_writes->writes = inputs.write_sources;
  watch_write_rate(watches, inputs.write_sources);
  watch_former_primary_rate(watches, inputs.write_sources);
  // For routed requests, the observers count the writes of a split brain themselves.
  if ((!inputs.reaches_writer.empty() || spec.has_lingering_clients()) &&
      std::ranges::none_of(inputs.write_sources, &WriteSource::is_routed))
    group.replication_measures->doomed.push_back({config.rival_primary_writes});
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    ReplicationConfig::Member& member_config = config.members[m];
    member_config.could_serve = inputs.member_could_serve[m];
    member_config.is_active = member.active;
    member_config.failover_state = member.failover_state;
    member_config.is_superseded = member.superseded;
    if (member.feed.stream != nullptr) member_config.stream_usable = member.feed.stream->usable;
    if (!inputs.peer_reachability.empty()) member_config.can_reach = inputs.peer_reachability[m];
    if (!inputs.reaches_writer.empty()) member_config.reaches_writer = inputs.reaches_writer[m];
    if (member.keeps_clients != kNone<SignalId>) {
      std::vector<SignalId> conditions = member.conditions;
      conditions.push_back(member.keeps_clients);
      member_config.keeps_writers =
          model.all_of(group.name + "/" + member.name() + "/keeps its writers", conditions);
    }
    for (const SignalId signal :
         {member_config.usable, member_config.could_serve, member_config.keeps_writers,
          member_config.stream_usable, member_config.reaches_writer})
      watches.add_signal(signal);
    for (const SignalId signal : member_config.can_reach) watches.add_signal(signal);
    for (const VariableId cell :
         {member_config.is_active, member_config.failover_state, member_config.is_superseded})
      watches.variables.push_back(cell);
    watch_data_loss(watches, *member.component);
    if (config.disk_lag != kNone<DistributionId>) watch_crashes(watches, *member.component);
    add_replica_timers(group, member, member_config, model);
    options.log_replay_s.push_back(stream_of(member, spec).replay_s.value_or(0.0));
    options.is_promotable.push_back(model.nonzero_signal(member_config.is_promotable));
    if (config.members_can_lose_data)
      options.has_data.push_back(model.nonzero_signal(member_config.has_data));
    options.promotion_order.push_back(member_config.promotion_rank);
  }
  config.arbiter = Arbiter(group, inputs, spec, watches);
  options.stays_active_without_data = config.empty_primary_wipes_replicas;
  add_write_condition_timers(group, config, inputs, spec, watches, model);
  add_replication_timers(group, config, watches, model);
  model.add_reaction(group.name + "#replication", make_replication(std::move(config)),
                     std::move(watches));
  group.policy_data.reset();
  add_failover_reaction(group, inputs, spec, options, model);
}

Parameter shard_voters_key() {
  return keyword(
      "voters", keywords_of(ShardVoters{}),
      "Which members must agree before a replica of a shard is promoted. With `primaries`, a "
      "majority of all the shards' primaries must agree, as in Redis Cluster. A primary that "
      "cannot reach that majority stops serving. With `none`, each shard fails over independently, "
      "as with Kafka's controller or Redis Sentinel. The default is `primaries` for a group with "
      "`detection: heartbeat`, at least three shards and one shard per member, unless it sets "
      "`quorum`, `witness`, `fencing` or `lease`. Otherwise the default is `none`.");
}

}  // namespace

static Parameter stale_promotion_key() {
  const auto option = [](const char* name, const char* help) {
    return map_of(name, std::make_shared<MapSchema>(MapSchema{name, help, {}}), help);
  };
  return choice_of(
             "stale_promotion", "stale promotion",
             {option("connected",
                     "A replica that was connected to the primary is promoted despite its normal "
                     "lag. In a group with a synchronous replica, only an operator promotes a "
                     "lagging one. Otherwise like `never`."),
              option("never", "The group waits for the most up-to-date replica to return."),
              option(
                  "at_once",
                  "A replica is promoted immediately, even if it is missing acknowledged writes."),
              random_time_key(
                  "after",
                  "How long the group waits for a more up-to-date replica to return. After that, a "
                  "replica is promoted even if it is missing acknowledged writes.")
                  .labelled("wait"),
              quantity(
                  "within", Dimension::duration,
                  "Maximum time by which a replica may be behind and still be promoted (Patroni: "
                  "`maximum_lag_on_failover`; Redis Cluster: `cluster-replica-validity-factor`). "
                  "Normal replication lag counts too: a replica whose lag always exceeds this "
                  "limit is never promoted.")
                  .labelled("time limit")},
             "Whether a stale replica may be promoted while the most up-to-date member is down. A "
             "replica is stale if it may be missing acknowledged writes. Except with `connected`, "
             "even normal asynchronous lag makes a replica stale.")
      .labelled("promotion of a stale replica")
      .by_default("connected",
                  "Patroni 3 promotes a replica that lags by up to 1 MiB "
                  "(`maximum_lag_on_failover`)");
}

Policy primary_replica_policy() {
  Policy policy;
  policy.schema = {"primary_replica",
                   "One member, the primary, accepts writes, and the others replicate them. If the "
                   "primary fails, a replica is promoted.",
                   common_group_keys()};
  std::vector<Parameter>& keys = policy.schema.parameters;
  keys.push_back(sessions_key());
  keys.push_back(replication_key().required());
  keys.push_back(stale_promotion_key());
  keys.push_back(
      keyword("promotion", keywords_of(PromotionMode{}),
              "Whether the member that takes over is promoted to primary. With `none`, that member "
              "accepts writes without being promoted, like a load balancer's `backup` server. "
              "Those writes are lost when the original primary serves again.")
          .labelled("promotion")
          .by_default("failover",
                      "Patroni, Sentinel and Orchestrator promote a replica on failover"));
  for (Parameter& key : shard_keys()) keys.push_back(std::move(key));
  keys.push_back(shard_voters_key());
  keys.push_back(keyword("reads", keywords_of(ReadTarget{}), "Which members serve reads.")
                     .by_default("primary", "clients expect to read their own writes"));
  keys.push_back(quantity("max_staleness", Dimension::duration,
                          "Maximum time by which a replica may be behind and still serve reads. "
                          "Requires `reads: any`. Default: no limit.")
                     .labelled("maximum staleness"));
  append(keys, backup_keys());
  for (Parameter& p : active_role_keys()) keys.push_back(std::move(p));
  keys.push_back(clients_stay_key());
  policy.extra_measures = {&kUnrecoverableLossesPerYear};
  policy.prepare = prepare_primary_replica;
  policy.add_network_conditions = add_replica_ack_conditions;
  policy.add_reactions = add_replica_reactions;
  policy.has_peer_traffic = [](const GroupSpec&) { return true; };
  policy.needs_separate_read_group = [](const GroupSpec&, std::size_t) { return true; };
  policy.primaries_vote_on_failover = primaries_vote_on_failover;
  policy.stores_data = policy.has_active_standby_roles = policy.uses_replication_streams = true;
  policy.allows_maintenance = policy.needs_role_handover = true;
  policy.can_lose_writes = [](const GroupFacts&) { return true; };
  policy.validate = check_primary_replica;
  policy.make_cut_set_model = primary_replica_cut_set_model;
  return policy;
}

}  // namespace nines
