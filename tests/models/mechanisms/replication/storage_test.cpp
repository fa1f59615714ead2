// Tests `data_on`: replicas and backups that are kept on a NAS, a volume or a RAID group.
#include <string>

#include <fmt/format.h>

#include "tests/models/replica_fixtures.hpp"

namespace nines::test::storage_test {
namespace {

struct Places {
  const char* primary;
  const char* replica;
  const char* backup;
};

/// The volume is on the array. `server` keeps the backups.
std::string storage_yaml(Places places, const char* destroyed) {
  return fmt::format(R"(nines: 1
types:
  disk: {{failures: {{disk: {{time_to_failure: never, time_to_repair: 20s, destroys_data: true}}}}}}
components:
  users: {{kind: client}}
  db-1: {{kind: node, data_on: {}}}
  db-2: {{kind: node, data_on: {}}}
  server: {{kind: node, data_on: {}}}
  nas: {{kind: storage, type: disk}}
  volume: {{kind: volume, data_on: array}}
  disk-[1..2]: {{kind: volume, type: disk}}
groups:
  db: {{policy: primary_replica, members: db-*, replication: {{lag: 1s}},
       backup: {{every: 100s, restore: 10s, by: server}}}}
  array: {{policy: raid, level: 1, members: disk-*, rebuild: 5s, restore: 3s}}
services: {{s: {{from: users, through: db, workload: {{writes: 10/s}}}}}}
faults: [{{of: {}, mode: disk, when: {{at: 550s}}}}]
)",
                     places.primary, places.replica, places.backup, destroyed);
}

double lost_writes(Places places, const char* destroyed) {
  return simulate_replica_run(storage_yaml(places, destroyed)).total_lost_writes();
}

TEST(DataOn, ReplicasThatShareTheirStorageAreOneCopy) {
  EXPECT_NEAR(lost_writes({"nas", "nas", "volume"}, "nas"), 500, 1e-6);
  EXPECT_NEAR(lost_writes({"volume", "array", "nas"}, "disk-*"), 500, 1e-6);
  EXPECT_NEAR(lost_writes({"nas", "volume", "itself"}, "nas"), 10, 1e-6);
  EXPECT_EQ(lost_writes({"volume", "array", "nas"}, "disk-1"), 0);
}

TEST(DataOn, ABackupIsLostWithItsStorage) {
  EXPECT_NEAR(lost_writes({"nas", "nas", "volume"}, "[nas, disk-*]"), kWritesOfLifetime, 1e-6);
  EXPECT_NEAR(lost_writes({"volume", "array", "nas"}, "[nas, disk-*]"), kWritesOfLifetime, 1e-6);
}

TEST(DataOn, TheRestoreWaitsForTheStorage) {
  EXPECT_NEAR(simulate_replica_run(storage_yaml({"volume", "array", "nas"}, "disk-*")).down_s,
              20 + 3 + 10, 1e-6);
}

TEST(DataOn, TheLossOfAnArrayMeetsTheRpoIfAnotherCopySurvives) {
  Campaign campaign;
  campaign.runs = 1;
  campaign.horizon_s = 1000;
  campaign.measure_options.objectives.rpo_s = 5.0;
  for (const Places places : {Places{"volume", "nas", "nas"}, Places{"nas", "nas", "volume"}}) {
    const SimulatedTopology run = run_topology(storage_yaml(places, "disk-*"), campaign);
    EXPECT_EQ(run.outcome.summary.runs_missing_rpo_time, 0U);
    EXPECT_EQ(run.service().permanent_losses_per_year->value, 0);
  }
}

/// The building burns at 550 s, when the last backup is 50 s old.
std::string burning_building(const char* rest, const char* faults = "") {
  return fmt::format(R"(nines: 1
domains:
  building: {{failures: {{fire: {{mttf: never, time_to_repair: 20s, destroys_data: true}}}}}}
services: {{s: {{through: data, workload: {{writes: 10/s}}}}}}
faults: [{{of: building, mode: fire, when: {{at: 550s}}}}, {}]
{})",
                     faults, rest);
}

double writes_lost_in_fire(const char* rest, const char* faults = "") {
  return simulate_replica_run(burning_building(rest, faults)).total_lost_writes();
}

TEST(BackupKeeper, APairOfControllersBurnsWithTheBuilding) {
  EXPECT_NEAR(writes_lost_in_fire(R"(components:
  db: {domain: building}
  nas-[1..2]: {kind: storage, domain: building}
groups:
  data: {policy: primary_replica, members: db, replication: {},
         backup: {every: 100s, restore: 10s, by: filer}}
  filer: {policy: active_standby, members: nas-*})"),
              kWritesOfLifetime, 1e-6);
}

TEST(BackupKeeper, AVirtualMachineBurnsWithAllItsHosts) {
  const auto lost_with = [](const std::string& second_host) {
    return writes_lost_in_fire(("components:\n  host-2: " + second_host + R"(
  host-1: {domain: building}
  db: {runs_on: {hosts: host-1}}
  server: {runs_on: {hosts: host-*}}
groups:
  data: {policy: primary_replica, members: db, replication: {},
         backup: {every: 100s, restore: 10s, by: server}})")
                                   .c_str());
  };
  EXPECT_NEAR(lost_with("{domain: building}"), kWritesOfLifetime, 1e-6);
  EXPECT_NEAR(lost_with("{}"), 500, 1e-6);
}

TEST(BackupKeeper, GetsNoBackupOverALinkThatIsDown) {
  EXPECT_NEAR(writes_lost_in_fire(R"(components:
  users: {kind: client}
  db: {domain: building}
  vault: {kind: storage}
links: {lan: {between: [users, db]}, wan: {between: [db, vault]}}
groups:
  data: {policy: primary_replica, members: db, replication: {},
         backup: {every: 100s, ship: 0s, restore: 10s, by: vault}})",
                                  "{of: wan, when: {at: 250s}, for: 400s}"),
              3500, 1e-6);
}

TEST(BackupKeeper, MustBeUpToFinishACopyOfItsBackup) {
  const char* const design = R"(components:
  db: {domain: building}
  nas: {kind: storage, domain: building}
groups:
  data:
    policy: primary_replica
    members: db
    replication: {}
    backups: {local: {every: 100s, ship: 10s, restore: 5s, by: nas},
              upload: {from: local, every: 100s, ship: 30s, restore: 10s}})";
  EXPECT_NEAR(writes_lost_in_fire(design), 500, 1e-6);
  EXPECT_NEAR(writes_lost_in_fire(design, "{of: nas, when: {at: 520s}, for: 25s}"), 1500, 1e-6);
}

TEST(DataOn, AGroupOfControllersStandsForTheArrayBehindIt) {
  Campaign campaign;
  campaign.runs = 1;
  campaign.horizon_s = 1000;
  const std::string yaml = burning_building(R"(components:
  disk-[1..2]: {domain: building}
  head-[1..2]: {kind: storage, data_on: array}
  db-[1..2]: {data_on: san}
groups:
  data: {policy: primary_replica, members: db-*, replication: {lag: 1s},
         backup: {every: 100s, restore: 10s}}
  array: {policy: raid, level: 1, members: disk-*, rebuild: 5s, restore: 3s}
  san: {policy: active_standby, members: head-*})");
  EXPECT_NEAR(simulate_replica_run(yaml).total_lost_writes(), 500, 1e-6);
  const SimulatedTopology run = run_topology(yaml, campaign);
  EXPECT_EQ(run.service().permanent_losses_per_year.value_or(Estimate{}).value, 0);
}

TEST(DataOn, ABatteryDoesNotBridgeAnOutageOfTheStorage) {
  EXPECT_NEAR(simulate_replica_run(R"(nines: 1
domains: {mains: {}}
components: {db: {depends_on: mains, ride_through: 900s, data_on: nas}, nas: {}}
groups: {data: {policy: primary_replica, members: db, replication: {}}}
services: {s: {through: data, workload: {writes: 10/s}}}
faults: [{of: nas, when: {at: 100s}, for: 60s}, {of: mains, when: {at: 300s}, for: 50s}]
)")
                  .down_s,
              60, 1e-6);
}

}  // namespace
}  // namespace nines::test::storage_test
