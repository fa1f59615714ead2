// Tests several backups and their destruction, in every policy that can have them.
#include <array>
#include <cmath>
#include <random>
#include <string>

#include <fmt/format.h>

#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/models/replica_fixtures.hpp"

namespace nines::test::backups_test {
namespace {

constexpr const char* kPolicies[] = {"policy: primary_replica, replication: {}",
                                     "policy: multi_primary, replication: {conflicts: 1 %}",
                                     "policy: quorum, election: none, write_quorum: 1",
                                     "policy: raid, level: 1, rebuild: 1s"};

/// Two members and a NAS in one building. A mistake reaches only the members, and an attack also
/// the NAS and the cloud.
std::string site_yaml(const std::string& policy, const std::string& backups,
                      const std::string& faults) {
  return fmt::format(R"(nines: 1
domains:
  building: {{failures: {{fire: {{time_to_failure: never, time_to_repair: 20s,
      destroys_data: true}}}}}}
  online: {{failures: {{attack: {{time_to_failure: never, time_to_repair: 0s,
      destroys_data: true}}}}}}
  tables: {{failures: {{mistake: {{time_to_failure: never, time_to_repair: 0s,
      destroys_data: true}}}}}}
components:
  users: {{kind: client}}
  db-[1..2]: {{kind: node, domain: [building, online, tables]}}
  nas: {{kind: node, domain: [building, online], failures: {{disk: {{time_to_failure: never,
      time_to_repair: 5s, destroys_data: true}}}}}}
  cloud: {{kind: node, domain: online}}
groups:
  db: {{{}, members: db-*, backups: {{{}}}}}
services: {{s: {{from: users, through: db, workload: {{reads: 30/s, writes: 10/s}}}}}}
faults: [{}]
)",
                     policy, backups, faults);
}

std::string fault(const char* target, const char* mode, double at_s) {
  return fmt::format("{{of: {}, mode: {}, when: {{at: {}s}}}}, ", target, mode, at_s);
}

const std::string kNas = "local: {every: 30s, restore: 10s, by: nas}, ";
const std::string kCloud = "remote: {every: 100s, restore: 40s, by: cloud}, ";
const std::string kTape = "tape: {every: 400s, restore: 90s}, ";

void expect_loss(const std::string& backups, const std::string& faults, double writes,
                 double down_s) {
  for (const char* policy : kPolicies) {
    SCOPED_TRACE(policy + (": " + faults));
    const ReplicationRunResult run = simulate_replica_run(site_yaml(policy, backups, faults));
    EXPECT_NEAR(run.total_lost_writes(), writes, 1e-6);
    EXPECT_NEAR(run.down_s, down_s, 1e-6);
  }
}

TEST(Backups, ARestoreUsesTheNewestThatSurvived) {
  const std::string all = kNas + kCloud + kTape;
  expect_loss(all, fault("tables", "mistake", 555), 150, 10);
  expect_loss(all, fault("tables", "mistake", 505), 50, 40);
  expect_loss(all, fault("building", "fire", 555), 550, 20 + 40);
  expect_loss(all, fault("online", "attack", 555), 1550, 90);
}

const std::string kSlow = "local: {every: 100s, ship: 30s, restore: 10s, by: nas}, ";

TEST(SlowBackups, ProtectOnlyOnceTheyAreComplete) {
  expect_loss(kSlow, fault("tables", "mistake", 529), 1290, 10);
  expect_loss(kSlow, fault("tables", "mistake", 531), 310, 10);
}

TEST(SlowBackups, AnOutageOfTheKeeperLeavesThePreviousOne) {
  const std::string mistake = fault("tables", "mistake", 590);
  expect_loss(kSlow, mistake + "{of: nas, when: {at: 510s}, for: 1s}", 1900, 10);
  expect_loss(kSlow, mistake + "{of: nas, when: {at: 540s}, for: 1s}", 900, 10);
}

TEST(SlowBackups, NeedAPathToTheirKeeper) {
  const std::string yaml =
      site_yaml(kPolicies[0], kSlow,
                fault("tables", "mistake", 590) + "{of: wan, when: {at: 250s}, for: 1h}") +
      "links: {lan: {between: [users, db-*]}, peer: {between: [db-1, db-2]}, wan: {between: [db-1, "
      "nas]}}";
  EXPECT_NEAR(simulate_replica_run(yaml).total_lost_writes(), 3900, 1e-6);
}

TEST(SlowBackups, ACopyOutlivesAnOutageButNotTheLossOfItsOriginal) {
  const std::string both = kSlow + "tape: {from: local, every: 200s, ship: 50s, restore: 40s}";
  const std::string attack = fault("online", "attack", 690);
  expect_loss(both, attack + "{of: nas, when: {at: 640s}, for: 1s}", 900, 40);
  expect_loss(both, attack + fault("nas", "disk", 640), 2900, 40);
}

TEST(SlowBackups, LoseAtMostTheIntervalAndAllTransfers) {
  const auto lost_h = [](const char* target, const char* mode, double at_h) {
    const std::string yaml = site_yaml(kPolicies[0],
                                       "tape: {every: 168h, ship: 49h, restore: 1h, by: nas}, "
                                       "vault: {from: tape, every: 672h, ship: 708h, restore: 1d}",
                                       fault(target, mode, at_h * kHour_s - 1));
    return simulate_replica_run(yaml, kYear_s).total_lost_writes() / (10 * kHour_s);
  };
  EXPECT_NEAR(lost_h("tables", "mistake", 40 * 168 + 49), 217, 0.001);
  EXPECT_NEAR(lost_h("building", "fire", 10 * 672 + 757), 1429, 0.001);
}

TEST(SlowBackups, SkippedCyclesGiveTheLossesOfSimulatedOnes) {
  struct EveryEvent final : EventObserver {
    void on_event(double, EventSourceId, const StateView&) override {}
  } every_event;
  std::mt19937 rng(1);
  const auto one_of = [&](std::vector<int> values) { return values[rng() % values.size()]; };
  std::array<std::uint64_t, 2> events{};
  for (int i = 0; i < 200; ++i) {
    const std::array times{one_of({0, 10, 30, 70}), one_of({20, 30, 90, 100}),
                           one_of({0, 25, 90, 200}), one_of({90, 180}), one_of({0, 45, 400})};
    std::string faults;
    for (int at_s = 0; at_s < 30'000;) {
      at_s += one_of({7, 30, 45, 333, 3000, 5011});
      faults +=
          std::array{fault("tables", "mistake", at_s),
                     fault("building", "fire", at_s),
                     fault("online", "attack", at_s),
                     fault("nas", "disk", at_s),
                     fmt::format("{{of: cloud, when: {{at: {}s}}, for: 500s}}, ", at_s),
                     fmt::format("{{of: nas, when: {{at: {}s}}, for: 200s}}, ", at_s)}[rng() % 6];
    }
    const std::string yaml =
        site_yaml(kPolicies[i % 4],
                  fmt::format("a: {{every: 30s, ship: {}s, restore: 11s, by: nas}}, "
                              "b: {{from: a, every: {}s, ship: {}s, restore: 12s, by: cloud}}, "
                              "c: {{from: b, every: {}s, ship: {}s, restore: 13s}}",
                              times[0], times[1], times[2], times[3], times[4]),
                  faults);
    const auto system = compile(topology_from_yaml(yaml));
    std::array<std::vector<double>, 2> losses;
    for (const std::size_t k : {0U, 1U}) {
      WriteLossRecorder recorder(*system);
      Simulator simulator(*system->model, {}, {&recorder}, k == 0 ? nullptr : &every_event);
      simulator.begin_run(0);
      simulator.advance(40'000);
      losses[k] = recorder.writes_per_loss;
      events[k] += simulator.event_count();
    }
    ASSERT_EQ(losses[0], losses[1]) << yaml;
  }
  EXPECT_LT(events[0], 0.8 * static_cast<double>(events[1]));
}

TEST(SlowSnapshots, FollowEachOtherIfATransferTakesTheWholeInterval) {
  for (const double at_s : {599.0, 659.0}) {
    const ReplicationRunResult run = simulate_replica_run(
        primary_replica_yaml("replication: {mode: periodic, every: 60s, ship: 60s}",
                             scripted_fault_yaml("db-1", at_s, 900)));
    EXPECT_NEAR(run.total_lost_writes(), 200 * 119, 1e-6);
  }
}

TEST(Backups, ALossCountsEvenIfTheRunEndsBeforeTheRestore) {
  expect_loss(kTape + kNas, fault("building", "fire", 990), 1900, 10);
}

TEST(Backups, TheQuickestOfEquallyNewOnesIsRestored) {
  expect_loss(kCloud + kNas, fault("tables", "mistake", 610), 100, 10);
}

TEST(Backups, AllWritesAreLostIfNoneSurvives) {
  expect_loss(kNas + kCloud, fault("online", "attack", 555), kWritesOfLifetime, 40);
  expect_loss(kNas + kCloud, fault("online", "attack", 100) + fault("online", "attack", 555),
              2 * kWritesOfLifetime, 80);
}

TEST(Backups, ADestroyedOneIsReplacedAtItsNextRegularTime) {
  const std::string all = kNas + kCloud;
  expect_loss(all, fault("nas", "disk", 545) + fault("tables", "mistake", 565), 650, 40);
  expect_loss(all, fault("nas", "disk", 545) + fault("tables", "mistake", 575), 50, 10);
}

TEST(Backups, ARestoreStartsAgainIfItsBackupIsDestroyed) {
  expect_loss(kNas + kCloud, fault("tables", "mistake", 555) + fault("nas", "disk", 559), 550,
              4 + 40);
}

std::string struck_vault_yaml(const std::string& vault_keys) {
  return fmt::format(R"(nines: 1
domains:
  building: {{failures: {{fire: {{mttf: 5y, strike: {{mode: burnt}}}}}}}}
components:
  users: {{kind: client}}
  db: {{kind: node, domain: building, failures: {{burnt: {{time_to_failure: never, mttr: 1h,
      destroys_data: true}}}}}}
  vault: {{kind: storage, domain: building, failures: {{burnt: {{time_to_failure: never,
      mttr: 1h{}}}}}}}
groups:
  data: {{policy: primary_replica, members: db, replication: {{}}, backup: {{every: 1d,
      restore: 4h, by: vault}}}}
services: {{shop: {{from: users, through: data, workload: {{writes: 1/s}}}}}}
)",
                     vault_keys);
}

double share_of_years_that_miss_the_rpo(const std::string& yaml, double rpo_s) {
  Campaign campaign = fixed_runs(kYear_s, 20'000);
  campaign.measure_options.objectives.rpo_s = rpo_s;
  return static_cast<double>(run_topology(yaml, campaign).outcome.summary.runs_missing_rpo_time) /
         20'000;
}

TEST(Backups, AStrikeThatDestroysTheDataReachesThemUnlessTheirModeSaysNo) {
  const double any_fire = 1.0 - std::exp(-1.0 / 5);
  for (const char* keys : {"", ", destroys_data: true"}) {
    // Even an RPO of more than the run's length is missed.
    EXPECT_NEAR(share_of_years_that_miss_the_rpo(struck_vault_yaml(keys), 2 * kYear_s), any_fire,
                5 * std::sqrt(any_fire * (1 - any_fire) / 20'000));
  }
  EXPECT_EQ(
      share_of_years_that_miss_the_rpo(struck_vault_yaml(", destroys_data: false"), 25 * kHour_s),
      0.0);
}

/// The backup is missing from a loss of the NAS until its repair and the next backup after that.
TEST(Backups, UnrecoverableLossesAgreeWithTheExactSolution) {
  const std::string yaml = R"(nines: 1
components:
  users: {kind: client}
  db: {kind: node, failures: {disk: {mttf: 100d, mttr: 1min, destroys_data: true}}}
  nas: {kind: storage, failures: {disk: {mttf: 100d, mttr: 10d, destroys_data: true}}}
groups:
  data: {policy: primary_replica, members: db, replication: {},
         backup: {every: exponential(mean=2d), restore: exponential(mean=1min), by: nas}}
services: {shop: {from: users, through: data, workload: {writes: 1/s}}}
)";
  const SimulatedTopology simulated =
      run_topology(yaml, fixed_runs(100 * kYear_s, quick_or_long<std::uint64_t>(64, 256)));
  const double exact =
      solve_exact(*simulated.system, {}).groups[0].extra_measures.at(0).estimate.value;
  const double share_with_backup = 100.0 / 110 * 100.0 / 102;
  EXPECT_NEAR(exact, 3.65 * (1 - share_with_backup), 1e-3);
  expect_agrees(*simulated.service().permanent_losses_per_year, exact, "unrecoverable losses");
}

TEST(Backups, AreLostWithTheArrayThatKeepsThem) {
  const std::string yaml = R"(nines: 1
components:
  users: {kind: client}
  db-[1..3]: {kind: node, failures: {disk: {time_to_failure: never, time_to_repair: 50s,
      destroys_data: true}}}
groups:
  db: {policy: primary_replica, members: db-1, replication: {}, backup: {every: 100s,
      restore: 10s, by: array}}
  array: {policy: raid, level: 1, members: [db-2, db-3], rebuild: 1s, restore: 1s}
services: {s: {from: users, through: db, workload: {writes: 10/s}}}
faults: [)" + fault("db-1", "disk", 550) +
                           fault("db-2", "disk", 510);
  EXPECT_NEAR(simulate_replica_run(yaml + "]").total_lost_writes(), 500, 1e-6);
  EXPECT_NEAR(simulate_replica_run(yaml + fault("db-3", "disk", 520) + "]").total_lost_writes(),
              kWritesOfLifetime, 1e-6);
}

TEST(LossProfile, SeparatesFailoversFromRestores) {
  const SimulatedTopology simulated = run_topology(R"(nines: 1
domains: {data: {failures: {attack: {mttf: 20y, mttr: 1s, destroys_data: true}}}}
components:
  staff: {kind: client}
  db-[1..2]: {kind: node, domain: data, failures: {crash: {mttf: 1y, mttr: 1h}}}
groups:
  db: {policy: primary_replica, members: db-*, replication: {lag: 1s}, backup: {every: 1d,
      restore: 4h}}
services: {erp: {from: staff, through: db, workload: {writes: 1/s}}}
)",
                                                   fixed_runs(kYear_s, 40'000));
  const LossProfile profile = *service_data_loss(simulated.estimates, simulated.service()).profile;
  EXPECT_NEAR(profile.typical.writes, 1.0, 0.02);
  EXPECT_NEAR(profile.typical.per_year, 1.0, 0.03);
  ASSERT_TRUE(profile.rare);
  EXPECT_NEAR(profile.rare->recovery_point_s, 12 * kHour_s, 1.5 * kHour_s);
  EXPECT_NEAR(1.0 / profile.rare->per_year, 20.0, 3.0);
}

}  // namespace
}  // namespace nines::test::backups_test
