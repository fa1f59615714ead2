// Tests the table of incidents, the verdicts on single events, and permanent losses.
#include <cmath>
#include <fstream>

#include "tests/support/program_json.hpp"
#include "tests/support/support.hpp"

namespace nines::test::incident_test {
namespace {

constexpr double kOneDay_s = 86'400.0;

nlohmann::json result_of(const std::string& yaml, const std::string& options = "") {
  return nlohmann::json::parse(run_on_topology("run --json", yaml, options).stdout_text);
}

nlohmann::json row_of(const nlohmann::json& result, const std::string& label) {
  const nlohmann::json& rows = result.at("services").front().at("incidents");
  for (const nlohmann::json& row : rows) {
    if (row.at("label") == label) return row;
  }
  throw std::out_of_range(label + " is not in " + rows.dump());
}

double number_at(const nlohmann::json& json, const char* path) {
  return json.at(nlohmann::json::json_pointer(path));
}

constexpr const char* kNightlyBackup = R"(domains:
  site: {failures: {fire: {mttf: 100y, mttr: 3d, destroys_data: true}}}
components:
  users: {kind: client}
  server: {kind: node, domain: site, failures: {crash: {mttf: 1y, time_to_repair: 20min}}}
groups:
  db: {policy: primary_replica, members: server, replication: {},
       backup: {every: 1d, restore: 24h, by: indestructible}}
services: {orders: {from: users, through: db, workload: {writes: 5/s}}}
objectives: {rto: 4h, rpo: 1h}
)";

TEST(Incidents, AddTheLossesOfOneSplitBrain) {
  const auto result = result_of(R"(components:
  users: {kind: client}
  db-1: {kind: node, failures: {agent: {effect: mute, mttf: 20y, time_to_repair: 1h}}}
  db-2: {kind: node}
groups:
  db: {policy: primary_replica, members: db-*, replication: {lag: 30s}, detection: heartbeat,
       failover: 2s, clients_stay: 1min}
services: {orders: {from: users, through: db, workload: {writes: 5/s}}}
objectives: {rpo: 85s}
)",
                                "");
  EXPECT_EQ(result.at("objectives").at("rpo_s").at("verdict"), "missed");
  EXPECT_NEAR(number_at(result, "/objectives/rpo_s/met_probability/value"), 0.951, 0.011);
}

TEST(Incidents, CountAnOverloadForItsFailuresAlthoughItOutlastsThem) {
  // The load needs seven of eight servers. A repaired one must first pass its health checks.
  const auto pair = row_of(result_of(R"(components:
  "web-[1..8]": {capacity: 1500/s, failures: {crash: {mttf: 1y, mttr: 10h}}}
groups: {web: {policy: active_active, members: web-*, detection: health_check}}
services: {shop: {through: web, workload: {reads: 10000/s}}}
)"),
                           "2 × web-* crash");
  const double per_year = 8 * 7 * 10.0 / 8760;
  EXPECT_NEAR(number_at(pair, "/frequency/value"), per_year, 0.2 * per_year);
}

TEST(Incidents, DescribeAFireHoweverRareItIs) {
  for (const double years : {1e2, 1e7}) {
    const auto fire = row_of(
        result_of(kNightlyBackup, fmt::format("--set domains.site.failures.fire.mttf={}y", years)),
        "site fire");
    EXPECT_NEAR(number_at(fire, "/frequency/value") * years, 1.0, 0.01);
    EXPECT_NEAR(number_at(fire, "/outage_s/p50") / kOneDay_s, 1 + 3 * std::log(2), 0.2);
    EXPECT_NEAR(number_at(fire, "/outage_s/p90") / kOneDay_s, 1 + 3 * std::log(10), 0.6);
    EXPECT_NEAR(number_at(fire, "/recovery_point_s/p50") / kOneDay_s, 0.5, 0.04);
    EXPECT_NEAR(number_at(fire, "/miss_shares/rpo_s/value"), 23.0 / 24, 0.015);
    EXPECT_NEAR(number_at(fire, "/yearly/downtime_s") * years / kOneDay_s, 4.0, 0.6);
  }
}

TEST(Incidents, ThatMissAnObjectiveLeadItsVerdictAndFailACheck) {
  const CommandResult result = run_on_topology("run", kNightlyBackup, "--check");
  EXPECT_EQ(result.exit_code, 1);
  for (const std::string& text : {result.stdout_text, result.stderr_text})
    EXPECT_NE(text.find("MISSED on site fire"), std::string::npos) << text;
}

TEST(CoveredEvents, AreEnforcedByACheck) {
  for (const auto& [covers, exit_code] : {std::pair("all", 1),
                                          {"[fire]", 1},
                                          {"[site]", 1},
                                          {"[site/fire, crash]", 1},
                                          {"{except: crash}", 1},
                                          {"[crash]", 0},
                                          {"db", 0},
                                          {"{except: [site]}", 0}}) {
    EXPECT_EQ(run_on_topology("run --check --runs 640", kNightlyBackup,
                              fmt::format("--set 'objectives.covers={}'", covers))
                  .exit_code,
              exit_code)
        << covers;
  }
}

TEST(CoveredEvents, LeaveOthersOutOfTheShareOfYears) {
  const auto result = result_of(
      kNightlyBackup, "--set domains.site.failures.fire.mttf=1y --set 'objectives.covers=[crash]'");
  EXPECT_EQ(number_at(result, "/objectives/rto_s/met_probability/value"), 1.0);
  EXPECT_EQ(number_at(result, "/objectives/rpo_s/met_probability/value"), 1.0);
  EXPECT_EQ(row_of(result, "site fire").at("covered"), false);
}

/// A second site is for rent.
std::string with_spare_site(const std::string& more_objectives) {
  return R"(domains:
  site-a: {failures: {fire: {mttf: 100y, mttr: 3d, destroys_data: true}}}
  site-b: {failures: {fire: {mttf: 100y, mttr: 3d, destroys_data: true}},
           cost: {run: 200 USD/month}}
components:
  users: {kind: client}
  db-1: {kind: node, domain: site-a, cost: {run: 500 USD/month},
         failures: {crash: {mttf: 1y, time_to_repair: 20min}}}
groups:
  db: {policy: primary_replica, members: db-*, replication: {},
       backup: {every: 1d, restore: 24h, by: indestructible}}
services: {orders: {from: users, through: db, workload: {writes: 5/s}}}
objectives: {rto: 4h, rpo: 1h)" +
         more_objectives + "}\n";
}

TEST(CoveredEvents, DecideAPlan) {
  const TempDir folder;
  const auto plan = [&](const char* more_objectives) {
    return nlohmann::json::parse(run_on_topology("plan --json", with_spare_site(more_objectives),
                                                 fmt::format("-o {}", folder / "chosen.yaml"))
                                     .stdout_text);
  };
  const auto cost_of = [](const nlohmann::json& result, const char* key) {
    const nlohmann::json& designs = result.at("designs");
    return number_at(*std::ranges::find(designs, result.at(key),
                                        [](const nlohmann::json& d) { return d.at("design"); }),
                     "/cost_per_year/value");
  };
  EXPECT_EQ(cost_of(plan(""), "chosen"), 12 * 1200);
  EXPECT_EQ(cost_of(plan(", covers: {except: fire}"), "chosen"), 12 * 500);
}

TEST(Incidents, ThatMissAnObjectiveGetFixesFromAReview) {
  const auto missed =
      nlohmann::json::parse(run_on_topology("review --json", with_spare_site("")).stdout_text)
          .at("missed_incidents");
  ASSERT_EQ(missed.size(), 2U);
  for (const nlohmann::json& incident : missed) {
    EXPECT_EQ(incident.at("incident"), "site-a fire");
    const std::string flags = incident.at("fixes").at(0).at("write");
    EXPECT_EQ(run_on_topology("run --check --strict", with_spare_site(""), flags).exit_code, 0);
  }
}

TEST(Incidents, AreKeptInTheStoreOfAStudy) {
  const TempDir folder;
  std::ofstream(folder / "t.yaml") << "nines: 1\n" << kNightlyBackup;
  std::ofstream(folder / "s.yaml") << R"(nines-study: 1
topology: t.yaml
factors: {rto: {path: objectives.rto, values: [1h, 30d]}}
runs: 640
)";
  const auto store = folder / "s.db";
  ASSERT_EQ(
      run_nines_cli(fmt::format("study run {} --store {}", folder / "s.yaml", store)).exit_code, 0);
  const auto designs =
      nlohmann::json::parse(run_nines_cli(fmt::format("study export {} --json", store)).stdout_text)
          .at("designs");
  EXPECT_EQ(designs.at(0).at("verdicts").at("rto_s"), "missed");
  EXPECT_EQ(designs.at(1).at("verdicts").at("rto_s"), "met");
  EXPECT_EQ(designs.at(0).at("incidents").at("orders").at(0).at("label"), "site fire");
}

TEST(Incidents, OfARevisedStudyEqualThoseOfANewOne) {
  const TempDir folder;
  std::ofstream(folder / "t.yaml") << "nines: 1\n" << kNightlyBackup;
  const auto exported = [&](const std::string& store, const char* keys) {
    std::ofstream(folder / "s.yaml") << "nines-study: 1\ntopology: t.yaml\nruns: 128\n" << keys;
    const auto path = folder / store;
    EXPECT_EQ(run_nines_cli(
                  fmt::format("study run {} --store {} --no-rare-events", folder / "s.yaml", path))
                  .exit_code,
              0);
    return run_nines_cli(fmt::format("study export {} --json", path)).stdout_text;
  };
  int revision = 0;
  for (const char* keys :
       {"factors: {rto: {path: objectives.rto, values: [1h, 2h]}}\n",
        "factors: {rto: {path: objectives.rto, values: [3d, 1h, 2h]}}\n",
        "factors: {rto: {path: objectives.rto, values: [3d, 1h, 2h]}}\nconfidence: 80 %\n"})
    EXPECT_EQ(exported("revised.db", keys), exported(fmt::format("{}.db", ++revision), keys));
}

TEST(Incidents, ThatMissAnObjectiveAreNotHiddenWithTheirService) {
  std::string components;
  std::string groups;
  std::string services;
  for (int i = 1; i <= 6; ++i) {
    components +=
        fmt::format("  n{0}: {{kind: node, failures: {{f: {{mttf: {0}y, mttr: 1h}}}}}}\n", i);
    groups += fmt::format("  g{0}: {{policy: active_active, members: n{0}}}\n", i);
    services += fmt::format("  s{0}: {{from: users, through: g{0}{1}}}\n", i,
                            i == 6 ? ", objectives: {rto: 1min}" : "");
  }
  const std::string summary =
      run_on_topology("run", "components:\n  users: {kind: client}\n" + components + "groups:\n" +
                                 groups + "services:\n" + services)
          .stdout_text;
  EXPECT_NE(summary.find("s6: MISSED on n6"), std::string::npos) << summary;
}

TEST(Incidents, TellABadReleaseFromTheOthers) {
  const auto result = result_of(R"(components: {users: {kind: client}, "a-[1..3]": {kind: node}}
groups: {g: {policy: active_active, members: a-*}}
services: {s: {from: users, through: g, workload: {reads: 10/s}}}
maintenance:
  weekly: {of: g, when: {mean: 7d}, takes: 1min, bad: {share: 2 %, noticed: 3h, undone: 5min}}
objectives: {rto: 1h}
)");
  const auto bad = row_of(result, "bad version in 'weekly'");
  EXPECT_NEAR(number_at(bad, "/frequency/value"), 0.02 * 365 / 7, 0.05);
  EXPECT_NEAR(number_at(bad, "/outage_s/p50"), 3 * 3600, 600);
  EXPECT_EQ(result.at("objectives").at("rto_s").at("verdict"), "missed");
}

TEST(Incidents, OfOneHostAreNotDilutedByItsEquals) {
  const auto result = result_of(R"(components:
  users: {kind: client}
  host-[1..16]: {kind: node, failures: {dead: {mttf: 20y, time_to_repair: 8h}}}
  app-[1..16]: {kind: node, runs_on: {hosts: host-*, evicted_after: 15s, start: 2min}}
  db: {kind: node, runs_on: {hosts: host-*, first_host: host-3, moves: false, start: 2min}}
groups:
  web: {policy: active_active, members: app-*, min_healthy: 16}
  data: {policy: active_active, members: db}
services: {s: {from: users, through: [web, data]}}
objectives: {rto: 30min}
)",
                                "--runs 64");
  EXPECT_EQ(result.at("objectives").at("rto_s").at("verdict"), "missed");
  EXPECT_NEAR(number_at(row_of(result, "host-3 dead"), "/outage_s/p50"), 8 * 3600 + 120, 1.0);
  EXPECT_NEAR(number_at(row_of(result, "host-* dead"), "/outage_s/p90"), 135.0, 1.0);
}

TEST(Incidents, BlameAnOutageAtTheDailyPeakOnTheFailure) {
  const auto result = result_of(R"(components:
  users: {kind: client}
  a-[1..2]: {kind: node, capacity: 100/s, failures: {dead: {mttf: 20y, time_to_repair: 20h}}}
groups: {g: {policy: active_active, members: a-*}}
services:
  s: {from: users, through: g, workload: {reads: 80/s}, serves_at_least: 95 %,
      profile: {peak: {hours: 10:00-16:00, load: 200 %}}}
)");
  EXPECT_NEAR(number_at(row_of(result, "a-* dead"), "/yearly/downtime_s") /
                  number_at(result, "/services/s/downtime_per_year_s/value"),
              1.0, 0.02);
}

TEST(CoveredEvents, FailAComparisonThatNewlyMissesThem) {
  const auto exit_code = [](const char* objectives, const char* repair) {
    return run_on_topology(
               "compare --check --strict",
               fmt::format(R"(domains:
  {{site: {{failures: {{flood: {{mttf: 500y, time_to_repair: 3h}}}}}}}}
components:
  users: {{kind: client}}
  a: {{kind: node, domain: site, failures: {{crash: {{mttf: 30d, time_to_repair: 20min}}}}}}
groups: {{g: {{policy: active_active, members: a}}}}
services: {{s: {{from: users, through: g}}}}
objectives: {{{}}}
)",
                           objectives),
               fmt::format("--set domains.site.failures.flood.time_to_repair={}", repair))
        .exit_code;
  };
  EXPECT_EQ(exit_code("rto: 4h", "2d"), 1);
  EXPECT_EQ(exit_code("rto: 4h", "1h"), 0);
  EXPECT_EQ(exit_code("rto: 4h, covers: crash", "2d"), 0);
}

TEST(Incidents, AreJudgedInTheStatesInWhichTheyFindTheSystem) {
  for (const auto& [name, verdict] : {std::pair("backup-never-tried", "missed"),
                                      {"disaster-plan", "missed"},
                                      {"cold-site", "missed"},
                                      {"backup-tried", "missed"},
                                      {"online-shop", "met"}}) {
    const auto objectives =
        nlohmann::json::parse(
            run_nines_cli(fmt::format("run {} --json --runs 640", name)).stdout_text)
            .at("objectives");
    EXPECT_EQ(objectives.back().at("verdict"), verdict) << name;
  }
}

TEST(Incidents, OfThePrimaryAreNotDilutedByItsStandbys) {
  for (const int members : {2, 14}) {
    const auto result = result_of(fmt::format(R"(components:
  users: {{kind: client}}
  db-[1..{}]: {{kind: node, failures: {{crash: {{mttf: 10y, time_to_repair: 4h}}}}}}
groups: {{db: {{policy: active_standby, members: db-*, detection: perfect, failover: 10min}}}}
services: {{s: {{from: users, through: db}}}}
objectives: {{rto: 5min}}
)",
                                              members),
                                  "--runs 64");
    const auto crash = row_of(result, "active db-* crash");
    EXPECT_NEAR(number_at(crash, "/frequency/value"), 0.1, 0.002);
    EXPECT_NEAR(number_at(crash, "/outage_s/p90"), 600.0, 1.0);
    EXPECT_NEAR(number_at(crash, "/miss_shares/rto_s/value"), 1.0, 0.002);
  }
}

TEST(Incidents, IncludeMaintenanceAndSayIfTheRepairDistributionDecides) {
  const auto result = result_of(R"(components:
  users: {kind: client}
  a: {kind: node, failures: {crash: {mttf: 5y, mttr: 1h}}}
groups: {g: {policy: active_active, members: a}}
services: {s: {from: users, through: g}}
maintenance: {patch: {of: g, when: {every: 30d}, takes: 20min}}
objectives: {rto: 90min}
)");
  const auto crash = row_of(result, "a crash");
  EXPECT_NEAR(number_at(crash, "/miss_shares/rto_s/value"), std::exp(-1.5), 0.03);
  EXPECT_EQ(crash.at("repair_distribution_decides"), true);
  const auto patch = row_of(result, "maintenance 'patch'");
  EXPECT_NEAR(number_at(patch, "/frequency/value"), 12.0, 1.0);
  EXPECT_NEAR(number_at(patch, "/outage_s/p50"), 1200.0, 1.0);
  EXPECT_EQ(number_at(patch, "/miss_shares/rto_s/value"), 0.0);
}

TEST(Incidents, GiveACombinationTheOutageThatFollowsItsLoss) {
  const auto both = row_of(result_of(R"(domains:
  rack: {failures: {fire: {mttf: 10000y, mttr: 7d, destroys_data: true}}}
components:
  users: {kind: client}
  far: {kind: node, failures: {disk: {mttf: 30y, mttr: 8h, destroys_data: true}}}
  near-[1..2]: {kind: node, domain: rack}
groups:
  db: {policy: multi_primary, members: [far, near-*], replication: {lag: 1s, conflicts: 1 %},
       backup: {every: 1h, restore: 2h, by: indestructible}}
services: {orders: {from: users, through: db}}
)"),
                           "rack fire + far disk");
  const double per_year = (7.0 + 1.0 / 3) / 365 / 30 / 10'000;
  EXPECT_NEAR(number_at(both, "/yearly/data_losses") / per_year, 1.0, 0.15);
  EXPECT_NEAR(number_at(both, "/yearly/outages") / per_year, 1.0, 0.15);
}

TEST(PermanentLoss, OfAMirrorComesFromTwoDisks) {
  const auto result = result_of(R"(components:
  me: {kind: client}
  d-[1..2]: {kind: volume, failures: {dead: {mttf: 100y, time_to_repair: 1d, destroys_data: true}}}
groups: {nas: {policy: raid, level: 1, members: d-*, rebuild: 1d, restore: 1d}}
services: {s: {from: me, through: nas}}
)");
  const double exact = 2 * 0.01 * 0.01 * 2 / 365;
  EXPECT_NEAR(number_at(result, "/services/s/permanent_losses_per_year/value") / exact, 1.0, 0.1);
  EXPECT_NEAR(number_at(row_of(result, "2 × d-* dead"), "/frequency/value") / exact, 1.0, 0.1);
}

TEST(PermanentLoss, CountsTheHoursUntilADestroyedBackupIsReplaced) {
  const auto result = result_of(R"(components:
  me: {kind: client}
  db-[1..2]: {kind: node, failures: {disk: {mttf: 2y, mttr: 1h, destroys_data: true}}}
  nas: {kind: storage, failures: {dead: {mttf: 20y, mttr: 1h, destroys_data: true}}}
groups:
  db: {policy: primary_replica, members: db-*, replication: {},
       backup: {every: 1d, ship: 6h, restore: 4h, by: nas}}
services: {s: {from: me, through: db}}
)");
  // The NAS's repair, the wait for the next backup, that backup, a disk's repair and the restore.
  const double exposed_h = 1 + 12 + 6 + 0.5 + 4;
  const double exact = 2 * 0.5 * 0.5 / 8760 * exposed_h / (20 * 8760);
  EXPECT_NEAR(number_at(result, "/services/s/permanent_losses_per_year/value") / exact, 1.0, 0.4);
}

/// Backblaze, "Backblaze Durability Calculates at 99.999999999%" (2018), gives the inputs.
TEST(PermanentLoss, OfAnErasureCodeIsJudgedAgainstADurabilityObjective) {
  const std::string yaml = R"(components:
  me: {kind: client}
  d-[1..20]: {kind: volume,
              failures: {dead: {afr: 0.405 %, time_to_repair: 0s, destroys_data: true}}}
groups: {vault: {policy: raid, parity: 3, members: d-*, rebuild: 6.5d, restore: 1d}}
services: {s: {from: me, through: vault}}
objectives: {durability: 99.999999999 %}
)";
  const double rate = -std::log1p(-0.00405);
  const double exact = 20 * rate * (19 * 18 * 17 / 6.0) * std::pow(rate * 6.5 / 365, 3);
  const auto result = result_of(yaml);
  EXPECT_NEAR(number_at(result, "/services/s/durability_nines/value"), -std::log10(exact), 0.06);
  EXPECT_EQ(result.at("objectives").at("durability").at("verdict"), "missed");
  EXPECT_EQ(run_on_topology("run --check --strict", yaml, "--set groups.vault.parity=4").exit_code,
            0);
}

TEST(PermanentLoss, OfOneMoreGroupOfAServiceFailsACheck) {
  const CommandResult result = run_on_topology("compare --check", R"(domains:
  site: {failures: {fire: {mttf: 100y, mttr: 3d, destroys_data: true}}}
components: {users: {kind: client}, a: {kind: node, domain: site}, b: {kind: node, domain: site}}
groups:
  logs: {policy: primary_replica, members: a, replication: {}}
  orders: {policy: primary_replica, members: b, replication: {},
           backup: {every: 1d, restore: 4h, by: indestructible}}
services: {s: {from: users, through: [logs, orders]}}
)",
                                               "--set groups.orders.backup.by=a");
  EXPECT_EQ(result.exit_code, 1) << result.stderr_text;
}

TEST(PermanentLoss, FailsACheckAndTheLongRestoreThatReplacesItDoesNot) {
  const TempDir folder;
  for (const auto& [file, keys] :
       {std::pair("on-site.yaml", ""),
        {"off-site.yaml", ", backups: {cloud: {every: 1d, restore: 3d, by: indestructible}}"}}) {
    std::ofstream(folder / file) << R"(nines: 1
domains: {home: {failures: {ransomware: {mttf: 50y, mttr: 2d, destroys_data: true}}}}
components:
  me: {kind: client}
  d-[1..2]: {kind: volume, domain: home, failures: {f: {afr: 1 %, mttr: 3d, destroys_data: true}}}
  usb: {kind: volume, domain: home, failures: {}}
services: {photos: {from: me, through: nas}}
groups:
  nas: {policy: raid, level: 1, members: d-*, rebuild: 12h,
        backup: {every: 7d, restore: 1d, by: usb})"
                                 << keys << "}\n";
  }
  const auto check = [&](const char* before, const char* after, const char* options = "") {
    return run_nines_cli(fmt::format("compare {} {} --check --strict {}", folder / before,
                                     folder / after, options))
        .exit_code;
  };
  EXPECT_EQ(check("off-site.yaml", "on-site.yaml"), 1);
  EXPECT_EQ(check("off-site.yaml", "on-site.yaml", "--runs 1280"), 1);
  EXPECT_EQ(check("off-site.yaml", "on-site.yaml", "--accept permanent-loss:photos"), 0);
  EXPECT_EQ(check("on-site.yaml", "off-site.yaml"), 0);
}

}  // namespace
}  // namespace nines::test::incident_test
