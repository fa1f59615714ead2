// Tests `log_retention`, `log_full` and `lossy_switchover` of primary-replica groups.
#include <string>
#include <vector>

#include <fmt/format.h>

#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/estimate/single_failures.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"

namespace nines::test::replication_log_test {
namespace {

/// A full resync takes 200 s, and the log holds 100 s of writes.
const char* const kShortLog = "data: 20GB, resync: 100MB/s, log_retention: 100s";

ReplicationRunResult run_pair(const std::string& replication, const std::string& faults,
                              const std::string& more_keys = {}, const std::string& sections = {}) {
  return simulate_replica_run(primary_replica_yaml(
      fmt::format("replication: {{{}}}, {}{}", replication, kPerfectDetection, more_keys), faults,
      sections));
}

TEST(LogRetention, AReplicaThatMissedMoreCannotBePromotedDuringItsResync) {
  const auto down_s = [](double away_s) {
    return run_pair(kShortLog,
                    scripted_fault_yaml("db-2", 100, away_s) + scripted_fault_yaml("db-1", 300, 50))
        .down_s;
  };
  EXPECT_EQ(down_s(99), 0.0);
  EXPECT_NEAR(down_s(101), 50.0, 1e-9);
}

std::vector<std::string> largest_cause(const std::string& yaml) {
  const SimulatedTopology result = run_topology(yaml, fixed_runs(1'000.0, 1));
  return keys_of(result.estimates.services.at(0).downtime_by_cut_set.at(0).causes);
}

TEST(LogRetention, AnOutageDuringAResyncIsAttributedToTheResyncToo) {
  EXPECT_EQ(largest_cause(primary_replica_yaml(
                fmt::format("replication: {{{}}}, {}", kShortLog, kPerfectDetection),
                scripted_fault_yaml("db-2", 100, 150) + scripted_fault_yaml("db-1", 300, 50))),
            (std::vector<std::string>{"db-1", "db-2: resync"}));
}

TEST(LogRetention, AnOutageAfterATotalLossOfDataIsAttributedToTheRestore) {
  const std::string yaml = fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
      "  db-[1..2]: {{kind: node, failures: {{disk: {{time_to_failure: never, time_to_repair: 1h, "
      "destroys_data: true}}}}}}\n"
      "groups: {{db: {{policy: primary_replica, members: db-*, replication: {{{}}}, "
      "backup: {{every: 1d, restore: 5min}}}}}}\n"
      "services: {{s: {{from: users, through: db, workload: {{writes: 200/s}}}}}}\nfaults:\n{}",
      kShortLog,
      scripted_fault_yaml("db-2", 100, 10, ", mode: disk") +
          scripted_fault_yaml("db-1", 120, 10, ", mode: disk"));
  EXPECT_EQ(largest_cause(yaml), std::vector<std::string>{"db: restore"});
}

TEST(LogRetention, AlsoAppliesToABrokenStream) {
  const auto down_s = [](double primary_fails_at_s) {
    return run_pair(kShortLog,
                    scripted_fault_yaml("wan", 100, 150) +
                        scripted_fault_yaml("db-1", primary_fails_at_s, 50),
                    "", kStream)
        .down_s;
  };
  EXPECT_NEAR(down_s(449), 50.0, 1e-9);
  EXPECT_EQ(down_s(451), 0.0);
}

TEST(LogRetention, CountsOnlyTheTimeInWhichWritesAreAccepted) {
  // The primary is down for 60 s of the replica's 150 s.
  EXPECT_NEAR(run_pair(kShortLog, scripted_fault_yaml("db-2", 100, 150) +
                                      scripted_fault_yaml("db-1", 120, 60) +
                                      scripted_fault_yaml("db-1", 300, 50))
                  .down_s,
              60.0, 1e-9);
  EXPECT_NEAR(run_pair(std::string("mode: synchronous, ") + kShortLog,
                       scripted_fault_yaml("db-2", 100, 150))
                  .down_s,
              150.0, 1e-9);
}

TEST(LogRetention, AResyncingReplicaAcknowledgesNothing) {
  for (const char* mode : {"synchronous, acknowledged_by: 1", "in_sync_set, min_replicas: 1"}) {
    const std::string yaml = primary_replica_yaml(
        fmt::format("replication: {{mode: {}, {}}}, {}", mode, kShortLog, kPerfectDetection),
        scripted_fault_yaml("db-2", 100, 150) + scripted_fault_yaml("db-3", 300, 500), "",
        "writes: 200/s", 3);
    EXPECT_NEAR(simulate_replica_run(yaml).down_s, 450.0 - 300.0, 1e-9) << mode;
  }
}

TEST(LogRetention, AnOverloadedStreamFallsOutOfTheLog) {
  // The stream carries half of the writes, so the replica is 100 s behind after 200 s.
  const auto lost_writes = [](double primary_fails_at_s) {
    return run_pair(std::string("bandwidth: 100kB/s, write_size: 1kB, ") + kShortLog,
                    scripted_fault_yaml("db-1", primary_fails_at_s, 2'000),
                    ", stale_promotion: at_once")
        .total_lost_writes();
  };
  EXPECT_NEAR(lost_writes(190), 190.0 * 100.0, 1e-6);
  EXPECT_EQ(lost_writes(210), 0.0);  // no member can be promoted
}

const char* const kKeptLog = "log_retention: 100s, log_full: blocks_writes";

TEST(FullLog, BlocksWritesUntilTheReplicaReturns) {
  EXPECT_EQ(run_pair(kKeptLog, scripted_fault_yaml("db-2", 100, 99)).down_s, 0.0);
  EXPECT_NEAR(run_pair(kKeptLog, scripted_fault_yaml("db-2", 100, 250)).down_s, 150.0, 1e-9);
  // After a failover, the log is kept for the former primary.
  EXPECT_NEAR(run_pair(kKeptLog, scripted_fault_yaml("db-1", 100, 250)).down_s, 150.0, 1e-9);
  // The log is emptied between two absences.
  EXPECT_EQ(run_pair(kKeptLog,
                     scripted_fault_yaml("db-2", 100, 90) + scripted_fault_yaml("db-2", 200, 90))
                .down_s,
            0.0);
}

TEST(FullLog, MakesTheReplicaASinglePointOfFailure) {
  const LazilyCompiledTopology topology(topology_from_yaml(primary_replica_yaml(
      fmt::format("replication: {{{}}}", kKeptLog), scripted_fault_yaml("db-2", 100, 1))));
  const SingleFailureEffects effects = simulate_single_failures(topology).front();
  ASSERT_EQ(effects.spofs.size(), 2U);
  EXPECT_EQ(effects.spofs[1].reason, "the replication log fills up");
}

TEST(FullLog, MatchesTheClosedFormOfTheMarkovChain) {
  const std::string yaml =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  db-1: {kind: node}\n"
      "  db-2: {kind: node, failures: {host: {mttf: 900h, mttr: 100h}}}\n"
      "groups: {db: {policy: primary_replica, members: db-*, replication: {log_retention: 300h, "
      "log_full: blocks_writes}}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 1/s}}}\n";
  const ExactSolution solution =
      solve_exact(*compile(topology_from_yaml(yaml), DistributionForm::memoryless), {});
  // The replica is down 10 % of the time, and the log fills before a quarter of its repairs end.
  EXPECT_NEAR(solution.services[0].unavailability, 0.1 * 0.25, 1e-12);
}

const char* const kPatchWindow = "maintenance: {patch: {of: db, when: {at: 100s}, takes: 1min}}\n";

ReplicationRunResult run_switchover(const std::string& keys, const std::string& faults = {}) {
  std::string yaml = primary_replica_yaml(keys, faults, kPatchWindow);
  if (faults.empty()) yaml.erase(yaml.find("faults:"));
  return simulate_replica_run(yaml);
}

TEST(Switchover, TakesTheFailoverTimeEvenIfFailoversAreManual) {
  const std::string keys =
      "replication: {}, detection: perfect, automatic: 0 %, manual_failover: 1h";
  EXPECT_NEAR(run_switchover(keys + ", failover: 30s").down_s, 30.0, 1e-9);
  const auto warning_count = [](const std::string& group_keys) {
    const std::string yaml =
        primary_replica_yaml(group_keys, scripted_fault_yaml("db-2", 900, 1), kPatchWindow);
    return load_topology("test.yaml", yaml, "").warnings.size();
  };
  EXPECT_EQ(warning_count(keys), 1U);
  EXPECT_EQ(warning_count(keys + ", failover: 0s"), 0U);
}

TEST(LossySwitchover, LosesTheLagHoweverLongItTakes) {
  EXPECT_TRUE(run_switchover("replication: {lag: 500ms}").writes_per_loss.empty());
  for (const double failover_s : {0.0, 0.2, 20.0}) {
    const ReplicationRunResult run = run_switchover(
        fmt::format("replication: {{lag: 500ms, lossy_switchover: true}}, {}, failover: {}s",
                    kPerfectDetection, failover_s));
    EXPECT_NEAR(run.total_lost_writes(), 0.5 * 200.0, 1e-6) << failover_s;
    EXPECT_NEAR(run.down_s, failover_s, 1e-9);
  }
}

TEST(LossySwitchover, LosesTheLagOnceIfThePrimaryFailsMeanwhile) {
  // The switchover begins at 160 s, when the replica is back from its maintenance.
  const ReplicationRunResult run = run_switchover(
      "replication: {lag: 30s, lossy_switchover: true}, detection: perfect, failover: 20s",
      scripted_fault_yaml("db-1", 165, 100));
  EXPECT_NEAR(run.total_lost_writes(), 30.0 * 200.0, 1e-6);
}

TEST(LossySwitchover, LosesNothingIfTheOldPrimaryKeepsItsRole) {
  // The successor fails during the first switchover, so only the second one loses writes.
  const ReplicationRunResult run = run_switchover(
      "replication: {lag: 1s, lossy_switchover: true}, detection: perfect, failover: 20s",
      scripted_fault_yaml("db-2", 165, 100));
  EXPECT_NEAR(run.total_lost_writes(), 200.0, 1e-6);
}

TEST(LossySwitchover, AppliesToAFailback) {
  const ReplicationRunResult run =
      run_pair("lag: 500ms, diverged: rewind, lossy_switchover: true",
               scripted_fault_yaml("db-1", 100, 50), ", failback: automatic, failback_after: 1min");
  ASSERT_EQ(run.writes_per_loss.size(), 2U);
  EXPECT_NEAR(run.writes_per_loss[1], 0.5 * 200.0, 1e-6);
}

}  // namespace
}  // namespace nines::test::replication_log_test
