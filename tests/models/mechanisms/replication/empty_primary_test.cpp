// Tests a primary that loses its data and restarts empty before its failure is detected.
#include "studies/simulation/exact/exact.hpp"
#include "tests/models/replica_fixtures.hpp"

namespace nines::test::empty_primary_test {
namespace {

/// Simulates a database pair with 200 writes/s whose primary loses its data at 100 s and restarts
/// `outage_s` later. The default `detection` takes 19 to 20 s.
ReplicationRunResult run_with_wiped_primary(
    double outage_s, const std::string& replication,
    const std::string& detection = "heartbeat: {interval: 1s, misses: 20}") {
  return simulate_replica_run(fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
      "  db-[1..2]: {{kind: node, failures: {{disk: {{time_to_failure: never, time_to_repair: 1h, "
      "destroys_data: true}}}}}}\n"
      "groups:\n  db: {{policy: primary_replica, members: db-*, replication: {{{}}}, detection: "
      "{{{}}}, takeover: 1s, backup: {{every: 1d, restore: 60s}}}}\n"
      "services: {{s: {{from: users, through: db, workload: {{writes: 200/s}}}}}}\n"
      "faults:\n{}",
      replication, detection, scripted_fault_yaml("db-1", 100, outage_s, ", mode: disk")));
}

/// Redis documentation, "Replication": a master without persistence that restarts automatically
/// comes back empty, and its replicas then copy the empty data set.
TEST(EmptyPrimary, WipesItsReplicasIfItReturnsBeforeDetection) {
  for (const char* detection : {"heartbeat: {interval: 1s, misses: 20}", "delay: {down: 20s}",
                                "health_check: {interval: 10s, timeout: 1s, fall: 3}"}) {
    const ReplicationRunResult run = run_with_wiped_primary(14, "lag: 10ms", detection);
    EXPECT_EQ(run.total_data_loss_count, 1);
    ASSERT_EQ(run.writes_per_loss.size(), 1U);
    EXPECT_NEAR(run.writes_per_loss[0], 200.0 * 100.0, 1e-6);
    EXPECT_NEAR(run.down_s, 14.0 + 60.0, 1e-9);  // outage plus restore from backup
  }
}

TEST(EmptyPrimary, IsReplacedIfItsFailureIsDetectedFirst) {
  const ReplicationRunResult run = run_with_wiped_primary(30, "lag: 10ms");
  EXPECT_EQ(run.total_data_loss_count, 0);
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 2.0, 1e-6);
  EXPECT_NEAR(run.down_s, 20.5, 0.5);
}

/// PostgreSQL does not start without its data, and synchronous replicas keep acknowledged writes.
TEST(EmptyPrimary, FailsOverIfSoConfiguredOrReplicationIsSynchronous) {
  const ReplicationRunResult postgres =
      run_with_wiped_primary(14, "lag: 10ms, empty_primary: replaced");
  EXPECT_EQ(postgres.total_data_loss_count, 0);
  EXPECT_NEAR(postgres.writes_per_loss.at(0), 2.0, 1e-6);
  EXPECT_NEAR(postgres.down_s, 20.5, 0.5);
  const ReplicationRunResult synchronous =
      run_with_wiped_primary(14, "mode: synchronous, degrade_after: 0s");
  EXPECT_EQ(synchronous.total_data_loss_count, 0);
  EXPECT_TRUE(synchronous.writes_per_loss.empty());
}

/// A disk repair takes hours, so by default the primary is not assumed to return before detection.
TEST(EmptyPrimary, IsReplacedByDefaultIfRepairsAreSlow) {
  std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  db-[1..2]: {kind: node, failures: {disk: "
      "{mttf: 30d, mttr: 12h, destroys_data: true}}}\ngroups:\n  db: {policy: primary_replica, "
      "members: db-*, replication: {lag: 10ms}, detection: {heartbeat: {interval: 10s, misses: "
      "30}}, backup: {every: 1d, restore: 1h}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 1/s}}}\n";
  const auto data_losses_per_second = [](const std::string& topology_text) {
    return solve_exact(*compile(topology_from_yaml(topology_text), DistributionForm::memoryless),
                       {})
        .groups[0]
        .data_losses_per_s.value();
  };
  const double default_losses_per_s = data_losses_per_second(text);
  text.replace(text.find("lag: 10ms"), 9, "lag: 10ms, empty_primary: replaced");
  EXPECT_DOUBLE_EQ(default_losses_per_s, data_losses_per_second(text));
}

/// The empty primary of a shard counts as failed, even though its replicas can reach it again.
TEST(EmptyPrimary, IsReplacedInAShardedGroup) {
  for (const char* replication_keys :
       {"mode: semi_synchronous", "lag: 10ms, empty_primary: replaced"}) {
    const ReplicationRunResult run = simulate_replica_run(fmt::format(
        "nines: 1\ncomponents:\n  users: {{kind: client}}\n  r-[1..6]: {{kind: node, failures: "
        "{{disk: {{time_to_failure: never, time_to_repair: 1h, destroys_data: true}}}}}}\n"
        "groups:\n  g: {{policy: primary_replica, members: r-*, shards: 3, copies: 2, voters: "
        "primaries, replication: {{{}}}, detection: {{heartbeat: {{interval: 1s, misses: 20}}}}, "
        "takeover: 1s, backup: {{every: 1d, restore: 60s}}}}\n"
        "services: {{s: {{from: users, through: g, workload: {{writes: 30/s}}}}}}\nfaults:\n{}",
        replication_keys, scripted_fault_yaml("r-1", 100, 5, ", mode: disk")));
    EXPECT_EQ(run.total_data_loss_count, 0) << replication_keys;
    EXPECT_NEAR(run.down_s, 20.5, 0.5) << replication_keys;
  }
}

/// A quorum group elects only a leader whose log is complete.
TEST(EmptyPrimary, CausesNoDataLossInAQuorumGroup) {
  const ReplicationRunResult run = simulate_replica_run(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  n-[1..3]: {kind: node, failures: {disk: {time_to_failure: never, time_to_repair: 1h, "
      "destroys_data: true}}}\n"
      "groups:\n  g: {policy: quorum, members: n-*, election: {delay: {takes: 12s}}, recovery: "
      "1h}\n"
      "services: {s: {from: users, through: g, workload: {writes: 200/s}}}\n"
      "faults:\n" +
      scripted_fault_yaml("n-1", 100, 5, ", mode: disk"));
  EXPECT_EQ(run.total_data_loss_count, 0);
  EXPECT_TRUE(run.writes_per_loss.empty());
  EXPECT_NEAR(run.down_s, 12.0, 1e-9);
}

}  // namespace
}  // namespace nines::test::empty_primary_test
