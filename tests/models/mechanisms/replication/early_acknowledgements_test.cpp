// Tests the writes that are acknowledged before they are on disk or on another member, and those
// that reach a database as a dependency.
#include <string>
#include <vector>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"

namespace nines::test::early_acknowledgements_test {
namespace {

/// Three servers behind a UPS that take 100 writes a second.
std::string cluster_yaml(const std::string& group_keys, const std::string& faults,
                         const std::string& more = {}, const std::string& ups_keys = {}) {
  return fmt::format(R"(nines: 1
domains:
  mains: {{}}
  ups: {{depends_on: mains, ride_through: 10s{}}}
components:
  users: {{kind: client}}
  db-[1..3]: {{kind: node, domain: ups}}
groups:
  db: {{members: db-*, {}}}
services: {{s: {{from: users, through: db, workload: {{writes: 100/s}}}}}}
{}faults: [{}]
)",
                     ups_keys, group_keys, more, faults);
}

std::string fault(const std::string& target, double at_s, double duration_s,
                  const std::string& effect = {}) {
  return fmt::format("{{of: {}, when: {{at: {}s}}, for: {}s{}}}, ", target, at_s, duration_s,
                     effect.empty() ? "" : ", effect: " + effect);
}

double lost(const std::string& yaml) { return simulate_replica_run(yaml).total_lost_writes(); }

std::string replicated(const std::string& replication) {
  return "policy: primary_replica, detection: {delay: {down: 15s}}, replication: {" + replication +
         "}";
}

TEST(DiskLag, IsLostWhenThePrimaryRestartsAndKeepsItsRole) {
  const std::string keys = replicated("lag: 1s, disk_lag: 60s");
  EXPECT_NEAR(lost(cluster_yaml(keys, fault("db-1", 100, 5))), 6000, 1e-6);
  EXPECT_NEAR(lost(cluster_yaml(keys, fault("db-1", 20, 5))), 2000, 1e-6);
  // A write is lost only once.
  EXPECT_NEAR(lost(cluster_yaml(keys, fault("db-1", 100, 5) + fault("db-1", 115, 5))), 7000, 1e-6);
  // A failover loses only the replication lag, and a hang or a replica's crash nothing.
  EXPECT_NEAR(lost(cluster_yaml(keys, fault("db-1", 100, 50))), 100, 1e-6);
  EXPECT_EQ(lost(cluster_yaml(keys, fault("db-1", 100, 5, "hang") + fault("db-2", 200, 5))), 0);
}

TEST(DiskLag, InThePageCacheSurvivesACrashOfTheProcessAndAShutdown) {
  const std::string keys = replicated("disk_lag: 2s, buffered_in: page_cache");
  EXPECT_EQ(lost(cluster_yaml(keys, fault("db-1", 100, 5))), 0);
  EXPECT_NEAR(lost(cluster_yaml(keys, fault("db-1", 100, 5, "silent"))), 200, 1e-6);
  EXPECT_NEAR(lost(cluster_yaml(keys, fault("mains", 100, 12))), 200, 1e-6);
  EXPECT_EQ(lost(cluster_yaml(keys, fault("mains", 100, 12), "", ", shuts_down: true")), 0);
}

TEST(DiskLag, InAnInSyncSetOrAQuorumIsLostOnlyIfAllMembersCrash) {
  for (const std::string& keys : {replicated("mode: in_sync_set, disk_lag: 2s"),
                                  std::string("policy: quorum, replication: {disk_lag: 2s}")}) {
    EXPECT_EQ(lost(cluster_yaml(keys, fault("[db-1, db-2]", 100, 5))), 0) << keys;
    EXPECT_NEAR(lost(cluster_yaml(keys, fault("mains", 100, 50))), 200, 1e-6) << keys;
  }
}

TEST(DiskLag, IsLostIfALeaderIsElectedWithoutTheMemberThatStillHasTheWrites) {
  const std::string keys = "policy: quorum, replication: {disk_lag: 2s}";
  const std::string faults = fault("db-3", 100, 50, "hang") + fault("[db-1, db-2]", 100, 5);
  EXPECT_NEAR(lost(cluster_yaml(keys, faults)), 200, 1e-6);
}

const std::string kMesh = R"(links:
  access: {between: [users, db-*]}
  l-12: {between: [db-1, db-2]}
  l-13: {between: [db-1, db-3]}
  l-23: {between: [db-2, db-3]}
)";

std::string early_quorum(const std::string& delay_keys, const std::string& more = {}) {
  return "policy: quorum, write_quorum: 1, election: {delay: {takes: 12s" + delay_keys + "}}" +
         more;
}

TEST(QuorumLag, ACutOffLeaderAcknowledgesWritesUntilItStepsDown) {
  const std::string cut = fault("[l-12, l-13]", 100, 50);
  EXPECT_NEAR(lost(cluster_yaml(early_quorum(""), cut, kMesh)), 1000, 1e-6);
  EXPECT_NEAR(lost(cluster_yaml(early_quorum(", steps_down_after: 4s"), cut, kMesh)), 400, 1e-6);
  EXPECT_NEAR(lost(cluster_yaml(early_quorum("", ", replication: {lag: 2s}"), cut, kMesh)), 1200,
              1e-6);
  EXPECT_EQ(lost(cluster_yaml(early_quorum(""), fault("[l-12, l-13]", 100, 8), kMesh)), 0);
}

TEST(QuorumLag, IsLostUnlessTheLeaderReturnsForTheElection) {
  const std::string keys = early_quorum("", ", replication: {lag: 2s}");
  EXPECT_NEAR(lost(cluster_yaml(keys, fault("db-1", 100, 50))), 200, 1e-6);
  EXPECT_EQ(lost(cluster_yaml(keys, fault("db-1", 100, 5))), 0);
  EXPECT_EQ(lost(cluster_yaml(keys, fault("db-2", 100, 50))), 0);
}

TEST(MultiPrimaryLag, ConflictsOnlyIfOthersTookWritesMeanwhile) {
  const std::string keys = "policy: multi_primary, replication: {lag: 3s, conflicts: 10 %}";
  EXPECT_NEAR(lost(cluster_yaml(keys, fault("db-1", 100, 50))), 10, 1e-6);
  EXPECT_EQ(lost(cluster_yaml(keys, fault("mains", 100, 50))), 0);
  EXPECT_NEAR(
      lost(cluster_yaml(keys + ", balance: weighted, weights: [4, 1, 1]", fault("db-1", 100, 50))),
      20, 1e-6);
}

TEST(EarlyAcknowledgements, SLOW_AgreeWithTheExactSolution) {
  const std::string lag = "lag: exponential(mean=2s)";
  const std::string backup =
      ", backup: {every: exponential(mean=1min), restore: exponential(mean=1min)}";
  const std::string election = "policy: quorum, election: {delay: {takes: exponential(mean=12s)";
  const std::string recovery = ", recovery: exponential(mean=1min)";
  const std::vector<std::string> groups = {
      "policy: primary_replica, detection: {delay: {down: exponential(mean=1min)}}, "
      "stale_promotion: at_once, replication: {disk_lag: exponential(mean=30s), " +
          lag + "}",
      election + ", steps_down_after: exponential(mean=10s)}}, write_quorum: 1, replication: {" +
          lag + "}" + recovery,
      election + "}}, replication: {disk_lag: exponential(mean=30s)}" + recovery,
      "policy: multi_primary, replication: {conflicts: 20 %, " + lag + "}"};
  for (const std::string& keys : groups) {
    const SimulatedTopology simulated =
        run_topology(fmt::format(R"(nines: 1
domains: {{rack: {{failures: {{power: {{mttf: 3d, mttr: 1min}}}}}}}}
components:
  users: {{kind: client}}
  db-[1..2]: {{kind: node, domain: rack, failures: {{crash: {{mttf: 1d, mttr: 1min}},
      disk: {{mttf: 4d, mttr: 1min, destroys_data: true}}}}}}
groups:
  db: {{members: db-*, {}}}
services: {{s: {{from: users, through: db, workload: {{writes: 100/s}}}}}}
)",
                                 keys + backup),
                     fixed_runs(kYear_s, quick_or_long<std::uint64_t>(64, 256)));
    expect_agrees(simulated.estimates.groups[0].losses->lost_writes_per_year,
                  kYear_s * *solve_exact(*simulated.system, {}).groups[0].lost_writes_per_s, keys);
  }
}

/// Web servers that need `db`, which needs `store`. The primary of each fails once.
double lost_behind_web_servers(const std::string& group, const std::string& db_keys = {}) {
  const SimulatedTopology simulated =
      run_topology(fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  app: {{kind: node}}
  api: {{kind: node, depends_on: db}}
  db-[1..4]: {{kind: node}}
  store-[1..2]: {{kind: node}}
groups:
  web: {{policy: active_active, members: app, depends_on: api}}
  db: {{policy: primary_replica, members: db-*, replication: {{lag: 2s}}, depends_on: store{}}}
  store: {{policy: primary_replica, members: store-*, replication: {{lag: 2s}}}}
services: {{s: {{from: users, through: web, workload: {{reads: 200/s, writes: 50/s}}}}}}
faults: [{}]
)",
                               db_keys, fault("db-1", 100, 50) + fault("store-1", 300, 50)),
                   fixed_runs(kYear_s, 1));
  double writes = 0.0;
  for (const GroupEstimates& estimates : simulated.estimates.groups) {
    if (estimates.name.starts_with(group)) writes += estimates.losses->lost_writes_per_year.value;
  }
  return writes;
}

/// The application reaches only the former primary, until after the end of the run or before it.
TEST(WrittenDependency, LosesTheWritesOfASplitBrain) {
  for (const double partition_s : {300.0, 3000.0}) {
    const SimulatedTopology simulated = run_topology(fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  app: {{kind: node}}
  site-[1..2]: {{kind: switch}}
  db-[1..2]: {{kind: node}}
links:
  east: {{between: [site-1, users]}}
  app-link: {{between: [site-1, app]}}
  l-1: {{between: [site-1, db-1]}}
  l-2: {{between: [site-2, db-2]}}
  wan: {{between: [site-1, site-2]}}
groups:
  web: {{policy: active_active, members: app, depends_on: db}}
  db: {{policy: primary_replica, members: db-*, replication: {{}}, detection: heartbeat}}
services: {{s: {{from: users, through: web, workload: {{reads: 30/s, writes: 10/s}}}}}}
faults: [{}]
)",
                                                                 fault("wan", 100, partition_s)),
                                                     fixed_runs(1000, 1));
    const Estimate& per_year = simulated.estimates.groups.back().losses->lost_writes_per_year;
    EXPECT_NEAR(rescale_to_one_run(per_year, 1000).value, 10 * std::min(partition_s, 900.0), 1e-3);
  }
}

TEST(WrittenDependency, IsTheFirstGroupThatStoresData) {
  EXPECT_NEAR(lost_behind_web_servers("db"), 100, 1e-6);
  EXPECT_EQ(lost_behind_web_servers("store"), 0);
  EXPECT_NEAR(lost_behind_web_servers("db", ", shards: 2, replicas: 2"), 50, 1e-6);
}

}  // namespace
}  // namespace nines::test::early_acknowledgements_test
