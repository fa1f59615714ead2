// Tests cases that a single fault does not cover: repeated faults, overlapping faults, and
// conditions that still hold when a run ends.
#include <cmath>

#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::test::repeated_faults_test {
namespace {

TEST(ObservedErrors, AndHealthChecksDetectAFailureOnlyOnce) {
  const SimulatedTopology result = run_topology(
      "nines: 1\n"
      "components: {users: {kind: client}, \"n-[1..3]\": {kind: node}}\n"
      "groups: {g: {policy: active_active, members: n-*, redispatch: each,\n"
      "  detection: {health_check: {interval: 10s, fall: 1, observed_errors: 10}}}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 3/s}}}\n"
      "faults: [{at: 10min, component: n-1, for: 30min}]\n",
      fixed_runs(kHour_s, 12'800));
  // Detection is the earlier of the next check (uniform over 10 s) and the tenth error (at 1/s).
  double mean_s = 0.0;
  constexpr double kStep_s = 0.001;
  for (double t_s = kStep_s / 2; t_s < 10.0; t_s += kStep_s) {
    double p_under_ten_errors = 0.0;
    double term = std::exp(-t_s);
    for (int k = 0; k < 10; ++k) {
      p_under_ten_errors += term;
      term *= t_s / (k + 1);
    }
    mean_s += (1.0 - t_s / 10.0) * p_under_ten_errors * kStep_s;
  }
  expect_agrees(result.estimates.groups.front().detection_time->mean_s, mean_s, "detection");
}

TEST(Retries, RedispatchIsTooLateIfEarlierTriesExceedTheClientTimeout) {
  const SimulatedTopology result = run_topology(
      "nines: 1\n"
      "components: {users: {kind: client}, \"n-[1..3]\": {kind: node}}\n"
      "groups: {g: {policy: active_active, members: n-*, redispatch: last, retries: 3,\n"
      "  connect_timeout: 10s, gives_up_after: 25s, detection: {health_check: {interval: 60s}}}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 10/s}}}\n"
      "faults: [{at: 10min, component: n-1, effect: silent, for: 30min}]\n",
      fixed_runs(kHour_s, 1'280));
  // Redispatch would follow three 10 s tries, after the client's 25 s timeout. Detection needs
  // three checks: the first starts within 60 s, each takes 60 s, and they are 60 s apart.
  const double undetected_s = 30.0 + 60.0 + 2 * 120.0;
  expect_agrees(rescale_to_one_run(*result.service().failed_requests_per_year, kHour_s),
                10.0 / 3.0 * undetected_s, "failed requests");
}

TEST(SplitBrain, DurationIsCountedUntilTheEndOfTheRun) {
  const SimulatedTopology result = run_topology(
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  sw-[1..2]: {kind: switch}\n"
      "  n-[1..2]: {kind: node}\n"
      "links:\n"
      "  u-1: {between: [users, sw-1]}\n"
      "  u-2: {between: [users, sw-2]}\n"
      "  l-1: {between: [sw-1, n-1]}\n"
      "  l-2: {between: [sw-2, n-2]}\n"
      "  x: {between: [sw-1, sw-2]}\n"
      "groups: {g: {policy: active_standby, members: n-*, detection: vrrp}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 10min, component: x, for: 2h}]\n",
      fixed_runs(kHour_s, 128));
  // VRRP waits 3 intervals plus a skew of 157/256 s from the last advertisement, 0 to 1 s earlier.
  const double detection_s = 3.0 + 157.0 / 256.0 - 0.5;
  EXPECT_NEAR(
      rescale_to_one_run(result.estimates.groups.front().split_brain_per_year_s, kHour_s).value,
      3000.0 - detection_s, 0.5);
}

TEST(Failback, CountIsMergedOverAllRunBatches) {
  const SimulatedTopology result = run_topology(
      "nines: 1\n"
      "components: {users: {kind: client}, \"n-[1..2]\": {kind: node}}\n"
      "groups: {g: {policy: active_standby, members: n-*, failback: automatic}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 10min, component: n-1, for: 5min}]\n",
      fixed_runs(kHour_s, 256));
  EXPECT_NEAR(rescale_to_one_run(result.estimates.groups.front().failbacks_per_year, kHour_s).value,
              1.0, 1e-9);
}

TEST(TimeBetweenOutages, MedianIsUnbiasedDespiteCensoring) {
  const SimulatedTopology result = run_topology(
      "nines: 1\n"
      "components: {users: {kind: client}, n: {kind: node, failures: {f: {mttf: 1000h, "
      "time_to_repair: 1s}}}}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g}}\n",
      fixed_runs(2000 * kHour_s, 20'000));
  expect_agrees(result.service().between_outages_quantiles_s->p50, std::log(2.0) * 1000 * kHour_s,
                "median");
}

TEST(Sessions, AreLostInProportionToEachGroupsShare) {
  const SimulatedTopology result = run_topology(
      "nines: 1\n"
      "components: {users: {kind: client}, \"n-[1..8]\": {kind: node, domain: {spread: [r-1, "
      "r-2]}}}\n"
      "domains: {r-1: {}, r-2: {}}\n"
      "groups:\n"
      "  g: {policy: active_active, members: [n-1, n-2, n-3, n-4], sessions: {copies: 2}}\n"
      "  h: {policy: active_active, members: [n-5, n-6, n-7, n-8], sessions: {copies: 2}}\n"
      "  both: {policy: active_active, members: [g, h]}\n"
      "services: {s: {from: users, through: both, workload: {sessions: 1200}}}\n"
      "faults: [{at: 10min, component: r-1, for: 10min}]\n",
      fixed_runs(kHour_s, 64));
  // Each group holds half of the sessions. One of its six server pairs is entirely in rack r-1.
  EXPECT_NEAR(result.service().max_sessions_lost_at_once, 1200.0 / 6.0, 1e-6);
}

TEST(RepeatedFaults, DegradeTimeoutRestartsAfterTheReplicaReturns) {
  const ReplicationRunResult run = simulate_replica_run(primary_replica_yaml(
      "replication: {mode: synchronous, degrade_after: 10s}, detection: perfect",
      scripted_fault_yaml("db-2", 100, 100) + scripted_fault_yaml("db-2", 300, 100)));
  EXPECT_NEAR(run.rejected_requests, 2 * 10.0 * 200.0, 1e-6);
}

TEST(RepeatedFaults, ReplicaInSyncWithTheNewPrimaryNeedsNoResync) {
  // If db-3 had diverged, its 1,000 s resync would block the second failover.
  const ReplicationRunResult run = simulate_replica_run(primary_replica_yaml(
      "replication: {lag: 1s, data: 100GB, resync: 100MB/s}, detection: perfect",
      scripted_fault_yaml("db-1", 100, 5'000) + scripted_fault_yaml("db-2", 200, 5'000), {},
      "writes: 200/s", 3));
  EXPECT_NEAR(run.down_s, 0.0, 1e-6);
}

TEST(RepeatedFaults, StalePromotionDelayRestartsAtEachFailure) {
  const ReplicationRunResult run = simulate_replica_run(
      primary_replica_yaml(
          "replication: {lag: 1s}, stale_promotion: {after: 60s}, "
          "detection: perfect",
          scripted_fault_yaml("db-2", 100, 100) + scripted_fault_yaml("db-1", 150, 1'000) +
              scripted_fault_yaml("db-1", 2'000, 100) + scripted_fault_yaml("db-2", 2'050, 1'000)),
      3'600);
  // Twice: both members are down for 50 s, then the stale replica waits 60 s for the newer one.
  EXPECT_NEAR(run.down_s, 2 * (50.0 + 60.0), 1e-6);
}

TEST(Backups, OfAQuorumGroupAreSkippedWhileAllMembersAreDown) {
  const std::string all_lose_disks = scripted_fault_yaml("n-1", 1'000, 100, ", mode: burn") +
                                     scripted_fault_yaml("n-2", 1'000, 100, ", mode: burn") +
                                     scripted_fault_yaml("n-3", 1'000, 100, ", mode: burn");
  const std::string all_silent = scripted_fault_yaml("n-1", 700, 200, ", effect: silent") +
                                 scripted_fault_yaml("n-2", 700, 200, ", effect: silent") +
                                 scripted_fault_yaml("n-3", 700, 200, ", effect: silent");
  const ReplicationRunResult run = simulate_replica_run(
      "nines: 1\n"
      "types: {disk: {failures: {burn: {mttf: 100000y, mttr: 100s, destroys_data: true}}}}\n"
      "components: {users: {kind: client}, \"n-[1..3]\": {kind: node, type: disk}}\n"
      "groups: {g: {policy: quorum, members: n-*, election: none,\n"
      "  backup: {every: 400s, restore: 60s}}}\n"
      "services: {s: {from: users, through: g, workload: {writes: 10/s}}}\n"
      "faults:\n" +
          all_silent + all_lose_disks,
      1'200);
  // All members are down for the backup at 800 s, so the latest backup is from 400 s.
  ASSERT_EQ(run.total_data_loss_count, 1);
  EXPECT_NEAR(run.total_lost_writes(), (300.0 + 100.0) * 10.0, 1e-6);
}

/// Returns a topology of three machines whose disks fail only through scripted faults.
std::string three_disks_yaml(const std::string& group, const std::string& workload,
                             const std::string& faults) {
  return "nines: 1\n"
         "types: {disk: {failures: {burn: {mttf: 100000y, mttr: 100s, destroys_data: true}}}}\n"
         "components: {users: {kind: client}, \"n-[1..3]\": {kind: node, type: disk}}\n"
         "groups: {g: {" +
         group +
         "}}\n"
         "services: {s: {from: users, through: g, workload: {" +
         workload + "}}}\nfaults:\n" + faults;
}
const std::string kSilent = ", effect: silent";
const std::string kDiskLoss = ", mode: burn";

TEST(RepeatedFaults, ResyncRestartsAfterAllItsSourcesFail) {
  // The 1,000 s resync starts at 200 s and restarts at 600 s, so it is unfinished at 1,300 s.
  const ReplicationRunResult run = simulate_replica_run(
      three_disks_yaml(
          "policy: quorum, members: n-*, election: none, replication: {data: 100GB, resync: "
          "100MB/s}",
          "writes: 10/s",
          scripted_fault_yaml("n-1", 100, 100, kDiskLoss) +
              scripted_fault_yaml("n-2", 500, 100, kSilent) +
              scripted_fault_yaml("n-3", 500, 100, kSilent) +
              scripted_fault_yaml("n-2", 1'300, 50, kSilent)),
      2'000);
  EXPECT_NEAR(run.down_s, 100.0 + 50.0, 1e-6);
}

TEST(RepeatedFaults, TotalDataLossAddsToEarlierLostWrites) {
  const ReplicationRunResult run = simulate_replica_run(three_disks_yaml(
      "policy: quorum, members: n-*, election: none, write_quorum: 1", "writes: 10/s",
      scripted_fault_yaml("n-2", 100, 100, kSilent) +
          scripted_fault_yaml("n-3", 100, 100, kSilent) +
          scripted_fault_yaml("n-1", 190, 500, kDiskLoss) +
          scripted_fault_yaml("n-1", 800, 100, kDiskLoss) +
          scripted_fault_yaml("n-2", 800, 100, kDiskLoss) +
          scripted_fault_yaml("n-3", 800, 100, kDiskLoss)));
  // From 100 s to 190 s, only n-1 got the writes.
  EXPECT_NEAR(run.total_lost_writes(), 90.0 * 10.0 + kWritesOfLifetime, 1e-6);
}

TEST(RepeatedFaults, HostFailureAbortsAStartUpInProgress) {
  const ReplicationRunResult run = simulate_replica_run(
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  h-[1..2]: {kind: node}\n"
      "  app: {kind: node, runs_on: {hosts: h-*, start: 600s, evicted_after: 10s}}\n"
      "groups: {g: {policy: active_active, members: app}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 10/s}}}\n"
      "faults:\n" +
          scripted_fault_yaml("h-1", 100, 100) + scripted_fault_yaml("h-2", 300, 5'000),
      2'000);
  // The app moves to h-2 at 110 s and back to h-1 at 310 s, where it takes 600 s to start.
  EXPECT_NEAR(run.down_s, 910.0 - 100.0, 1e-6);
}

TEST(RepeatedFaults, WriteConflictsRecurInASecondPartitionWithAMemberDown) {
  const ReplicationRunResult run = simulate_replica_run(
      "nines: 1\n"
      "components: {users: {kind: client}, \"n-[1..3]\": {kind: node}}\n"
      "streams: {s-1: {to: n-1}, s-2: {to: n-2}, s-3: {to: n-3}}\n"
      "groups: {g: {policy: multi_primary, members: n-*, replication: {conflicts: 10 %}}}\n"
      "services: {s: {from: users, through: g, workload: {writes: 200/s}}}\n"
      "faults:\n" +
      scripted_fault_yaml("s-1", 100, 100) + scripted_fault_yaml("s-2", 100, 100) +
      scripted_fault_yaml("s-3", 100, 100) + scripted_fault_yaml("n-3", 300, 5'000) +
      scripted_fault_yaml("s-1", 400, 100));
  ASSERT_EQ(run.writes_per_loss.size(), 2U);
  for (const double amount : run.writes_per_loss) EXPECT_NEAR(amount, 0.1 * 100 * 200, 1e-6);
}

TEST(RepeatedFaults, MaxLagTimerRestartsAfterTheReplicaReturns) {
  const ReplicationRunResult run = simulate_replica_run(primary_replica_yaml(
      "replication: {lag: 1s, min_replicas: 1, max_lag: 10s}, detection: perfect",
      scripted_fault_yaml("db-2", 100, 6) + scripted_fault_yaml("db-2", 108, 6)));
  EXPECT_EQ(run.rejected_requests, 0.0);
}

TEST(RepeatedFaults, HintedHandoffCoversTwoShortOutages) {
  const ReplicationRunResult run = simulate_replica_run(three_disks_yaml(
      "policy: quorum, members: n-*, election: none, read_quorum: 1, "
      "replication: {catch_up: 100s, hint_window: 100s, repair: 5000s}",
      "reads: 300/s, writes: 10/s",
      scripted_fault_yaml("n-1", 100, 60, kSilent) + scripted_fault_yaml("n-1", 170, 60, kSilent)));
  // n-1 answers a third of the reads, and is stale from 160 s to 170 s and from 230 s to 330 s.
  EXPECT_NEAR(run.stale_reads, (10.0 + 100.0) * 100.0, 1e-6);
}

TEST(RepeatedFaults, DegradeTimeoutRestartsOnTheNewPrimary) {
  const ReplicationRunResult run = simulate_replica_run(primary_replica_yaml(
      "replication: {mode: synchronous, degrade_after: 10s}, detection: perfect",
      scripted_fault_yaml("db-3", 100, 5'000) + scripted_fault_yaml("db-1", 150, 5'000), {},
      "writes: 200/s", 3));
  EXPECT_NEAR(run.rejected_requests, 2 * 10.0 * 200.0, 1e-6);
}

TEST(Backups, OfAPrimaryReplicaGroupAreSkippedWithoutAPrimary) {
  std::string faults;
  for (const char* const member : {"n-1", "n-2", "n-3"}) {
    faults += scripted_fault_yaml(member, 700, 200, kSilent) +
              scripted_fault_yaml(member, 1'000, 100, kDiskLoss);
  }
  const ReplicationRunResult run = simulate_replica_run(
      three_disks_yaml("policy: primary_replica, members: n-*, detection: perfect, "
                       "replication: {lag: 0s}, backup: {every: 400s, restore: 60s}",
                       "writes: 200/s", faults),
      1'500);
  ASSERT_FALSE(run.writes_per_loss.empty());
  EXPECT_NEAR(run.writes_per_loss.front(), (300.0 + 100.0) * 200.0, 1e-6);
}

TEST(RepeatedFaults, MaxStalenessTimerRestartsAfterTheReplicaCatchesUp) {
  const ReplicationRunResult run = simulate_replica_run(primary_replica_yaml(
      "replication: {lag: 0s}, reads: any, max_staleness: 100s, detection: perfect",
      scripted_fault_yaml("wan", 100, 60) + scripted_fault_yaml("wan", 190, 60), kStream,
      "reads: 200/s, writes: 10/s"));
  EXPECT_NEAR(run.stale_reads, 2 * 60.0 * 100.0, 1e-6);
}

/// Simulates one hour of a group with scripted faults, and returns the group's estimates.
GroupEstimates simulate_group(const std::string& keys, const std::string& faults, int members = 2) {
  return run_topology(
             fmt::format("nines: 1\n"
                         "components: {{users: {{kind: client}}, \"n-[1..{}]\": {{kind: node}}}}\n"
                         "groups: {{g: {{members: n-*, {}}}}}\n"
                         "services: {{s: {{from: users, through: g}}}}\n"
                         "faults:\n{}",
                         members, keys, faults),
             fixed_runs(kHour_s, 128))
      .estimates.groups.front();
}

TEST(FailoverCount, ManualFailoverFailsIfTheStandbyFailsFirst) {
  const GroupEstimates group = simulate_group(
      "policy: active_standby, detection: perfect, automatic: 0 %, otherwise: 10min",
      scripted_fault_yaml("n-1", 600, 3'600) + scripted_fault_yaml("n-2", 900, 3'600));
  EXPECT_NEAR(rescale_to_one_run(group.failed_failovers_per_year, kHour_s).value, 1.0, 1e-9);
}

TEST(FailoverCount, ExcludesARestartAfterAllMembersWereDown) {
  const GroupEstimates group = simulate_group(
      "policy: active_standby, detection: perfect",
      scripted_fault_yaml("n-1", 600, 1'200) + scripted_fault_yaml("n-2", 900, 1'200));
  EXPECT_NEAR(rescale_to_one_run(group.failovers_per_year, kHour_s).value, 1.0, 1e-9);
}

TEST(RepeatedFaults, FailbackDelayRestartsAfterEachRecovery) {
  const GroupEstimates group = simulate_group(
      "policy: active_standby, detection: perfect, failback: automatic, failback_after: 40min",
      scripted_fault_yaml("n-1", 600, 300) + scripted_fault_yaml("n-1", 1'200, 60));
  EXPECT_EQ(group.failbacks_per_year.value, 0.0);
}

TEST(FailoverCount, ElectionFailsIfTheMajorityIsLost) {
  const GroupEstimates group = simulate_group(
      "policy: quorum, election: {delay: {takes: 60s}}",
      scripted_fault_yaml("n-1", 100, 7'200) + scripted_fault_yaml("n-2", 130, 7'200), 3);
  EXPECT_NEAR(rescale_to_one_run(group.failed_failovers_per_year, kHour_s).value, 1.0, 1e-9);
}

TEST(RepeatedFaults, LeaderStepDownTimerRestartsWhenTheMajorityReturns) {
  const ReplicationRunResult run = simulate_replica_run(
      "nines: 1\n"
      "components: {users: {kind: client}, sw: {kind: switch}, \"n-[1..3]\": {kind: node}}\n"
      "links: {u: {between: [users, sw]}, l-1: {between: [n-1, sw]}, l-2: {between: [n-2, sw]},\n"
      "  l-3: {between: [n-3, sw]}}\n"
      "groups: {g: {policy: quorum, members: n-*, election: {raft: {timeout: 100s, heartbeat: "
      "1s}}}}\n"
      "services: {s: {from: users, through: g, workload: {writes: 10/s}}}\n"
      "faults:\n" +
      scripted_fault_yaml("sw", 100, 60) + scripted_fault_yaml("sw", 180, 60));
  EXPECT_NEAR(run.down_s, 2 * 60.0, 1e-6);
}

TEST(RepeatedFaults, CacheWarmUpRestartsAfterEachFailure) {
  const ReplicationRunResult run = simulate_replica_run(
      "nines: 1\n"
      "components: {users: {kind: client}, c: {kind: node}, db: {kind: node}}\n"
      "groups:\n"
      "  cache: {policy: cache, members: c, hit_ratio: 50 %, warm_up: 100s}\n"
      "  store: {policy: active_active, members: db}\n"
      "services: {s: {from: users, through: [cache, store], workload: {reads: 200/s}}}\n"
      "faults:\n" +
      scripted_fault_yaml("c", 100, 10) + scripted_fault_yaml("c", 150, 10) +
      scripted_fault_yaml("db", 215, 40));
  EXPECT_NEAR(run.rejected_requests, 40.0 * 200.0, 1e-6);
}

TEST(PointAvailability, IsMergedOverAllRunBatches) {
  Campaign campaign = fixed_runs(kHour_s, 256);
  campaign.measure_options.point_availability_times_s = {900.0};
  const SimulatedTopology result = run_topology(
      "nines: 1\n"
      "components: {users: {kind: client}, n: {kind: node}}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 10min, component: n, for: 10min}]\n",
      campaign);
  EXPECT_EQ(result.service().point_availability.front().second.value, 0.0);
}

TEST(StructuralAnalysis, TreatsRepairsAsIndependentIfTheCrewIsLargeEnough) {
  const StructuralAnalysis analysis = analyse_structure(
      topology_from_yaml(
          "nines: 1\n"
          "crews: {night: {size: 2}}\n"
          "types: {server: {failures: {crash: {mttf: 30d, mttr: 10h, "
          "repair: {crew: night}}}}}\n"
          "components: {users: {kind: client}, \"a-[1..2]\": {kind: node, type: server}}\n"
          "groups: {g: {policy: active_active, members: a-*}}\n"
          "services: {app: {from: users, through: [g]}}\n"),
      0, {});
  EXPECT_TRUE(analysis.why_no_probabilities.empty());
  EXPECT_NEAR(analysis.unavailability_low, std::pow(10.0 / 730.0, 2), 1e-12);
}

/// Simulates one year of a single node with the given failure modes.
ServiceEstimates simulate_single_node(const std::string& failures) {
  return run_topology("nines: 1\ncomponents: {users: {kind: client}, n: {kind: node, failures: {" +
                          failures +
                          "}}}\ngroups: {g: {policy: active_active, members: n}}\n"
                          "services: {s: {from: users, through: g}}\n",
                      fixed_runs(kYear_s, 640))
      .service();
}

TEST(FirstOutage, MedianIsInfiniteIfMostRunsHaveNoOutage) {
  const ServiceEstimates service =
      simulate_single_node("f: {mttf: 2y, mttr: 1h}");  // 39 % of runs have an outage
  ASSERT_TRUE(service.first_outage_quantiles_s);
  EXPECT_TRUE(std::isinf(service.first_outage_quantiles_s->p50.value));
}

TEST(Downtime, ConfidenceIntervalAllowsForUnobservedLongOutages) {
  const ServiceEstimates service =
      simulate_single_node("short: {mttf: 200y, mttr: 1min}, long: {mttf: 10000y, mttr: 30d}");
  EXPECT_LT(service.longest_outage_s, 3600.0) << "this test needs a sample without long outages";
  EXPECT_GT(service.longest_outage_s, 0.0) << "this test needs at least one outage";
  const double exact_downtime_s = 60.0 / 200.0 + 30.0 * 86'400.0 / 10'000.0;
  EXPECT_GE(service.downtime_per_year_s.high, exact_downtime_s);
}

}  // namespace
}  // namespace nines::test::repeated_faults_test
