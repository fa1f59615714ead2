// Tests primary-replica replication: lost writes, backlogs, and which replica may be promoted.
#include <cmath>
#include <random>

#include <fmt/format.h>

#include "engine/run/simulator.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"
#include "tests/support/kolmogorov.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::test::replication_test {
namespace {

// ---- Unsent writes -----------------------------------------------------------------------------

TEST(LostWrites, EqualTheConstantLagTimesTheWriteRate) {
  const std::string keys = "replication: {lag: 5s}, detection: {delay: {down: 60s}}";
  const ReplicationRunResult run =
      simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 500)));
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 5.0 * 200.0, 1e-9);
  EXPECT_EQ(run.loss_times_s[0], 160.0);  // at the promotion
  // The loss is capped by the writes acknowledged since the primary started: here 3 s of them.
  const ReplicationRunResult early_failure =
      simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-1", 3, 500)));
  EXPECT_NEAR(early_failure.writes_per_loss[0], 3.0 * 200.0, 1e-9);
}

TEST(LostWrites, FollowTheDistributionOfTheLag) {
  std::mt19937_64 random(7);
  for (const double up_s : {100.0, 4.0}) {
    std::exponential_distribution<double> lag(1.0 / 5.0);
    std::vector<double> expected;
    for (int i = 0; i < 20'000; ++i) expected.push_back(200.0 * std::min(up_s, lag(random)));
    std::vector<double> simulated;
    const std::string keys =
        fmt::format("replication: {{lag: exponential(mean=5s)}}, {}", kPerfectDetection);
    for (const ReplicationRunResult& run : simulate_replica_runs(
             primary_replica_yaml(keys, scripted_fault_yaml("db-1", up_s, 500)), 20'000)) {
      simulated.push_back(run.writes_per_loss.front());
    }
    EXPECT_LT(ks_distance(expected, simulated),
              ks_critical_value(expected.size(), simulated.size(), 1e-3))
        << up_s;
  }
}

TEST(LostWrites, AreAvoidedIfThePrimaryReturnsBeforeDetection) {
  const std::string keys = "replication: {lag: 5s}, detection: {delay: {down: 60s}}";
  EXPECT_TRUE(simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 30)))
                  .writes_per_loss.empty());
  // The primary returns after it was declared failed, during the failover: unsent writes are lost.
  const std::string slow_failover = keys + ", takeover: 30s";
  EXPECT_EQ(simulate_replica_run(
                primary_replica_yaml(slow_failover, scripted_fault_yaml("db-1", 100, 70)))
                .writes_per_loss.size(),
            1U);
}

TEST(DivergedPrimary, NeedsAFullResyncUnlessItRewinds) {
  // Resyncing 100 GB at 100 MB/s takes 1,000 s, so there is no replica when db-2 fails at 500 s.
  const auto keys = [](const char* diverged) {
    return fmt::format("replication: {{lag: 5s, data: 100GB, resync: 100MB/s, diverged: {}}}, {}",
                       diverged, kPerfectDetection);
  };
  const std::string faults =
      scripted_fault_yaml("db-1", 100, 50) + scripted_fault_yaml("db-2", 500, 2'000);
  const ReplicationRunResult full =
      simulate_replica_run(primary_replica_yaml(keys("full"), faults), 4'000);
  EXPECT_EQ(full.writes_per_loss.size(), 1U);
  EXPECT_NEAR(full.down_s, 2'000.0, 1e-6);  // db-1 cannot be promoted during its resync
  const ReplicationRunResult rewound =
      simulate_replica_run(primary_replica_yaml(keys("rewind"), faults), 4'000);
  EXPECT_EQ(rewound.writes_per_loss.size(), 2U);
  EXPECT_EQ(rewound.down_s, 0.0);
}

// ---- Writes in transit -------------------------------------------------------------------------

TEST(LostWrites, IncludeWritesStillInTransitAtPromotion) {
  for (const double failover_ms : {0.0, 30.0, 70.0, 99.0, 100.0, 150.0}) {
    const std::string keys = fmt::format("replication: {{delay: 100ms}}, takeover: {}ms, {}",
                                         failover_ms, kPerfectDetection);
    const ReplicationRunResult run =
        simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 500)));
    const double expected = 200.0 * std::max(0.0, 0.1 - failover_ms / 1'000.0);
    EXPECT_NEAR(run.total_lost_writes(), expected, 1e-6) << failover_ms;
  }
}

TEST(LostWrites, AreTheSumOfUnsentAndInTransitWrites) {
  const std::string keys =
      fmt::format("replication: {{lag: 2s, delay: 100ms}}, takeover: 30ms, {}", kPerfectDetection);
  const ReplicationRunResult run =
      simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 500)));
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 200.0 * (2.0 + 0.07), 1e-6);
}

// ---- Replication backlog -----------------------------------------------------------------------

TEST(ReplicationBacklog, GrowsWhileTheStreamIsDown) {
  // The stream is down for 120 s. The primary fails after 90 s, and the stale replica is promoted.
  const std::string keys =
      fmt::format("replication: {{}}, stale_promotion: at_once, {}", kPerfectDetection);
  const ReplicationRunResult run = simulate_replica_run(primary_replica_yaml(
      keys, scripted_fault_yaml("wan", 100, 120) + scripted_fault_yaml("db-1", 190, 500), kStream));
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 90.0 * 200.0, 1e-6);
}

TEST(ReplicationBacklog, ShrinksAtTheRateOfTheSpareBandwidth) {
  // 200 writes/s of 1 MB over 300 MB/s: a backlog of 120 s clears in 120 * 200 / 100 s.
  const std::string keys = fmt::format(
      "replication: {{bandwidth: 300MB/s, write_size: 1MB}}, stale_promotion: at_once, {}",
      kPerfectDetection);
  const double caught_up_s = 220.0 + 120.0 * 200.0 / (300.0 - 200.0);
  for (const double failure_s : {220.0 + 60.0, 220.0 + 239.0, caught_up_s + 0.001}) {
    const ReplicationRunResult run = simulate_replica_run(primary_replica_yaml(
        keys, scripted_fault_yaml("wan", 100, 120) + scripted_fault_yaml("db-1", failure_s, 500),
        kStream));
    EXPECT_NEAR(run.total_lost_writes(), std::max(0.0, 100.0 * (caught_up_s - failure_s)), 1e-6)
        << failure_s;
  }
}

TEST(ReplicationBacklog, GrowsWhileWritesExceedTheBandwidth) {
  const std::string keys = fmt::format(
      "replication: {{bandwidth: 150MB/s, write_size: 1MB}}, stale_promotion: at_once, {}",
      kPerfectDetection);
  const ReplicationRunResult run =
      simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 500)));
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 100.0 * 50.0, 1e-6);
}

TEST(StalePromotion, IsDisabledImmediateOrDelayedAsConfigured) {
  // The replica is down and misses 100 s of writes. The primary fails before the replica returns.
  const std::string faults =
      scripted_fault_yaml("db-2", 100, 150) + scripted_fault_yaml("db-1", 200, 400);
  const auto keys = [](const char* stale_promotion) {
    return fmt::format("replication: {{}}, stale_promotion: {}, {}", stale_promotion,
                       kPerfectDetection);
  };
  const ReplicationRunResult never =
      simulate_replica_run(primary_replica_yaml(keys("never"), faults));
  EXPECT_TRUE(never.writes_per_loss.empty());
  EXPECT_NEAR(never.down_s, 400.0, 1e-9);
  const ReplicationRunResult at_once =
      simulate_replica_run(primary_replica_yaml(keys("at_once"), faults));
  ASSERT_EQ(at_once.writes_per_loss.size(), 1U);
  EXPECT_NEAR(at_once.writes_per_loss[0], 100.0 * 200.0, 1e-6);
  EXPECT_NEAR(at_once.down_s, 50.0, 1e-9);
  const ReplicationRunResult after_60s =
      simulate_replica_run(primary_replica_yaml(keys("{after: 60s}"), faults));
  EXPECT_NEAR(after_60s.writes_per_loss.at(0), 100.0 * 200.0, 1e-6);
  EXPECT_NEAR(after_60s.down_s, 110.0, 1e-9);
  const ReplicationRunResult after_500s =
      simulate_replica_run(primary_replica_yaml(keys("{after: 500s}"), faults));
  EXPECT_TRUE(after_500s.writes_per_loss.empty());
}

TEST(StalePromotion, PromotesOnlyWithinTheLagLimit) {
  const auto keys = [](const char* lag, const char* within) {
    return fmt::format("replication: {{lag: {}}}, stale_promotion: {{within: {}}}, {}", lag, within,
                       kPerfectDetection);
  };
  // The replica misses 100 s of writes, and returns 50 s after the primary fails.
  const std::string faults =
      scripted_fault_yaml("db-2", 100, 150) + scripted_fault_yaml("db-1", 200, 400);
  const ReplicationRunResult allowed =
      simulate_replica_run(primary_replica_yaml(keys("0s", "101s"), faults));
  ASSERT_EQ(allowed.writes_per_loss.size(), 1U);
  EXPECT_NEAR(allowed.writes_per_loss[0], 100.0 * 200.0, 1e-6);
  EXPECT_NEAR(allowed.down_s, 50.0, 1e-9);
  const ReplicationRunResult too_stale =
      simulate_replica_run(primary_replica_yaml(keys("0s", "99s"), faults));
  EXPECT_TRUE(too_stale.writes_per_loss.empty());
  EXPECT_NEAR(too_stale.down_s, 400.0, 1e-9);

  // A replica whose constant lag exceeds the limit is never promoted.
  const std::string primary_fault = scripted_fault_yaml("db-1", 100, 500);
  EXPECT_NEAR(simulate_replica_run(primary_replica_yaml(keys("2s", "1s"), primary_fault)).down_s,
              500.0, 1e-9);
  EXPECT_NEAR(simulate_replica_run(primary_replica_yaml(keys("2s", "3s"), primary_fault))
                  .writes_per_loss.at(0),
              2.0 * 200.0, 1e-9);

  // With a random lag X, promotion has probability P(X <= 5 s) and loses E[X | X <= 5 s] of writes.
  const int runs = 20'000;
  double promoted = 0.0;
  double lost = 0.0;
  for (const ReplicationRunResult& run : simulate_replica_runs(
           primary_replica_yaml(keys("exponential(mean=5s)", "5s"), primary_fault), runs)) {
    if (run.writes_per_loss.empty()) continue;
    promoted += 1.0;
    lost += run.writes_per_loss[0];
  }
  const double p_promoted = 1.0 - std::exp(-1.0);
  EXPECT_NEAR(promoted / runs, p_promoted, 5.0 * std::sqrt(p_promoted * (1 - p_promoted) / runs));
  const double mean_s = 5.0 * (1.0 - 2.0 * std::exp(-1.0)) / p_promoted;
  EXPECT_NEAR(lost / promoted, 200.0 * mean_s, 200.0 * 5.0 * 1.5 / std::sqrt(promoted));
}

TEST(StalePromotion, MeasuresTheLagOfAFormerPrimaryFromTheFailover) {
  const auto down_s = [](const std::string& earlier_faults, double lag_s) {
    const std::string keys =
        fmt::format("replication: {{}}, stale_promotion: {{within: 100s}}, {}", kPerfectDetection);
    // db-1 returns 200 s after it fails, while db-2 is down for 300 s.
    const std::string faults = earlier_faults + scripted_fault_yaml("db-1", 1'000, 200) +
                               scripted_fault_yaml("db-2", 1'000 + lag_s, 300);
    return simulate_replica_run(primary_replica_yaml(keys, faults), 2'000).down_s;
  };
  EXPECT_NEAR(down_s("", 99), 101.0, 1e-9);
  EXPECT_NEAR(down_s("", 101), 300.0, 1e-9);
  // db-1 was promoted before with a lag of 60 s, after an outage of 40 s.
  const std::string earlier =
      scripted_fault_yaml("db-1", 100, 100) + scripted_fault_yaml("db-2", 160, 100);
  EXPECT_NEAR(down_s(earlier, 99), 40.0 + 101.0, 1e-9);
  EXPECT_NEAR(down_s(earlier, 101), 40.0 + 300.0, 1e-9);
}

TEST(StalePromotion, PicksTheMostUpToDateReplica) {
  // db-2 misses 300 s of writes and db-3 only the last 100 s, so db-3 is promoted. Any other writes
  // that db-2 still lacks are lost if it is promoted next.
  const std::string keys =
      fmt::format("replication: {{}}, stale_promotion: at_once, {}", kPerfectDetection);
  const std::string faults =
      scripted_fault_yaml("db-2", 100, 302) + scripted_fault_yaml("db-3", 300, 101) +
      scripted_fault_yaml("db-1", 400, 500) + scripted_fault_yaml("db-3", 403, 500);
  const ReplicationRunResult run =
      simulate_replica_run(primary_replica_yaml(keys, faults, "", "writes: 200/s", 3));
  // db-3 returns at 401 s. db-2 returns at 402 s and has caught up when db-3 fails.
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 100.0 * 200.0, 1e-6);
  // With its stream down from 90 s, db-2 lacks all later writes that db-3 had or accepted.
  const ReplicationRunResult stream_down = simulate_replica_run(primary_replica_yaml(
      keys, faults + scripted_fault_yaml("wan", 90, 800), kStream, "writes: 200/s", 3));
  ASSERT_EQ(stream_down.writes_per_loss.size(), 2U);
  EXPECT_NEAR(stream_down.writes_per_loss[0], 100.0 * 200.0, 1e-6);
  EXPECT_NEAR(stream_down.writes_per_loss[1], (400.0 - 90.0 - 100.0 + 2.0) * 200.0, 1e-6);
}

// ---- Synchronous replication -------------------------------------------------------------------

TEST(SynchronousReplication, RejectsWritesInsteadOfLosingThem) {
  const std::string keys = fmt::format("replication: {{mode: synchronous}}, {}", kPerfectDetection);
  // The primary rejects writes while its replica is down.
  const ReplicationRunResult replica_down =
      simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-2", 100, 50)));
  EXPECT_NEAR(replica_down.rejected_requests, 50.0 * 200.0, 1e-6);
  // A promoted replica also rejects writes while the former primary is down.
  const ReplicationRunResult promoted =
      simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 50)));
  EXPECT_NEAR(promoted.rejected_requests, 50.0 * 200.0, 1e-6);
  EXPECT_TRUE(promoted.writes_per_loss.empty());
  // No write was acknowledged while the replica was down, so it can be promoted on its return.
  const ReplicationRunResult both_down = simulate_replica_run(primary_replica_yaml(
      keys, scripted_fault_yaml("db-2", 100, 50) + scripted_fault_yaml("db-1", 120, 100)));
  EXPECT_TRUE(both_down.writes_per_loss.empty());
  EXPECT_NEAR(both_down.down_s, 120.0, 1e-9);
}

TEST(SynchronousReplication, CanRequireOnlyOneOfTwoAcknowledgements) {
  const std::string one_ack =
      fmt::format("replication: {{mode: synchronous, acknowledged_by: 1}}, {}", kPerfectDetection);
  EXPECT_EQ(simulate_replica_run(primary_replica_yaml(one_ack, scripted_fault_yaml("db-2", 100, 50),
                                                      "", "writes: 200/s", 3))
                .rejected_requests,
            0.0);
  const std::string all_acks =
      fmt::format("replication: {{mode: synchronous}}, {}", kPerfectDetection);
  EXPECT_NEAR(
      simulate_replica_run(primary_replica_yaml(all_acks, scripted_fault_yaml("db-2", 100, 50), "",
                                                "writes: 200/s", 3))
          .rejected_requests,
      50.0 * 200.0, 1e-6);
  EXPECT_NEAR(simulate_replica_run(primary_replica_yaml(one_ack,
                                                        scripted_fault_yaml("db-2", 100, 50) +
                                                            scripted_fault_yaml("db-3", 110, 20),
                                                        "", "writes: 200/s", 3))
                  .rejected_requests,
              20.0 * 200.0, 1e-6);
}

TEST(SynchronousReplication, DegradesToAsynchronousAfterATimeout) {
  const std::string keys = fmt::format(
      "replication: {{mode: synchronous, degrade_after: 10s}}, stale_promotion: at_once, {}",
      kPerfectDetection);
  const ReplicationRunResult replica_down =
      simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-2", 100, 50)));
  EXPECT_NEAR(replica_down.rejected_requests, 10.0 * 200.0, 1e-6);
  // Writes that the degraded primary accepted alone are lost if the replica is then promoted.
  const ReplicationRunResult stale = simulate_replica_run(primary_replica_yaml(
      keys, scripted_fault_yaml("db-2", 100, 150) + scripted_fault_yaml("db-1", 200, 400)));
  ASSERT_EQ(stale.writes_per_loss.size(), 1U);
  EXPECT_NEAR(stale.writes_per_loss[0], 90.0 * 200.0, 1e-6);
  // Semi-synchronous replication degrades in the same way, after MySQL's timeout of 10 s.
  const std::string semi_synchronous =
      fmt::format("replication: {{mode: semi_synchronous}}, {}", kPerfectDetection);
  EXPECT_NEAR(simulate_replica_run(
                  primary_replica_yaml(semi_synchronous, scripted_fault_yaml("db-2", 100, 50)))
                  .rejected_requests,
              10.0 * 200.0, 1e-6);
}

TEST(SynchronousReplication, WaitsForAHungReplicaOnlyIfConfigured) {
  const auto down_s = [](const char* effect, const char* extra_keys) {
    const std::string keys =
        fmt::format("replication: {{mode: synchronous, degrade_after: 5s{}}}, {}", extra_keys,
                    kPerfectDetection);
    return simulate_replica_run(
               primary_replica_yaml(keys, scripted_fault_yaml("db-2", 100, 600,
                                                              fmt::format(", effect: {}", effect))))
        .down_s;
  };
  EXPECT_NEAR(down_s("crash", ""), 5.0, 1e-9);
  EXPECT_NEAR(down_s("hang", ""), 5.0, 1e-9);
  EXPECT_NEAR(down_s("crash", ", waits_for_hung: true"), 5.0, 1e-9);
  EXPECT_NEAR(down_s("hang", ", waits_for_hung: true"), 600.0, 1e-9);
}

TEST(SynchronousReplication, StreamFailureStopsWritesButNotReads) {
  const std::string keys = fmt::format("replication: {{mode: synchronous}}, {}", kPerfectDetection);
  const std::string yaml = primary_replica_yaml(keys, scripted_fault_yaml("wan", 100, 50), kStream,
                                                "reads: 100/s, writes: 200/s");
  EXPECT_NEAR(simulate_replica_run(yaml, 1'000, 1).rejected_requests, 0.0, 1e-9);
  EXPECT_NEAR(simulate_replica_run(yaml, 1'000, 2).rejected_requests, 50.0 * 200.0, 1e-6);
}

TEST(SynchronousReplication, MakesEachMemberASinglePointOfFailureForWrites) {
  const auto spof_count = [](const std::string& mode) {
    std::string yaml =
        primary_replica_yaml(fmt::format("replication: {{{}}}, {}", mode, kPerfectDetection), "");
    yaml.erase(yaml.find("faults:"));
    yaml.replace(yaml.find("{kind: node}"), 12,
                 "{kind: node, failures: {f: {mttf: 90d, mttr: 4h}}}");
    const Topology topology = topology_from_yaml(yaml);
    return analyse_structure(topology, 0, {.max_cut_order = 1}).spofs.size();
  };
  EXPECT_EQ(spof_count("mode: synchronous"), 2U);
  EXPECT_EQ(spof_count("mode: synchronous, degrade_after: 10s"), 0U);
  EXPECT_EQ(spof_count("mode: asynchronous"), 0U);
}

TEST(SynchronousReplica, IsPromotedBeforeAnAsynchronousOne) {
  const std::string keys = fmt::format("replication: {{lag: 5s}}, {}", kPerfectDetection);
  const ReplicationRunResult run = simulate_replica_run(
      primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 500),
                           "streams: {near: {to: db-3, mode: synchronous}}\n", "writes: 200/s", 3));
  EXPECT_TRUE(run.writes_per_loss.empty());
}

/// With or without network links, a promoted replica serves reads even while it must reject writes.
TEST(SynchronousReplica, IsPromotedToServeReadsWithOrWithoutLinks) {
  for (const char* links : {"",
                            "links: {u: {between: [users, sw]}, a: {between: [sw, db-1]}, b: "
                            "{between: [sw, db-2]}}\n"}) {
    const std::string yaml =
        "nines: 1\n"
        "components:\n"
        "  users: {kind: client}\n"
        "  db-[1..2]: {kind: node}\n" +
        std::string(*links != 0 ? "  sw: {kind: switch}\n" : "") + links +
        "groups: {db: {policy: primary_replica, members: db-*, replication: {mode: synchronous}, "
        "detection: {delay: {down: 10s}}}}\n"
        "services: {s: {from: users, through: db, workload: {reads: 5/s, writes: 2/s}}}\n"
        "faults:\n" +
        scripted_fault_yaml("db-1", 100, 100);
    EXPECT_NEAR(simulate_replica_runs(yaml, 1, 1000, 1)[0].down_s, 10.0, 1e-9) << links;   // reads
    EXPECT_NEAR(simulate_replica_runs(yaml, 1, 1000, 2)[0].down_s, 100.0, 1e-9) << links;  // writes
  }
}

// ---- Periodic snapshots ------------------------------------------------------------------------

TEST(PeriodicReplication, LosesWritesSinceTheLastDeliveredSnapshot) {
  const std::string keys =
      fmt::format("replication: {{mode: periodic, every: 100s, ship: 20s}}, {}", kPerfectDetection);
  for (const auto& [failure_s, snapshot_s] : std::vector<std::pair<double, double>>{
           {50, 0}, {110, 0}, {119.9, 0}, {120.1, 100}, {199, 100}, {210, 100}, {225, 200}}) {
    const ReplicationRunResult run = simulate_replica_run(
        primary_replica_yaml(keys, scripted_fault_yaml("db-1", failure_s, 500)));
    ASSERT_EQ(run.writes_per_loss.size(), 1U);
    EXPECT_NEAR(run.writes_per_loss[0], 200.0 * (failure_s - snapshot_s), 1e-6) << failure_s;
  }
}

// ---- Destroyed data ----------------------------------------------------------------------------

std::string pair_with_disks_yaml(const std::string& keys, const std::string& faults) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  db-[1..2]: {{kind: node, failures: {{disk: {{mttf: 1000000000y, mttr: 1h, "
      "destroys_data: true}}}}}}\n"
      "groups:\n"
      "  db: {{policy: primary_replica, members: db-*, {}, {}}}\n"
      "services: {{s: {{from: users, through: db, workload: {{writes: 200/s}}}}}}\n"
      "faults:\n{}",
      keys, kPerfectDetection, faults);
}

TEST(DiskLoss, ReplicaCannotBePromotedUntilItsResyncEnds) {
  const std::string keys =
      "replication: {mode: synchronous, degrade_after: 0s, data: 10GB, "
      "resync: 100MB/s}";
  const std::string disk = ", mode: disk";
  // db-2 loses its disk at 100 s, is repaired at 110 s and finishes its resync at 210 s.
  const ReplicationRunResult early = simulate_replica_run(pair_with_disks_yaml(
      keys, scripted_fault_yaml("db-2", 100, 10, disk) + scripted_fault_yaml("db-1", 150, 300)));
  EXPECT_NEAR(early.down_s, 300.0, 1e-9);
  const ReplicationRunResult late = simulate_replica_run(pair_with_disks_yaml(
      keys, scripted_fault_yaml("db-2", 100, 10, disk) + scripted_fault_yaml("db-1", 211, 300)));
  EXPECT_EQ(late.down_s, 0.0);
  EXPECT_EQ(early.total_data_loss_count + late.total_data_loss_count, 0);
}

TEST(DiskLoss, OnThePrimaryLetsAStaleReplicaBePromoted) {
  // A stale replica waits until the primary returns and shows that its disk is lost.
  const std::string keys = "replication: {}";
  const ReplicationRunResult run = simulate_replica_run(
      pair_with_disks_yaml(keys, scripted_fault_yaml("db-2", 100, 150) +
                                     scripted_fault_yaml("db-1", 200, 400, ", mode: disk")));
  ASSERT_EQ(run.writes_per_loss.size(), 1U);
  EXPECT_NEAR(run.writes_per_loss[0], 100.0 * 200.0, 1e-6);
  EXPECT_NEAR(run.down_s, 400.0, 1e-9);
}

TEST(DiskLoss, OnAllMembersLosesWritesSinceTheLastBackup) {
  const std::string keys = "replication: {}, backup: {every: 300s, restore: 60s}";
  const std::string disk = ", mode: disk";
  const ReplicationRunResult run = simulate_replica_run(pair_with_disks_yaml(
      keys,
      scripted_fault_yaml("db-1", 400, 50, disk) + scripted_fault_yaml("db-2", 420, 50, disk)));
  EXPECT_EQ(run.total_data_loss_count, 1);
  ASSERT_FALSE(run.writes_per_loss.empty());
  // Writes from the backup (300 s) to the second disk loss (420 s) are lost. The 60 s restore
  // starts when db-1 is repaired.
  EXPECT_NEAR(run.writes_per_loss.back(), 120.0 * 200.0, 1e-6);
  EXPECT_NEAR(run.down_s, 450.0 + 60.0 - 420.0, 1e-9);
}

/// Each disk failure causes downtime for the repair and the restore, and loses half a backup
/// interval of writes on average. The new disk already ages during the restore.
TEST(DiskLoss, SingleMemberIsRestoredFromTheBackup) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  u: {kind: client}\n"
      "  db: {kind: node, failures: {disk: {mttf: 100h, mttr: 1h, destroys_data: true}}}\n"
      "groups:\n  g: {policy: primary_replica, members: db, replication: {lag: 1s},\n"
      "      backup: {every: 1h, restore: 2min}}\n"
      "services: {s: {from: u, through: g, workload: {writes: 1/s}}}\n",
      fixed_runs(kYear_s, 128));
  // A second disk failure during the 2 min restore changes the result by less than 0.1 %.
  expect_agrees(result.service().unavailability, 62.0 / (6000.0 + 60.0), "unavailability");
  expect_agrees(result.estimates.groups[0].losses->writes_per_loss->mean_s, 1800.0,
                "writes of a loss");
}

// ---- Failback and split brain ------------------------------------------------------------------

TEST(Failback, LosesNoWrites) {
  const std::string keys = fmt::format(
      "replication: {{lag: 5s}}, failback: automatic, failback_takes: 3s, {}", kPerfectDetection);
  const ReplicationRunResult run =
      simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 100)));
  ASSERT_EQ(run.writes_per_loss.size(), 1U);  // at the failover, not at the failback
  EXPECT_EQ(run.loss_times_s[0], 100.0);
  EXPECT_NEAR(run.down_s, 3.0, 1e-9);
}

const char* const kTwoSitesYaml =
    "nines: 1\n"
    "components:\n"
    "  users: {{kind: client}}\n"
    "  r-[1..2]: {{kind: router}}\n"
    "  db-[1..2]: {{kind: node}}\n"
    "links:\n"
    "  isp: {{between: [users, r-{}]}}\n"
    "  l-1: {{between: [r-1, db-1]}}\n"
    "  l-2: {{between: [r-2, db-2]}}\n"
    "  trunk: {{between: [r-1, r-2]}}\n"
    "groups:\n"
    "  db: {{policy: primary_replica, members: [db-1, db-2], replication: {{}}, detection: "
    "{{heartbeat: {{interval: 1s, misses: 5}}}}{}}}\n"
    "services: {{s: {{from: users, through: db, workload: {{writes: 200/s}}}}}}\n"
    "faults: [{{at: 100s, component: trunk, for: 60s}}]\n";

TEST(SplitBrain, LosesWritesThatTheOldPrimaryAcknowledged) {
  // Users are on the old primary's side. It accepts writes until the partition heals after 60 s.
  for (const ReplicationRunResult& run :
       simulate_replica_runs(fmt::format(fmt::runtime(kTwoSitesYaml), 1, ""), 200)) {
    EXPECT_NEAR(run.total_lost_writes(), 60.0 * 200.0, 1e-6);
    EXPECT_NEAR(run.loss_times_s.back(), 160.0, 1e-9);
  }
  // Users are on the replica's side. The old primary gets no more writes, so none are lost.
  for (const ReplicationRunResult& run :
       simulate_replica_runs(fmt::format(fmt::runtime(kTwoSitesYaml), 2, ""), 200)) {
    EXPECT_TRUE(run.writes_per_loss.empty());
  }
}

TEST(SplitBrain, CountsLostWritesIfTheRunEndsDuringThePartition) {
  const std::string yaml =
      std::string(fmt::format(fmt::runtime(kTwoSitesYaml), 1, ""))
          .replace(std::string(fmt::format(fmt::runtime(kTwoSitesYaml), 1, "")).find("for: 60s"), 8,
                   "for: 9000s");
  const SimulatedTopology result = run_topology(yaml, fixed_runs(1'000.0, 100));
  EXPECT_NEAR(result.outcome.summary.groups[0].lost_writes.x, 100 * 900.0 * 200.0, 1e-3);
}

TEST(SplitBrain, EachClientWritesToThePrimaryThatItCanReach) {
  // One client on each side: `near` writes 200/s to the old primary throughout the partition.
  const std::string yaml =
      "nines: 1\n"
      "components:\n"
      "  near: {kind: client}\n"
      "  far: {kind: client}\n"
      "  r-[1..2]: {kind: router}\n"
      "  db-[1..2]: {kind: node}\n"
      "  web-[1..4]: {kind: node}\n"
      "links:\n"
      "  n: {between: [near, r-1]}\n"
      "  f: {between: [far, r-2]}\n"
      "  l-1: {between: [r-1, db-1]}\n"
      "  l-2: {between: [r-2, db-2]}\n"
      "  w-1: {between: [r-1, web-1]}\n"
      "  w-2: {between: [r-2, web-2]}\n"
      "  w-3: {between: [r-2, web-3]}\n"
      "  w-4: {between: [r-2, web-4]}\n"
      "  trunk: {between: [r-1, r-2]}\n"
      "groups:\n"
      "  db: {policy: primary_replica, members: [db-1, db-2], replication: {}, detection: "
      "{heartbeat: {interval: 1s, misses: 5}}}\n"
      "services:\n"
      "  a: {from: near, through: db, workload: {writes: 200/s}}\n"
      "  b: {from: far, through: db, workload: {writes: 100/s}}\n"
      "faults: [{at: 100s, component: trunk, for: 60s}]\n";
  EXPECT_NEAR(simulate_replica_run(yaml).writes_per_loss.back() +
                  simulate_replica_run(yaml).writes_per_loss.front(),
              60.0 * 200.0, 1e-6);
  // Writes pass through four web servers, of which only one can reach the old primary.
  std::string with_web_tier = yaml;
  with_web_tier.replace(with_web_tier.find("  n: {between: [near, r-1]}\n"), 28,
                        "  n: {between: [near, r-1]}\n  m: {between: [near, r-2]}\n");
  with_web_tier.replace(with_web_tier.find("{from: near, through: db,"), 25,
                        "{from: near, through: [web, db],");
  with_web_tier.replace(with_web_tier.find("services:"), 9,
                        "  web: {policy: active_active, members: web-*}\nservices:");
  with_web_tier.erase(with_web_tier.find("  b: {from: far"),
                      with_web_tier.find("faults:") - with_web_tier.find("  b: {from: far"));
  with_web_tier.erase(with_web_tier.find("  far: {kind"), 22);
  with_web_tier.erase(with_web_tier.find("  f: {between"), 27);
  const ReplicationRunResult run = simulate_replica_run(with_web_tier);
  ASSERT_EQ(run.writes_per_loss.size(), 2U);
  EXPECT_NEAR(run.writes_per_loss[1], 0.25 * 200.0 * (160.0 - run.loss_times_s[0]), 1e-6);
}

// ---- Sequences of faults -----------------------------------------------------------------------

TEST(ReplicationFaults, ReplicaCatchesUpWhileNoWritesArrive) {
  // The only web server fails 1 s before the primary, so 4 s of the 5 s lag remain unsent.
  const std::string keys = fmt::format("replication: {{lag: 5s}}, {}", kPerfectDetection);
  std::string yaml = primary_replica_yaml(
      keys, scripted_fault_yaml("web-1", 100, 500) + scripted_fault_yaml("db-1", 101, 500));
  yaml.replace(yaml.find("groups:\n"), 8,
               "groups:\n  web: {policy: active_active, members: web-1}\n");
  yaml.replace(yaml.find("  users:"), 8, "  web-1: {kind: node}\n  users:");
  yaml.replace(yaml.find("through: db"), 11, "through: [web, db]");
  EXPECT_NEAR(simulate_replica_run(yaml, 1'000.0).writes_per_loss.at(0), 4.0 * 200.0, 1e-6);
}

TEST(ReplicationFaults, LostWritesReflectALoadChangeWithinTheLag) {
  // The load is 2/s until 01:00, then 200/s: 10 s of the 60 s lag are at the higher rate.
  const std::string keys = fmt::format("replication: {{lag: 60s}}, {}", kPerfectDetection);
  std::string yaml = primary_replica_yaml(keys, scripted_fault_yaml("db-1", 3610, 500));
  yaml.replace(yaml.find("workload:"), 9,
               "profile: {night: {days: mon-sun, hours: 00:00-01:00, load: 1 %}}, workload:");
  EXPECT_NEAR(simulate_replica_run(yaml, 5'000.0).writes_per_loss.at(0), 10.0 * 200.0 + 50.0 * 2.0,
              1e-6);
}

TEST(ReplicationFaults, ReplicaWithTheLeastLagIsPromoted) {
  const std::string keys = fmt::format("replication: {{lag: 1s}}, {}", kPerfectDetection);
  const ReplicationRunResult run = simulate_replica_run(
      primary_replica_yaml(keys, scripted_fault_yaml("db-1", 500, 100),
                           "streams: {far: {to: db-2, lag: 100s}}\n", "writes: 200/s", 3));
  EXPECT_NEAR(run.writes_per_loss.at(0), 200.0, 1e-6);
}

TEST(ReplicationFaults, SnapshotReplicaStaysBehindAcrossAFailover) {
  // db-1 and db-2 have both failed by 600 s, before db-3 receives its first snapshot.
  const std::string keys = fmt::format("replication: {{lag: 0s}}, {}", kPerfectDetection);
  const ReplicationRunResult run = simulate_replica_run(primary_replica_yaml(
      keys, scripted_fault_yaml("db-1", 500, 500) + scripted_fault_yaml("db-2", 600, 400),
      "streams: {far: {to: db-3, mode: periodic, every: 2000s}}\n", "writes: 200/s", 3));
  EXPECT_NEAR(run.writes_per_loss.at(0), 600.0 * 200.0, 1e-6);
}

TEST(ReplicationFaults, LostWritesAreNotCountedTwice) {
  const std::string keys = "replication: {lag: 5s}, backup: {every: 1000s, restore: 60s}";
  const std::string disk = ", mode: disk";
  const ReplicationRunResult run = simulate_replica_run(pair_with_disks_yaml(
      keys, scripted_fault_yaml("db-1", 100, 50) + scripted_fault_yaml("db-2", 200, 50, disk) +
                scripted_fault_yaml("db-1", 220, 50, disk)));
  EXPECT_NEAR(run.total_lost_writes(), 220.0 * 200.0,
              1e-6);  // all writes up to the failure at 220 s
}

TEST(ReplicationFaults, FailoverWaitsForAnInSyncReplicaToRestart) {
  // db-1 loses its disk and db-2 is stale. db-3 is in sync, and returns 47 s after the detection.
  std::string yaml = pair_with_disks_yaml(
      "replication: {}, detection: {delay: {down: 5s}}",
      scripted_fault_yaml("wan", 100, 800) + scripted_fault_yaml("db-1", 300, 500, ", mode: disk") +
          scripted_fault_yaml("db-3", 302, 50));
  yaml.replace(yaml.find(", detection: perfect"), 20, "");
  yaml.replace(yaml.find("db-[1..2]"), 9, "db-[1..3]");
  yaml.replace(yaml.find("groups:"), 7, std::string(kStream) + "groups:");
  const ReplicationRunResult run = simulate_replica_run(yaml);
  EXPECT_TRUE(run.writes_per_loss.empty());
  EXPECT_NEAR(run.down_s, 52.0, 1e-9);
}

TEST(ReplicationFaults, MemberThatDidNotDivergeNeedsNoFullResync) {
  const std::string keys =
      fmt::format("replication: {{data: 100GB, resync: 100MB/s}}, {}", kPerfectDetection);
  EXPECT_EQ(
      simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-1", 100, 50) +
                                                          scripted_fault_yaml("db-2", 500, 300)))
          .down_s,
      0.0);
  const std::string sync = fmt::format(
      "replication: {{mode: synchronous, data: 100GB, resync: 100MB/s}}, {}", kPerfectDetection);
  EXPECT_NEAR(
      simulate_replica_run(primary_replica_yaml(sync, scripted_fault_yaml("db-2", 100, 50) +
                                                          scripted_fault_yaml("db-1", 120, 100) +
                                                          scripted_fault_yaml("db-2", 400, 100)))
          .down_s,
      220.0, 1e-9);
}

TEST(ReplicationFaults, WritesUnsentWhenTheReplicaFailsStayMissing) {
  const std::string keys =
      "replication: {lag: 5s}, stale_promotion: at_once, detection: {delay: {down: 60s}}";
  const ReplicationRunResult run = simulate_replica_run(primary_replica_yaml(
      keys, scripted_fault_yaml("db-1", 100, 10) + scripted_fault_yaml("db-2", 105, 100) +
                scripted_fault_yaml("db-1", 120, 500)));
  EXPECT_NEAR(run.writes_per_loss.at(0), 5.0 * 200.0 + 10.0 * 200.0, 1e-6);
}

TEST(ReplicationFaults, OnlyTheSemiSynchronousReplicaTimesOutInAMixedGroup) {
  const std::string keys = fmt::format("replication: {{mode: synchronous}}, {}", kPerfectDetection);
  const char* const semi_sync_stream = "streams: {far: {to: db-3, mode: semi_synchronous}}\n";
  EXPECT_NEAR(simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-2", 100, 100),
                                                        semi_sync_stream, "writes: 200/s", 3))
                  .rejected_requests,
              100.0 * 200.0, 1e-6);
  EXPECT_NEAR(simulate_replica_run(primary_replica_yaml(keys, scripted_fault_yaml("db-3", 100, 100),
                                                        semi_sync_stream, "writes: 200/s", 3))
                  .rejected_requests,
              10.0 * 200.0, 1e-6);
}

TEST(ReplicationFaults, ResyncingMemberCountsTowardsTheQuorum) {
  // db-2 votes during its resync, so db-1 and db-2 form a majority while db-3 is down.
  std::string yaml = pair_with_disks_yaml(
      "quorum: true, replication: {data: 100GB, resync: 100MB/s}, detection: {heartbeat: "
      "{interval: 1s, misses: 5}}",
      scripted_fault_yaml("db-2", 100, 10, ", mode: disk") + scripted_fault_yaml("db-3", 200, 20));
  yaml.replace(yaml.find(", detection: perfect"), 20, "");
  yaml.replace(yaml.find("db-[1..2]"), 9, "db-[1..3]");
  EXPECT_EQ(simulate_replica_run(yaml, 5'000.0).down_s, 0.0);
}

TEST(ReplicationFaults, FailbackWaitsUntilTheOldPrimaryHasCaughtUp) {
  const std::string keys = fmt::format(
      "replication: {{}}, stale_promotion: at_once, failback: automatic, {}", kPerfectDetection);
  const ReplicationRunResult run = simulate_replica_run(primary_replica_yaml(
      keys, scripted_fault_yaml("wan", 50, 900) + scripted_fault_yaml("db-1", 100, 10),
      "streams: {wan: {to: db-1}}\n"));
  EXPECT_TRUE(run.writes_per_loss.empty());
  const auto system = compile(topology_from_yaml(primary_replica_yaml(
      keys, scripted_fault_yaml("wan", 50, 900) + scripted_fault_yaml("db-1", 100, 10),
      "streams: {wan: {to: db-1}}\n")));
  Simulator simulator(*system->model, {});
  simulator.begin_run(0);
  simulator.advance(900.0);
  EXPECT_EQ(simulator.variable(system->groups[0].members[0].active), 0);
  simulator.advance(1'000.0);
  EXPECT_EQ(simulator.variable(system->groups[0].members[0].active), 1);
}

}  // namespace
}  // namespace nines::test::replication_test
