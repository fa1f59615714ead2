// Tests replicas: stale reads, unknown commits, cascading, `min_replicas` and promotion.
#include "studies/simulation/estimate/estimates.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"

namespace nines::test::replicas_test {
namespace {

// ---- Reads from replicas ------------------------------------------------------------------------

TEST(StaleReads, AreReadsServedByADisconnectedReplica) {
  const std::string load = "reads: 100/s, writes: 20/s";
  const std::string keys = fmt::format("replication: {{}}, reads: any, {}", kPerfectDetection);
  const std::string stream_cut = scripted_fault_yaml("wan", 100, 150);
  const ReplicationRunResult unbounded =
      simulate_replica_run(primary_replica_yaml(keys, stream_cut, kStream, load));
  EXPECT_NEAR(unbounded.stale_reads, 150.0 * 50.0, 1e-6);  // the replica serves half of the reads
  // Once the replica is 40 s behind, the primary serves all reads.
  const ReplicationRunResult bounded = simulate_replica_run(
      primary_replica_yaml(keys + ", max_staleness: 40s", stream_cut, kStream, load));
  EXPECT_NEAR(bounded.stale_reads, 40.0 * 50.0, 1e-6);
  EXPECT_EQ(bounded.rejected_requests, 0.0);
  // If the primary then fails, the stale replica is not promoted. Reads fail too, once the replica
  // is 40 s behind.
  const std::string cut_and_primary_failure = stream_cut + scripted_fault_yaml("db-1", 110, 300);
  const ReplicationRunResult primary_failed = simulate_replica_run(
      primary_replica_yaml(keys + ", max_staleness: 40s", cut_and_primary_failure, kStream, load));
  EXPECT_NEAR(primary_failed.stale_reads, 10.0 * 50.0 + 30.0 * 100.0, 1e-6);
  EXPECT_NEAR(primary_failed.rejected_requests, 300.0 * 20.0 + 270.0 * 100.0, 1e-6);
  // Reads from a connected replica do not count as stale, whatever its lag.
  EXPECT_EQ(simulate_replica_run(
                primary_replica_yaml(
                    fmt::format("replication: {{lag: 5s}}, reads: any, {}", kPerfectDetection),
                    scripted_fault_yaml("db-2", 100, 10), "", load))
                .stale_reads,
            0.0);
}

// ---- Commits with an unknown outcome ------------------------------------------------------------

/// With write rate λ and response time W, λW writes are in flight (Little, "A proof for the queuing
/// formula L = λW", 1961).
TEST(InDoubtCommits, AreTheWritesInFlightWhenThePrimaryFails) {
  const auto unknown_commits = [](const std::string& group, const std::string& faults) {
    const SimulatedTopology result = run_topology(
        "nines: 1\n"
        "components:\n"
        "  users: {kind: client}\n"
        "  here: {kind: switch}\n"
        "  db-[1..3]: {kind: node}\n"
        "links:\n"
        "  u: {between: [users, here], latency: 5ms}\n"
        "  a: {between: [here, db-1]}\n"
        "  b: {between: [here, db-2], latency: 30ms}\n"
        "  c: {between: [here, db-3], latency: 30ms}\n"
        "groups: {g: {members: db-*, " +
            group +
            "}}\n"
            "services: {s: {from: users, through: g, workload: {reads: 500/s, writes: 200/s}}}\n"
            "faults:\n" +
            faults,
        fixed_runs(1'000.0, 1));
    return rescale_to_one_run(*result.estimates.groups.at(0).unknown_commits_per_year, 1'000.0)
        .value;
  };
  const std::string primary_replica = "policy: primary_replica, detection: {delay: {down: 5s}}, ";
  const std::string primary_failure = scripted_fault_yaml("db-1", 100, 50);
  EXPECT_NEAR(
      unknown_commits(primary_replica + "replication: {mode: synchronous}", primary_failure),
      200 * 0.070, 1e-9);
  EXPECT_NEAR(unknown_commits(primary_replica + "replication: {lag: 0s}", primary_failure),
              200 * 0.010, 1e-9);
  EXPECT_EQ(unknown_commits(primary_replica + "replication: {lag: 0s}",
                            scripted_fault_yaml("db-2", 100, 50)),
            0.0);
  const std::string with_leader = "policy: quorum, election: {delay: {takes: 1s}}";
  EXPECT_NEAR(unknown_commits(with_leader, primary_failure), 200 * 0.070,
              1e-9);  // reads in flight do not count
  EXPECT_NEAR(unknown_commits(with_leader + ", read_quorum: 2", primary_failure), 200 * 0.070,
              1e-9);
}

// ---- Cascading replication ----------------------------------------------------------------------

TEST(CascadingReplication, ReplicaFallsBehindWhileItsUpstreamIsDown) {
  // db-3 replicates from db-2, so it falls behind while db-2 is down, even with the primary up.
  const std::string streams = "streams: {chain: {to: db-3, from: db-2}}\n";
  const std::string keys =
      fmt::format("replication: {{}}, stale_promotion: at_once, {}", kPerfectDetection);
  const std::string faults =
      scripted_fault_yaml("db-2", 100, 600) + scripted_fault_yaml("db-1", 190, 500);
  const ReplicationRunResult chained =
      simulate_replica_run(primary_replica_yaml(keys, faults, streams, "writes: 200/s", 3));
  ASSERT_EQ(chained.writes_per_loss.size(), 1U);
  EXPECT_NEAR(chained.writes_per_loss[0], 90.0 * 200.0, 1e-6);
  EXPECT_TRUE(simulate_replica_run(primary_replica_yaml(keys, faults, "", "writes: 200/s", 3))
                  .writes_per_loss.empty());
  // After db-2 is promoted, db-3 keeps replicating from it.
  const ReplicationRunResult upstream_promoted = simulate_replica_run(primary_replica_yaml(
      keys, scripted_fault_yaml("db-1", 100, 800) + scripted_fault_yaml("db-2", 200, 500), streams,
      "writes: 200/s", 3));
  EXPECT_TRUE(upstream_promoted.writes_per_loss.empty());
  EXPECT_EQ(upstream_promoted.rejected_requests, 0.0);
}

TEST(CascadingReplication, LagsAddUpAlongTheChain) {
  // db-1 and db-2 fail together: db-3 lacks db-2's lag plus the lag and delay of its own stream.
  const std::string keys =
      fmt::format("replication: {{lag: 3s}}, stale_promotion: at_once, {}", kPerfectDetection);
  const std::string streams = "streams: {chain: {to: db-3, from: db-2, lag: 4s, delay: 2s}}\n";
  const std::string double_failure =
      scripted_fault_yaml("db-1", 100, 600) + scripted_fault_yaml("db-2", 100, 600);
  const ReplicationRunResult run =
      simulate_replica_run(primary_replica_yaml(keys, double_failure, streams, "writes: 200/s", 3));
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], (3.0 + 4.0 + 2.0) * 200.0, 1e-6);
  // If only the primary fails, db-2 is promoted, and only its 3 s of lag are lost.
  const ReplicationRunResult only_primary_failed = simulate_replica_run(primary_replica_yaml(
      keys, scripted_fault_yaml("db-1", 100, 600), streams, "writes: 200/s", 3));
  EXPECT_NEAR(only_primary_failed.writes_per_loss.at(0), 3.0 * 200.0, 1e-6);
}

// ---- Promotion ----------------------------------------------------------------------------------

TEST(Promotion, WaitsForReplayOfReceivedWrites) {
  const std::string keys = "replication: {}, takeover: 20s, detection: {delay: {down: 10s}}";
  const std::string streams = "streams: {late: {to: db-2, replay: 6min}}\n";
  const ReplicationRunResult run = simulate_replica_run(
      primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 5000), streams), 2000.0);
  EXPECT_NEAR(run.down_s, 10.0 + 20.0 + 360.0, 1e-9);
  EXPECT_TRUE(run.writes_per_loss.empty());
}

// ---- Minimum number of replicas -----------------------------------------------------------------

TEST(MinReplicasToWrite, PrimaryWithoutReplicasRejectsWritesAfterMaxLag) {
  const std::string load = "reads: 100/s, writes: 20/s";
  const std::string keys =
      fmt::format("replication: {{min_replicas: 1, max_lag: 10s}}, {}", kPerfectDetection);
  const ReplicationRunResult stream_cut = simulate_replica_run(
      primary_replica_yaml(keys, scripted_fault_yaml("wan", 100, 150), kStream, load));
  EXPECT_NEAR(stream_cut.rejected_requests, 140.0 * 20.0, 1e-6);
  EXPECT_TRUE(stream_cut.writes_per_loss.empty());
  // An interruption shorter than `max_lag` rejects no writes.
  EXPECT_EQ(simulate_replica_run(
                primary_replica_yaml(keys, scripted_fault_yaml("wan", 100, 9.9), kStream, load))
                .rejected_requests,
            0.0);
  // One of two replicas satisfies `min_replicas: 1`.
  EXPECT_EQ(simulate_replica_run(
                primary_replica_yaml(keys, scripted_fault_yaml("db-2", 100, 150), "", load, 3))
                .rejected_requests,
            0.0);
}

TEST(MinReplicasToWrite, CountsOnlyDirectReplicasThatAreInSync) {
  const std::string load = "reads: 100/s, writes: 20/s";
  // db-3 replicates from db-2, so db-2 is the primary's only direct replica.
  const std::string keys =
      fmt::format("replication: {{min_replicas: 1, max_lag: 10s}}, {}", kPerfectDetection);
  const std::string streams = "streams: {chain: {to: db-3, from: db-2}}\n";
  EXPECT_NEAR(simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-2", 100, 150),
                                                        streams, load, 3))
                  .rejected_requests,
              140.0 * 20.0, 1e-6);
  // A replica does not count until its resync has finished.
  const ReplicationRunResult resyncing = simulate_replica_run(
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  db-[1..2]: {kind: node, failures: {disk: {mttf: 1e9h, mttr: 1h, destroys_data: true}}}\n"
      "groups:\n"
      "  db: {policy: primary_replica, members: db-*, detection: perfect, backup: {every: 1d, "
      "restore: 1h}, replication: {min_replicas: 1, data: 100GB, resync: 1GB/s}}\n"
      "services: {s: {from: users, through: db, workload: {reads: 100/s, writes: 20/s}}}\n"
      "faults: [{at: 100s, component: db-2, mode: disk, for: 50s}]\n");
  EXPECT_NEAR(resyncing.rejected_requests, (50.0 + 100.0 - 10.0) * 20.0, 1e-6);
}

TEST(MinReplicasToWrite, LimitsWritesLostInASplitBrain) {
  // Both sides have clients. The isolated primary accepts writes for 10 s more, and these are lost.
  const auto lost_writes = [](const std::string& replication_keys,
                              const std::string& extra_keys = {}) {
    return simulate_replica_run(
               "nines: 1\n"
               "components:\n"
               "  users: {kind: client}\n"
               "  more: {kind: client}\n"
               "  r-[1..2]: {kind: router}\n"
               "  db-[1..3]: {kind: node}\n"
               "links:\n"
               "  u-1: {between: [users, r-1]}\n"
               "  u-2: {between: [more, r-2]}\n"
               "  trunk: {between: [r-1, r-2]}\n"
               "  l-1: {between: [r-1, db-1]}\n"
               "  l-2: {between: [r-2, db-2]}\n"
               "  l-3: {between: [r-2, db-3]}\n"
               "groups: {db: {policy: primary_replica, members: db-*, replication: {" +
               replication_keys + "}, detection: {heartbeat: {interval: 1s, misses: 5}}" +
               extra_keys +
               "}}\n"
               "services:\n"
               "  s: {from: users, through: db, workload: {writes: 20/s}}\n"
               "  t: {from: more, through: db, workload: {writes: 20/s}}\n"
               "faults: [{at: 100s, component: trunk, for: 300s}]\n")
        .total_lost_writes();
  };
  EXPECT_NEAR(lost_writes("min_replicas: 1"), 10.0 * 20.0, 1e-6);
  EXPECT_NEAR(lost_writes(""), 300.0 * 20.0, 1e-6);
  // With `quorum`, the old primary stops before the majority promotes, unless `goes_on` is set.
  EXPECT_LE(lost_writes("", ", quorum: true"), 6.0 * 20.0);
  EXPECT_NEAR(lost_writes("", ", quorum: true, goes_on: true"), 300.0 * 20.0, 1e-6);
  EXPECT_NEAR(lost_writes("min_replicas: 1", ", quorum: true, goes_on: true"), 10.0 * 20.0, 1e-6);
}

// ---- Backup server that is never promoted -------------------------------------------------------

TEST(WithoutPromotion, WritesToTheBackupServerAreLostAtFailback) {
  const std::string keys =
      fmt::format("replication: {{lag: 5s}}, failback: automatic, {}", kPerfectDetection);
  const std::string no_promotion = keys + ", promotion: none";
  // Unreplicated writes return with the primary. Writes that the backup server accepted are lost.
  const ReplicationRunResult not_promoted = simulate_replica_run(
      primary_replica_yaml(no_promotion, scripted_fault_yaml("db-1", 100, 300)));
  ASSERT_EQ(not_promoted.writes_per_loss.size(), 1U);
  EXPECT_NEAR(not_promoted.writes_per_loss[0], 300.0 * 200.0, 1e-6);
  EXPECT_EQ(not_promoted.loss_times_s[0], 400.0);
  EXPECT_EQ(not_promoted.rejected_requests, 0.0);
  const ReplicationRunResult promoted =
      simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 300)));
  ASSERT_EQ(promoted.writes_per_loss.size(), 1U);
  EXPECT_NEAR(promoted.writes_per_loss[0], 5.0 * 200.0, 1e-6);
  // The backup server also fails, and returns before the primary: still one loss, at failback.
  const ReplicationRunResult both_failed = simulate_replica_run(primary_replica_yaml(
      no_promotion, scripted_fault_yaml("db-1", 100, 300) + scripted_fault_yaml("db-2", 200, 50)));
  ASSERT_EQ(both_failed.writes_per_loss.size(), 1U);
  EXPECT_NEAR(both_failed.writes_per_loss[0], 250.0 * 200.0, 1e-6);
  // After failback the backup server is resynced, and can take over again.
  const ReplicationRunResult twice = simulate_replica_run(primary_replica_yaml(
      no_promotion, scripted_fault_yaml("db-1", 100, 100) + scripted_fault_yaml("db-1", 300, 50)));
  ASSERT_EQ(twice.writes_per_loss.size(), 2U);
  EXPECT_NEAR(twice.writes_per_loss[1], 50.0 * 200.0, 1e-6);
}

TEST(WithoutPromotion, UnreplicatedWritesAreLostOnlyOnce) {
  // The primary stops, then loses its disk. Only its unreplicated writes are lost.
  const std::string text =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  db-[1..2]: {kind: node, failures: {disk: {mttf: 1e9h, mttr: 1h, destroys_data: true}}}\n"
      "groups:\n"
      "  db: {policy: primary_replica, members: db-*, replication: {lag: 1s}, promotion: none, "
      "failback: automatic, detection: perfect, backup: {every: 1d, restore: 1h}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 10/s}}}\n"
      "faults:\n"
      "  - {at: 100s, component: db-1, for: 800s}\n"
      "  - {at: 200s, component: db-1, mode: disk, for: 100s}\n";
  const ReplicationRunResult run = simulate_replica_run(text);
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 10.0, 1e-9);
}

TEST(WithoutPromotion, BackupServerKeepsItsWritesIfThePrimaryLosesItsData) {
  const std::string text =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  db-[1..2]: {kind: node, failures: {disk: {mttf: 1e9h, mttr: 1h, destroys_data: true}}}\n"
      "groups:\n"
      "  db: {policy: primary_replica, members: db-*, replication: {lag: 5s}, promotion: none, "
      "failback: automatic, detection: perfect, backup: {every: 1d, restore: 1h}}\n"
      "services: {s: {from: users, through: db, workload: {writes: 200/s}}}\n"
      "faults: [{at: 100s, component: db-1, mode: disk, for: 300s}]\n";
  const ReplicationRunResult run = simulate_replica_run(text);
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 5.0 * 200.0, 1e-6);
  EXPECT_EQ(run.total_data_loss_count, 0);
}

}  // namespace
}  // namespace nines::test::replicas_test
