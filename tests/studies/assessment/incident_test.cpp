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

TEST(Incidents, ThatMissAnObjectiveLeadItsVerdictButOnlyWarnACheck) {
  const CommandResult result = run_on_topology("run", kNightlyBackup, "--check 95% --strict");
  EXPECT_EQ(result.exit_code, 0);
  for (const std::string& text : {result.stdout_text, result.stderr_text})
    EXPECT_NE(text.find("MISSED on site fire"), std::string::npos) << text;
}

TEST(Incidents, AreJudgedInTheStatesInWhichTheyFindTheSystem) {
  for (const auto& [name, verdict] : {std::pair("backup-never-tried", "missed"),
                                      {"disaster-plan", "missed"},
                                      {"cold-site", "missed"},
                                      {"backup-tried", "met"},
                                      {"online-shop", "met"}}) {
    const auto objectives =
        nlohmann::json::parse(
            run_nines_cli(fmt::format("run {} --json --runs 640", name)).stdout_text)
            .at("objectives");
    EXPECT_EQ(objectives.back().at("single_events").at("verdict"), verdict) << name;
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

TEST(PermanentLoss, OfAMirrorComesFromTwoDisks) {
  const auto result = result_of(R"(components:
  me: {kind: client}
  d-[1..2]: {kind: volume, failures: {dead: {mttf: 100y, time_to_repair: 1d, destroys_data: true}}}
groups: {nas: {policy: raid, level: 1, members: d-*, rebuild: 1d, restore: 1d}}
services: {s: {from: me, through: nas}}
)");
  const double exact = 2 * 0.01 * 0.01 * 2 / 365;
  EXPECT_NEAR(number_at(result, "/services/s/permanent_loss/frequency/value") / exact, 1.0, 0.1);
  EXPECT_NEAR(number_at(row_of(result, "2 × d-* dead"), "/frequency/value") / exact, 1.0, 0.1);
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
