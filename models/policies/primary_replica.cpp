// Primary-replica policy: one member takes the writes and streams them to the replicas. When the
// primary fails, a replica is promoted, and the acknowledged writes it is missing are lost.
#include <algorithm>
#include <cmath>
#include <limits>
#include <memory>

#include <fmt/format.h>

#include "models/mechanisms/detection.hpp"
#include "models/mechanisms/min_replicas.hpp"
#include "models/mechanisms/replication.hpp"
#include "models/mechanisms/sessions.hpp"
#include "models/mechanisms/write_rate.hpp"
#include "models/policies/failover_policy.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"
#include "models/policies/primary_replica.hpp"

namespace nines {
namespace {

using SyncMode = ReplicationPlan::SyncMode;
constexpr double kInfinite = std::numeric_limits<double>::infinity();

ReplicationPlan& replication_plan(const CompiledGroup& group) {
  return *static_cast<ReplicationPlan*>(group.policy_data.get());
}

/// The settings of a member's replication stream, with the group's `replication` as fallback.
class StreamSettings {
 public:
  StreamSettings(const CompiledGroup::Member& member, const Settings& group)
      : stream_(member.feed.settings), defaults_(group.map("replication")) {}
  bool has(const char* key) const { return section_with(key).has(key); }
  double number_or(const char* key, double fallback) const {
    return section_with(key).number_or(key, fallback);
  }
  DistributionPtr distribution(const char* key) const {
    return section_with(key).distribution(key);
  }
  const std::string& mode() const { return section_with("mode").text("mode"); }

 private:
  const Settings& section_with(const char* key) const {
    return stream_ != nullptr && stream_->has(key) ? *stream_ : defaults_;
  }
  const Settings* stream_;
  const Settings& defaults_;
};

bool is_synchronous(const std::string& mode) {
  return mode == "synchronous" || mode == "semi_synchronous";
}

/// Returns true if a member that loses its data is, on average, back before the failure is
/// detected. That holds for a restarted container, but not for a replaced disk.
bool restarts_empty_undetected(const CompiledGroup& group, const Settings& settings) {
  const Detection detection = detection_of(settings, group.members.size());
  const auto detection_time_s = [&](ObservedSign sign) {
    const DistributionPtr& delay = detection.detection_delay(0, sign);
    return delay ? delay->mean() : kInfinite;
  };
  const double detected_after_s =
      std::max(detection_time_s(ObservedSign::refused), detection_time_s(ObservedSign::silent));
  return std::ranges::any_of(group.members, [&](const CompiledGroup::Member& member) {
    if (member.component == nullptr) return false;
    const std::vector<CompiledMode>& modes = member.component->modes;
    return std::ranges::any_of(modes, [&](const CompiledMode& mode) {
      return mode.destroys_data && mode.mean_repair_s < detected_after_s;
    });
  });
}

/// Returns true if the replicas resync from a primary that restarts without its data.
bool copies_empty_primary(const CompiledGroup& group, const Settings& settings) {
  const Settings& replication = settings.map("replication");
  if (replication.has("empty_primary")) return replication.text("empty_primary") == "followed";
  return restarts_empty_undetected(group, settings) &&
         std::ranges::all_of(group.members, [&](const CompiledGroup::Member& member) {
           return StreamSettings(member, settings).mode() == "asynchronous";
         });
}

/// Returns the number of replicas that must acknowledge a write; 0: all synchronous replicas.
int configured_acks(const Settings& replication) {
  // MySQL 8.0, Reference Manual: `rpl_semi_sync_source_wait_for_replica_count` defaults to 1.
  const bool is_semi_synchronous =
      replication.has("mode") && replication.text("mode") == "semi_synchronous";
  return static_cast<int>(replication.number_or("acknowledged_by", is_semi_synchronous ? 1 : 0));
}

/// Returns how many synchronous replicas the member `primary` waits for while it is the primary.
int required_acks(const CompiledGroup& group, const Settings& settings, std::size_t primary) {
  int synchronous = 0;
  for (std::size_t j = 0; j < group.members.size(); ++j) {
    synchronous +=
        j != primary && is_synchronous(StreamSettings(group.members[j], settings).mode()) ? 1 : 0;
  }
  const int configured = configured_acks(settings.map("replication"));
  return configured > 0 ? std::min(synchronous, configured) : synchronous;
}

/// Adds a condition to each member: as primary it needs enough synchronous replicas, unless it has
/// degraded to asynchronous replication.
void require_acknowledgements(CompiledGroup& group, const PolicyInputs& inputs,
                              const Settings& settings, ModelBuilder& model) {
  const SignalId is_degraded = model.nonzero_signal(replication_plan(group).is_degraded);
  for (std::size_t p = 0; p < group.members.size(); ++p) {
    const int required = required_acks(group, settings, p);
    if (required == 0) continue;
    std::vector<SignalId> strict_replicas;  // waited for without a timeout
    const std::string& primary = group.members[p].name();
    std::vector<SignalId> replicas;
    for (std::size_t j = 0; j < group.members.size(); ++j) {
      const CompiledGroup::Member& member = group.members[j];
      if (j == p || !is_synchronous(StreamSettings(member, settings).mode())) continue;
      std::vector<SignalId> conditions{replication_plan(group).members[j].usable};
      if (member.feed.stream != nullptr) conditions.push_back(member.feed.stream->usable);
      if (!inputs.reachable.empty() && inputs.reachable[p][j] != kNone<SignalId>) {
        conditions.push_back(inputs.reachable[p][j]);
      }
      replicas.push_back(model.all_of(
          fmt::format("{}/{} feeds {}", group.name, primary, member.name()), conditions));
      if (!replication_plan(group).members[j].can_degrade)
        strict_replicas.push_back(replicas.back());
    }
    const std::string prefix = fmt::format("{}/{}", group.name, primary);
    const SignalId enough_acks = model.add_gate(prefix + "/acknowledged", required, replicas);
    SignalId can_proceed = is_degraded;
    if (!strict_replicas.empty()) {
      const int strict_required = std::min(required, static_cast<int>(strict_replicas.size()));
      const SignalId strict_acks =
          model.add_gate(prefix + "/acknowledged strictly", strict_required, strict_replicas);
      can_proceed = model.add_gate(prefix + "/goes on", 2, {is_degraded, strict_acks});
    }
    group.members[p].conditions.push_back(
        model.add_gate(prefix + "/may acknowledge", 1, {enough_acks, can_proceed}));
  }
}

/// Returns a signal that is true while `replica` has its data and can replicate from `primary`.
SignalId add_replicating_signal(const CompiledGroup& group, const PolicyInputs& inputs,
                                std::size_t primary, std::size_t replica, ModelBuilder& model) {
  const CompiledGroup::Member& member = group.members[replica];
  std::vector<SignalId> conditions{member.component->usable};
  if (replication_plan(group).can_lack_data) {
    conditions.push_back(model.nonzero_signal(replication_plan(group).members[replica].has_data));
  }
  if (member.feed.stream != nullptr) conditions.push_back(member.feed.stream->usable);
  if (!inputs.reachable.empty() && inputs.reachable[primary][replica] != kNone<SignalId>) {
    conditions.push_back(inputs.reachable[primary][replica]);
  }
  if (conditions.size() == 1) return conditions[0];
  return model.add_gate(fmt::format("{}/{} is followed by {}", group.name,
                                    group.members[primary].name(), member.name()),
                        static_cast<int>(conditions.size()), conditions);
}

void add_min_replicas_reaction(const CompiledGroup& group, const PolicyInputs& inputs,
                               const Settings& replication, ModelBuilder& model) {
  MinReplicasPlan plan;
  WatchList watches;
  plan.max_lag = model.add_distribution(deterministic(replication.number("max_lag")));
  for (std::size_t p = 0; p < group.members.size(); ++p) {
    const std::string prefix = fmt::format("{}/{}", group.name, group.members[p].name());
    std::vector<SignalId> replicas;
    for (std::size_t j = 0; j < group.members.size(); ++j) {
      const std::optional<std::size_t>& upstream = group.members[j].feed.source_member;
      if (j == p || (upstream && *upstream != p)) continue;  // cascaded replicas do not count
      replicas.push_back(add_replicating_signal(group, inputs, p, j, model));
    }
    MinReplicasPlan::Member row;
    row.has_enough_replicas = model.add_gate(
        prefix + "/has followers", static_cast<int>(replication.number("min_replicas")), replicas);
    row.accepts_writes = model.cell_of_flag(replication_plan(group).accepts_writes[p]);
    row.max_lag_timer = model.add_timer(prefix + "/without followers");
    watches.add_signal(row.has_enough_replicas);
    plan.members.push_back(row);
  }
  model.add_reaction(group.name + "#min replicas", make_min_replicas(std::move(plan)),
                     std::move(watches));
}

/// Creates the cells and fluids that track the writes of one member.
ReplicationPlan::Member prepare_replica(const CompiledGroup& group, CompiledGroup::Member& member,
                                        const Settings& settings, std::optional<double> lag_limit_s,
                                        ModelBuilder& model) {
  const StreamSettings stream(member, settings);
  const std::string prefix = group.name + "/" + member.name();
  const int members = static_cast<int>(group.members.size());
  const bool is_primary = &member == group.members.data();
  ReplicationPlan::Member row;
  row.usable = member.usable;
  const std::string& mode = stream.mode();
  row.mode = is_synchronous(mode)     ? SyncMode::synchronous
             : mode == "asynchronous" ? SyncMode::asynchronous
                                      : SyncMode::periodic;
  row.can_degrade =
      row.mode == SyncMode::synchronous &&
      (mode == "semi_synchronous" || settings.map("replication").has("degrade_after"));
  if (stream.has("bandwidth")) {
    row.max_writes_per_s =
        stream.number_or("bandwidth", kInfinite) / stream.number_or("write_size", 1);
  }
  row.sync_state = model.add_cell(
      {prefix + "/standing", 0, ReplicationPlan::kResyncing, ReplicationPlan::kInSync});
  row.missing_writes = model.add_cell({prefix + "/lacks", 0, members + 1, 0});
  row.known_behind = model.add_cell({prefix + "/known to lack", 0, 1, 0});
  row.has_diverged = model.add_cell({prefix + "/diverged", 0, 1, 0});
  row.has_data = model.add_cell({prefix + "/whole", 0, 1, 1});
  row.is_promotable = model.add_cell({prefix + "/fit", 0, 1, 1});
  row.promotion_order =
      model.add_cell({prefix + "/worth", 0, 2 * members + 1, is_primary ? 0 : members});
  row.backlog = model.add_fluid({prefix + "/behind", 0.0, kInfinite, 0.0});
  if (lag_limit_s) row.lag_exceeded = model.add_cell({prefix + "/too old", 0, 1, 0});
  if (row.mode == SyncMode::asynchronous) {
    DistributionPtr lag = stream.distribution("lag");
    if (lag_limit_s) {
      row.excess_lag_probability = lag->survival(*lag_limit_s);
      if (row.excess_lag_probability > 0 && row.excess_lag_probability < 1)
        lag = truncated(lag, *lag_limit_s);
    }
    if (lag->mean() > 0) {
      row.lag = model.add_distribution(lag);
      row.unsent = model.add_fluid({prefix + "/unsent", 0.0, kInfinite, 0.0, row.lag});
    }
    const double delay_s = stream.number_or("delay", 0.0);
    if (delay_s > 0) {
      row.network_delay = model.add_distribution(deterministic(delay_s));
      row.in_flight =
          model.add_fluid({prefix + "/on the wire", 0.0, kInfinite, 0.0, row.network_delay});
    }
  }
  if (row.mode == SyncMode::periodic) {
    row.unsent = model.add_fluid({prefix + "/since the snapshot", 0.0, kInfinite, 0.0});
    row.snapshot_interval = model.add_distribution(stream.distribution("every"));
    row.ship_time = model.add_distribution(stream.distribution("ship"));
  }
  row.upstream = member.feed.source_member;
  member.feed.backlog = row.backlog;
  member.feed.unsent_writes = row.unsent;
  if (member.component == nullptr) return row;
  for (const CompiledMode& m : member.component->modes) {
    if (m.destroys_data) row.data_loss_modes.push_back(m.id);
    if (m.sign == CompiledMode::FailureSign::hangs) row.hang_modes.push_back(m.id);
  }
  return row;
}

/// Ranks the replicas by mean lag and fills `cascade_order`. Returns the longest mean lag.
double rank_replicas(const CompiledGroup& group, const Settings& settings, ReplicationPlan& plan,
                     ModelBuilder& model) {
  std::vector<std::pair<double, std::size_t>> lags_s;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const StreamSettings stream(group.members[m], settings);
    const ReplicationPlan::Member& row = plan.members[m];
    const double lag_s =
        row.mode == SyncMode::synchronous ? -1.0
        : row.mode == SyncMode::asynchronous
            ? stream.distribution("lag")->mean() + stream.number_or("delay", 0)
            : 0.5 * stream.distribution("every")->mean() + stream.distribution("ship")->mean();
    lags_s.emplace_back(lag_s, m);
  }
  std::vector<bool> is_ordered(group.members.size(), false);
  while (plan.cascade_order.size() < group.members.size()) {
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      const std::optional<std::size_t>& upstream = plan.members[m].upstream;
      if (is_ordered[m] || (upstream && !is_ordered[*upstream])) continue;
      is_ordered[m] = true;
      plan.cascade_order.push_back(m);
      if (!upstream) continue;
      if (plan.primary_writes == kNone<FluidId>) {
        plan.primary_writes = model.add_fluid({group.name + "/by this head", 0.0, kInfinite, 0.0});
      }
      lags_s[m].first = std::max(0.0, lags_s[m].first) + std::max(0.0, lags_s[*upstream].first);
    }
  }
  std::ranges::sort(lags_s);
  for (std::size_t rank = 0, i = 0; i < lags_s.size(); ++i) {
    if (i > 0 && lags_s[i].first > lags_s[i - 1].first) ++rank;
    plan.members[lags_s[i].second].lag_rank = static_cast<int>(rank) + 1;
  }
  return std::max(0.0, lags_s.back().first);
}

/// Applies `stale_promotion`, which decides whether a replica that misses writes may be promoted.
void set_stale_promotion(ReplicationPlan& plan, const Settings& settings,
                         std::optional<double> lag_limit_s, ModelBuilder& model) {
  const std::string& choice = settings.chosen_key("stale_promotion");
  plan.stale_promotion = choice == "never"     ? ReplicationPlan::StalePromotion::never
                         : choice == "at_once" ? ReplicationPlan::StalePromotion::at_once
                         : choice == "within"  ? ReplicationPlan::StalePromotion::within
                                               : ReplicationPlan::StalePromotion::after;
  if (lag_limit_s) plan.promotion_lag_limit = model.add_distribution(deterministic(*lag_limit_s));
  if (choice == "after") {
    plan.stale_wait_time =
        model.add_distribution(settings.map("stale_promotion").distribution("after"));
  }
  // Patroni 3 with synchronous_mode and SQL Server availability groups fail over automatically only
  // to synchronous replicas. If there is none, the default is to promote a streaming replica.
  const bool is_strict =
      settings.is_explicit("stale_promotion") ||
      std::ranges::count(plan.members, SyncMode::synchronous, &ReplicationPlan::Member::mode) > 0;
  if (!is_strict || !plan.promotes_standby || (choice != "never" && choice != "after")) return;
  for (ReplicationPlan::Member& member : plan.members)
    member.is_always_stale = member.unsent != kNone<FluidId> || member.in_flight != kNone<FluidId>;
}

void add_cells(ReplicationPlan& plan, const std::string& group, ModelBuilder& model) {
  const int members = static_cast<int>(plan.members.size());
  plan.primary_index = model.add_cell({group + "/head", 0, members - 1, 0});
  plan.primary_alive = model.add_cell({group + "/head alive", 0, 1, 1});
  plan.handover_target = model.add_cell({group + "/handed to", 0, members, 0});
  plan.has_second_writer = model.add_cell({group + "/old acts", 0, 1, 0});
  plan.can_acknowledge = model.add_cell({group + "/acknowledges", 0, 1, 1});
  plan.is_degraded = model.add_cell({group + "/alone", 0, 1, 0});
  plan.stale_wait_over = model.add_cell({group + "/stale may", 0, 1, 0});
  plan.data_exists = model.add_cell({group + "/data there", 0, 1, 1});
  plan.not_blocked_by_lag = model.add_cell({group + "/newest there", 0, 1, 1});
  plan.doomed_writes = model.add_fluid({group + "/doomed", 0.0, kInfinite, 0.0});
  plan.lost_writes = model.add_measure(group + "/lost writes");
  plan.data_losses = model.add_measure(group + "/data losses");
  plan.primary_failures = model.add_measure(group + "/primary failed");
}

/// Sets up the restore after a total loss of data. Without `backup` the group restarts empty.
void add_backup(CompiledGroup& group, ReplicationPlan& plan, const Settings& settings,
                ModelBuilder& model) {
  plan.since_backup = model.add_fluid({group.name + "/since the backup", 0.0, kInfinite, 0.0});
  const bool has_backup = settings.has("backup");
  group.replication->unbounded_loss = !has_backup;
  if (!has_backup) {
    plan.restore_time = model.add_distribution(deterministic(0.0));
    return;
  }
  const Settings& backup_settings = settings.map("backup");
  plan.backup_interval = model.add_distribution(backup_settings.distribution("every"));
  plan.backups_working = group.backups_running;
  plan.restore_time = model.add_distribution(backup_settings.distribution("restore"));
  group.longest_mean_wait_s = backup_settings.distribution("restore")->mean();
}

/// Adds the group that reads use. Reads need no acknowledgement, and with `reads: any` no primary.
void add_read_group(CompiledGroup& group, ReplicationPlan& plan, const Settings& settings,
                    ModelBuilder& model) {
  group.read_group = std::make_unique<CompiledGroup>();
  CompiledGroup& reads = *group.read_group;
  reads.name = group.name + "/reads";
  reads.members = group.members;
  reads.roles.active_count = group.roles.active_count;
  if (settings.text("reads") != "any") {
    reads.read_group_of = &group;
    return;
  }
  reads.roles.active_count = 0;
  const bool limits_staleness = settings.has("max_staleness");
  if (limits_staleness)
    plan.max_staleness = model.add_distribution(deterministic(settings.number("max_staleness")));
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    CompiledGroup::Member& member = reads.members[m];
    member.active = member.failover_state = member.superseded = kNone<CellId>;
    member.missing_writes = plan.members[m].missing_writes;
    if (!limits_staleness) continue;
    CellId& is_fresh = plan.members[m].is_fresh;
    is_fresh = model.add_cell({group.name + "/" + member.name() + "/fresh", 0, 1, 1});
    member.conditions.push_back(model.nonzero_signal(is_fresh));
  }
}

/// Makes writes wait until enough synchronous replicas can acknowledge them.
void add_synchronous_wait(CompiledGroup& group, const ReplicationPlan& plan,
                          const Settings& settings, ModelBuilder& model) {
  const SignalId can_acknowledge = model.nonzero_signal(plan.can_acknowledge);
  group.conditions.push_back(can_acknowledge);
  group.pause_conditions.push_back(can_acknowledge);
  group.waits.emplace_back(can_acknowledge, "resync");
  group.required_acks = 1;
  for (std::size_t p = 0; p < group.members.size(); ++p) {
    group.required_acks = std::max(group.required_acks, 1 + required_acks(group, settings, p));
    group.members[p].ack_votes = plan.members[p].mode == SyncMode::synchronous ? 1 : 0;
  }
  if (!group.has_network) require_acknowledgements(group, {}, settings, model);
}

void prepare_primary_replica(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  group.min_healthy = 1;
  group.policy_data = std::make_shared<ReplicationPlan>();
  ReplicationPlan& plan = replication_plan(group);
  const Settings& replication = settings.map("replication");
  std::optional<double> lag_limit_s;
  if (settings.chosen_key("stale_promotion") == "within") {
    lag_limit_s = settings.map("stale_promotion").number("within");
  }
  for (CompiledGroup::Member& member : group.members) {
    plan.members.push_back(prepare_replica(group, member, settings, lag_limit_s, model));
    member.is_lagging = plan.members.back().missing_writes;
  }
  const auto any_member = [&](const auto& predicate) {
    return std::ranges::any_of(plan.members, predicate);
  };
  using Replica = ReplicationPlan::Member;
  const bool can_lose_data =
      any_member([](const Replica& replica) { return !replica.data_loss_modes.empty(); });
  const bool resync_takes_time = replication.has("data") && replication.has("resync");
  const double longest_lag_s = rank_replicas(group, settings, plan, model);
  plan.can_lack_data = can_lose_data || resync_takes_time;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    CompiledGroup::Member& member = group.members[m];
    member.has_caught_up = model.equals_signal(plan.members[m].missing_writes, 0);
    if (!plan.can_lack_data) continue;
    member.has_data = model.nonzero_signal(plan.members[m].has_data);
    member.conditions.push_back(member.has_data);
  }
  plan.required_acks = configured_acks(replication);
  plan.promotes_standby = settings.text("promotion") == "takeover";
  plan.rewinds_diverged = replication.text("diverged") == "rewind";
  plan.copies_empty_primary =
      can_lose_data && plan.promotes_standby && copies_empty_primary(group, settings);
  set_stale_promotion(plan, settings, lag_limit_s, model);
  plan.resync_time = model.add_distribution(deterministic(
      resync_takes_time ? replication.number("data") / replication.number("resync") : 0.0));
  if (any_member([](const Replica& replica) { return replica.can_degrade; })) {
    plan.degrade_delay =
        model.add_distribution(deterministic(replication.number_or("degrade_after", 10.0)));
    plan.waits_for_hung = replication.boolean("waits_for_hung");
  }
  add_cells(plan, group.name, model);
  group.replication = {plan.lost_writes, plan.data_losses};
  group.replication->loses_split_writes = plan.promotes_standby;
  group.replication->max_mean_lag_s = longest_lag_s;
  group.in_flight = {plan.primary_failures};
  if (can_lose_data) add_backup(group, plan, settings, model);
  const double wait_s =
      std::max(group.longest_mean_wait_s, model.distribution(plan.resync_time).mean());
  prepare_failover(group, settings, 1, model);
  group.longest_mean_wait_s = std::max(group.longest_mean_wait_s, wait_s);
  group.waits.emplace_back(model.nonzero_signal(plan.not_blocked_by_lag), "newest copy");
  group.waits.emplace_back(model.nonzero_signal(plan.data_exists), "restore");
  add_read_group(group, plan, settings, model);
  if (replication.has("min_replicas")) {
    for (CompiledGroup::Member& member : group.members) {
      const CellId accepts_writes =
          model.add_cell({group.name + "/" + member.name() + "/takes writes", 0, 1, 1});
      plan.accepts_writes.push_back(model.nonzero_signal(accepts_writes));
      member.conditions.push_back(plan.accepts_writes.back());
    }
  }
  if (any_member([](const Replica& replica) { return replica.mode == SyncMode::synchronous; })) {
    add_synchronous_wait(group, plan, settings, model);
  }
}

void add_replica_conditions(CompiledGroup& group, const PolicyInputs& inputs,
                            const Settings& settings, ModelBuilder& model) {
  require_acknowledgements(group, inputs, settings, model);
}

void add_group_timers(CompiledGroup& group, const Settings& settings, ReplicationPlan& plan,
                      ModelBuilder& model) {
  plan.settle_timer = model.add_timer(group.name + "/copies settle");
  plan.zero_delay = model.add_distribution(deterministic(0.0));
  if (plan.degrade_delay != kNone<DistributionId>) {
    plan.degrade_timer = model.add_timer(
        group.name + "/degrade", group.name + " no longer waits for its synchronous copies");
  }
  if (plan.stale_promotion == ReplicationPlan::StalePromotion::after) {
    plan.stale_wait_timer = model.add_timer(
        group.name + "/allow stale", "a copy of " + group.name + " that is behind may be promoted");
  }
  if (plan.backup_interval != kNone<DistributionId>)
    plan.backup_timer = model.add_timer(group.name + "/backup");
  if (plan.restore_time != kNone<DistributionId>) {
    plan.restore_timer =
        model.add_timer(group.name + "/restored", group.name + " is restored from its backup");
    const std::string crew = settings.has("backup") ? settings.map("backup").crew("restore") : "";
    group.add_crew_task(crew, plan.restore_timer, plan.restore_time);
  }
}

void add_replica_reactions(CompiledGroup& group, const PolicyInputs& inputs,
                           const Settings& settings, ModelBuilder& model) {
  ReplicationPlan& plan = replication_plan(group);
  if (!plan.accepts_writes.empty()) {
    add_min_replicas_reaction(group, inputs, settings.map("replication"), model);
  }
  WatchList watches;
  FailoverOptions options;
  plan.write_sources = inputs.writes;
  group.replication->writes = group.in_flight->writes = inputs.writes;
  watch_write_rate(watches, inputs.writes);
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    ReplicationPlan::Member& row = plan.members[m];
    const std::string prefix = group.name + "/" + member.name();
    const std::string label = member.name() + " of " + group.name;
    row.could_serve = inputs.could_serve[m];
    row.is_active = member.active;
    row.failover_state = member.failover_state;
    row.is_superseded = member.superseded;
    if (member.feed.stream != nullptr) row.stream_usable = member.feed.stream->usable;
    if (!inputs.reachable.empty()) row.can_reach = inputs.reachable[m];
    for (const SignalId signal : {row.usable, row.could_serve, row.stream_usable})
      watches.add_signal(signal);
    for (const SignalId signal : row.can_reach) watches.add_signal(signal);
    for (const CellId cell : {row.is_active, row.failover_state, row.is_superseded})
      watches.cells.push_back(cell);
    for (const ModeId mode : row.data_loss_modes) watches.modes.push_back(mode);
    if (std::isfinite(row.max_writes_per_s)) {
      row.catch_up_timer = model.add_timer(prefix + "/caught up", label + " has caught up");
    }
    if (row.is_fresh != kNone<CellId>) {
      row.staleness_timer =
          model.add_timer(prefix + "/too stale", label + " is too far behind for reads");
    }
    if (row.lag_exceeded != kNone<CellId>) {
      row.lag_limit_timer =
          model.add_timer(prefix + "/grows old", label + " lacks too much to be promoted");
    }
    row.resync_timer = model.add_timer(prefix + "/copied", label + " is copied anew");
    if (row.mode == SyncMode::periodic) {
      row.snapshot_timer = model.add_timer(prefix + "/snapshot");
      row.ship_timer = model.add_timer(prefix + "/shipped",
                                       "a snapshot of " + group.name + " reaches " + member.name());
    }
    options.replay_s.push_back(StreamSettings(member, settings).number_or("replay", 0.0));
    options.is_promotable.push_back(model.nonzero_signal(row.is_promotable));
    if (plan.can_lack_data) options.has_data.push_back(model.nonzero_signal(row.has_data));
    options.promotion_order.push_back(row.promotion_order);
  }
  options.empty_stays_active = plan.copies_empty_primary;
  add_group_timers(group, settings, plan, model);
  model.add_reaction(group.name + "#replication", make_replication(std::move(plan)),
                     std::move(watches));
  group.policy_data.reset();
  add_failover_reaction(group, inputs, settings, options, model);
}

Parameter replication_key() {
  auto schema = std::make_shared<MapSchema>();
  schema->name = "replication";
  schema->help = "How writes reach the copies. A stream may have settings of its own.";
  schema->parameters = stream_keys();
  std::vector<Parameter>& keys = schema->parameters;
  keys.push_back(count("acknowledged_by", 1000, "", "",
                       "Number of synchronous copies that must store a write before it is "
                       "acknowledged. Default: all of them."));
  keys.push_back(quantity(
      "degrade_after", Dimension::duration,
      "Time for which the primary waits for missing synchronous copies before it goes on without "
      "them. Default: 10s with `semi_synchronous`, as MySQL's rpl_semi_sync_source_timeout; with "
      "`synchronous` the primary never goes on without them."));
  keys.push_back(boolean(
      "waits_for_hung",
      "Whether the primary waits for a copy that hangs while it is still heard, in spite of "
      "`degrade_after` (Galera: evs.suspect_timeout evicts only members that are not heard)."));
  keys.push_back(count("min_replicas", 1000, "", "",
                       "Number of copies that must follow the primary for it to take writes, "
                       "though it waits for none of them (Redis, min-replicas-to-write)."));
  keys.push_back(quantity("max_lag", Dimension::duration,
                          "Time for which the primary goes on after it last heard of enough "
                          "copies; with `min_replicas`.")
                     .by_default("10s", "Redis 7, redis.conf: min-replicas-max-lag"));
  for (Parameter& p : resync_keys()) keys.push_back(std::move(p));
  keys.push_back(
      keyword("diverged", {"full", "rewind"},
              "What a former primary does with writes that its successor lacks. "
              "full: it is copied anew in full. rewind: it drops them and follows.")
          .by_default("full", "PostgreSQL 15, pg_basebackup; pg_rewind must be asked for"));
  keys.push_back(keyword(
      "empty_primary", {"followed", "replaced"},
      "What the copies do with a primary that returns without its data before it is missed. "
      "followed: they copy it and lose theirs, as Redis does without persistence; all data go "
      "back to the `backup`. replaced: a copy is promoted as soon as it is missed (PostgreSQL, "
      "MySQL). Default: followed if all streams are asynchronous and a member without its data is "
      "on average back before it is missed, else replaced."));
  return map_of("replication", schema, schema->help);
}

}  // namespace

std::vector<Parameter> stream_keys() {
  return {
      keyword("mode", {"asynchronous", "synchronous", "semi_synchronous", "periodic"},
              "When a write is acknowledged. asynchronous: at once. synchronous: when "
              "the copy has it. semi_synchronous: the same, up to a time-out. periodic: "
              "at once, and snapshots carry the writes to the copy.")
          .by_default("asynchronous",
                      "PostgreSQL, MySQL and Redis replicate asynchronously unless told otherwise"),
      random_time("lag",
                  "Age of the oldest acknowledged write that has not been sent. Unsent "
                  "writes are lost with the primary.")
          .by_default("0s", "sent as soon as written"),
      quantity(
          "delay", Dimension::duration,
          "Time that a write travels. A write is lost if the copy is promoted before it arrives.")
          .by_default("0s", "within a rack"),
      quantity("write_size", Dimension::size, "Size of a write on the stream.").above_zero(),
      quantity("bandwidth", Dimension::throughput,
               "Rate of data that the stream can carry; needs `write_size`. Writes beyond it wait, "
               "and are sent with spare bandwidth. Default: no limit.")
          .above_zero(),
      random_time("every", "Time from one snapshot to the next; with `periodic`."),
      random_time("ship", "Time until a snapshot can be used at the copy.")
          .by_default("0s", "a snapshot that is there at once"),
      quantity("replay", Dimension::duration,
               "Time that a promoted copy needs to apply what it has received but "
               "not applied. It is added to `takeover`.")
          .by_default("0s", "applied as soon as received")};
}

Policy primary_replica_policy() {
  Policy policy;
  policy.schema = {"primary_replica",
                   "One member takes the writes and the others copy them. When that member is lost "
                   "a copy is promoted.",
                   group_keys()};
  std::vector<Parameter>& keys = policy.schema.parameters;
  keys.push_back(sessions_key());
  keys.push_back(replication_key().required());
  auto schema_key = [](const char* name, const char* help, std::vector<Parameter> parameters) {
    return map_of(name, std::make_shared<MapSchema>(MapSchema{name, help, std::move(parameters)}),
                  help);
  };
  keys.push_back(
      choice_of(
          "stale_promotion", "stale promotion",
          {schema_key("never", "The group waits for the newest copy.", {}),
           schema_key("at_once",
                      "A copy that lacks acknowledged writes is promoted like any other copy.", {}),
           random_time(
               "after",
               "Time after which a copy that lacks acknowledged writes is promoted if no newer "
               "copy has returned."),
           quantity(
               "within", Dimension::duration,
               "Longest time whose writes a promoted copy may lack (Patroni: "
               "maximum_lag_on_failover; Redis Cluster: cluster-replica-validity-factor). The lag "
               "of the stream counts, too: a copy that always lags more is never promoted.")},
          "Whether a replica that may lack acknowledged writes is promoted while the newest one is "
          "down. That includes a lagging asynchronous replica, unless the key is left out and the "
          "group has no synchronous replica.")
          .by_default("never",
                      "nothing is lost that may come back; Patroni 3 allows 1 MiB "
                      "(maximum_lag_on_failover)"));
  keys.push_back(
      keyword("promotion", {"takeover", "none"},
              "Whether the member that takes over is promoted. `none`: it takes "
              "writes without a promotion, and these are lost when the primary "
              "serves again (a `backup` server of a load balancer).")
          .by_default("takeover", "Patroni, Sentinel, Orchestrator: a failover promotes"));
  for (Parameter& key : shard_keys()) keys.push_back(std::move(key));
  keys.push_back(keyword(
      "voters", {"primaries", "none"},
      "Members that must agree before a copy of a shard is promoted. primaries: more than half "
      "of the primaries of all shards; a primary that does not reach so many stops (Redis "
      "Cluster). none: each shard fails over by itself (Kafka's controller, Sentinel). "
      "Default: primaries with `detection: heartbeat` and three or more shards, each member "
      "in one of them, without `quorum`, `witness` or `fencing`; else none."));
  keys.push_back(keyword("reads", {"primary", "any"}, "Members that answer reads.")
                     .by_default("primary", "a client that reads what it wrote"));
  keys.push_back(quantity("max_staleness", Dimension::duration,
                          "Longest time for which a copy that lacks writes answers reads; with "
                          "`reads: any`. Default: no limit."));
  keys.push_back(backup_key());
  for (Parameter& p : role_keys()) keys.push_back(std::move(p));
  policy.prepare = prepare_primary_replica;
  policy.add_network_conditions = add_replica_conditions;
  policy.add_reactions = add_replica_reactions;
  policy.has_peer_traffic = [](const Settings&) { return true; };
  policy.separates_reads = [](const Settings&, std::size_t) { return true; };
  policy.primaries_vote = primaries_vote;
  policy.stores_data = policy.has_roles = policy.uses_replication_streams = true;
  policy.allows_maintenance = policy.needs_handover = true;
  policy.can_lose_writes = [](const GroupFacts&) { return true; };
  policy.validate = check_primary_replica;
  policy.compute_structure = primary_replica_structure;
  return policy;
}

}  // namespace nines
