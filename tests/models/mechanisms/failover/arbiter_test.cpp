// Tests arbiters, their leases and the clients of a former primary, with scripted partitions.
#include <string>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/replica_fixtures.hpp"

namespace nines::test::arbiter_test {
namespace {

std::string cluster_yaml(const std::string& keys, const std::string& faults) {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  db-[1..3]: {{kind: node}}
  arbiter: {{kind: node}}
links:
  access: {{between: [users, db-*]}}
  control: {{between: [arbiter, db-*]}}
  l-12: {{between: [db-1, db-2]}}
  l-13: {{between: [db-1, db-3]}}
  l-23: {{between: [db-2, db-3]}}
groups:
  db: {{policy: primary_replica, members: db-*, {}}}
services: {{s: {{from: users, through: db, workload: {{writes: 10/s}}}}}}
faults: [{}]
)",
                     keys, faults);
}

std::string fault(const char* of, double at_s = 100, double for_s = 300) {
  return fmt::format("{{of: {}, when: {{at: {}s}}, for: {}s}}, ", of, at_s, for_s);
}
const std::string kNoArbiter = fault("control.db-1");
const std::string kNoPeers = fault("[l-12, l-13]");
const std::string kMute = fault("db-1, effect: mute");

struct Harm {
  double down_s = 0.0;
  double lost_writes = 0.0;
};
void expect_harm(const std::string& keys, const std::string& faults, Harm expected) {
  SCOPED_TRACE(keys + ": " + faults);
  const ReplicationRunResult run = simulate_replica_run(cluster_yaml(keys, faults));
  EXPECT_NEAR(run.down_s, expected.down_s, 1e-6);
  EXPECT_NEAR(run.total_lost_writes(), expected.lost_writes, 1e-6);
}

const std::string kController = "detection: {delay: {down: 9s}}, failover_depends_on: arbiter, ";
const std::string kAsynchronous = "replication: {lag: 1s, diverged: rewind}, ";
const std::string kInSyncSet = "replication: {mode: in_sync_set, max_lag: 30s}, ";
const std::string kPatroni =
    "detection: {delay: {down: 25s}}, failover: 2s, failover_depends_on: arbiter, "
    "lease: {steps_down_after: 15s}, ";

TEST(Arbiter, ReplacesAPrimaryThatOnlyClientsReach) {
  for (const char* lease : {"", "lease: goes_on"}) {
    expect_harm(kController + kAsynchronous + lease, kNoArbiter + kNoPeers, {0, 90 + 10});
    expect_harm(kController + kAsynchronous + lease, kNoArbiter, {0, 10});
    expect_harm(kController + kInSyncSet + lease, kNoArbiter + kNoPeers, {9, 0});
  }
  expect_harm(kController + kAsynchronous + "lease: none", kNoArbiter + kNoPeers, {});
}

TEST(Arbiter, PromotesAStandbyThatNoClientReaches) {
  const std::string split = kNoArbiter + kNoPeers + fault("[access.db-2, access.db-3]");
  for (const char* lease : {"", "lease: goes_on"})
    expect_harm(kController + kAsynchronous + lease, split, {0, 3000 + 10});
}

TEST(Arbiter, AnUncleanElectionLosesWhatTheLeaderAcknowledgedAlone) {
  const std::string faults = kNoPeers + fault("control.db-1", 200, 200);
  const std::string keys = kController + kInSyncSet + "clients_stay: 20s, stale_promotion: ";
  expect_harm(keys + "at_once", faults, {30, 10 * (209 + 20 - 130)});
  expect_harm(keys + "never", faults, {30, 0});
}

TEST(Arbiter, OverrulesMembersThatStillHearThePrimary) {
  expect_harm(kAsynchronous +
                  "detection: heartbeat, quorum: true, goes_on: true, "
                  "failover_depends_on: arbiter, clients_stay: 20s",
              kNoArbiter, {0, 10 + 200});
}

TEST(Lease, OnlyThePathToTheArbiterCounts) {
  const std::string keys =
      kAsynchronous + "detection: heartbeat, failover_depends_on: arbiter, lease: goes_on";
  expect_harm(keys, kNoPeers, {});
  expect_harm(keys, fault("access.db-1"), {300, 0});
  expect_harm(keys, fault("arbiter"), {});
}

TEST(Lease, AnUnnamedArbiterStandsWithTheClients) {
  const std::string keys = kAsynchronous + "detection: {delay: {down: 9s}}, lease: goes_on";
  expect_harm(keys, kNoPeers, {});
  expect_harm(keys, fault("access.db-1"), {9, 0});
}

TEST(Lease, APrimaryStepsDownBeforeItIsReplaced) {
  expect_harm(kPatroni + kAsynchronous, kNoArbiter, {12, 0});
  expect_harm(kPatroni + kAsynchronous, kNoArbiter + kNoPeers, {12, 150 + 10});
  expect_harm(kPatroni + kInSyncSet, kNoArbiter + kNoPeers, {27, 0});
  expect_harm(kPatroni + kAsynchronous, fault("control.db-1", 100, 14), {});
  expect_harm(kPatroni + kAsynchronous, fault("arbiter", 100, 40), {25 + 2, 0});
}

TEST(Lease, AnOperatorPromotesAManualMemberWithoutTheArbiter) {
  expect_harm(kPatroni + kAsynchronous + "failover_to: {manual: db-3}, manual_failover: 60s",
              fault("[db-1, arbiter]"), {25 + 60, 10});
}

TEST(Lease, OnlyAWatchdogStopsAPrimaryWhoseAgentIsDead) {
  const std::string keys = kPatroni + kAsynchronous + "clients_stay: 1h, ";
  expect_harm(keys, kMute, {0, 10 + 10 * (300 - 27)});
  EXPECT_NEAR(simulate_replica_run(cluster_yaml(keys + "resets: true", kMute)).down_s, 12, 1e-9);
}

TEST(Lease, TheOutageOfItsArbiterHasTheClosedForm) {
  const auto system = compile(topology_from_yaml(R"(nines: 1
components:
  users: {kind: client}
  db-[1..2]: {kind: node}
  store: {kind: node, failures: {f: {mttf: 99h, mttr: 1h}}}
groups:
  db: {policy: active_standby, members: db-*, failover_depends_on: store,
       lease: {steps_down_after: exponential(mean=3h)}}
services: {s: {from: users, through: db}}
)"));
  // One outage in four outlasts the lease, and then goes on for another hour on average.
  EXPECT_NEAR(solve_exact(*system, {}).services[0].unavailability, 0.01 / 4, 1e-12);
}

TEST(LingeringClients, LoseTheirWritesUntilTheyMoveOrTheSplitBrainEnds) {
  expect_harm(kController + kAsynchronous + "clients_stay: 60s", kNoArbiter, {0, 10 + 600});
  expect_harm(kController + kAsynchronous + "clients_stay: 1h", kNoArbiter, {0, 10 + 2910});
}

TEST(LingeringClients, LoseNothingIfTheFormerPrimaryWaitsForAReplica) {
  const std::string keys = kController + "clients_stay: 60s, ";
  expect_harm(keys + kInSyncSet, kNoArbiter, {});
  expect_harm(keys + "replication: {mode: synchronous, acknowledged_by: 1}", kNoArbiter, {});
  expect_harm(keys + "replication: {min_replicas: 1, max_lag: 10s}", kNoArbiter, {0, 100});
  expect_harm(keys + "replication: {mode: semi_synchronous}", kNoArbiter, {0, 500});
  expect_harm(keys + "replication: {mode: semi_synchronous, degrade_after: 1h}", kNoArbiter, {});
}

TEST(LingeringClients, StayWithEachOfTwoFormerPrimaries) {
  expect_harm(kController + kAsynchronous + "clients_stay: 20s",
              kNoArbiter + fault("control.db-2", 200), {0, 2 * (10 + 200)});
}

TEST(ProcessEnds, ACrashedStandbyIsDroppedSoonerThanASilentOne) {
  for (const char* mode : {"in_sync_set", "synchronous"}) {
    const std::string keys =
        fmt::format("replication: {{mode: {}, degrade_after: 33s, process_ends: 5s}}", mode);
    expect_harm(keys, fault("db-2"), {5, 0});
    expect_harm(keys, fault("db-2, effect: silent"), {33, 0});
    expect_harm(keys, fault("l-12"), {33, 0});
  }
}

TEST(ProcessEnds, ACrashedLeaderIsReplacedSoonerThanASilentOne) {
  const auto outage_s = [](const std::string& faults) {
    std::string yaml = cluster_yaml(
        "election: {delay: {takes: 7s, process_ends: 1s}}, replication: {disk_lag: 1s}", faults);
    const std::string policy = "primary_replica";
    return simulate_replica_run(yaml.replace(yaml.find(policy), policy.size(), "quorum")).down_s;
  };
  EXPECT_NEAR(outage_s(fault("db-1")), 1, 1e-9);
  EXPECT_NEAR(outage_s(fault("db-1, effect: silent")), 7, 1e-9);
  EXPECT_NEAR(outage_s(kNoPeers), 7, 1e-9);
}

}  // namespace
}  // namespace nines::test::arbiter_test
