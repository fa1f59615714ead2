// The ideal defaults of replication, disks and backups.
#include <algorithm>
#include <cmath>
#include <set>

#include "engine/base/lists.hpp"
#include "models/mechanisms/replication/write_holders.hpp"
#include "models/policies/array_rules.hpp"
#include "models/policies/failover_rules.hpp"
#include "models/policies/quorum.hpp"
#include "topologies/assumptions/finder.hpp"
#include "topologies/features/replication/group_facts.hpp"
#include "topologies/features/replication/pools.hpp"
#include "topologies/features/replication/storage.hpp"
#include "topologies/language/unit_spelling.hpp"

namespace nines {
namespace {

constexpr Idealisation kNoLag{
    .name = "no_lag",
    .keys = {{{"groups.replication.lag", "0s"}, {"streams.lag", "0s"}}},
    .claim = "the replicas of {} never lag",
    .harm = HiddenHarm::lost_writes,
    .typical = "1 s (Amazon Aurora User Guide: a global database typically lags under 1 s)"};
constexpr Idealisation kIndestructibleData{
    .name = "indestructible_data",
    .keys = {{{"components.failures.*.destroys_data", "false"}}},
    .claim = "no failure destroys the data of {}",
    .harm = HiddenHarm::lost_writes,
    .unmodelled_risk = "lost disks"};
constexpr Idealisation kIndestructibleBackup{
    .name = "indestructible_backup",
    .keys = {{{"groups.backup.by", "indestructible"}, {"groups.backups.*.by", "indestructible"}}},
    .claim = "a backup of {} is always taken and never destroyed",
    .harm = HiddenHarm::lost_writes,
    .unmodelled_risk = "lost backups"};
constexpr Idealisation kInstantBackup{
    .name = "instant_backup",
    .keys = {{{"groups.backup.ship", "0s"}, {"groups.backups.*.ship", "0s"}}},
    .claim = "a backup of {} takes no time",
    .harm = HiddenHarm::lost_writes,
    .typical =
        "a quarter of `every`, so that a daily backup fills a night of 6 h (a round estimate)",
    .can_hide_downtime = false};
constexpr Idealisation kOwnDisks{.name = "own_disks",
                                 .keys = {{{"components.data_on", "itself"}}},
                                 .claim = "the data of {} is not on the storage that it depends on",
                                 .harm = HiddenHarm::lost_writes,
                                 .typical = "that storage, if a failure can destroy it"};
constexpr Idealisation kClientsMoveAtOnce{
    .name = "clients_move_at_once",
    .keys = {{{"groups.clients_stay", "0s"}}},
    .claim = "clients leave a former primary of {} at once",
    .harm = HiddenHarm::lost_writes,
    .typical = "5 min (Apache Kafka 3.9, Producer Configs: `metadata.max.age.ms`)",
    .can_hide_downtime = false};
constexpr Idealisation kInstantResync{.name = "instant_resync",
                                      .keys = {{{"groups.replication.resync", "unlimited"}}},
                                      .claim = "an empty member of {} gets its data in no time",
                                      .unmodelled_risk = "resync time"};
constexpr Idealisation kUnlimitedLog{
    .name = "unlimited_log",
    .keys = {{{"groups.replication.log_retention", "unlimited"}}},
    .claim = "the log of {} keeps all writes that a member has missed"};
constexpr Idealisation kInstantCatchUp{
    .name = "instant_catch_up",
    .keys = {{{"groups.replication.catch_up", "0s"}, {"groups.catch_up", "0s"}}},
    .claim = "a member of {} catches up in no time"};
constexpr Idealisation kInstantSnapshots{.name = "instant_snapshots",
                                         .keys = {{{"groups.replication.ship", "0s"}}},
                                         .claim = "the snapshots of {} arrive in no time"};
constexpr Idealisation kNoReadErrors{.name = "no_read_errors",
                                     .keys = {{{"groups.read_errors", "0"}}},
                                     .claim = "a rebuild of {} can read every sector",
                                     .unmodelled_risk = "read errors"};
constexpr Idealisation kNoMonitors{
    .name = "no_monitors",
    .keys = {{{"groups.monitors", "0"}}},
    .claim = "no monitors or name nodes can stop {}",
    .typical = "3 (Ceph documentation, Monitor Config Reference: at least three)"};

/// A path for all requests counts as one with writes, even if the workload has only reads.
bool is_written_to(const Topology& topology, const GroupFacts& facts) {
  return facts.gets_writes_as_dependency ||
         std::ranges::any_of(facts.traffic, [&](const ServiceTrafficFacts& traffic) {
           const TopologyService& service =
               *std::ranges::find(topology.services, traffic.service, &TopologyService::name);
           return traffic.has_writes &&
                  (!service.has_workload() || service.spec.writes_per_s() > 0);
         });
}

/// True for a quorum of hosts that only decides who may run guests, as Corosync does.
bool is_cluster_membership(const Topology& topology, const TopologyGroup& group) {
  const GroupSpec& s = group.spec;
  if (!s.election || elects_leader(s) || s.replication || !s.all_backups().empty()) return false;
  return std::ranges::any_of(topology.components, [&](const TopologyComponent& guest) {
    return std::ranges::all_of(group.members, [&](const auto& member) {
      return !member.is_group && contains(guest.candidate_hosts, member.index);
    });
  });
}

void add_lag_assumption(AssumptionFinder& finder, const TopologyGroup& group,
                        const GroupFacts& facts) {
  const GroupSpec& s = group.spec;
  const ReplicationSpec replication = s.replication ? *s.replication : ReplicationSpec{};
  if (group.members.size() < 2 || replication.stream.lag.is_explicit()) return;
  const OmittedKey of_group = omitted_key(kNoLag.keys[0], group.declared_name(), "1s");
  std::vector<OmittedKey> keys;
  // Between several primaries, a stream has no settings of its own.
  const bool has_stream_modes = group.policy->uses_replication_streams && !replication.conflicts;
  if (!has_stream_modes) {
    const bool acknowledges_early =
        replication.conflicts ||
        (s.write_quorum && election_can_lose_writes(s, facts.members.size()));
    if (acknowledges_early) keys = {of_group};
  }
  for (std::size_t m = 1; has_stream_modes && m < group.members.size(); ++m) {
    const ComponentSpec* const own = facts.members[m].stream;
    const StreamSpec stream = replication.stream_of(own != nullptr ? &own->stream : nullptr);
    if (!stream.mode.is(ReplicationMode::asynchronous) || stream.lag.is_explicit()) continue;
    if (replication.stream.mode.is(ReplicationMode::asynchronous)) {
      keys = {of_group};
      break;
    }
    for (const TopologyComponent& component : finder.topology().components) {
      if (component.replication_target == group.members[m].index)
        keys.push_back(omitted_key(kNoLag.keys[1], component.name, "1s"));
    }
  }
  if (keys.empty()) return;
  Assumption& added = finder.add(kNoLag, group);
  added.keys = std::move(keys);
  added.typical_s = 1.0;
}

void add_indestructible_data(AssumptionFinder& finder, const TopologyGroup& group,
                             const GroupFacts& facts) {
  std::vector<OmittedKey> keys;
  for (const MemberFacts& member : facts.members) {
    for (const FailureSpec& mode : member.failure_modes()) {
      if (mode.destroys_data.is_explicit()) return;
      if (!keys.empty() || mode.error_share() > 0) continue;
      keys = {omitted_key(kIndestructibleData.keys[0], member.name)};
      keys[0].path[3] = mode.name.name;
    }
  }
  if (keys.empty()) return;
  Assumption& added = finder.add(kIndestructibleData, group);
  added.keys = std::move(keys);
  added.hides_violations = group.members.size() == 1;  // replicas make a lost disk harmless
}

void add_ideal_backups(AssumptionFinder& finder, const TopologyGroup& group) {
  std::vector<OmittedKey> keepers, times;
  double typical_s = 0.0;
  for (const BackupSpec& backup : group.spec.all_backups()) {
    const std::string& name = backup.name.name;
    const auto key_of = [&](const Idealisation& idealisation, std::string typical) {
      OmittedKey key = omitted_key(idealisation.keys[name.empty() ? 0 : 1], group.declared_name(),
                                   std::move(typical));
      if (!name.empty()) key.path[3] = name;
      return key;
    };
    if (!backup.by.is_stated()) keepers.push_back(key_of(kIndestructibleBackup, ""));
    if (backup.ship || !std::isfinite(backup.every->mean())) continue;
    typical_s = backup.every->mean() / 4;
    times.push_back(key_of(kInstantBackup, format_exact_duration(typical_s)));
  }
  if (!keepers.empty()) {
    Assumption& added = finder.add(kIndestructibleBackup, group);
    added.keys = std::move(keepers);
    added.hides_violations = true;
  }
  if (times.empty()) return;
  Assumption& added = finder.add(kInstantBackup, group);
  added.typical_s = times.size() == 1 ? typical_s : 0.0;
  added.keys = std::move(times);
}

void add_own_disks(AssumptionFinder& finder, const TopologyGroup& group) {
  const Topology& topology = finder.topology();
  const bool has_member_limit =
      group.spec.election || (group.spec.replication && group.spec.replication->conflicts);
  const bool can_be_tried = !has_member_limit || group.members.size() <= WriteHolders::kMaxMembers;
  StorageByComponent storage_by_holder;
  for (const TopologyGroup& shard : std::span(&group, group.shard ? group.shard->shard_count : 1)) {
    for (const std::size_t holder : holders_of(shard))
      storage_by_holder.merge(presumed_storage(topology, shard, holder));
  }
  if (storage_by_holder.empty()) return;
  Assumption& added = finder.add(kOwnDisks, group);
  added.hides_violations = !can_be_tried;
  added.keys.clear();
  for (const auto& [holder, storage] : storage_by_holder) {
    added.keys.push_back(omitted_key(kOwnDisks.keys[0], topology.components[holder].name,
                                     can_be_tried ? topology.name_of(storage) : ""));
  }
}

void add_clients_that_move(AssumptionFinder& finder, const TopologyGroup& group) {
  const GroupSpec& s = group.spec;
  if (s.promotion && !s.clients_stay && group.members.size() > 1 && can_keep_former_primary(s) &&
      finder.can_be_split(group))
    finder.add(kClientsMoveAtOnce, group, "5min").typical_s = 300.0;
}

void add_ideal_recovery(AssumptionFinder& finder, const TopologyGroup& group,
                        const GroupFacts& facts) {
  const GroupSpec& s = group.spec;
  if (group.policy->is_disk_array) {
    if (!s.read_errors && !has_disk_sizes(facts)) finder.add(kNoReadErrors, group);
    if (s.spans_hosts && !s.catch_up && !s.block_size_bytes)
      finder.add(kInstantCatchUp, group).keys = {omitted_key(kInstantCatchUp.keys[1], group.name)};
  }
  if (group.members.size() < 2 || !(s.replication || s.election)) return;
  const ReplicationSpec replication = s.replication ? *s.replication : ReplicationSpec{};
  if (facts.can_lose_data() && !replication.resync_bytes_per_s.is_stated())
    finder.add(kInstantResync, group);
  const bool is_periodic = replication.stream.mode.is(ReplicationMode::periodic);
  if (is_periodic && !replication.stream.ship.is_explicit()) finder.add(kInstantSnapshots, group);
  if (replication.resync_bytes_per_s && !replication.log_retention_s.is_stated() && !is_periodic &&
      !replication.conflicts)
    finder.add(kUnlimitedLog, group);
  if (!s.election || replication.catch_up) return;
  const std::size_t size = group.members.size();
  const bool reads_are_current =
      !elects_leader(s) && !s.dynamic_quorum && !facts.can_lose_data() &&
      write_quorum(s, size) + read_quorum(s, size) > std::ssize(group.members);
  if (!reads_are_current && is_written_to(finder.topology(), facts))
    finder.add(kInstantCatchUp, group);
}

/// True if the pool depends on a group that could be its monitors or name nodes, or if a service
/// passes through it and a quorum that replicates no data.
bool has_monitors_elsewhere(const Topology& topology, const TopologyGroup& pool) {
  const auto is_quorum = [&](std::size_t g) { return topology.groups[g].spec.policy.is("quorum"); };
  const auto can_coordinate = [&](const AnyOfDependency& clause) {
    return clause[0].is_group &&
           (is_quorum(clause[0].index) ||
            topology.groups[clause[0].index].policy->has_active_standby_roles);
  };
  const auto passes_both = [&](const TopologyService& service) {
    const std::vector<std::size_t> groups = service.groups();
    return contains(groups, static_cast<std::size_t>(&pool - topology.groups.data())) &&
           std::ranges::any_of(groups, [&](std::size_t g) {
             return is_quorum(g) && !topology.groups[g].spec.replication;
           });
  };
  return std::ranges::any_of(pool.dependencies, can_coordinate) ||
         std::ranges::any_of(topology.services, passes_both);
}

void add_missing_monitors(AssumptionFinder& finder, const TopologyGroup& group) {
  if (!group.pool_layout || group.spec.monitors || has_monitors_elsewhere(finder.topology(), group))
    return;
  const std::vector<std::size_t> hosts = hosts_of_disks(finder.topology(), group);
  // A second monitor alone would only add a way to lose the majority.
  finder.add(kNoMonitors, group, std::set(hosts.begin(), hosts.end()).size() < 3 ? "1" : "3");
}

}  // namespace

Idealisations data_idealisations() {
  static constexpr std::array kAll{
      &kNoLag,         &kIndestructibleData, &kIndestructibleBackup, &kInstantResync,
      &kUnlimitedLog,  &kInstantCatchUp,     &kInstantSnapshots,     &kNoReadErrors,
      &kInstantBackup, &kOwnDisks,           &kClientsMoveAtOnce,    &kNoMonitors};
  return kAll;
}

void find_data_assumptions(AssumptionFinder& finder) {
  std::vector<GroupFacts> all_facts;
  for (const TopologyGroup* const group : finder.groups()) {
    if (!group->policy->stores_data || is_cluster_membership(finder.topology(), *group)) continue;
    if (all_facts.empty()) all_facts = collect_group_facts(finder.topology());
    const GroupFacts& facts =
        all_facts[static_cast<std::size_t>(group - finder.topology().groups.data())];
    add_ideal_recovery(finder, *group, facts);
    add_missing_monitors(finder, *group);
    if (!is_written_to(finder.topology(), facts)) continue;
    add_lag_assumption(finder, *group, facts);
    add_ideal_backups(finder, *group);
    add_own_disks(finder, *group);
    add_clients_that_move(finder, *group);
    if (!facts.can_lose_data()) add_indestructible_data(finder, *group, facts);
  }
}

}  // namespace nines
