// Tests `mode: in_sync_set` against the documented behaviour of Kafka, Patroni and SQL Server.
#include <string>

#include <fmt/format.h>

#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::test::in_sync_set_test {
namespace {

const char* const kSessionTimeout = "detection: {delay: {down: 9s}}";

std::string fault(const std::string& component, double at_s, double duration_s,
                  const std::string& keys = {}) {
  return scripted_fault_yaml(component, at_s, duration_s, keys);
}

std::string group_keys(const std::string& replication, const std::string& more = kSessionTimeout) {
  return fmt::format("replication: {{mode: in_sync_set{}}}, {}", replication, more);
}

ReplicationRunResult run_set(const std::string& keys, const std::string& faults, int members = 3,
                             const std::string& sections = {}) {
  return simulate_replica_run(
      primary_replica_yaml(keys, faults, sections, "writes: 200/s", members));
}

TEST(InSyncSet, BlocksWritesUntilEachLostReplicaIsDropped) {
  const std::string keys = group_keys("");
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 500)).down_s, 9.0, 1e-9);
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 4)).down_s, 4.0, 1e-9);
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 500) + fault("db-3", 200, 50)).down_s, 18.0, 1e-9);
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 500) + fault("db-3", 104, 50)).down_s, 13.0, 1e-9);
  // The replica rejoins, so its second failure blocks writes again.
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 50) + fault("db-2", 200, 50)).down_s, 18.0, 1e-9);
}

TEST(InSyncSet, ANewPrimaryDoesNotWaitForTheOldOne) {
  for (const int members : {2, 3}) {
    const ReplicationRunResult run = run_set(group_keys(""), fault("db-1", 100, 500), members);
    EXPECT_NEAR(run.down_s, 9.0, 1e-9);
    EXPECT_TRUE(run.writes_per_loss.empty());
  }
  // A replica that fails during the failover is dropped 9 s after its own failure.
  EXPECT_NEAR(run_set(group_keys(""), fault("db-1", 100, 500) + fault("db-3", 102, 500)).down_s,
              11.0, 1e-9);
  EXPECT_NEAR(run_set(group_keys(""), fault("db-1", 100, 500) + fault("db-3", 100, 500)).down_s,
              9.0, 1e-9);
}

TEST(InSyncSet, RejectsWritesButNotReadsBelowTheMinimum) {
  const std::string yaml = primary_replica_yaml(group_keys(", min_replicas: 1"),
                                                fault("db-2", 100, 500) + fault("db-3", 200, 50),
                                                "", "reads: 100/s, writes: 200/s", 3);
  EXPECT_EQ(simulate_replica_run(yaml, 1'000, 1).down_s, 0.0);
  EXPECT_NEAR(simulate_replica_run(yaml, 1'000, 2).down_s, 9.0 + 50.0, 1e-9);
}

TEST(InSyncSet, AReplicaCountsAgainOnlyOnceItHasCaughtUp) {
  // 91 s of writes at 200/s are sent at 400/s, while no new writes are accepted after 195 s.
  const std::string keys = group_keys(", min_replicas: 1, bandwidth: 400kB/s, write_size: 1kB");
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 100) + fault("db-3", 195, 500)).down_s,
              9.0 + 5.0 + 86.0 / 2, 1e-6);
}

TEST(InSyncSet, PromotesOnlyItsMembersUnlessElectionIsUnclean) {
  const std::string faults = fault("db-2", 100, 150) + fault("db-1", 200, 400);
  const ReplicationRunResult clean = run_set(group_keys(""), faults, 2);
  EXPECT_NEAR(clean.down_s, 9.0 + 400.0, 1e-9);
  EXPECT_TRUE(clean.writes_per_loss.empty());
  const ReplicationRunResult unclean = run_set(
      group_keys("", std::string(kSessionTimeout) + ", stale_promotion: at_once"), faults, 2);
  EXPECT_NEAR(unclean.down_s, 9.0 + 50.0, 1e-9);
  EXPECT_NEAR(unclean.total_lost_writes(), 91.0 * 200.0, 1e-6);
}

TEST(InSyncSet, AReplicaThatFailedButWasNotDroppedCanBePromoted) {
  const ReplicationRunResult run =
      run_set(group_keys(""), fault("db-2", 100, 50) + fault("db-1", 105, 500), 2);
  EXPECT_NEAR(run.down_s, 50.0, 1e-9);
  EXPECT_TRUE(run.writes_per_loss.empty());
}

/// Kafka drops a broker whose session expires, and a live one after `replica.lag.time.max.ms`.
TEST(InSyncSet, DropsAHungOrCutOffReplicaAfterMaxLag) {
  const std::string keys = group_keys(", max_lag: 30s");
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 500)).down_s, 9.0, 1e-9);
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 500, ", effect: hang")).down_s, 30.0, 1e-9);
  EXPECT_NEAR(run_set(keys, fault("wan", 100, 500), 3, kStream).down_s, 30.0, 1e-9);
  EXPECT_NEAR(run_set(group_keys(""), fault("wan", 100, 500), 3, kStream).down_s, 9.0, 1e-9);
  EXPECT_NEAR(
      run_set(group_keys(", waits_for_hung: true"), fault("db-2", 100, 500, ", effect: hang"))
          .down_s,
      500.0, 1e-9);
}

TEST(InSyncSet, DegradeAfterReplacesTheDetectionTime) {
  for (const char* detection : {kPerfectDetection, "detection: {delay: {down: 1min}}"}) {
    EXPECT_NEAR(
        run_set(group_keys(", degrade_after: 10s", detection), fault("db-2", 100, 500)).down_s,
        10.0, 1e-9);
  }
}

/// Patroni's `synchronous_node_count: 1`: one standby is synchronous, and only it is promoted.
TEST(InSyncSet, CanBeLimitedToOneReplica) {
  const std::string keys = group_keys(", acknowledged_by: 1, degrade_after: 5s");
  EXPECT_EQ(run_set(keys, fault("db-3", 100, 500)).down_s, 0.0);
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 500)).down_s, 5.0, 1e-9);
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 500) + fault("db-1", 200, 500)).down_s, 14.0, 1e-9);
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 300) + fault("db-1", 100, 500)).down_s, 300.0, 1e-9);
  // The primary can still hand its role to a standby outside the set.
  const std::string failback =
      group_keys(", acknowledged_by: 1",
                 std::string(kSessionTimeout) + ", failback: automatic, failback_takes: 2s");
  EXPECT_NEAR(run_set(failback, fault("db-1", 100, 50)).down_s, 9.0 + 2.0, 1e-9);
}

TEST(InSyncSet, PromotesAReplicaOutsideTheSetOnceAllOthersAreBackWithoutData) {
  const ReplicationRunResult run = simulate_replica_run(fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
      "  db-[1..3]: {{kind: node, failures: {{disk: {{time_to_failure: never, time_to_repair: 1h, "
      "destroys_data: true}}}}}}\n"
      "groups: {{db: {{policy: primary_replica, members: db-*, {}}}}}\n"
      "services: {{s: {{from: users, through: db, workload: {{writes: 200/s}}}}}}\nfaults:\n{}",
      group_keys(", acknowledged_by: 1"),
      fault("db-1", 100, 500, ", mode: disk") + fault("db-2", 100, 500, ", mode: disk")));
  EXPECT_NEAR(run.down_s, 500.0, 1e-9);
  EXPECT_EQ(run.total_data_loss_count, 0);
}

TEST(InSyncSet, IgnoresAsynchronousReplicas) {
  const std::string stream = "streams: {dr: {to: db-3, mode: asynchronous, lag: 1s}}\n";
  const std::string keys =
      group_keys(", min_replicas: 1", std::string(kSessionTimeout) + ", stale_promotion: never");
  EXPECT_EQ(run_set(keys, fault("db-3", 100, 500), 3, stream).down_s, 0.0);
  EXPECT_NEAR(run_set(keys, fault("db-2", 100, 500), 3, stream).down_s, 500.0, 1e-9);
}

/// Returns three members and their clients on one switch, followed by `more_links`.
std::string switched_yaml(const std::string& keys, const std::string& faults,
                          const std::string& more_links = {}) {
  return primary_replica_yaml(
      keys, faults,
      "  sw: {kind: switch}\nlinks:\n  up: {between: [users, sw]}\n  l-1: {between: [sw, db-1]}\n"
      "  l-2: {between: [sw, db-2]}\n  l-3: {between: [sw, db-3]}\n" +
          more_links,
      "writes: 200/s", 3);
}

TEST(InSyncSet, PrefersReplicasThatMayBePromotedIfItIsLimited) {
  const std::string keys = group_keys(
      ", acknowledged_by: 1", std::string(kSessionTimeout) + ", failover_to: {never: db-2}");
  EXPECT_EQ(run_set(keys, fault("db-2", 100, 500)).down_s, 0.0);
  EXPECT_NEAR(run_set(keys, fault("db-1", 100, 500)).down_s, 9.0, 1e-9);
  // db-2 replaces db-3 in the in-sync set until db-3 returns.
  EXPECT_NEAR(run_set(keys, fault("db-3", 100, 50) + fault("db-1", 200, 500)).down_s, 18.0, 1e-9);
}

TEST(InSyncSet, AnOperatorCanForceAFailoverToAReplicaOutsideIt) {
  const std::string keys = group_keys(
      "", std::string(kSessionTimeout) + ", failover_to: {manual: db-3}, manual_failover: 1min");
  const ReplicationRunResult run =
      run_set(keys, fault("db-1", 100, 500) + fault("db-2", 100, 500), 3,
              "streams: {dr: {to: db-3, mode: asynchronous, lag: 1s}}\n");
  EXPECT_NEAR(run.down_s, 9.0 + 60.0, 1e-9);
  EXPECT_NEAR(run.total_lost_writes(), 200.0, 1e-6);
}

TEST(InSyncSet, AnIsolatedPrimaryCannotDropItsReplicas) {
  const ReplicationRunResult run = simulate_replica_run(
      switched_yaml(group_keys(", degrade_after: 2s"), fault("l-1", 100, 500)));
  EXPECT_NEAR(run.down_s, 9.0, 1e-9);
  EXPECT_TRUE(run.writes_per_loss.empty());
  // A replica that is cut off from everything loses its session, whatever `max_lag` is.
  EXPECT_NEAR(
      simulate_replica_run(switched_yaml(group_keys(", max_lag: 30s"), fault("l-2", 100, 500)))
          .down_s,
      9.0, 1e-9);
}

TEST(InSyncSet, LosesNoWritesIfClientsReachBothSidesOfAPartition) {
  const auto run = [](const std::string& degrade_after, const std::string& more) {
    return simulate_replica_run(
        switched_yaml(group_keys(", degrade_after: " + degrade_after,
                                 "detection: {heartbeat: {interval: 1s, misses: 10}}" + more),
                      fault("l-1", 100, 500), "  direct: {between: [users, db-1]}\n"));
  };
  // The primary drops its replicas first, or they replace it first.
  EXPECT_NEAR(run("2s", "").down_s, 2.0, 1e-9);
  EXPECT_TRUE(run("2s", "").writes_per_loss.empty());
  EXPECT_NEAR(run("20s", "").down_s, 9.5, 0.5);
  EXPECT_TRUE(run("20s", "").writes_per_loss.empty());
  // Without a majority, the primary cannot change the set.
  EXPECT_NEAR(run("2s", ", quorum: true").down_s, 9.5, 0.5);
  EXPECT_TRUE(run("2s", ", quorum: true").writes_per_loss.empty());
}

TEST(InSyncSet, AControlledShutdownCausesNoWait) {
  for (const char* target : {"db", "z-*"}) {
    const ReplicationRunResult run = simulate_replica_run(fmt::format(
        "nines: 1\ndomains: {{\"z-[1..3]\": {{}}}}\ncomponents:\n  users: {{kind: client}}\n"
        "  db-[1..3]: {{kind: node, domain: {{spread: [z-1, z-2, z-3]}}}}\n"
        "groups: {{db: {{policy: primary_replica, members: db-*, {}}}}}\n"
        "services: {{s: {{from: users, through: db, workload: {{writes: 200/s}}}}}}\n"
        "maintenance: {{patch: {{of: {}, when: {{at: 100s}}, takes: 1min}}}}\n",
        group_keys(", min_replicas: 1"), target));
    EXPECT_EQ(run.down_s, 0.0) << target;
    EXPECT_TRUE(run.writes_per_loss.empty()) << target;
  }
}

TEST(InSyncSet, BlocksOnlyTheShardsOfTheLostMember) {
  // db-3 is in three of the six shards: as the primary of one, and as a replica of two.
  const ReplicationRunResult run = run_set(
      group_keys(", min_replicas: 1", std::string(kSessionTimeout) + ", shards: 6, replicas: 3"),
      fault("db-3", 100, 500), 6);
  EXPECT_NEAR(run.rejected_requests, 9.0 * 200.0 * 3 / 6, 1e-6);
}

/// The writes in flight when the primary fails are the write rate times the response time.
TEST(InSyncSet, WritesWaitForTheFarthestReplicaThatIsLeft) {
  const auto response_time_s = [](const std::string& faults) {
    const SimulatedTopology result = run_topology(
        primary_replica_yaml(
            group_keys(""), faults + fault("db-1", 200, 500),
            "  sw: {kind: switch}\nlinks:\n  up: {between: [users, sw]}\n"
            "  l-1: {between: [sw, db-1]}\n  l-2: {between: [sw, db-2], latency: 10ms}\n"
            "  l-3: {between: [sw, db-3], latency: 30ms}\n",
            "writes: 200/s", 3),
        fixed_runs(1'000.0, 1));
    const Estimate& in_flight = *result.estimates.groups.at(0).unknown_commits_per_year;
    return rescale_to_one_run(in_flight, 1'000.0).value / 200.0;
  };
  EXPECT_NEAR(response_time_s(""), 0.060, 1e-9);
  EXPECT_NEAR(response_time_s(fault("db-2", 100, 500)), 0.060, 1e-9);
  EXPECT_NEAR(response_time_s(fault("db-3", 100, 500)), 0.020, 1e-9);
}

std::string failing_trio_yaml(const std::string& keys) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
      "  db-[1..3]: {{kind: node, failures: {{host: {{mttf: 100d, mttr: 10min}}}}}}\n"
      "groups: {{db: {{policy: primary_replica, members: db-*, {}}}}}\n"
      "services: {{s: {{from: users, through: db, workload: {{writes: 200/s}}}}}}\n",
      keys);
}

TEST(InSyncSet, MakesEachMemberASinglePointOfFailureOnlyIfAllAreRequired) {
  const auto spof_count = [](const std::string& replication) {
    const Topology topology = topology_from_yaml(failing_trio_yaml(group_keys(replication)));
    return analyse_structure(topology, 0, {.max_cut_order = 1}).spofs.size();
  };
  EXPECT_EQ(spof_count(""), 0U);
  EXPECT_EQ(spof_count(", min_replicas: 1"), 0U);
  EXPECT_EQ(spof_count(", min_replicas: 2"), 3U);
}

TEST(InSyncSet, EveryFailureCostsOneTimeoutInTheExactSolution) {
  const std::string yaml = failing_trio_yaml(group_keys(", min_replicas: 1"));
  const ExactSolution solution =
      solve_exact(*compile(topology_from_yaml(yaml), DistributionForm::memoryless), {});
  // A wait ends at the timeout or the repair. Two of three members are down with probability 3 p².
  const double mttf_s = 100 * 86'400.0;
  const double p = 600.0 / mttf_s;
  const double expected = 3 / mttf_s / (1 / 9.0 + 1 / 600.0) + 3 * p * p;
  EXPECT_NEAR(solution.services[0].unavailability, expected, 0.002 * expected);
}

}  // namespace
}  // namespace nines::test::in_sync_set_test
